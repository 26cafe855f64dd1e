/** Lays out the chart of the last minute. Lengths are in pixels, and times in microseconds. */

import { median } from '../../../../shared/core/maths.ts';
import type { Point } from '../../../../shared/diagrams/labels.ts';
import { niceStep } from '../../../../shared/diagrams/scale.ts';
import type { Change } from '../../../../shared/monitor/facts/episodes.ts';
import { formatterFor } from '../../../../shared/monitor/sentences/arithmetic.ts';
import { describeChangeInFull } from '../../../../shared/monitor/sentences/changes.ts';
import { formatOffset } from '../../../../shared/monitor/sentences/format.ts';
import { rowHeight, spreadOut, widthOf } from '../../../../shared/monitor/steps/clocks/draw-chart.ts';
import type { NodeLabels } from '../../../../shared/monitor/steps/story.ts';
import type { ClockLimits } from '../../../../shared/runtime/clock-limits.ts';
import type { Curve, CurvePoint, LastMinute } from '../../data/analysis/last-minute.ts';
import type { Size } from '../widgets/use-size.ts';
import { labelChange } from './mark-labels.ts';
import { offsetRangeOf, type Range } from './offset-range.ts';

/** A mark whose label finds no place in this many rows keeps its tooltip. */
const maxMarkRows = 4;
/** Two labels of lines that leave the plot need this distance. */
const beyondWidth = 240;
/** From the end of a line to its name. */
const nameGap = 12;
/** A line passes this close to each of its samples. */
const tolerance = 0.2;

export interface Label extends Point {
  readonly text: string;
}

export interface ClockLine {
  readonly id: number;
  readonly name: string;
  readonly hue: number;
  readonly isDevice: boolean;
  /** The corners of each piece. They can be above or below the plot. */
  readonly pieces: readonly (readonly Point[])[];
  /** Where the line ends, or the nearest point of the plot. */
  readonly end: Point;
  /** Whether it ends before the present, because its node is down. */
  readonly hasEnded: boolean;
  /** Where the name begins. If not all names fit, some lines have none. */
  readonly nameAt: Point | undefined;
}

export interface Mark {
  readonly id: number;
  readonly x: number;
  /** The top of its line. */
  readonly y: number;
  readonly tooltip: string;
  readonly label: Label | undefined;
}

export interface ChartLayout {
  readonly plot: { readonly left: number; readonly right: number; readonly top: number; readonly bottom: number };
  readonly xOf: (atUs: number) => number;
  readonly range: Range;
  readonly offsetTicks: readonly Label[];
  readonly timeTicks: readonly Label[];
  readonly lines: readonly ClockLine[];
  readonly marks: readonly Mark[];
  /** The farthest offsets of the lines that leave the plot. */
  readonly beyond: readonly Label[];
}

/** Leaves out the points that lie on a straight line with their neighbours, which are most. */
function cornersOf(points: readonly Point[]): readonly Point[] {
  const corners = points.slice(0, 1);
  // The slopes of the lines from the last corner that pass all points since.
  let least = Number.NEGATIVE_INFINITY;
  let most = Number.POSITIVE_INFINITY;
  const slopeTo = ({ x, y }: Point, shift = 0): number => {
    const corner = corners.at(-1) as Point;
    return (y + shift - corner.y) / (x - corner.x);
  };
  for (const [i, point] of points.entries()) {
    if (i === 0) continue;
    least = Math.max(least, slopeTo(point, -tolerance));
    most = Math.min(most, slopeTo(point, tolerance));
    const next = points[i + 1];
    if (next !== undefined && least <= slopeTo(next) && slopeTo(next) <= most) continue;
    corners.push(point);
    least = Number.NEGATIVE_INFINITY;
    most = Number.POSITIVE_INFINITY;
  }
  return corners;
}

/** The ticks differ also if all are seconds from zero. */
function offsetTicksOf({ lowUs, highUs }: Range, height: number): readonly { us: number; text: string }[] {
  const stepUs = niceStep((highUs - lowUs) / (height < 300 ? 5 : 8));
  const { signed } = formatterFor(stepUs, Math.max(-lowUs, highUs) < 1e6 ? 'ms' : 's');
  const first = Math.ceil(lowUs / stepUs);
  const ticksUs = Array.from({ length: Math.floor(highUs / stepUs) - first + 1 }, (_, i) => (first + i) * stepUs);
  return ticksUs.map((us) => ({ us, text: us === 0 ? '0' : signed(us) }));
}

interface Flag {
  readonly markX: number;
  readonly x: number;
  /** Counts upwards. It is -1 if the label has no place. */
  readonly row: number;
}

/**
 * A label stands to the right of its mark, like a flag. The newest gets the lowest row, and an older one that would
 * touch it stands above it.
 */
function stackLabels(labels: readonly Omit<Label, 'y'>[], width: number): readonly Flag[] {
  const flags: Flag[] = [];
  const rows = Array.from({ length: maxMarkRows }, (_, row) => row);
  for (const { x: markX, text } of labels.toReversed()) {
    const x = Math.max(0, Math.min(markX + 4, width - widthOf([text])));
    const endX = x + widthOf([text]) + 4;
    const free = rows.filter((row) => flags.every((flag) => flag.row !== row || endX <= flag.x));
    const uncrossed = free.find((row) => flags.every((flag) => flag.row < row || endX <= flag.markX));
    flags.push({ markX, x, row: uncrossed ?? free[0] ?? -1 });
  }
  return flags.reverse();
}

interface LineEnd extends Point {
  readonly name: string;
  /** The name of a line with a higher rank stands higher. */
  readonly rank: number;
}

/** Each name stands to the right of its line's end. Names that could touch form a column, in which each has a row. */
function placeNames(ends: readonly LineEnd[], top: number, bottom: number): ReadonlyMap<LineEnd, Point> {
  const columns: LineEnd[][] = [];
  for (const end of ends.toSorted((a, b) => a.x - b.x)) {
    const column = columns.at(-1);
    if (column?.some(({ x, name }) => end.x < x + nameGap + widthOf([name]))) column.push(end);
    else columns.push([end]);
  }
  return new Map(
    columns.flatMap((column) => {
      const stride = Math.ceil((column.length * rowHeight) / (bottom - top + rowHeight));
      const named = column.toSorted((a, b) => b.rank - a.rank).filter((_, i) => i % stride === 0);
      const ys = spreadOut(
        named.map(({ y }) => y).sort((a, b) => a - b),
        top,
        bottom,
      );
      return named.map((end, i) => [end, { x: end.x + nameGap, y: ys[i] as number }] as const);
    }),
  );
}

/** `changes` are the journal's, oldest first. `shown` is the range of the layout before. */
export function layOutChart(
  minute: LastMinute,
  limits: ClockLimits,
  changes: readonly Change[],
  { nodes, nameOf }: NodeLabels,
  { width, height }: Size,
  shown?: Range,
): ChartLayout {
  const { fromUs, toUs } = minute;
  const range = offsetRangeOf(minute, limits, shown);
  const { lowUs, highUs } = range;
  const ticks = offsetTicksOf(range, height);
  const clocks = nodes.flatMap((node) =>
    minute.curves.filter(({ id }) => id === node.id).map((c) => ({ ...node, ...c })),
  );
  const left = rowHeight + widthOf(['+000 ms', ...ticks.map(({ text }) => text)]);
  const right = width - widthOf(clocks.map(({ name }) => name)) - 15;
  const xOf = (atUs: number): number => left + ((right - left) * (atUs - fromUs)) / (toUs - fromUs);

  const marked = changes
    .filter((change) => change.fromUs >= fromUs && change.fromUs <= toUs)
    .flatMap((change) => {
      const text = labelChange(change, nameOf);
      return text === undefined ? [] : { change, text, x: xOf(change.fromUs) };
    });
  const places = stackLabels(marked, width);
  const rows = Math.max(1, ...places.map(({ row }) => row + 1));
  const top = rows * rowHeight + 6;
  const bottom = height - rowHeight - 12;
  const yOf = (us: number): number => bottom - ((bottom - top) * (us - lowUs)) / (highUs - lowUs);
  const labels = marked.map(({ text }, i): Label | undefined => {
    const { x, row } = places[i] as Flag;
    return row >= 0 ? { text, x, y: (rows - row - 0.5) * rowHeight } : undefined;
  });
  const marks = marked.map(({ change, x }, i): Mark => {
    const label = labels[i];
    // At the right edge, or if the rows are used up, a label can be in the line's way. The line then begins below it.
    const inTheWay = labels.flatMap((one) => (one && one.x - 2 <= x && x <= one.x + widthOf([one.text]) ? one : []));
    const y = Math.max(label === undefined ? top : label.y - 5, ...inTheWay.map((one) => one.y + rowHeight / 2));
    return { id: change.id, x, y, tooltip: describeChangeInFull(change, nameOf), label };
  });

  /** `sign` is 1 for the upper edge, and -1 for the lower. Of peaks that are close together, the farthest gets the label. */
  function labelBeyond(sign: number, edgeUs: number, y: number): readonly Label[] {
    const reachOf = (point: CurvePoint | undefined): number => sign * ((point?.us ?? edgeUs) - edgeUs);
    const isPeak = (point: CurvePoint, i: number, piece: readonly CurvePoint[]): boolean =>
      reachOf(point) > 0 && reachOf(point) >= Math.max(reachOf(piece[i - 1]), reachOf(piece[i + 1]));
    const farthestFirst = clocks
      .flatMap(({ name, pieces }) => pieces.flatMap((piece) => piece.filter(isPeak)).map((peak) => ({ name, ...peak })))
      .sort((a, b) => sign * (b.us - a.us));
    const peaks: typeof farthestFirst = [];
    for (const point of farthestFirst)
      if (peaks.every(({ atUs }) => Math.abs(xOf(atUs) - xOf(point.atUs)) > beyondWidth)) peaks.push(point);
    return peaks.map(({ name, atUs, us }) => {
      const text = `${sign > 0 ? '↑' : '↓'} ${name} ${formatOffset(us)}`;
      return { text, x: Math.max(left, Math.min(xOf(atUs) + 4, right - widthOf([text]))), y };
    });
  }
  const beyond = [...labelBeyond(1, highUs, top + rowHeight / 2), ...labelBeyond(-1, lowUs, bottom - rowHeight / 2)];

  /** The lines cross in every round. So that the names keep their order, it is that of the last period's median. */
  function rankOf({ pieces }: Curve): number {
    const piece = pieces.at(-1) ?? [];
    const last = piece.at(-1) as CurvePoint;
    const usualUs = median(piece.filter(({ atUs }) => atUs > last.atUs - limits.periodUs).map(({ us }) => us));
    return Math.max(last.us - limits.driftUs / 2, Math.min(last.us + limits.driftUs / 2, usualUs));
  }
  const ends = clocks.map((clock): LineEnd => {
    const last = clock.pieces.at(-1)?.at(-1) as CurvePoint;
    const y = Math.max(top, Math.min(bottom, yOf(last.us)));
    return { name: clock.name, x: xOf(last.atUs), y, rank: rankOf(clock) };
  });
  const namePlaces = placeNames(ends, top, bottom);
  const lines = clocks.map(({ id, name, hue, role, pieces }, i): ClockLine => {
    const end = ends[i] as LineEnd;
    return {
      id,
      name,
      hue,
      isDevice: role === 'device',
      pieces: pieces.map((piece) => cornersOf(piece.map(({ atUs, us }) => ({ x: xOf(atUs), y: yOf(us) })))),
      end,
      hasEnded: end.x < right - 1,
      nameAt: namePlaces.get(end),
    };
  });

  const tickUs = [5e6, 10e6, 20e6].find((us) => xOf(fromUs + us) - left >= 90) ?? 30e6;
  const timeTicks = Array.from({ length: Math.floor((toUs - fromUs) / tickUs) + 1 }, (_, i) => ({
    text: i === 0 ? 'now' : `${(i * tickUs) / 1e6}\u00a0s ago`,
    x: xOf(toUs - i * tickUs),
    y: height - rowHeight / 2 - 2,
  }));
  const offsetTicks = ticks.map(({ us, text }) => ({ text, x: left - 6, y: yOf(us) }));
  return { plot: { left, right, top, bottom }, xOf, range, offsetTicks, timeTicks, lines, marks, beyond };
}
