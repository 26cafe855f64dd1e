/** The pictures of how a clock follows another, from events and errors that are known. */
import { describe, expect, it } from 'vitest';
import type { ConsoleEvent } from '../../../../../services/console/protocol/live-frames.ts';
import { allanDeviationOf, fitResidualsOf, histogramOf, ratesOf, uncorrectedErrors } from '../../../../../services/web/analysis/clock-statistics.ts';

const fitted = (node: number, of: number, at: number, over: object = {}): ConsoleEvent =>
  ({
    ...{ kind: 'clock.fitted', node, of, incarnation: 1, trueUs: at, at, ahead: 1_000, rate: 100, margin: 50, exchanges: 2 },
    ...{ heard: [{ at, high: 1_060, low: 950 }], ...over },
  }) as unknown as ConsoleEvent;

describe('the strip of a clock', () => {
  it('is drawn around the newest line, which slopes as the other crystal gains', () => {
    const strip = fitResidualsOf([fitted(1, 5, 1e6), fitted(1, 5, 3e6, { ahead: 1_200 }), fitted(2, 5, 4e6)], 1, 5);
    expect(strip).toMatchObject({ marginUs: 50, used: 2, usedS: 2, ratePpm: 100 });
    // Two seconds ago the line lay 200 us lower.
    expect(strip?.above).toEqual([
      [2, 60],
      [0, -140],
    ]);
  });

  it('is the one that its leader has laid where peers are read by that, and slopes the other way', () => {
    expect(fitResidualsOf([fitted(5, 1, 1e6)], 1, 5)?.ratePpm).toBe(-100);
    expect(fitResidualsOf([fitted(5, 2, 1e6)], 1, 5)).toBeUndefined();
  });
});

describe('the rates of a clock', () => {
  it('are those of its lines, beside how fast the crystal of its leader truly gains on its own', () => {
    const told = [fitted(1, 5, 1e6), fitted(1, 5, 3e6, { rate: 90 }), fitted(2, 5, 4e6)];
    expect(ratesOf(told, 1, 5, [{ atUs: 2e6, own: -60, leaders: 20 }], 5e6)).toEqual({
      estimated: [
        [4, 100],
        [2, 90],
      ],
      true: [[3, 80]],
      bendsS: [],
    });
    expect(ratesOf([fitted(5, 1, 1e6)], 1, 5, [], 1e6).estimated).toEqual([[0, -100]]);
  });

  it('bend where a line was laid through fewer exchanges than the one before', () => {
    const told = [128, 136, 32, 40].map((exchanges, i) => fitted(1, 5, i * 2e6, { exchanges }));
    expect(ratesOf(told, 1, 5, [], 6e6).breakpointsS).toEqual([2]);
  });
});

it('a clock that nobody corrects is off by what its rates add up to', () => expect(uncorrectedErrors([100, 100, -50], 0.5)).toEqual([50, 100, 75]));

it('a histogram has nought in its middle, and all of the errors in it', () => {
  expect(histogramOf([-100, 0, 0, 50, 100], 5)).toEqual({ shares: [0.2, 0, 0.4, 0.2, 0.2], fromUs: -100, widthUs: 40 });
  expect(histogramOf([], 5)).toBeUndefined();
});

describe('the Allan deviation', () => {
  it('of a clock at a steady rate is nothing, however wrong that is', () => {
    const steady = Array.from({ length: 64 }, (_, i) => 3 * i);
    expect(allanDeviationOf(steady, 0.5).map(({ tauS }) => tauS)).toEqual([0.5, 1, 2, 4, 8]);
    expect(Math.max(...allanDeviationOf(steady, 0.5).map(({ ppm }) => ppm))).toBeCloseTo(0, 9);
  });

  it('is what the sum says: errors that alternate by 1 us each second differ by sqrt(8) ppm over a second', () => {
    const alternating = Array.from({ length: 64 }, (_, i) => (i % 2 === 0 ? 0.5 : -0.5));
    expect(allanDeviationOf(alternating, 1)[0]?.ppm).toBeCloseTo(Math.sqrt(2), 6);
  });
});
