/**
 * The tiles of the strip, side by side on one element that the browser moves: to scroll paints nothing.
 *
 * Each tile is an opaque canvas with its part of the lanes and of the axis. It is painted again only while more is told of its time.
 */

import { instantAt, type View, xOf } from '../playback/viewport.ts';
import { colour } from '../styles/colours.ts';
import { marksOf } from './axis.ts';
import { paintAxis, paintScene } from './paint.ts';
import { type Row, type Source, sceneOf } from './scene.ts';
import { isFinal, settledUs, type Tile, tilesOf, tileWidth } from './tiles.ts';

export const axisHeight = 20;
const mostTiles = 24;
/**
 * Live, what is told is painted together, once the playhead comes to where nothing is painted yet, and only from so long before that on: what is
 * told later still is painted once the tile is final.
 */
const lateUs = 400_000;
/** The name of a mark reaches into the next tile by less than this, in pixels. */
const namePx = 45;

interface Painted {
  readonly canvas: HTMLCanvasElement;
  /** What had been told when it was painted, and up to which instant. */
  readonly told: string;
  readonly uptoUs: number;
  readonly run: number;
}

/** What all tiles of a frame are painted for. */
export interface Showing {
  readonly source: Source;
  /** The playhead's instant, and whether it moves with what is told. */
  readonly atUs: number;
  readonly isLive: boolean;
  /** How many minutes the viewer's time is ahead of UTC. */
  readonly east: number;
}

export class Sheet {
  readonly #element: HTMLElement;
  readonly #rows: readonly Row[];
  readonly #height: number;
  readonly #ratio = devicePixelRatio;
  readonly #tiles = new Map<string, Painted>();
  #shown: readonly HTMLCanvasElement[] = [];
  /** One tile is painted all anew in each frame at most: another run is no reason to keep the viewer waiting for all of them. */
  #hasRepainted = false;

  /** `height` is that of lanes and axis together, in pixels. */
  constructor(element: HTMLElement, rows: readonly Row[], height: number) {
    this.#element = element;
    this.#rows = rows;
    this.#height = height;
  }

  /** Puts the tiles of `view` in their places, painted as far as is needed. */
  show(view: View, showing: Showing): void {
    this.#hasRepainted = false;
    const tiles = tilesOf(view);
    const canvases = tiles.map((tile) => this.#painted(tile, showing));
    if (canvases.some((canvas, i) => canvas !== this.#shown[i])) {
      this.#element.replaceChildren(...canvases);
      this.#shown = canvases;
    }
    this.#element.style.transform = `translateX(${Math.round((tiles[0]?.x ?? 0) * this.#ratio) / this.#ratio}px)`;
  }

  #painted(tile: Tile, showing: Showing): HTMLCanvasElement {
    const { messages, lanes, wallUs } = showing.source;
    const key = `${tile.index} ${tile.view.usPerPx} ${colour('text')} ${wallUs} ${showing.east}`;
    const uptoUs = Math.min(messages.uptoUs, lanes.uptoUs);
    const told = isFinal(tile, uptoUs) ? `all of ${messages.runs}` : `${messages.version} ${lanes.version}`;
    const before = this.#tiles.get(key);
    if (before?.told === told) return before.canvas;
    // Of what is told as time goes on, only the end is new.
    const goesOn = !isFinal(tile, uptoUs) && before?.run === messages.runs;
    if (before !== undefined) {
      if (goesOn ? showing.isLive && before.uptoUs > showing.atUs : this.#hasRepainted) return before.canvas;
      this.#hasRepainted ||= !goesOn;
    }
    const canvas = before?.canvas ?? this.#blank();
    const sinceX =
      before !== undefined && goesOn ? Math.max(0, Math.floor(xOf(tile.view, before.uptoUs - (showing.isLive ? lateUs : settledUs)))) : 0;
    if (sinceX < tileWidth) this.#paint(canvas, tile, sinceX, showing);
    this.#tiles.delete(key);
    this.#tiles.set(key, { canvas, told, uptoUs, run: messages.runs });
    for (const oldest of this.#tiles.keys()) if (this.#tiles.size > mostTiles) this.#tiles.delete(oldest);
    return canvas;
  }

  #blank(): HTMLCanvasElement {
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [tileWidth * this.#ratio, this.#height * this.#ratio];
    canvas.style.width = `${tileWidth}px`;
    canvas.getContext('2d', { alpha: false })?.scale(this.#ratio, this.#ratio);
    return canvas;
  }

  /** What is left of `sinceX` is there already, and with it the names on the axis. */
  #paint(canvas: HTMLCanvasElement, { view }: Tile, sinceX: number, { source, east }: Showing): void {
    const ctx = canvas.getContext('2d') as CanvasRenderingContext2D;
    const lanesHeight = this.#height - axisHeight;
    const around: View = { ...view, fromUs: instantAt(view, -namePx), width: tileWidth + 2 * namePx };
    const marks = marksOf(around, source.wallUs, east).map(({ x, text }) => ({ x: x - namePx, text }));
    if (sinceX === 0) paintAxis(ctx, marks, this.#height);
    ctx.save();
    ctx.beginPath();
    ctx.rect(sinceX, 0, tileWidth, lanesHeight);
    ctx.clip();
    paintScene(ctx, sceneOf(view, this.#rows, source, sinceX), marks, sinceX);
    ctx.restore();
  }
}
