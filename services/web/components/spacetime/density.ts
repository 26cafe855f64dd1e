/**
 * Message density, which the space-time diagram shows if it has too many arrows to draw. Messages are counted by the
 * sender's lane (its line in the diagram), by family (such as `election`) and by pixel column.
 */
import { type Family, families, familyOf } from '../../styles/message-style.ts';
import type { Arrow } from './scene.ts';

export interface DensityCell {
  /** The left edge of the column, and the y of the lane's line. */
  readonly x: number;
  readonly y: number;
  readonly family: Family;
  /** The count relative to that of the busiest cell, in (0, 1]. */
  readonly share: number;
}

/** In pixels. */
export const columnWidth = 4;
/** An upper limit on a lane's y, used to pack a cell's position into one key. */
const maxLaneY = 4_096;

export function densityOf(arrows: readonly Arrow[]): readonly DensityCell[] {
  const cells = new Map<number, Omit<DensityCell, 'share'> & { n: number }>();
  let maxCount = 1;
  for (const { message, from } of arrows) {
    const column = Math.floor(from[0] / columnWidth);
    const family = familyOf(message.kind);
    const key = (column * maxLaneY + from[1]) * families.length + families.indexOf(family);
    const cell = cells.get(key) ?? { x: column * columnWidth, y: from[1], family, n: 0 };
    if (cell.n === 0) cells.set(key, cell);
    cell.n += 1;
    maxCount = Math.max(maxCount, cell.n);
  }
  return [...cells.values()].map(({ x, y, family, n }) => ({ x, y, family, share: n / maxCount }));
}
