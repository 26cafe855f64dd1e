/**
 * Regression cases in which a lock had a bug, or a correct lock got the verdict `bug`. Each is reduced to five members,
 * long critical sections, and a few partitions, crashes or pauses at critical moments.
 */
import { expect, it } from 'vitest';
import type { Algorithm } from '../../../../shared/algorithms/elections/config.ts';
import type { MutexAlgorithm } from '../../../../shared/algorithms/locks/config.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, none, ppm, seconds } from '../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { checkerOf, type Scenario, type TimelineEntry } from '../../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../../shared/simulation/simulator/run-scenario.ts';

interface RegressionCase {
  readonly lock: MutexAlgorithm;
  readonly election?: Algorithm;
  readonly seed: number;
  readonly loss?: number;
  /**
   * In milliseconds: the mean time before a node requests the lock again (`think`), and the time that it holds the lock
   * (`stay`).
   */
  readonly think: number;
  readonly stay: readonly [shortest: number, longest: number];
  readonly span: number;
  readonly timeline: readonly TimelineEntry[];
}

const names = ['p1', 'p2', 'p3', 'p4', 'p5'];
const exactClock = { offset: none, drift: ppm(0) };

const interval = (from: number, to: number) => ({ at: milliseconds(from), lasts: milliseconds(to - from) });
const crash = (node: string, from: number, to: number): TimelineEntry => ({
  ...interval(from, to),
  verb: 'kill',
  node,
});
const pause = (node: string, from: number, to: number): TimelineEntry => ({
  ...interval(from, to),
  verb: 'pause',
  node,
});
/** Cuts `side` off from the other members and the ledger. */
const cut = (side: readonly string[], from: number, to: number): TimelineEntry => ({
  ...interval(from, to),
  verb: 'partition',
  sides: [side, [...names.filter((name) => !side.includes(name)), 'ledger']],
});

function bugsOf({
  lock: algorithm,
  election = 'bully',
  seed,
  loss = 0,
  think,
  stay: [shortest, longest],
  span,
  timeline,
}: RegressionCase): readonly string[] {
  const workload = { think: milliseconds(think), shortest: milliseconds(shortest), longest: milliseconds(longest) };
  const scenario: Scenario = {
    name: 'trouble',
    title: 'A lock under faults.',
    seed,
    nodes: [
      ...names.map((name, i) => ({ ...exactClock, id: nodeId(i + 1), name, role: 'member' as const })),
      { ...exactClock, id: nodeId(103), name: 'ledger', role: 'ledger' },
    ],
    clock: 'berkeley',
    election: { algorithm: election },
    mutex: { algorithm, workload },
    delay: uniformDelay(milliseconds(2), milliseconds(8)),
    loss,
    span: seconds(span),
    timeline,
    expectations: [],
  };
  const judges = checkerOf(scenario);
  const sim = createScenarioSimulator(scenario, {
    seed,
    delayedBySender: true,
    observe: (event) => judges.observe(event),
  });
  sim.run(scenario.span);
  return judges
    .verdicts(sim.now())
    .filter(isFailure)
    .map(({ rule, detail }) => `${rule}: ${detail}`);
}

it.each<readonly [string, RegressionCase]>([
  [
    'only a crashed node and the ledger have seen the latest epoch: the new token gets a higher one',
    {
      lock: 'raymond',
      seed: 1_000_350,
      think: 50,
      stay: [1_266, 1_500],
      span: 13,
      timeline: [cut(['p2', 'p3', 'p4', 'p5'], 7_617, 10_916), crash('p1', 10_488, 10_657)],
    },
  ],
  [
    'a restarted neighbour gets no token before the session handshake',
    {
      lock: 'raymond',
      seed: 1_002_748,
      loss: 0.07529756888620509,
      think: 300,
      stay: [1_919, 2_500],
      span: 13,
      timeline: [cut(['p4', 'p5'], 6_654, 6_890), cut(['p2', 'p5'], 7_313, 7_707), crash('p1', 8_553, 12_145)],
    },
  ],
  [
    'a node restarts in a partition and later creates a token of a lower term',
    {
      lock: 'token-ring',
      seed: 1_000_693,
      think: 300,
      stay: [2_048, 2_500],
      span: 13,
      timeline: [crash('p2', 8_738, 9_175), cut(['p1', 'p3', 'p4', 'p5'], 8_852, 12_848)],
    },
  ],
  [
    'two coordinators each grant the lock, and a third coordinator learns of both holders',
    {
      lock: 'central',
      election: 'timed',
      seed: 1_010_230,
      loss: 0.01569675597884309,
      think: 300,
      stay: [864, 1_500],
      span: 10,
      timeline: [cut(['p2', 'p3', 'p4'], 4_561, 5_194), cut(['p2', 'p3', 'p4'], 4_813, 7_965)],
    },
  ],
  [
    'an arbiter that has missed a restart grants the request of the previous incarnation',
    {
      lock: 'maekawa',
      seed: 1_000_412,
      think: 300,
      stay: [1_128, 2_500],
      span: 12,
      timeline: [crash('p4', 6_468, 6_620), cut(['p2', 'p4'], 6_566, 8_054), cut(['p1', 'p2', 'p4'], 7_322, 10_908)],
    },
  ],
  [
    'a paused node resumes and receives a grant from an arbiter that has since restarted',
    {
      lock: 'maekawa',
      seed: 1_000_593,
      think: 300,
      stay: [405, 500],
      span: 7,
      timeline: [pause('p5', 3_877, 6_402), crash('p2', 4_860, 5_078)],
    },
  ],
])('%s', (_, regression) => {
  expect(bugsOf(regression)).toEqual([]);
});
