/**
 * The sheet: the diagram's tiles, side by side in one element. The browser moves that element, so scrolling needs no
 * painting.
 *
 * Each tile is an opaque canvas that shows one time span of the diagram, with its axis. It is repainted only while
 * events for that span still arrive.
 */

import { instantAt, type Viewport, xOf } from '../../data/playback/viewport.ts';
import { colour } from '../../styles/colours.ts';
import { axisTicksOf } from './axis.ts';
import { paintAxis, paintScene } from './paint.ts';
import { type Row, type Source, sceneOf } from './scene.ts';
import { isFinal, settledUs, type Tile, tilesOf, tileWidth } from './tiles.ts';

export const axisHeight = 20;
const maxTiles = 24;
/**
 * In live mode, new events are painted in a batch when the playhead reaches the unpainted area. Painting starts this
 * much earlier than that area, to include late events. Events that arrive even later are painted when all events of the
 * tile have arrived.
 */
const lateUs = 400_000;
/** A tick label extends into the next tile by less than this, in pixels. */
const labelOverhangPx = 45;

interface PaintedTile {
  readonly canvas: HTMLCanvasElement;
  /** The version of the data that was painted, and the true time up to which that data was complete. */
  readonly version: string;
  readonly uptoUs: number;
  readonly run: number;
}

/** The inputs that all tiles of one animation frame share. */
export interface FrameContext {
  readonly source: Source;
  /** The time of the playhead, and whether it follows incoming events. */
  readonly atUs: number;
  readonly isLive: boolean;
  /** The viewer's offset from UTC, in minutes. */
  readonly utcOffset: number;
}

/**
 * WebKit shows a canvas as blank after it was hidden or moved in the document, until something is drawn on it. So this
 * function draws one invisible pixel.
 */
function redisplay(canvas: HTMLCanvasElement): void {
  const ctx = canvas.getContext('2d') as CanvasRenderingContext2D;
  ctx.globalAlpha = 0;
  ctx.fillRect(0, 0, 1, 1);
  ctx.globalAlpha = 1;
}

export class Sheet {
  readonly #element: HTMLElement;
  readonly #rows: readonly Row[];
  readonly #height: number;
  readonly #ratio = devicePixelRatio;
  readonly #tiles = new Map<string, PaintedTile>();
  #shown: readonly HTMLCanvasElement[] = [];
  /** At most one tile is fully repainted per frame, so that switching to another run does not block the web UI. */
  #hasRepainted = false;

  /** `height` covers both the lanes and the axis, in pixels. */
  constructor(element: HTMLElement, rows: readonly Row[], height: number) {
    this.#element = element;
    this.#rows = rows;
    this.#height = height;
  }

  /** Hides the sheet until the next call of `show`. */
  hide(): void {
    this.#element.hidden = true;
    this.#shown = [];
  }

  /** Positions the tiles of `view`, and paints those that need it. */
  show(view: Viewport, frame: FrameContext): void {
    this.#hasRepainted = false;
    const tiles = tilesOf(view);
    const canvases = tiles.map((tile) => this.#updateTile(tile, frame));
    if (canvases.some((canvas, i) => canvas !== this.#shown[i])) {
      this.#element.hidden = false;
      this.#element.replaceChildren(...canvases);
      for (const canvas of canvases) redisplay(canvas);
      this.#shown = canvases;
    }
    this.#element.style.transform = `translateX(${Math.round((tiles[0]?.x ?? 0) * this.#ratio) / this.#ratio}px)`;
  }

  #updateTile(tile: Tile, frame: FrameContext): HTMLCanvasElement {
    const { messages, lanes, wallUs, families } = frame.source;
    const key = `${tile.index} ${tile.view.usPerPx} ${colour('text')} ${wallUs} ${frame.utcOffset} ${families}`;
    const uptoUs = Math.min(messages.uptoUs, lanes.uptoUs);
    const version = isFinal(tile, uptoUs)
      ? `all of ${messages.runs} ${lanes.restores}`
      : `${messages.version} ${lanes.version}`;
    const before = this.#tiles.get(key);
    if (before?.version === version) return before.canvas;
    // While a run continues, only the end of the tile has changed.
    const isIncremental = !isFinal(tile, uptoUs) && before?.run === messages.runs;
    if (before !== undefined) {
      if (isIncremental ? frame.isLive && before.uptoUs > frame.atUs : this.#hasRepainted) return before.canvas;
      this.#hasRepainted ||= !isIncremental;
    }
    const canvas = before?.canvas ?? this.#createCanvas();
    const sinceX =
      before !== undefined && isIncremental
        ? Math.max(0, Math.floor(xOf(tile.view, before.uptoUs - (frame.isLive ? lateUs : settledUs))))
        : 0;
    if (sinceX < tileWidth) this.#paint(canvas, tile, sinceX, frame);
    this.#tiles.delete(key);
    this.#tiles.set(key, { canvas, version, uptoUs, run: messages.runs });
    for (const oldest of this.#tiles.keys()) if (this.#tiles.size > maxTiles) this.#tiles.delete(oldest);
    return canvas;
  }

  #createCanvas(): HTMLCanvasElement {
    const canvas = document.createElement('canvas');
    canvas.width = tileWidth * this.#ratio;
    canvas.height = this.#height * this.#ratio;
    canvas.style.width = `${tileWidth}px`;
    canvas.getContext('2d', { alpha: false })?.scale(this.#ratio, this.#ratio);
    return canvas;
  }

  /** Paints from `sinceX` on. If that is not 0, the part to its left and the axis labels are already painted. */
  #paint(canvas: HTMLCanvasElement, { view }: Tile, sinceX: number, { source, utcOffset }: FrameContext): void {
    const ctx = canvas.getContext('2d') as CanvasRenderingContext2D;
    const lanesHeight = this.#height - axisHeight;
    const around: Viewport = {
      ...view,
      fromUs: instantAt(view, -labelOverhangPx),
      width: tileWidth + 2 * labelOverhangPx,
    };
    const ticks = axisTicksOf(around, source.wallUs, utcOffset).map(({ x, text }) => ({
      x: x - labelOverhangPx,
      text,
    }));
    if (sinceX === 0) paintAxis(ctx, ticks, this.#height);
    ctx.save();
    ctx.beginPath();
    ctx.rect(sinceX, 0, tileWidth, lanesHeight);
    ctx.clip();
    paintScene(ctx, sceneOf(view, this.#rows, source, sinceX), ticks, sinceX);
    ctx.restore();
  }
}
