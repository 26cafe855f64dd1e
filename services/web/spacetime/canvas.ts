/**
 * The strip as it is seen: the sheet of tiles, a canvas over it for what belongs to no tile, and the playhead over both.
 *
 * That canvas shows the cone of a chosen message, the time that is not kept, or all by Lamport time. Mostly it shows nothing, and costs nothing.
 */

import type { Cone } from '../analysis/cone.ts';
import type { Message } from '../history/messages.ts';
import { instantAt, onPixel, type View, xOf } from '../playback/viewport.ts';
import { colour } from '../styles/colours.ts';
import { arrowAt, near } from './hit.ts';
import { logicalScene } from './logical.ts';
import { barsPx, paintArrow, paintLogical } from './paint.ts';
import { arrowsOf, type Row, type Source } from './scene.ts';
import { axisHeight, Sheet } from './sheet.ts';

/** What has nothing to do with a chosen message is as faint as this. */
const faint = 0.22;

export interface Layers {
  /** Holds the three others, and is given the size that they have where time runs to the right. */
  readonly frame: HTMLElement;
  readonly sheet: HTMLElement;
  readonly canvas: HTMLCanvasElement;
  readonly playhead: HTMLElement;
}

export class StripCanvas {
  readonly #layers: Layers;
  readonly #ctx: CanvasRenderingContext2D;
  readonly #source: () => Source;
  readonly #ratio = devicePixelRatio;
  #sheet: Sheet | undefined;
  #height = 0;
  /** What the canvas shows: the empty text for nothing. */
  #drawn: string | undefined;
  /** On a phone time runs downwards: everything is drawn as if it ran to the right, and turned as a whole. */
  #isTurned = false;
  rows: readonly Row[] = [];
  /** Whether places say Lamport time, and not true time. */
  isLogical = false;
  /** Whether the playhead moves with what is told. */
  isLive = false;

  constructor(layers: Layers, source: () => Source) {
    this.#layers = layers;
    this.#ctx = layers.canvas.getContext('2d') as CanvasRenderingContext2D;
    this.#source = source;
  }

  /** Fills an element; lanes share the height. Answers how many pixels there are for time. */
  resize({ clientWidth, clientHeight }: HTMLElement, nodes: readonly Omit<Row, 'y'>[], isTurned: boolean): number {
    const { frame, sheet, canvas } = this.#layers;
    const [width, height] = isTurned ? [clientHeight, clientWidth] : [clientWidth, clientHeight];
    this.#isTurned = isTurned;
    this.#height = height;
    Object.assign(frame.style, { width: `${width}px`, height: `${height}px`, transform: isTurned ? `translateX(${height}px) rotate(90deg)` : '' });
    [canvas.width, canvas.height] = [width * this.#ratio, height * this.#ratio];
    this.#ctx.scale(this.#ratio, this.#ratio);
    const each = (height - axisHeight) / nodes.length;
    const yOf = (lane: number): number => Math.round(Math.max(Math.min(barsPx, each), each * (lane + 0.72)));
    // Turned, what was uppermost is at the right.
    this.rows = (isTurned ? nodes.toReversed() : nodes).map(({ id, name, hue }, i) => ({ id, name, hue, y: yOf(i) }));
    this.#sheet = new Sheet(sheet, this.rows, height);
    this.#drawn = undefined;
    return width;
  }

  /** Where a place of the element is in the drawing. */
  placeOf(x: number, y: number): readonly [x: number, y: number] {
    return this.#isTurned ? [y, this.#height - x] : [x, y];
  }

  /** The message at a place. By true time only those can be there that were under way just then. */
  messageAt(view: View, atUs: number, x: number, y: number): Message | undefined {
    const { messages } = this.#source();
    if (this.isLogical) return arrowAt(logicalScene(view, atUs, this.rows, messages).arrows, x, y)?.message;
    const around: View = { ...view, fromUs: instantAt(view, x - near), width: 2 * near };
    return arrowAt(arrowsOf(around, this.rows, messages), near, y)?.message;
  }

  /** Shows `view`, and paints what has changed in it. `east` is how many minutes the viewer's time is ahead of UTC. */
  draw(wanted: View, atUs: number, east: number, cone: Cone | undefined): void {
    const { sheet, playhead } = this.#layers;
    const view = onPixel(wanted, this.#ratio);
    for (const layer of [sheet, playhead]) layer.toggleAttribute('hidden', this.isLogical);
    this.#drawOver(view, atUs, cone);
    if (this.isLogical) return;
    this.#sheet?.show(view, { source: this.#source(), atUs, isLive: this.isLive, east });
    playhead.style.transform = `translateX(${Math.round(xOf(wanted, atUs) * this.#ratio) / this.#ratio}px)`;
  }

  #drawOver(view: View, atUs: number, cone: Cone | undefined): void {
    const { messages, moments } = this.#source();
    const sinceUs = Math.min(moments.sinceUs, messages.firstUs);
    const isEmpty = !this.isLogical && cone === undefined && sinceUs <= view.fromUs;
    const news = isEmpty
      ? ''
      : [view.fromUs, view.usPerPx, this.isLogical && atUs, sinceUs, messages.version, colour('text'), cone?.of.id, !cone?.ghosts].join();
    if (news === this.#drawn) return;
    this.#drawn = news;
    this.#layers.canvas.hidden = isEmpty;
    this.#ctx.clearRect(0, 0, view.width, this.#height);
    if (this.isLogical) {
      const scene = logicalScene(view, atUs, this.rows, messages);
      paintLogical(this.#ctx, this.rows, scene, view.width, ({ message }) => cone && relationTo(cone, message.id));
      return;
    }
    if (cone !== undefined) this.#paintCone(view, cone);
    else this.#hatch(view, 0, xOf(view, sinceUs), sinceUs > 0 ? 'not kept' : '');
  }

  #paintCone(view: View, cone: Cone): void {
    this.#ctx.globalAlpha = 1 - faint;
    this.#ctx.fillStyle = colour('ground');
    this.#ctx.fillRect(0, 0, view.width, this.#height - axisHeight);
    this.#ctx.globalAlpha = 1;
    for (const arrow of arrowsOf(view, this.rows, this.#source().messages)) {
      const name = relationTo(cone, arrow.message.id);
      if (name !== 'grid') paintArrow(this.#ctx, arrow, true, name);
    }
    for (const { node, trueUs } of cone.ghosts ?? []) {
      // The words stand on the side of the chosen message, where the lane has no arrow of the cone.
      const [x, y] = [xOf(view, trueUs), this.rows.find(({ id }) => id === node)?.y ?? 0];
      if (trueUs <= cone.of.sentUs) this.#write('● by a heartbeat', x - 5, y + 4, 'left');
      else this.#write('by a heartbeat ●', x + 5, y + 4, 'right');
    }
    this.#hatch(view, 0, xOf(view, cone.span[0]), 'not compared');
    this.#hatch(view, xOf(view, cone.span[1]), view.width, 'not compared');
  }

  /** Marks a span of which nothing can be said, and says why where there is room. */
  #hatch({ width }: View, fromX: number, toX: number, why: string): void {
    const [left, right, height] = [Math.max(0, fromX), Math.min(width, toX), this.#height - axisHeight];
    if (right <= left) return;
    const ctx = this.#ctx;
    ctx.save();
    ctx.beginPath();
    ctx.rect(left, 0, right - left, height);
    ctx.clip();
    ctx.strokeStyle = colour('edge');
    ctx.lineWidth = 1;
    ctx.beginPath();
    for (let from = left - height; from < right; from += 9) {
      ctx.moveTo(from, height);
      ctx.lineTo(from + height, 0);
    }
    ctx.stroke();
    if (right - left > 100) this.#write(why, (left + right) / 2, height / 2, 'center');
    ctx.restore();
  }

  #write(text: string, x: number, y: number, textAlign: CanvasTextAlign): void {
    const pen = { font: '12px system-ui, sans-serif', fillStyle: colour('soft'), strokeStyle: colour('ground'), lineWidth: 4, lineJoin: 'round' };
    Object.assign(this.#ctx, pen, { textAlign }).strokeText(text, x, y);
    this.#ctx.fillText(text, x, y);
  }
}

/** The colour of a message by what it has to do with the chosen one: past, future, or neither. */
const relationTo = ({ of, past, future }: Cone, id: number): string =>
  id === of.id ? 'text' : past.has(id) ? 'clock' : future.has(id) ? 'election' : 'grid';
