/** Draws a chart of the clocks as a whole SVG document, for the page and for a report. Lengths are in pixels. */

import { type Box, createLabelPlacer, crosses, textWidth } from '../../../diagrams/labels.ts';
import { type Attributes, element, escapeXml } from '../../../diagrams/markup.ts';
import { lightPalette } from '../../../diagrams/palette.ts';
import { niceStep } from '../../../diagrams/scale.ts';
import type { Palette } from '../../../diagrams/shapes.ts';
import { spreadOf } from '../../../runtime/clock-agreement.ts';
import { formatterFor } from '../../sentences/arithmetic.ts';
import { formatOffset, roundOffset } from '../../sentences/format.ts';
import type { ChartLabel, ChartLine, ChartPicture } from '../pictures.ts';

export interface ChartStyle {
  readonly width: number;
  readonly height: number;
  /** Default: the light theme. */
  readonly colour?: Palette;
  readonly maxMarkRows?: number;
}

export const fontSize = 13;
export const rowHeight = 16;
const minTickDistance = 22;
/** The labels of the marks take at most this many rows. A mark whose label has no place is only a tick, with a tooltip. */
const maxMarkRows = 4;
/** Clocks that agree are drawn as one line, so the axis covers at least this range, in microseconds. */
export const minRangeUs = 20_000;
const minDotsRangeUs = 100;
/** With more turns in a line, all lines are drawn thin. */
const maxTurns = 16;

export const widthOf = (texts: readonly string[]): number =>
  Math.max(0, ...texts.map((text) => textWidth(text, fontSize)));

/** In microseconds. */
function axisOf(
  { lines, dots = [], rangeUs = 0 }: ChartPicture,
  maxTicks: number,
): { low: number; high: number; ticks: readonly number[] } {
  const valuesUs = [
    ...lines.flatMap(({ points }) => points.flatMap(({ us }) => us ?? [])),
    ...dots.flatMap(({ us, boundUs }) => [us - boundUs, us + boundUs]),
  ];
  const lowest = valuesUs.reduce((a, b) => Math.min(a, b), valuesUs[0] ?? 0);
  const highest = valuesUs.reduce((a, b) => Math.max(a, b), lowest);
  const margin = Math.max(0, Math.max(rangeUs, dots.length > 0 ? minDotsRangeUs : minRangeUs) - (highest - lowest)) / 2;
  const low = lowest - margin;
  const high = highest + margin;
  const step = niceStep((high - low) / maxTicks);
  const first = Math.ceil(low / step);
  return {
    low,
    high,
    ticks: Array.from({ length: Math.floor(high / step) - first + 1 }, (_, i) => (first + i) * step),
  };
}

/** Moves sorted heights apart until each has a row of its own, and keeps them between `min` and `max`. */
export function spreadOut(ys: readonly number[], min: number, max: number): readonly number[] {
  const moved: number[] = [];
  for (const y of ys) moved.push(Math.max(y, (moved.at(-1) ?? min - rowHeight) + rowHeight));
  return moved.map((y, i) => Math.min(y, max - (moved.length - 1 - i) * rowHeight));
}

/** How often a line changes between rising and falling by more than a pixel. */
function countTurns(ys: readonly (number | null)[]): number {
  const known = ys.filter((y) => y !== null);
  const moves = known.map((y, i) => y - (known[i - 1] ?? y)).filter((move) => Math.abs(move) > 1);
  return moves.filter((move, i) => move * (moves[i - 1] ?? move) < 0).length;
}

export function drawChart(chart: ChartPicture, style: ChartStyle): string {
  const { width, height, colour = (name) => lightPalette[name] ?? 'none' } = style;
  const { title, lines, dots = [], marks, spread } = chart;
  const markRows = Math.max(1, Math.min(marks.length, style.maxMarkRows ?? maxMarkRows));
  const top = markRows * rowHeight + 12;
  const bottom = height - 26 - (chart.timeTitle === undefined ? 0 : rowHeight);
  const { low, high, ticks } = axisOf(chart, Math.max(5, Math.min(10, (bottom - top) / minTickDistance)));
  // Far from zero, three digits do not tell the ticks apart.
  const needsAllDigits = dots.length > 0 || ticks.some((us) => roundOffset(us) !== us);
  const exact = formatterFor(1, dots.length > 0 ? 'ms' : 's');
  const formatTick = (us: number): string => (us === 0 ? '0' : needsAllDigits ? exact.signed(us) : formatOffset(us));
  const isAtStart = chart.namesAt === 'start';
  const labelOf = ({ name, label = name }: ChartLine): string => (width < 500 ? name : label);
  const namesWidth = widthOf(lines.map(labelOf)) + 16;
  const ticksWidth = widthOf(ticks.map(formatTick)) + 8;
  const left = isAtStart ? namesWidth : ticksWidth;
  const right = width - (isAtStart ? ticksWidth : namesWidth);
  const xOf = (position: number): number => Math.round(10 * (left + position * (right - left))) / 10;
  const yOf = (us: number): number => Math.round(10 * (bottom - ((us - low) / (high - low)) * (bottom - top))) / 10;
  const drawText = (text: string, x: number, y: number, anchor: string, more?: Attributes): string =>
    element('text', { x, y: y + 4, 'text-anchor': anchor, fill: colour('soft'), ...more }, escapeXml(text));

  const place = createLabelPlacer([], width, height, true);
  /** Takes the first free one of some rows. A label may stand beside its position, or is left out. */
  function drawLabel({ position, text }: ChartLabel, ys: readonly number[], shifts = [0, 0.5, -0.5]): string {
    const size = { width: textWidth(text, fontSize) + 2, height: rowHeight };
    const at = (shift: number, y = 0) => ({ x: xOf(position) + shift * size.width, y, ...size });
    const box = place([at(0, ys[0]), ...ys.flatMap((y) => shifts.map((shift) => at(shift, y)))]);
    return box.isOmitted ? '' : drawText(text, box.x, box.y, 'middle');
  }
  const rowYs = Array.from({ length: markRows }, (_, i) => rowHeight / 2 + i * rowHeight);
  const titleWidth = textWidth(title, fontSize);
  const topLabels: Box[] = [place([{ x: 0, y: rowHeight / 2, width: titleWidth, height: rowHeight }])];

  /** A mark is a line that hangs from its label. The line crosses no label, and no later label covers it. */
  function drawMark({ position, text }: ChartLabel): string {
    const x = xOf(position);
    const size = { width: textWidth(text, fontSize) + 2, height: rowHeight };
    const inwards = position < 0.5 ? 0.5 : -0.5;
    const [first, ...others] = rowYs
      .filter((y) => topLabels.every((label) => !crosses({ x1: x, y1: y + rowHeight / 2, x2: x, y2: top }, label)))
      .flatMap((y) => [0, inwards, -inwards].map((shift) => ({ x: x + shift * (size.width + 10), y, ...size })));
    const box = first && place([first, ...others]);
    const isShown = box !== undefined && !box.isOmitted;
    const fromY = isShown ? box.y + rowHeight / 2 : top - 8;
    if (isShown) topLabels.push(box);
    if (fromY < top - 12) place([{ x, y: (fromY + top) / 2 + 1, width: 0, height: top - fromY }]);
    const line = { d: `M${x} ${fromY}V${isShown ? bottom : top - 2}`, stroke: colour('faint') };
    const tooltip = element('title', {}, escapeXml(text));
    return element('path', line, tooltip) + (isShown ? drawText(text, box.x, box.y, 'middle') : '');
  }

  // Thick lines would fill the teeth of many rounds.
  const lineWidth = lines.some(
    ({ points }) => countTurns(points.map(({ us }) => (us === null ? null : yOf(us)))) > maxTurns,
  )
    ? 1.2
    : 2.5;

  function drawLine({ hue, isDevice, points }: ChartLine): string {
    const corners = points.map(({ position, us }) => (us === null ? undefined : `${xOf(position)} ${yOf(us)}`));
    // A line begins with a dot, so that a single value is visible too.
    const d = corners.map((at, i) => (!at || at === corners[i - 1] ? '' : corners[i - 1] ? `L${at}` : `M${at}h0`));
    return element('path', {
      class: 'curve',
      d: d.join(''),
      stroke: colour(`hue-${hue}`),
      'stroke-width': isDevice ? lineWidth / 2 + 0.25 : lineWidth,
      ...(isDevice && { 'stroke-dasharray': '5 5' }),
    });
  }

  function drawSpread({ position, lowUs, highUs }: NonNullable<typeof spread>): string {
    const x = xOf(position);
    const d = `M${x - 5} ${yOf(highUs)}h10m-5 0V${yOf(lowUs)}m-5 0h10`;
    return element('path', { class: 'spread', d, stroke: colour('text'), 'stroke-width': 2 });
  }

  function drawDot({ position, us, boundUs }: (typeof dots)[number]): string {
    const x = xOf(position);
    const isMarked = marks.some((mark) => mark.position === position);
    const r = isMarked ? 5.5 : Math.max(1.5, Math.min(4, (right - left) / dots.length / 2));
    const bar = {
      d: `M${x} ${yOf(us - boundUs)}V${yOf(us + boundUs)}`,
      stroke: colour('faint'),
      'stroke-opacity': 0.5,
    };
    return element('path', bar) + element('circle', { cx: x, cy: yOf(us), r, fill: colour('text') });
  }

  // Each name stands near its end of its line. If not all fit, every second or third line gets one.
  const stride = Math.ceil((lines.length * rowHeight) / (bottom - top + 2 * rowHeight));
  const ends = lines
    .map((line) => ({ line, end: line.points.filter(({ us }) => us !== null).at(isAtStart ? 0 : -1) }))
    .map(({ line, end }) => ({ line, x: xOf(end?.position ?? 0), y: yOf(end?.us ?? low) }))
    .toSorted((a, b) => a.y - b.y)
    .filter((_, i) => i % stride === 0);
  const nameYs = spreadOut(
    ends.map(({ y }) => y),
    top - 4,
    bottom + rowHeight / 2,
  );
  const names = ends.map(({ line, x, y }, i) => {
    const edgeX = isAtStart ? left : right;
    const outwards = isAtStart ? -1 : 1;
    const nameY = nameYs[i] as number;
    place([{ x: edgeX + (outwards * (namesWidth + 12)) / 2, y: nameY, width: namesWidth - 12, height: rowHeight }]);
    const ink = colour(`hue-${line.hue}`);
    const font = { fill: ink, 'font-weight': line.isDevice ? 400 : 600, 'data-node': line.name };
    const d = `M${edgeX + 11 * outwards} ${nameY}L${edgeX} ${y}H${x}`;
    const text = drawText(labelOf(line), edgeX + 14 * outwards, nameY, isAtStart ? 'end' : 'start', font);
    return element('g', { class: 'name' }, text + element('path', { d, stroke: ink, 'stroke-dasharray': '1 2' }));
  });

  /** Lines that lie on each other look like one clock. Their label needs a free place below them. */
  function drawMergedLabel(): string {
    const text = 'all clocks';
    const points = lines.flatMap((line) => line.points);
    const endX = xOf(points.reduce((end, { position }) => Math.max(end, position), 0));
    const isBeside = ({ position }: (typeof points)[number]): boolean =>
      xOf(position) >= endX - textWidth(text, fontSize) - 8;
    const ys = points.filter(isBeside).flatMap(({ us }) => (us === null ? [] : yOf(us)));
    const y = Math.max(...ys) + rowHeight - 2;
    const running = lines.filter((line) => line.points.at(-1)?.us != null);
    const isMerged = isAtStart && running.length > 1 && spreadOf(ys) < 4 && y < bottom;
    return isMerged ? drawText(text, endX, y, 'end', { fill: colour('text') }) : '';
  }

  // The ticks of an axis that is to scale must stay in their places.
  const timeShifts = chart.timeTitle === undefined ? [0, 0.5, -0.5, -0.7] : [0];
  const content = [
    element('rect', { width, height, fill: colour('panel') }),
    drawText(title, 0, rowHeight / 2, 'start'),
    ...ticks.flatMap((us) => [
      element('path', { d: `M${left} ${yOf(us)}H${right}`, stroke: colour('grid') }),
      drawText(formatTick(us), isAtStart ? width : left - 6, yOf(us), 'end'),
    ]),
    ...chart.times.map((time) => drawLabel(time, [bottom + 18], timeShifts)),
    chart.timeTitle === undefined ? '' : drawText(chart.timeTitle, xOf(0.5), height - 8, 'middle'),
    // The outer marks get the upper rows, so that the labels of close marks form a staircase.
    ...marks.toSorted((a, b) => Math.abs(b.position - 0.5) - Math.abs(a.position - 0.5)).map(drawMark),
    ...dots.map(drawDot),
    ...lines.map(drawLine),
    spread === undefined ? '' : drawSpread(spread),
    drawMergedLabel(),
    ...names,
  ];
  const about = {
    role: 'img',
    'aria-label': `${dots.length > 0 ? 'The' : 'Each clock’s'} ${title}: ${lines.map(labelOf).join(', ')}`,
  };
  const look = {
    fill: 'none',
    'font-family': 'system-ui, sans-serif',
    'font-size': fontSize,
    'stroke-linecap': 'round',
    'stroke-linejoin': 'round',
  };
  const root = { xmlns: 'http://www.w3.org/2000/svg', viewBox: `0 0 ${width} ${height}`, ...about, ...look };
  return element('svg', root, `\n${content.join('\n')}\n`);
}
