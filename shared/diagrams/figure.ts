/** A diagram as a whole SVG document, for a file or a report. Lengths are in pixels. */

import { type DrawingStyle, drawStepDiagram, namesWidthOf } from './draw.ts';
import { textWidth } from './labels.ts';
import { element, escapeXml } from './markup.ts';
import { lightPalette } from './palette.ts';
import { drawArrow, drawBar, type Palette } from './shapes.ts';
import type { ArrowStyle, Bar, Extent, Layout } from './types.ts';

export interface Tick {
  readonly x: number;
  readonly text: string;
}

/** A text, after a sample of the arrow or the bar that it explains. */
export interface LegendEntry {
  readonly text: string;
  readonly sample?: ArrowStyle | Bar['kind'];
}

export interface FigureStyle extends Omit<DrawingStyle, 'colour'> {
  /** Default: the light theme. */
  readonly colour?: Palette | undefined;
  readonly legend: readonly LegendEntry[];
  /** The ticks of a time axis that is to scale, except in the periods of `shortened`. */
  readonly ticks?: readonly Tick[];
  readonly shortened?: readonly Extent[];
}

const margin = 12;
const rowHeight = 20;
const sampleWidth = 28;

export function drawFigure(layout: Layout, style: FigureStyle): string {
  const { colour = (name) => lightPalette[name] ?? 'none', fontSize, legend, ticks = [], shortened = [] } = style;
  const { names, plot, height } = drawStepDiagram(layout, { ...style, colour });
  const left = namesWidthOf(layout.lanes, fontSize);
  const width = Math.max(
    left + layout.width,
    ...legend.map(({ text }) => textWidth(text, fontSize)),
    ...ticks.map(({ x, text }) => left + x + textWidth(text, fontSize) / 2),
  );
  const font = { 'font-size': fontSize, fill: colour('soft') };
  const axis = [
    ...shortened.map(({ fromX, toX }) =>
      element('rect', { x: left + fromX, width: toX - fromX, height, fill: colour('ground') }),
    ),
    ...ticks.flatMap(({ x, text }) => [
      element('line', { x1: left + x, x2: left + x, y2: height, stroke: colour('grid') }),
      element('text', { x: left + x, y: height + 14, 'text-anchor': 'middle', ...font }, escapeXml(text)),
    ]),
  ];
  // The first entry starts a new row.
  let x = width;
  let y = height - 2 + (ticks.length === 0 ? 0 : rowHeight);
  const entries = legend.map(({ text, sample }) => {
    const indent = sample === undefined ? 0 : sampleWidth + 7;
    if (x + indent + textWidth(text, fontSize) > width) {
      x = 0;
      y += rowHeight;
    }
    const line = { x1: x, y1: y - 4, x2: x + sampleWidth, y2: y - 4 };
    const label = element('text', { x: x + indent, y, ...font }, escapeXml(text));
    x += indent + textWidth(text, fontSize) + 12;
    if (typeof sample === 'string') return drawBar(sample, line, colour('text'), colour) + label;
    return (sample === undefined ? '' : drawArrow(sample, line, colour('text'), colour)) + label;
  });
  const size = { width: Math.ceil(width) + 2 * margin, height: y + 2 + 2 * margin };
  const content = [
    element('rect', { x: -margin, y: -margin, ...size, fill: colour('panel') }),
    ...axis,
    names,
    // The inner element cuts off the parts that lie outside the layout.
    element('svg', { x: left, width: layout.width, height }, `\n${plot}\n`),
    ...entries,
  ];
  const root = { xmlns: 'http://www.w3.org/2000/svg', viewBox: `${-margin} ${-margin} ${size.width} ${size.height}` };
  const about = { role: 'img', 'aria-label': 'Space-time diagram of the run' };
  return element('svg', { ...root, ...about, 'font-family': 'system-ui, sans-serif' }, `\n${content.join('\n')}\n`);
}
