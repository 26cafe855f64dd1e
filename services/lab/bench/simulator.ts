/**
 * Measures how fast clusters are simulated and checked. It uses the swarm tests' random clusters (a swarm test simulates many of them). The seeds are
 * fixed, so every run of the benchmark has the same faults.
 */
import { Checkers } from '../../../shared/scenario/scenario.ts';
import { randomCluster } from '../../../shared/sim/random-cluster.ts';
import { createScenarioSimulator } from '../../../shared/sim/run-scenario.ts';

export interface SimulatorFigures {
  readonly clusterHours: number;
  readonly cpuSeconds: number;
  readonly events: number;
  readonly eventsPerSecond: number;
  readonly clusterHoursPerCpuMinute: number;
}

/**
 * The number of clusters that run before the measurement. The JavaScript engine recompiles code for each new kind of cluster, and this number of
 * clusters includes nearly every kind. The compile time is left out because it is negligible in a swarm test that runs for minutes.
 */
export const warmUpClusters = 60;

/** `slower` stretches the clusters' intervals and duration by that factor; see `randomCluster`. */
export function runSimulatorBench(clusters: number, slower = 1): SimulatorFigures {
  let events = 0;
  let clusterHours = 0;
  const simulateCluster = (seed: number): void => {
    const scenario = randomCluster(seed, slower === 1 ? {} : { slowdown: slower });
    const checkers = new Checkers(scenario);
    const observe: Parameters<typeof createScenarioSimulator>[1]['observe'] = (event) => {
      events += 1;
      checkers.observe(event);
    };
    const sim = createScenarioSimulator(scenario, { seed, vectors: false, observe });
    sim.run(scenario.span);
    checkers.verdicts(sim.now());
    clusterHours += scenario.span / 3_600e6;
  };
  for (let seed = 1; seed <= Math.min(warmUpClusters, clusters); seed++) simulateCluster(seed);
  [events, clusterHours] = [0, 0];
  const before = process.cpuUsage();
  for (let seed = 1; seed <= clusters; seed++) simulateCluster(seed);
  const { user, system } = process.cpuUsage(before);
  const cpuSeconds = (user + system) / 1e6;
  return { clusterHours, cpuSeconds, events, eventsPerSecond: events / cpuSeconds, clusterHoursPerCpuMinute: clusterHours / (cpuSeconds / 60) };
}
