/** Where more messages are sent than could be told apart: how many leave each lane, by family and column, instead of an arrow for each. */
import { type Family, families, familyOf } from '../styles/message-style.ts';
import type { Arrow } from './scene.ts';

export interface Heap {
  /** The left edge of its column, and the lane's line. */
  readonly x: number;
  readonly y: number;
  readonly family: Family;
  /** From just above 0 to 1, where most leave. */
  readonly share: number;
}

/** In pixels. */
export const columnWidth = 4;
/** No lane lies further down. */
const tallest = 4_096;

export function densityOf(arrows: readonly Arrow[]): readonly Heap[] {
  const heaps = new Map<number, Omit<Heap, 'share'> & { n: number }>();
  let most = 1;
  for (const { message, from } of arrows) {
    const column = Math.floor(from[0] / columnWidth);
    const family = familyOf(message.kind);
    const key = (column * tallest + from[1]) * families.length + families.indexOf(family);
    const heap = heaps.get(key) ?? { x: column * columnWidth, y: from[1], family, n: 0 };
    if (heap.n === 0) heaps.set(key, heap);
    heap.n += 1;
    most = Math.max(most, heap.n);
  }
  return [...heaps.values()].map(({ x, y, family, n }) => ({ x, y, family, share: n / most }));
}
