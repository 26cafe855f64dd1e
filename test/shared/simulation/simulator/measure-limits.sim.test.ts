/** Experiments of `simulate` at the ends of their options' ranges. */

import { expect, it } from 'vitest';
import { parseDelay } from '../../../../shared/runtime/faults/delay.ts';
import { switchable } from '../../../../shared/runtime/node/switch-arguments.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { measureClocks, measureElection, measureMutex } from '../../../helpers/sim/measure.ts';
import { scenarioOf } from '../../../helpers/sim/scenario-of.ts';

const common = { nodes: 5, down: [], delay: parseDelay('constant:10ms'), loss: 0, runs: 1, seed: 1 };
const elect = (fields) =>
  measureElection({ ...common, algorithm: 'bully', mode: 'classic', initiators: [1], ...fields });
const findDoubts = ({ verdicts }) => verdicts.filter(({ verdict }) => verdict !== 'holds');

it('takes the start of a short run for no fault', () => {
  const measured = elect({ span: 500_000 });
  expect(findDoubts(measured)).toEqual([]);
  expect(measured.endedEarly).toBeUndefined();
});

it.each(switchable.election)('says that a run ended before %s had elected, and how long it must be', (algorithm) => {
  const short = elect({ algorithm, down: [5], span: 20_000, runs: 2 });
  expect(findDoubts(short)).toEqual([]);
  expect(short.endedEarly.runs).toBe(2);
  const long = elect({ algorithm, down: [5], span: short.endedEarly.neededUs });
  expect(long.leader).not.toBeNull();
  expect(long.endedEarly).toBeUndefined();
});

it('counts a member that is down as a point of a projective plane', () => {
  const lock = { algorithm: 'maekawa', quorums: 'plane' };
  const { verdicts } = measureMutex({ ...common, nodes: 7, down: [5], lock, entries: 5 });
  expect(verdicts.find(({ rule }) => rule === 'mutex.progress').cause.assumption).toBe('no-crash');
});

const clocks = { ...common, drift: 10_000, offset: 0, samples: 8, attempts: 8, leastDelay: 0, liars: 0, gamma: 20_000 };

it.each([
  { clock: 'cristian', estimator: 'min-rtt', nodes: 3, delay: parseDelay('exponential:10ms'), runs: 10 },
  { clock: 'cristian', estimator: 'single', nodes: 3, delay: parseDelay('constant:1s'), leastDelay: 1e6, span: 60e6 },
  {
    clock: 'berkeley',
    average: 'historical',
    gamma: 6_383,
    nodes: 7,
    delay: parseDelay('normal:272935us:259127us'),
    seed: 1_503,
  },
])('keeps the bounds of $clock at the largest drift: %#', (fields) => {
  const { verdicts } = measureClocks({ ...clocks, ...fields });
  expect(findDoubts({ verdicts: verdicts.filter(({ rule }) => rule.startsWith('clock.')) })).toEqual([]);
});

it.each(['cristian', 'berkeley'])('keeps the bound of %s while a slow clock is cut off from a fast one', (clock) => {
  const rho = 10_000;
  const fields = {
    nodes: [
      { name: 'slow', drift: `-${rho}ppm` },
      { name: 'fast', drift: `${rho}ppm` },
    ],
    clock,
    tuning: { [clock]: { discipline: 'offset', rho } },
    delay: '0ms',
    timeline: ['10s partition slow/fast'],
    span: '30s',
  };
  expect(verdictsOf(runScenario(scenarioOf(fields))).find(({ rule }) => rule === 'clock.bound').verdict).toBe('holds');
});
