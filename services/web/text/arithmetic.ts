/** Writes the calculations that the lessons and the Clocks view show. All values are given in microseconds. */

export { averageNameOf } from '../../../shared/runtime/sentences/round.ts';

/** Formats microseconds as milliseconds, rounded to `unitUs`. */
export function formatterFor(unitUs: number) {
  /** A half is rounded away from zero, as by a calculator. */
  const round = (us: unknown): number => Math.sign(Number(us)) * Math.round(Math.abs(Number(us)) / unitUs) * unitUs;
  const number = (us: number): string => `${round(us) / 1_000}`.replace('-', '−');
  const operand = (us: number): string => (round(us) < 0 ? `(${number(us)})` : number(us));
  const ms = (us: number): string => `${number(us)}\u00a0ms`;
  const signed = (us: number): string => `${round(us) > 0 ? '+' : ''}${ms(us)}`;

  /** The mean that a reader gets from the rounded terms, if only rounding separates it from the true mean `us`. */
  function meanOf(terms: readonly number[], us: number): number {
    const meanUs = terms.reduce((sum, term) => sum + term, 0) / terms.length;
    return round(Math.abs(meanUs - us) <= unitUs ? meanUs : us);
  }

  function average(name: string, terms: readonly number[], us: number, { showsSum = false } = {}): string {
    // A round of an earlier release does not record its terms.
    if (terms.length === 0) return `${name} = ${signed(us)}`;
    if (name !== 'mean') return `${name} of ${terms.map(number).join(', ')} = ${signed(us)}`;
    const [sumUs, count] = [terms.reduce((sum, term) => sum + term, 0), terms.length];
    const errorUs = Math.abs(sumUs / count - us);
    const sum = showsSum ? ` = ${number(sumUs)} / ${count}` : '';
    return `mean = (${terms.map(operand).join(' + ')}) / ${count}${sum} ${errorUs === 0 ? '=' : '≈'} ${signed(us)}`;
  }
  return { round, number, operand, ms, signed, meanOf, average };
}
