/**
 * Pairs each mutant of an algorithm with a scenario that exposes it. The mutants are defined in the `mutants.ts` of
 * each algorithm's folder.
 */
import { mutants as berkeleyMutants } from '../../shared/algorithms/clocks/berkeley/mutants.ts';
import { mutants as cristianMutants } from '../../shared/algorithms/clocks/cristian/mutants.ts';
import { mutants as marzulloMutants } from '../../shared/algorithms/clocks/marzullo/mutants.ts';
import type { ElectionConfig } from '../../shared/algorithms/elections/config.ts';
import { electionNames } from '../../shared/algorithms/elections/index.ts';
import { electionMutants } from '../../shared/algorithms/elections/mutants.ts';
import { mutants as safeBullyMutants } from '../../shared/algorithms/elections/safe-bully/mutants.ts';
import { lockNames } from '../../shared/algorithms/locks/index.ts';
import { lockMutants, mutateLock } from '../../shared/algorithms/locks/mutants.ts';
import { nodeId } from '../../shared/core/protocol.ts';
import { milliseconds, none, ppm, seconds } from '../../shared/core/time.ts';
import { constantDelay, uniformDelay } from '../../shared/runtime/faults/delay.ts';
import type { Tuning } from '../../shared/runtime/tuning.ts';
import type { Scenario, TimelineEntry } from '../../shared/scenarios/scenario.ts';
import {
  autoElectionScenario,
  clockScenario,
  contentionScenario,
  device,
  lightLoad,
  member,
  onDemand,
  singleElectionScenario,
} from './clusters.ts';
import type { Mutant } from './mutant.ts';

const withTuning = (scenario: Scenario, tuning: Tuning): Scenario => ({
  ...scenario,
  tuning: {
    ...scenario.tuning,
    cristian: { ...scenario.tuning?.cristian, ...tuning.cristian },
    berkeley: { ...scenario.tuning?.berkeley, ...tuning.berkeley },
    ...(tuning.marzullo && { marzullo: tuning.marzullo }),
  },
});

const berkeleyCluster = clockScenario('berkeley', 60, -80, 30, -40, 70);
const cristianCluster = clockScenario('cristian', 60, -80, 300);
const cristianWithDevice: Scenario = { ...cristianCluster, nodes: [...cristianCluster.nodes, device(101, -90)] };
/** Paths that are slower in one direction. */
const asymmetric: Scenario = {
  ...cristianWithDevice,
  nodes: [...cristianCluster.nodes, device(101, -90), device(102, 70), device(103, 20), device(104, -10)],
  links: [{ verb: 'delay', links: { from: ['p3'] }, delay: uniformDelay(milliseconds(25), milliseconds(45)) }],
};
const withJump = (node: string, ms: number): Scenario => ({
  ...berkeleyCluster,
  timeline: [{ at: seconds(8), verb: 'clock', node, fault: { fault: 'step', by: milliseconds(ms) } }],
  span: seconds(50),
});
const restart = (node: string, killedAt = seconds(5)): readonly TimelineEntry[] => [
  { at: killedAt, verb: 'kill', node },
  { at: seconds(7), verb: 'restart', node },
];
/** Scenarios for the clock mutants that the default scenario does not expose. */
const exposingScenarios: Readonly<Record<string, Scenario>> = {
  // The leader corrects its own clock gradually, and the mutant ignores the part of that correction which is not
  // applied yet. In this scenario, that part is larger than the error bounds.
  'berkeley/forgets-unfinished-slew': {
    ...berkeleyCluster,
    nodes: [-190, -190, -190, 190].map((drift, i) => member(i + 1, 0, drift)),
    delay: uniformDelay(milliseconds(0.1), milliseconds(0.1)),
  },
  // Adjustments take longer than a round to arrive.
  'berkeley/obeys-stale-adjustments': {
    ...berkeleyCluster,
    delay: { distribution: 'exponential', mean: milliseconds(120) },
    tuning: { berkeley: { discipline: 'offset', period: milliseconds(300), gather: milliseconds(200) } },
  },
  // The lie makes the coordinator set the clock of p4 wrong. Then p4 misses a round, so that its clock stays wrong, and
  // becomes the coordinator.
  'berkeley/overrules-the-majority': {
    ...berkeleyCluster,
    election: {},
    timeline: [
      { at: seconds(2), verb: 'lie', node: 'p4', by: milliseconds(650), lasts: seconds(4) },
      { at: seconds(4), verb: 'lose', links: { from: ['p5'], to: ['p4'] }, message: 'berkeley.adjust', probability: 1 },
      { at: seconds(6), verb: 'kill', node: 'p5' },
    ],
  },
  'berkeley/follows-a-leader-that-jumped': {
    ...withJump('p5', 500),
    delay: constantDelay(milliseconds(50)),
    span: seconds(14),
  },
  // The side of the leader has another time. After the partition, p3 is the first of the others whose reports arrive.
  'berkeley/lets-a-minority-decide': {
    ...berkeleyCluster,
    timeline: [
      {
        at: seconds(5),
        verb: 'partition',
        sides: [
          ['p4', 'p5'],
          ['p1', 'p2', 'p3'],
        ],
        lasts: seconds(6),
      },
      ...['p4', 'p5'].map(
        (node) => ({ at: seconds(6), verb: 'clock', node, fault: { fault: 'step', by: milliseconds(500) } }) as const,
      ),
      {
        at: seconds(11),
        verb: 'lose',
        links: { from: ['p1', 'p2'] },
        message: 'berkeley.report',
        probability: 1,
        lasts: seconds(3),
      },
    ],
    span: seconds(18),
  },
  'berkeley/counts-a-restarted-clock': { ...berkeleyCluster, timeline: restart('p1') },
  'berkeley/slews-back-and-forth': withJump('p5', 5_000),
  'berkeley/ignores-large-corrections': withJump('p1', 500),
  'berkeley/refuses-later-rounds': { ...berkeleyCluster, span: seconds(30) },
  'berkeley/averages-every-clock': {
    ...berkeleyCluster,
    timeline: [{ at: seconds(6), verb: 'clock', node: 'p1', fault: { fault: 'step', by: seconds(60) } }],
  },
  'berkeley/slews-too-slowly': { ...clockScenario('berkeley', -60, 0, 70), span: seconds(30) },
  // The others synchronise while p3 is down.
  'cristian/serves-its-own-time': { ...cristianCluster, election: {}, timeline: restart('p3', none) },
  'cristian/guesses-least-delay': asymmetric,
  'cristian/claims-by-the-line': asymmetric,
  'cristian/claims-steadily-by-the-line': asymmetric,
  'cristian/ignores-the-way-back': { ...cristianWithDevice, tuning: { cristian: { discipline: 'offset' } } },
  // After the leader is cut off, the drift of every clock reverses, within the assumed maximum.
  'cristian/grows-by-drift-alone': {
    ...cristianCluster,
    nodes: [-190, -190, -190, 190].map((drift, i) => member(i + 1, 0, drift)),
    delay: constantDelay(milliseconds(0.1)),
    timeline: [
      { at: seconds(12), verb: 'partition', sides: [['p1'], ['p2'], ['p3'], ['p4']] },
      ...[190, 190, 190, -190].map(
        (rate, i) =>
          ({ at: seconds(12), verb: 'clock', node: `p${i + 1}`, fault: { fault: 'drift', rate: ppm(rate) } }) as const,
      ),
    ],
    span: seconds(22),
  },
};

/** A device queries five members. Member 4, whose answer is the fourth to arrive, reports a wrong time. */
const marzulloCluster: Scenario = {
  ...berkeleyCluster,
  nodes: [...berkeleyCluster.nodes, device(101, -90)],
  links: [4, 5].map((id) => ({
    verb: 'delay',
    links: { from: [`p${id}`], to: ['p101'] },
    delay: constantDelay(milliseconds(10 * id)),
  })),
  timeline: [{ at: none, verb: 'lie', node: 'p4', by: seconds(1), to: ['p101'] }],
  tuning: { servers: 'all' },
};

const clockCases: readonly Mutant[] = [
  ...berkeleyMutants.map(({ plant, ...bug }): Mutant => {
    const baseline = exposingScenarios[bug.name] ?? berkeleyCluster;
    return { ...bug, baseline, mutated: withTuning(baseline, { berkeley: { plant } }) };
  }),
  ...cristianMutants.map(({ plant, ...bug }): Mutant => {
    const baseline = exposingScenarios[bug.name] ?? cristianWithDevice;
    return { ...bug, baseline, mutated: withTuning(baseline, { cristian: { plant } }) };
  }),
  ...marzulloMutants.map(
    ({ plant, ...bug }): Mutant => ({
      ...bug,
      baseline: marzulloCluster,
      mutated: withTuning(marzulloCluster, { marzullo: { plant } }),
    }),
  ),
];

const electionCases: readonly Mutant[] = electionNames.flatMap((algorithm) =>
  electionMutants[algorithm].map(({ plant, where = {}, ...bug }): Mutant => {
    const { nodes, down = nodes === undefined ? [10] : [], initiators, options } = where;
    const scenarioWith = (overrides: Partial<ElectionConfig>): Scenario =>
      singleElectionScenario({ algorithm, ...options, ...overrides }, nodes, down, initiators);
    return { ...bug, baseline: scenarioWith({}), mutated: scenarioWith({ plant: plant as never }) };
  }),
);

/** Nodes 2 and 3 cannot reach each other. Node 1 reaches both, votes for one of them, and restarts repeatedly. */
const splitVote: Scenario = {
  ...autoElectionScenario(3),
  links: [{ verb: 'lose', links: { from: ['p2'], to: ['p3'], both: true }, probability: 1 }],
  timeline: Array.from({ length: 225 }, (_, i) => seconds(3 + i / 25)).flatMap((at): readonly TimelineEntry[] => [
    { at, verb: 'kill', node: 'p1' },
    { at, verb: 'restart', node: 'p1' },
  ]),
};
/** The leader is cut off from all other nodes. */
const isolatedLeader: Scenario = {
  ...autoElectionScenario(5),
  timeline: [{ at: seconds(5), verb: 'partition', sides: [['p5'], ['p1', 'p2', 'p3', 'p4']] }],
};
const safeBullyCases: readonly Mutant[] = safeBullyMutants.map(({ plant, ...bug }): Mutant => {
  const scenario = bug.name === 'safe-bully/outlives-its-lease' ? isolatedLeader : splitVote;
  return {
    ...bug,
    baseline: { ...scenario, election: { mode: 'safe' } },
    mutated: { ...scenario, election: { mode: 'safe', plant: plant as never } },
  };
});

const lockCases: readonly Mutant[] = lockNames.flatMap((algorithm) =>
  lockMutants[algorithm].map((bug): Mutant => {
    const name = `${algorithm}/${bug.name}`;
    const { wants, quorums } = bug.where ?? {};
    const baseline = contentionScenario({
      algorithm,
      ...(wants && { workload: wants === 'once' ? onDemand : lightLoad }),
      ...(quorums && { quorums: quorums.map((ids) => ids.map(nodeId)) }),
    });
    return {
      name,
      says: bug.description,
      rule: bug.rule,
      baseline,
      mutated: { ...baseline, mutex: { ...baseline.mutex, plant: mutateLock(algorithm, bug) } },
    };
  }),
);

export const algorithmMutants: readonly Mutant[] = [...clockCases, ...electionCases, ...safeBullyCases, ...lockCases];
