/**
 * The drift of a raw clock against the leader's. `isDriftBelow` skips the estimate only if the estimate could not show
 * a faulty clock.
 */
import { expect, it } from 'vitest';
import {
  type DriftSample,
  estimateDrift,
  isDriftBelow,
} from '../../../../../shared/algorithms/clocks/estimation/drift.ts';
import { between, type Random, stream } from '../../../../../shared/core/random.ts';
import { microseconds, ppm, type RawTime, seconds } from '../../../../../shared/core/time.ts';

const maxDrift = ppm(400);

/** One reading every two seconds of a clock that gains `rate` ppm. Each reading is within its error bound. */
function readings(random: Random, count: number, rate: number): readonly DriftSample[] {
  return Array.from({ length: count }, (_, i) => {
    const error = microseconds(between(random, 100, 5_000));
    const free = microseconds(2 * i * rate + between(random, -error, error));
    return {
      at: seconds(2 * i) as number as RawTime,
      correction: free,
      pending: microseconds(0),
      error,
      growth: ppm(0),
      free,
      apart: maxDrift,
    };
  });
}

/** The amount by which the estimated drift certainly exceeds the maximum drift between two correct clocks. */
const excess = (samples: readonly DriftSample[]): number => {
  const drift = estimateDrift(samples);
  return drift === undefined ? 0 : Math.abs(drift.rate) - Math.max(drift.uncertainty, drift.worst) - maxDrift;
};

it('no estimate shows a faulty clock if all readings fit a rate that correct clocks can have', () => {
  const random = stream(1, 'drift');
  const drawn = Array.from({ length: 2_000 }, () =>
    readings(random, Math.floor(between(random, 2, 40)), between(random, -600, 600)),
  );
  const within = drawn.filter((samples) => isDriftBelow(samples, maxDrift));
  expect(within.length).toBeGreaterThan(100);
  expect(Math.max(...within.map(excess))).toBeLessThanOrEqual(0);
});

it('a clock that runs far too fast exceeds the limit, and the estimate shows it', () => {
  const fast = readings(stream(1, 'racing'), 32, 3_000);
  expect(isDriftBelow(fast, maxDrift)).toBe(false);
  expect(excess(fast)).toBeGreaterThan(0);
});

it('a fast clock exceeds the limit even if its first and last offsets are equal', () => {
  const [first, ...rest] = readings(stream(1, 'racing'), 32, 3_000) as [DriftSample, ...DriftSample[]];
  expect(isDriftBelow([{ ...first, free: rest.at(-1)?.free ?? first.free }, ...rest], maxDrift)).toBe(false);
});
