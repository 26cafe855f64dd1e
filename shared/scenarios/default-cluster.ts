import { nodeId } from '../core/protocol.ts';
import { milliseconds, ppm } from '../core/time.ts';
import type { Drifts } from '../runtime/clock-limits.ts';
import type { Role } from '../runtime/node/node.ts';
import type { ScenarioNode } from './scenario.ts';

export interface DefaultNode {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
  readonly offsetMs: number;
  readonly driftPpm: Readonly<Record<Drifts, number>>;
}

/**
 * The nodes of the default cluster. Each clock has its own offset and drift. The values match the Compose file, so that
 * processes, containers and the site's simulation behave alike.
 *
 * The members' large drifts add up to 0. So the group stays level under Berkeley's algorithm, and climbs with master's
 * clock under Cristian's.
 */
export const defaultNodes: readonly DefaultNode[] = [
  { id: 1, name: 'kmc', role: 'member', offsetMs: 480, driftPpm: { large: 1_000, real: 80 } },
  { id: 2, name: 'mit', role: 'member', offsetMs: -500, driftPpm: { large: -6_000, real: -60 } },
  { id: 3, name: 'tapmi', role: 'member', offsetMs: 210, driftPpm: { large: 9_000, real: 100 } },
  { id: 4, name: 'sols', role: 'member', offsetMs: -240, driftPpm: { large: -9_000, real: -95 } },
  { id: 5, name: 'master', role: 'member', offsetMs: 30, driftPpm: { large: 5_000, real: 15 } },
  { id: 101, name: 'mobile', role: 'device', offsetMs: -350, driftPpm: { large: 3_000, real: 45 } },
  { id: 102, name: 'laptop', role: 'device', offsetMs: 290, driftPpm: { large: -4_000, real: -75 } },
  { id: 103, name: 'ledger', role: 'ledger', offsetMs: 170, driftPpm: { large: -2_000, real: -20 } },
];

export const toScenarioNodes = (nodes: readonly DefaultNode[], drifts: Drifts): readonly ScenarioNode[] =>
  nodes.map(({ id, name, role, offsetMs, driftPpm }) => ({
    id: nodeId(id),
    name,
    role,
    offset: milliseconds(offsetMs),
    drift: ppm(driftPpm[drifts]),
  }));
