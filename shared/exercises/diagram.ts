/**
 * Draws the space-time diagram of a report as SVG. It has the width of a printed page, names its messages, and can be
 * read in black and white. As in the web UI, an arrow has its sender's colour, and is dashed only if it did not arrive.
 * Lengths are in pixels.
 */
import { type Attributes, element, escapeXml } from '../exports/markup.ts';
import { lightPalette } from '../exports/palette.ts';
import type { NodeId } from '../protocol.ts';
import { messageName } from './format.ts';
import { fontSize, Labels, type Position, textWidth } from './labels.ts';
import { type Span, type TimeAxis, timeAxisOf } from './time-axis.ts';
import type { Diagram, Lane, Mark, Message } from './types.ts';

const width = 720;
const rightMargin = 28;
const laneHeights = { min: 17, max: 56, total: 310 };
const minTickDistance = 34;
const hueCount = 12;
const [ink, faint, shade] = ['#1b2330', '#6b7480', '#eceef1'];

/** The arrowhead of each kind of message, in the order in which the kinds first appear. Its tip is at the origin. */
const heads: readonly Attributes[] = [
  'M0 0l-8 -3.2v6.4z',
  'M0 0l-5 -3.2l-5 3.2l5 3.2z',
  'M0 0a3 3 0 1 0 0 .01z',
].flatMap((d) => [{ d }, { d, fill: 'white' }]);

interface Arrow extends Span {
  readonly message: Message;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly isDelivered: boolean;
}

/** The arrow of a message to a crashed node ends when the sender learns that the message cannot be delivered. */
const arrowsOf = ({ events }: Diagram): readonly Arrow[] =>
  events.flatMap((event, i): readonly Arrow[] => {
    const { node, trueUs } = event;
    if (event.kind === 'message.received')
      return [
        {
          message: event.message,
          from: event.from,
          to: node,
          fromUs: trueUs - event.delayUs,
          untilUs: trueUs,
          isDelivered: true,
        },
      ];
    if (event.kind !== 'message.unanswered') return [];
    const { to, message } = event;
    const sent = events.findLast(
      (e, j) => j < i && e.kind === 'message.sent' && e.node === node && e.to === to && e.message.kind === message.kind,
    );
    return [{ message, from: node, to, fromUs: sent?.trueUs ?? trueUs, untilUs: trueUs, isDelivered: false }];
  });

const text = (x: number, y: number, content: string, more: Attributes = {}): string =>
  element('text', { x, y, ...more }, escapeXml(content));
const cross = (x: number, y: number): string =>
  element('path', {
    d: `M${(x - 4).toFixed(1)} ${(y - 4).toFixed(1)}l8 8m0 -8l-8 8`,
    stroke: ink,
    'stroke-width': 1.4,
  });
const laneLabel = ({ name, note, isDown }: Lane): string =>
  isDown === true ? `${name} (crashed)` : note === undefined ? name : `${name} (${note})`;

export function drawDiagram(diagram: Diagram): string {
  const { lanes, marks, labelOf } = diagram;
  const arrows = arrowsOf(diagram);
  const kinds = [...new Set(arrows.filter(({ isDelivered }) => isDelivered).map(({ message }) => message.kind))];
  const left = Math.max(...lanes.map((lane) => textWidth(laneLabel(lane)))) + 14;
  const plotLeft = left + 14;
  const instants = marks
    .flatMap(({ fromUs, untilUs = fromUs }) => [fromUs, untilUs])
    .map((us) => ({ fromUs: us, untilUs: us }));
  const axis = timeAxisOf([...arrows, ...instants], width - plotLeft - rightMargin);
  const xOf = (atUs: number): number => plotLeft + axis.xOf(atUs);
  const laneHeight = Math.max(laneHeights.min, Math.min(laneHeights.max, laneHeights.total / lanes.length));
  const yOf = (id: NodeId): number => 26 + laneHeight * lanes.findIndex((lane) => lane.id === id);
  const bottom = 26 + laneHeight * (lanes.length - 1) + 24;
  const colourOf = (id: NodeId): string =>
    lightPalette[`hue-${(lanes.filter((lane) => lane.id < id).length % hueCount) + 1}`] ?? ink;
  const labels = new Labels(left, width - 2);
  const endsOf = ({ from, to, fromUs, untilUs }: Arrow) => ({
    x1: xOf(fromUs),
    y1: yOf(from),
    x2: xOf(untilUs),
    y2: yOf(to),
  });

  function drawLane(lane: Lane): string {
    const y = yOf(lane.id);
    const style = lane.isDown === true ? { stroke: faint, 'stroke-dasharray': '2 5' } : { stroke: ink };
    return (
      element('line', { x1: left, y1: y, x2: width - 4, y2: y, ...style }) +
      text(left - 8, y + 4, laneLabel(lane), { 'text-anchor': 'end', fill: colourOf(lane.id) })
    );
  }

  /** The position at which each label last appeared. A label is not repeated close by. */
  const labelled = new Map<string, number>();
  function labelArrow(arrow: Arrow): string {
    const { x1, y1, x2, y2 } = endsOf(arrow);
    const label = labelOf?.(arrow.message, arrow.from) ?? messageName(arrow.message.kind);
    if (x1 - (labelled.get(label) ?? Number.NEGATIVE_INFINITY) < width / 3) return '';
    // A label lies between two lanes (the horizontal lines of the nodes). It is placed near the end of its arrow where
    // fewer other arrows meet.
    const crossed = Math.max(1, Math.round(Math.abs(y2 - y1) / laneHeight));
    const leaving = arrows.filter(({ from, fromUs }) => from === arrow.from && Math.abs(xOf(fromUs) - x1) < 4).length;
    const arriving = arrows.filter(({ to, untilUs }) => to === arrow.to && Math.abs(xOf(untilUs) - x2) < 4).length;
    const positions = Array.from({ length: crossed }, (_, i): Position => {
      const share = (leaving > arriving || (leaving === arriving && y2 > y1) ? crossed - i - 0.5 : i + 0.5) / crossed;
      return [x1 + share * (x2 - x1), y1 + share * (y2 - y1)];
    });
    const markup = labels.place(label, positions, { fill: colourOf(arrow.from) });
    if (markup !== '') labelled.set(label, x1);
    return markup;
  }

  function drawMark({ node, fromUs, untilUs }: Mark): string {
    const [x, y] = [xOf(fromUs), yOf(node)];
    return untilUs === undefined
      ? element('circle', { cx: x, cy: y, r: 3.5, fill: ink })
      : element('rect', { x, y: y - 4, width: Math.max(2, xOf(untilUs) - x), height: 8, fill: ink });
  }

  /** A mark is a dot or a bar on a node's lane. Its label goes on the side of the lane that has fewer arrows. */
  function labelMark({ node, text: label, fromUs, untilUs = fromUs }: Mark): string {
    const [x, y] = [(xOf(fromUs) + xOf(untilUs)) / 2, yOf(node)];
    const otherEnds = arrows.flatMap((arrow) => {
      if (arrow.from === node && Math.abs(xOf(arrow.fromUs) - x) < minTickDistance) return [arrow.to];
      return arrow.to === node && Math.abs(xOf(arrow.untilUs) - x) < minTickDistance ? [arrow.from] : [];
    });
    const sides = otherEnds.filter((id) => yOf(id) < y).length > otherEnds.length / 2 ? [13, -13] : [-13, 13];
    const positions = sides.map((distance): Position => [x, y + distance]);
    return labels.place(label, positions, { 'font-weight': 600 });
  }

  const legend = drawLegend(kinds, arrows, axis, bottom + 54);
  const content = [
    ...axis.gaps.map(({ fromUs, untilUs }) =>
      element('rect', { x: xOf(fromUs), y: 4, width: xOf(untilUs) - xOf(fromUs), height: bottom - 4, fill: shade }),
    ),
    ...drawTicks([...arrows, ...instants], xOf, bottom),
    text(left - 8, bottom + 18, 'ms', { 'text-anchor': 'end', fill: faint }),
    ...lanes.map(drawLane),
    ...arrows.map((arrow) =>
      drawArrow(endsOf(arrow), colourOf(arrow.from), arrow.isDelivered ? kinds.indexOf(arrow.message.kind) : undefined),
    ),
    ...marks.map(drawMark),
    ...marks.map(labelMark),
    ...arrows.filter(({ isDelivered }) => isDelivered).map(labelArrow),
    ...legend.markup,
  ];
  const root = {
    xmlns: 'http://www.w3.org/2000/svg',
    viewBox: `0 0 ${width} ${Math.ceil(legend.bottom)}`,
    role: 'img',
  };
  const style = { fill: ink, 'font-family': 'system-ui, sans-serif', 'font-size': fontSize };
  return element(
    'svg',
    { ...root, 'aria-label': 'Space-time diagram of the run', ...style },
    `\n${content.filter(Boolean).join('\n')}\n`,
  );
}

/** `kindIndex` selects the head. Without one, the message was not delivered. */
function drawArrow(
  ends: Readonly<Record<'x1' | 'y1' | 'x2' | 'y2', number>>,
  colour: string,
  kindIndex: number | undefined,
): string {
  const { x1, y1, x2, y2 } = ends;
  const style = { stroke: colour, 'stroke-width': 1.3 };
  if (kindIndex === undefined) return element('line', { ...ends, ...style, 'stroke-dasharray': '4 3' }) + cross(x2, y2);
  const [dx, dy] = [x2 - x1, y2 - y1];
  const length = Math.sqrt(dx * dx + dy * dy) || 1;
  const transform = `matrix(${[dx / length, dy / length, -dy / length, dx / length, x2, y2].map((n) => +n.toFixed(3)).join(' ')})`;
  return (
    element('line', { ...ends, ...style }) +
    element('path', { fill: colour, stroke: colour, ...heads[kindIndex % heads.length], transform })
  );
}

/** Ticks are at the times of events, in milliseconds since the first. */
function drawTicks(spans: readonly Span[], xOf: (atUs: number) => number, y: number): readonly string[] {
  const times = [...new Set(spans.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]))].toSorted((a, b) => a - b);
  const ticks = [element('line', { x1: xOf(times[0] ?? 0), y1: y, x2: width - 4, y2: y, stroke: faint })];
  let lastX = Number.NEGATIVE_INFINITY;
  for (const atUs of times) {
    const x = xOf(atUs);
    if (x - lastX < minTickDistance) continue;
    lastX = x;
    const label = `${Math.round((atUs - (times[0] ?? 0)) / 1_000)}`;
    ticks.push(
      element('line', { x1: x, y1: y, x2: x, y2: y + 5, stroke: faint }),
      text(x, y + 18, label, { 'text-anchor': 'middle', fill: faint }),
    );
  }
  return ticks;
}

function drawLegend(kinds: readonly string[], arrows: readonly Arrow[], { gaps }: TimeAxis, top: number) {
  const line = (x: number, y: number, kindIndex?: number): string =>
    drawArrow({ x1: x, y1: y - 4, x2: x + 32, y2: y - 4 }, ink, kindIndex);
  const undelivered = arrows.filter(({ isDelivered }) => !isDelivered).length;
  const entries: readonly { readonly label: string; readonly draw: (x: number, y: number) => string }[] = [
    ...kinds.map((kind, i) => ({
      label: `${messageName(kind)} (${arrows.filter(({ message, isDelivered }) => isDelivered && message.kind === kind).length})`,
      draw: (x: number, y: number) => line(x, y, i),
    })),
    ...(undelivered === 0
      ? []
      : [
          {
            label: `not delivered (${undelivered})`,
            draw: line,
          },
        ]),
    ...(gaps.length === 0
      ? []
      : [
          {
            label: 'time is shortened',
            draw: (x: number, y: number) => element('rect', { x, y: y - 11, width: 34, height: 14, fill: shade }),
          },
        ]),
  ];
  let [x, y] = [4, top - 10];
  const markup = entries.map(({ label, draw }) => {
    const entryWidth = 56 + textWidth(label);
    if (x + entryWidth > width) [x, y] = [4, y + 20];
    x += entryWidth;
    return draw(x - entryWidth, y) + text(x - entryWidth + 41, y, label);
  });
  return { markup, bottom: y + 8 };
}
