/** The charts of the journal's clock samples. Times are in microseconds of true time. */

import { formatElapsed } from '../../../core/text/duration.ts';
import { niceStep } from '../../../simulation/diagram/scale.ts';
import { describeChange } from '../../frames/changes.ts';
import type { Change, ClockSample, ClockStart, Convergence, JournalPart } from '../../journal/episodes.ts';
import type { ChartLine, ChartPicture } from '../pictures.ts';
import type { Cast } from '../story.ts';
import { formatOffset } from './draw-chart.ts';

export const offsetTitle = 'offset from true time';

/** One line for each clock that has a value. Only a clock that runs from the beginning gets its first value as a label. */
export function linesOf(
  samples: readonly ClockSample[],
  starts: readonly ClockStart[],
  positionOf: (atUs: number) => number,
  { nodes }: Cast,
): readonly ChartLine[] {
  const beginning = samples.find(({ errorsUs }) => errorsUs.some((us) => us !== null));
  return nodes.flatMap(({ id, name, hue, role }, column) => {
    const sampled = samples.map(({ atUs, errorsUs }) => ({ position: positionOf(atUs), us: errorsUs[column] ?? null }));
    const start = starts.find(({ node }) => node === id);
    const first = start && { position: positionOf(start.atUs), us: start.errorUs };
    const points = first ? [first, ...sampled.filter(({ position }) => position > first.position)] : sampled;
    if (points.every(({ us }) => us === null)) return [];
    const firstUs = start?.errorUs ?? beginning?.errorsUs[column];
    const label = firstUs == null ? name : `${name} was ${formatOffset(firstUs)}`;
    return { name, label, hue, isDevice: role === 'device', points };
  });
}

/** A chart whose time axis is to scale, and counts from `fromUs`, which is called `origin`. `samples` must not be empty. */
export function chartOf(
  { fromUs, samples, starts }: Pick<Convergence, 'fromUs' | 'samples' | 'starts'>,
  origin: string,
  changes: readonly Change[],
  cast: Cast,
): ChartPicture {
  const spanUs = Math.max(1e6, Number(samples.at(-1)?.atUs) - fromUs);
  const positionOf = (atUs: number): number => Math.max(0, atUs - fromUs) / spanUs;
  const stepUs = Math.max(1e6, niceStep(spanUs / 8));
  const ticksUs = Array.from({ length: Math.floor(spanUs / stepUs) + 1 }, (_, i) => i * stepUs);
  return {
    kind: 'chart',
    title: offsetTitle,
    timeTitle: `time since the ${origin}`,
    namesAt: 'start',
    lines: linesOf(samples, starts, positionOf, cast),
    times: ticksUs.map((us) => ({ position: us / spanUs, text: formatElapsed(us, 0) })),
    marks: changes.map((change) => ({
      position: Math.min(1, positionOf(change.fromUs)),
      text: describeChange(change, cast.nameOf),
    })),
  };
}

/** The journal's curve with the finer samples of its convergences, in order of time. */
export function samplesOfRun({ curve, episodes }: JournalPart): readonly ClockSample[] {
  const fine = episodes.flatMap((episode) => (episode.kind === 'convergence' ? episode.samples : []));
  const byTime = new Map([...curve.samples, ...fine].map((sample) => [sample.atUs, sample]));
  return [...byTime.values()].sort((a, b) => a.atUs - b.atUs);
}

/** Returns `undefined` if no clock has run yet. */
export function chartOfRun(journal: JournalPart, cast: Cast, startUs = 0): ChartPicture | undefined {
  const samples = samplesOfRun(journal);
  const changes = journal.changes.filter(({ kind }, i) => kind !== 'started' || i > 0);
  const { starts = [] } = journal.episodes.find((episode) => episode.kind === 'convergence') ?? {};
  if (samples.length === 0) return undefined;
  return chartOf({ fromUs: startUs, samples, starts }, 'start', changes, cast);
}
