/** Reads and writes lengths of time as the question does: with units, or as plain numbers, which count as seconds. */
import { type Duration, microseconds } from '../../core/time.ts';
import { formatLength, formatOperand, formatSigned } from './format.ts';
import { mismatch, parseLength } from './input.ts';
import { isTimestamp } from './timestamp.ts';
import type { Flag } from './types.ts';

export interface Units {
  readonly isPlain: boolean;
  /** Without a sign. */
  length(us: number): string;
  signed(us: number): string;
  operand(us: number): string;
  /** `expected` describes a value with a unit. */
  parseLength(flag: Flag, text: string, expected: string): Duration;
}

export const isNumber = (text: string): boolean => /^[+−-]?\d+(?:\.\d+)?$/.test(text);

export function parsePlainNumber(flag: Flag, text: string): Duration {
  if (!isNumber(text)) throw mismatch(flag, text, 'a number without a unit, like the other times');
  if (/\d{10}|\.\d{7}/.test(text)) throw mismatch(flag, text, 'at most 9 digits before the point, and 6 after it');
  return microseconds(Number(text.replace('−', '-')) * 1e6);
}

const timeUnits: Units = {
  isPlain: false,
  length: formatLength,
  signed: formatSigned,
  operand: formatOperand,
  parseLength,
};

const plainNumbers: Units = {
  isPlain: true,
  length: (us) => `${Math.abs(us) / 1e6}`,
  signed: (us) => `${us > 0 ? '+' : ''}${us / 1e6}`,
  operand: (us) => (us < 0 ? `(${us / 1e6})` : `${us / 1e6}`),
  parseLength(flag, text) {
    const length = parsePlainNumber(flag, text.normalize('NFKC').trim());
    if (length < 0 || length > 86_400e6) throw mismatch(flag, text, 'a number from 0 to 86400');
    return length;
  },
};

/** Zero needs no unit, so zeros alone do not make a question one of plain numbers. */
export const unitsOf = (values: readonly string[]): Units =>
  values.every((text) => isNumber(text) && !isTimestamp(text)) && values.some((text) => Number(text) !== 0)
    ? plainNumbers
    : timeUnits;

/** `(0 + 25 min + (-10 min)) / 3 = 15 min / 3 = +5 min`. */
export function formatMean(terms: readonly number[], mean: number, { operand, signed }: Units): string {
  const total = terms.reduce((a, b) => a + b, 0);
  return `(${terms.map(operand).join(' + ')}) / ${terms.length} = ${operand(total)} / ${terms.length} = ${signed(mean)}`;
}
