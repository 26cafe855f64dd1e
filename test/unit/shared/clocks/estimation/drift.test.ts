/** How fast a raw clock drifts against the leader's: an estimate is made only where one could say more than that it does not know. */
import { expect, it } from 'vitest';
import { type DriftSample, estimateDrift, isDriftBelow } from '../../../../../shared/clocks/estimation/drift.ts';
import { between, type Random, stream } from '../../../../../shared/random.ts';
import { microseconds, ppm, type RawTime, seconds } from '../../../../../shared/time.ts';

const sound = ppm(400);

/** A reading every two seconds of a clock that gains `rate`, each as wrong as it may be or less. */
function readings(random: Random, count: number, rate: number): readonly DriftSample[] {
  return Array.from({ length: count }, (_, i) => {
    const error = microseconds(between(random, 100, 5_000));
    const free = microseconds(2 * i * rate + between(random, -error, error));
    return { at: seconds(2 * i) as number as RawTime, correction: free, pending: microseconds(0), error, growth: ppm(0), free, apart: sound };
  });
}

/** By how much the clock surely gains more than two sound ones can part, by any estimate over these readings. */
const excess = (samples: readonly DriftSample[]): number => {
  const drift = estimateDrift(samples);
  return drift === undefined ? 0 : Math.abs(drift.rate) - Math.max(drift.uncertainty, drift.worst) - sound;
};

it('no estimate convicts a clock whose readings all lie within their errors of a line that sound clocks may follow', () => {
  const random = stream(1, 'drift');
  const drawn = Array.from({ length: 2_000 }, () => readings(random, Math.floor(between(random, 2, 40)), between(random, -600, 600)));
  const within = drawn.filter((samples) => isDriftBelow(samples, sound));
  expect(within.length).toBeGreaterThan(100);
  expect(Math.max(...within.map(excess))).toBeLessThanOrEqual(0);
});

it('a clock that races is not within them, and is convicted', () => {
  const racing = readings(stream(1, 'racing'), 32, 3_000);
  expect(isDriftBelow(racing, sound)).toBe(false);
  expect(excess(racing)).toBeGreaterThan(0);
});

it('nor is one that raced and shows in the end what it showed at first', () => {
  const [first, ...rest] = readings(stream(1, 'racing'), 32, 3_000) as [DriftSample, ...DriftSample[]];
  expect(isDriftBelow([{ ...first, free: rest.at(-1)?.free ?? first.free }, ...rest], sound)).toBe(false);
});
