/**
 * The safe variant of Bully (ours): the winner asks all for their votes first, and announces itself only with those of a majority. It
 * then acts while a majority goes on letting it, which heartbeats renew.
 *
 *     wins --no grant of its own runs--> proposing --majority--> leads --lease over, or a later term--> follows nobody
 *          --otherwise--> waiting -------^     |--time-out--> waiting
 *
 * A side of a partition without a majority elects nobody, and a leader that stood still finds its lease over before it does anything
 * else. It costs N - 1 PROPOSE and as many ACCEPT as others live. Bully itself knows nothing of this.
 */
import { accept } from '../../detector/leadership.ts';
import type { Reading } from '../../protocol.ts';
import type { Algorithm, Move } from '../algorithm.ts';
import type { Bully } from '../bully/bully.ts';
import type { ElectionOptions } from '../options.ts';
import { andThen, carryOut, following, informed, still, type Variant } from '../variant.ts';
import { answer, awaitVotes, withVotes } from './beneath.ts';
import { candidacy } from './candidate.ts';
import { isLapsed, lapse, leased, renewed } from './leader-lease.ts';
import { answered, hearsMajority, withoutDeafPeers } from './one-way-links.ts';
import { voting } from './voter.ts';
import { initialVotes } from './votes.ts';
import type { Context, SafeBully, Turn } from './words.ts';

export function safe(bully: Algorithm<Bully>, config: ElectionOptions): Variant<SafeBully> {
  const paper = withVotes(bully, config);
  /** Where Bully wins, its winner becomes a candidate. */
  const run = (leadership: Context['leadership'], move: Move<SafeBully>, now: Reading): Turn =>
    carryOut(paper, leadership, move, (context) => candidate.propose(context, now));
  const decided = ({ leadership, progress }: Context, now: Reading): Turn => run(leadership, paper.decided(progress), now);
  const voter = voting(config, decided);
  const candidate = candidacy(config, assume);

  /** A majority lets this process lead. */
  function assume(context: Context, now: Reading): Turn {
    const { asked } = context.progress.votes;
    if (asked === undefined) return still(context);
    const accepted = following(context, accept(context.leadership, asked.term), (next) => decided(next, now));
    const acting = andThen(accepted, (next) => ({ ...next, effects: leased(next, now) }));
    return andThen(acting, ({ leadership, progress }) => run(leadership, paper.announce?.(progress, asked.term, leadership) ?? [progress], now));
  }

  return {
    start: (now, stored) => ({ ...paper.initial, votes: initialVotes(config, now, stored) }),
    isBusy: paper.isBusy,
    call: ({ leadership, progress }, why, now) => run(leadership, paper.call(progress, leadership, why, now.chance), now),

    receive(context, from, message, now) {
      if (message.kind === 'bully.propose') return voter.vote(context, from, message.term, now);
      if (message.kind === 'bully.accept') return candidate.count(context, from, message, now);
      const leadership = informed(context.leadership, message);
      if (message.kind === 'bully.refuse') return candidate.postpone({ ...context, leadership }, message, now);
      if (message.kind === 'bully.election' && !hearsMajority(leadership)) return still(context);
      const reply = message.kind === 'bully.election' ? answer({ ...context, leadership }, from, message.number) : undefined;
      const progress = message.kind === 'bully.ok' ? answered(context.progress) : context.progress;
      return reply ?? run(leadership, paper.receive(progress, from, message, leadership), now);
    },

    expire(context, timer, now) {
      if (timer === 'bully.votes') return candidate.timeOut(context, now);
      if (timer === 'bully.propose') return candidate.retry(context, now);
      if (timer === 'bully.lease') return lapse(context, now);
      if (timer === 'bully.answer') return run(context.leadership, withoutDeafPeers(config, paper, context, now), now);
      const waited = timer === 'bully.coordinator' ? awaitVotes(config, context, now) : undefined;
      return waited ?? run(context.leadership, paper.expire(context.progress, timer, context.leadership), now);
    },

    undelivered: still,
    decided: ({ leadership, progress }) => carryOut(paper, leadership, paper.decided(progress), still),
    heard: (context, from, beat, now) =>
      beat.kind === 'heartbeat.beat' ? voter.renew(context, from, beat, now) : renewed(config, context, from, beat, now),
    mayElect: hearsMajority,
    lapsed: (context, now) => (isLapsed(context, now) ? 'bully.lease' : undefined),
    resumed: (context, now) => ({ ...context, effects: leased(context, now) }),
  };
}
