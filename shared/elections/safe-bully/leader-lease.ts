/** The leader's lease. It lasts as long as the grants of a majority, which voters renew by acknowledging heartbeats. */
import { leads, stepDown } from '../../detector/leadership.ts';
import type { BeatAck } from '../../detector/messages.ts';
import type { NodeId, Reading } from '../../protocol.ts';
import { elapsed, longest, microseconds } from '../../time.ts';
import type { ElectionOptions } from '../options.ts';
import { isSame, still } from '../variant.ts';
import { idle } from './beneath.ts';
import { granted, leaseEnd } from './votes.ts';
import type { Context, Turn } from './words.ts';

/** Emits the remaining duration of the lease and sets the lease timer. */
export function leased({ leadership, progress: { votes } }: Context, now: Reading): Turn['effects'] {
  const end = leaseEnd(votes, leadership.member.members.length);
  if (votes.asked === undefined || !Number.isFinite(end)) return [];
  const lasts = elapsed(now.mono, end);
  return [
    { kind: 'emit', event: { kind: 'election.lease', term: votes.asked.term, lasts } },
    { kind: 'set-timer', timer: 'bully.lease', after: longest(microseconds(1), lasts) },
  ];
}

/** Handles a voter's acknowledgement of the heartbeat sent at `sent`. The renewed grant counts from that time. */
export function renewed(config: ElectionOptions, context: Context, from: NodeId, { term, sent }: BeatAck, now: Reading): Turn {
  const { leadership, progress } = context;
  const { asked } = progress.votes;
  if (!leads(leadership) || asked === undefined || !isSame(asked.term, term) || sent > now.mono) return still(context);
  const size = leadership.member.members.length;
  const votes = granted(progress.votes, config, from, sent);
  const after = { leadership, progress: { ...progress, votes } };
  return leaseEnd(votes, size) > leaseEnd(progress.votes, size) ? { ...after, effects: leased(after, now) } : still(after);
}

export const isLapsed = ({ leadership, progress }: Context, now: Reading): boolean =>
  leaseEnd(progress.votes, leadership.member.members.length) <= now.mono;

/** If the lease has expired, the leader steps down and starts an election. */
export function lapse(context: Context, now: Reading): Turn {
  if (!leads(context.leadership) || !isLapsed(context, now)) return still(context);
  return { ...idle(context), ...stepDown(context.leadership, 'its lease ran out'), call: 'its lease ran out' };
}
