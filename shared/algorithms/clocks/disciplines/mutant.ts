/**
 * A mutant of a discipline: a version of a clock's line fit with a deliberate bug. No checker can detect such a mutant,
 * because the error bounds come from `shared/algorithms/clocks/estimation/track.ts` and hold for any fit. Instead,
 * `test/shared/algorithms/clocks/disciplines/disciplines.test.ts` compares the error of the mutant's fit with that of the
 * correct fit.
 */
import type { Exchange } from '../estimation/exchange.ts';
import type { FitFunction } from './descriptor.ts';

export interface Mutant {
  readonly name: string;
  /** A description of the bug. */
  readonly says: string;
  readonly plant: (fit: FitFunction) => FitFunction;
}

/** Builds a mutant that alters the exchanges before the fit. */
export const alterExchanges =
  (change: (exchanges: readonly Exchange[]) => readonly Exchange[]): Mutant['plant'] =>
  (correctFit) =>
  (exchanges, expected) => {
    const [first = exchanges[0], ...rest] = change(exchanges);
    return correctFit([first, ...rest], expected);
  };
