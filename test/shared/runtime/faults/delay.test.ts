import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stream } from '../../../../shared/core/random.ts';
import { microseconds, milliseconds } from '../../../../shared/core/time.ts';
import {
  constantDelay,
  type Delay,
  parseDelay,
  sampleDelay,
  uniformDelay,
} from '../../../../shared/runtime/faults/delay.ts';

const ms = milliseconds;

describe('a delay as text', () => {
  it.each<[string, Delay]>([
    ['constant:10ms', constantDelay(ms(10))],
    ['constant:0ms', constantDelay(ms(0))],
    ['uniform:5ms:25ms', uniformDelay(ms(5), ms(25))],
    ['uniform:5ms:5ms', uniformDelay(ms(5), ms(5))],
    ['normal:20ms:5ms', { distribution: 'normal', mean: ms(20), deviation: ms(5) }],
    ['exponential:10ms', { distribution: 'exponential', mean: ms(10) }],
    ['shifted:10ms:5ms', { distribution: 'shifted', least: ms(10), mean: ms(5) }],
    ['uniform:250us:0.5s', uniformDelay(microseconds(250), ms(500))],
  ])('%s is parsed', (text, delay) => expect(parseDelay(text)).toEqual(delay));

  it.each([
    '',
    'constant',
    'constant:',
    'constant:10',
    'constant:-1ms',
    'constant:1ms:2ms',
    'uniform:5ms',
    'uniform:25ms:5ms',
    'uniform:5ms:25ms:35ms',
    'uniform::25ms',
    'normal:5ms',
    'normal:5ms:-1ms',
    'exponential:1ms:1ms',
    'pareto:1ms',
    'toString:5ms',
  ])('%j is rejected', (text) => expect(parseDelay(text)).toBeUndefined());

  it('matches the distribution in any letter case', () => {
    expect(parseDelay('Uniform:5ms:25ms')).toEqual({ distribution: 'uniform', least: 5_000, most: 25_000 });
  });
});

describe('a sampled delay', () => {
  const n = 100_000;
  const moments = (delay: Delay) => {
    const random = stream(1, 'delay');
    const xs = Array.from({ length: n }, () => sampleDelay(delay, random) / 1_000);
    const mean = xs.reduce((a, x) => a + x, 0) / n;
    return {
      mean,
      deviation: Math.sqrt(xs.reduce((a, x) => a + (x - mean) ** 2, 0) / n),
      least: Math.min(...xs.slice(0, 50_000)),
    };
  };

  it.each<[string, number, number]>([
    ['constant:10ms', 10, 0],
    ['uniform:5ms:25ms', 15, 20 / Math.sqrt(12)],
    ['normal:50ms:5ms', 50, 5],
    ['exponential:10ms', 10, 10],
  ])('%s has mean %d ms and deviation %d ms', (text, mean, deviation) => {
    const drawn = moments(parseDelay(text) as Delay);
    expect(Math.abs(drawn.mean / mean - 1)).toBeLessThan(0.015);
    expect(Math.abs(drawn.deviation - deviation)).toBeLessThan(0.015 * Math.max(deviation, 0.001));
  });

  it('is a whole number of microseconds and never negative, even from a normal distribution', async () => {
    const random = stream(2, 'delay');
    const texts = ['constant:3us', 'uniform:0us:9us', 'normal:1ms:5ms', 'exponential:1ms'];
    await fc.assert(
      fc.property(fc.constantFrom(...texts), (text) => {
        const drawn = sampleDelay(parseDelay(text) as Delay, random);
        expect(Number.isSafeInteger(drawn)).toBe(true);
        expect(drawn).toBeGreaterThanOrEqual(0);
      }),
      { numRuns: 2_000 },
    );
  });

  it('stays within the range of a uniform distribution', () => {
    const random = stream(3, 'delay');
    const drawn = Array.from({ length: 10_000 }, () =>
      sampleDelay(uniformDelay(microseconds(3), microseconds(5)), random),
    );
    expect(new Set(drawn)).toEqual(new Set([3, 4, 5]));
  });
});
