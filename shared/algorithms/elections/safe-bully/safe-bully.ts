/**
 * Safe Bully (Lockstep's own variant). The winner requests votes from all members, and announces itself only with a
 * majority. It then acts only while it holds a lease from a majority, which heartbeats renew. A grant is a vote that
 * stays valid for the length of one lease.
 *
 *     wins --no unexpired own grant----> proposing --majority--> leads --lease expired, or newer term--> no leader
 *          --otherwise--> waiting -------^     |--timeout--> waiting
 *
 * The minority side of a partition elects no leader, and a paused leader checks its lease before it does anything else.
 * The extra cost is N - 1 PROPOSE messages and one ACCEPT from each live peer. The plain Bully algorithm is unchanged.
 */

import type { Reading } from '../../../core/protocol.ts';
import { acceptLeader } from '../../failure-detector/leadership.ts';
import type { Algorithm, Move } from '../algorithm.ts';
import type { Bully } from '../bully/bully.ts';
import type { ElectionOptions } from '../options.ts';
import { andThen, applyLeadership, applyMove, learnHighestTerm, noEffects, type Variant } from '../variant.ts';
import { answerElection, awaitVotes, withVotes } from './adapter.ts';
import { createCandidate } from './candidate.ts';
import { expireLease, handleLeaseAck, isLeaseExpired, leaseEffects } from './leader-lease.ts';
import { clearUnanswered, expireAnswerTimer, trustsMajority } from './one-way-links.ts';
import type { Context, SafeBully, SafeBullyStep } from './types.ts';
import { createVoter } from './voter.ts';
import { initialVotes } from './votes.ts';

export function safe(bully: Algorithm<Bully>, config: ElectionOptions): Variant<SafeBully> {
  const plain = withVotes(bully, config);
  /** When plain Bully wins, the winner becomes a candidate. */
  const run = (leadership: Context['leadership'], move: Move<SafeBully>, now: Reading): SafeBullyStep =>
    applyMove(plain, leadership, move, (context) => candidate.propose(context, now));
  const endElection = ({ leadership, progress }: Context, now: Reading): SafeBullyStep =>
    run(leadership, plain.endElection(progress), now);
  const voter = createVoter(config, endElection);
  const candidate = createCandidate(config, becomeLeader);

  /** Called when a majority has voted for this node. */
  function becomeLeader(context: Context, now: Reading): SafeBullyStep {
    const { asked } = context.progress.votes;
    if (asked === undefined) return noEffects(context);
    const accepted = applyLeadership(context, acceptLeader(context.leadership, asked.term), (next) =>
      endElection(next, now),
    );
    const acting = andThen(accepted, (next) => ({ ...next, effects: leaseEffects(next, now) }));
    return andThen(acting, ({ leadership, progress }) =>
      run(leadership, plain.announce?.(progress, asked.term, leadership) ?? [progress], now),
    );
  }

  return {
    start: (now, stored) => ({ ...plain.initial, votes: initialVotes(config, now, stored) }),
    isBusy: plain.isBusy,
    startElection: ({ leadership, progress }, reason, now) =>
      run(leadership, plain.startElection(progress, leadership, reason, now.random), now),

    receive(context, from, message, now) {
      if (message.kind === 'bully.propose') return voter.vote(context, from, message.term, now);
      if (message.kind === 'bully.accept') return candidate.countVote(context, from, message, now);
      const leadership = learnHighestTerm(context.leadership, message);
      if (message.kind === 'bully.refuse') return candidate.handleRefusal({ ...context, leadership }, message, now);
      if (message.kind === 'bully.election' && !trustsMajority(leadership)) return noEffects(context);
      const reply =
        message.kind === 'bully.election'
          ? answerElection({ ...context, leadership }, from, message.number)
          : undefined;
      const progress = message.kind === 'bully.ok' ? clearUnanswered(context.progress) : context.progress;
      return reply ?? run(leadership, plain.receive(progress, from, message, leadership), now);
    },

    expire(context, timer, now) {
      if (timer === 'bully.votes') return candidate.handleTimeout(context, now);
      if (timer === 'bully.propose') return candidate.retry(context, now);
      if (timer === 'bully.lease') return expireLease(context, now);
      if (timer === 'bully.answer') return run(context.leadership, expireAnswerTimer(config, plain, context, now), now);
      const waited = timer === 'bully.coordinator' ? awaitVotes(config, context, now) : undefined;
      return waited ?? run(context.leadership, plain.expire(context.progress, timer, context.leadership), now);
    },

    undelivered: noEffects,
    endElection: ({ leadership, progress }) => applyMove(plain, leadership, plain.endElection(progress), noEffects),
    handleHeartbeat: (context, from, beat, now) =>
      beat.kind === 'heartbeat.beat'
        ? voter.renew(context, from, beat, now)
        : handleLeaseAck(config, context, from, beat, now),
    mayElect: trustsMajority,
    expiredLeaseTimer: (context, now) => (isLeaseExpired(context, now) ? 'bully.lease' : undefined),
    resume: (context, now) => ({ ...context, effects: leaseEffects(context, now) }),
  };
}
