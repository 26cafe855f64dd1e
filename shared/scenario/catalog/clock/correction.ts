/** How a correction reaches a clock: slowly, never backwards. */
import { constant } from '../../../faults/delay.ts';
import { type Duration, elapsed, milliseconds, none, seconds } from '../../../time.ts';
import type { Run, Scenario } from '../../scenario.ts';
import { linesOf } from '../expectations.ts';
import { pair } from './nodes.ts';

const base = {
  seed: 1,
  clock: 'cristian',
  delay: constant(none),
  loss: 0,
  timeline: [],
  span: seconds(5),
  tuning: { cristian: { discipline: 'offset' } },
} as const;

/** How long the device's clock was being slewed, from the bend that began it to the one that ended it. */
function slewed(run: Run): Duration {
  const lines = linesOf(run, 'mobile');
  const begin = lines.findIndex((l) => l.slewing);
  const end = lines.slice(begin).find((l) => !l.slewing);
  const first = lines[begin];
  return first === undefined || end === undefined ? none : elapsed(first.trueUs, end.trueUs);
}

/** Well below the 100 ms from which on a first correction is a step: a reading over real links is off to either side. */
const offMs = 80;
/** A reading is off by half of what a busy machine adds to a delay, and that takes twenty times as long to slew in. */
const takesItsTime = {
  says: 'the slew takes 1.6 seconds',
  met: (run: Run) => Math.abs(slewed(run) - seconds(1.6)) < milliseconds(80) + 10 * run.jitter,
};

export const slewForward: Scenario = {
  ...base,
  name: 'slew-forward',
  title: 'A clock that is 80 ms behind runs 5 % fast for 1.6 seconds.',
  nodes: pair(-offMs, 0),
  expectations: [takesItsTime],
};

export const slewBackward: Scenario = {
  ...base,
  name: 'slew-backward',
  title: 'A clock that is 80 ms ahead runs 5 % slow for 1.6 seconds, and never backwards.',
  nodes: pair(offMs, 0),
  expectations: [takesItsTime],
};
