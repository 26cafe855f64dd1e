/** Random clusters whose clock settings are not the defaults, and clusters that start slowly and in any order. */

import { expect, it } from 'vitest';
import { averages } from '../../../../shared/algorithms/clocks/berkeley/averaging-rules.ts';
import { disciplineNames } from '../../../../shared/algorithms/clocks/disciplines/index.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { between, pick, stream } from '../../../../shared/core/random.ts';
import { milliseconds, ppm, seconds } from '../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { toScenarioFile } from '../../../../shared/scenarios/file/writer.ts';
import { checkRun, finalClocks } from '../../../../shared/scenarios/scenario.ts';
import { randomCluster } from '../../../../shared/simulation/simulator/random-cluster.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { bugsIn } from '../../../helpers/swarm/bugs.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

function randomTuning(seed) {
  const random = stream(seed, 'tuning');
  const common = {
    period: milliseconds(pick(random, [500, 2_000, 7_000])),
    settle: milliseconds(pick(random, [0, 500, 3_000])),
    discipline: pick(random, disciplineNames),
    rho: ppm(pick(random, [120, 200, 1_000])),
  };
  const samples = pick(random, [1, 3, 8]);
  return {
    cristian: { ...common, samples, attempts: samples, estimator: pick(random, ['single', 'min-rtt', 'intersection']) },
    berkeley: {
      ...common,
      probes: pick(random, [1, 2, 5]),
      average: pick(random, averages),
      gamma: milliseconds(pick(random, [2, 20, 200, 5_000])),
    },
  };
}

it('no checker finds a bug under other clock settings', () => {
  swarm(
    8,
    (seed) => {
      const { mutex, ...cluster } = randomCluster(seed);
      const scenario = { ...cluster, tuning: randomTuning(seed) };
      expect([...bugsIn(scenario)], JSON.stringify(toScenarioFile(scenario))).toEqual([]);
    },
    'of-the-day',
  );
});

it('clocks agree soon after a slow start, whatever its order', () => {
  swarm(20, (seed) => {
    const random = stream(seed, 'start');
    const upTo = (ms) => milliseconds(Math.ceil(between(random, 1, ms)));
    const { mutex, ...cluster } = randomCluster(seed, { election: ['bully', 'classic'] });
    const nodes = cluster.nodes.filter(({ role }) => role !== 'ledger');
    const late = nodes
      .filter(() => random() < 0.7)
      .map(({ name }) => ({ at: 0, verb: 'kill', node: name, lasts: upTo(9_000) }));
    const stalls = nodes.map(() => ({
      at: upTo(14_000),
      verb: 'stall',
      node: pick(random, nodes).name,
      lasts: upTo(3_000),
    }));
    const delay = uniformDelay(milliseconds(2), milliseconds(8));
    const scenario = { ...cluster, nodes, delay, loss: 0, span: seconds(50), timeline: [...late, ...stalls] };
    const run = runScenario(scenario);
    const errors = [...finalClocks(run).values()].map(({ errorUs }) => errorUs);
    const file = JSON.stringify(toScenarioFile(scenario));
    expect(errors, file).toHaveLength(nodes.length);
    expect(Math.max(...errors) - Math.min(...errors), file).toBeLessThan(5_000);
    expect(checkRun(run).verdicts.filter(isFailure), file).toEqual([]);
  });
});
