/**
 * A bug planted into a discipline. No checker can name one: claims rest on `track.ts`, and stay true along any line. It shows in how far the
 * line is from the truth, which `test/unit/shared/disciplines.test.ts` holds against that of the sound discipline.
 */
import type { Exchange } from '../estimation/exchange.ts';
import type { Fit } from './descriptor.ts';

export interface Mutant {
  readonly name: string;
  /** What it does wrong. */
  readonly says: string;
  readonly plant: (fit: Fit) => Fit;
}

/** Lays the line through other exchanges than those that were heard. */
export const hearing =
  (change: (exchanges: readonly Exchange[]) => readonly Exchange[]): Mutant['plant'] =>
  (sound) =>
  (exchanges, expected) => {
    const [first = exchanges[0], ...rest] = change(exchanges);
    return sound([first, ...rest], expected);
  };
