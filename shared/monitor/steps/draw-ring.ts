/** Draws nodes on a ring, and messages between them, as a whole SVG document. Lengths are in pixels. */

import { sine } from '../../core/maths.ts';
import {
  type Box,
  createLabelPlacer,
  type Line,
  lengthOf,
  type Point,
  placesAround,
  textWidth,
  upwards,
  wrapText,
} from '../../diagrams/labels.ts';
import { type Attributes, element, escapeXml } from '../../diagrams/markup.ts';
import { drawArrow, type Palette } from '../../diagrams/shapes.ts';
import type { RingPicture } from './pictures.ts';

interface RingStyle {
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  readonly colour: Palette;
  /** Describes the picture to screen readers. */
  readonly label?: string;
  /** Leaves out all text but the names in the nodes. */
  readonly isBare?: boolean;
}

type RingNode = RingPicture['nodes'][number];
type RingArrow = RingPicture['arrows'][number];
type TextLine = readonly [text: string, style: Attributes];

/** The width that the captions get on each side of the ring, in multiples of the font size. */
const captionWidths = { plain: 9, withDetail: 14 };
/** A narrower picture has the short labels of its arrows. */
const minWideWidth = 500;

export function drawRing(picture: Omit<RingPicture, 'kind'>, style: RingStyle): string {
  const { nodes, arrows, isUnlinked, tokenAt, queue, centre } = picture;
  const { width, height, fontSize, colour, label = 'Nodes on a ring', isBare = false } = style;
  const lineHeight = 1.15 * fontSize;
  const radius = (nodes.length > 6 || isBare ? 1 : 1.35) * fontSize;
  const queueHeight = queue === undefined ? 0 : 1.8 * fontSize;
  const radiusY = (height - queueHeight) / 2 - radius - (isBare ? 2 : lineHeight + 8);
  // The ring's size does not depend on the captions of one step, so the nodes keep their places.
  const captionWidth =
    fontSize * captionWidths[nodes.some(({ detail }) => detail !== undefined) ? 'withDetail' : 'plain'];
  const radiusX = isBare ? radiusY : Math.max(width / 5, Math.min(2 * radiusY, width / 2 - radius - captionWidth));
  const middle = { x: width / 2, y: (height + queueHeight) / 2 };

  function centreOf(node: number): Point {
    const turns = nodes.findIndex(({ id }) => id === node) / nodes.length;
    return { x: middle.x + radiusX * sine(turns), y: middle.y - radiusY * sine(turns + 0.25) };
  }
  function lineOf({ from, to }: RingArrow): Line {
    const a = centreOf(from);
    const b = centreOf(to);
    const share = (radius + 3) / (lengthOf(b.x - a.x, b.y - a.y) || 1);
    const dx = share * (b.x - a.x);
    const dy = share * (b.y - a.y);
    return { x1: a.x + dx, y1: a.y + dy, x2: b.x - dx, y2: b.y - dy };
  }

  const place = createLabelPlacer(arrows.map(lineOf), width, height);
  place([{ x: middle.x, y: 0, width, height: queueHeight }]);
  for (const { id } of nodes) place([{ ...centreOf(id), width: 2 * radius, height: 2 * radius }]);

  const drawText = (text: string, { x, y }: Point, more: Attributes = {}): string =>
    element('text', { x, y: y + 0.36 * fontSize, ...more }, escapeXml(text));

  const sizeOf = (lines: readonly TextLine[]): Pick<Box, 'width' | 'height'> => ({
    width: Math.max(...lines.map(([text]) => textWidth(text, fontSize))),
    height: lines.length * lineHeight,
  });

  /** The lines are aligned with the side of their box that faces `anchor`. */
  function drawLabel(lines: readonly TextLine[], box: Box, anchor: Point): string {
    const side = Math.abs(anchor.x - box.x) < box.width / 2 ? 0 : Math.sign(anchor.x - box.x);
    const halo = { stroke: colour('panel'), 'stroke-width': 4, 'paint-order': 'stroke' };
    const align = { 'text-anchor': side === 0 ? 'middle' : side > 0 ? 'end' : 'start' };
    const x = box.x + (side * box.width) / 2;
    const yOf = (i: number): number => box.y + (i - (lines.length - 1) / 2) * lineHeight;
    return lines.map(([text, more], i) => drawText(text, { x, y: yOf(i) }, { ...halo, ...align, ...more })).join('');
  }

  /** A caption stands outside the ring. Above and below the ring there is space for only one line. */
  function drawCaption({ id, state, caption = state ?? '', detail = '' }: RingNode): string {
    const at = centreOf(id);
    const isBeside = Math.abs(at.x - middle.x) > 1;
    const fill = colour(state === 'down' ? 'bad' : 'text');
    const freeWidth = isBeside ? middle.x - Math.abs(at.x - middle.x) - radius - 8 : width;
    const wrap = (text: string, more: Attributes): readonly TextLine[] =>
      wrapText(text, freeWidth, fontSize).map((line) => [line, more]);
    const lines = isBeside
      ? [...wrap(caption, { fill }), ...wrap(detail, { fill, 'font-weight': 400 })]
      : wrap([caption, detail].filter(Boolean).join(', '), { fill });
    if (lines.length === 0) return '';
    const direction = isBeside ? { x: at.x - middle.x, y: 0 } : { x: 0, y: at.y - middle.y };
    return drawLabel(lines, place(placesAround(at, sizeOf(lines), direction, [radius + 6, radius + fontSize])), at);
  }

  /** The label of an arrow stands inside the ring if it can, because the captions stand outside. */
  function labelArrow(arrow: RingArrow): string {
    const text = width < minWideWidth ? (arrow.shortLabel ?? arrow.label) : arrow.label;
    if (text === '') return '';
    const { x1, y1, x2, y2 } = lineOf(arrow);
    const at = { x: (x1 + x2) / 2, y: (y1 + y2) / 2 };
    const lines: readonly TextLine[] = [[text, arrow.isFaint ? { fill: colour('soft'), 'font-weight': 400 } : {}]];
    const places = placesAround(at, sizeOf(lines), { x: y1 - y2, y: x2 - x1 }, [8, fontSize]);
    const box = place(places, arrow.isFaint);
    return box.isOmitted ? '' : drawLabel(lines, box, at);
  }

  function drawCentre(text: string): string {
    const lines = wrapText(text, 2 * (radiusX - radius), fontSize).map((line): TextLine => [line, {}]);
    const size = sizeOf(lines);
    const box = place([{ ...middle, ...size }, ...placesAround(middle, size, upwards, [0, fontSize, 2 * fontSize])]);
    return drawLabel(lines, box, box);
  }

  function drawNode({ id, name, hue, state }: RingNode): string {
    const { x, y } = centreOf(id);
    const isFilled = state === 'leader' || state === 'inside';
    const stroke = colour(state === 'down' ? 'bad' : `hue-${hue}`);
    const disc = { cx: x, cy: y, r: radius, fill: isFilled ? stroke : colour('panel'), stroke, 'stroke-width': 3 };
    const ink = colour(isFilled ? 'panel' : state === 'down' ? 'bad' : 'text');
    const content =
      element('circle', { ...disc, ...(state === 'down' && { 'stroke-dasharray': '5 5' }) }) +
      drawText(name, { x, y }, { fill: ink });
    return element('g', { class: `ring-node ${state ?? ''}` }, content);
  }

  /** The token lies on the inner edge of its node. */
  function drawToken(node: number): string {
    const { x, y } = centreOf(node);
    const share = (1.15 * radius) / lengthOf(middle.x - x, middle.y - y);
    const at = { cx: x + share * (middle.x - x), cy: y + share * (middle.y - y) };
    return element('circle', { class: 'token', ...at, r: 0.4 * radius, stroke: colour('panel'), 'stroke-width': 3 });
  }

  function drawQueue({ title, nodes: waiting }: NonNullable<RingPicture['queue']>): string {
    const titleWidth = textWidth(title, fontSize) + 8;
    const step = Math.min(1.9 * fontSize, (width - titleWidth) / nodes.length);
    const left = middle.x + (titleWidth - nodes.length * step) / 2;
    const y = queueHeight / 2;
    const cells = nodes.map((_, i) => {
      const node = waiting[i];
      const frame = { x: left + i * step, y: 2, width: step - 4, height: queueHeight - 4, rx: 4, fill: 'none' };
      const stroke = colour(node ? `hue-${node.hue}` : 'faint');
      const id = node ? drawText(`${node.id}`, { x: frame.x + frame.width / 2, y }) : '';
      return element('rect', { ...frame, stroke, 'stroke-width': node ? 3 : 1 }) + id;
    });
    return drawText(title, { x: left - 8, y }, { 'text-anchor': 'end' }) + cells.join('');
  }

  const corners = nodes.map(({ id }) => centreOf(id)).map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`);
  const ring = { points: corners.join(' '), fill: 'none', stroke: colour('soft'), 'stroke-opacity': 0.3 };
  const labels = (): readonly string[] => [
    ...nodes.map(drawCaption),
    ...arrows.toSorted((a, b) => Number(a.isFaint ?? 0) - Number(b.isFaint ?? 0)).map(labelArrow),
    centre ? drawCentre(centre) : '',
  ];
  const content = [
    isUnlinked ? '' : element('polygon', { ...ring, 'stroke-width': 2 }),
    queue === undefined ? '' : drawQueue(queue),
    ...arrows.map((arrow) => drawArrow(arrow, lineOf(arrow), colour('text'), colour, fontSize / 11)),
    ...nodes.map(drawNode),
    tokenAt === undefined ? '' : drawToken(tokenAt),
    ...(isBare ? [] : labels()),
  ];
  const font = { 'font-family': 'system-ui, sans-serif', 'font-size': fontSize, 'font-weight': 600 };
  const root = { xmlns: 'http://www.w3.org/2000/svg', viewBox: `0 0 ${width} ${height}`, role: 'img' };
  const look = { ...font, 'text-anchor': 'middle', fill: colour('text') };
  return element('svg', { ...root, 'aria-label': label, ...look }, `\n${content.filter(Boolean).join('\n')}\n`);
}
