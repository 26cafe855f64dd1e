/** The default cluster of `npm start`, and larger and smaller ones. */

import { between, stream } from '../../shared/core/random.ts';
import type { Role } from '../../shared/runtime/node/node.ts';
import { type DefaultNode, defaultNodes } from '../../shared/scenarios/default-cluster.ts';

export interface LabNode {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
  readonly offsetMs: number;
  /** The drift, or one for each value of DRIFTS. */
  readonly driftPpm: number | DefaultNode['driftPpm'];
  /** Additional environment variables for this node only. */
  readonly env?: Readonly<Record<string, string>>;
}

const members = defaultNodes.filter(({ role }) => role === 'member');

export const minLabMembers = 1;
/** Every node is a separate process or container. Use the simulator for larger clusters. */
export const maxLabMembers = 50;

/** Returns members 1 to `count` (the highest leads), the two devices, and the ledger. */
export const clusterOf = (count: number = members.length): readonly DefaultNode[] => [
  ...Array.from({ length: count }, (_, i) => members[i] ?? generateMember(i + 1)),
  ...defaultNodes.filter(({ role }) => role !== 'member'),
];

/** The value of DRIFT_PPM. */
export const formatDrift = ({ driftPpm }: LabNode): string =>
  typeof driftPpm === 'number' ? `${driftPpm}` : `large:${driftPpm.large},real:${driftPpm.real}`;

/**
 * Generates a member beyond the five named ones. Its offset is up to 500 ms, and its drifts are within those of the named
 * members. They are the same every time.
 */
function generateMember(id: number): DefaultNode {
  const random = stream(0, 'further', id);
  const offsetMs = Math.round(between(random, -500, 500));
  const real = Math.round(between(random, -100, 100));
  return { id, name: `p${id}`, role: 'member', offsetMs, driftPpm: { large: 90 * real, real } };
}
