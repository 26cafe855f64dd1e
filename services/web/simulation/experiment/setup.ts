/**
 * A cluster that the viewer sets up, as short as it travels in an address, and the scenario that it stands for. What is not said is as in the
 * live lab.
 */
import { parseDelay, uniform } from '../../../../shared/faults/delay.ts';
import type { Role } from '../../../../shared/node.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import type { Scenario, ScenarioNode } from '../../../../shared/scenario/scenario.ts';
import { microseconds, milliseconds, ppm, seconds } from '../../../../shared/time.ts';

export interface Setup {
  /** So many members; or everybody, each with a name, a role, how far its clock is ahead in milliseconds, and its drift in ppm. */
  readonly nodes: number | readonly (readonly [name: string, role: Role, offsetMs: number, driftPpm: number])[];
  /** How many times as wrong as usual their clocks are, where only their number is said. */
  readonly apart?: number;
  /** As in `uniform:2ms:8ms`, and the share that is lost. */
  readonly delay?: string;
  readonly loss?: number;
  /** From leaving the critical section to wanting it again, in the mean; without it nobody wants to enter by itself. */
  readonly thinkMs?: number;
  readonly spanS?: number;
  /**
   * As a search has it: elections begin when they are told to, a node that is inside stays there, and locks say their messages over links as they
   * are.
   */
  readonly searched?: boolean;
  /** Whether Maekawa's arbiters ask grants back. */
  readonly yields?: boolean;
}

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'ada', 'grace', 'edsger', 'leslie', 'barbara', 'nancy', 'jim'];
/** Clocks begin apart, as those of the live lab do, and no two of them drift alike. */
const usual = (count: number, apart: number): Exclude<Setup['nodes'], number> => [
  ...names.slice(0, count).map((name, i) => [name, 'member', (((i * 397) % 900) - 450) * apart, (((i * 67) % 180) - 90) * apart] as const),
  ['ledger', 'ledger', 0, 0],
];
const fewest = 2;
const most = names.length;
const longestS = 120;
const first: Readonly<Record<Role, number>> = { member: 1, device: 101, ledger: 103 };

/** What is wrong with it, in a sentence, where something is. */
export function scenarioOf({
  nodes: asked,
  apart = 1,
  delay = 'uniform:2ms:8ms',
  loss = 0,
  thinkMs,
  spanS = 60,
  searched = false,
  yields = true,
}: Setup): Scenario | string {
  const all = typeof asked === 'number' ? usual(Math.min(most, Math.max(fewest, Math.round(asked))), Number(apart)) : asked;
  if (!all?.every?.((node) => node?.[1] in first)) return 'a cluster needs nodes: say how many, 2 to 12';
  const drawn = parseDelay(delay);
  if (drawn === undefined) return `${delay} is no delay: give one such as uniform:2ms:8ms`;
  const next = { ...first };
  const nodes = all.map(
    ([name, role, offsetMs, drift]): ScenarioNode => ({
      id: nodeId(next[role]++),
      name: `${name}`,
      role,
      offset: microseconds(Number(offsetMs) * 1_000),
      drift: ppm(Number(drift)),
    }),
  );
  const think = thinkMs === undefined ? 'off' : milliseconds(Math.max(1, Number(thinkMs)));
  return {
    name: 'your-own',
    title: 'A cluster of your own.',
    seed: 1,
    nodes,
    clock: 'berkeley',
    election: searched ? { begins: 'when-told' } : {},
    mutex: searched
      ? { links: 'fair-loss', yields, workload: { think, shortest: milliseconds(500), longest: milliseconds(500) } }
      : { workload: { think, shortest: milliseconds(50), longest: milliseconds(200) } },
    delay: drawn ?? uniform(milliseconds(2), milliseconds(8)),
    loss: Math.min(1, Math.max(0, Number(loss))),
    span: seconds(Math.min(longestS, Math.max(1, Number(spanS)))),
    timeline: [],
    expectations: [],
  };
}
