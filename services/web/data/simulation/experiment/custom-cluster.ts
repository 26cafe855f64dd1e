/**
 * A custom cluster, in a form that is short enough for a URL, and the scenario for it. Omitted fields have the defaults
 * of the live cluster.
 */

import { nodeId } from '../../../../../shared/core/protocol.ts';
import { microseconds, milliseconds, ppm, seconds } from '../../../../../shared/core/time.ts';
import { parseDelay } from '../../../../../shared/runtime/faults/delay.ts';
import type { Role } from '../../../../../shared/runtime/node/node.ts';
import type { Scenario, ScenarioNode } from '../../../../../shared/scenarios/scenario.ts';

export interface CustomCluster {
  /** The number of members, or a list of all nodes. */
  readonly nodes: number | readonly (readonly [name: string, role: Role, offsetMs: number, driftPpm: number])[];
  /** Scales the default offsets and drifts. It applies only if `nodes` is a number. */
  readonly apart?: number;
  /** As `tuning.drifts` of a scenario file. */
  readonly drifts?: 'large';
  /** The link delay, such as `uniform:2ms:8ms`. `loss` is the fraction of messages that are lost. */
  readonly delay?: string;
  readonly loss?: number;
  /**
   * The mean time from leaving the critical section to the next request. If it is omitted, nodes make no requests of
   * their own.
   */
  readonly thinkMs?: number;
  readonly spanS?: number;
  /**
   * If true, the run has the model checker's conditions: elections start only on command, a node stays in the critical
   * section for 500 ms, and locks use fair-loss links (which may lose, duplicate and reorder messages).
   */
  readonly searched?: boolean;
  /** Whether the voters in Maekawa's algorithm ask for their votes back (inquire and yield). */
  readonly yields?: boolean;
}

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'ada', 'grace', 'edsger', 'leslie', 'barbara', 'nancy', 'jim'];
/** As in the live cluster, every clock has a different offset and drift. */
const defaultNodes = (count: number, apart: number): Exclude<CustomCluster['nodes'], number> => [
  ...names
    .slice(0, count)
    .map((name, i) => [name, 'member', (((i * 397) % 900) - 450) * apart, (((i * 67) % 180) - 90) * apart] as const),
  ['ledger', 'ledger', 0, 0],
];
const minMembers = 2;
const maxMembers = names.length;
const maxSpanS = 120;
const firstIds: Readonly<Record<Role, number>> = { member: 1, device: 101, ledger: 103 };

/** Returns the scenario, or an error message. */
export function scenarioOf({
  nodes: requested,
  apart = 1,
  drifts,
  delay = 'uniform:2ms:8ms',
  loss = 0,
  thinkMs,
  spanS = 60,
  searched = false,
  yields = true,
}: CustomCluster): Scenario | string {
  const all =
    typeof requested === 'number'
      ? defaultNodes(Math.min(maxMembers, Math.max(minMembers, Math.round(requested))), Number(apart))
      : requested;
  if (!all?.every?.((node) => node?.[1] in firstIds)) return 'a cluster needs nodes: give a number from 2 to 12';
  const parsedDelay = parseDelay(delay);
  if (parsedDelay === undefined) return `${delay} is not a delay: use a form such as uniform:2ms:8ms`;
  const nextIds = { ...firstIds };
  const nodes = all.map(
    ([name, role, offsetMs, drift]): ScenarioNode => ({
      id: nodeId(nextIds[role]++),
      name: `${name}`,
      role,
      offset: microseconds(Number(offsetMs) * 1_000),
      drift: ppm(Number(drift)),
    }),
  );
  const think = thinkMs === undefined ? 'off' : milliseconds(Math.max(1, Number(thinkMs)));
  return {
    name: 'your-own',
    title: 'A custom cluster.',
    seed: 1,
    nodes,
    clock: 'berkeley',
    ...(drifts === 'large' && { tuning: { drifts } }),
    election: searched ? { begins: 'manual' } : {},
    mutex: searched
      ? { links: 'fair-loss', yields, workload: { think, shortest: milliseconds(500), longest: milliseconds(500) } }
      : { workload: { think, shortest: milliseconds(50), longest: milliseconds(200) } },
    delay: parsedDelay,
    loss: Math.min(1, Math.max(0, Number(loss))),
    span: seconds(Math.min(maxSpanS, Math.max(1, Number(spanS)))),
    timeline: [],
    expectations: [],
  };
}
