/** Draws experiments of `simulate` from the whole range of every option. Only their total size is limited. */

import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { stream } from '../../../shared/core/random.ts';
import { parseDelay } from '../../../shared/runtime/faults/delay.ts';
import { switchable } from '../../../shared/runtime/node/switch-arguments.ts';
import {
  estimateClockSteps,
  estimateElectionSteps,
  estimateMutexSteps,
} from '../../../shared/simulation/simulator/experiment-size.ts';
import { measureClocks, measureElection, measureMutex } from '../sim/measure.ts';

const hour = 3_600e6;

function createDraws(random) {
  const pick = (list) => list[Math.floor(random() * list.length)];
  /** Every order of magnitude is equally likely. */
  const spread = (least, most) => Math.round(least * (most / least) ** random());
  /** The usual value, an end of the range, or any value in it. */
  const within = (least, usual, most) =>
    pick([usual, usual, usual, pick([least, most]), ...[0, 1, 2].map(() => spread(Math.max(1, least), most))]);
  return { random, pick, spread, within };
}

function drawDelay({ random, pick, spread }) {
  const us = pick([spread(1, 60e6), spread(1_000, 300_000), spread(1_000, 30_000)]);
  const part = () => `${Math.floor(pick([0, random(), random()]) * us)}us`;
  return pick([
    `constant:${pick([0, us, us, us, us])}us`,
    `uniform:${part()}:${us}us`,
    `normal:${us}us:${part()}`,
    `exponential:${us}us`,
    `shifted:${part()}:${us}us`,
    `pareto:${us}us:${spread(1, 1_000) / 10}`,
    `trace:${part()}:${us}us:${part()}`,
  ]);
}

function drawMembers({ random, pick }, nodes) {
  const ids = Array.from({ length: nodes }, (_, i) => i + 1);
  const survivor = pick(ids);
  const downShare = pick([0, 0, 0.3, random()]);
  const initiatorShare = pick([0, 0.3, 1]);
  const down = ids.filter((id) => id !== survivor && random() < downShare);
  return { down, initiators: ids.filter((id) => id === survivor || (!down.includes(id) && random() < initiatorShare)) };
}

const kinds = {
  clock(draws, common) {
    const { pick, spread, within } = draws;
    const nodes = Math.max(2, common.nodes);
    const samples = within(1, 8, 1_000);
    const acceptWithin = pick([undefined, undefined, within(0, 30_000, 60e6)]);
    const experiment = {
      ...common,
      nodes,
      samples,
      acceptWithin,
      clock: pick(['cristian', 'berkeley']),
      drift: pick([10_000, within(0, 0, 10_000), within(0, 0, 10_000)]),
      offset: within(0, 0, 240 * hour),
      attempts: pick([acceptWithin === undefined ? samples : 200, within(1, samples, 10_000)]),
      leastDelay: pick([0, within(0, 0, 1e6)]),
      gamma: within(0, 20_000, hour),
      estimator: pick(['single', 'min-rtt', 'intersection']),
      average: pick(['mean', 'gamma', 'median', 'trimmed', 'historical']),
      liars: pick([0, 0, spread(1, Math.min(63, nodes - 1))]),
      transactions: pick([0, 0, spread(1, 100_000)]),
      wait: pick([true, false]),
      span: pick([undefined, within(0, 60e6, 240 * hour)]),
    };
    return { experiment, measure: measureClocks, steps: estimateClockSteps(experiment) + experiment.transactions };
  },
  election(draws, common) {
    const { pick, spread, within } = draws;
    const mode = pick(['classic', 'classic', 'classic', 'safe']);
    const experiment = {
      ...common,
      ...drawMembers(draws, common.nodes),
      mode,
      algorithm: mode === 'safe' ? 'bully' : pick(switchable.election),
      span: pick([undefined, spread(1_000, 3e6), within(0, 5e6, 240 * hour)]),
    };
    return { experiment, measure: measureElection, steps: estimateElectionSteps(experiment) };
  },
  lock(draws, common) {
    const { pick, within } = draws;
    const algorithm = pick(lockNames);
    const quorums = algorithm === 'maekawa' ? pick(['grid', 'grid', 'plane']) : 'grid';
    const nodes = quorums === 'plane' ? pick([7, 13]) : common.nodes;
    const section = within(0, 20_000, hour);
    const think = pick([undefined, within(0, 500_000, hour)]);
    const lock = {
      algorithm,
      quorums,
      workload: { think: think ?? 'saturated', shortest: section, longest: section },
      tree: pick(['star', 'binary', 'line']),
      yields: pick([true, true, false]),
      onCrash: pick(['block', 'suspect']),
      links: pick(['perfect', 'perfect', 'fair-loss']),
    };
    const { down } = drawMembers(draws, nodes);
    const experiment = { ...common, nodes, lock, down, entries: within(1, 20, 1_000_000) };
    return { experiment, measure: measureMutex, steps: estimateMutexSteps(experiment, section, think) };
  },
};

export const experimentKinds = Object.keys(kinds);

/** Returns an experiment of an estimated `maxSteps` at most, and the function that measures it. */
export function drawExperiment(kind, seed, maxSteps = 10_000) {
  const draws = createDraws(stream(seed, `${kind} experiment`));
  const { random, pick, spread, within } = draws;
  for (;;) {
    const common = {
      nodes: pick([spread(1, 10), spread(2, 10), within(1, 5, 1_000)]),
      delay: parseDelay(drawDelay(draws)),
      loss: pick([0, 0, 0, 0, 0, 0.01, 0.1 * random(), random(), pick([0.001, 1])]),
      runs: pick([1, 1, spread(1, 20), within(1, 1, 1_000_000)]),
      seed,
    };
    const drawn = kinds[kind](draws, common);
    if (drawn.steps <= maxSteps) return drawn;
  }
}
