/** Scenarios of Berkeley's algorithm: how a group of clocks agrees on an average. */

import type { Average } from '../../../algorithms/clocks/berkeley/averaging-rules.ts';
import { type Duration, milliseconds, none, ppm, seconds } from '../../../core/time.ts';
import { constantDelay, uniformDelay } from '../../../runtime/faults/delay.ts';
import type { Tuning } from '../../../runtime/tuning.ts';
import { expectationsOf } from '../../expectations.ts';
import type { Expectation, Scenario, ScenarioNode, TimelineEntry } from '../../scenario.ts';
import { countEvents, endsSynchronised } from '../expectations.ts';
import { memberGroup } from './nodes.ts';

/** The expected values are calculated for a single round, without rate correction. */
const discipline = 'offset';
const base = { seed: 1, clock: 'berkeley', delay: constantDelay(none), loss: 0, timeline: [] } as const;

/** Expects these adjustments in a round, in any order, with a tolerance of `toleranceUs` microseconds. */
const expectAdjustments = (
  round: number,
  adjustments: Readonly<Record<string, Duration>>,
  toleranceUs: number,
): Expectation => ({
  says: `round ${round} adjusts ${Object.keys(adjustments).join(', ')} by the calculated amounts`,
  met: ({ history, scenario, jitter }) =>
    Object.entries(adjustments).every(([name, expected]) => {
      const id = scenario.nodes.find((n) => n.name === name)?.id;
      return history.some(
        (e) =>
          e.kind === 'berkeley.adjusted' &&
          e.node === id &&
          e.round === round &&
          Math.abs(e.by - expected) <= toleranceUs + jitter,
      );
    }),
});

const minutes = (n: number): Duration => seconds(60 * n);

export const labSheetAverage: Scenario = {
  ...base,
  name: 'lab-sheet-average',
  title: 'The textbook example: the plain mean sets clocks at 3:00, 2:50 and 3:25 to 3:05.',
  nodes: memberGroup([0, 0], [-600_000, 0], [1_500_000, 0]),
  tuning: { berkeley: { discipline, average: 'mean', probes: 1 } },
  span: seconds(1),
  expectedVerdicts: { 'berkeley.average': 'at-risk' },
  expectations: [
    expectAdjustments(1, { master: minutes(5), kmc: minutes(15), mit: minutes(-20) }, 0),
    { says: 'six messages are sent', met: (run) => countEvents(run, 'message.sent') === 6 },
  ],
};

/** Steps the clocks of a synchronised group by these offsets, just before its third round. */
const stepClocks = (offsets: Readonly<Record<string, Duration>>): readonly TimelineEntry[] =>
  Object.entries(offsets).map(([node, by]) => ({ at: seconds(4), verb: 'clock', node, fault: { fault: 'step', by } }));

const identicalClocks = (others: number): readonly ScenarioNode[] =>
  memberGroup([0, 0], ...Array.from({ length: others }, () => [0, 0] as const));
const averagingBy = (average: Average): Tuning => ({ berkeley: { discipline, average } });
const roundIsRejected: Expectation = {
  says: 'the round is rejected because there is no majority',
  met: (run) => countEvents(run, 'berkeley.round-refused') > 0,
};
const expectAllClocksAt = (offset: Duration): readonly Expectation[] =>
  expectationsOf({ messages: [], clocks: [{ node: null, offset, within: milliseconds(10) }] });

export const outlier: Scenario = {
  ...base,
  name: 'outlier',
  title: 'One clock is a minute ahead. The average excludes it, so it does not affect the other clocks.',
  nodes: identicalClocks(3),
  tuning: averagingBy('gamma'),
  timeline: stepClocks({ kmc: milliseconds(3), mit: milliseconds(-4), tapmi: seconds(60) }),
  span: seconds(5),
  // The raw clocks jump, so their earlier error bounds are wrong until the next round.
  expectedVerdicts: { 'clock.bound': 'expected-violation', 'clock.monotonic': 'expected-violation' },
  expectations: [
    expectAdjustments(
      3,
      { master: -333 as Duration, kmc: -3_333 as Duration, mit: 3_667 as Duration, tapmi: -60_000_333 as Duration },
      1,
    ),
  ],
};

export const outlierByMean: Scenario = {
  ...outlier,
  name: 'outlier-by-mean',
  title: 'One clock is a minute ahead, and the plain mean moves all clocks to 15 seconds ahead.',
  tuning: averagingBy('mean'),
  expectedVerdicts: { ...outlier.expectedVerdicts, 'berkeley.average': 'expected-violation' },
  expectations: [expectAdjustments(3, { master: 14_999_750 as Duration }, 1)],
};

export const majorityGate: Scenario = {
  ...base,
  name: 'majority-gate',
  title: 'No two of three clocks agree. One round later, all move to their average, 500 ms ahead.',
  nodes: identicalClocks(2),
  tuning: averagingBy('gamma'),
  timeline: stepClocks({ kmc: milliseconds(500), mit: milliseconds(1_000) }),
  span: seconds(9),
  expectedVerdicts: { 'clock.bound': 'expected-violation', 'clock.monotonic': 'at-risk' },
  expectations: [roundIsRejected, ...expectAllClocksAt(milliseconds(500))],
};

export const majorityGateOff: Scenario = {
  ...majorityGate,
  name: 'majority-gate-off',
  title: 'The averaging of 1989 needs no majority: if no two clocks agree, it averages the two slowest.',
  tuning: averagingBy('historical'),
  span: seconds(5),
  expectedVerdicts: { ...majorityGate.expectedVerdicts, 'berkeley.average': 'expected-violation' },
  expectations: [expectAdjustments(3, { master: milliseconds(250) }, 1), ...expectAllClocksAt(milliseconds(250))],
};

export const convergence: Scenario = {
  ...base,
  name: 'convergence',
  title: 'Five clocks that begin a second apart are synchronised after two rounds, and stay synchronised.',
  nodes: memberGroup([60, 20], [480, 50], [-500, -50], [210, 30], [-240, -40]),
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  tuning: { berkeley: { discipline, period: seconds(10), rho: ppm(50) } },
  span: seconds(32),
  expectations: [
    { says: 'four rounds send 44 messages each', met: (run) => countEvents(run, 'message.sent') === 4 * 44 },
    endsSynchronised,
  ],
};
