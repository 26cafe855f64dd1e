/** Writes lengths of time as the question does: with units, or as plain numbers, which count as seconds. */
import { formatClock, formatLength, formatOperand, formatSigned, formatTwelveHourClock } from './format.ts';

export interface Units {
  /** Without a sign. */
  length(us: number): string;
  signed(us: number): string;
  operand(us: number): string;
}

const timeUnits: Units = {
  length: formatLength,
  signed: formatSigned,
  operand: formatOperand,
};

const plainNumbers: Units = {
  length: (us) => `${Math.abs(us) / 1e6}`,
  signed: (us) => `${us > 0 ? '+' : ''}${us / 1e6}`,
  operand: (us) => (us < 0 ? `(${us / 1e6})` : `${us / 1e6}`),
};

export const unitsOf = ({ isPlain }: { readonly isPlain: boolean }): Units => (isPlain ? plainNumbers : timeUnits);

/** `15:25`, `3:25 PM`, or `1500ms` and plain numbers. */
export type Notation = '24-hour' | '12-hour' | 'duration';

/** How a question writes the readings of its clocks. */
export interface TimeStyle {
  readonly notation: Notation;
  readonly isPlain: boolean;
  /** If so, a full minute is written with its seconds too. */
  readonly hasSeconds: boolean;
}

/** A clock's reading, in the style of the question. `decimals` is that of `formatClock`. */
export function formatReading(style: TimeStyle, us: number, decimals?: number): string {
  if (style.notation === 'duration')
    return style.isPlain && us > 0 ? plainNumbers.length(us) : unitsOf(style).signed(us);
  const format = style.notation === '12-hour' ? formatTwelveHourClock : formatClock;
  return format(us, decimals ?? (style.hasSeconds && us % 1e6 === 0 ? 0 : undefined));
}

/** `(0 + 25 min + (-10 min)) / 3 = 15 min / 3 = +5 min`. A mean that is rounded follows `≈`. */
export function formatMean(terms: readonly number[], mean: number, { operand, signed }: Units): string {
  const total = terms.reduce((a, b) => a + b, 0);
  return `(${terms.map(operand).join(' + ')}) / ${terms.length} = ${operand(total)} / ${terms.length} ${total === mean * terms.length ? '=' : '≈'} ${signed(mean)}`;
}
