/**
 * The space-time diagram of a report. It has the width of a printed page, and each kind of message has its own
 * arrowhead, so that it can be read in black and white. Lengths are in pixels.
 */

import { messageNameOf } from '../../core/message-names.ts';
import { namesWidthOf } from '../../diagrams/draw.ts';
import { drawFigure, type LegendEntry, type Tick } from '../../diagrams/figure.ts';
import { layOutInGroups, stepsFor } from '../../diagrams/in-groups.ts';
import { layOutInOrder } from '../../diagrams/in-order.ts';
import { textWidth } from '../../diagrams/labels.ts';
import { outcomeIn } from '../../diagrams/outcomes.ts';
import type { Palette } from '../../diagrams/shapes.ts';
import { type Span, timeAxisOf } from '../../diagrams/time-axis.ts';
import type { Bar, Lane, Layout, Mark, StepDiagram } from '../../diagrams/types.ts';
import { drawSkewChart } from './skew-chart.ts';
import type { AnyDiagram, Diagram } from './types.ts';

const pageWidth = 696;
const fontSize = 12;

/** Up to this many lanes each get `roomyLaneHeight`. */
const maxRoomyLanes = 12;
/** The height for the text of a mark and the label of an arrow. */
const roomyLaneHeight = 50;

const heightOf = ({ length }: readonly unknown[]): number =>
  46 + (length - 1) * Math.max(17, Math.min(56, 310 / length));

/** Draws the steps in their order, without a time axis. The figure is wider than the page if its labels need that. */
function drawSteps(diagram: StepDiagram, colour: Palette | undefined): string {
  const layout = layOutInOrder(diagram, pageWidth - namesWidthOf(diagram.lanes, fontSize), fontSize);
  return drawFigure(layout, { height: heightOf(diagram.lanes), fontSize, legend: [], colour });
}

/** The arrow of a message to a crashed node ends when the sender learns that the message cannot be delivered. */
const arrowsOf = ({ events }: Diagram) =>
  events.flatMap((event, i) =>
    (event.kind === 'message.dropped' ? [] : outcomeIn(event)).map((arrow) => {
      const { message, from, to, outcome } = arrow;
      const label = messageNameOf(message.kind);
      if (outcome === 'received') return { ...arrow, label, outcome };
      const sent = events.findLast(
        (e, j) =>
          j < i && e.kind === 'message.sent' && e.node === from && e.to === to && e.message.kind === message.kind,
      );
      return { ...arrow, label, outcome: 'lost' as const, sentUs: sent?.trueUs ?? arrow.endUs };
    }),
  );

const downBarsOf = ({ lanes }: Diagram): readonly Bar[] =>
  lanes.flatMap(({ id, isDown, crashesUs, recoversUs }) =>
    isDown || crashesUs !== undefined
      ? { node: id, kind: 'down', fromUs: crashesUs ?? Number.NEGATIVE_INFINITY, untilUs: recoversUs }
      : [],
  );

function toStepDiagram(diagram: Diagram, lanes: readonly Lane[]): StepDiagram {
  const marksAt = (node: number, atUs: number | undefined, kind: Mark['kind'], text: string): readonly Mark[] =>
    atUs === undefined ? [] : [{ node, atUs, kind, text }];
  const arrows = arrowsOf(diagram);
  /** Without a time axis, a timeout needs a mark: the node has sent a message before, and nothing reaches it now. */
  const hasWaited = (node: number, atUs: number): boolean =>
    arrows.some(({ from, sentUs }) => from === node && sentUs < atUs) &&
    !arrows.some(({ from, to, endUs, outcome }) => (outcome === 'lost' ? from : to) === node && endUs === atUs);
  return {
    lanes,
    arrows,
    marks: [
      ...diagram.lanes.flatMap(({ id, crashesUs, recoversUs }) => [
        ...marksAt(id, crashesUs, 'crash', 'crashes'),
        ...marksAt(id, recoversUs, 'step', 'recovers'),
      ]),
      ...diagram.marks.flatMap(({ node, fromUs, text }) => [
        ...(hasWaited(node, fromUs) ? marksAt(node, fromUs, 'wait', 'waits') : []),
        ...marksAt(node, fromUs, 'step', text),
      ]),
    ],
    bars: downBarsOf(diagram),
  };
}

/** Fewer arrows are easy to follow on a time axis. */
const minGroupedArrows = 16;
/** More arrows cannot be told apart in any layout, and groups take long. */
const maxGroupedArrows = 300;

/** The page shrinks the figure by a tenth. In return, the groups of the lab sheet's elections need not cross. */
const extraGroupWidth = 80;
/** Headings in two rows need this much more at the edges. */
const edgeWidth = 40;

/** Draws one group of messages after another, as the Overview does. Returns `undefined` if that does not help. */
function drawGroups(diagram: StepDiagram, width: number, colour: Palette | undefined): string | undefined {
  const { lanes, arrows } = diagram;
  if (arrows.length < minGroupedArrows || arrows.length > maxGroupedArrows) return undefined;
  const layout = layOutInGroups(diagram, stepsFor(diagram, width, fontSize), width, fontSize);
  if (layout.width > width) return undefined;
  const delivered = arrows.filter(({ outcome }) => outcome === 'received');
  const legend: LegendEntry[] = [...Map.groupBy(delivered, ({ label }) => label)].map(([label, { length }]) => ({
    text: `${label} (${length})`,
  }));
  const lost = arrows.length - delivered.length;
  if (lost > 0) legend.push({ text: `not delivered (${lost})`, sample: { outcome: 'lost' } });
  return drawFigure(layout, { height: heightOf(lanes) + 2 * fontSize, fontSize, legend, colour });
}

/** The colours are those of the light theme, unless `colour` gives others. */
export function drawDiagram(diagram: AnyDiagram, colour?: Palette): string {
  if (diagram.kind === 'skew') return drawSkewChart(diagram, colour);
  if (diagram.kind === 'steps') return drawSteps(diagram, colour);
  const { marks, labelOf, hidesTimeAxis, showsEveryLabel = false } = diagram;
  const lanes = diagram.lanes.map(({ id, name, note, isDown, recoversUs }) => ({
    id,
    label: isDown && recoversUs === undefined ? `${name} (crashed)` : note === undefined ? name : `${name} (${note})`,
    hue: (diagram.lanes.filter((lane) => lane.id < id).length % 12) + 1,
  }));
  const width = pageWidth - namesWidthOf(lanes, fontSize);
  const drawWider = (by: number): string | undefined => drawGroups(toStepDiagram(diagram, lanes), width + by, colour);
  const grouped = diagram.prefersGroups
    ? (drawWider(extraGroupWidth) ?? drawWider(extraGroupWidth + edgeWidth))
    : undefined;
  if (grouped !== undefined) return grouped;
  const arrows = arrowsOf(diagram);
  const instants = marks.flatMap(({ fromUs, untilUs = fromUs }) => [fromUs, untilUs]);
  const spans = [
    ...arrows.map(({ sentUs, endUs }) => ({ fromUs: sentUs, untilUs: endUs })),
    ...instants.map((us) => ({ fromUs: us, untilUs: us })),
  ];
  const axis = timeAxisOf(spans, width - 42);
  const xOf = (atUs: number): number => 14 + axis.xOf(atUs);
  const extentOf = ({ fromUs, untilUs }: Span) => ({ fromX: xOf(fromUs), toX: xOf(untilUs) });
  const delivered = arrows.flatMap(({ message, outcome }) => (outcome === 'lost' ? [] : [message.kind]));
  const kinds = [...new Set(delivered)];
  const layout: Layout = {
    lanes,
    width,
    isDense: true,
    repeatsLabels: showsEveryLabel,
    arrows: arrows.map(({ message, from, to, outcome, label, sentUs, endUs }) => ({
      from,
      to,
      ...extentOf({ fromUs: sentUs, untilUs: endUs }),
      outcome,
      head: kinds.indexOf(message.kind),
      label: outcome === 'lost' ? '' : (labelOf?.(message, from, to) ?? label),
    })),
    marks: marks.flatMap(({ node, text, fromUs, untilUs }) =>
      untilUs === undefined ? [{ node, text, kind: 'step' as const, x: xOf(fromUs) }] : [],
    ),
    bars: [
      ...downBarsOf(diagram).map(({ node, kind, fromUs, untilUs }) => ({
        node,
        kind,
        fromX: Number.isFinite(fromUs) ? xOf(fromUs) : 0,
        toX: untilUs === undefined ? width : xOf(untilUs),
      })),
      ...marks.flatMap(({ node, text, fromUs, untilUs }) => {
        const fromX = xOf(fromUs);
        if (untilUs === undefined) return [];
        return [{ node, text, kind: 'inside' as const, fromX, toX: Math.max(fromX + 2, xOf(untilUs)) }];
      }),
    ],
  };
  const legend: LegendEntry[] = kinds.map((kind, head) => ({
    text: `${messageNameOf(kind)} (${delivered.filter((other) => other === kind).length})`,
    sample: { outcome: 'received', head },
  }));
  const lost = arrows.length - delivered.length;
  if (lost > 0) legend.push({ text: `not delivered (${lost})`, sample: { outcome: 'lost' } });
  if (axis.gaps.length > 0) legend.push({ text: 'shaded: time is shortened' });
  return drawFigure(layout, {
    height:
      showsEveryLabel && lanes.length <= maxRoomyLanes
        ? Math.max(heightOf(lanes), roomyLaneHeight * lanes.length)
        : heightOf(lanes),
    fontSize,
    legend,
    colour,
    ticks: hidesTimeAxis ? [] : ticksOf(spans, xOf),
    shortened: axis.gaps.map(extentOf),
  });
}

/** Ticks are at the times of events, in milliseconds since the first. A run of under 10 ms needs decimals. */
function ticksOf(spans: readonly Span[], xOf: (atUs: number) => number): readonly Tick[] {
  const times = spans.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]).toSorted((a, b) => a - b);
  const unitUs = (times.at(-1) ?? 0) - (times[0] ?? 0) < 10_000 ? 1 : 1_000;
  const ticks: Tick[] = [];
  for (const atUs of times) {
    const last = ticks.at(-1);
    const x = xOf(atUs);
    const text = last === undefined ? '0 ms' : `${(Math.round((atUs - (times[0] ?? 0)) / unitUs) * unitUs) / 1_000}`;
    if (last === undefined || x - last.x > textWidth(last.text + text, fontSize) / 2 + 4) ticks.push({ x, text });
  }
  return ticks;
}
