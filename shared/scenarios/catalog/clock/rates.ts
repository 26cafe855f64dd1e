/**
 * Scenarios of rate correction: its benefit, and the error from asymmetric delays, which no method can detect from the
 * readings.
 */

import { describeExactly } from '../../../core/text/duration.ts';
import {
  type Duration,
  elapsed,
  later,
  milliseconds,
  minus,
  none,
  seconds,
  type TrueTime,
} from '../../../core/time.ts';
import { constantDelay, uniformDelay } from '../../../runtime/faults/delay.ts';
import { errorAt } from '../../../runtime/oracle.ts';
import type { Expectation, Run, Scenario } from '../../scenario.ts';
import { runEventsOfKind } from '../expectations.ts';
import { memberGroup, serverAndDevice } from './nodes.ts';

const base = { seed: 1, loss: 0, timeline: [], span: seconds(30) } as const;
/** By this time every clock has been corrected a few times. */
const settleTime = seconds(12);

/** The absolute difference between two clocks in microseconds, sampled ten times per second from `from` on. */
export function clockDifferences(run: Run, one: string, other: string, from = settleTime): readonly number[] {
  const firstSegments = runEventsOfKind(run, 'clock.line', one);
  const secondSegments = runEventsOfKind(run, 'clock.line', other);
  const instants: TrueTime[] = [];
  for (let at = later(run.from, from); elapsed(run.from, at) < run.scenario.span; at = later(at, milliseconds(100)))
    instants.push(at);
  return instants.flatMap((at) => {
    const [a, b] = [firstSegments, secondSegments].map((segments) => segments.findLast(({ trueUs }) => trueUs <= at));
    return a === undefined || b === undefined ? [] : [Math.abs(minus(errorAt(a, at), errorAt(b, at)))];
  });
}
export const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

/**
 * The tolerance includes the jitter (the extra message delay on a busy machine), because that delay adds clock error.
 */
export const expectMeanErrorWithin = (max: Duration, from = settleTime): Expectation => ({
  says: `the device is within ${describeExactly(max)} of its server on average`,
  met: (run) => mean(clockDifferences(run, 'master', 'mobile', from)) <= max + run.jitter,
});

export const sawtooth: Scenario = {
  ...base,
  name: 'sawtooth',
  title: 'With offset correction only, a clock drifts again after each reading: at 160 ppm for two seconds.',
  clock: 'cristian',
  nodes: serverAndDevice(0, 80, -80),
  delay: constantDelay(none),
  tuning: { cristian: { discipline: 'offset' } },
  expectations: [
    {
      says: 'the mean error is half of the drift in one period',
      met: (run) => Math.abs(mean(clockDifferences(run, 'master', 'mobile')) - 160) <= 16 + run.jitter,
    },
  ],
};

export const frequency: Scenario = {
  ...sawtooth,
  name: 'frequency',
  title: 'The same two clocks as in sawtooth, with rate correction: the sawtooth disappears.',
  tuning: {},
  expectations: [expectMeanErrorWithin(5 as Duration)],
};

export const asymmetryStrip: Scenario = {
  ...base,
  name: 'asymmetry-strip',
  title:
    'Replies take 10 ms longer than requests. Like every method, the widest-strip fit is off by 5 ms, and its error bound covers that.',
  clock: 'cristian',
  nodes: serverAndDevice(0, 40, -40),
  delay: uniformDelay(none, milliseconds(10)),
  links: [{ verb: 'delay', links: { from: ['master'] }, delay: uniformDelay(milliseconds(10), milliseconds(20)) }],
  expectations: [
    {
      says: 'the device ends with an error of 5 ms, plus or minus 1 ms',
      met: (run) => Math.abs(mean(clockDifferences(run, 'master', 'mobile')) / 5_000 - 1) <= 0.2 + run.jitter / 5_000,
    },
  ],
};

export const berkeleyRates: Scenario = {
  ...base,
  name: 'berkeley-rates',
  title:
    'The coordinator corrects rates and offsets: five clocks whose drifts differ by up to 200 ppm stay synchronised between rounds.',
  clock: 'berkeley',
  nodes: memberGroup([0, 20], [0, 100], [0, -60], [0, 80], [0, -100]),
  delay: constantDelay(none),
  expectations: [
    {
      says: 'no clock differs from the coordinator by more than 20 us',
      met: (run) =>
        ['kmc', 'mit', 'tapmi', 'sols'].every(
          (name) => Math.max(...clockDifferences(run, name, 'master')) <= 20 + run.jitter,
        ),
    },
  ],
};
