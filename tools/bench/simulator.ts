/**
 * Measures how fast clusters are simulated and checked. It uses the swarm tests' random clusters (a swarm test
 * simulates many of them). The seeds are fixed, so every run of the benchmark has the same faults.
 */
import { setImmediate } from 'node:timers/promises';
import { checkerOf } from '../../shared/scenarios/scenario.ts';
import { randomCluster } from '../../shared/simulation/simulator/random-cluster.ts';
import { createScenarioSimulator } from '../../shared/simulation/simulator/run-scenario.ts';
import type { BenchObserver } from './subject.ts';

export interface SimulatorFigures {
  readonly clusters: number;
  readonly clusterHours: number;
  readonly cpuSeconds: number;
  readonly events: number;
  readonly eventsPerSecond: number;
  readonly clusterHoursPerCpuMinute: number;
}

/**
 * The number of clusters that run before the measurement. The JavaScript engine recompiles code for each new kind of
 * cluster, and this number of clusters includes nearly every kind. The compile time is left out because it is
 * negligible in a swarm test that runs for minutes.
 */
export const warmUpClusters = 60;

/** `slower` stretches the clusters' intervals and duration by that factor; see `randomCluster`. */
export async function runSimulatorBench(
  clusters: number,
  slower: number,
  observer: BenchObserver<SimulatorFigures>,
): Promise<SimulatorFigures> {
  let events = 0;
  let clusterHours = 0;
  const simulateCluster = (seed: number): void => {
    const scenario = randomCluster(seed, slower === 1 ? {} : { slowdown: slower });
    const checkers = checkerOf(scenario);
    const observe: Parameters<typeof createScenarioSimulator>[1]['observe'] = (event) => {
      events += 1;
      checkers.observe(event);
    };
    const sim = createScenarioSimulator(scenario, { seed, vectors: false, observe });
    sim.run(scenario.span);
    checkers.verdicts(sim.now());
    clusterHours += scenario.span / 3_600e6;
  };
  const warmUp = Math.min(warmUpClusters, clusters);
  // Node handles Ctrl-C and draws the progress only between clusters.
  const pause = (text: string, finished: number): Promise<void> => {
    observer.show(text, finished / (warmUp + clusters));
    return setImmediate();
  };
  for (let seed = 1; seed <= warmUp; seed++) {
    await pause(`warm-up cluster ${seed} of ${warmUp}`, seed - 1);
    simulateCluster(seed);
  }
  [events, clusterHours] = [0, 0];
  const before = process.cpuUsage();
  const figuresAfter = (finished: number): SimulatorFigures => {
    const { user, system } = process.cpuUsage(before);
    const cpuSeconds = (user + system) / 1e6;
    const rates = { eventsPerSecond: events / cpuSeconds, clusterHoursPerCpuMinute: clusterHours / (cpuSeconds / 60) };
    return { clusters: finished, clusterHours, cpuSeconds, events, ...rates };
  };
  for (let seed = 1; seed <= clusters; seed++) {
    await pause(`cluster ${seed} of ${clusters}`, warmUp + seed - 1);
    simulateCluster(seed);
    observer.update(figuresAfter(seed));
  }
  return figuresAfter(clusters);
}
