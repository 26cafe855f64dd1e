/** The voter role in safe Bully: grants votes to candidates and renews the leader's grant. */

import { heardOf, isStale, leads, raised, stepDown } from '../../detector/leadership.ts';
import type { Beat } from '../../detector/messages.ts';
import type { NodeId, Reading, Term } from '../../protocol.ts';
import { elapsed, sum } from '../../time.ts';
import type { ElectionOptions } from '../options.ts';
import { isSame, still } from '../variant.ts';
import { grant, leaseEnd, outdated, type Refused, refusal } from './votes.ts';
import type { Context, Turn } from './words.ts';

/** `endElection` ends any election that is running on this node. */
export function voting(config: ElectionOptions, endElection: (context: Context, now: Reading) => Turn) {
  return { vote, renew };

  function vote(context: Context, from: NodeId, term: Term, now: Reading): Turn {
    const refused = refusalOf(context, term, now);
    if (refused !== undefined) {
      // A refused proposal does not count as a term seen. Otherwise one node with a bad link could depose a leader.
      const leadership = raised(context.leadership, term.number);
      const message = { kind: 'bully.refuse', term, highest: leadership.highest, remaining: refused.remaining } as const;
      const emitRefusal = { kind: 'emit', event: { kind: 'election.refused', term, why: refused.why } } as const;
      return { ...context, leadership, effects: [emitRefusal, { kind: 'send', to: from, message }] };
    }
    const { leadership, effects } = stepDown(heardOf(context.leadership, term), `${from} asks for a later term`);
    // The candidate has already waited for all higher nodes, so this node ends its own election. It starts another if the vote fails.
    const ended = endElection({ leadership: { ...leadership, leader: undefined }, progress: context.progress }, now);
    const votes = grant(ended.progress.votes, config, term, leadership.member.self, now);
    // A leader that has just stepped down waits longer, because the candidate must wait for the grants to that leader to expire.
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

  /** Why this node refuses to vote for `term`, if it does. A leader with a valid lease yields only to higher nodes. */
  function refusalOf({ leadership, progress: { votes } }: Context, term: Term, now: Reading): Refused | undefined {
    if (isStale(leadership, term)) return outdated;
    const { self, members } = leadership.member;
    const end = leads(leadership) && term.node < self ? leaseEnd(votes, members.length) : now.mono;
    return end > now.mono ? { why: 'it is the leader and its lease is still valid', remaining: elapsed(now.mono, end) } : refusal(votes, term, now);
  }

  /** Handles a heartbeat from this voter's leader: renews the grant and acknowledges it. */
  function renew(context: Context, from: NodeId, { leader, term, sent }: Beat, now: Reading): Turn {
    const { leadership, progress } = context;
    if (leader !== from || term?.node !== from || leadership.leader !== from) return still(context);
    const isGranted = isSame(progress.votes.granted, term) && progress.votes.barred <= now.mono;
    if (!isGranted && refusal(progress.votes, term, now) !== undefined) return still(context);
    const votes = grant(progress.votes, config, term, leadership.member.self, now);
    const ack = { kind: 'send', to: from, message: { kind: 'heartbeat.ack', term, sent } } as const;
    const recordGrant = [
      { kind: 'persist', keep: { term } },
      { kind: 'emit', event: { kind: 'election.granted', term } },
    ] as const;
    return { leadership, progress: { ...progress, votes }, effects: isGranted ? [ack] : [...recordGrant, ack] };
  }
}
