/**
 * Chooses the labels of the space-time diagram, and their positions. They are laid out for the whole view at once, in
 * order of importance. A label without a free position is omitted.
 */

import { messageNameOf } from '../../../../shared/core/message-names.ts';
import { type Box, createLabelPlacer, crosses } from '../../../../shared/diagrams/labels.ts';
import type { BarKind } from '../../data/history/lanes.ts';
import { type TimeSpan, type Viewport, xOf } from '../../data/playback/viewport.ts';
import type { Point } from '../network-graph/layout.ts';
import type { Arrow, FaultBand, Row, Scene, Span } from './scene.ts';

export interface Label extends Point {
  readonly text: string;
  /** The name of the colour. */
  readonly colour: string;
}

export interface LabelArea {
  readonly view: Viewport;
  readonly rows: readonly Row[];
  /** The height of all lanes, in pixels. */
  readonly height: number;
  /** Returns the width of a text, in pixels. */
  readonly measure: (text: string) => number;
}

/** With more arrows than this, no label could be matched with its arrow. */
const maxLabelledArrows = 120;
/** With more arrows than this, there is no free space between them. */
const maxAvoidedArrows = 300;
const gapPx = 6;
const labelHeight = 14;
/** The distance from a lane down to the middle of an arrow's label. The bars of the next lane are further down. */
const belowLanePx = 9;
/** This much of each end of a bar stays visible beside its label. */
const endPx = 6;

/** `texts` returns the alternatives, longest first. */
const barLabels: Readonly<
  Partial<Record<BarKind, { readonly texts: (label: string) => readonly string[]; readonly colour: string }>>
> = {
  leads: { texts: (term) => [`leader in ${term}`, term], colour: 'text' },
  lapsed: { texts: (label) => [label], colour: 'bad' },
  held: {
    texts: (token) => [...(token === '' ? [] : [`holds the lock, token ${token}`]), 'holds the lock'],
    colour: 'text',
  },
  wanted: { texts: () => ['wants the lock'], colour: 'text' },
  election: { texts: () => ['in an election'], colour: 'text' },
  stalled: { texts: () => ['paused'], colour: 'soft' },
};

export type LabelledScene = Pick<Scene, 'faults' | 'spans' | 'arrows'>;

/** A partition keeps its label while it is in view, and another fault only while its start is. */
export const isLabelled = ({ from, to, isPartition }: FaultBand): boolean => (isPartition ? to : from) > 0;

export function labelsOf(scene: LabelledScene, focus: TimeSpan | undefined, area: LabelArea): readonly Label[] {
  const { view, rows, height, measure } = area;
  const width = Math.min(view.width, xOf(view, focus?.toUs ?? Number.POSITIVE_INFINITY));
  const shown = scene.arrows.filter(({ from }) => from[0] < width);
  const arrows = shown.length <= maxLabelledArrows ? shown : [];
  const lines = shown.map(({ from: [x1, y1], to: [x2, y2] }) => ({ x1, y1, x2, y2 }));
  const place = createLabelPlacer(lines, width, height);
  const isInside = (box: Box): boolean =>
    box.x >= box.width / 2 && box.x <= width - box.width / 2 && box.y >= box.height / 2;
  const labels: Label[] = [];
  function add(label: Omit<Label, keyof Point>, candidates: readonly Point[], mayCoverArrows = false): boolean {
    const size = { width: measure(label.text) + gapPx, height: labelHeight };
    const [first, ...others] = candidates
      .map((point) => ({ ...point, ...size }))
      .filter((box) => isInside(box) && (mayCoverArrows || !lines.some((line) => crosses(line, box))));
    const box = first && place([first, ...others], true);
    if (box === undefined || box.isOmitted) return false;
    labels.push({ ...label, x: box.x, y: box.y });
    return true;
  }
  /** The positions of a text inside a time span, from left to right. */
  const within = (text: string, from: number, to: number, y: number): readonly Point[] => {
    const first = Math.max(0, from) + measure(text) / 2 + gapPx;
    const last = Math.min(width, to) - measure(text) / 2 - gapPx;
    return Array.from({ length: Math.max(0, Math.floor((last - first) / 20) + 1) }, (_, i) => ({
      x: first + 20 * i,
      y,
    }));
  };
  const after = (text: string, x: number, y: number): Point => ({ x: x + measure(text) / 2 + gapPx, y });
  const before = (text: string, x: number, y: number): Point => ({
    x: Math.min(width, x) - measure(text) / 2 - gapPx,
    y,
  });

  for (const { label: text, from } of scene.faults.filter(isLabelled))
    if (from < width) {
      const places = [after(text, Math.max(0, from), 7), before(text, from, 7), ...within(text, from, width, 7)];
      add({ text, colour: 'bad' }, places, true);
    }
  const spans = scene.spans.filter(({ from, to }) => from < width && to > 0);
  if (shown.length > maxAvoidedArrows) return labels;
  for (const span of spans)
    for (const [text, x] of changesOf(span, scene))
      if (x > 0 && x < width)
        add({ text, colour: 'text' }, [after(text, x, span.row.y - 10), before(text, x, span.row.y - 10)]);
  const hasRoomAboveBars = height / rows.length >= 36;
  const labelBar = ({ bar, row, from, to }: Span): void => {
    const style = barLabels[bar.kind];
    if (style === undefined) return;
    const y = row.y - (hasRoomAboveBars ? 19 : bar.kind === 'leads' ? 12 : 8);
    style
      .texts(bar.label)
      .some((text) => add({ text, colour: style.colour }, within(text, from + endPx, to - endPx, y)));
  };
  // A critical section is often shorter than a label, so no other label may cover its bar.
  const sections = spans.filter(({ bar }) => bar.kind === 'held' || bar.kind === 'lapsed');
  for (const span of sections) labelBar(span);
  for (const { row, from, to } of sections) {
    const left = Math.max(0, from);
    const right = Math.min(width, to);
    place([{ x: (left + right) / 2, y: row.y - 8, width: right - left, height: labelHeight }]);
  }
  const labelArrow = (arrow: Arrow): boolean => add(nameOf(arrow), beside(arrow, arrows, area));
  const unlabelled = labelEachKind(arrows, labelArrow);
  for (const span of spans) if (!sections.includes(span)) labelBar(span);
  for (const arrow of unlabelled) labelArrow(arrow);
  return labels;
}

/** Returns the changes that a bar's ends stand for, each with its x. */
function changesOf(
  { bar, row, from, to }: Span,
  { spans }: LabelledScene,
): readonly (readonly [text: string, x: number])[] {
  if (bar.kind === 'up')
    return [
      ...(bar.hasStart ? [['starts', from] as const] : []),
      // A pause has a bar with its own label.
      ...(bar.stateAfter === 'paused' || bar.isEndUnknown ? [] : [[bar.stateAfter ?? 'down', to] as const]),
    ];
  const continues = (kind: BarKind): boolean =>
    spans.some((other) => other.row === row && other.bar.kind === kind && other.from <= to && to < other.to);
  return bar.kind === 'leads' && to > from && continues('up') && !continues('leads') ? [['steps down', to]] : [];
}

/**
 * Labels one arrow of each kind of message first, so that a frequent kind cannot take all the space. Returns the other
 * arrows.
 */
function labelEachKind(arrows: readonly Arrow[], labelArrow: (arrow: Arrow) => boolean): readonly Arrow[] {
  const labelled = [...Map.groupBy(arrows, ({ message }) => message.kind).values()].map((ofKind) =>
    ofKind.find(labelArrow),
  );
  return arrows.filter((arrow) => !labelled.includes(arrow));
}

const nameOf = ({ message: { kind } }: Arrow): Omit<Label, keyof Point> => ({
  text: messageNameOf(kind),
  colour: 'text',
});
/** The other arrows are drawn shorter than the way to their receiver. */
const isComplete = ({ message: { outcome } }: Arrow): boolean => outcome === 'received' || outcome === 'unanswered';

/** Returns the x at which an arrow crosses `y`, or NaN if it does not. */
const crossingOf = ({ from, to }: Arrow, y: number): number =>
  y > from[1] === y > to[1] ? Number.NaN : from[0] + ((to[0] - from[0]) * (y - from[1])) / (to[1] - from[1]);

/**
 * The positions of a label to the right or the left of an arrow, just below each lane that the arrow leaves or crosses.
 * A position that is as near to an arrow of another kind would name the wrong arrow, and is left out.
 */
function beside(arrow: Arrow, arrows: readonly Arrow[], { rows, measure }: LabelArea): readonly Point[] {
  const { from, to, message } = arrow;
  if (!isComplete(arrow)) return [];
  const distance =
    measure(nameOf(arrow).text) / 2 + gapPx + belowLanePx * Math.abs((to[0] - from[0]) / (to[1] - from[1]));
  const others = arrows.filter((other) => other.message.kind !== message.kind);
  return rows
    .map((row) => row.y + belowLanePx)
    .sort((a, b) => Math.abs(a - from[1]) - Math.abs(b - from[1]))
    .flatMap((y) => [distance, -distance].map((by) => ({ x: crossingOf(arrow, y) + by, y })))
    .filter(
      ({ x, y }) => !Number.isNaN(x) && !others.some((other) => Math.abs(crossingOf(other, y) - x) <= distance + 1),
    );
}
