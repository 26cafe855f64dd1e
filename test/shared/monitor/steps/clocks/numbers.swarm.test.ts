/** A student with a calculator gets every number of the clocks' steps, with any settings and faults. */
import { expect, it } from 'vitest';
import { stream } from '../../../../../shared/core/random.ts';
import { clockRun, recalculateRun } from '../../../../helpers/sim/clock-runs.ts';
import { hasBudget, swarm } from '../../../../helpers/swarm/swarm.ts';

function randomRun(seed) {
  const random = stream(seed, 'numbers');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const node = () => pick(['kmc', 'mit', 'master', 'master']);
  const faults = [
    [`delay ${pick(['kmc:master', 'master:kmc', 'master:mobile'])} constant:${pick([8, 25, 60])}ms`],
    [
      `partition ${pick(['kmc,mit/tapmi,sols,master', 'kmc,mit,tapmi/sols,master', 'master/kmc,mit,tapmi,sols'])}`,
      'heal',
    ],
    [`kill ${node()} ${pick([1, 3])}s`],
    [`step ${pick([node(), 'mobile'])} ${pick(['40ms', '-700ms', '1234ms', '-45s', '3min'])}`],
  ];
  const edits = faults
    .flatMap(([command, end]) => {
      const atMs = Math.round(2_000 + 14_000 * random());
      return [[atMs, command], ...(end ? [[atMs + pick([2_000, 5_000]), end]] : [])];
    })
    .toSorted(([a], [b]) => a - b)
    .map(([atMs, command]) => `${atMs}ms ${command}`);
  const discipline = pick(['strip', 'strip', 'offset', 'offset', 'regression', 'kalman']);
  const tuning = {
    berkeley: { discipline, average: pick(['gamma', 'gamma', 'mean', 'median', 'trimmed', 'historical']) },
    cristian: { discipline, estimator: pick(['min-rtt', 'single', 'intersection']) },
    servers: pick(['leader', 'leader', 'all']),
  };
  return clockRun(edits, {
    clock: pick(['berkeley', 'cristian']),
    tuning,
    seed,
    spanS: 26,
    drifts: pick(['large', 'real']),
  });
}

it('every number of random runs can be recalculated', { timeout: 0 }, () => {
  const check = (seed) => expect(recalculateRun(randomRun(seed)).length).toBeGreaterThan(5);
  swarm(Number(process.env.SEEDS ?? (hasBudget ? 20 : 1)), check, 'of-the-day');
});
