/** The clusters that planted bugs run in. */
import { appointed, type ElectionConfig } from '../../../shared/elections/config.ts';
import { constant, uniform } from '../../../shared/faults/delay.ts';
import type { MutexConfig, Workload } from '../../../shared/locks/config.ts';
import { nodeId } from '../../../shared/protocol.ts';
import type { Deed, Scenario, ScenarioNode } from '../../../shared/scenario/scenario.ts';
import { milliseconds, ppm, seconds } from '../../../shared/time.ts';

export const member = (id: number, offsetMs = 0, drift = 0): ScenarioNode => ({
  id: nodeId(id),
  name: `p${id}`,
  role: 'member',
  offset: milliseconds(offsetMs),
  drift: ppm(drift),
});
const members = (size: number): readonly ScenarioNode[] => Array.from({ length: size }, (_, i) => member(i + 1));
export const device = (id: number, offsetMs: number): ScenarioNode => ({ ...member(id, offsetMs, offsetMs / 10), role: 'device' });
const ledger: ScenarioNode = { ...member(103), name: 'ledger', role: 'ledger' };

const base = { seed: 1, clock: 'berkeley', delay: uniform(milliseconds(5), milliseconds(25)), loss: 0, timeline: [], expectations: [] } as const;
const named = (name: string): Pick<Scenario, 'name' | 'title'> => ({ name, title: name });

/** Nobody keeps time: the first reading would be after the end. */
const withoutClocks = { clock: 'cristian', tuning: { cristian: { settle: seconds(1_000_000) } } } as const;

/** Members whose clocks are wrong by so many milliseconds, and drift by a tenth of that in ppm. */
export const clocks = (rule: Scenario['clock'], ...offsets: readonly number[]): Scenario => ({
  ...base,
  ...named(`clocks by ${rule}`),
  clock: rule,
  nodes: offsets.map((offset, i) => member(i + 1, offset, offset / 10)),
  span: seconds(12),
});

/** Ten members, of whom some have crashed; some notice that, all at the same moment. */
export function noticed(config: Partial<ElectionConfig>, size = 10, down: readonly number[] = [], initiators: readonly number[] = [5]): Scenario {
  const timeline: readonly Deed[] = [
    ...down.map((id) => ({ at: milliseconds(100), verb: 'kill', node: `p${id}` }) as const),
    ...initiators.map((id) => ({ at: milliseconds(150), verb: 'elect', node: `p${id}` }) as const),
  ];
  return {
    ...base,
    ...named('an election'),
    nodes: members(size),
    // Nobody looks after anybody: a second election would make good what the first one got wrong.
    election: { begins: 'when-told', detector: appointed.detector, answerWithin: milliseconds(30), coordinatorWithin: milliseconds(60), ...config },
    delay: constant(milliseconds(10)),
    span: seconds(4),
    timeline,
  };
}

/** Members that elect by themselves. */
export const electing = (size: number): Scenario => ({
  ...base,
  ...named('members that elect'),
  nodes: members(size),
  election: {},
  span: seconds(15),
});

const always: Workload = { think: 'saturated', shortest: milliseconds(40), longest: milliseconds(40) };
export const nowAndThen: Workload = { think: milliseconds(400), shortest: milliseconds(5), longest: milliseconds(40) };

export const onDemand: Workload = { ...nowAndThen, think: 'off' };

/** Members that all want in at every moment, or now and then, or one after the other. */
export const crowd = (lock: Partial<MutexConfig>, size = 6): Scenario => ({
  ...base,
  ...named('a crowd'),
  nodes: members(size),
  ...withoutClocks,
  election: { begins: 'when-told' },
  mutex: { workload: always, ...lock },
  timeline: lock.workload !== onDemand ? [] : members(size).map(({ name }, i) => ({ at: seconds(1 + i / 5), verb: 'enter', node: name })),
  span: seconds(14),
});

/** Members that keep time, elect and write to the ledger, as every day. */
export const everyday = (changes: Partial<Scenario>): Scenario => ({
  ...base,
  ...named('every day'),
  nodes: [...members(5), ledger],
  election: {},
  mutex: { algorithm: 'ricart-agrawala', workload: nowAndThen },
  span: seconds(14),
  ...changes,
});
