import { type Duration, milliseconds } from '../../../core/time.ts';
import type { View } from '../algorithm.ts';
import { exactly, type Limits } from '../cost.ts';
import { broadcastTimeouts, type ElectionDescriptor, synchronousModel } from '../descriptor.ts';
import { directElection } from '../variant.ts';
import { timed as createAlgorithm } from './timed.ts';

/** From this timeout for an answer, two candidates that refuse each other delay the election by several seconds. */
const slowAnswer = milliseconds(500);

/**
 * The random wait before a candidacy. On fast links all members draw from one range, as in the paper. On slow links
 * each member draws from a range of its own, and the ranges are about a round trip apart, so that candidates rarely
 * collide. The member that goes first changes with every term.
 */
function candidacyDelay(
  answerWithin: Duration,
  { member: { self, members }, highest }: View,
  random: number,
): Duration {
  const size = members.length;
  if (answerWithin < slowAnswer) return (random * (2 * answerWithin * size)) as Duration;
  const turn = (members.filter((id) => id < self).length + size - (highest % size)) % size;
  return ((turn + random / 5) * answerWithin) as Duration;
}

export const timed = {
  name: 'timed',
  title: 'Timed',
  rule: 'the node whose random timer ends first sends ELECTION. It wins unless a node answers REFUSE.',
  source: ['Gusella and Zatti 1986', 'UCB/CSD-86-275'],
  purposes: {
    'timed.election': 'request',
    'timed.accept': 'reply',
    'timed.refuse': 'refusal',
    'timed.quit': 'announcement',
    'timed.masterup': 'announcement',
    'timed.conflict': 'request',
    'timed.resolve': 'request',
    'timed.masterack': 'reply',
  },
  timers: ['timed.wait'],
  anyLeads: true,
  safety: synchronousModel,
  liveness: synchronousModel,
  /**
   * Three messages per peer: ELECTION, ACCEPT and MASTERUP. A live leader answers QUIT instead. Several candidates may
   * have to retry, so their cost has no upper bound.
   */
  cost({ ids, down, confirmed }, { alive, first, initiators }) {
    const top = Math.max(...ids);
    const hasLeader = confirmed ?? (!down.includes(top) && first !== top);
    const limitsOf = (n: number): Limits =>
      initiators === 1 ? exactly(n) : { least: hasLeader ? 0 : n, most: Number.POSITIVE_INFINITY };
    const others = ids.length - 1;
    const livePeers = alive.length - 1;
    const both = (n: number) => ({ attempted: limitsOf(n), delivered: limitsOf(n) });
    return {
      'timed.election': { attempted: limitsOf(others), delivered: limitsOf(livePeers) },
      'timed.accept': both(hasLeader ? livePeers - 1 : livePeers),
      'timed.refuse': both(0),
      'timed.quit': both(hasLeader ? 1 : 0),
      'timed.masterup': hasLeader ? both(0) : { attempted: limitsOf(others), delivered: limitsOf(livePeers) },
    };
  },
  worst: { calls: 'second', form: '2(n − 1)' },
  timeouts: broadcastTimeouts,
  /**
   * A lap is the time that a message needs to pass through all members. A node waits for up to two laps before it
   * becomes a candidate, and waits again whenever two candidates refuse each other.
   */
  laps: 8,
  variant: directElection((options) =>
    createAlgorithm({
      answerWithin: options.answerWithin,
      yieldsFor: options.coordinatorWithin,
      candidacyDelay: (view, random) => candidacyDelay(options.answerWithin, view, random),
    }),
  ),
} as const satisfies ElectionDescriptor;
