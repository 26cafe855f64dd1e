/**
 * A ring of processes, as elections travel it. A paper says only what goes on and which way; here it is passed to the next live process.
 *
 * A process that is suspected is left out. One that cannot be reached, which shows only when a message to it comes back, is passed over with the
 * message as it is, so that whatever that has gathered goes on. On a ring of one everything comes home at once. What has gone round twice
 * is dropped: the process that should have taken it off the ring has crashed.
 */
import type { NodeId } from '../protocol.ts';
import type { Act, Algorithm, Move, View, Words } from './algorithm.ts';

/** In the direction of travel, or against it. */
type Way = 1 | -1;

interface RingWords extends Words {
  readonly message: { readonly kind: string; readonly hops: number; readonly way?: Way };
}
/** On to the next process. */
export type RingAct<W extends RingWords> = Act<W> | { readonly passes: W['message'] };
export type RingMove<W extends RingWords> = Move<W, RingAct<W>>;
export type RingAlgorithm<W extends RingWords> = Algorithm<W, RingAct<W>>;

/** `order`: ids in the order of travel; ascending where none is given. */
export function onRing<W extends RingWords>(order: readonly NodeId[] | undefined, paper: RingAlgorithm<W>): Algorithm<W> {
  /** The process that comes after `past`; `undefined` where only this process is left. */
  function nextOf({ member, suspects }: View, past: NodeId, way: Way): NodeId | undefined {
    const ring = order ?? member.members;
    const from = ring.indexOf(past);
    for (let step = 1; step <= ring.length; step++) {
      const next = ring[(from + way * step + ring.length * step) % ring.length];
      if (next === undefined || next === member.self) return undefined;
      if (!suspects.has(next)) return next;
    }
    return undefined;
  }

  function pass(state: W['state'], message: W['message'], view: View, past: NodeId = view.member.self): Move<W> {
    if (message.hops >= 2 * view.member.members.length) return [state, { says: { kind: 'election.orphan', hops: message.hops } }];
    const to = nextOf(view, past, message.way ?? 1);
    return to === undefined ? arrive(state, view.member.self, message, view) : [state, { to, message }];
  }

  const arrive = (state: W['state'], from: NodeId, message: W['message'], view: View): Move<W> =>
    passed(paper.receive(state, from, { ...message, hops: message.hops + 1 }, view), view);

  function passed([state, ...acts]: RingMove<W>, view: View): Move<W> {
    return acts.reduce<Move<W>>(
      ([before, ...done], act) => {
        const [after, ...more]: Move<W> = 'passes' in act ? pass(before, act.passes, view) : [before, act];
        return [after, ...done, ...more];
      },
      [state],
    );
  }

  return {
    initial: paper.initial,
    isBusy: (state) => paper.isBusy(state),
    call: (state, view, why, chance) => passed(paper.call(state, view, why, chance), view),
    receive: arrive,
    expire: (state, timer, view) => passed(paper.expire(state, timer, view), view),
    undelivered(state, to, message, view) {
      const [next, ...acts] = pass(state, message, view, to);
      return [next, { says: { kind: 'election.skipped', past: to } }, ...acts];
    },
    decided: (state) => paper.decided(state) as Move<W>,
  };
}
