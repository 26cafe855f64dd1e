/** The scenario in which `lockstep compare` runs each algorithm. */
import { type Duration, milliseconds, minus, seconds } from '../../core/time.ts';
import { uniformDelay } from '../../runtime/faults/delay.ts';
import { type NemesisKind, planNemesis } from '../../runtime/faults/nemesis.ts';
import { type DefaultNode, toScenarioNodes } from '../../scenarios/default-cluster.ts';
import type { Scenario } from '../../scenarios/scenario.ts';

/**
 * No fault is injected during `startUpTime`, in which the nodes connect, or during `recoveryTime` at the end of the
 * run.
 */
export const startUpTime = seconds(4);
export const recoveryTime = seconds(12);

export const comparisonDefaults = { for: seconds(60), seed: 1 } as const;

export interface ComparisonSettings {
  readonly for: Duration;
  readonly seed: number;
  readonly kinds?: readonly NemesisKind[];
}

export function createComparisonScenario(
  cluster: readonly DefaultNode[],
  { for: length, seed: runSeed, kinds }: ComparisonSettings,
): Scenario {
  const nodes = toScenarioNodes(cluster, 'real').filter(({ role }) => role !== 'device');
  const names = nodes.map(({ name }) => name);
  return {
    name: 'compare',
    title: 'Each algorithm runs with the same faults.',
    seed: runSeed,
    nodes,
    clock: 'berkeley',
    election: {},
    mutex: { workload: { think: milliseconds(500), shortest: milliseconds(20), longest: milliseconds(100) } },
    delay: uniformDelay(milliseconds(2), milliseconds(8)),
    loss: 0,
    span: length,
    timeline: planNemesis({
      seed: runSeed,
      nodes: names,
      from: startUpTime,
      until: minus(length, recoveryTime),
      kinds,
    }),
    expectations: [],
  };
}
