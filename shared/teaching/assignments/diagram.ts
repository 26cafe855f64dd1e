/**
 * The step diagram of a failing run, with the types of the user's messages. It ends at the violation. Lengths are in
 * pixels.
 */

import { formatElapsed } from '../../core/text/duration.ts';
import { printable, shortLabel } from '../../core/text/printable.ts';
import { drawFigure } from '../../diagrams/figure.ts';
import { textWidth } from '../../diagrams/labels.ts';
import type { Lane, Layout } from '../../diagrams/types.ts';
import { columnsOf } from './columns.ts';
import type { Failure, ShownRun } from './types.ts';

export const fontSize = 11;
const columnWidths = { min: 84, max: 140 };
const maxLabelLength = 16;
const barTexts = { down: '', leads: 'leader', inside: 'in the critical section' } as const;

export const lanesOf = ({ scenario }: ShownRun): readonly Lane[] =>
  scenario.nodes
    .filter(({ role }) => role === 'member')
    .map(({ id, name }, i) => ({ id, label: name, hue: (i % 12) + 1 }));

export const heightOf = (lanes: readonly Lane[]): number => 70 + 58 * (lanes.length - 1);

/** Lays out the last `maxColumns` columns. A diagram with few columns is stretched towards `width`. */
export function layOutFailure(failure: ShownRun, width: number, maxColumns: number): Layout {
  const { columns, marks, arrows, bars } = columnsOf(failure);
  const first = Math.max(0, columns.length - maxColumns);
  // A vector timestamp can be wider than a column.
  const stamps = failure.scenario.isLogical ? marks.filter(({ column }) => column >= first) : [];
  const columnWidth = Math.max(
    Math.min(columnWidths.max, Math.max(columnWidths.min, width / (columns.length - first + 1))),
    ...stamps.map(({ effect }) => textWidth(effect, fontSize) + 12),
  );
  const xOf = (column: number): number => (Math.min(column, columns.length) - first + 0.5) * columnWidth;
  const endX = xOf(columns.length);
  return {
    lanes: lanesOf(failure),
    width: Math.floor(endX + columnWidth / 2),
    arrows: arrows
      .filter(({ from, arrival }) => (typeof arrival === 'number' ? arrival : from.column) >= first)
      .map(({ from, to, message, arrival }) => ({
        from: from.node,
        to,
        fromX: xOf(from.column),
        toX: arrival === 'late' ? endX : arrival === 'lost' ? xOf(from.column + 0.7) : xOf(arrival),
        outcome: typeof arrival === 'number' ? 'received' : arrival,
        label: shortLabel(message.type, maxLabelLength),
        title: printable(`n${from.node} → n${to}: ${JSON.stringify(message)}`),
      })),
    marks: marks
      .filter(({ column }) => column >= first)
      .map(({ node, column, isCrash, cause, effect }) => ({
        node,
        x: xOf(column),
        kind: isCrash ? 'crash' : 'step',
        text: shortLabel(cause, maxLabelLength),
        effect,
      })),
    bars: bars
      .filter(({ to }) => to >= first)
      .map(({ kind, node, from, to }) => ({
        kind,
        node,
        fromX: Math.max(0, xOf(from)),
        toX: xOf(to) + (to === Infinity ? columnWidth / 2 : 0),
        text: barTexts[kind],
      })),
    times: [
      ...columns.slice(first).map((atUs, i) => ({ x: xOf(first + i), text: formatElapsed(atUs) })),
      { x: endX, text: formatElapsed(failure.at), isViolation: true },
    ],
  };
}

/** Explains dashed arrows only if the diagram has one. */
export const explainArrows = ({ arrows }: Layout): string =>
  `Time runs to the right, not to scale.${arrows.some(({ outcome }) => outcome !== 'received') ? ' A dashed arrow was not delivered.' : ''}`;

export const explainFailure = (layout: Layout): string => `${explainArrows(layout)} The vertical line is the failure.`;

/** With more columns, the texts would be too small on a screen that shows the whole file. */
const maxColumnsInFile = 20;

/** The diagram as an SVG file. */
export function failureDiagramSvg(failure: Failure): string {
  const layout = layOutFailure(failure, 900, maxColumnsInFile);
  return drawFigure(layout, { height: heightOf(layout.lanes), fontSize, legend: [{ text: explainFailure(layout) }] });
}
