/** Bully's winner as a candidate: it asks for votes, counts them, and waits where grants to another still run. */
import { heardOf, leads, ownTerm, stepDown } from '../../detector/leadership.ts';
import { type NodeId, peers, type Reading, type Term } from '../../protocol.ts';
import { elapsed, later, type MonoTime, microseconds, shortest } from '../../time.ts';
import type { ElectionOptions } from '../options.ts';
import { andThen, isSame, still } from '../variant.ts';
import { idle } from './beneath.ts';
import type { Refusal } from './messages.ts';
import { grant, granted, leaseEnd, majority, refusal, type Votes } from './votes.ts';
import type { Context, SafeBully, Turn } from './words.ts';

/** Part of T_ok, so that those who wait for the same grants do not ask at the same moment. */
const waitSpread = 0.5;

/** `assume` is the step of a candidate that has the votes of a majority. */
export function candidacy(config: ElectionOptions, assume: (context: Context, now: Reading) => Turn) {
  return { propose, count, postpone, timeOut, retry };

  /** Asks everyone for their vote, beginning with itself. A leader leads no more: the votes for the old term are given up. */
  function propose(context: Context, now: Reading): Turn {
    const { leadership, effects } = stepDown(context.leadership, 'it asks for another term');
    return andThen<SafeBully>({ ...context, leadership, effects }, (next) => ask(next, now));
  }

  function ask({ leadership, progress }: Context, now: Reading): Turn {
    const { self, members } = leadership.member;
    const term = ownTerm(leadership, leadership.highest + 1);
    const refused = refusal(progress.votes, term, now);
    if (refused !== undefined) return wait({ leadership, progress }, later(now.mono, refused.remaining), now);
    const seeking = { number: term.number, phase: 'proposing' } as const;
    const votes: Votes = {
      ...grant(progress.votes, config, term, self, now),
      asked: { term, at: now.mono },
      grants: new Map(),
      wait: now.mono,
      seeking,
    };
    const asked: Turn = {
      // Whom it followed until now leads in an older term, of which it would believe nothing any more.
      leadership: { ...heardOf(leadership, term), leader: undefined },
      progress: { ...progress, votes },
      effects: [
        { kind: 'persist', keep: { term } },
        { kind: 'emit', event: { kind: 'election.granted', term } },
        { kind: 'clear-timer', timer: 'bully.coordinator' },
        ...peers(leadership.member).map((to) => ({ kind: 'send', to, message: { kind: 'bully.propose', term } }) as const),
        { kind: 'set-timer', timer: 'bully.votes', after: config.answerWithin },
      ],
    };
    return majority(members.length) === 1 ? andThen(asked, (next) => assume(next, now)) : asked;
  }

  function count(context: Context, from: NodeId, { term }: { readonly term: Term }, now: Reading): Turn {
    const { leadership, progress } = context;
    const { asked, seeking } = progress.votes;
    if (asked === undefined || !isSame(asked.term, term) || (seeking?.phase !== 'proposing' && !leads(leadership))) return still(context);
    const votes = granted(progress.votes, config, from, asked.at);
    const counted = { leadership, progress: { ...progress, votes } };
    // Votes that are counted only after a pause may let it act no more: it asks again when its time-out is over.
    const acts = leaseEnd(votes, leadership.member.members.length) > now.mono;
    return acts && !leads(leadership) ? assume(counted, now) : still(counted);
  }

  function postpone(context: Context, { term, remaining }: Refusal, now: Reading): Turn {
    const { votes } = context.progress;
    if (votes.asked === undefined || !isSame(votes.asked.term, term)) return still(context);
    // No grant runs for longer than a lease.
    const until = Math.max(votes.wait, later(now.mono, shortest(remaining, config.lease))) as MonoTime;
    return still({ ...context, progress: { ...context.progress, votes: { ...votes, wait: until } } });
  }

  /** No majority has answered in time. */
  function timeOut(context: Context, now: Reading): Turn {
    const { seeking, wait: until } = context.progress.votes;
    return seeking?.phase === 'proposing' ? wait(context, until, now) : still(context);
  }

  /** The grants that it waited for are over. */
  function retry(context: Context, now: Reading): Turn {
    return isUnasked(context) ? propose(context, now) : { ...idle(context), effects: [], call: 'it waited to ask again' };
  }

  /** Asks again when running grants are over, and not at the same moment as everyone else who waits. */
  function wait(context: Context, until: MonoTime, now: Reading): Turn {
    const { bully: s, votes } = context.progress;
    const after = microseconds(Math.max(0, elapsed(now.mono, until)) + now.chance * config.answerWithin * waitSpread);
    const seeking = { number: votes.seeking?.number ?? s.number, phase: 'waiting' } as const;
    const progress = { ...context.progress, votes: { ...votes, seeking } };
    return { ...context, progress, effects: [{ kind: 'set-timer', timer: 'bully.propose', after }] };
  }
}

/**
 * Whether this process has waited for its own grant to run out, before it asked anybody, and has heard of nobody above
 * since: it need not wait for their answers a second time.
 */
function isUnasked({ leadership: { member, suspects }, progress: { votes } }: Context): boolean {
  if (votes.seeking?.phase !== 'waiting' || votes.asked?.term.number === votes.seeking.number) return false;
  return member.members.every((id) => id <= member.self || suspects.has(id));
}
