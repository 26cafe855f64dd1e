/** Finds the clocks that agreed in a Berkeley round. */
import type { ConsoleEvent } from '../../../console/protocol/live-frames.ts';

/** The event `berkeley.round-finished` lists the candidates. Those that agree are the ones nearest to the result. */
export const agreeingClocks = <C extends { readonly id: number; readonly us: number }>(
  { averaged, agreeing }: ConsoleEvent,
  clocks: readonly C[],
  averageUs: number,
): readonly C[] =>
  clocks
    .filter(({ id }) => Array.isArray(averaged) && averaged.includes(id))
    .toSorted((a, b) => Math.abs(a.us - averageUs) - Math.abs(b.us - averageUs))
    .slice(0, Number(agreeing));
