/**
 * When one clock may be called "in sync". A node's own status `synchronized` says only that it has an error bound, so the
 * terminal and the web UI also look at how far off its clock is. Times are in microseconds.
 */

import { minInSyncUs } from '../../core/correction-policy.ts';
import { type ClockFacts, type ClusterClocks, judgeClocks, keepsJumping } from '../clock-agreement.ts';
import type { ClockLimits } from '../clock-limits.ts';

/** The fields of the console's view of a node that decide its status. */
interface ShownNode<Status> {
  readonly name: string;
  readonly role: string;
  readonly leader: string | null;
  readonly up?: boolean;
  readonly clock: {
    readonly status: Status;
    readonly offsetFromLeaderUs: number | null;
    readonly trueOffsetFromLeaderUs: number | null;
    readonly slewing: boolean;
    readonly strobeUs?: number | undefined;
  };
}

interface ShownCluster {
  readonly nodes: readonly ShownNode<unknown>[];
  readonly setup: { readonly clock: string } | null;
  readonly clockLimits: Pick<ClockLimits, 'inSyncUs'>;
}

export const isFar = (offsetUs: number | null, inSyncUs: number): boolean =>
  offsetUs !== null && Math.abs(offsetUs) > inSyncUs;

/** A clock that is far off is `catching-up` if its node knows that, and `unknown` until then. */
export function shownStatusOf<Status extends string>(
  { name, leader, clock }: ShownNode<Status>,
  cluster: ShownCluster | undefined,
): Status | 'catching-up' | 'free-running' | 'unknown' {
  if (clock.status !== 'synchronized') return clock.status;
  // A device learns only at its next reading that no member runs.
  if (cluster?.nodes.every(({ role, up }) => role !== 'member' || up === false)) return 'free-running';
  const inSyncUs = cluster?.clockLimits.inSyncUs ?? minInSyncUs;
  if (keepsJumping(clock, inSyncUs)) return 'unknown';
  if (isFar(clock.offsetFromLeaderUs, inSyncUs)) return 'catching-up';
  if (isFar(clock.trueOffsetFromLeaderUs, inSyncUs)) return 'unknown';
  if (leader !== name || cluster === undefined || !isApartFromGroup(name, cluster)) return clock.status;
  return clock.slewing ? 'catching-up' : 'unknown';
}

/**
 * A leader's offset is zero by definition. Under Berkeley's algorithm its clock is off nevertheless if most members are
 * far ahead of it, or far behind it. Under Cristian's algorithm it is the followers that are off.
 */
function isApartFromGroup(leader: string, { nodes, setup, clockLimits }: ShownCluster): boolean {
  if (setup?.clock !== 'berkeley') return false;
  const offsetsUs = nodes.flatMap((node) =>
    node.role === 'member' && node.leader === leader ? (node.clock.trueOffsetFromLeaderUs ?? []) : [],
  );
  return [1, -1].some(
    (sign) => 2 * offsetsUs.filter((us) => sign * us > clockLimits.inSyncUs).length > offsetsUs.length,
  );
}

/** Whether the running clocks agree, and each of them knows that. */
export function areSynchronised(
  cluster: Omit<ClusterClocks, 'nodes'> & {
    readonly nodes: readonly (ShownNode<string> & { readonly up: boolean; readonly clock: ClockFacts })[];
  },
): boolean {
  const running = cluster.nodes.filter(({ up, role }) => up && role !== 'ledger');
  const { kind } = judgeClocks(cluster);
  const isInSync = (node: ShownNode<string>): boolean => shownStatusOf(node, cluster) === 'synchronized';
  return (kind === 'agree' || kind === 'too-few') && running.length > 0 && running.every(isInSync);
}

/** The words for a clock's status. JSON and metrics have the keys instead. */
export const syncStatusWords = {
  unknown: 'not in sync',
  synchronized: 'in sync',
  'catching-up': 'catching up',
  'free-running': 'free-running',
  disrupted: 'disrupted',
} as const;
