/** Paints the labels, numbered arrows and brackets of a fitted space-time diagram, on top of its tiles. */

import type { Focus } from '../playback/focus.ts';
import { xOf } from '../playback/viewport.ts';
import { colour } from '../styles/colours.ts';
import { bracketPx, type Label, type LabelArea, labelsOf, numberedArrows, numberRadius } from './labels.ts';
import { paintArrow } from './paint.ts';
import type { Scene } from './scene.ts';

/** The opacity of everything apart from the numbered arrows. */
const dimmedOpacity = 0.4;
const fontPx = 12;

export function paintFocus(ctx: CanvasRenderingContext2D, scene: Scene, focus: Focus, area: Omit<LabelArea, 'measure'>): void {
  const { view, rows, height } = area;
  ctx.save();
  const numbered = numberedArrows(scene, focus);
  if (numbered.length > 0) {
    ctx.globalAlpha = 1 - dimmedOpacity;
    ctx.fillStyle = colour('ground');
    ctx.fillRect(0, 0, view.width, height);
    ctx.globalAlpha = 1;
    for (const arrow of numbered) paintArrow(ctx, arrow, true);
  }
  for (const { node, fromUs, toUs } of focus.brackets ?? [])
    paintBracket(ctx, xOf(view, fromUs), xOf(view, toUs), (rows.find(({ id }) => id === node)?.y ?? 0) + bracketPx);
  Object.assign(ctx, { font: `${fontPx}px system-ui, sans-serif`, textAlign: 'center', textBaseline: 'middle', lineJoin: 'round' });
  for (const label of labelsOf(scene, focus, { ...area, measure: (text) => ctx.measureText(text).width })) paintLabel(ctx, label);
  ctx.restore();
}

function paintBracket(ctx: CanvasRenderingContext2D, from: number, to: number, y: number): void {
  ctx.strokeStyle = colour('text');
  ctx.lineWidth = 1.5;
  ctx.beginPath();
  ctx.moveTo(from, y - 6);
  ctx.lineTo(from, y + 2);
  ctx.lineTo(to, y + 2);
  ctx.lineTo(to, y - 6);
  ctx.stroke();
}

function paintLabel(ctx: CanvasRenderingContext2D, { text, x, y, colour: colourName, isNumber }: Label): void {
  ctx.save();
  ctx.translate(x, y);
  ctx.fillStyle = ctx.strokeStyle = colour(isNumber ? colourName : 'ground');
  if (isNumber) {
    ctx.beginPath();
    ctx.arc(0, 0, numberRadius, 0, 2 * Math.PI);
    ctx.fill();
  } else {
    const width = ctx.measureText(text).width + 6;
    ctx.fillRect(-width / 2, -fontPx / 2, width, fontPx);
  }
  ctx.fillStyle = colour(isNumber ? 'ground' : colourName);
  ctx.fillText(text, 0, 0.5);
  ctx.restore();
}
