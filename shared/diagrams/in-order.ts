/**
 * Lays out a step diagram so that every node's events keep their order. Messages that crossed in the run also cross in
 * the picture.
 */
import { waitWidthOf } from './draw.ts';
import { textWidth } from './labels.ts';
import type { Layout, StepDiagram } from './types.ts';

const minColumnWidth = 26;
/** A node's step, the message that caused it and those that it sends are recorded within this time. */
export const sameStepUs = 1_000;
/** In multiples of the font size. */
const maxColumnWidth = 13.5;

/** One instant on one node. `causes` must lie to its left, such as the sends of the messages that arrive then. */
interface Point {
  readonly node: number;
  readonly atUs: number;
  readonly causes: Point[];
  column: number;
}

/**
 * The layout fills `width` if it can. It has only the parts up to `untilUs`, at the positions that they have in the
 * whole diagram.
 */
export function layOutInOrder(
  diagram: StepDiagram,
  width: number,
  fontSize: number,
  untilUs = Number.POSITIVE_INFINITY,
): Layout {
  const { lanes, arrows, marks, bars } = diagram;
  const points = new Map<string, Point>();
  const pointAt = (node: number, atUs: number): Point => {
    const point = points.get(`${node} ${atUs}`) ?? { node, atUs, causes: [], column: 0 };
    points.set(`${node} ${atUs}`, point);
    return point;
  };
  const waits = marks.filter(({ kind }) => kind === 'wait');
  // A wait ends before the step that its end causes, which has the same time.
  const pointOfMark = ({ node, atUs, kind }: StepDiagram['marks'][number]): Point =>
    pointAt(node, kind === 'wait' ? atUs - 0.5 : atUs);
  const endOf = ({ to, sentUs, endUs }: StepDiagram['arrows'][number]): Point =>
    pointAt(to, Math.max(endUs, sentUs + 0.25));
  for (const arrow of arrows) {
    const send = pointAt(arrow.from, arrow.sentUs);
    if (arrow.outcome !== 'late') endOf(arrow).causes.push(send);
  }
  marks.forEach(pointOfMark);
  const firstUs = Math.min(...[...points.values()].map(({ atUs }) => atUs));
  for (const bar of bars)
    for (const atUs of [bar.fromUs, bar.untilUs]) if (atUs !== undefined && atUs >= firstUs) pointAt(bar.node, atUs);
  // A wait that began during a critical section must not seem to begin at its end.
  const waitBars = bars.filter(({ kind, fromUs }) => kind === 'waits' && fromUs >= firstUs);
  for (const { node, untilUs: exitUs = 0 } of bars.filter(({ kind }) => kind === 'inside'))
    for (const wait of waitBars.filter(({ fromUs }) => fromUs < exitUs))
      pointAt(node, exitUs).causes.push(pointAt(wait.node, wait.fromUs));

  // A point shares the last column unless that column has one of its causes or an earlier point of its node. A wait or
  // a crash stands alone.
  const alone = new Set(marks.filter(({ kind }) => kind !== 'step').map(pointOfMark));
  // A message that leaves well after another node's step or request must not seem to leave at that instant.
  const sends = new Set(arrows.map(({ from, sentUs }) => pointAt(from, sentUs)));
  const steps = [...marks.map(pointOfMark), ...waitBars.map(({ node, fromUs }) => pointAt(node, fromUs))];
  const followsStep = (point: Point, column: number): boolean =>
    sends.has(point) && steps.some((step) => step.column === column && step.atUs < point.atUs - sameStepUs);
  const lastColumns = new Map<number, number>();
  let last = -1;
  let isClosed = true;
  for (const point of [...points.values()].toSorted((a, b) => a.atUs - b.atUs)) {
    const after = Math.max(lastColumns.get(point.node) ?? -1, ...point.causes.map(({ column }) => column));
    if (isClosed || after === last || alone.has(point) || followsStep(point, last)) last += 1;
    isClosed = alone.has(point);
    point.column = last;
    lastColumns.set(point.node, last);
  }

  const extraWidths = new Map(
    waits.map((wait) => [pointOfMark(wait).column, waitWidthOf(wait.text, fontSize) - minColumnWidth]),
  );
  const extraBefore = (column: number): number =>
    [...extraWidths].reduce(
      (sum, [other, extra]) => sum + (other < column ? extra : other === column ? extra / 2 : 0),
      0,
    );
  const columnWidth = Math.min(
    maxColumnWidth * fontSize,
    Math.max(
      minColumnWidth,
      (width - extraBefore(last + 1)) / (last + 2),
      ...marks.map(({ effect = '' }) => textWidth(effect, fontSize) + 4),
    ),
  );
  const xOf = ({ column }: Pick<Point, 'column'>): number => (column + 0.8) * columnWidth + extraBefore(column);
  const endX = Math.max(width, Math.floor(xOf({ column: last + 1 })));
  const shownEndX = Math.max(0, ...[...points.values()].filter(({ atUs }) => atUs <= untilUs).map(xOf)) + columnWidth;
  const barEndX = [...points.values()].some(({ atUs }) => atUs > untilUs) ? shownEndX : endX;
  const xAt = (node: number, atUs: number): number => (atUs < firstUs ? 0 : xOf(pointAt(node, atUs)));
  return {
    lanes,
    width: endX,
    arrows: arrows
      .filter(({ sentUs }) => sentUs <= untilUs)
      .map((arrow) => ({
        ...arrow,
        fromX: xAt(arrow.from, arrow.sentUs),
        toX: arrow.outcome === 'late' ? endX : xOf(endOf(arrow)),
      })),
    marks: marks.filter(({ atUs }) => atUs <= untilUs).map((mark) => ({ ...mark, x: xOf(pointOfMark(mark)) })),
    bars: bars
      .filter(({ fromUs }) => fromUs <= untilUs)
      .map((bar) => ({
        ...bar,
        fromX: xAt(bar.node, bar.fromUs),
        toX: bar.untilUs === undefined || bar.untilUs > untilUs ? barEndX : xAt(bar.node, bar.untilUs),
      })),
  };
}
