/**
 * Defines the default cluster of `npm start`, and larger and smaller ones. Each clock has its own offset and drift. The values match the Compose
 * file, so that processes and containers behave alike.
 */
import type { Role } from '../../../shared/node.ts';
import { between, stream } from '../../../shared/random.ts';

export interface LabNode {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
  readonly offsetMs: number;
  readonly driftPpm: number;
  /** Additional environment variables for this node only. */
  readonly env?: Readonly<Record<string, string>>;
}

const members: readonly LabNode[] = [
  { id: 1, name: 'kmc', role: 'member', offsetMs: 480, driftPpm: 80 },
  { id: 2, name: 'mit', role: 'member', offsetMs: -500, driftPpm: -60 },
  { id: 3, name: 'tapmi', role: 'member', offsetMs: 210, driftPpm: 100 },
  { id: 4, name: 'sols', role: 'member', offsetMs: -240, driftPpm: -95 },
  { id: 5, name: 'master', role: 'member', offsetMs: 30, driftPpm: 15 },
];

const devices: readonly LabNode[] = [
  { id: 101, name: 'mobile', role: 'device', offsetMs: -350, driftPpm: 45 },
  { id: 102, name: 'laptop', role: 'device', offsetMs: 290, driftPpm: -75 },
];

const ledger: LabNode = { id: 103, name: 'ledger', role: 'ledger', offsetMs: 170, driftPpm: -20 };

export const minLabMembers = 1;
/** Every node is a separate process or container. Use the simulator for larger clusters. */
export const maxLabMembers = 50;

/** Returns members 1 to `count` (the highest leads), the two devices, and the ledger. */
export const clusterOf = (count: number = members.length): readonly LabNode[] => [
  ...Array.from({ length: count }, (_, i) => members[i] ?? generateMember(i + 1)),
  ...devices,
  ledger,
];

/** Generates a member beyond the five named ones, with a repeatable offset of up to 500 ms and a drift of up to 100 ppm. */
function generateMember(id: number): LabNode {
  const random = stream(0, 'further', id);
  return { id, name: `p${id}`, role: 'member', offsetMs: Math.round(between(random, -500, 500)), driftPpm: Math.round(between(random, -100, 100)) };
}
