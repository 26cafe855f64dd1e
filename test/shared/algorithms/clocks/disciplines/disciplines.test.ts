/** Compares the disciplines on the same exchanges, with delays that are never negative. */
import { describe, expect, it } from 'vitest';
import type { FitFunction } from '../../../../../shared/algorithms/clocks/disciplines/descriptor.ts';
import { disciplines } from '../../../../../shared/algorithms/clocks/disciplines/index.ts';
import { mutants as kalmanMutants } from '../../../../../shared/algorithms/clocks/disciplines/kalman/mutants.ts';
import { mutants as regressionMutants } from '../../../../../shared/algorithms/clocks/disciplines/regression/mutants.ts';
import { mutants as stripMutants } from '../../../../../shared/algorithms/clocks/disciplines/strip/mutants.ts';
import type { Exchange } from '../../../../../shared/algorithms/clocks/estimation/exchange.ts';
import { type Random, stream } from '../../../../../shared/core/random.ts';
import { type Duration, ppm, type RawTime } from '../../../../../shared/core/time.ts';

/** One minute of exchanges with a clock that gains 50 ppm on the local one, and is 0.7 s ahead at the end. */
function exchanges(delay: (random: Random) => number, seed: number): [Exchange, ...Exchange[]] {
  const random = stream(seed, 'delays');
  return Array.from({ length: 240 }, (_, i) => {
    const ahead = 700_000 - 50 * ((239 - i) / 4);
    const at = (i * 250_000) as RawTime;
    return {
      asked: at,
      at,
      high: Math.round(ahead + delay(random)) as Duration,
      low: Math.round(ahead - delay(random)) as Duration,
    };
  }) as [Exchange, ...Exchange[]];
}
const names = Object.keys(disciplines) as (keyof typeof disciplines)[];

/** The mean error of each discipline over twenty runs. */
function errors(delay: (random: Random) => number): Readonly<Record<(typeof names)[number], number>> {
  const runs = Array.from({ length: 20 }, (_, seed) => exchanges(delay, seed));
  const mean = (name: (typeof names)[number]): number =>
    runs.reduce((sum, run) => sum + Math.abs(disciplines[name].fit(run, ppm(0)).ahead - 700_000), 0) / runs.length;
  return Object.fromEntries(names.map((name) => [name, mean(name)])) as Record<(typeof names)[number], number>;
}

it.each(names)('%s finds the exact line if all delays are equal', (name) => {
  const line = disciplines[name].fit(
    exchanges(() => 8_000, 1),
    ppm(0),
  );
  expect(Math.abs(line.ahead - 700_000)).toBeLessThan(5);
  expect(Math.abs(line.rate - 50)).toBeLessThan(2);
});

it.each(names)('%s keeps the expected rate after a single exchange', (name) => {
  const [first] = exchanges(() => 8_000, 1);
  expect(Math.round(disciplines[name].fit([first], ppm(-33)).rate)).toBe(-33);
});

describe('the widest strip', () => {
  it('has less than half the error of the others if delays are between 5 and 15 ms', () => {
    const { strip, regression, kalman } = errors((random) => 5_000 + 10_000 * random());
    expect(Math.max(strip / regression, strip / kalman)).toBeLessThan(0.5);
  });
  it('has less than half the error of the others if delays have a long tail', () => {
    const { strip, regression, kalman } = errors((random) => -10_000 * Math.log(1 - random()));
    expect(Math.max(strip / regression, strip / kalman)).toBeLessThan(0.5);
  });
});

describe.each(names)('a mutant of %s', (name) => {
  const runs = Array.from({ length: 20 }, (_, seed) => exchanges((random) => 500 - 200 * Math.log(1 - random()), seed));
  /** The error of the fit at the next reading, two seconds later, summed over all runs. */
  const errorOf = (lineOf: FitFunction): number =>
    runs
      .map((run) => lineOf(run, ppm(0)))
      .reduce((sum, { ahead, rate }) => sum + Math.abs(ahead + 2 * rate - 700_100), 0);
  const { fit } = disciplines[name];
  it.each({ strip: stripMutants, regression: regressionMutants, kalman: kalmanMutants }[name])(
    'at least doubles the error: $says',
    ({ plant }) => expect(errorOf(plant(fit))).toBeGreaterThan(2 * errorOf(fit)),
  );
});
