/** The voter's side of Bully with votes: whom it lets lead, and for how long. */

import { heardOf, isStale, leads, raised, stepDown } from '../../detector/leadership.ts';
import type { Beat } from '../../detector/messages.ts';
import type { NodeId, Reading, Term } from '../../protocol.ts';
import { elapsed, sum } from '../../time.ts';
import type { ElectionOptions } from '../options.ts';
import { isSame, still } from '../variant.ts';
import { grant, leaseEnd, outdated, type Refused, refusal } from './votes.ts';
import type { Context, Turn } from './words.ts';

/** `decided` ends whatever election is under way here. */
export function voting(config: ElectionOptions, decided: (context: Context, now: Reading) => Turn) {
  return { vote, renew };

  function vote(context: Context, from: NodeId, term: Term, now: Reading): Turn {
    const refused = refusalOf(context, term, now);
    if (refused !== undefined) {
      // A request is no leadership: what is refused raises no term, or one process that hears badly could undo a leader.
      const leadership = raised(context.leadership, term.number);
      const message = { kind: 'bully.refuse', term, highest: leadership.highest, remaining: refused.remaining } as const;
      const told = { kind: 'emit', event: { kind: 'election.refused', term, why: refused.why } } as const;
      return { ...context, leadership, effects: [told, { kind: 'send', to: from, message }] };
    }
    const { leadership, effects } = stepDown(heardOf(context.leadership, term), `${from} asks for a later term`);
    // A candidate has waited for everyone above: what was under way here is overtaken, unless nothing comes of the vote.
    const overtaken = decided({ leadership: { ...leadership, leader: undefined }, progress: context.progress }, now);
    const votes = grant(overtaken.progress.votes, config, term, leadership.member.self, now);
    // A process that made way for another must allow for the grants to itself, which the other has to wait for.
    const timeout = effects.length > 0 ? sum(config.lease, config.coordinatorWithin) : config.coordinatorWithin;
    return {
      ...overtaken,
      progress: { ...overtaken.progress, votes },
      effects: [
        { kind: 'persist', keep: { term } },
        ...effects,
        ...overtaken.effects,
        { kind: 'emit', event: { kind: 'election.granted', term } },
        { kind: 'send', to: from, message: { kind: 'bully.accept', term } },
        { kind: 'set-timer', timer: 'bully.coordinator', after: timeout },
      ],
    };
  }

  /** Why `term` gets no vote here. A leader whose lease runs makes way for those above it, and for nobody else. */
  function refusalOf({ leadership, progress: { votes } }: Context, term: Term, now: Reading): Refused | undefined {
    if (isStale(leadership, term)) return outdated;
    const { self, members } = leadership.member;
    const end = leads(leadership) && term.node < self ? leaseEnd(votes, members.length) : now.mono;
    return end > now.mono ? { why: 'it leads, and its lease runs', remaining: elapsed(now.mono, end) } : refusal(votes, term, now);
  }

  /** A voter hears the beat of the leader whom it follows: its grant runs anew, and the leader is told. */
  function renew(context: Context, from: NodeId, { leader, term, sent }: Beat, now: Reading): Turn {
    const { leadership, progress } = context;
    if (leader !== from || term?.node !== from || leadership.leader !== from) return still(context);
    const isMine = isSame(progress.votes.granted, term) && progress.votes.barred <= now.mono;
    if (!isMine && refusal(progress.votes, term, now) !== undefined) return still(context);
    const votes = grant(progress.votes, config, term, leadership.member.self, now);
    const ack = { kind: 'send', to: from, message: { kind: 'heartbeat.ack', term, sent } } as const;
    const anew = [
      { kind: 'persist', keep: { term } },
      { kind: 'emit', event: { kind: 'election.granted', term } },
    ] as const;
    return { leadership, progress: { ...progress, votes }, effects: isMine ? [ack] : [...anew, ack] };
  }
}
