/** Scenarios of Cristian's algorithm: estimating a server's clock, and bounding the error of the estimate. */

import { milliseconds, ppm, seconds } from '../../../core/time.ts';
import { uniformDelay } from '../../../runtime/faults/delay.ts';
import type { HistoryEvent } from '../../../runtime/history.ts';
import type { Run, Scenario } from '../../scenario.ts';
import { countEvents } from '../expectations.ts';
import { serverAndDevice } from './nodes.ts';
import { clockDifferences, mean } from './rates.ts';

const base = {
  seed: 1,
  clock: 'cristian',
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  loss: 0,
  timeline: [],
} as const;
/** Each correction uses one reading only, without rate correction. */
const discipline = 'offset';
const rho = ppm(50);
const leastDelay = milliseconds(5);

const readings = ({ history }: Run): readonly Reading[] =>
  history.filter((e): e is Reading => e.kind === 'cristian.read');
type Reading = Extract<HistoryEvent, { kind: 'cristian.read' }>;

export const containment: Scenario = {
  ...base,
  name: 'containment',
  title: "Each reading uses the shortest of eight round trips, and its error bound contains the server's true time.",
  nodes: serverAndDevice(0, 50),
  tuning: { cristian: { discipline, rho } },
  span: seconds(9),
  expectations: [{ says: 'four readings are accepted', met: (run) => readings(run).length >= 4 }],
};

export const threshold: Scenario = {
  ...base,
  name: 'threshold',
  title: 'The client requires a precision, and repeats the exchange until a round trip is short enough.',
  nodes: serverAndDevice(0, 50),
  tuning: {
    cristian: {
      discipline,
      rho,
      leastDelay,
      samples: 1,
      attempts: 60,
      acceptWithin: milliseconds(20),
      period: seconds(3),
    },
  },
  span: seconds(12),
  expectations: [
    { says: 'some exchanges are too slow to be used', met: (run) => countEvents(run, 'cristian.ignored') > 0 },
    {
      says: 'every reading is accurate to 5 ms',
      met: (run) => readings(run).length > 0 && readings(run).every((r) => r.error <= 5_002),
    },
  ],
};

export const intersections: Scenario = {
  ...base,
  name: 'intersection',
  title: 'The intersection of all samples gives a tighter error bound than the best single sample.',
  nodes: serverAndDevice(0, 50, -50),
  tuning: { cristian: { discipline, rho, leastDelay, estimator: 'intersection', period: milliseconds(500) } },
  span: seconds(6),
  expectations: [
    {
      says: 'the intersection gives a tighter bound than the shortest round trip, on the same exchanges',
      met: (run) => {
        const pairs = run.history.filter((e) => e.kind === 'cristian.compared');
        return pairs.length > 5 && mean(pairs.map((e) => e.intersectionError)) < mean(pairs.map((e) => e.minRttError));
      },
    },
  ],
};

export const noWidening: Scenario = {
  ...intersections,
  name: 'no-widening',
  title: 'The client assumes zero drift: it does not widen samples as they age, and its error bounds become wrong.',
  // The drift is large enough to violate some error bound in every runtime, whatever its delays.
  nodes: serverAndDevice(0, 500, -500),
  tuning: { cristian: { discipline, rho: ppm(0), leastDelay, estimator: 'intersection', period: seconds(4) } },
  span: seconds(40),
  expectations: [],
  expectedVerdicts: { 'clock.bound': 'expected-violation' },
};

/** The reply takes 20 ms longer than the request. */
const slowReturn = {
  verb: 'delay',
  links: { from: ['master'] },
  delay: uniformDelay(milliseconds(25), milliseconds(45)),
} as const;

export const asymmetry: Scenario = {
  ...base,
  name: 'asymmetry',
  title:
    'A path that is slower in one direction biases every estimate. No filter can detect this, but the error bound still holds.',
  nodes: serverAndDevice(0, 0),
  links: [slowReturn],
  tuning: { cristian: { discipline, rho } },
  span: seconds(11),
  expectations: [
    // A single reading typically differs from the 10 ms bias by 2.7 ms.
    {
      says: 'the mean error of the device is about 10 ms',
      met: (run) => Math.abs(mean(clockDifferences(run, 'master', 'mobile', seconds(2))) - 10_000) < 6_000,
    },
  ],
};

export const asymmetryAssumed: Scenario = {
  ...asymmetry,
  name: 'asymmetry-assumed',
  title:
    'The client assumes that the minimum delay is half the shortest round trip, and its error bounds become wrong.',
  tuning: { cristian: { discipline, rho, leastDelay: milliseconds(15) } },
  expectedVerdicts: { 'clock.bound': 'expected-violation' },
};

export const holdover: Scenario = {
  ...base,
  name: 'holdover',
  title:
    'A clock that is cut off from its server runs free: its error bound grows, stays correct, and finally expires.',
  nodes: serverAndDevice(0, 45),
  tuning: { cristian: { discipline, rho, period: seconds(5), voidAfter: seconds(50) } },
  span: seconds(80),
  timeline: [{ at: seconds(4), verb: 'partition', sides: [['master'], ['mobile']] }],
  expectations: [
    {
      says: 'the clock status is synchronized, then free-running, then unknown',
      met: (run) => statuses(run).join() === 'synchronized,free-running,unknown',
    },
  ],
};

const statuses = ({ history }: Run): readonly string[] =>
  history
    .filter((e) => e.kind === 'clock.status' && e.node === 101)
    .map((e) => (e.kind === 'clock.status' ? e.status : ''));
