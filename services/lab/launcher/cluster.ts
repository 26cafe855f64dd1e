/** The default cluster of `npm start`, and larger and smaller ones. */

import { between, stream } from '../../../shared/core/random.ts';
import type { Role } from '../../../shared/runtime/node/node.ts';
import { defaultNodes } from '../../../shared/simulation/scenario/default-cluster.ts';

export interface LabNode {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
  readonly offsetMs: number;
  readonly driftPpm: number;
  /** Additional environment variables for this node only. */
  readonly env?: Readonly<Record<string, string>>;
}

const members: readonly LabNode[] = defaultNodes.filter(({ role }) => role === 'member');

export const minLabMembers = 1;
/** Every node is a separate process or container. Use the simulator for larger clusters. */
export const maxLabMembers = 50;

/** Returns members 1 to `count` (the highest leads), the two devices, and the ledger. */
export const clusterOf = (count: number = members.length): readonly LabNode[] => [
  ...Array.from({ length: count }, (_, i) => members[i] ?? generateMember(i + 1)),
  ...defaultNodes.filter(({ role }) => role !== 'member'),
];

/**
 * Generates a member beyond the five named ones, with a repeatable offset of up to 500 ms and a drift of up to 100 ppm.
 */
function generateMember(id: number): LabNode {
  const random = stream(0, 'further', id);
  return {
    id,
    name: `p${id}`,
    role: 'member',
    offsetMs: Math.round(between(random, -500, 500)),
    driftPpm: Math.round(between(random, -100, 100)),
  };
}
