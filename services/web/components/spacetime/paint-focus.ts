/** Paints the labels of the space-time diagram, on top of its tiles. */

import type { TimeSpan } from '../../data/playback/viewport.ts';
import { colour } from '../../styles/colours.ts';
import { type LabelArea, type LabelledScene, labelsOf } from './labels.ts';

const fontPx = 12;

export function paintLabels(
  ctx: CanvasRenderingContext2D,
  scene: LabelledScene,
  focus: TimeSpan | undefined,
  area: Omit<LabelArea, 'measure'>,
): void {
  ctx.save();
  Object.assign(ctx, { font: `${fontPx}px system-ui, sans-serif`, textAlign: 'center', textBaseline: 'middle' });
  const measure = (text: string): number => ctx.measureText(text).width;
  for (const { text, x, y, colour: colourName } of labelsOf(scene, focus, { ...area, measure })) {
    const width = measure(text) + 6;
    ctx.fillStyle = colour('ground');
    ctx.fillRect(x - width / 2, y - fontPx / 2, width, fontPx);
    ctx.fillStyle = colour(colourName);
    ctx.fillText(text, x, y + 0.5);
  }
  ctx.restore();
}
