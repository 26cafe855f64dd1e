/** Scenarios of slewing: a correction is applied gradually, so the clock never runs backwards. */

import { type Duration, elapsed, milliseconds, none, seconds } from '../../../core/time.ts';
import { constantDelay } from '../../../runtime/faults/delay.ts';
import type { Run, Scenario } from '../../scenario.ts';
import { runEventsOfKind } from '../expectations.ts';
import { serverAndDevice } from './nodes.ts';

const base = {
  seed: 1,
  clock: 'cristian',
  delay: constantDelay(none),
  loss: 0,
  timeline: [],
  span: seconds(5),
  tuning: { cristian: { discipline: 'offset' } },
} as const;

/** The duration of the first slew of the device's clock. */
function slewDuration(run: Run): Duration {
  const segments = runEventsOfKind(run, 'clock.line', 'mobile');
  const begin = segments.findIndex((segment) => segment.slewing);
  const end = segments.slice(begin).find((segment) => !segment.slewing);
  const first = segments[begin];
  return first === undefined || end === undefined ? none : elapsed(first.trueUs, end.trueUs);
}

/**
 * The initial offset. Above 100 ms the first correction would be a step instead of a slew. The offset is well below
 * that limit, because a reading over real links has some error.
 */
const offsetMs = 80;
/**
 * The tolerance includes ten times the jitter (the extra message delay on a real machine). A reading can be wrong by
 * half the jitter, and slewing at 5 % takes twenty times as long as the error that it corrects.
 */
const expectedSlew = {
  says: 'the slew takes 1.6 seconds',
  met: (run: Run) => Math.abs(slewDuration(run) - seconds(1.6)) < milliseconds(80) + 10 * run.jitter,
};

export const slewForward: Scenario = {
  ...base,
  name: 'slew-forward',
  title: 'A clock that is 80 ms behind runs 5 % fast for 1.6 seconds.',
  nodes: serverAndDevice(-offsetMs, 0),
  expectations: [expectedSlew],
};

export const slewBackward: Scenario = {
  ...base,
  name: 'slew-backward',
  title: 'A clock that is 80 ms ahead runs 5 % slow for 1.6 seconds, and never backwards.',
  nodes: serverAndDevice(offsetMs, 0),
  expectations: [expectedSlew],
};
