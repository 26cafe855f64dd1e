/**
 * Clocks that drift: how far apart they can get between two synchronisations, and how often they must be synchronised
 * to stay within a limit. The skew is largest between the fastest clock and the slowest.
 */

import { type Flag, fieldOf } from './fields.ts';
import { formatLength, toTable, toWorking } from './format.ts';
import { type DriftQuestion, type Rate, readDrift } from './reader/drift.ts';
import { readQuestion } from './reader/index.ts';
import { isNumber } from './reader/values.ts';
import { restateDrift } from './sentences/readings.ts';
import type { Calculation, Solution } from './types.ts';

/** Removes the error of floating-point arithmetic. */
const clean = (value: number): number => Number(value.toPrecision(12));
const shorten = (value: number): number => Number(value.toPrecision(6));
const signOf = (value: number): string => (shorten(value) === clean(value) ? '=' : '≈');

/** Never with an exponent. */
function formatDecimal(value: number): string {
  const [digits = '', exponent] = Math.abs(value).toExponential().replace('.', '').split('e');
  return value.toFixed(Math.min(100, Math.max(0, digits.length - 1 - Number(exponent))));
}
const formatRate = (rate: number): string => formatDecimal(shorten(rate));

/** In the unit of the arithmetic. */
const formatSeconds = (us: number): string => `${formatDecimal(clean(us / 1e6))} s`;

/** In the units of a sentence, with six significant digits. */
function formatSpan(us: number): string {
  if (us > 0 && us < 1_000) return us < 1 ? `${formatRate(us * 1e3)} ns` : `${formatRate(us)} µs`;
  const rounded = clean(shorten(us / 1e6) * 1e6);
  if (us >= 60e6) return formatLength(Math.round(rounded));
  return us < 1e6 ? `${formatRate(us / 1e3)} ms` : `${formatRate(us / 1e6)} s`;
}

const describeSpan = (us: number): string => `${formatSpan(us)}${signOf(us) === '=' ? '' : ' (rounded)'}`;

/** `= 0.48 s = 480 ms`. */
const formatOutcome = (us: number): string =>
  `${signOf(us)} ${[...new Set([`${formatRate(us / 1e6)} s`, formatSpan(us)])].join(' = ')}`;

/** The two clocks that move apart fastest, each with its drift in that case. */
function findExtremes(rates: readonly Rate[]): { readonly fast: number; readonly slow: number } {
  const pairs = rates.flatMap((a, i) =>
    rates.filter((_, j) => j !== i).map((b) => ({ fast: a.drift, slow: b.isBound ? -b.drift : b.drift })),
  );
  return pairs.reduce((a, b) => (b.fast - b.slow > a.fast - a.slow ? b : a));
}

function explainRate({ text, drift, isBound, ticks }: Rate, nominal: number | undefined): string {
  const plus = drift > 0 ? '+' : '';
  const value = `${isBound ? '±' : plus}${formatRate(drift)}`;
  if (ticks !== undefined) return `(${ticks} - ${nominal}) / ${nominal} ${signOf(drift)} ${value}`;
  return drift === 0 ? '0' : `${text} ${signOf(drift)} ${value}`;
}

function solveDrift({ rates, names, nominal, intervalUs, limitUs, residualUs }: DriftQuestion) {
  const { fast, slow } = findExtremes(rates);
  const apart = clean(fast - slow);
  const skewUs = intervalUs === undefined ? undefined : clean(residualUs + apart * intervalUs);
  const longestUs = limitUs === undefined || apart === 0 ? undefined : clean((limitUs - residualUs) / apart);
  const rate = formatRate(apart);
  const left = formatSeconds(residualUs);
  const rows = [
    ...rates.map((each, i) => [
      `drift of ${names[i] === undefined || isNumber(names[i]) ? 'clock ' : ''}${names[i] ?? i + 1}`,
      explainRate(each, nominal),
    ]),
    [
      'relative drift',
      `fastest - slowest = ${formatRate(fast)} - ${slow < 0 ? `(${formatRate(slow)})` : formatRate(slow)} ${signOf(apart)} ${rate}`,
    ],
  ];
  const both = rates.every(({ isBound, drift }) => isBound && drift > 0) ? ', if both clocks drift' : '';
  const summary: string[] = [];
  if (intervalUs !== undefined && skewUs !== undefined) {
    const [name, value] = residualUs === 0 ? ['', ''] : ['skew left + ', `${left} + `];
    rows.push([
      'largest skew',
      `${name}relative drift x interval = ${value}${rate} x ${formatSeconds(intervalUs)} ${formatOutcome(skewUs)}`,
    ]);
    summary.push(`The largest skew is ${describeSpan(skewUs)}${both}.`);
  }
  if (limitUs !== undefined && longestUs !== undefined) {
    const limit = formatSeconds(limitUs);
    const [name, value] = residualUs === 0 ? ['limit', limit] : ['(limit - skew left)', `(${limit} - ${left})`];
    rows.push(['longest interval', `${name} / relative drift = ${value} / ${rate} ${formatOutcome(longestUs)}`]);
    summary.push(
      `To stay within ${formatSpan(limitUs)}, the clocks must be synchronised at least every ${describeSpan(longestUs)}${both}.`,
    );
  }
  if (apart === 0) summary.push('The clocks run at the same rate, so their skew never grows.');
  return { apart, skewUs, longestUs, summary, working: toTable(rows, 2) };
}

export const drift: Calculation = {
  name: 'drift',
  title: 'Clock drift',
  example: { rates: '40ppm', limit: '2ms' },
  difference:
    'The skew is that between two clocks. If each may drift by ρ, they move apart at 2ρ, but each moves from the true time only at ρ.',
  solve(typed): Solution {
    const { question, input, remarks } = readQuestion(readDrift, typed);
    const { apart, skewUs, longestUs, summary: sentences, working } = solveDrift(question);
    const summary = [...sentences];
    // A question with one drift may mean either, so the answer gives both.
    if (remarks.some(({ kind }) => kind === 'both-drift')) {
      const rates = question.rates.map((rate, i) => (i === 0 ? rate : { ...rate, drift: 0 }));
      const other = solveDrift({ ...question, rates });
      const figures = [
        other.skewUs !== undefined && `the largest skew is ${describeSpan(other.skewUs)}`,
        other.longestUs !== undefined && `the longest interval is ${describeSpan(other.longestUs)}`,
      ];
      summary.push(`If one of the two clocks is exact, ${figures.filter(Boolean).join(', and ')}.`);
    }
    const { intervalUs = longestUs, limitUs, residualUs } = question;
    const highUs = skewUs ?? limitUs ?? 0;
    return {
      input,
      remarks,
      readings: restateDrift(question, formatRate),
      given: Object.entries(input).map(([flag, text]) => [fieldOf('drift', flag as Flag).label, text]),
      summary,
      lines: summary,
      ...toWorking(working),
      result: { relativeDriftPpm: clean(apart * 1e6), skewUs: skewUs ?? null, intervalUs: longestUs ?? null },
      diagram:
        intervalUs === undefined || apart === 0
          ? undefined
          : {
              kind: 'skew',
              lowShare: residualUs / highUs,
              labels: {
                low: residualUs === 0 ? '0' : formatSpan(residualUs),
                high: formatSpan(highUs),
                interval: formatSpan(intervalUs),
              },
            },
    };
  },
};
