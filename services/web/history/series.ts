/** A list in the order of true time that grows at its end. All but the newest items are packed in blocks, and forgotten in blocks. */
import { packed } from './packed.ts';

/** For so long the page remembers what it was told. */
export const rememberedUs = 600_000_000;

interface Block<T> {
  readonly fromUs: number;
  readonly items: () => readonly T[];
}

export class Series<T> {
  readonly #instant: (item: T) => number;
  readonly #size: number;
  #blocks: Block<T>[] = [];
  #newest: T[] = [];

  /** `instant` is in microseconds; a block holds `size` items, which are plain data. */
  constructor(instant: (item: T) => number, size: number) {
    this.#instant = instant;
    this.#size = size;
  }

  get length(): number {
    return this.#inBlocks + this.#newest.length;
  }

  get firstUs(): number | undefined {
    return this.#blocks[0]?.fromUs ?? this.#newest.slice(0, 1).map(this.#instant)[0];
  }

  get(place: number): T | undefined {
    return place < this.#inBlocks ? this.#blocks[Math.floor(place / this.#size)]?.items()[place % this.#size] : this.#newest[place - this.#inBlocks];
  }

  /** From one place until before another, as far as there are items. */
  slice(from: number, to: number): readonly T[] {
    const items: T[] = [];
    for (let place = Math.max(0, from); place < Math.min(to, this.length); place += 1) items.push(this.get(place) as T);
    return items;
  }

  /** How many items are no later than `atUs`. */
  countUpTo(atUs: number): number {
    const newest = lastUpTo(this.#newest, atUs, this.#instant) + 1;
    if (newest > 0) return this.#inBlocks + newest;
    const block = this.#blockAt(atUs);
    return block < 0 ? 0 : block * this.#size + lastUpTo((this.#blocks[block] as Block<T>).items(), atUs, this.#instant) + 1;
  }

  /** Those after one instant, up to and including another. */
  between(afterUs: number, toUs: number): readonly T[] {
    return this.slice(this.countUpTo(afterUs), this.countUpTo(toUs));
  }

  /** After all that are no later. Answers its place. */
  insert(item: T): number {
    const place = this.countUpTo(this.#instant(item));
    this.#newest.splice(this.#unpackFrom(place), 0, item);
    // What is told late comes in order as well, so nothing is packed that is near the last insertion.
    while (place - this.#inBlocks >= 2 * this.#size) {
      const items = this.#newest.splice(0, this.#size);
      this.#blocks.push({ fromUs: this.#instant(items[0] as T), items: packed(items) });
    }
    return place;
  }

  remove(place: number): void {
    this.#newest.splice(this.#unpackFrom(place), 1);
  }

  /** Takes out the blocks that are wholly before `sinceUs`, or wholly beyond the newest `most` items, and answers them. */
  forget(sinceUs: number, most = Number.POSITIVE_INFINITY): readonly Block<T>[] {
    return this.#blocks.splice(0, Math.max(this.#blockAt(sinceUs - 1), (this.length - most) / this.#size));
  }

  clear(): void {
    this.#blocks = [];
    this.#newest = [];
  }

  get #inBlocks(): number {
    return this.#blocks.length * this.#size;
  }

  #blockAt(atUs: number): number {
    return lastUpTo(this.#blocks, atUs, ({ fromUs }) => fromUs);
  }

  /** Answers which of the newest it is then. */
  #unpackFrom(place: number): number {
    while (place < this.#inBlocks) this.#newest.unshift(...(this.#blocks.pop() as Block<T>).items());
    return place - this.#inBlocks;
  }
}

/** The place of the last element whose instant is no later than `atUs`, in a list in the order of time; -1 for none. */
export function lastUpTo<T>(list: readonly T[], atUs: number, instant: (element: T) => number): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (instant(list[middle] as T) <= atUs) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
