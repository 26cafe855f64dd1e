/**
 * Routing for ring elections. An algorithm chooses only the message and the direction; this module sends it to the next
 * live node.
 *
 * A suspected node is skipped. An unreachable node is skipped when the message is returned as undelivered; the message
 * continues unchanged and loses nothing that it has collected. On a ring of one node, a message returns at once. A
 * message that has completed two laps is dropped, because the node that should have removed it has crashed.
 */
import type { NodeId, Term } from '../../core/protocol.ts';
import { type Duration, microseconds } from '../../core/time.ts';
import type { Algorithm, AlgorithmTypes, ElectionAction, Move, View } from './algorithm.ts';
import type { RingIdentity, TimeoutCondition } from './descriptor.ts';
import type { ElectionOptions } from './options.ts';
import { classic, type Variant } from './variant.ts';

/** The direction around the ring: 1 is forwards, -1 is backwards. */
type Direction = 1 | -1;

/** The fields that the routing owns. A new message has 0 `hops`, and one without `way` travels forwards. */
export interface RingMessage {
  readonly kind: string;
  readonly hops: number;
  readonly way?: Direction;
}

interface RingTypes extends AlgorithmTypes {
  readonly message: RingMessage;
}
/** `forward` sends a message to the next node. */
export type RingAction<W extends RingTypes> = ElectionAction<W> | { readonly forward: W['message'] };
export type RingMove<W extends RingTypes> = Move<W, RingAction<W>>;
export type RingAlgorithm<W extends RingTypes> = Algorithm<W, RingAction<W>>;

interface RingDefinition<W extends RingTypes> {
  readonly create: (options: ElectionOptions) => RingAlgorithm<W>;
  readonly identify: (message: W['message']) => RingIdentity;
  /** See `withShorterWait`. */
  readonly shorterWait?: { readonly timer: W['timer']; readonly laps: number };
}

/** A ring's timeout allows `answerWithin` for each hop that a message must make. */
const timeouts: readonly TimeoutCondition[] = [
  { setting: 'answerWithin', covers: () => 'one hop on the ring', longerThan: (delay) => delay },
];

/** The fields of a descriptor that follow from running on a ring. */
export const ringElection = <W extends RingTypes>({ create, identify, shorterWait }: RingDefinition<W>) => ({
  forwards: true as const,
  timeouts,
  identify,
  variant: (options: ElectionOptions): Variant<W> =>
    classic(options, create(options), (algorithm) => {
      const routed = onRing(options.ring, algorithm);
      return shorterWait === undefined ? routed : withShorterWait(routed, timeoutOfHighest(options), shorterWait);
    }),
});

/** The identity of an announcement that the winner starts itself. */
export const announcementOf = (winner: Term): RingIdentity => ({
  origin: winner.node,
  election: [winner.incarnation, winner.number],
  winner,
});

/**
 * How long to wait for a message that makes `hops` hops, or `undefined` if the timeout of the whole election applies.
 */
export type HopsTimeout = (view: View, hops: number) => Duration | undefined;

/**
 * No node discards the messages of the highest live candidate, so that candidate can tell early that one was lost. It
 * needs the failure detector to know that it is the highest.
 */
export const timeoutOfHighest =
  ({ answerWithin, hopWithin = answerWithin, begins }: ElectionOptions): HopsTimeout =>
  ({ member: { self, members }, suspects }, hops) => {
    const applies = begins === 'auto' && members.every((id) => id <= self || suspects.has(id));
    // `hopWithin` covers a round trip, which is two hops. One more of it allows for a detour around an unreachable node.
    const forLinks = (hops / 2 + 1) * hopWithin;
    return applies ? microseconds(forLinks + (hops / members.length) * (answerWithin - hopWithin)) : undefined;
  };

/**
 * A candidate becomes the highest when it suspects the last higher node. That node may have received its message, so
 * the candidate then waits only for `laps` more laps: the longest way of one of its messages.
 */
const withShorterWait = <W extends RingTypes>(
  algorithm: Algorithm<W>,
  hopsWithin: HopsTimeout,
  { timer, laps }: { readonly timer: W['timer']; readonly laps: number },
): Algorithm<W> => ({
  ...algorithm,
  suspect(state, peer, view) {
    const after =
      peer > view.member.self && algorithm.isBusy(state)
        ? hopsWithin(view, laps * view.member.members.length)
        : undefined;
    return after === undefined ? [state] : [state, { setTimer: timer, after }];
  },
});

/** `order` lists the ids in ring order. The default is ascending. */
function onRing<W extends RingTypes>(order: readonly NodeId[] | undefined, algorithm: RingAlgorithm<W>): Algorithm<W> {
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
    if (message.hops >= 2 * view.member.members.length)
      return [state, { emit: { kind: 'election.orphan', hops: message.hops } }];
    const to = nextOf(view, position, message.way ?? 1);
    return to === undefined ? arrive(state, view.member.self, message, view) : [state, { to, message }];
  }

  const arrive = (state: W['state'], from: NodeId, message: W['message'], view: View): Move<W> =>
    routeActions(algorithm.receive(state, from, { ...message, hops: message.hops + 1 }, view), view);

  function routeActions([state, ...actions]: RingMove<W>, view: View): Move<W> {
    return actions.reduce<Move<W>>(
      ([before, ...done], action) => {
        const [nextState, ...more]: Move<W> =
          'forward' in action ? forward(before, action.forward, view) : [before, action];
        return [nextState, ...done, ...more];
      },
      [state],
    );
  }

  return {
    initial: algorithm.initial,
    isBusy: (state) => algorithm.isBusy(state),
    startElection: (state, view, reason, random) =>
      routeActions(algorithm.startElection(state, view, reason, random), view),
    receive: arrive,
    expire: (state, timer, view) => routeActions(algorithm.expire(state, timer, view), view),
    undelivered(state, to, message, view) {
      const [next, ...actions] = forward(state, message, view, to);
      return [next, { emit: { kind: 'election.skipped', past: to } }, ...actions];
    },
    endElection: (state) => algorithm.endElection(state) as Move<W>,
  };
}
