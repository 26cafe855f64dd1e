/**
 * Crashes in the middle of a step: just before or after a node persists its state or sends a message, under every
 * election and every lock. The leader has just been killed, so the nodes are busy. Each crashed node restarts soon, and
 * no checker may find a bug.
 */

import { describe, expect, it } from 'vitest';
import type { Algorithm, Mode } from '../../../../shared/algorithms/elections/config.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { between, stream } from '../../../../shared/core/random.ts';
import { elapsed, later, milliseconds, seconds, type TrueTime } from '../../../../shared/core/time.ts';
import { checkerOf } from '../../../../shared/scenarios/scenario.ts';
import type { Process } from '../../../../shared/simulation/simulator/process.ts';
import { type RandomClusterOptions, randomCluster } from '../../../../shared/simulation/simulator/random-cluster.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';
import type { Simulator } from '../../../../shared/simulation/simulator/simulator.ts';
import { isReplay, swarm } from '../../../helpers/swarm/swarm.ts';

const killedAt = seconds(5);
const restartedAt = seconds(9);

const failPoints = ['before-persist', 'after-persist', 'before-send', 'after-send'] as const;

/** Leaves a step in its middle, so that its remaining effects are lost. */
class Crash extends Error {
  readonly process: Process;

  constructor(process: Process) {
    super(`${process.spec.name} crashes at a fail point`);
    this.process = process;
  }
}

/** Makes a running process throw a `Crash` when it reaches `point` for the `nth` time from now. */
function failAt(sim: Simulator, process: Process, point: (typeof failPoints)[number], nth: number): void {
  const host = process.host ?? expect.fail('the process is down');
  const [persist, transmit] = [host.persist.bind(host), sim.transmit.bind(sim)];
  let left = nth;
  const reach = (reached: typeof point): void => {
    if (reached === point && --left === 0) throw new Crash(process);
  };
  host.persist = (state, inBackground) => {
    reach('before-persist');
    persist(state, inBackground);
    reach('after-persist');
  };
  sim.transmit = (envelope, at, sender) => {
    if (sender === host) reach('before-send');
    transmit(envelope, at, sender);
    if (sender === host) reach('after-send');
  };
}

function runUntil(sim: Simulator, end: TrueTime): void {
  try {
    sim.run(elapsed(sim.now(), end));
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    error.process.crash();
    runUntil(sim, end);
  }
}

/** Returns the bugs found, and the number of crashes at a fail point. */
function runWithFailPoints(
  seed: number,
  options: RandomClusterOptions,
): { readonly bugs: readonly string[]; readonly crashed: number } {
  const scenario = { ...randomCluster(seed, options), timeline: [], span: seconds(30) };
  const random = stream(seed, 'fail points');
  const checkers = checkerOf(scenario);
  const sim = createScenarioSimulator(scenario, { seed, vectors: false, observe: (event) => checkers.observe(event) });
  const ids = scenario.nodes.filter(({ role }) => role !== 'device').map(({ id }) => id);
  const leader = Math.max(...scenario.nodes.flatMap(({ id, role }) => (role === 'member' ? [id] : [])));
  const others = ids.filter((id) => id !== leader);
  let crashed = 0;
  const at = (after: number, run: () => void): void => sim.at(later(0 as TrueTime, milliseconds(after / 1_000)), run);
  at(killedAt, () => {
    sim.process(ids.find((id) => id === leader) ?? expect.fail()).crash();
    const point = failPoints[seed % failPoints.length] ?? 'after-persist';
    const max = point.endsWith('send') ? 120 : 2;
    for (const id of others.filter(() => random() < 0.5))
      failAt(sim, sim.process(id), point, 1 + Math.floor(between(random, 0, max)));
  });
  for (let time: number = killedAt; time < restartedAt; time += 200_000)
    at(time + 100_000, () => {
      const down = others.filter((id) => !sim.process(id).up);
      crashed += down.length;
      for (const id of down) sim.process(id).start();
    });
  at(restartedAt, () => {
    for (const id of ids) sim.process(id).start();
  });
  runUntil(sim, later(0 as TrueTime, scenario.span));
  return {
    bugs: checkers
      .verdicts(sim.now())
      .filter(isFailure)
      .map(({ rule, detail }) => `${rule}: ${detail}`),
    crashed,
  };
}

const elections: readonly (readonly [Algorithm, Mode])[] = [
  ...electionNames.map((name) => [name, 'classic'] as const),
  ['bully', 'safe'],
];
const expectNoBugs = (minSeeds: number, options: RandomClusterOptions): void => {
  const runSeed = (seed: number): number => {
    const found = runWithFailPoints(seed, options);
    expect(found.bugs).toEqual([]);
    return found.crashed;
  };
  const crashCounts = swarm(minSeeds, runSeed, 'none');
  if (!isReplay) expect(crashCounts.reduce((a, b) => a + b, 0)).toBeGreaterThan(0);
};

describe('a crash between two effects of one step', () => {
  it.each(elections)('is tolerated by %s (%s)', (algorithm, mode) => expectNoBugs(4, { election: [algorithm, mode] }));
  it.each(lockNames)('is tolerated by %s', (mutex) => expectNoBugs(4, { mutex }));
});
