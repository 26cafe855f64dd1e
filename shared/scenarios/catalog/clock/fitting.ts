/**
 * Scenarios of fitting a clock's rate and offset to many readings: on links with random delays, and after a change of
 * drift or of leader.
 */

import { type Duration, milliseconds, none, ppm, seconds } from '../../../core/time.ts';
import { constantDelay, type Delay, uniformDelay } from '../../../runtime/faults/delay.ts';
import type { Scenario } from '../../scenario.ts';
import { memberGroup, serverAndDevice } from './nodes.ts';
import { clockDifferences, expectMeanErrorWithin } from './rates.ts';

const base = { seed: 1, clock: 'cristian', loss: 0, timeline: [] } as const;

/** The fit needs two hundred exchanges, which take almost a minute. */
const stripScenario = (name: string, title: string, delay: Delay, maxErrorUs: number): Scenario => ({
  ...base,
  name,
  title,
  nodes: serverAndDevice(0, 80, -80),
  delay,
  span: seconds(90),
  expectations: [expectMeanErrorWithin(maxErrorUs as Duration, seconds(45))],
});

export const stripUniform: Scenario = stripScenario(
  'strip-uniform',
  'Messages take 5 to 15 ms. A clock fitted to the widest strip between requests and replies is accurate to about 0.1 ms.',
  uniformDelay(milliseconds(5), milliseconds(15)),
  120,
);

export const stripTail: Scenario = stripScenario(
  'strip-tail',
  'Delays have a long tail. The widest-strip fit depends only on the fastest messages.',
  { distribution: 'shifted', least: milliseconds(10), mean: milliseconds(10) },
  150,
);

export const driftChange: Scenario = {
  ...base,
  name: 'bend',
  title:
    'The drift of a clock jumps by 300 ppm: its guaranteed error bound holds, but the bound that assumes a steady rate does not.',
  nodes: serverAndDevice(0, -150),
  delay: constantDelay(none),
  span: seconds(30),
  timeline: [{ at: seconds(15), verb: 'clock', node: 'mobile', fault: { fault: 'drift', rate: ppm(150) } }],
  expectedVerdicts: { 'clock.steady': 'expected-violation' },
  expectations: [
    {
      says: 'ten seconds later the device follows a new fit, within 50 us of its server',
      met: (run) => Math.max(...clockDifferences(run, 'master', 'mobile', seconds(25))) <= 50 + run.jitter,
    },
  ],
};

export const leaderChangeKeepsRate: Scenario = {
  ...base,
  name: 'leader-change-keeps-rate',
  title:
    'The leader is killed, so there are no readings for a while. Clocks with corrected rates stay synchronised without it.',
  election: {},
  nodes: memberGroup([0, 20], [0, 100], [0, -60], [0, 80], [0, -100]),
  delay: constantDelay(none),
  span: seconds(24),
  timeline: [{ at: seconds(15), verb: 'kill', node: 'master' }],
  expectations: [
    {
      says: 'kmc and sols, whose drifts differ by 200 ppm, are never more than 50 us apart',
      met: (run) => Math.max(...clockDifferences(run, 'kmc', 'sols')) <= 50 + run.jitter,
    },
  ],
};
