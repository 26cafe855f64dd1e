/**
 * Divides the space-time diagram into tiles, each for one span of true time. `services/web/components/spacetime/sheet.ts` places
 * them side by side. A tile is painted once, unless more of its events may still arrive.
 */
import type { Viewport } from '../../data/playback/viewport.ts';

export const tileWidth = 512;
/** A running node reports its events within this time. */
export const settledUs = 2_000_000;

export interface Tile {
  /** The tile's number, counted from true time zero at this zoom level. */
  readonly index: number;
  /** The tile's left edge in the view, in pixels. */
  readonly x: number;
  readonly view: Viewport;
}

export function tilesOf({ fromUs, usPerPx, width }: Viewport): readonly Tile[] {
  const tileUs = tileWidth * usPerPx;
  const first = Math.floor(fromUs / tileUs);
  const last = Math.floor((fromUs + width * usPerPx) / tileUs);
  return Array.from({ length: last - first + 1 }, (_, i) => {
    const index = first + i;
    return {
      index,
      x: (index * tileUs - fromUs) / usPerPx,
      view: { fromUs: index * tileUs, usPerPx, width: tileWidth },
    };
  });
}

/** A tile is final if all its events have arrived. */
export const isFinal = ({ view }: Tile, uptoUs: number): boolean =>
  view.fromUs + view.width * view.usPerPx + settledUs < uptoUs;
