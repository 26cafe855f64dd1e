/** What a clock gains by running at another's rate, and what no line through its readings can find out. */
import { constant, uniform } from '../../../faults/delay.ts';
import { errorAt } from '../../../oracle.ts';
import { type Duration, elapsed, format, later, milliseconds, minus, none, seconds, type TrueTime } from '../../../time.ts';
import type { Expectation, Run, Scenario } from '../../scenario.ts';
import { linesOf } from '../expectations.ts';
import { group, pair } from './nodes.ts';

const base = { seed: 1, loss: 0, timeline: [], span: seconds(30) } as const;
/** By then every clock has been corrected a few times. */
const settled = seconds(12);

/** How far two clocks were apart in microseconds, at ten instants a second once they had settled. */
export function apart(run: Run, one: string, other: string, from = settled): readonly number[] {
  const [ones, others] = [linesOf(run, one), linesOf(run, other)];
  const instants: TrueTime[] = [];
  for (let at = later(run.from, from); elapsed(run.from, at) < run.scenario.span; at = later(at, milliseconds(100))) instants.push(at);
  return instants.flatMap((at) => {
    const [a, b] = [ones, others].map((lines) => lines.findLast(({ trueUs }) => trueUs <= at));
    return a === undefined || b === undefined ? [] : [Math.abs(minus(errorAt(a, at), errorAt(b, at)))];
  });
}
export const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

/** On a busy machine messages wait, and as long may clocks be off. */
export const isNear = (most: Duration, from = settled): Expectation => ({
  says: `the device is within ${format(most).slice(1)} of its server in the mean`,
  met: (run) => mean(apart(run, 'master', 'mobile', from)) <= most + run.jitter,
});

export const sawtooth: Scenario = {
  ...base,
  name: 'sawtooth',
  title: 'A clock that is only put right drifts away again until the next reading: by 160 ppm for two seconds.',
  clock: 'cristian',
  nodes: pair(0, 80, -80),
  delay: constant(none),
  tuning: { cristian: { discipline: 'offset' } },
  expectations: [
    {
      says: 'it is off by half of what it gains in a period, in the mean',
      met: (run) => Math.abs(mean(apart(run, 'master', 'mobile')) - 160) <= 16 + run.jitter,
    },
  ],
};

export const frequency: Scenario = {
  ...sawtooth,
  name: 'frequency',
  title: 'The same two clocks, the one run at the rate of the other: nothing is left of the sawtooth.',
  tuning: {},
  expectations: [isNear(5 as Duration)],
};

export const asymmetryStrip: Scenario = {
  ...base,
  name: 'asymmetry-strip',
  title: 'Ten milliseconds longer on the way back: the widest strip finds half of them, as every method does, and its claim says so.',
  clock: 'cristian',
  nodes: pair(0, 40, -40),
  delay: uniform(none, milliseconds(10)),
  links: [{ verb: 'delay', links: { from: ['master'] }, delay: uniform(milliseconds(10), milliseconds(20)) }],
  expectations: [
    {
      says: 'the device ends 5 ms off, give or take a fifth',
      met: (run) => Math.abs(mean(apart(run, 'master', 'mobile')) / 5_000 - 1) <= 0.2 + run.jitter / 5_000,
    },
  ],
};

export const berkeleyRates: Scenario = {
  ...base,
  name: 'berkeley-rates',
  title: 'A coordinator that corrects rates as well as offsets: five crystals up to 200 ppm apart stay together between rounds.',
  clock: 'berkeley',
  nodes: group([0, 20], [0, 100], [0, -60], [0, 80], [0, -100]),
  delay: constant(none),
  expectations: [
    {
      says: 'no clock leaves the coordinator by more than 20 us',
      met: (run) => ['kmc', 'mit', 'tapmi', 'sols'].every((name) => Math.max(...apart(run, name, 'master')) <= 20 + run.jitter),
    },
  ],
};
