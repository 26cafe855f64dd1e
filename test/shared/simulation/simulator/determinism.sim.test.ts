/** The same seed gives the same run, byte for byte, so every simulation result can be reproduced. */

import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { microseconds } from '../../../../shared/core/time.ts';
import { oneReading } from '../../../helpers/sim/clock-experiment.ts';
import { measureClocks } from '../../../helpers/sim/measure.ts';
import { runRandomClocks } from '../../../helpers/sim/random-clocks.ts';

const hash = (seed: number): string =>
  createHash('sha256')
    .update(JSON.stringify(runRandomClocks(seed).history))
    .digest('hex');

describe('a simulated run', () => {
  it.each([1, 2, 3, 5, 8])('of seed %d is the same every time', (seed) => expect(hash(seed)).toBe(hash(seed)));

  it('differs for another seed', () => expect(new Set([1, 2, 3, 5, 8, 13, 21].map(hash)).size).toBe(7));

  it('numbers its events without a gap, and emits them in the order of true time', () => {
    const { history } = runRandomClocks(4);
    expect(history.map((e) => e.seq)).toEqual(history.map((_, i) => i + 1));
    expect(history.filter((e, i) => e.trueUs < (history[i - 1]?.trueUs ?? 0))).toEqual([]);
  });

  it('records every time in whole microseconds', () => {
    const instants = [4, 5, 6].flatMap((seed) => runRandomClocks(seed).history.flatMap((e) => [e.trueUs, e.clockUs]));
    expect(instants.filter((at) => !Number.isSafeInteger(at))).toEqual([]);
  });
});

describe('a measurement', () => {
  const experiment = { ...oneReading, nodes: 3, loss: 0.1, offset: microseconds(500_000), runs: 20 };
  it('is the same for the same seed, and differs for another seed', () => {
    const measured = (seed: number) => JSON.stringify({ ...measureClocks({ ...experiment, seed }), seed: 0 });
    expect(measured(7)).toBe(measured(7));
    expect(measured(8)).not.toBe(measured(7));
  });
});
