/** Random experiments of `simulate`. None has a bug, and slow links alone stop none. */

import { expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { stream } from '../../../../shared/core/random.ts';
import { parseDelay } from '../../../../shared/runtime/faults/delay.ts';
import { switchable } from '../../../../shared/runtime/node/switch-arguments.ts';
import { measureClocks, measureElection, measureMutex } from '../../../helpers/sim/measure.ts';
import { drawExperiment, experimentKinds } from '../../../helpers/swarm/random-experiment.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

function drawCommon(seed) {
  const random = stream(seed, 'experiments');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const ms = Math.ceil(pick([30, 300, 1_000, 1_000]) * random());
  const part = (share) => `${Math.ceil(share * ms)}ms`;
  const bounded = [`constant:${ms}ms`, `uniform:${part(random())}:${ms}ms`, `uniform:1ms:${ms}ms`];
  const text = pick([...bounded, ...bounded, `normal:${part(0.6)}:${part(0.1)}`, `exponential:${part(0.15)}`]);
  const common = {
    nodes: pick([2, 3, 4, 5, 5, 7]),
    delay: parseDelay(text),
    loss: pick([0, 0, 0, 0.02, 0.2]),
    runs: 1,
    seed,
  };
  const ids = Array.from({ length: common.nodes }, (_, i) => i + 1);
  const [survivor, share] = [pick(ids), pick([0, 0.3])];
  const down = ids.filter((id) => id !== survivor && random() < share);
  const initiators = ids.filter((id) => id === survivor || (!down.includes(id) && random() < 0.2));
  return { random, pick, common, down, initiators, isReliable: common.loss === 0 && bounded.includes(text) };
}

function measureWithoutBug(measure, experiment) {
  const measured = measure(experiment);
  const bugs = measured.verdicts.filter(({ verdict }) => verdict === 'bug');
  expect(
    bugs.map(({ rule, detail }) => `${rule}: ${detail}`),
    JSON.stringify(experiment),
  ).toEqual([]);
  return measured;
}

const experiments = {
  election({ random, pick, common, down, initiators, isReliable }) {
    const mode = pick(['classic', 'classic', 'safe']);
    const algorithm = mode === 'safe' ? 'bully' : pick(switchable.election);
    const span = random() < 0.3 ? Math.ceil(pick([1e6, 20e6]) * random()) : undefined;
    const experiment = { ...common, algorithm, mode, down, initiators, span };
    const { leader } = measureWithoutBug(measureElection, experiment);
    if (isReliable && span === undefined && 2 * down.length < common.nodes)
      expect(leader, JSON.stringify(experiment)).not.toBeNull();
  },
  lock({ pick, common, down, isReliable }) {
    const section = pick([20_000, 20_000, 2e6]);
    const workload = { think: pick(['saturated', 500_000]), shortest: section, longest: section };
    const lock = { algorithm: pick(lockNames), onCrash: pick(['block', 'suspect']), workload };
    const experiment = { ...common, lock, down, entries: 8 };
    const { mutex } = measureWithoutBug(measureMutex, experiment);
    if (isReliable && down.length === 0)
      expect(mutex, JSON.stringify(experiment)).toMatchObject({ entries: 8, overlaps: 0 });
  },
  clock({ pick, common, isReliable }) {
    const experiment = {
      ...common,
      ...{ samples: 8, attempts: 8, leastDelay: 0, gamma: 20_000, liars: 0 },
      clock: pick(['cristian', 'berkeley']),
      drift: pick([0, 40]),
      offset: pick([0, 5_000, 1e6]),
      estimator: pick(['single', 'min-rtt', 'intersection']),
      // The median needs three clocks.
      average: pick(['mean', 'gamma', ...(common.nodes > 2 ? ['median'] : [])]),
    };
    const { clock } = measureWithoutBug(measureClocks, experiment);
    if (isReliable) expect(clock.samples, JSON.stringify(experiment)).toBeGreaterThan(0);
  },
};

it.each(Object.keys(experiments))('a random %s experiment works on slow links', { timeout: 0 }, (kind) => {
  swarm(Number(process.env.SEEDS ?? 20), (seed) => experiments[kind](drawCommon(seed)));
});

it.each(experimentKinds)('a %s experiment from the whole range of every option has no bug', { timeout: 0 }, (kind) => {
  swarm(Number(process.env.SEEDS ?? 10), (seed) => {
    const { measure, experiment } = drawExperiment(kind, seed);
    measureWithoutBug(measure, experiment);
  });
});
