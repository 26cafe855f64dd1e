/** The arrows and bars of a diagram and of its legend. Lengths are in pixels. */

import type { Line } from './labels.ts';
import { type Attributes, element, escapeXml } from './markup.ts';
import type { ArrowStyle, Bar } from './types.ts';

/** Resolves the name of a CSS variable, such as `soft`. */
export type Palette = (name: string) => string;

/** A triangle, a diamond and a square. Each path starts at the tip. */
const heads = ['l-8 -3.2v6.4z', 'l-5 -3.2l-5 3.2l5 3.2z', 'v-2.7h-5.4v5.4h5.4z'];

const tooltip = (title = ''): string => (title === '' ? '' : element('title', {}, escapeXml(title)));

export function drawArrow(arrow: ArrowStyle, line: Line, sender: string, colour: Palette, scale = 1): string {
  const { outcome, isFaint, title, head = 0 } = arrow;
  const dx = line.x2 - line.x1;
  const dy = line.y2 - line.y1;
  // The arrow is drawn in its own coordinates, which `transform` turns and scales.
  const distance = (Math.sqrt(dx * dx + dy * dy) || 1) / scale;
  const length = distance - 2;
  const stroke = isFaint ? colour('soft') : sender;
  const shaft = element('line', { x2: length - 4, ...(outcome !== 'received' && { 'stroke-dasharray': '4 3' }) });
  const paint = head % 2 === 0 ? { fill: stroke, stroke: 'none' } : { fill: colour('panel'), 'stroke-width': 1.1 };
  const tip =
    outcome === 'lost'
      ? element('circle', { cx: length + 2, r: 3, fill: colour('panel') })
      : element('path', { d: `M${length.toFixed(1)} 0${heads[Math.floor(head / 2) % heads.length]}`, ...paint });
  const matrix = [dx / distance, dy / distance, -dy / distance, dx / distance, line.x1, line.y1];
  const transform = `matrix(${matrix.map((n) => +n.toFixed(4)).join(' ')})`;
  const style = { stroke, 'stroke-width': outcome === 'received' ? 1.6 : 1.1, opacity: isFaint ? 0.5 : 1 };
  return element('g', { class: `message ${outcome}`, transform, ...style }, tooltip(title) + shaft + tip);
}

/** `node` is the node's colour. */
export function drawBar(kind: Bar['kind'], line: Line, node: string, colour: Palette, title?: string): string {
  const styles: Readonly<Record<Bar['kind'], Attributes>> = {
    down: { stroke: colour('bad'), 'stroke-dasharray': '2 5' },
    leads: { stroke: node, 'stroke-width': 5 },
    waits: { stroke: node, 'stroke-width': 9, opacity: 0.25 },
    inside: { stroke: node, 'stroke-width': 9 },
    expired: { stroke: colour('bad'), 'stroke-width': 9 },
    paused: { stroke: colour('text'), 'stroke-width': 3, 'stroke-dasharray': '3 3' },
    unreachable: { stroke: colour('bad'), 'stroke-width': 3, 'stroke-dasharray': '3 3' },
    elects: { stroke: colour('faint'), 'stroke-width': 5 },
    polls: { stroke: colour('soft'), 'stroke-width': 1.5 },
  };
  return element('line', { class: kind, ...line, ...styles[kind] }, title && tooltip(title));
}
