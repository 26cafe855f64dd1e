/** Compares the nodes of an election. The stronger of two nodes is the higher one, unless the lowest id must win. */
import type { Winner } from '../types.ts';

interface Ranking {
  readonly winner?: Winner;
}

export const outranks = ({ winner }: Ranking, a: number, b: number): boolean => (winner === 'lowest' ? a < b : a > b);

export const fromWeakest = (ranking: Ranking, ids: readonly number[]): readonly number[] =>
  ids.toSorted((a, b) => (outranks(ranking, a, b) ? 1 : -1));

export const strongestOf = (ranking: Ranking, ids: readonly number[]): number => fromWeakest(ranking, ids).at(-1) ?? 0;

/** Adapts a sentence that was written for the highest id as the winner. */
export const wordFor = ({ winner }: Ranking, text: string): string =>
  winner === 'lowest'
    ? text.replaceAll(/\b(high|low)(?=er\b|est\b)/g, (word) => (word === 'high' ? 'low' : 'high'))
    : text;
