/**
 * The chart values of one node at one instant. The console computes them for the last minute, which it sends to each
 * new browser. The web UI computes them for each later update. So both use this file.
 */

import type { CurvePoints, NodeView } from './live-frames.ts';

const noPoints: CurvePoints = { errorUs: null, deviationUs: null, boundUs: null, driftPpm: null };

/** A node that is down has no values. A node without an estimate has no deviation. */
export function pointsOf(node: NodeView | undefined): CurvePoints {
  if (node === undefined || !node.up) return noPoints;
  const { errorUs, offsetFromLeaderUs: estimate, trueOffsetFromLeaderUs: truth, boundUs, driftPpm } = node.clock;
  return {
    errorUs,
    deviationUs: estimate === null || truth === null ? null : truth - estimate,
    boundUs,
    driftPpm: driftPpm && Math.round(10 * driftPpm) / 10,
  };
}
