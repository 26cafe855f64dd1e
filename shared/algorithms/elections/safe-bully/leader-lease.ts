/**
 * The leader's lease in Bully with majority votes. A vote is valid for a limited time, and is called a grant. The lease
 * lasts as long as a majority of grants are valid. A voter renews its grant by acknowledging a heartbeat.
 */

import type { NodeId, Reading } from '../../../core/protocol.ts';
import { elapsed, longest, microseconds } from '../../../core/time.ts';
import { isLeader, stepDown } from '../../failure-detector/leadership.ts';
import type { HeartbeatAck } from '../../failure-detector/messages.ts';
import type { ElectionOptions } from '../options.ts';
import { isSameTerm, noEffects } from '../variant.ts';
import { resetToIdle } from './adapter.ts';
import type { Context, SafeBullyStep } from './types.ts';
import { leaseEnd, recordVote } from './votes.ts';

/** Emits the remaining duration of the lease and sets the lease timer. */
export function leaseEffects({ leadership, progress: { votes } }: Context, now: Reading): SafeBullyStep['effects'] {
  const end = leaseEnd(votes, leadership.member.members.length);
  if (votes.asked === undefined || !Number.isFinite(end)) return [];
  const lasts = elapsed(now.mono, end);
  return [
    { kind: 'emit', event: { kind: 'election.lease', term: votes.asked.term, lasts } },
    { kind: 'set-timer', timer: 'bully.lease', after: longest(microseconds(1), lasts) },
  ];
}

/** Handles a voter's acknowledgement of the heartbeat sent at `sent`. The renewed grant counts from that time. */
export function handleLeaseAck(
  config: ElectionOptions,
  context: Context,
  from: NodeId,
  { term, sent }: HeartbeatAck,
  now: Reading,
): SafeBullyStep {
  const { leadership, progress } = context;
  const { asked } = progress.votes;
  if (!isLeader(leadership) || asked === undefined || !isSameTerm(asked.term, term) || sent > now.mono)
    return noEffects(context);
  const size = leadership.member.members.length;
  const votes = recordVote(progress.votes, config, from, sent);
  const updated = { leadership, progress: { ...progress, votes } };
  return leaseEnd(votes, size) > leaseEnd(progress.votes, size)
    ? { ...updated, effects: leaseEffects(updated, now) }
    : noEffects(updated);
}

export const isLeaseExpired = ({ leadership, progress }: Context, now: Reading): boolean =>
  leaseEnd(progress.votes, leadership.member.members.length) <= now.mono;

/** If the lease has expired, the leader steps down and starts an election. */
export function expireLease(context: Context, now: Reading): SafeBullyStep {
  if (!isLeader(context.leadership)) return noEffects(context);
  // Rounding can make the timer fire a microsecond early.
  if (!isLeaseExpired(context, now))
    return { ...context, effects: leaseEffects(context, now).filter(({ kind }) => kind === 'set-timer') };
  return {
    ...resetToIdle(context),
    ...stepDown(context.leadership, { kind: 'lease-expired' }),
    startAgain: { kind: 'lease-expired' },
  };
}
