/**
 * The candidate role in safe Bully (Bully with majority votes). The winner requests votes and counts them. Each vote is
 * a grant: for the length of one lease, the voter votes for no other node. The candidate waits if grants to another
 * node are still valid.
 */

import { type NodeId, peers, type Reading, type Term } from '../../../core/protocol.ts';
import { elapsed, later, type MonoTime, microseconds, shortest } from '../../../core/time.ts';
import { isLeader, observeTerm, ownTerm, stepDown } from '../../failure-detector/leadership.ts';
import type { ElectionOptions } from '../options.ts';
import { andThen, isSameTerm, noEffects } from '../variant.ts';
import { resetToIdle } from './adapter.ts';
import type { Refusal } from './messages.ts';
import type { Context, SafeBully, SafeBullyStep } from './types.ts';
import { findRefusal, grantVote, leaseEnd, majority, recordVote, type Votes } from './votes.ts';

/**
 * Jitter as a fraction of the answer timeout T_ok. It keeps candidates that wait for the same grants from proposing at
 * the same moment.
 */
const jitterFraction = 0.5;

/** `becomeLeader` is called when the candidate has the votes of a majority. */
export function createCandidate(
  config: ElectionOptions,
  becomeLeader: (context: Context, now: Reading) => SafeBullyStep,
) {
  return { propose, countVote, handleRefusal, handleTimeout, retry };

  /**
   * Requests a vote from every member, starting with this node. A leader first steps down and gives up the votes of its
   * old term.
   */
  function propose(context: Context, now: Reading): SafeBullyStep {
    const { leadership, effects } = stepDown(context.leadership, { kind: 'own-candidacy' });
    return andThen<SafeBully>({ ...context, leadership, effects }, (next) => requestVotes(next, now));
  }

  function requestVotes({ leadership, progress }: Context, now: Reading): SafeBullyStep {
    const { self, members } = leadership.member;
    const term = ownTerm(leadership, leadership.highest + 1);
    const refused = findRefusal(progress.votes, term, now);
    if (refused !== undefined) return wait({ leadership, progress }, later(now.mono, refused.remaining), now);
    const seeking = { number: term.number, phase: 'proposing' } as const;
    const votes: Votes = {
      ...grantVote(progress.votes, config, term, self, now),
      asked: { term, at: now.mono },
      grants: new Map(),
      wait: now.mono,
      seeking,
    };
    const asked: SafeBullyStep = {
      // The previous leader has an older term, so this node would now reject its messages.
      leadership: { ...observeTerm(leadership, term), leader: undefined },
      progress: { ...progress, votes },
      effects: [
        { kind: 'persist', keep: { term } },
        { kind: 'emit', event: { kind: 'election.granted', term } },
        { kind: 'clear-timer', timer: 'bully.coordinator' },
        ...peers(leadership.member).map(
          (to) => ({ kind: 'send', to, message: { kind: 'bully.propose', term } }) as const,
        ),
        { kind: 'set-timer', timer: 'bully.votes', after: config.answerWithin },
      ],
    };
    return majority(members.length) === 1 ? andThen(asked, (next) => becomeLeader(next, now)) : asked;
  }

  function countVote(context: Context, from: NodeId, { term }: { readonly term: Term }, now: Reading): SafeBullyStep {
    const { leadership, progress } = context;
    const { asked, seeking } = progress.votes;
    if (
      asked === undefined ||
      !isSameTerm(asked.term, term) ||
      (seeking?.phase !== 'proposing' && !isLeader(leadership))
    )
      return noEffects(context);
    const votes = recordVote(progress.votes, config, from, asked.at);
    const counted = { leadership, progress: { ...progress, votes } };
    // Votes counted after a pause may have expired. The candidate then proposes again after its timeout.
    const hasLease = leaseEnd(votes, leadership.member.members.length) > now.mono;
    return hasLease && !isLeader(leadership) ? becomeLeader(counted, now) : noEffects(counted);
  }

  function handleRefusal(context: Context, { term, remaining }: Refusal, now: Reading): SafeBullyStep {
    const { votes } = context.progress;
    if (votes.asked === undefined || !isSameTerm(votes.asked.term, term)) return noEffects(context);
    // No grant lasts longer than a lease.
    const until = Math.max(votes.wait, later(now.mono, shortest(remaining, config.lease))) as MonoTime;
    return noEffects({ ...context, progress: { ...context.progress, votes: { ...votes, wait: until } } });
  }

  /** Called if no majority has answered in time. */
  function handleTimeout(context: Context, now: Reading): SafeBullyStep {
    const { seeking, wait: until } = context.progress.votes;
    return seeking?.phase === 'proposing' ? wait(context, until, now) : noEffects(context);
  }

  /** Called when the grants that the candidate waited for have expired. */
  function retry(context: Context, now: Reading): SafeBullyStep {
    return canProposeDirectly(context)
      ? propose(context, now)
      : { ...resetToIdle(context), effects: [], startAgain: { kind: 'too-few-votes' } };
  }

  /** Schedules another proposal for when the current grants have expired, plus jitter. */
  function wait(context: Context, until: MonoTime, now: Reading): SafeBullyStep {
    const { bully: s, votes } = context.progress;
    const after = microseconds(
      Math.max(0, elapsed(now.mono, until)) + now.random * config.answerWithin * jitterFraction,
    );
    const seeking = { number: votes.seeking?.number ?? s.number, phase: 'waiting' } as const;
    const progress = { ...context.progress, votes: { ...votes, seeking } };
    return { ...context, progress, effects: [{ kind: 'set-timer', timer: 'bully.propose', after }] };
  }
}

/**
 * Whether this node may propose without a new election. It may if it has only waited for its own vote for another node
 * to expire, has not proposed yet, and suspects all higher nodes. It then need not wait a second time for the higher
 * nodes to answer.
 */
function canProposeDirectly({ leadership: { member, suspects }, progress: { votes } }: Context): boolean {
  if (votes.seeking?.phase !== 'waiting' || votes.asked?.term.number === votes.seeking.number) return false;
  return member.members.every((id) => id <= member.self || suspects.has(id));
}
