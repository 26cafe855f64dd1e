/**
 * Finds the times at which two nodes held an exclusive role together: two leaders in a partitioned network, or
 * overlapping critical sections.
 */

import type { Bar } from '../history/lanes.ts';
import type { TimeSpan } from '../playback/viewport.ts';

/**
 * A bar is the time span of one activity of one node. Returns the overlaps of `bar` with other nodes' bars of the same
 * kind.
 */
export const overlapsOf = (bar: Bar, bars: readonly Bar[]): readonly TimeSpan[] =>
  bars.flatMap((other) => {
    const fromUs = Math.max(bar.fromUs, other.fromUs);
    const toUs = Math.min(bar.toUs, other.toUs);
    return other.node === bar.node || other.kind !== bar.kind || toUs <= fromUs ? [] : [{ fromUs, toUs }];
  });
