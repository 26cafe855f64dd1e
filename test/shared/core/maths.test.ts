import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { exp, log, median, power, sine } from '../../../shared/core/maths.ts';

/** The relative error of a value. */
const relativeError = (actual: number, expected: number): number =>
  Math.abs(actual - expected) / Math.max(Math.abs(expected), Number.MIN_VALUE);
const samples = Array.from({ length: 2_000 }, (_, i) => (i + 0.5) / 2_000);

describe('the engine-independent maths functions', () => {
  it('agree with the built-in functions except in the last bits', () => {
    for (const x of samples) {
      expect(relativeError(log(x), Math.log(x))).toBeLessThan(1e-15);
      expect(relativeError(log(x * 1e9), Math.log(x * 1e9))).toBeLessThan(1e-15);
      expect(relativeError(exp(-20 * x), Math.exp(-20 * x))).toBeLessThan(1e-14);
      expect(relativeError(power(x, 0.5), Math.sqrt(x))).toBeLessThan(1e-14);
      expect(Math.abs(sine(4 * x - 2) - Math.sin(2 * Math.PI * (4 * x - 2)))).toBeLessThan(1e-14);
    }
  });

  it('are exact for special values', () => {
    expect([log(1), exp(0), sine(0), sine(7)]).toEqual([0, 1, 0, 0]);
    expect([log(0), log(Number.POSITIVE_INFINITY), log(-1)]).toEqual([
      Number.NEGATIVE_INFINITY,
      Number.POSITIVE_INFINITY,
      Number.NaN,
    ]);
  });
});

describe('the median', () => {
  it('is the middle of the sorted values, and leaves the list unchanged', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: -9, max: 9 }), { minLength: 1, maxLength: 40, size: 'max' }), (values) => {
        const sorted = values.toSorted((a, b) => a - b);
        const middle = (sorted.length - 1) / 2;
        expect(median(Object.freeze(values))).toBe((sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2);
      }),
    );
  });
});
