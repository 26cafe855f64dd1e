/**
 * Troubles in which a sound lock was called a bug, or in which one had a bug, each cut down to what it takes: five members, sections that last
 * long, and links that are cut, processes that crash or stand still at the wrong moment.
 */
import { expect, it } from 'vitest';
import type { Algorithm } from '../../shared/elections/config.ts';
import { uniformDelay } from '../../shared/faults/delay.ts';
import type { MutexAlgorithm } from '../../shared/locks/config.ts';
import { nodeId } from '../../shared/protocol.ts';
import { Checkers, type Scenario, type TimelineEntry } from '../../shared/scenario/scenario.ts';
import { createScenarioSimulator } from '../../shared/sim/run-scenario.ts';
import { milliseconds, none, ppm, seconds } from '../../shared/time.ts';

interface Trouble {
  readonly lock: MutexAlgorithm;
  readonly election?: Algorithm;
  readonly seed: number;
  readonly loss?: number;
  /** In milliseconds: how long a process waits on average before it wants to enter again, and how long it stays inside. */
  readonly think: number;
  readonly stay: readonly [shortest: number, longest: number];
  readonly span: number;
  readonly timeline: readonly TimelineEntry[];
}

const names = ['p1', 'p2', 'p3', 'p4', 'p5'];
const right = { offset: none, drift: ppm(0) };

const spell = (from: number, to: number) => ({ at: milliseconds(from), lasts: milliseconds(to - from) });
const crash = (node: string, from: number, to: number): TimelineEntry => ({ ...spell(from, to), verb: 'kill', node });
const pause = (node: string, from: number, to: number): TimelineEntry => ({ ...spell(from, to), verb: 'pause', node });
/** The ledger stays with the others. */
const cut = (side: readonly string[], from: number, to: number): TimelineEntry => ({
  ...spell(from, to),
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
}: Trouble): readonly string[] {
  const workload = { think: milliseconds(think), shortest: milliseconds(shortest), longest: milliseconds(longest) };
  const scenario: Scenario = {
    name: 'trouble',
    title: 'A lock in trouble.',
    seed,
    nodes: [
      ...names.map((name, i) => ({ ...right, id: nodeId(i + 1), name, role: 'member' as const })),
      { ...right, id: nodeId(103), name: 'ledger', role: 'ledger' },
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
  const judges = new Checkers(scenario);
  const sim = createScenarioSimulator(scenario, { seed, delayedBySender: true, observe: (event) => judges.observe(event) });
  sim.run(scenario.span);
  return judges.verdicts(sim.now()).flatMap(({ rule, verdict, detail }) => (verdict === 'bug' ? [`${rule}: ${detail}`] : []));
}

it.each<readonly [string, Trouble]>([
  [
    'a token whose epoch only a process knew that has crashed: the ledger has seen it, and the lock begins above it',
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
    'a neighbour that starts anew and is heard, but not met yet: it gets no token',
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
    'a process that starts anew among strangers and makes a token of a lower term, later',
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
    'two who are inside by the word of two coordinators, and a third one that hears of both',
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
    'a grant for a start that was over, of which the arbiter had not heard',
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
    'a grant of an arbiter that has started anew, found by a process that stood still',
    {
      lock: 'maekawa',
      seed: 1_000_593,
      think: 300,
      stay: [405, 500],
      span: 7,
      timeline: [pause('p5', 3_877, 6_402), crash('p2', 4_860, 5_078)],
    },
  ],
])('%s', (_, trouble) => {
  expect(bugsOf(trouble)).toEqual([]);
});
