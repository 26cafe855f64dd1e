/**
 * The space-time diagram on screen, in three layers: the sheet (a row of painted tiles), an overlay canvas, and the
 * playhead.
 *
 * The overlay shows a selected message's causal cone (its causal past and future), the time before the retained
 * history, the labels, or the whole diagram in Lamport time. The overlay is usually empty and
 * hidden.
 */

import type { Cone } from '../../data/analysis/cone.ts';
import type { Message } from '../../data/history/messages.ts';
import { instantAt, snapToPixel, type TimeSpan, type Viewport, xOf } from '../../data/playback/viewport.ts';
import { colour } from '../../styles/colours.ts';
import type { Line } from '../../styles/message-style.ts';
import { arrowAt, hitRadiusPx } from './hit.ts';
import { isLabelled } from './labels.ts';
import { logicalScene } from './logical.ts';
import { barsPx, faultRowPx, paintArrow, paintLogical } from './paint.ts';
import { paintLabels } from './paint-focus.ts';
import { arrowsOf, faultBandsOf, type Row, type Source, sceneOf } from './scene.ts';
import { axisHeight, Sheet } from './sheet.ts';

/** The opacity of everything that is not causally related to the selected message. */
const dimmedOpacity = 0.22;

export interface Layers {
  /** Contains the other three elements. Its size is set as if time ran to the right. */
  readonly frame: HTMLElement;
  readonly sheet: HTMLElement;
  readonly canvas: HTMLCanvasElement;
  readonly playhead: HTMLElement;
}

export class DiagramCanvas {
  readonly #layers: Layers;
  readonly #ctx: CanvasRenderingContext2D;
  readonly #source: () => Source;
  readonly #ratio = devicePixelRatio;
  #sheet: Sheet | undefined;
  #height = 0;
  /** A key that identifies the overlay's current content. It is the empty string if the overlay is empty. */
  #overlayKey: string | undefined;
  /** On a phone, time runs downwards: everything is drawn as if it ran to the right, and then rotated. */
  #isRotated = false;
  rows: readonly Row[] = [];
  /** Whether the x axis shows Lamport time instead of true time. */
  isLogical = false;
  /** Whether the playhead follows incoming events. */
  isLive = false;
  /** Set while the diagram is fitted to a span. */
  focus: TimeSpan | undefined;
  #paintedFocus: TimeSpan | undefined;

  constructor(layers: Layers, source: () => Source) {
    this.#layers = layers;
    this.#ctx = layers.canvas.getContext('2d') as CanvasRenderingContext2D;
    this.#source = source;
  }

  /**
   * Resizes the diagram to fill an element, and divides the height among the lanes (one line per node). Returns the
   * length of the time axis in pixels.
   */
  resize({ clientWidth, clientHeight }: HTMLElement, nodes: readonly Omit<Row, 'y'>[], isRotated: boolean): number {
    const { frame, sheet, canvas } = this.#layers;
    const width = isRotated ? clientHeight : clientWidth;
    const height = isRotated ? clientWidth : clientHeight;
    this.#isRotated = isRotated;
    this.#height = height;
    Object.assign(frame.style, {
      width: `${width}px`,
      height: `${height}px`,
      transform: isRotated ? `translateX(${height}px) rotate(90deg)` : '',
    });
    canvas.width = width * this.#ratio;
    canvas.height = height * this.#ratio;
    this.#ctx.scale(this.#ratio, this.#ratio);
    const laneHeight = (height - axisHeight - faultRowPx) / nodes.length;
    const yOf = (lane: number): number =>
      faultRowPx + Math.round(Math.max(Math.min(barsPx, laneHeight), laneHeight * (lane + 0.72)));
    // After rotation the top lane is on the right, so reverse the order.
    this.rows = (isRotated ? nodes.toReversed() : nodes).map(({ id, name, hue }, i) => ({ id, name, hue, y: yOf(i) }));
    this.#sheet = new Sheet(sheet, this.rows, height);
    this.#overlayKey = undefined;
    return width;
  }

  /** Converts a position in the element to a position in the unrotated drawing. */
  toDrawingPosition(x: number, y: number): readonly [x: number, y: number] {
    return this.#isRotated ? [y, this.#height - x] : [x, y];
  }

  /** The message at a position. In true time, only the messages in transit near that time are searched. */
  messageAt(view: Viewport, atUs: number, x: number, y: number): Message | undefined {
    const source = this.#source();
    if (this.isLogical) return arrowAt(logicalScene(view, atUs, this.rows, source).arrows, x, y)?.message;
    const around: Viewport = { ...view, fromUs: instantAt(view, x - hitRadiusPx), width: 2 * hitRadiusPx };
    return arrowAt(arrowsOf(around, this.rows, source), hitRadiusPx, y)?.message;
  }

  /**
   * Shows `wanted`, and repaints the parts that have changed. `utcOffset` is the viewer's offset from UTC, in minutes.
   */
  draw(wanted: Viewport, atUs: number, utcOffset: number, cone: Cone | undefined): void {
    const { playhead } = this.#layers;
    const view = snapToPixel(wanted, this.#ratio);
    playhead.toggleAttribute('hidden', this.isLogical);
    this.#drawOverlay(view, atUs, cone);
    if (this.isLogical) {
      this.#sheet?.hide();
      return;
    }
    this.#sheet?.show(view, {
      source: this.#source(),
      atUs,
      isLive: this.isLive,
      utcOffset,
    });
    playhead.style.transform = `translateX(${Math.round(xOf(wanted, atUs) * this.#ratio) / this.#ratio}px)`;
  }

  #drawOverlay(view: Viewport, atUs: number, cone: Cone | undefined): void {
    const source = this.#source();
    const { messages, snapshots: moments } = source;
    const sinceUs = Math.min(moments.sinceUs, messages.firstUs);
    const faults = faultBandsOf(view, source.lanes).filter(isLabelled);
    const hasLabels = this.focus !== undefined || faults.length > 0;
    const isEmpty = !this.isLogical && cone === undefined && !hasLabels && sinceUs <= view.fromUs;
    const key = isEmpty
      ? ''
      : [
          view.fromUs,
          view.usPerPx,
          this.isLogical && atUs,
          sinceUs,
          messages.version,
          hasLabels && source.lanes.version,
          source.families,
          colour('text'),
          cone?.of.id,
          !cone?.hiddenEntries,
        ].join();
    if (key === this.#overlayKey && this.focus === this.#paintedFocus) return;
    this.#overlayKey = key;
    this.#paintedFocus = this.focus;
    this.#layers.canvas.hidden = isEmpty;
    this.#ctx.clearRect(0, 0, view.width, this.#height);
    if (this.isLogical) {
      const scene = logicalScene(view, atUs, this.rows, source);
      paintLogical(
        this.#ctx,
        this.rows,
        scene,
        view.width,
        ({ message }) => cone && (relationLine(cone, message.id) ?? concurrentLine),
      );
      return;
    }
    if (cone === undefined) this.#hatch(view, 0, xOf(view, sinceUs), sinceUs > 0 ? 'not retained' : '');
    else this.#paintCone(view, cone);
    // A diagram that moves has labels only for its faults.
    const focus = cone === undefined ? this.focus : undefined;
    const scene = focus ? sceneOf(view, this.rows, source) : { faults, spans: [], arrows: [] };
    paintLabels(this.#ctx, scene, focus, { view, rows: this.rows, height: this.#height - axisHeight });
  }

  #paintCone(view: Viewport, cone: Cone): void {
    this.#ctx.globalAlpha = 1 - dimmedOpacity;
    this.#ctx.fillStyle = colour('ground');
    this.#ctx.fillRect(0, 0, view.width, this.#height - axisHeight);
    this.#ctx.globalAlpha = 1;
    for (const arrow of arrowsOf(view, this.rows, this.#source())) {
      const line = relationLine(cone, arrow.message.id);
      if (line !== undefined) paintArrow(this.#ctx, arrow, true, line);
    }
    for (const { node, trueUs } of cone.hiddenEntries ?? []) {
      // Put the label on the side facing the selected message, where the lane has no arrow of the cone.
      const x = xOf(view, trueUs);
      const y = this.rows.find(({ id }) => id === node)?.y ?? 0;
      if (trueUs <= cone.of.sentUs) this.#drawLabel('● via heartbeat', x - 5, y + 4, 'left');
      else this.#drawLabel('via heartbeat ●', x + 5, y + 4, 'right');
    }
    this.#hatch(view, 0, xOf(view, cone.span[0]), 'not compared');
    this.#hatch(view, xOf(view, cone.span[1]), view.width, 'not compared');
  }

  /** Hatches a time span that has no data, and writes the reason if it fits. */
  #hatch({ width }: Viewport, fromX: number, toX: number, reason: string): void {
    const left = Math.max(0, fromX);
    const right = Math.min(width, toX);
    const height = this.#height - axisHeight;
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
    if (right - left > 100) this.#drawLabel(reason, (left + right) / 2, height / 2, 'center');
    ctx.restore();
  }

  #drawLabel(text: string, x: number, y: number, textAlign: CanvasTextAlign): void {
    const pen = {
      font: '12px system-ui, sans-serif',
      fillStyle: colour('soft'),
      strokeStyle: colour('ground'),
      lineWidth: 4,
      lineJoin: 'round',
    };
    Object.assign(this.#ctx, pen, { textAlign }).strokeText(text, x, y);
    this.#ctx.fillText(text, x, y);
  }
}

const concurrentLine: Line = { colour: 'grid', width: 1 };

/**
 * The selected message is thickest, its causal past is thick, and its causal future is thin. A concurrent message has no
 * line of its own.
 */
function relationLine({ of, past, future }: Cone, id: number): Line | undefined {
  if (id !== of.id && !past.has(id) && !future.has(id)) return undefined;
  return { colour: 'text', width: id === of.id ? 3.5 : past.has(id) ? 2 : 0.75 };
}
