/** A random cluster with random faults. Everything derives from one seed, so the seed is enough to reproduce a run. */

import type { Average } from '../../../shared/algorithms/clocks/berkeley/averaging-rules.ts';
import type { Estimator } from '../../../shared/algorithms/clocks/cristian/estimators.ts';
import { type Discipline, disciplineNames } from '../../../shared/algorithms/clocks/disciplines/index.ts';
import type { NodeId } from '../../../shared/core/protocol.ts';
import { between, pick, type Random, stream } from '../../../shared/core/random.ts';
import { type Duration, microseconds, milliseconds, ppm, seconds, sum } from '../../../shared/core/time.ts';
import type { Delay } from '../../../shared/runtime/faults/delay.ts';
import { rulesOfFault } from '../../../shared/runtime/faults/types.ts';
import { type Clock, ClockCluster } from './clock-cluster.ts';

const span = seconds(24);

const randomInt = (random: Random, low: number, high: number): number => Math.floor(between(random, low, high + 1));
/** A random duration from zero to `max`, in whole microseconds. */
const randomDuration = (random: Random, max: Duration): Duration => microseconds(between(random, 0, max));
const randomClocks = (random: Random, n: number): readonly Clock[] =>
  Array.from({ length: n }, () => ({
    offset: milliseconds(between(random, -500, 500)),
    drift: ppm(between(random, -200, 200)),
  }));

function randomDelay(random: Random): Delay {
  const [a, b] = [milliseconds(between(random, 0, 30)), milliseconds(between(random, 0, 60))];
  return pick<Delay>(random, [
    { distribution: 'constant', value: a },
    { distribution: 'uniform', least: a, most: sum(a, b) },
    { distribution: 'normal', mean: a, deviation: b },
    { distribution: 'exponential', mean: b },
  ]);
}

/** Runs the cluster of `seed` to its end. With `clocksFail`, it also injects faults into raw clocks. */
export function runRandomClocks(seed: number, clocksFail = false): ClockCluster {
  const random = stream(seed, 'plan');
  const delay = randomDelay(random);
  const loss = pick(random, [0, 0, between(random, 0, 0.2)]);
  const rules = [{ does: 'lose', probability: loss } as const, { does: 'delay', delay } as const];
  const cluster = new ClockCluster({
    seed,
    rule: pick(random, ['berkeley', 'cristian']),
    members: randomClocks(random, randomInt(random, 2, 7)),
    devices: randomClocks(random, randomInt(random, 0, 2)),
    servers: pick(random, ['leader', 'all']),
    rules,
    berkeley: {
      period: milliseconds(between(random, 500, 3000)),
      probes: randomInt(random, 1, 5),
      discipline: pick<Discipline>(random, disciplineNames),
      average: pick<Average>(random, ['gamma', 'gamma', 'mean', 'median', 'trimmed']),
    },
    cristian: {
      period: milliseconds(between(random, 1000, 3000)),
      samples: randomInt(random, 1, 8),
      discipline: pick<Discipline>(random, disciplineNames),
      estimator: pick<Estimator>(random, ['single', 'min-rtt', 'intersection']),
    },
  });
  const faultCount = randomInt(random, 0, 6);
  for (let i = 0; i < faultCount; i++) injectNodeFault(cluster, random);
  for (let i = 0; clocksFail && i < 3; i++) injectClockFault(cluster, random);
  if (random() < 0.3) {
    const cut = randomInt(random, 1, cluster.ids.length - 1);
    const sides = [cluster.ids.slice(0, cut), cluster.ids.slice(cut)];
    const at = randomDuration(random, span);
    cluster.at(at, () => cluster.sim.setLinkRules([...rulesOfFault({ verb: 'partition', sides }), ...rules]));
    cluster.at(sum(at, randomDuration(random, seconds(10))), () => cluster.sim.setLinkRules(rules));
  }
  return cluster.run(span, milliseconds(250));
}

/** Kills and restarts a node, pauses it, or changes its drift. The leader is chosen more often than the others. */
function injectNodeFault(cluster: ClockCluster, random: Random): void {
  const id: NodeId = random() < 0.4 ? cluster.leader : pick(random, cluster.ids);
  const process = cluster.sim.process(id);
  const at = randomDuration(random, span);
  const until = sum(at, randomDuration(random, seconds(6)));
  const choice = random();
  if (choice < 0.25)
    cluster.at(at, () => process.applyClockFault({ fault: 'drift', rate: ppm(between(random, -200, 200)) }));
  else if (choice < 0.6) {
    cluster.at(at, () => process.crash()).at(until, () => process.start());
  } else {
    cluster.at(at, () => process.pause()).at(until, () => process.resume());
  }
}

/** Makes a raw clock jump, freeze for a while, or wander. */
function injectClockFault(cluster: ClockCluster, random: Random): void {
  const process = cluster.sim.process(random() < 0.4 ? cluster.leader : pick(random, cluster.ids));
  const at = randomDuration(random, span);
  const choice = pick(random, ['step', 'freeze', 'wander'] as const);
  const by = milliseconds(between(random, 0.1, 1) * pick(random, [-1_000, -10, -1, 1, 10, 1_000]));
  if (choice === 'step') cluster.at(at, () => process.applyClockFault({ fault: choice, by }));
  else if (choice === 'wander')
    cluster.at(at, () => process.applyClockFault({ fault: choice, deviation: ppm(between(random, 0, 3)), seed: at }));
  else {
    const until = sum(at, randomDuration(random, seconds(5)));
    cluster
      .at(at, () => process.applyClockFault({ fault: choice }))
      .at(until, () => process.applyClockFault({ fault: 'thaw' }));
  }
}
