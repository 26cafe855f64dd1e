/**
 * Paints a scene (one time span of the space-time diagram) on a canvas. `services/web/components/spacetime/scene.ts` computes its
 * content and layout. Each node has a horizontal line, its lane. Bars along the lane show the node's activities.
 */
import { familyLines } from '../../../../shared/diagrams/palette.ts';
import { colour } from '../../styles/colours.ts';
import { families, type Line, lineOf } from '../../styles/message-style.ts';
import type { AxisTick } from './axis.ts';
import { columnWidth, type DensityCell, densityOf } from './density.ts';
import type { LogicalScene } from './logical.ts';
import type { Arrow, FaultBand, Row, Scene, SecondMark, Span } from './scene.ts';

/** With more arrows than this, the arrowheads would overlap and are omitted. */
const maxArrowheads = 320;
/** With more arrows than this, only their density is drawn. */
const maxArrows = 2_500;
/** The maximum distance by which an arrowhead or a cross extends beyond its end point. */
const endPx = 12;
/** A diagram taller than this is probably on a projector or a large screen, and gets larger fonts. */
const tallPx = 250;
const barHeight = 6;
/** The height of the bars above their lane. */
export const barsPx = barHeight + 6;
/** The height of the row above all lanes that has the labels of faults. */
export const faultRowPx = 15;

/**
 * Paints the background of a tile (one canvas of the diagram) that is `height` pixels high, and the tick labels along
 * its lower edge.
 */
export function paintAxis(ctx: CanvasRenderingContext2D, ticks: readonly AxisTick[], height: number): void {
  paintBackground(ctx);
  ctx.font = `${height > tallPx ? 13 : 11}px system-ui, sans-serif`;
  ctx.textAlign = 'center';
  ctx.fillStyle = colour('soft');
  for (const { x, text } of ticks) ctx.fillText(text, x, height - 5);
}

function paintBackground(ctx: CanvasRenderingContext2D): void {
  const { a: ratio } = ctx.getTransform();
  ctx.fillStyle = colour('ground');
  ctx.fillRect(0, 0, ctx.canvas.width / ratio, ctx.canvas.height / ratio);
}

/** Items that end to the left of `sinceX` are already painted, and are skipped. */
export function paintScene(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  ticks: readonly AxisTick[],
  sinceX: number,
): void {
  const { faults, spans, arrows, expectedArrows, seconds } = scene;
  paintBackground(ctx);
  ctx.fillStyle = colour('grid');
  for (const { x } of ticks) ctx.fillRect(Math.round(x), faultRowPx, 1, ctx.canvas.height / ctx.getTransform().d);
  for (const fault of faults) paintFault(ctx, fault);
  for (const span of spans) if (span.to > sinceX - endPx) paintSpan(ctx, span);
  paintSeconds(ctx, seconds);
  if (expectedArrows > maxArrows) paintDensity(ctx, densityOf(arrows));
  else
    for (const arrow of arrows)
      if (arrow.to[0] > sinceX - endPx) paintArrow(ctx, arrow, expectedArrows <= maxArrowheads);
}

/** Paints one band above each lane for each message family, such as `election`. */
function paintDensity(ctx: CanvasRenderingContext2D, cells: readonly DensityCell[]): void {
  for (const { x, y, family, share } of cells) {
    ctx.globalAlpha = 0.25 + 0.75 * share;
    ctx.fillStyle = colour(familyLines[family].colour);
    ctx.fillRect(x, y - 5 - 3 * (families.indexOf(family) + 1), columnWidth, 2.5);
  }
  ctx.globalAlpha = 1;
}

/** Paints the Lamport view: lanes without bars, and the timestamp of each event. */
export function paintLogical(
  ctx: CanvasRenderingContext2D,
  rows: readonly Row[],
  { arrows, counts }: LogicalScene,
  width: number,
  emphasisOf: (arrow: Arrow) => Line | undefined,
): void {
  for (const { y, hue } of rows) drawLine(ctx, [0, y], [width, y], `hue-${hue}`, 1.5);
  for (const arrow of arrows) paintArrow(ctx, arrow, true, emphasisOf(arrow));
  ctx.textAlign = 'center';
  ctx.font = '10px system-ui, sans-serif';
  for (const { row, x, time } of counts) {
    ctx.fillStyle = colour('text');
    ctx.beginPath();
    ctx.arc(x, row.y, 2.5, 0, 2 * Math.PI);
    ctx.fill();
    // A timestamp that the edge cuts would read as another number.
    if (Math.min(x, width - x) < ctx.measureText(`${time}`).width / 2) continue;
    ctx.lineWidth = 3;
    ctx.strokeStyle = colour('ground');
    const y = row.y - 5;
    ctx.strokeText(`${time}`, x, y);
    ctx.fillText(`${time}`, x, y);
  }
}

/** Marks the start of a fault with a vertical line. A partition also tints its whole time span. */
function paintFault(ctx: CanvasRenderingContext2D, { from, to, isPartition }: FaultBand): void {
  const { height } = ctx.canvas;
  ctx.fillStyle = colour('bad');
  ctx.globalAlpha = 0.12;
  if (isPartition) ctx.fillRect(from, 0, to - from, height);
  ctx.globalAlpha = 0.8;
  ctx.fillRect(from, faultRowPx, 1, height);
  ctx.globalAlpha = 1;
}

function paintSpan(ctx: CanvasRenderingContext2D, { bar, row, from, to, overlaps }: Span): void {
  const { y } = row;
  const hue = `hue-${row.hue}`;
  const width = Math.max(1.5, to - from);
  const box = (top: number, height: number, fill: string): void => {
    ctx.fillStyle = colour(fill);
    ctx.fillRect(from, top, width, height);
  };
  switch (bar.kind) {
    case 'up':
      box(y - 1, 2, hue);
      if (bar.hasStart) paintStart(ctx, from, y, row.hue);
      if (!bar.isEndUnknown && (bar.stateAfter ?? 'down') === 'down') drawCross(ctx, to, y, 5);
      return;
    case 'stalled':
      box(y - 1.5, 3, 'ground');
      ctx.setLineDash([3, 3]);
      drawLine(ctx, [from, y], [to, y], 'soft', 2);
      ctx.setLineDash([]);
      return;
    case 'leads':
      box(y - 3, 6, hue);
      return;
    case 'round':
      // Berkeley rounds follow each other directly, so draw a thin line with a gap between rounds.
      ctx.fillStyle = colour('faint');
      ctx.fillRect(from + 1, y - 4 - barHeight, width - 2, 2);
      return;
    case 'election':
      // The bar is pale, because the election's arrows cross it.
      ctx.globalAlpha = 0.3;
      box(y - 5 - barHeight, barHeight, 'soft');
      ctx.globalAlpha = 1;
      return;
    case 'wanted':
      ctx.strokeStyle = colour(hue);
      ctx.lineWidth = 1;
      ctx.strokeRect(from + 0.5, y - 4.5 - barHeight, width, barHeight - 1);
      return;
    case 'held':
    case 'lapsed':
      box(y - 5 - barHeight, barHeight, bar.kind === 'held' ? hue : 'bad');
      if (overlaps) {
        ctx.strokeStyle = colour('bad');
        ctx.lineWidth = 2;
        ctx.strokeRect(from, y - 6 - barHeight, width, barHeight + 2);
      }
      return;
  }
}

function paintStart(ctx: CanvasRenderingContext2D, x: number, y: number, hue: number): void {
  ctx.fillStyle = colour(`hue-${hue}`);
  ctx.beginPath();
  ctx.moveTo(x, y - 5);
  ctx.lineTo(x + 7, y);
  ctx.lineTo(x, y + 5);
  ctx.fill();
}

function paintSeconds(ctx: CanvasRenderingContext2D, seconds: readonly SecondMark[]): void {
  ctx.fillStyle = colour('text');
  for (const { x, row, isWhole } of seconds) {
    ctx.globalAlpha = isWhole ? 0.9 : 0.45;
    ctx.fillRect(x - 0.5, row.y - 1.5, 1, isWhole ? 8 : 5);
  }
  ctx.globalAlpha = 1;
}

/** `emphasis` replaces the line style of the message's family. */
export function paintArrow(
  ctx: CanvasRenderingContext2D,
  { message, from, to }: Arrow,
  hasHead: boolean,
  emphasis?: Line,
): void {
  const { colour: colourName, width } = emphasis ?? lineOf(message.kind);
  const [x, y] = from;
  const down = Math.sign(to[1] - y);
  const drawShaft = (end: readonly [number, number]): void => {
    ctx.setLineDash(message.outcome === 'received' ? [] : [3, 3]);
    drawLine(ctx, from, end, colourName, width);
    ctx.setLineDash([]);
  };
  switch (message.outcome) {
    case 'lost':
    case 'cut': {
      const end = message.outcome === 'lost' ? y + (to[1] - y) * 0.6 : y + 14 * down;
      drawShaft([x, end]);
      drawCross(ctx, x, end, 4);
      return;
    }
    case 'flying':
      drawShaft([x + 10, y + 14 * down]);
      return;
    case 'unanswered':
      drawShaft(to);
      ctx.beginPath();
      ctx.arc(to[0], to[1], 4, 0, 2 * Math.PI);
      ctx.stroke();
      return;
    case 'received':
      drawShaft(to);
      if (!hasHead) return;
  }
  const arrowheadPx = 2 + 4 * width;
  const angle = Math.atan2(to[1] - y, to[0] - x);
  ctx.fillStyle = colour(colourName);
  ctx.beginPath();
  ctx.moveTo(to[0], to[1]);
  for (const side of [-0.38, 0.38])
    ctx.lineTo(to[0] - arrowheadPx * Math.cos(angle + side), to[1] - arrowheadPx * Math.sin(angle + side));
  ctx.fill();
}

function drawLine(
  ctx: CanvasRenderingContext2D,
  from: readonly [number, number],
  to: readonly [number, number],
  colourName: string,
  width: number,
): void {
  ctx.strokeStyle = colour(colourName);
  ctx.lineWidth = width;
  ctx.beginPath();
  ctx.moveTo(...from);
  ctx.lineTo(...to);
  ctx.stroke();
}

function drawCross(ctx: CanvasRenderingContext2D, x: number, y: number, size: number): void {
  drawLine(ctx, [x - size, y - size], [x + size, y + size], 'bad', 2);
  drawLine(ctx, [x + size, y - size], [x - size, y + size], 'bad', 2);
}
