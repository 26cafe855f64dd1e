/**
 * The voter role in safe Bully (Bully with majority votes): votes for candidates, and renews the leader's grant. A
 * grant is a vote that stays valid for the length of one lease.
 */

import type { NodeId, Reading, Term } from '../../../core/protocol.ts';
import { encodeReason } from '../../../core/reasons.ts';
import { elapsed, sum } from '../../../core/time.ts';
import { isLeader, isStale, observeTerm, raiseHighest, stepDown } from '../../failure-detector/leadership.ts';
import type { Heartbeat } from '../../failure-detector/messages.ts';
import type { ElectionOptions } from '../options.ts';
import { isSameTerm, noEffects } from '../variant.ts';
import type { Context, SafeBullyStep } from './types.ts';
import { findRefusal, grantVote, leaseEnd, type RefusalReason, staleTermRefusal } from './votes.ts';

/** `endElection` ends any election that is running on this node. */
export function createVoter(config: ElectionOptions, endElection: (context: Context, now: Reading) => SafeBullyStep) {
  return { vote, renew };

  function vote(context: Context, from: NodeId, term: Term, now: Reading): SafeBullyStep {
    const refused = refusalOf(context, term, now);
    if (refused !== undefined) {
      // A refused proposal does not count as a term seen. Otherwise one node with a bad link could depose a leader.
      const leadership = raiseHighest(context.leadership, term.number);
      const message = {
        kind: 'bully.refuse',
        term,
        highest: leadership.highest,
        remaining: refused.remaining,
      } as const;
      const emitRefusal = {
        kind: 'emit',
        event: { kind: 'election.refused', term, why: encodeReason(refused.reason) },
      } as const;
      return { ...context, leadership, effects: [emitRefusal, { kind: 'send', to: from, message }] };
    }
    const { leadership, effects } = stepDown(observeTerm(context.leadership, term), {
      kind: 'newer-candidate',
      peer: from,
    });
    // The candidate has already waited for all higher nodes, so this node ends its own election. It starts another if
    // no leader is announced.
    const ended = endElection({ leadership: { ...leadership, leader: undefined }, progress: context.progress }, now);
    const votes = grantVote(ended.progress.votes, config, term, leadership.member.self, now);
    // A leader that has just stepped down waits longer, because the candidate must wait for the grants to that leader
    // to expire.
    const timeout = effects.length > 0 ? sum(config.lease, config.coordinatorWithin) : config.coordinatorWithin;
    return {
      ...ended,
      progress: { ...ended.progress, votes },
      effects: [
        { kind: 'persist', keep: { term } },
        ...effects,
        ...ended.effects,
        { kind: 'emit', event: { kind: 'election.granted', term } },
        { kind: 'send', to: from, message: { kind: 'bully.accept', term } },
        { kind: 'set-timer', timer: 'bully.coordinator', after: timeout },
      ],
    };
  }

  /**
   * Why this node refuses to vote for `term`, if it does. A leader with a valid lease votes only for nodes with higher
   * ids.
   */
  function refusalOf(
    { leadership, progress: { votes } }: Context,
    term: Term,
    now: Reading,
  ): RefusalReason | undefined {
    if (isStale(leadership, term)) return staleTermRefusal;
    const { self, members } = leadership.member;
    const end = isLeader(leadership) && term.node < self ? leaseEnd(votes, members.length) : now.mono;
    return end > now.mono
      ? { reason: { kind: 'lease-valid' }, remaining: elapsed(now.mono, end) }
      : findRefusal(votes, term, now);
  }

  /** Handles a heartbeat from this voter's leader: renews the grant and acknowledges it. */
  function renew(context: Context, from: NodeId, { leader, term, sent }: Heartbeat, now: Reading): SafeBullyStep {
    const { leadership, progress } = context;
    if (leader !== from || term?.node !== from || leadership.leader !== from) return noEffects(context);
    const isGranted = isSameTerm(progress.votes.granted, term) && progress.votes.barred <= now.mono;
    if (!isGranted && findRefusal(progress.votes, term, now) !== undefined) return noEffects(context);
    const votes = grantVote(progress.votes, config, term, leadership.member.self, now);
    const ack = { kind: 'send', to: from, message: { kind: 'heartbeat.ack', term, sent } } as const;
    const recordGrant = [
      { kind: 'persist', keep: { term } },
      { kind: 'emit', event: { kind: 'election.granted', term } },
    ] as const;
    return { leadership, progress: { ...progress, votes }, effects: isGranted ? [ack] : [...recordGrant, ack] };
  }
}
