/**
 * Decides whether the spread is as small as the members' error bounds promise.
 *
 * If two clocks are each within their bound of the leader's clock, they differ by at most the sum of the two bounds.
 * The leader's own bound is 0. The clocks are still converging while a member has no error bound, or is still moving
 * its clock gradually towards the leader's. `calm` means that they have converged.
 */
import { maxInSyncUs } from '../../../../shared/runtime/sentences/sync-status.ts';
import type { StateView } from '../../../console/protocol/live-frames.ts';

export type Convergence = 'unknown' | 'converging' | 'calm';

export function convergenceOf({ nodes, spreadUs }: Pick<StateView, 'nodes' | 'spreadUs'>): Convergence {
  if (spreadUs === null) return 'unknown';
  const members = nodes.filter((n) => n.role === 'member' && n.up);
  // While the leader slews fast, the bounds are wide enough to cover a large spread.
  if (members.some((n) => Math.abs(n.clock.offsetUs ?? 0) > maxInSyncUs)) return 'converging';
  const bounds = members.map((n) => n.clock.boundUs);
  const knownBounds = bounds.filter((b) => b !== null).sort((a, b) => b - a);
  if (knownBounds.length < bounds.length) return 'converging';
  return spreadUs <= (knownBounds[0] ?? 0) + (knownBounds[1] ?? 0) ? 'calm' : 'converging';
}
