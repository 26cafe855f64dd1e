/**
 * Formats numbers as a student would write them in a calculation. Times are in microseconds, and nothing is rounded.
 */
import { describeExactly } from '../../core/text/duration.ts';
import { pluralise } from '../../core/text/plural.ts';
import { formatTable } from '../../core/text/table.ts';
import { seconds } from '../../core/time.ts';

export const dayUs = 86_400e6;
export const halfDay = seconds(12 * 3_600);

/** The number of characters that fit on a line of a report. */
export const pageColumns = 96;

/** A line of the worked arithmetic: a sentence, which may wrap, or the row of a table. */
export type WorkingLine = string | { readonly row: string };

/** A table, or the sentences between two tables. */
export interface WorkingBlock {
  readonly kind: 'table' | 'text';
  readonly lines: readonly string[];
}

const textOf = (line: WorkingLine): string => (typeof line === 'string' ? line : line.row);
export const fitsPage = (lines: readonly WorkingLine[]): boolean =>
  lines.every((line) => textOf(line).length <= pageColumns);

export const toTable = (rows: readonly (readonly string[])[], leftColumns = 1, indent = ''): readonly WorkingLine[] =>
  formatTable(rows, { leftColumns }).map((row) => ({ row: indent + row }));

export function toWorking(lines: readonly WorkingLine[]): {
  readonly working: readonly string[];
  readonly blocks: readonly WorkingBlock[];
} {
  const working = lines.map(textOf);
  const starts = lines.flatMap((line, i) => (typeof line === typeof lines[i - 1] ? [] : [i]));
  const blocks = starts.map(
    (start, i): WorkingBlock => ({
      kind: typeof lines[start] === 'string' ? 'text' : 'table',
      lines: working.slice(start, starts[i + 1]),
    }),
  );
  return { working, blocks };
}

/** Exact, and without a sign. Zero needs no unit. */
export const formatLength = (us: number): string => (us === 0 ? '0' : describeExactly(us));

/** `+25 min`, `-350 ms` or `0`. */
export const formatSigned = (us: number): string => `${us === 0 ? '' : us < 0 ? '-' : '+'}${formatLength(us)}`;

/** Says in words where a clock with this offset is: `2 s ahead of the server's clock`. */
export const describeOffset = (us: number, reference: string, length = formatLength): string =>
  us === 0 ? `equal to ${reference}` : `${length(us)} ${us > 0 ? 'ahead of' : 'behind'} ${reference}`;

/** An operand: in brackets if it is negative or has several units. */
export function formatOperand(us: number): string {
  const text = `${us < 0 ? '-' : ''}${formatLength(us)}`;
  return us < 0 || text.split(' ').length > 2 ? `(${text})` : text;
}

const pad = (n: number, width = 2): string => String(n).padStart(width, '0');

/**
 * `3:05`, `3:05:20` or `3:05:20.25`. `us` counts from any midnight. With `decimals`, the seconds are always shown, with
 * that many decimals.
 */
export const formatClock = (us: number, decimals?: number): string => `${hourOf(us)}${formatAfterHour(us, decimals)}`;

const hourOf = (us: number): number => Math.floor(sinceMidnight(us) / 3_600e6);

function formatAfterHour(us: number, decimals: number | undefined): string {
  const at = sinceMidnight(us);
  const text = `:${pad(Math.floor(at / 60e6) % 60)}:${pad(Math.floor(at / 1e6) % 60)}.${pad(at % 1e6, 6)}`;
  if (decimals === undefined) return text.replace(/(?::00)?\.0+$|0+$/, '');
  return text.slice(0, text.length - 6 + decimals).replace(/\.$/, '');
}

/** The number of decimals that shows all these times exactly: 0, 3 or 6. */
export function countDecimals(times: readonly number[]): number {
  const areMultiples = (unitUs: number): boolean => times.every((us) => us % unitUs === 0);
  return areMultiples(1e6) ? 0 : areMultiples(1e3) ? 3 : 6;
}

const sinceMidnight = (us: number): number => ((us % dayUs) + dayUs) % dayUs;

/** Like `formatClock`, on the 12-hour clock: `3:05 PM`. */
export const formatTwelveHourClock = (us: number, decimals?: number): string =>
  `${hourOf(us) % 12 || 12}${formatAfterHour(us, decimals)} ${sinceMidnight(us) < dayUs / 2 ? 'AM' : 'PM'}`;

/** `4 + 3 + 2 = 9`, or the total alone if there is nothing to add. */
export function formatSum(terms: readonly number[]): string {
  const total = terms.reduce((a, b) => a + b, 0);
  return terms.length > 1 ? `${terms.join(' + ')} = ${total}` : `${total}`;
}

/** `10 + 10 + 8 = 28 messages`. */
export function formatTotal(terms: readonly number[]): string {
  const total = pluralise(
    terms.reduce((a, b) => a + b, 0),
    'message',
  );
  return terms.length > 1 ? `${terms.join(' + ')} = ${total}` : total;
}
