/** The descriptor of the election of the BSD time daemon, timed: publication, assumptions and message cost. */
import type { Duration } from '../../time.ts';
import { exactly, type Limits } from '../cost.ts';
import { type ElectionDescriptor, synchronousModel } from '../descriptor.ts';
import { applyMutant } from '../options.ts';
import { classic } from '../variant.ts';
import { timed as createAlgorithm } from './timed.ts';

export const timed = {
  name: 'timed',
  title: 'Timed',
  rule: 'the node whose random timer ends first sends ELECTION. It wins unless a node answers REFUSE.',
  source: 'R. Gusella and S. Zatti 1986, UCB/CSD-86-275',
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
   * Three messages per peer: ELECTION, ACCEPT and MASTERUP. A live leader answers QUIT instead. Several candidates may have to retry, so their cost
   * has no upper bound.
   */
  cost({ ids, down, confirmed }, { alive, first, initiators }) {
    const top = Math.max(...ids);
    const hasLeader = confirmed ?? (!down.includes(top) && first !== top);
    const limitsOf = (n: number): Limits => (initiators === 1 ? exactly(n) : { least: hasLeader ? 0 : n, most: Number.POSITIVE_INFINITY });
    const [others, livePeers] = [ids.length - 1, alive.length - 1];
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
  timeouts: [
    { says: 'T_ok is longer than a round trip', of: ({ answerWithin }) => answerWithin, longerThan: (delay) => 2 * delay },
    {
      says: 'T_coord is longer than T_ok plus a round trip',
      of: ({ coordinatorWithin }) => coordinatorWithin,
      longerThan: (delay, { answerWithin }) => answerWithin + 2 * delay,
    },
  ],
  /**
   * A lap is the time that a message needs to pass through all members. A node waits for up to two laps before it becomes a candidate, and waits
   * again whenever two candidates refuse each other.
   */
  laps: 8,
  variant: (options) =>
    classic(
      applyMutant(
        options,
        createAlgorithm({
          answerWithin: options.answerWithin,
          yieldsFor: options.coordinatorWithin,
          maxCandidacyDelay: (members) => (2 * options.answerWithin * members) as Duration,
        }),
      ),
    ),
} as const satisfies ElectionDescriptor;
