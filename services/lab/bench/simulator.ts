/** How fast whole clusters are simulated and judged: the random ones of the swarms, through the same misfortunes each time. */
import { Judges } from '../../../shared/scenario/scenario.ts';
import { anyCluster } from '../../../shared/sim/any-cluster.ts';
import { staged } from '../../../shared/sim/play.ts';

export interface SimulatorFigures {
  readonly clusterHours: number;
  readonly cpuSeconds: number;
  readonly events: number;
  readonly eventsPerSecond: number;
  readonly clusterHoursPerCpuMinute: number;
}

/**
 * So many clusters are played before the measurement, one of nearly every kind, since the engine compiles anew with each kind that it meets. A
 * swarm goes on for minutes, in which that weighs little.
 */
export const warmUp = 60;

/** `slower`: how many times slower than the lab's own the clusters live (`Chosen` in `any-cluster.ts`). */
export function simulatorBench(clusters: number, slower = 1): SimulatorFigures {
  let events = 0;
  let clusterHours = 0;
  const play = (seed: number): void => {
    const scenario = anyCluster(seed, slower === 1 ? {} : { slower });
    const judges = new Judges(scenario);
    const observe: Parameters<typeof staged>[1]['observe'] = (event) => {
      events += 1;
      judges.observe(event);
    };
    const sim = staged(scenario, { seed, vectors: false, observe });
    sim.run(scenario.span);
    judges.verdicts(sim.now());
    clusterHours += scenario.span / 3_600e6;
  };
  for (let seed = 1; seed <= Math.min(warmUp, clusters); seed++) play(seed);
  [events, clusterHours] = [0, 0];
  const before = process.cpuUsage();
  for (let seed = 1; seed <= clusters; seed++) play(seed);
  const { user, system } = process.cpuUsage(before);
  const cpuSeconds = (user + system) / 1e6;
  return { clusterHours, cpuSeconds, events, eventsPerSecond: events / cpuSeconds, clusterHoursPerCpuMinute: clusterHours / (cpuSeconds / 60) };
}
