/** Draws a step diagram as SVG. An arrow has the colour of its sender. Lengths are in pixels. */

import { type Box, createLabelPlacer, type Line, placesAround, textWidth, upwards, xAt } from './labels.ts';
import { type Attributes, element, escapeXml } from './markup.ts';
import { drawArrow, drawBar, type Palette } from './shapes.ts';
import type { Lane, Layout, PlacedArrow, PlacedBar, PlacedMark } from './types.ts';

export interface DrawingStyle {
  readonly colour: Palette;
  /** The lanes spread over this height, within the limits of `laneHeights`. */
  readonly height: number;
  readonly fontSize: number;
}

/**
 * The names of the lanes are separate, so that a page can scroll the plot beside them. Both are the content of an `svg`
 * element.
 */
export interface Drawing {
  readonly names: string;
  readonly plot: string;
  readonly height: number;
}

/** In multiples of the font size. */
const laneHeights = { min: 1.2, max: 6 };
/** With text larger than this, the arrows are thicker and the lanes may be further apart. */
const normalFontSize = 14;
/** These states can coincide with the others, so their bars lie beside the lane. */
const barOffsets: Partial<Record<PlacedBar['kind'], number>> = { paused: 8, unreachable: 8, elects: -8, polls: -12 };

export const namesWidthOf = (lanes: readonly Lane[], fontSize: number): number =>
  Math.ceil(Math.max(0, ...lanes.map(({ label }) => textWidth(label, fontSize + 1)))) + 12;

export function drawStepDiagram(layout: Layout, { colour, height: availableHeight, fontSize }: DrawingStyle): Drawing {
  const { lanes, width, arrows, marks, bars, headings, times, isDense } = layout;
  const textHeight = fontSize + 1;
  const scale = Math.max(1, fontSize / normalFontSize);
  const raisedHeight = headings?.some(({ isRaised }) => isRaised) ? textHeight : 0;
  // Without headings, the texts of the marks need space above the first lane and below the last.
  const top = headings === undefined ? textHeight + 10 : raisedHeight + 2 * textHeight + 8;
  const bottom =
    (headings === undefined ? textHeight + 10 : Math.max(10, textHeight / 2 + 2)) +
    (times === undefined ? 0 : textHeight + 4);
  const gaps = Math.max(1, lanes.length - 1);
  const laneHeight = Math.max(
    laneHeights.min * fontSize,
    Math.min(laneHeights.max * fontSize * scale * scale, (availableHeight - top - bottom) / gaps),
  );
  const height = Math.floor(top + laneHeight * gaps + bottom);
  const yOf = (node: number): number => top + laneHeight * lanes.findIndex(({ id }) => id === node);
  const colourOf = (node: number): string => {
    const hue = lanes.find(({ id }) => id === node)?.hue;
    return colour(hue === undefined ? 'text' : `hue-${hue}`);
  };
  const lineOf = ({ from, to, fromX, toX }: PlacedArrow): Line => ({ x1: fromX, y1: yOf(from), x2: toX, y2: yOf(to) });
  const place = createLabelPlacer(arrows.map(lineOf), width, height, isDense);
  const boxOf = (text: string, x: number, y: number): Box => ({
    x,
    y,
    width: textWidth(text, fontSize),
    height: textHeight,
  });

  function drawText(text: string, { x, y }: Pick<Box, 'x' | 'y'>, fill: string, more: Attributes = {}): string {
    const halo = { stroke: colour('panel'), 'stroke-width': 3, 'paint-order': 'stroke' };
    return element(
      'text',
      { x, y: y + 0.36 * fontSize, 'font-size': fontSize, 'text-anchor': 'middle', fill, ...halo, ...more },
      escapeXml(text),
    );
  }

  /** Hides the lines behind a text. Between two words, a line would look like punctuation. */
  const drawBacking = ({ x, y, width, height }: Box): string =>
    element('rect', { x: x - width / 2, y: y - height / 2, width, height, fill: colour('panel') });

  const writtenTexts = new Set<string>();

  function drawLabel(
    text: string,
    places: readonly [Box, ...Box[]],
    fill: string,
    more: Attributes,
    isOptional = false,
  ): string {
    const [first] = places;
    const near = place(places, true);
    // If other labels have taken its places, only the first label with a text moves further. A repeat is left out.
    const mayMove = near.isOmitted && !isOptional && !isDense && !writtenTexts.has(text);
    const box = mayMove ? place(placesAround(first, first, upwards, [0, textHeight, 2 * textHeight])) : near;
    if (box.isOmitted) return '';
    writtenTexts.add(text);
    return (isDense ? drawBacking({ ...box, width: 0.85 * box.width }) : '') + drawText(text, box, fill, more);
  }

  /** Writes a text above or below a lane. `side` is -1 if above is better. */
  function labelLane(text: string, x: number, node: number, side: 1 | -1, fill: string, more: Attributes = {}): string {
    if (text === '') return '';
    const shift = textWidth(text, fontSize) / 2;
    const at = (direction: number, dx: number): Box =>
      boxOf(text, x + dx, yOf(node) + direction * (textHeight / 2 + 5));
    return drawLabel(
      text,
      [at(side, 0), at(-side, 0), at(side, -shift), at(-side, -shift), at(side, shift), at(-side, shift)],
      fill,
      more,
    );
  }

  function drawLane({ id }: Lane): string {
    const downs = bars.filter(({ node, kind }) => node === id && kind === 'down').toSorted((a, b) => a.fromX - b.fromX);
    const ends = [0, ...downs.flatMap(({ fromX, toX }) => [fromX, toX]), width];
    const d = ends
      .map((x, i) => (i % 2 === 0 ? `M${x.toFixed(1)} ${yOf(id).toFixed(1)}` : `H${x.toFixed(1)}`))
      .join('');
    return element('path', { d, stroke: colour('soft'), 'stroke-opacity': 0.45 });
  }

  function drawCut({ id }: Lane): string {
    const y = yOf(id) + laneHeight / 2;
    const line = {
      class: 'cut',
      x2: width,
      y1: y,
      y2: y,
      stroke: colour('bad'),
      'stroke-width': 2,
      'stroke-dasharray': '10 6',
    };
    const box = place([boxOf('partition', textWidth('partition', fontSize) / 2, y)]);
    return element('line', line) + drawBacking({ ...box, height: 4 }) + drawText('partition', box, colour('bad'));
  }

  function drawLaneBar({ node, kind, fromX, toX, title }: PlacedBar): string {
    const y = yOf(node) + (barOffsets[kind] ?? 0);
    return drawBar(kind, { x1: fromX, y1: y, x2: toX, y2: y }, colourOf(node), colour, title);
  }

  function labelBar({ node, kind, fromX, toX, text = '', isTextAtStart }: PlacedBar): string {
    if (text === '') return '';
    if (isTextAtStart) {
      const at = (step: number): Box => boxOf(text, fromX + step * fontSize, yOf(node) - textHeight / 2 - 5);
      const later = Array.from({ length: Math.floor((toX - fromX) / fontSize) }, (_, i) => at(i + 1));
      return drawLabel(text, [at(0), ...later], colourOf(node), { 'font-weight': 700 });
    }
    const x =
      kind === 'inside' ? (fromX + toX) / 2 : Math.max((fromX + toX) / 2, toX - textWidth(text, fontSize) / 2 - 2);
    if (kind !== 'down') return labelLane(text, x, node, -1, colourOf(node), { 'font-weight': 700 });
    // This label interrupts the dotted line, because the lane above may be close.
    const box = place([boxOf(text, x, yOf(node))]);
    return drawBacking({ ...box, height: 4 }) + drawText(text, box, colour('bad'), { 'font-weight': 700 });
  }

  function drawMark({ node, x, kind, text, isFaint }: PlacedMark): string {
    const y = yOf(node);
    if (kind === 'step')
      return element('circle', { cx: x, cy: y, r: 3.5, fill: isFaint ? colour('soft') : colourOf(node) });
    if (kind === 'crash') return element('path', { d: crossAt(x, y, 6), stroke: colour('bad'), 'stroke-width': 2.5 });
    const box = place([{ ...boxOf(text, x, y), width: waitWidthOf(text, fontSize), height: textHeight + 6 }]);
    const frame = {
      x: box.x - box.width / 2,
      y: y - box.height / 2,
      width: box.width,
      height: box.height,
      rx: box.height / 2,
    };
    const ink = colour(isFaint ? 'soft' : 'text');
    return (
      element('rect', { ...frame, fill: colour('panel'), stroke: isFaint ? ink : colourOf(node) }) +
      drawText(text, box, ink, { class: 'wait' })
    );
  }

  function labelMark({ node, x, kind, text, effect = '', isFaint }: PlacedMark): string {
    if (kind === 'wait') return '';
    // Below headings the lanes are close, and a text between two of them could belong to either.
    if (headings !== undefined && effect !== '') {
      const box = boxOf(effect, x, yOf(node));
      return drawBacking({ ...box, height: 9 }) + drawText(effect, box, colourOf(node), { 'font-weight': 700 });
    }
    const fill = colour(kind === 'crash' ? 'bad' : isFaint ? 'soft' : 'text');
    return labelLane(text, x, node, -1, fill) + labelLane(effect, x, node, 1, colour('text'), { 'font-weight': 700 });
  }

  /** The places on an arrow or directly beside it, in each gap between two lanes that it crosses. */
  function placesOf(arrow: PlacedArrow): readonly Box[] {
    const line = lineOf(arrow);
    const crossed = Math.max(1, Math.round(Math.abs(line.y2 - line.y1) / laneHeight));
    const offsets = laneHeight > 3 * textHeight && !isDense ? [0.5, 0.27, 0.73] : [0.5];
    return offsets.flatMap((offset) =>
      Array.from({ length: crossed }, (_, i) => line.y2 + ((line.y1 - line.y2) * (i + offset)) / crossed).flatMap(
        (y) => {
          if (isDense) return [boxOf(arrow.label, xAt(line, y), y)];
          const ends = [xAt(line, y - textHeight / 2), xAt(line, y + textHeight / 2)];
          const distance = textWidth(arrow.label, fontSize) / 2 + 2;
          return [
            boxOf(arrow.label, Math.max(...ends) + distance, y),
            boxOf(arrow.label, Math.min(...ends) - distance, y),
          ];
        },
      ),
    );
  }

  /** The position of the last arrow that got each label. */
  const labelled = new Map<string, number>();

  const broadcastOf = ({ from, fromX, label }: PlacedArrow): string => `${from} ${fromX} ${label}`;
  const broadcasts = Map.groupBy(arrows, broadcastOf);

  /** The arrows of a broadcast share one label. */
  function labelArrow(arrow: PlacedArrow): string {
    const key = layout.repeatsLabels ? `${arrow.from} ${arrow.label}` : arrow.label;
    const isRepeated = arrow.fromX - (labelled.get(key) ?? -width) < width / 3;
    if (arrow.label === '' || (isDense && isRepeated)) return '';
    const broadcast = broadcasts.get(broadcastOf(arrow)) ?? [];
    const places = broadcast[0] === arrow ? broadcast.flatMap(placesOf) : [];
    // A ring fills the gaps from the top, so the long arrow that closes it leaves the upper ones free.
    const [first, ...others] = isDense && broadcast.length === 1 ? places.toSorted((a, b) => b.y - a.y) : places;
    if (first === undefined) return '';
    const fill = arrow.isFaint ? colour('soft') : colourOf(arrow.from);
    const style = { class: 'message-name', 'font-weight': arrow.isFaint ? 400 : 700 };
    const markup = drawLabel(arrow.label, [first, ...others], fill, style, labelled.has(key));
    if (markup !== '') labelled.set(key, arrow.fromX);
    return markup;
  }

  const headingYOf = (isRaised = false): number => (isRaised ? 0 : raisedHeight) + textHeight / 2 + 1;
  const timeY = height - textHeight / 2 - 1;
  // No label may lie in the rows of the headings and of the times.
  if (headings !== undefined) place([{ x: width / 2, y: 0, width, height: headingYOf() + textHeight / 2 }]);
  if (times !== undefined) place([{ x: width / 2, y: timeY, width, height: textHeight }]);

  // These labels have only one place, so they take it first.
  const downLabels = new Map(bars.filter(({ kind }) => kind === 'down').map((bar) => [bar, labelBar(bar)]));

  const plot = [
    ...lanes.map(drawLane),
    ...lanes
      .slice(0, -1)
      .filter(({ isCutBelow }) => isCutBelow)
      .map(drawCut),
    ...bars.map(drawLaneBar),
    ...arrows.map((arrow) => drawArrow(arrow, lineOf(arrow), colourOf(arrow.from), colour, scale)),
    ...marks.map(drawMark),
    ...marks.map(labelMark),
    ...bars.map((bar) => downLabels.get(bar) ?? labelBar(bar)),
    ...arrows.map(labelArrow),
    ...(headings ?? []).flatMap(({ fromX, toX, text, isRaised }) => [
      drawText(text, { x: (fromX + toX) / 2, y: headingYOf(isRaised) }, colour('text'), {
        class: 'heading',
        'font-size': layout.headingSize ?? fontSize,
        'font-weight': 600,
      }),
      element('path', {
        d: `M${fromX.toFixed(1)} ${raisedHeight + textHeight + 9}v-4H${toX.toFixed(1)}v4`,
        stroke: colour('soft'),
        fill: 'none',
      }),
    ]),
    ...(times ?? []).flatMap(({ x, text, isViolation }) => [
      isViolation
        ? element('line', {
            x1: x,
            x2: x,
            y2: height - textHeight - 4,
            stroke: colour('bad'),
            'stroke-dasharray': '4 3',
          })
        : '',
      drawText(text, { x, y: timeY }, colour(isViolation ? 'bad' : 'soft')),
    ]),
  ];
  const nameStyle = { 'text-anchor': 'start', 'font-size': fontSize + 1, 'font-weight': 600 };
  return {
    names: lanes.map(({ id, label }) => drawText(label, { x: 0, y: yOf(id) }, colourOf(id), nameStyle)).join('\n'),
    plot: plot.filter((part) => part !== '').join('\n'),
    height,
  };
}

/** The width of the frame around the text of a wait. */
export const waitWidthOf = (text: string, fontSize: number): number => 0.9 * textWidth(text, fontSize) + 18;

const crossAt = (x: number, y: number, size: number): string =>
  `M${(x - size).toFixed(1)} ${(y - size).toFixed(1)}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}`;
