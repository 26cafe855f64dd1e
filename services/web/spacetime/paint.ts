/** Draws a scene on a canvas. What is drawn, and where, is decided elsewhere (`scene.ts`). */
import { colour } from '../styles/colours.ts';
import { families, familyOf } from '../styles/message-style.ts';
import type { Mark } from './axis.ts';
import { columnWidth, densityOf, type Heap } from './density.ts';
import type { LogicalScene } from './logical.ts';
import { type Arrow, type Row, type Scene, type Second, type Span, type Spell, widestLabel } from './scene.ts';

/** More arrows than this have no heads, which nobody could tell apart. */
const mostHeads = 320;
/** And of more than this only their density is drawn. */
const mostArrows = 2_500;
/** A name stands at an arrow that is so long, where few are drawn. */
const namedPx = 70;
const mostNames = 40;
const head = 6;
/** No end of an arrow reaches further beyond it. */
const endPx = 12;
/** A strip that is higher than this stands on a large screen, and is read from far away. */
const tallPx = 250;
const barHeight = 6;
/** How far bars reach above their lane. */
export const barsPx = barHeight + 6;
/** From the name of one fault to that beneath it. */
const labelPx = 15;

/** The ground of a tile that is `height` pixels high, and the names of the marks along its lower edge. */
export function paintAxis(ctx: CanvasRenderingContext2D, marks: readonly Mark[], height: number): void {
  paintGround(ctx);
  ctx.font = `${height > tallPx ? 13 : 11}px system-ui, sans-serif`;
  ctx.textAlign = 'center';
  ctx.fillStyle = colour('soft');
  for (const { x, text } of marks) ctx.fillText(text, x, height - 5);
}

function paintGround(ctx: CanvasRenderingContext2D): void {
  const { a: ratio } = ctx.getTransform();
  ctx.fillStyle = colour('ground');
  ctx.fillRect(0, 0, ctx.canvas.width / ratio, ctx.canvas.height / ratio);
}

/** What ends left of `sinceX` is there already. */
export function paintScene(ctx: CanvasRenderingContext2D, scene: Scene, marks: readonly Mark[], sinceX: number): void {
  const { spells, spans, arrows, crowd, seconds } = scene;
  paintGround(ctx);
  ctx.fillStyle = colour('grid');
  for (const { x } of marks) ctx.fillRect(Math.round(x), 0, 1, ctx.canvas.height / ctx.getTransform().d);
  for (const spell of spells) paintSpell(ctx, spell);
  for (const span of spans) if (span.to > sinceX - endPx) paintSpan(ctx, span);
  paintSeconds(ctx, seconds);
  if (crowd > mostArrows) paintDensity(ctx, densityOf(arrows));
  else for (const arrow of arrows) if (arrow.to[0] > sinceX - endPx) paintArrow(ctx, arrow, crowd <= mostHeads);
  /** Where names stand: one that would cover another is left out. */
  const taken: (readonly [number, number])[] = [];
  if (arrows.length <= mostNames) for (const arrow of arrows) nameArrow(ctx, arrow, taken);
  // Nothing covers what is written.
  for (const { bar, row, from, to } of spans) if (bar.kind === 'leads') write(ctx, bar.label, from, to, row.y - 6, 'soft');
  for (const { from, to, label, isCut, level } of spells) write(ctx, label, from - 4, to, 11 + level * labelPx, isCut ? 'bad' : 'warn');
}

/** Above each lane a ribbon for each family. */
function paintDensity(ctx: CanvasRenderingContext2D, heaps: readonly Heap[]): void {
  for (const { x, y, family, share } of heaps) {
    ctx.globalAlpha = 0.25 + 0.75 * share;
    ctx.fillStyle = colour(family);
    ctx.fillRect(x, y - 5 - 3 * (families.indexOf(family) + 1), columnWidth, 2.5);
  }
  ctx.globalAlpha = 1;
}

/** Lanes without bars, and at each step of a process its count. */
export function paintLogical(
  ctx: CanvasRenderingContext2D,
  rows: readonly Row[],
  { arrows, counts }: LogicalScene,
  width: number,
  colourOf: (arrow: Arrow) => string | undefined,
): void {
  for (const { y, hue } of rows) line(ctx, [0, y], [width, y], `hue-${hue}`, 1.5);
  for (const arrow of arrows) paintArrow(ctx, arrow, true, colourOf(arrow));
  ctx.textAlign = 'center';
  ctx.font = '10px system-ui, sans-serif';
  for (const { row, x, time } of counts) {
    ctx.fillStyle = colour('text');
    ctx.beginPath();
    ctx.arc(x, row.y, 2.5, 0, 2 * Math.PI);
    ctx.fill();
    ctx.lineWidth = 3;
    ctx.strokeStyle = colour('ground');
    // Above the first lane there is little room.
    const y = Math.max(9, row.y - 5);
    ctx.strokeText(`${time}`, x, y);
    ctx.fillText(`${time}`, x, y);
  }
}

/** A partition tints its time; all else that is in force has a line where it begins. */
function paintSpell(ctx: CanvasRenderingContext2D, { from, to, isCut }: Spell): void {
  const { height } = ctx.canvas;
  ctx.fillStyle = colour(isCut ? 'bad' : 'warn');
  ctx.globalAlpha = 0.12;
  if (isCut) ctx.fillRect(from, 0, to - from, height);
  ctx.globalAlpha = 0.8;
  ctx.fillRect(from, 0, 1, height);
  ctx.globalAlpha = 1;
}

function paintSpan(ctx: CanvasRenderingContext2D, { bar, row, from, to, overlaps }: Span): void {
  const { y } = row;
  const width = Math.max(1.5, to - from);
  const box = (top: number, height: number, fill: string): void => {
    ctx.fillStyle = colour(fill);
    ctx.fillRect(from, top, width, height);
  };
  switch (bar.kind) {
    case 'up':
      ctx.globalAlpha = 0.75;
      box(y - 1.5, 3, `hue-${row.hue}`);
      ctx.globalAlpha = 1;
      ends(ctx, bar.label === 'started' ? from : undefined, to, y, row.hue);
      return;
    case 'stalled':
      box(y - 1.5, 3, 'ground');
      ctx.setLineDash([3, 3]);
      line(ctx, [from, y], [to, y], 'soft', 2);
      ctx.setLineDash([]);
      return;
    case 'leads':
      box(y - 4, 2, 'election');
      return;
    case 'round':
      // One follows the other: a thin line, broken where the next begins.
      ctx.fillStyle = colour('clock');
      ctx.fillRect(from + 1, y - 4 - barHeight, width - 2, 2);
      return;
    case 'election':
      box(y - 5 - barHeight, barHeight, 'election');
      return;
    case 'wanted':
      ctx.strokeStyle = colour('lock');
      ctx.lineWidth = 1;
      ctx.strokeRect(from + 0.5, y - 4.5 - barHeight, width, barHeight - 1);
      return;
    case 'held':
    case 'lapsed':
      box(y - 5 - barHeight, barHeight, bar.kind === 'held' ? 'lock' : 'warn');
      if (overlaps) {
        ctx.strokeStyle = colour('bad');
        ctx.lineWidth = 2;
        ctx.strokeRect(from, y - 6 - barHeight, width, barHeight + 2);
      }
      return;
  }
}

/** A start is a triangle, and an end a cross. */
function ends(ctx: CanvasRenderingContext2D, from: number | undefined, to: number, y: number, hue: number): void {
  if (from !== undefined) {
    ctx.fillStyle = colour(`hue-${hue}`);
    ctx.beginPath();
    ctx.moveTo(from, y - 5);
    ctx.lineTo(from + 7, y);
    ctx.lineTo(from, y + 5);
    ctx.fill();
  }
  cross(ctx, to, y, 5);
}

function paintSeconds(ctx: CanvasRenderingContext2D, seconds: readonly Second[]): void {
  ctx.fillStyle = colour('text');
  for (const { x, row, isWhole } of seconds) {
    ctx.globalAlpha = isWhole ? 0.9 : 0.45;
    ctx.fillRect(x - 0.5, row.y - 1.5, 1, isWhole ? 8 : 5);
  }
  ctx.globalAlpha = 1;
}

export function paintArrow(
  ctx: CanvasRenderingContext2D,
  { message, from, to }: Arrow,
  hasHead: boolean,
  name: string = familyOf(message.kind),
): void {
  const [x, y] = from;
  const down = Math.sign(to[1] - y);
  switch (message.fate) {
    case 'lost':
    case 'cut': {
      const end = message.fate === 'lost' ? y + (to[1] - y) * 0.6 : y + 14 * down;
      line(ctx, from, [x, end], name);
      cross(ctx, x, end, 4);
      return;
    }
    case 'flying':
      ctx.setLineDash([3, 3]);
      line(ctx, from, [x + 10, y + 14 * down], name);
      ctx.setLineDash([]);
      return;
    case 'unanswered':
      line(ctx, from, to, name);
      ctx.beginPath();
      ctx.arc(to[0], to[1], 4, 0, 2 * Math.PI);
      ctx.stroke();
      return;
    case 'received':
      line(ctx, from, to, name);
      if (!hasHead) return;
  }
  const angle = Math.atan2(to[1] - y, to[0] - x);
  ctx.fillStyle = colour(name);
  ctx.beginPath();
  ctx.moveTo(to[0], to[1]);
  for (const side of [-0.38, 0.38]) ctx.lineTo(to[0] - head * Math.cos(angle + side), to[1] - head * Math.sin(angle + side));
  ctx.fill();
}

function nameArrow(ctx: CanvasRenderingContext2D, { message, from, to }: Arrow, taken: (readonly [number, number])[]): void {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const [x, y] = [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2];
  if (dx < namedPx || taken.some((other) => Math.hypot(other[0] - x, other[1] - y) < namedPx)) return;
  taken.push([x, y]);
  ctx.save();
  ctx.translate(x, y);
  ctx.rotate(Math.atan2(dy, dx));
  ctx.font = '11px system-ui, sans-serif';
  ctx.textAlign = 'center';
  ctx.fillStyle = colour(familyOf(message.kind));
  ctx.lineWidth = 3;
  ctx.strokeStyle = colour('ground');
  ctx.strokeText(message.kind, 0, -4, Math.hypot(dx, dy) - 16);
  ctx.fillText(message.kind, 0, -4, Math.hypot(dx, dy) - 16);
  ctx.restore();
}

function line(ctx: CanvasRenderingContext2D, from: readonly [number, number], to: readonly [number, number], name: string, width = 1.25): void {
  ctx.strokeStyle = colour(name);
  ctx.lineWidth = width;
  ctx.beginPath();
  ctx.moveTo(...from);
  ctx.lineTo(...to);
  ctx.stroke();
}

function cross(ctx: CanvasRenderingContext2D, x: number, y: number, size: number): void {
  line(ctx, [x - size, y - size], [x + size, y + size], 'bad', 2);
  line(ctx, [x + size, y - size], [x - size, y + size], 'bad', 2);
}

function write(ctx: CanvasRenderingContext2D, text: string, from: number, to: number, y: number, name: string): void {
  // A name may reach into the next tile.
  if (to - from < 60 || from < -widestLabel) return;
  const size = ctx.canvas.height / ctx.getTransform().d > tallPx ? 12.5 : 10;
  ctx.font = `${size}px system-ui, sans-serif`;
  ctx.textAlign = 'left';
  // Legible also over bars.
  ctx.fillStyle = colour('ground');
  ctx.fillRect(from + 7, y - size, ctx.measureText(text).width + 4, size + 2);
  ctx.fillStyle = colour(name);
  ctx.fillText(text, from + 9, y);
}
