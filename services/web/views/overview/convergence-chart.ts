/**
 * The chart of the Overview's clock picture. Its time axis has two parts: the last time that the clocks came together,
 * and the most recent seconds. Times are in microseconds of true time.
 */

import { describeChange } from '../../../../shared/monitor/frames/changes.ts';
import type { Change, ClockSample, Convergence } from '../../../../shared/monitor/journal/episodes.ts';
import type { CurveSample } from '../../../../shared/monitor/recent-curves.ts';
import { linesOf, offsetTitle } from '../../../../shared/monitor/steps/clocks/charts.ts';
import { formatTimeToAgree, originNameOf } from '../../../../shared/monitor/steps/clocks/teller.ts';
import { formatTimeSpan } from '../../../../shared/monitor/steps/format.ts';
import type { ChartPicture } from '../../../../shared/monitor/steps/pictures.ts';
import type { Cast } from '../../../../shared/monitor/steps/story.ts';
import { maxInSyncUs, spreadOf } from '../../../../shared/runtime/clock-agreement.ts';
import { maxIntervalUs } from '../../data/history/snapshots.ts';
import type { Store } from '../../data/state/store.ts';

const recentUs = 30_000_000;
const minFirstPartUs = 4_000_000;
/** The share of the width that the first part takes. */
const firstShare = 0.5;
const sampleIntervalUs = 500_000;

/** What had been recorded of a convergence by `atUs`. */
export const convergenceAt = (convergence: Convergence, atUs: number): Convergence => ({
  ...convergence,
  samples: convergence.samples.filter((sample, i) => i === 0 || sample.atUs <= atUs),
  starts: convergence.starts.filter((start) => start.atUs <= atUs),
  togetherUs: convergence.togetherUs !== null && convergence.togetherUs <= atUs ? convergence.togetherUs : null,
});

export function recentSamples(store: Store, fromUs: number, toUs: number): readonly ClockSample[] {
  const cluster = store.hello.peek()?.cluster ?? [];
  const intervalOf = (atUs = Number.NEGATIVE_INFINITY): number => Math.floor(atUs / sampleIntervalUs);
  // A clock that has just started can be corrected within one interval.
  const hasNewClock = ({ points }: CurveSample, before: CurveSample | undefined): boolean =>
    points.some(({ errorUs }, i) => errorUs !== null && before?.points[i]?.errorUs === null);
  return store.curves
    .between(fromUs, toUs)
    .filter((one, i, all) => intervalOf(one.atUs) > intervalOf(all[i - 1]?.atUs) || hasNewClock(one, all[i - 1]))
    .map(({ atUs, points }) => ({
      atUs,
      errorsUs: points.map(({ errorUs }, i) => (cluster[i]?.role === 'ledger' ? null : errorUs)),
    }))
    .flatMap((sample, i, all) =>
      // A sample without values ends the lines before a time that the page does not know.
      sample.atUs - (all[i - 1]?.atUs ?? fromUs) > maxIntervalUs + sampleIntervalUs
        ? [{ atUs: sample.atUs - 1, errorsUs: cluster.map(() => null) }, sample]
        : [sample],
    );
}

/** `now` is the displayed sample, and `samplesBetween` returns those of the last minute. */
export function convergenceChartOf(
  convergence: Convergence,
  now: ClockSample,
  samplesBetween: (fromUs: number, toUs: number) => readonly ClockSample[],
  change: Change | undefined,
  cast: Cast,
): ChartPicture {
  const { fromUs, samples: recorded, starts, togetherUs } = convergenceAt(convergence, now.atUs);
  const last = recorded.at(-1) ?? now;
  const busyUs = (togetherUs ?? (now.atUs - last.atUs > recentUs ? last.atUs : now.atUs)) - fromUs;
  const splitUs = fromUs + Math.max(minFirstPartUs, 1.25 * busyUs);
  const resumeUs = Math.max(splitUs, now.atUs - recentUs);
  const positionOf = (atUs: number): number =>
    atUs <= splitUs
      ? (firstShare * Math.max(0, atUs - fromUs)) / (splitUs - fromUs)
      : firstShare + ((1 - firstShare) * Math.max(0, atUs - resumeUs)) / recentUs;
  const hasGap = resumeUs > splitUs;
  const held = hasGap ? [{ ...(recorded.findLast(({ atUs }) => atUs <= splitUs) ?? last), atUs: splitUs }] : [];
  const first = hasGap ? recorded.filter(({ atUs }) => atUs < splitUs) : recorded;
  const samples = [...first, ...held, ...samplesBetween(hasGap ? resumeUs : last.atUs + 1, now.atUs - 1), now];

  const wereApart = recorded.some(({ errorsUs }) => spreadOf(errorsUs) > maxInSyncUs);
  const labelTogether = (atUs: number) => ({
    position: positionOf(atUs),
    text: `${formatTimeToAgree(convergence, atUs)} to get within ${formatTimeSpan(maxInSyncUs)}`,
  });
  const isOnAxis = (atUs: number): boolean => atUs >= fromUs && (atUs <= splitUs || atUs >= resumeUs);
  const isMarked = change !== undefined && change.kind !== 'started' && isOnAxis(change.fromUs);
  return {
    kind: 'chart',
    title: offsetTitle,
    namesAt: 'start',
    lines: linesOf(samples, starts, positionOf, cast),
    times: [
      { position: positionOf(now.atUs), text: 'now' },
      { position: 0, text: originNameOf(convergence) },
      ...(wereApart && togetherUs !== null ? [labelTogether(togetherUs)] : []),
    ],
    marks: isMarked ? [{ position: positionOf(change.fromUs), text: describeChange(change, cast.nameOf) }] : [],
    gap: now.atUs > splitUs ? { position: firstShare, text: 'time not to scale', isBreak: hasGap } : undefined,
  };
}
