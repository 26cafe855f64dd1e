/**
 * Draws messages on the canvas over the picture of the nodes. services/web/components/network-graph/flight.ts decides which messages
 * are visible, and where.
 */

import { messageNameOf } from '../../../../shared/core/message-names.ts';
import { type Box, createLabelPlacer, placesAround, upwards } from '../../../../shared/diagrams/labels.ts';
import type { Message } from '../../data/history/messages.ts';
import { colour } from '../../styles/colours.ts';
import { lineOf, type Shape, shapeOf } from '../../styles/message-style.ts';
import type { Flight } from './flight.ts';
import { type Layout, type Point, pointAlong, segmentBetween } from './layout.ts';

export interface DrawnMessage {
  readonly message: Message;
  readonly flight: Flight;
}

/** More messages than this at once are unreadable. */
export const maxDrawnMessages = 150;
/** Up to this many moving messages get labels at any speed. */
const maxLabelledMessages = 6;
/** The minimum distance from the centre of a message label to a node, in pixels. */
const labelClearance = 56;
/** The size of a node's label. */
const caption = { width: 84, height: 34 } as const;

/** Returns the rectangles that the nodes and their labels occupy. */
const nodeRects = ({ positions, radius }: Layout): readonly Box[] =>
  [...positions.values()].flatMap(({ x, y, outward }) => [
    { x, y, width: 2 * radius, height: 2 * radius },
    { x: x + outward.x * (radius + caption.width / 2), y: y + outward.y * (radius + caption.height / 2), ...caption },
  ]);

/** Returns a message's path between the edges of two nodes, and its current position on that path. */
export function messagePathOf(
  { positions, radius }: Layout,
  { message, flight }: DrawnMessage,
): { readonly from: Point; readonly to: Point; readonly at: Point } | undefined {
  const a = positions.get(message.from);
  const b = positions.get(message.to);
  if (a === undefined || b === undefined) return undefined;
  const [from, to] = segmentBetween(a, b, radius + 7);
  return { from, to, at: pointAlong(from, to, flight.progress) };
}

export function paintFlights(
  ctx: CanvasRenderingContext2D,
  layout: Layout,
  drawn: readonly DrawnMessage[],
  forceLabels: boolean,
): void {
  const size = Math.max(4, Math.min(8, layout.radius / 5));
  const ratio = ctx.getTransform().a;
  const place = createLabelPlacer([], ctx.canvas.width / ratio, ctx.canvas.height / ratio);
  for (const box of nodeRects(layout)) place([box]);
  const hasLabels = forceLabels || drawn.filter(({ flight }) => flight.is !== 'streak').length <= maxLabelledMessages;
  for (const item of drawn) {
    const path = messagePathOf(layout, item);
    if (path === undefined) continue;
    const { from, to, at } = path;
    // Keep the label away from the nodes, which would cover it.
    const edge = Math.min(0.5, labelClearance / Math.max(1, Math.hypot(to.x - from.x, to.y - from.y)));
    const labelPosition = pointAlong(from, to, Math.min(1 - edge, Math.max(edge, item.flight.progress)));
    const { message, flight } = item;
    ctx.globalAlpha = flight.opacity;
    const line = lineOf(message.kind);
    ctx.strokeStyle = ctx.fillStyle = colour(flight.is === 'lost' || flight.is === 'cut' ? 'bad' : line.colour);
    ctx.lineWidth = 1.5;
    switch (flight.is) {
      case 'streak':
        drawTaperedLine(ctx, from, to, size * 0.6 * line.width);
        break;
      case 'dot':
        shapes[shapeOf(message.kind)](ctx, at, size);
        place([{ ...at, width: 2 * size, height: 2 * size }]);
        if (hasLabels) drawLabel(ctx, messageNameOf(message.kind), labelPosition, size, place);
        break;
      case 'flying':
        drawDashedLine(ctx, from, at);
        drawRing(ctx, at, size);
        break;
      default:
        drawDashedLine(ctx, from, at);
        if (flight.is === 'unanswered') drawRing(ctx, at, size);
        else drawCross(ctx, at, size);
        if (forceLabels) drawLabel(ctx, `${messageNameOf(message.kind)} ${flight.is}`, labelPosition, size, place);
    }
  }
  ctx.globalAlpha = 1;
}

/** Draws a line that is thin at the sender and thick at the receiver. */
function drawTaperedLine(ctx: CanvasRenderingContext2D, from: Point, to: Point, thick: number): void {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  ctx.beginPath();
  ctx.moveTo(from.x, from.y);
  ctx.arc(to.x, to.y, thick / 2, angle + Math.PI / 2, angle - Math.PI / 2, true);
  ctx.fill();
}

type Draw = (ctx: CanvasRenderingContext2D, at: Point, size: number) => void;

function tracePolygon(
  ctx: CanvasRenderingContext2D,
  at: Point,
  corners: number,
  radiusOf: (i: number) => number,
): void {
  ctx.beginPath();
  for (let i = 0; i < corners; i += 1) {
    const angle = (2 * Math.PI * i) / corners;
    ctx.lineTo(at.x + radiusOf(i) * Math.sin(angle), at.y - radiusOf(i) * Math.cos(angle));
  }
  ctx.closePath();
}

const drawRing: Draw = (ctx, { x, y }, size) => {
  ctx.beginPath();
  ctx.arc(x, y, size * 0.85, 0, 2 * Math.PI);
  ctx.lineWidth = 2.5;
  ctx.stroke();
};

const drawCross: Draw = (ctx, { x, y }, size) => {
  ctx.lineWidth = 2.5;
  ctx.beginPath();
  ctx.moveTo(x - size, y - size);
  ctx.lineTo(x + size, y + size);
  ctx.moveTo(x + size, y - size);
  ctx.lineTo(x - size, y + size);
  ctx.stroke();
};

const shapes: Readonly<Record<Shape, Draw>> = {
  request: (ctx, { x, y }, size) => {
    ctx.beginPath();
    ctx.arc(x, y, size, 0, 2 * Math.PI);
    ctx.fill();
  },
  answer: drawRing,
  order: (ctx, at, size) => {
    tracePolygon(ctx, at, 4, () => size * 1.35);
    ctx.fill();
  },
  token: (ctx, at, size) => {
    tracePolygon(ctx, at, 10, (i) => (i % 2 === 0 ? size * 1.7 : size * 0.75));
    ctx.fill();
  },
};

function drawDashedLine(ctx: CanvasRenderingContext2D, from: Point, to: Point): void {
  ctx.setLineDash([4, 4]);
  ctx.beginPath();
  ctx.moveTo(from.x, from.y);
  ctx.lineTo(to.x, to.y);
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Draws a label beside the point, and above it if it can. Draws nothing if there is no free space. */
function drawLabel(
  ctx: CanvasRenderingContext2D,
  text: string,
  { x, y }: Point,
  size: number,
  place: ReturnType<typeof createLabelPlacer>,
): void {
  const height = Math.max(11, size * 2);
  ctx.font = `${height}px system-ui, sans-serif`;
  const { width } = ctx.measureText(text);
  const position = place(placesAround({ x, y }, { width, height }, upwards, [size + 4, size + 4 + height]), true);
  if (position.isOmitted) return;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.lineWidth = 4;
  ctx.strokeStyle = colour('ground');
  ctx.strokeText(text, position.x, position.y);
  ctx.fillStyle = colour('text');
  ctx.fillText(text, position.x, position.y);
}
