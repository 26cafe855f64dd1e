/**
 * The strip is painted in tiles of true time, each once, and laid side by side (`sheet.ts`). What may
 * still change, since not everything of it has been told, is painted again.
 */
import type { View } from '../playback/viewport.ts';

export const tileWidth = 512;
/** Nodes tell what happened within this time, unless they are gone. */
export const settledUs = 2_000_000;

export interface Tile {
  /** How manieth since the beginning of true time, at this zoom. */
  readonly index: number;
  /** Where it begins on the strip. */
  readonly x: number;
  readonly view: View;
}

export function tilesOf({ fromUs, usPerPx, width }: View): readonly Tile[] {
  const each = tileWidth * usPerPx;
  const first = Math.floor(fromUs / each);
  const last = Math.floor((fromUs + width * usPerPx) / each);
  return Array.from({ length: last - first + 1 }, (_, i) => {
    const index = first + i;
    return { index, x: (index * each - fromUs) / usPerPx, view: { fromUs: index * each, usPerPx, width: tileWidth } };
  });
}

/** A tile that was painted with everything told is final. */
export const isFinal = ({ view }: Tile, uptoUs: number): boolean => view.fromUs + view.width * view.usPerPx + settledUs < uptoUs;
