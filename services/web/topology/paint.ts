/** Draws messages on the stage's canvas. Where they are, and whether there are any, is decided elsewhere (`flight.ts`). */

import type { Message } from '../history/messages.ts';
import { colour } from '../styles/colours.ts';
import { familyOf, type Shape, shapeOf } from '../styles/message-style.ts';
import type { Flight } from './flight.ts';
import { along, between, type Layout, type Point } from './layout.ts';

export interface Drawn {
  readonly message: Message;
  readonly flight: Flight;
}

/** More than this many at once tell nobody anything. */
export const most = 150;
/** The names of so few can be read while they move. */
const fewest = 6;
/** How far the middle of a name is from a face, in pixels. */
const nameFromRim = 56;
/** What is written beneath a face. */
const caption = { width: 84, height: 34 } as const;

/** Where something is written already, by its middle. */
interface Taken extends Point {
  readonly width: number;
  readonly height: number;
}

/** Faces, and what stands beneath them. */
const written = ({ places, radius }: Layout): Taken[] =>
  [...places.values()].flatMap(({ x, y }) => [
    { x, y, width: 2 * radius, height: 2 * radius },
    { x, y: y + radius + caption.height / 2, ...caption },
  ]);

/** The way of a message from rim to rim, and where on it it is drawn. */
export function wayOf(
  { places, radius }: Layout,
  { message, flight }: Drawn,
): { readonly from: Point; readonly to: Point; readonly at: Point } | undefined {
  const [a, b] = [places.get(message.from), places.get(message.to)];
  if (a === undefined || b === undefined) return undefined;
  const [from, to] = between(a, b, radius + 7);
  return { from, to, at: along(from, to, flight.part) };
}

export function paintFlights(ctx: CanvasRenderingContext2D, layout: Layout, drawn: readonly Drawn[], isNamed: boolean): void {
  const size = Math.max(4, Math.min(8, layout.radius / 6));
  const taken = written(layout);
  const names = isNamed || drawn.filter(({ flight }) => flight.is !== 'streak').length <= fewest;
  for (const one of drawn) {
    const way = wayOf(layout, one);
    if (way === undefined) continue;
    const { from, to, at } = way;
    // Faces cover what is written on them.
    const edge = Math.min(0.5, nameFromRim / Math.max(1, Math.hypot(to.x - from.x, to.y - from.y)));
    const named = along(from, to, Math.min(1 - edge, Math.max(edge, one.flight.part)));
    const { message, flight } = one;
    ctx.globalAlpha = flight.strength;
    ctx.strokeStyle = ctx.fillStyle = colour(familyOf(message.kind));
    ctx.lineWidth = 1.5;
    switch (flight.is) {
      case 'streak':
        taper(ctx, from, to, size * 0.75);
        break;
      case 'dot':
        shapes[shapeOf(message.kind)](ctx, at, size);
        taken.push({ ...at, width: 2 * size, height: 2 * size });
        if (names) label(ctx, message.kind, named, size, taken);
        break;
      case 'flying':
        dashed(ctx, from, at);
        ring(ctx, at, size);
        break;
      default:
        dashed(ctx, from, at);
        if (flight.is === 'unanswered') ring(ctx, at, size);
        else cross(ctx, at, size);
        if (isNamed) label(ctx, `${message.kind} ${flight.is}`, named, size, taken);
    }
  }
  ctx.globalAlpha = 1;
}

/** Thin where it was sent and thick where it arrived. */
function taper(ctx: CanvasRenderingContext2D, from: Point, to: Point, thick: number): void {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  ctx.beginPath();
  ctx.moveTo(from.x, from.y);
  ctx.arc(to.x, to.y, thick / 2, angle + Math.PI / 2, angle - Math.PI / 2, true);
  ctx.fill();
}

type Draw = (ctx: CanvasRenderingContext2D, at: Point, size: number) => void;

function polygon(ctx: CanvasRenderingContext2D, at: Point, corners: number, radiusOf: (i: number) => number): void {
  ctx.beginPath();
  for (let i = 0; i < corners; i += 1) {
    const angle = (2 * Math.PI * i) / corners;
    ctx.lineTo(at.x + radiusOf(i) * Math.sin(angle), at.y - radiusOf(i) * Math.cos(angle));
  }
  ctx.closePath();
}

const ring: Draw = (ctx, { x, y }, size) => {
  ctx.beginPath();
  ctx.arc(x, y, size * 0.85, 0, 2 * Math.PI);
  ctx.lineWidth = 2.5;
  ctx.stroke();
};

const cross: Draw = (ctx, { x, y }, size) => {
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
  answer: ring,
  order: (ctx, at, size) => {
    polygon(ctx, at, 4, () => size * 1.35);
    ctx.fill();
  },
  token: (ctx, at, size) => {
    polygon(ctx, at, 10, (i) => (i % 2 === 0 ? size * 1.7 : size * 0.75));
    ctx.fill();
  },
};

function dashed(ctx: CanvasRenderingContext2D, from: Point, to: Point): void {
  ctx.setLineDash([4, 4]);
  ctx.beginPath();
  ctx.moveTo(from.x, from.y);
  ctx.lineTo(to.x, to.y);
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Above its place, or beneath it where something is written there already; left out where there is no room at all. */
function label(ctx: CanvasRenderingContext2D, text: string, { x, y }: Point, size: number, taken: Taken[]): void {
  const height = Math.max(11, size * 2);
  ctx.font = `${height}px system-ui, sans-serif`;
  const { width } = ctx.measureText(text);
  const isFree = (at: Point): boolean =>
    taken.every((other) => Math.abs(other.x - at.x) * 2 >= other.width + width || Math.abs(other.y - at.y) * 2 >= other.height + height);
  const place = [-1, 1, -2, 2].map((side) => ({ x, y: y + side * (size + height * 0.75) })).find(isFree);
  if (place === undefined) return;
  taken.push({ ...place, width, height });
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.lineWidth = 4;
  ctx.strokeStyle = colour('ground');
  ctx.strokeText(text, place.x, place.y);
  ctx.fillText(text, place.x, place.y);
}
