/** The measured clocks of the last minute, and what a chart and its title need to know of them. Times are in microseconds. */

import type { CurveSample } from '../../../../shared/monitor/recent-curves.ts';
import { spreadOf } from '../../../../shared/runtime/clock-agreement.ts';
import type { ClockLimits } from '../../../../shared/runtime/clock-limits.ts';
import { maxIntervalUs } from '../history/snapshots.ts';
import type { Store } from '../state/store.ts';

export const minuteUs = 60_000_000;
/** A run that has just begun is drawn on this span, which then grows to a minute. */
const minSpanUs = 10_000_000;
/** A sample has the newest count of a node's corrections, which can be this far ahead of the sample's offset. */
const maxCountLeadUs = 1_000_000;
/** The spread is measured over a little more than a period, but over at least this time. */
const minMeasuredUs = 10_000_000;

export interface CurvePoint {
  readonly atUs: number;
  /** The offset from true time. */
  readonly us: number;
  /** Whether the clock has had no correction since its node started. */
  readonly isUncorrected: boolean;
}

export interface Curve {
  readonly id: number;
  /** The line breaks while its node is down, and while the page was not connected. No piece is empty. */
  readonly pieces: readonly (readonly CurvePoint[])[];
}

export interface LastMinute {
  readonly fromUs: number;
  readonly toUs: number;
  /** The members and devices that have run. */
  readonly curves: readonly Curve[];
  /** The largest difference between two members, whenever at least two ran. */
  readonly spreads: readonly { readonly atUs: number; readonly us: number }[];
}

function piecesOf(samples: readonly CurveSample[], column: number): Curve['pieces'] {
  const pieces: CurvePoint[][] = [];
  let joinsUntilUs = Number.NEGATIVE_INFINITY;
  let uncorrectedUs = Number.NEGATIVE_INFINITY;
  for (const { atUs, points } of samples) {
    const point = points[column];
    if (point?.errorUs == null) {
      joinsUntilUs = Number.NEGATIVE_INFINITY;
      continue;
    }
    if (atUs > joinsUntilUs) pieces.push([]);
    if (point.earlyCorrections === 0) uncorrectedUs = atUs;
    pieces.at(-1)?.push({ atUs, us: point.errorUs, isUncorrected: atUs <= uncorrectedUs + maxCountLeadUs });
    joinsUntilUs = atUs + maxIntervalUs;
  }
  return pieces;
}

export function lastMinuteOf(store: Pick<Store, 'curves' | 'hello' | 'journal'>, toUs: number): LastMinute {
  const cluster = store.hello.peek()?.cluster ?? [];
  const samples = store.curves.between(toUs - minuteUs, toUs);
  const curves = cluster
    .flatMap(({ id, role }, column) => (role === 'ledger' ? [] : { id, pieces: piecesOf(samples, column) }))
    .filter(({ pieces }) => pieces.length > 0);
  const members = cluster.flatMap(({ role }, column) => (role === 'member' ? column : []));
  const spreads = samples.flatMap(({ atUs, points }) => {
    const errorsUs = members.map((column) => points[column]?.errorUs ?? null).filter((us) => us !== null);
    return errorsUs.length < 2 ? [] : { atUs, us: spreadOf(errorsUs) };
  });
  // The nodes can start before the console takes its first sample.
  const changeUs = store.journal.changes.find(({ fromUs }) => fromUs >= toUs - minuteUs)?.fromUs ?? toUs;
  // A second's margin, so that the span does not tremble with the times of the samples.
  const knownUs = toUs - Math.min(changeUs, samples[0]?.atUs ?? toUs) + 1e6;
  return { fromUs: toUs - Math.min(minuteUs, Math.max(minSpanUs, knownUs)), toUs, curves, spreads };
}

/**
 * The height of the teeth: the members' largest recent spread, since they were last out of sync. Only
 * the peaks and the present count, so the number stays the same between two rounds.
 */
export function measureSpread({ toUs, spreads }: LastMinute, { periodUs, inSyncUs }: ClockLimits): number | undefined {
  const apartUs = spreads.findLast(({ us }) => us > inSyncUs)?.atUs ?? Number.NEGATIVE_INFINITY;
  const sinceUs = Math.max(apartUs, toUs - Math.max(minMeasuredUs, 1.2 * periodUs));
  const peaks = spreads.filter(({ atUs, us }, i) => {
    const next = spreads[i + 1];
    if (next === undefined) return atUs > sinceUs;
    return atUs > sinceUs && us >= next.us && us >= (spreads[i - 1]?.us ?? us);
  });
  return peaks.length === 0 ? undefined : Math.max(...peaks.map(({ us }) => us));
}
