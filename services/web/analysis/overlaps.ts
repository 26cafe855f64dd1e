/** When two nodes were at once what only one may be: for the leaders of a split network, and for critical sections that overlap. */
import type { Bar } from '../history/lanes.ts';

export interface Overlap {
  readonly fromUs: number;
  readonly toUs: number;
}

/** Of `bar` with those of other nodes, each as long as it lasted. */
export const overlapsOf = (bar: Bar, bars: readonly Bar[]): readonly Overlap[] =>
  bars.flatMap((other) => {
    const [fromUs, toUs] = [Math.max(bar.fromUs, other.fromUs), Math.min(bar.toUs, other.toUs)];
    return other.node === bar.node || other.kind !== bar.kind || toUs <= fromUs ? [] : [{ fromUs, toUs }];
  });
