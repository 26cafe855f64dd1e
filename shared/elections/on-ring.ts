/**
 * Routing for ring elections. An algorithm chooses only the message and the direction; this module sends it to the next live node.
 *
 * A suspected node is skipped. An unreachable node is skipped when the message is returned as undelivered; the message continues unchanged and loses
 * nothing that it has collected. On a ring of one node, a message returns at once. A message that has completed two laps is dropped, because the node
 * that should have removed it has crashed.
 */
import type { NodeId } from '../protocol.ts';
import type { Algorithm, AlgorithmTypes, ElectionAction, Move, View } from './algorithm.ts';

/** The direction around the ring: 1 is forwards, -1 is backwards. */
type Direction = 1 | -1;

interface RingTypes extends AlgorithmTypes {
  readonly message: { readonly kind: string; readonly hops: number; readonly way?: Direction };
}
/** `passes` forwards a message to the next node. */
export type RingAction<W extends RingTypes> = ElectionAction<W> | { readonly passes: W['message'] };
export type RingMove<W extends RingTypes> = Move<W, RingAction<W>>;
export type RingAlgorithm<W extends RingTypes> = Algorithm<W, RingAction<W>>;

/** `order` lists the ids in ring order. The default is ascending. */
export function onRing<W extends RingTypes>(order: readonly NodeId[] | undefined, algorithm: RingAlgorithm<W>): Algorithm<W> {
  /** The first unsuspected node that follows `position` on the ring, or `undefined` if only this node is left. */
  function nextOf({ member, suspects }: View, position: NodeId, direction: Direction): NodeId | undefined {
    const ring = order ?? member.members;
    const from = ring.indexOf(position);
    for (let step = 1; step <= ring.length; step++) {
      const next = ring[(from + direction * step + ring.length * step) % ring.length];
      if (next === undefined || next === member.self) return undefined;
      if (!suspects.has(next)) return next;
    }
    return undefined;
  }

  function forward(state: W['state'], message: W['message'], view: View, position: NodeId = view.member.self): Move<W> {
    if (message.hops >= 2 * view.member.members.length) return [state, { says: { kind: 'election.orphan', hops: message.hops } }];
    const to = nextOf(view, position, message.way ?? 1);
    return to === undefined ? arrive(state, view.member.self, message, view) : [state, { to, message }];
  }

  const arrive = (state: W['state'], from: NodeId, message: W['message'], view: View): Move<W> =>
    routeActions(algorithm.receive(state, from, { ...message, hops: message.hops + 1 }, view), view);

  function routeActions([state, ...actions]: RingMove<W>, view: View): Move<W> {
    return actions.reduce<Move<W>>(
      ([before, ...done], action) => {
        const [nextState, ...more]: Move<W> = 'passes' in action ? forward(before, action.passes, view) : [before, action];
        return [nextState, ...done, ...more];
      },
      [state],
    );
  }

  return {
    initial: algorithm.initial,
    isBusy: (state) => algorithm.isBusy(state),
    startElection: (state, view, why, random) => routeActions(algorithm.startElection(state, view, why, random), view),
    receive: arrive,
    expire: (state, timer, view) => routeActions(algorithm.expire(state, timer, view), view),
    undelivered(state, to, message, view) {
      const [next, ...actions] = forward(state, message, view, to);
      return [next, { says: { kind: 'election.skipped', past: to } }, ...actions];
    },
    endElection: (state) => algorithm.endElection(state) as Move<W>,
  };
}
