/** Builds the scenarios that mutants run in. */
import { type ElectionConfig, fixedLeaderConfig } from '../../shared/algorithms/elections/config.ts';
import type { MutexConfig, Workload } from '../../shared/algorithms/locks/config.ts';
import { nodeId } from '../../shared/core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../shared/core/time.ts';
import { constantDelay, uniformDelay } from '../../shared/runtime/faults/delay.ts';
import type { Scenario, ScenarioNode, TimelineEntry } from '../../shared/scenarios/scenario.ts';

export const member = (id: number, offsetMs = 0, drift = 0): ScenarioNode => ({
  id: nodeId(id),
  name: `p${id}`,
  role: 'member',
  offset: milliseconds(offsetMs),
  drift: ppm(drift),
});
const members = (size: number): readonly ScenarioNode[] => Array.from({ length: size }, (_, i) => member(i + 1));
export const device = (id: number, offsetMs: number): ScenarioNode => ({
  ...member(id, offsetMs, offsetMs / 10),
  role: 'device',
});
const ledger: ScenarioNode = { ...member(103), name: 'ledger', role: 'ledger' };

const base = {
  seed: 1,
  clock: 'berkeley',
  delay: uniformDelay(milliseconds(5), milliseconds(25)),
  loss: 0,
  timeline: [],
  expectations: [],
} as const;
const nameAndTitle = (name: string): Pick<Scenario, 'name' | 'title'> => ({ name, title: name });

/** Disables clock synchronisation: `settle` delays the first clock reading until after the end of the run. */
const withoutClocks = { clock: 'cristian', tuning: { cristian: { settle: seconds(1_000_000) } } } as const;

/** Members with these clock offsets in milliseconds. Each clock drifts by 1 ppm for every 10 ms of its offset. */
export const clockScenario = (algorithm: Scenario['clock'], ...offsets: readonly number[]): Scenario => ({
  ...base,
  ...nameAndTitle(`clocks by ${algorithm}`),
  clock: algorithm,
  nodes: offsets.map((offset, i) => member(i + 1, offset, offset / 10)),
  span: seconds(12),
});

/** One election: the members in `down` crash, and the `initiators` start an election at the same moment. */
export function singleElectionScenario(
  config: Partial<ElectionConfig>,
  size = 10,
  down: readonly number[] = [],
  initiators: readonly number[] = [5],
): Scenario {
  const timeline: readonly TimelineEntry[] = [
    ...down.map((id) => ({ at: milliseconds(100), verb: 'kill', node: `p${id}` }) as const),
    ...initiators.map((id) => ({ at: milliseconds(150), verb: 'elect', node: `p${id}` }) as const),
  ];
  return {
    ...base,
    ...nameAndTitle('an election'),
    nodes: members(size),
    // Failure detection is off, because a second election would hide a mistake in the first.
    election: {
      begins: 'manual',
      detector: fixedLeaderConfig.detector,
      answerWithin: milliseconds(30),
      coordinatorWithin: milliseconds(60),
      lease: fixedLeaderConfig.lease,
      ...config,
    },
    delay: constantDelay(milliseconds(10)),
    span: seconds(4),
    timeline,
  };
}

/** Members that start elections automatically. */
export const autoElectionScenario = (size: number): Scenario => ({
  ...base,
  ...nameAndTitle('members that elect'),
  nodes: members(size),
  election: {},
  span: seconds(15),
});

const saturatedLoad: Workload = { think: 'saturated', shortest: milliseconds(40), longest: milliseconds(40) };
export const lightLoad: Workload = { think: milliseconds(400), shortest: milliseconds(5), longest: milliseconds(40) };

export const onDemand: Workload = { ...lightLoad, think: 'off' };

/**
 * Members that contend for a lock: continuously by default, or as `lock.workload` specifies. With `onDemand`, each
 * enters once, in turn.
 */
export const contentionScenario = (lock: Partial<MutexConfig>, size = 6): Scenario => ({
  ...base,
  ...nameAndTitle('a crowd'),
  nodes: members(size),
  ...withoutClocks,
  election: { begins: 'manual' },
  mutex: { workload: saturatedLoad, ...lock },
  timeline:
    lock.workload !== onDemand
      ? []
      : members(size).map(({ name }, i) => ({ at: seconds(1 + i / 5), verb: 'enter', node: name })),
  span: seconds(14),
});

/** A typical cluster: its members synchronise their clocks, elect a leader and write to the ledger. */
export const typicalScenario = (changes: Partial<Scenario>): Scenario => ({
  ...base,
  ...nameAndTitle('every day'),
  nodes: [...members(5), ledger],
  election: {},
  mutex: { algorithm: 'ricart-agrawala', workload: lightLoad },
  span: seconds(14),
  ...changes,
});
