/** Writes the calculations that the lessons and the Clocks view show. All values are given in microseconds. */

import { median } from '../../core/maths.ts';
import { describeDuration } from '../../core/text/duration.ts';

export { averageNameOf } from '../../runtime/sentences/round.ts';

const sumOf = (terms: readonly number[]): number => terms.reduce((sum, term) => sum + term, 0);

/** What a reader with a calculator gets. `name` comes from `averageNameOf`. */
function calculate(name: string, terms: readonly number[]): number {
  if (name === 'median') return median(terms);
  const kept = name === 'mean' ? terms : terms.toSorted((a, b) => a - b).slice(1, -1);
  return sumOf(kept) / kept.length;
}

/** A sum needs one unit, but the user has given a large jump in minutes. */
export const noteMinutes = (us: number): string => (Math.abs(us) < 120e6 ? '' : ` (${describeDuration(us)})`);

/** Formats microseconds in `unit`, rounded to `unitUs`. */
export function formatterFor(unitUs: number, unit: 'ms' | 's' = 'ms') {
  /** A half is rounded away from zero, as by a calculator. */
  const round = (us: number): number => Math.sign(us) * Math.round(Math.abs(us) / unitUs) * unitUs;
  const number = (us: number): string => `${round(us) / (unit === 's' ? 1e6 : 1e3)}`.replace('-', '−');
  const operand = (us: number): string => (round(us) < 0 ? `(${number(us)})` : number(us));
  const ms = (us: number): string => `${number(us)}\u00a0${unit}`;
  const signed = (us: number): string => `${round(us) > 0 ? '+' : ''}${ms(us)}`;

  /** Rounds the recorded average `us` up or down, so that it follows from its rounded terms. */
  function roundAverage(name: string, terms: readonly number[], us: number): number {
    const resultUs = calculate(name, terms);
    return round(Math.abs(resultUs - us) <= unitUs ? resultUs : us);
  }

  function average(name: string, terms: readonly number[], us: number): string {
    // A history may not record the terms of a round.
    if (terms.length === 0) return `${name} = ${signed(us)}`;
    const result = `${calculate(name, terms) === us ? '=' : '≈'} ${signed(us)}`;
    if (name !== 'mean') return `${name} of ${terms.map(number).join(', ')} ${result}`;
    return `mean = (${terms.map(operand).join(' + ')}) / ${terms.length} = ${number(sumOf(terms))} / ${terms.length} ${result}`;
  }
  return { unit, round, number, operand, ms, signed, roundAverage, average };
}

/** The unit of a correction that is not large. */
export const fineUnitUs = 10;

/** The largest unit is written in seconds. */
export const formatterOfRound = (unitUs: number): ReturnType<typeof formatterFor> =>
  formatterFor(unitUs, unitUs > 1_000 ? 's' : 'ms');
