/**
 * Adapts plain Bully to the state of safe Bully (Bully with majority votes). The steps of plain Bully never read the
 * votes.
 */

import type { NodeId, Reading } from '../../../core/protocol.ts';
import { elapsed, type MonoTime, sum } from '../../../core/time.ts';
import { isLeader } from '../../failure-detector/leadership.ts';
import type { Algorithm, Move } from '../algorithm.ts';
import type { Bully } from '../bully/bully.ts';
import type { ElectionOptions } from '../options.ts';
import { noEffects } from '../variant.ts';
import type { Context, SafeBully, SafeBullyStep } from './types.ts';
import { initialVotes } from './votes.ts';

export function withVotes(bully: Algorithm<Bully>, config: ElectionOptions): Algorithm<SafeBully> {
  const liftMove = (s: SafeBully['state'], [next, ...actions]: Move<Bully>): Move<SafeBully> => [
    { ...s, bully: next },
    ...actions,
  ];
  return {
    initial: { bully: bully.initial, votes: initialVotes(config, { mono: 0 as MonoTime }, undefined) },
    isBusy: ({ bully: s, votes }) => bully.isBusy(s) || votes.seeking !== undefined,
    startElection: (s, view, reason, random) => liftMove(s, bully.startElection(s.bully, view, reason, random)),
    receive: (s, from, message, view) => liftMove(s, bully.receive(s.bully, from, message as Bully['message'], view)),
    expire: (s, timer, view) => liftMove(s, bully.expire(s.bully, timer as Bully['timer'], view)),
    endElection(s) {
      const [next, ...actions] = liftMove(s, bully.endElection(s.bully));
      return [
        { bully: next.bully, votes: { ...s.votes, seeking: undefined } },
        ...actions,
        { clearTimer: 'bully.votes' },
        { clearTimer: 'bully.propose' },
      ];
    },
    announce: (s, term, view) => liftMove(s, bully.announce?.(s.bully, term, view) ?? [s.bully]),
  };
}

/**
 * Answers ELECTION without starting an election, or returns `undefined` to let plain Bully handle the message. A
 * candidate is already in the election, so it only sends OK. A leader that has missed no term also sends COORDINATOR:
 * the sender suspects the leader, but the leader's lease is still valid.
 */
export function answerElection(
  { leadership, progress }: Context,
  from: NodeId,
  number: number,
): SafeBullyStep | undefined {
  const { term, highest } = leadership;
  const ok = { kind: 'send', to: from, message: { kind: 'bully.ok', number, highest } } as const;
  if (progress.votes.seeking !== undefined) return { leadership, progress, effects: [ok] };
  if (!isLeader(leadership) || term === undefined || number <= progress.bully.number || number !== term.number + 1)
    return undefined;
  return {
    leadership,
    progress,
    effects: [ok, { kind: 'send', to: from, message: { kind: 'bully.coordinator', term } }],
  };
}

/** Ends this node's election and its candidacy. */
export const resetToIdle = ({ leadership, progress }: Context): Context => ({
  leadership,
  progress: {
    ...progress,
    bully: { ...progress.bully, phase: 'idle' },
    votes: { ...progress.votes, seeking: undefined },
  },
});

/**
 * Called when T_coord, the wait for COORDINATOR, expires. Keeps waiting if the winner may still be collecting votes.
 * Otherwise returns `undefined`, and plain Bully handles the timeout.
 */
export function awaitVotes(config: ElectionOptions, context: Context, now: Reading): SafeBullyStep | undefined {
  const { bully, votes } = context.progress;
  if (votes.seeking !== undefined) return noEffects(context);
  // A node that starts without persisted state may not vote for a while. When a new cluster starts, that is true of
  // every node, so wait longer.
  if (bully.phase !== 'answered' || votes.barred <= now.mono) return undefined;
  const after = sum(elapsed(now.mono, votes.barred), config.coordinatorWithin);
  return { ...context, effects: [{ kind: 'set-timer', timer: 'bully.coordinator', after }] };
}
