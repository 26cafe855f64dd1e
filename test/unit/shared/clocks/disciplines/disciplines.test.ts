/** Disciplines side by side, on the same exchanges: what each makes of delays that only ever add. */
import { describe, expect, it } from 'vitest';
import type { FitFunction } from '../../../../../shared/clocks/disciplines/descriptor.ts';
import { disciplines } from '../../../../../shared/clocks/disciplines/index.ts';
import { mutants as ofKalman } from '../../../../../shared/clocks/disciplines/kalman/mutants.ts';
import { mutants as ofRegression } from '../../../../../shared/clocks/disciplines/regression/mutants.ts';
import { mutants as ofStrip } from '../../../../../shared/clocks/disciplines/strip/mutants.ts';
import type { Exchange } from '../../../../../shared/clocks/estimation/exchange.ts';
import { type Random, stream } from '../../../../../shared/random.ts';
import { type Duration, ppm, type RawTime } from '../../../../../shared/time.ts';

/** A minute of exchanges with a clock that gains 50 ppm on ours, and is 0.7 s ahead at the last. */
function exchanges(delay: (random: Random) => number, seed: number): [Exchange, ...Exchange[]] {
  const random = stream(seed, 'delays');
  return Array.from({ length: 240 }, (_, i) => {
    const ahead = 700_000 - 50 * ((239 - i) / 4);
    const at = (i * 250_000) as RawTime;
    return { asked: at, at, high: Math.round(ahead + delay(random)) as Duration, low: Math.round(ahead - delay(random)) as Duration };
  }) as [Exchange, ...Exchange[]];
}
const names = Object.keys(disciplines) as (keyof typeof disciplines)[];

/** How far each is off in the mean over twenty such minutes. */
function errors(delay: (random: Random) => number): Readonly<Record<(typeof names)[number], number>> {
  const runs = Array.from({ length: 20 }, (_, seed) => exchanges(delay, seed));
  const mean = (name: (typeof names)[number]): number =>
    runs.reduce((sum, run) => sum + Math.abs(disciplines[name].fit(run, ppm(0)).ahead - 700_000), 0) / runs.length;
  return Object.fromEntries(names.map((name) => [name, mean(name)])) as Record<(typeof names)[number], number>;
}

it.each(names)('%s finds the line where all delays are alike', (name) => {
  const line = disciplines[name].fit(
    exchanges(() => 8_000, 1),
    ppm(0),
  );
  expect(Math.abs(line.ahead - 700_000)).toBeLessThan(5);
  expect(Math.abs(line.rate - 50)).toBeLessThan(2);
});

it.each(names)('%s keeps the rate that was expected after a single exchange', (name) => {
  const [first] = exchanges(() => 8_000, 1);
  expect(Math.round(disciplines[name].fit([first], ppm(-33)).rate)).toBe(-33);
});

describe('the widest strip', () => {
  it('errs by less than half as much as the others where delays lie between 5 and 15 ms', () => {
    const { strip, regression, kalman } = errors((random) => 5_000 + 10_000 * random());
    expect(Math.max(strip / regression, strip / kalman)).toBeLessThan(0.5);
  });
  it('and where they have a long tail', () => {
    const { strip, regression, kalman } = errors((random) => -10_000 * Math.log(1 - random()));
    expect(Math.max(strip / regression, strip / kalman)).toBeLessThan(0.5);
  });
});

describe.each(names)('a bug that is planted into %s', (name) => {
  const runs = Array.from({ length: 20 }, (_, seed) => exchanges((random) => 500 - 200 * Math.log(1 - random()), seed));
  /** How far a clock that runs along the line is off at its next reading, two seconds later, in all runs together. */
  const errorOf = (lineOf: FitFunction): number =>
    runs.map((run) => lineOf(run, ppm(0))).reduce((sum, { ahead, rate }) => sum + Math.abs(ahead + 2 * rate - 700_100), 0);
  const { fit } = disciplines[name];
  it.each({ strip: ofStrip, regression: ofRegression, kalman: ofKalman }[name])('doubles its error at least: $says', ({ plant }) =>
    expect(errorOf(plant(fit))).toBeGreaterThan(2 * errorOf(fit)),
  );
});
