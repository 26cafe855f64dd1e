/**
 * Generates a random scenario from a seed: the number of members, the clock, election and lock algorithms, the quality
 * of clocks and links, and a series of random faults. The run continues after the last fault, so that the cluster can
 * recover.
 */

import { defaults as berkeley } from '../../algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../algorithms/clocks/cristian/cristian.ts';
import { type Algorithm, electionDefaults, type Mode } from '../../algorithms/elections/config.ts';
import { electionNames, supportsMode } from '../../algorithms/elections/index.ts';
import { type MutexAlgorithm, mutexDefaults, type Workload } from '../../algorithms/locks/config.ts';
import { lockNames } from '../../algorithms/locks/index.ts';
import { nodeId } from '../../core/protocol.ts';
import { pick, randomInteger, stream } from '../../core/random.ts';
import { type Duration, microseconds, milliseconds, ppm, seconds } from '../../core/time.ts';
import type { Delay } from '../../runtime/faults/delay.ts';
import { type NemesisKind, planNemesis } from '../../runtime/faults/nemesis.ts';
import type { ClockAlgorithmName, Role } from '../../runtime/node/node.ts';
import type { Scenario, ScenarioNode } from '../../scenarios/scenario.ts';

/** Settings that are fixed instead of random. */
export interface RandomClusterOptions {
  readonly election?: readonly [Algorithm, Mode];
  readonly mutex?: MutexAlgorithm;
  readonly clock?: ClockAlgorithmName;
  readonly kinds?: readonly NemesisKind[];
  /** The maximum number of faults. */
  readonly maxFaults?: number;
  /** The factor by which periods, timeouts and faults are longer than by default. Link delays do not change. */
  readonly slowdown?: number;
}

const delays: readonly Delay[] = [
  { distribution: 'uniform', least: milliseconds(2), most: milliseconds(8) },
  { distribution: 'uniform', least: milliseconds(1), most: milliseconds(25) },
  { distribution: 'exponential', mean: milliseconds(4) },
  { distribution: 'normal', mean: milliseconds(10), deviation: milliseconds(3) },
  { distribution: 'pareto', least: milliseconds(1), shape: 2.5 },
];

const faultsFrom = seconds(4);
const faultsUntil = seconds(30);
const runEnd = seconds(60);

export function randomCluster(seed: number, options: RandomClusterOptions = {}): Scenario {
  const random = stream(seed, 'cluster');
  const [algorithm, candidateMode] = options.election ?? [
    pick(random, electionNames),
    pick(random, ['classic', 'safe'] as const),
  ];
  const mode = supportsMode(algorithm, candidateMode) ? candidateMode : 'classic';
  const randomNode = (id: number, name: string, role: Role): ScenarioNode => ({
    id: nodeId(id),
    name,
    role,
    offset: milliseconds(randomInteger(random, -500, 500)),
    drift: ppm(randomInteger(random, -100, 100)),
  });
  const members = Array.from({ length: randomInteger(random, 3, 7) }, (_, i) =>
    randomNode(i + 1, `p${i + 1}`, 'member'),
  );
  const nodes = [
    ...members,
    ...(random() < 0.5 ? [randomNode(101, 'mobile', 'device')] : []),
    randomNode(103, 'ledger', 'ledger'),
  ];
  const think = pick(random, [seconds(1), seconds(2), seconds(5), seconds(5), 'saturated'] as const);
  const randomClock = pick(random, ['berkeley', 'cristian'] as const);
  const scenario: Scenario = {
    name: `seed-${seed}`,
    title: 'A random cluster with random faults.',
    seed,
    nodes,
    clock: options.clock ?? randomClock,
    election: { algorithm, mode },
    mutex: {
      algorithm: options.mutex ?? pick(random, lockNames),
      workload: { think, shortest: milliseconds(20), longest: milliseconds(100) },
    },
    delay: pick(random, delays),
    loss: pick(random, [0, 0, 0.01, 0.05]),
    span: runEnd,
    timeline: planNemesis({
      seed,
      nodes: nodes.map(({ name }) => name),
      from: faultsFrom,
      until: faultsUntil,
      kinds: options.kinds,
    }).slice(0, options.maxFaults),
    expectations: [],
  };
  return options.slowdown === undefined ? scenario : slowDown(scenario, options.slowdown, think);
}

/**
 * Makes heartbeats, clock readings, critical sections and faults `factor` times less frequent, as in a production
 * cluster, and makes faults that much longer. Simulating hours then costs as much as simulating minutes.
 */
function slowDown(scenario: Scenario, factor: number, think: Workload['think']): Scenario {
  const scale = (duration: Duration): Duration => microseconds(factor * duration);
  const { election, mutex, timeline, span } = scenario;
  const { detector, listen, lease } = electionDefaults;
  const workload = { ...mutexDefaults.workload, think: scale(typeof think === 'string' ? seconds(1) : think) };
  return {
    ...scenario,
    election: {
      ...election,
      detector: { ...detector, every: scale(detector.every) },
      listen: scale(listen),
      lease: scale(lease),
    },
    mutex: { ...mutex, workload, idlePause: scale(mutexDefaults.idlePause) },
    tuning: { cristian: { period: scale(cristian.period) }, berkeley: { period: scale(berkeley.period) } },
    timeline: timeline.map((entry) => ({
      ...entry,
      at: scale(entry.at),
      ...('lasts' in entry && entry.lasts && { lasts: scale(entry.lasts) }),
    })),
    span: scale(span),
  };
}
