/** Draws the skew of two clocks over three intervals. Lengths are in pixels. */
import { textWidth } from '../../diagrams/labels.ts';
import { element, escapeXml } from '../../diagrams/markup.ts';
import { lightPalette } from '../../diagrams/palette.ts';
import type { Palette } from '../../diagrams/shapes.ts';
import type { SkewChart } from './types.ts';

const width = 360;
const height = 180;
const fontSize = 12;
const top = 34;
const bottom = 136;
const right = width - 44;

export function drawSkewChart(
  { lowShare, labels }: SkewChart,
  colour: Palette = (name) => lightPalette[name] ?? 'none',
): string {
  const left = 14 + Math.max(...[labels.low, labels.high, 'Skew'].map((text) => textWidth(text, fontSize)));
  const step = (right - left) / 3;
  const low = bottom - Math.min(lowShare, 0.85) * (bottom - top);
  const xOf = (intervals: number): number => Math.round(left + intervals * step);
  const write = (text: string, x: number, y: number, anchor: string, fill = 'text'): string =>
    element('text', { x, y, 'text-anchor': anchor, 'font-size': fontSize, fill: colour(fill) }, escapeXml(text));
  const trace = (d: string, stroke: string, more = {}): string =>
    element('path', { d, fill: 'none', stroke: colour(stroke), ...more });
  const content = [
    element('rect', { width, height, fill: colour('panel') }),
    trace(`M${xOf(0)} ${top - 12}V${bottom}H${right + 6}`, 'soft'),
    trace(`M${xOf(0)} ${top}H${right}`, 'soft', { 'stroke-dasharray': '4 3' }),
    trace(`M${xOf(0)} ${low}${[1, 2, 3].map((i) => `L${xOf(i)} ${top}V${low}`).join('')}`, 'hue-1', {
      'stroke-width': 2,
    }),
    trace(`M${xOf(1)} ${bottom + 6}v6H${xOf(2)}v-6`, 'soft'),
    write('Skew', xOf(0), top - 18, 'middle', 'soft'),
    write('Time', right + 10, bottom + 4, 'start', 'soft'),
    write(labels.high, left - 6, top + 4, 'end'),
    write(labels.low, left - 6, low + 4, 'end'),
    write(`synchronised every ${labels.interval}`, xOf(1.5), bottom + 28, 'middle'),
  ];
  const about = {
    role: 'img',
    'aria-label': `The skew grows from ${labels.low} to ${labels.high} in every ${labels.interval}`,
  };
  const root = { xmlns: 'http://www.w3.org/2000/svg', viewBox: `0 0 ${width} ${height}`, class: 'chart' };
  return element('svg', { ...root, ...about, 'font-family': 'system-ui, sans-serif' }, `\n${content.join('\n')}\n`);
}
