/** What lines through readings are worth on links that delay, and what becomes of them when a crystal or the leader changes. */
import { constant, type Delay, uniform } from '../../../faults/delay.ts';
import { type Duration, milliseconds, none, ppm, seconds } from '../../../time.ts';
import type { Scenario } from '../../scenario.ts';
import { group, pair } from './nodes.ts';
import { apart, isNear } from './rates.ts';

const base = { seed: 1, clock: 'cristian', loss: 0, timeline: [] } as const;

/** Two hundred exchanges make a line, and those take most of a minute. */
const along = (name: string, title: string, delay: Delay, most: number): Scenario => ({
  ...base,
  name,
  title,
  nodes: pair(0, 80, -80),
  delay,
  span: seconds(90),
  expectations: [isNear(most as Duration, seconds(45))],
});

export const stripUniform: Scenario = along(
  'strip-uniform',
  'Messages take 5 to 15 ms, and a clock that is run along the widest strip between them is right to a tenth of one.',
  uniform(milliseconds(5), milliseconds(15)),
  120,
);

export const stripTail: Scenario = along(
  'strip-tail',
  'Delays with a long tail: the widest strip rests on the quick ones alone.',
  { distribution: 'shifted', least: milliseconds(10), mean: milliseconds(10) },
  150,
);

export const bend: Scenario = {
  ...base,
  name: 'bend',
  title: 'A crystal jumps by 300 ppm: what is sure of its clock stays true, and what rests on steady crystals does not.',
  nodes: pair(0, -150),
  delay: constant(none),
  span: seconds(30),
  timeline: [{ at: seconds(15), verb: 'clock', node: 'mobile', fault: { fault: 'drift', rate: ppm(150) } }],
  lessons: { 'clock.steady': 'expected-violation' },
  expectations: [
    {
      says: 'ten seconds later the device runs along another line, within 50 us of its server',
      met: (run) => Math.max(...apart(run, 'master', 'mobile', seconds(25))) <= 50 + run.jitter,
    },
  ],
};

export const leaderChangeKeepsRate: Scenario = {
  ...base,
  name: 'leader-change-keeps-rate',
  title: 'The leader is killed, and nobody is read for a while: clocks that were run at one rate stay together without it.',
  election: {},
  nodes: group([0, 20], [0, 100], [0, -60], [0, 80], [0, -100]),
  delay: constant(none),
  span: seconds(24),
  timeline: [{ at: seconds(15), verb: 'kill', node: 'master' }],
  expectations: [
    {
      says: 'kmc and sols, whose crystals part by 200 ppm, are never more than 50 us apart',
      met: (run) => Math.max(...apart(run, 'kmc', 'sols')) <= 50 + run.jitter,
    },
  ],
};
