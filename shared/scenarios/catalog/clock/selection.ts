/** Scenarios of Marzullo's algorithm: a device polls five servers, and some of them lie to it. */

import { milliseconds, seconds } from '../../../core/time.ts';
import { uniformDelay } from '../../../runtime/faults/delay.ts';
import type { Run, Scenario, TimelineEntry } from '../../scenario.ts';
import { countEvents } from '../expectations.ts';
import { memberGroup, mobileDevice } from './nodes.ts';

const lieToMobile = (node: string, byMs: number): TimelineEntry => ({
  at: seconds(5),
  verb: 'lie',
  node,
  by: milliseconds(byMs),
  to: ['mobile'],
});

const base = {
  seed: 1,
  clock: 'berkeley',
  nodes: [...memberGroup([40, 20], [350, 80], [-420, -60], [120, 100], [-200, -100]), mobileDevice(480, 70)],
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  loss: 0,
  tuning: { servers: 'all' },
  // A lying server breaks an assumption of every error bound, although no bound is violated here.
  expectedVerdicts: { 'clock.bound': 'at-risk' },
  span: seconds(9),
} as const;

const hasFalsetickers =
  (names: readonly string[]) =>
  ({ history, scenario }: Run): boolean =>
    history.some(
      (e) =>
        e.kind === 'marzullo.selected' &&
        e.falsetickers.map((id) => scenario.nodes.find((n) => n.id === id)?.name).join() === names.join(),
    );

export const falsetickers: Scenario = {
  ...base,
  name: 'falsetickers',
  title: 'Two of five servers lie, and the device detects them because the other three agree.',
  timeline: [lieToMobile('kmc', 1_000), lieToMobile('mit', 1_000)],
  expectations: [{ says: 'kmc and mit are identified as falsetickers', met: hasFalsetickers(['kmc', 'mit']) }],
};

export const noMajority: Scenario = {
  ...base,
  name: 'no-majority',
  title: 'Three of five servers lie, each by a different amount, so the device finds no majority.',
  timeline: [lieToMobile('kmc', 1_000), lieToMobile('mit', 2_000), lieToMobile('tapmi', 3_000)],
  expectations: [
    { says: 'the device selects no time', met: (run) => countEvents(run, 'marzullo.refused', 'mobile') > 0 },
  ],
};
