/** The election of timed: whose it is, what it rests on, and what it costs. */
import type { Duration } from '../../time.ts';
import { exactly, type Limits } from '../cost.ts';
import { type About, synchronous } from '../descriptor.ts';
import { planted } from '../options.ts';
import { classic } from '../variant.ts';
import { timed as paper } from './timed.ts';

export const timed = {
  name: 'timed',
  title: 'Timed',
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
  safety: synchronous,
  liveness: synchronous,
  /** Three for each other process: it stands, they accept, and it says that it leads. A leader that lives tells it to quit. Several may have to stand again. */
  cost({ ids, down, confirmed }, { alive, first, initiators }) {
    const top = Math.max(...ids);
    const isLed = confirmed ?? (!down.includes(top) && first !== top);
    const of = (n: number): Limits => (initiators === 1 ? exactly(n) : { least: isLed ? 0 : n, most: Number.POSITIVE_INFINITY });
    const [others, hearing] = [ids.length - 1, alive.length - 1];
    const both = (n: number) => ({ attempted: of(n), delivered: of(n) });
    return {
      'timed.election': { attempted: of(others), delivered: of(hearing) },
      'timed.accept': both(isLed ? hearing - 1 : hearing),
      'timed.refuse': both(0),
      'timed.quit': both(isLed ? 1 : 0),
      'timed.masterup': isLed ? both(0) : { attempted: of(others), delivered: of(hearing) },
    };
  },
  worst: { calls: 'second', form: '2(n − 1)' },
  timeOuts: [
    { says: 'T_ok is longer than a message there and back', of: ({ answerWithin }) => answerWithin, longerThan: (delay) => 2 * delay },
    {
      says: 'T_coord is longer than T_ok, and a message there and back',
      of: ({ coordinatorWithin }) => coordinatorWithin,
      longerThan: (delay, { answerWithin }) => answerWithin + 2 * delay,
    },
  ],
  /** Waits as long as two laps, several times over where two stand at the same time. */
  laps: 8,
  variant: (options) =>
    classic(
      planted(
        options,
        paper({
          answerWithin: options.answerWithin,
          yieldsFor: options.coordinatorWithin,
          standsWithin: (members) => (2 * options.answerWithin * members) as Duration,
        }),
      ),
    ),
} as const satisfies About;
