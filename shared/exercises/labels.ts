/** Places the labels of a diagram so that they do not cover each other. Lengths are in pixels. */
import { type Attributes, element, escapeXml } from '../exports/markup.ts';

export const fontSize = 12;
/** An estimate that is high enough for the usual sans-serif fonts. */
export const textWidth = (text: string): number =>
  [...text].reduce((width, character) => width + (/[A-Z]/.test(character) ? 8.6 : /[ ,.:[\]()ilt]/.test(character) ? 4.2 : 7.4), 0);

/** The centre of a label. */
export type Position = readonly [x: number, y: number];

export class Labels {
  readonly #placed: { readonly x: number; readonly y: number; readonly width: number }[] = [];
  readonly #left: number;
  readonly #right: number;

  constructor(left: number, right: number) {
    this.#left = left;
    this.#right = right;
  }

  /** Returns the label at the first position that is free, moved inside the margins. Returns no markup if none is free. */
  place(text: string, positions: readonly Position[], style: Attributes): string {
    const width = textWidth(text);
    if (width > this.#right - this.#left) return '';
    const free = positions
      .map(([x, y]) => ({ x: Math.min(this.#right - width / 2, Math.max(this.#left + width / 2, x)), y, width }))
      .find(({ x, y }) => this.#placed.every((other) => Math.abs(other.x - x) > (other.width + width) / 2 + 3 || Math.abs(other.y - y) > fontSize));
    if (free === undefined) return '';
    this.#placed.push(free);
    const halo = { stroke: 'white', 'stroke-width': 5, 'stroke-linejoin': 'round', 'paint-order': 'stroke' };
    return element('text', { x: free.x, y: free.y + 4, 'text-anchor': 'middle', ...halo, ...style }, escapeXml(text));
  }
}
