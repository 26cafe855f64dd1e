/** The charts of the journal's clock samples. Times are in microseconds of true time. */

import { niceStep } from '../../../diagrams/scale.ts';
import type { Change, ClockSample, ClockStart, Convergence, JournalPart } from '../../facts/episodes.ts';
import { describeChange, isEmptySwitch } from '../../sentences/changes.ts';
import type { Fact } from '../../sentences/facts.ts';
import { formatOffset } from '../../sentences/format.ts';
import type { ChartLabel, ChartLine, ChartPicture } from '../pictures.ts';
import type { NodeLabels } from '../story.ts';

export const offsetTitle = 'offset from true time';
/** The chart of a run always has room for a clock that comes back this far beyond the others. */
const minMarginUs = 500_000;
/** The sentences of these changes leave no room for the marks beside them. */
const shortLabels: Partial<Record<Change['kind'], string>> = { partitioned: 'partition', healed: 'heal' };

/** One line for each clock that has a value. Only a clock that runs from the beginning gets its first value as a label. */
function linesOf(
  samples: readonly ClockSample[],
  starts: readonly ClockStart[],
  positionOf: (atUs: number) => number,
  { nodes }: NodeLabels,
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

export function ticksOf(spanUs: number, stepUs = Math.max(1e6, niceStep(spanUs / 8))): readonly ChartLabel[] {
  const ticksUs = Array.from({ length: Math.floor(spanUs / stepUs) + 1 }, (_, i) => i * stepUs);
  return ticksUs.map((us) => ({ position: us / spanUs, text: `${us / 1e6} s` }));
}

/** A chart whose time axis is to scale, and counts from `fromUs`, which is called `origin`. `samples` must not be empty. */
export function chartOf(
  { fromUs, samples, starts }: Pick<Convergence, 'fromUs' | 'samples' | 'starts'>,
  origin: string,
  changes: readonly Change[],
  nodeLabels: NodeLabels,
): ChartPicture {
  const spanUs = Math.max(1e6, Number(samples.at(-1)?.atUs) - fromUs);
  const positionOf = (atUs: number): number => Math.max(0, atUs - fromUs) / spanUs;
  return {
    kind: 'chart',
    title: offsetTitle,
    timeTitle: `time since the ${origin}`,
    namesAt: 'start',
    lines: linesOf(samples, starts, positionOf, nodeLabels),
    times: ticksOf(spanUs),
    marks: changes.map((change) => ({
      position: Math.min(1, positionOf(change.fromUs)),
      text:
        shortLabels[change.kind] ??
        (change.kind === 'command' ? change.commands?.[0]?.verb : undefined) ??
        describeChange(change, nodeLabels.nameOf),
    })),
  };
}

/** The journal's curve with the finer samples of its convergences, in order of time. */
export function samplesOfRun({ curve, episodes }: JournalPart): readonly ClockSample[] {
  const fine = episodes.flatMap((episode) => (episode.kind === 'convergence' ? episode.samples : []));
  const byTime = new Map([...curve.samples, ...fine].map((sample) => [sample.atUs, sample]));
  return [...byTime.values()].sort((a, b) => a.atUs - b.atUs);
}

/**
 * A node starts with an uncorrected clock, which late in a run can be many seconds off. So that the other lines stay
 * readable, such a clock is drawn only once it is near them. Its own episode shows the rest.
 */
function omitFarReturns(
  all: readonly ClockSample[],
  episodes: JournalPart['episodes'],
  { nodes }: NodeLabels,
): { readonly samples: readonly ClockSample[]; readonly omissions: readonly Fact[] } {
  const returns = episodes
    .filter((one) => one.kind === 'convergence')
    .filter(({ origin }) => origin === 'restart' || origin === 'join');
  const isReturning = (column: number, atUs: number): boolean =>
    returns.some(
      (one) =>
        one.fromUs <= atUs && atUs < (one.togetherUs ?? one.toUs + 1) && one.nodes.includes(Number(nodes[column]?.id)),
    );
  const usualUs = all.flatMap(({ atUs, errorsUs }) =>
    errorsUs.flatMap((us, i) => (us === null || isReturning(i, atUs) ? [] : us)),
  );
  const lowUs = usualUs.reduce((a, b) => Math.min(a, b), 0);
  const highUs = usualUs.reduce((a, b) => Math.max(a, b), 0);
  const marginUs = Math.max(minMarginUs, (highUs - lowUs) / 2);
  const isFar = (us: number | null): us is number => us !== null && (us < lowUs - marginUs || us > highUs + marginUs);
  const far = returns.flatMap(({ nodes: ids, samples: [first] }) =>
    ids.flatMap((id) => {
      const us = first?.errorsUs[nodes.findIndex((node) => node.id === id)] ?? null;
      return isFar(us) ? { node: id, us } : [];
    }),
  );
  return {
    samples:
      far.length === 0
        ? all
        : all.map(({ atUs, errorsUs }) => ({ atUs, errorsUs: errorsUs.map((us) => (isFar(us) ? null : us)) })),
    omissions: far.length === 0 ? [] : [{ kind: 'far-returns', clocks: far }],
  };
}

/** Returns `undefined` if no clock has run yet. `notes` explain the chart, and say what it leaves out. */
export function chartOfRun(
  journal: JournalPart,
  nodeLabels: NodeLabels,
  startUs = 0,
): (ChartPicture & { readonly notes: readonly Fact[] }) | undefined {
  const { samples, omissions } = omitFarReturns(samplesOfRun(journal), journal.episodes, nodeLabels);
  const changes = journal.changes.filter((change, i) => (change.kind !== 'started' || i > 0) && !isEmptySwitch(change));
  const { starts = [] } = journal.episodes.find((episode) => episode.kind === 'convergence') ?? {};
  if (samples.length === 0) return undefined;
  const chart = chartOf({ fromUs: startUs, samples, starts }, 'start', changes, nodeLabels);
  const notes: Fact[] = [{ kind: 'offset-key' }];
  if (chart.lines.some(({ isDevice }) => isDevice)) notes.push({ kind: 'device-key' });
  if (changes.length > 0) notes.push({ kind: 'marks-key' });
  return { ...chart, notes: [...notes, ...omissions] };
}
