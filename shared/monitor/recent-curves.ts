/**
 * Retains the last minute of chart data for browsers that connect later, so that their chart is full at once.
 */

import type { CurvePoints, NodeView, PastFrame, StateView } from './frames/live-frames.ts';
import type { Snapshot } from './snapshot.ts';

export interface CurveSample {
  readonly atUs: number;
  /** In the order of the cluster's nodes. */
  readonly points: readonly CurvePoints[];
}

const noPoints: CurvePoints = {
  errorUs: null,
  deviationUs: null,
  boundUs: null,
  driftPpm: null,
  earlyCorrections: null,
};

/** A node that is down has no values. A node without an estimate has no deviation. */
function pointsOf(node: NodeView): CurvePoints {
  if (!node.up) return noPoints;
  const { errorUs, offsetFromLeaderUs: estimate, trueOffsetFromLeaderUs: truth, boundUs, driftPpm } = node.clock;
  return {
    errorUs,
    deviationUs: estimate === null || truth === null ? null : truth - estimate,
    boundUs,
    driftPpm: driftPpm && Math.round(10 * driftPpm) / 10,
    earlyCorrections: node.clock.earlyCorrections ?? null,
  };
}

/** The web UI takes its later samples from its own snapshots. */
export const sampleOf = ({ atUs, state }: { readonly atUs: number; readonly state: StateView }): CurveSample => ({
  atUs,
  points: state.nodes.map(pointsOf),
});

const retentionUs = 60_000_000;
/**
 * The maximum number of points (five numbers each) to send. For a large cluster, only every second or third sample is
 * sent.
 */
const maxPoints = 9_600;

export class RecentCurves {
  readonly #samples: CurveSample[] = [];

  /** Adds a sample from the snapshot, unless there already is one for that time. */
  addSnapshot({ atUs, state }: Snapshot): void {
    if (atUs <= (this.#samples.at(-1)?.atUs ?? 0)) return;
    this.#samples.push(sampleOf({ atUs, state }));
    this.#samples.splice(
      0,
      this.#samples.findIndex((sample) => sample.atUs >= atUs - retentionUs),
    );
  }

  /**
   * The result always includes the newest sample, so that the curves continue without a gap at the next live update.
   */
  frame(): Pick<PastFrame, 'atUs' | 'nodes'> {
    const nodes = this.#samples.at(-1)?.points.length ?? 0;
    const stride = Math.max(1, Math.ceil((this.#samples.length * nodes) / maxPoints));
    const sent = this.#samples.filter((_, i) => (this.#samples.length - 1 - i) % stride === 0);
    const column = (node: number, field: keyof CurvePoints) => sent.map(({ points }) => points[node]?.[field] ?? null);
    return {
      atUs: sent.map(({ atUs }) => atUs),
      nodes: Array.from({ length: nodes }, (_, i) => ({
        errorUs: column(i, 'errorUs'),
        deviationUs: column(i, 'deviationUs'),
        boundUs: column(i, 'boundUs'),
        driftPpm: column(i, 'driftPpm'),
        earlyCorrections: column(i, 'earlyCorrections'),
      })),
    };
  }
}
