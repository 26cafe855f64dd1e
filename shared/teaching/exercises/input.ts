/** Parses the values of an exercise's flags. Each error names the flag, what was found and what is allowed. */
import { type Duration, explainDuration, magnitude, none, parseDuration, seconds } from '../../core/time.ts';
import type { Flag, Input } from './types.ts';

export class InputError extends Error {
  readonly flag: Flag;
  /** The message without the name of the flag. */
  readonly reason: string;

  constructor(flag: Flag, reason: string) {
    super(`--${flag}: ${reason}`);
    this.flag = flag;
    this.reason = reason;
  }
}

/** A real cluster on one host has this many members at most, and a diagram with more nodes cannot be read. */
export const maxNodes = 50;
const maxRun = 200;

export const quote = (text: string): string => JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}...` : text);
export const mismatch = (flag: Flag, found: string, expected: string): InputError =>
  new InputError(flag, `found ${found.trim() === '' ? 'nothing' : quote(found)}, expected ${expected}`);

/**
 * Call this before an exercise reads its input: several patterns need quadratic time for a run of
 * one kind of character.
 */
export function refuseLongRuns(input: Input): void {
  for (const [flag, text] of Object.entries(input)) {
    const run = text
      .normalize('NFKC')
      .match(/\d+|\s+|-+/g)
      ?.find(({ length }) => length > maxRun);
    if (run !== undefined)
      throw new InputError(
        flag as Flag,
        `found ${quote(run)} with ${run.length} characters, expected at most ${maxRun}`,
      );
  }
}

/** Splits `T1=10` or `Time returned by server: 3:25`. A colon needs a space after it, because times have colons too. */
export function splitLabel(text: string): { readonly label: string | undefined; readonly value: string } {
  const [, label, value = text] = /^(\p{L}[^=:]*)(?:=|:\s)(.*)$/su.exec(text) ?? [];
  return { label: label?.trim(), value: value.trim() };
}

/** Splits at commas, including the full-width commas that Chinese and Japanese keyboards type. */
export function splitList(flag: Flag, text: string, noun: string, min: number, max: number): readonly string[] {
  const items = text
    .normalize('NFKC')
    .split(',')
    .map((item) => item.trim());
  if (items.length < min)
    throw new InputError(flag, `found only ${quote(text)}, expected at least ${min} ${noun}, separated by commas`);
  if (items.length > max) throw new InputError(flag, `found ${items.length} ${noun}, expected at most ${max}`);
  return items;
}

export function requireDistinct(flag: Flag, items: readonly (string | number)[]): void {
  const repeated = items.find((item, i) => items.indexOf(item) !== i);
  if (repeated !== undefined) throw new InputError(flag, `found ${repeated} twice, expected it once`);
}

export function parseInteger(flag: Flag, text: string, min: number, max: number, noun: string): number {
  const value = /^\d{1,9}$/.test(text.trim()) ? Number(text) : Number.NaN;
  if (!(value >= min && value <= max)) throw mismatch(flag, text, `${noun} from ${min} to ${max}`);
  return value;
}

/**
 * Like `splitList`, for times and durations. A decimal comma would split one value into two, so it is refused with both
 * ways to write what was meant.
 */
export function splitTimes(flag: Flag, text: string, noun: string, min: number, max: number): readonly string[] {
  const normalised = text.normalize('NFKC');
  const [inTime] = /\d+:\d\d:\d\d,\d+(?=\s*(?:[ap]\.?\s?m\.?\s*)?(?:,|$))/i.exec(normalised) ?? [];
  if (inTime !== undefined)
    throw new InputError(
      flag,
      `found ${quote(inTime)}, but a comma separates two values: write a decimal point, as in ${inTime.replace(',', '.')}`,
    );
  const [inDuration, whole, fraction, unit] =
    /(?<=(?:^|[,=])\s*)([+−–-]?\d+),(\d+) ?(\p{L}+)(?=\s*(?:,|$))/u.exec(normalised) ?? [];
  if (inDuration !== undefined) {
    const asThousands =
      fraction?.length === 3 && Number(whole) !== 0 ? `, or no comma, as in ${whole}${fraction}${unit}` : '';
    const asTwo = normalised.includes('=')
      ? ''
      : `, or a unit after each value, as in ${whole}${unit},${fraction}${unit}`;
    throw new InputError(
      flag,
      `found ${quote(inDuration)}, but a comma separates two values: write a decimal point, as in ${whole}.${fraction}${unit}${asThousands}${asTwo}`,
    );
  }
  return splitList(flag, text, noun, min, max);
}

export interface NamedValue {
  /** In capital letters, as on the lab sheet. */
  readonly name: string;
  readonly value: string | undefined;
}

/**
 * Parses distinct names, each with an optional value: `MOBILE,LAPTOP=-2s`. Every name that this function accepts is
 * also valid for a real node.
 */
export function parseNamedValues(flag: Flag, texts: readonly string[]): readonly NamedValue[] {
  const items = texts.map((item) => {
    const [, typed = '', value] = /^([^=]*?)\s*(?:=\s*(.*))?$/s.exec(item) ?? [];
    if (!/^[a-z][a-z0-9-]{0,30}$/i.test(typed))
      throw mismatch(flag, typed, 'a name of up to 31 ASCII letters, digits and dashes that begins with a letter');
    const name = typed.toUpperCase();
    if (name === 'CONSOLE') throw new InputError(flag, 'the name CONSOLE is reserved: choose another name');
    return { name, value };
  });
  requireDistinct(
    flag,
    items.map(({ name }) => name),
  );
  return items;
}

export const halfDay = seconds(12 * 3_600);
/** The largest clock offset that a real node accepts in the environment variable OFFSET_MS. */
export const maxRealOffset = seconds(3_600);

function requireDuration(flag: Flag, text: string, expected: string): Duration {
  // Python prints a short time as 7.5e-05.
  const decimal = text.replace(/^[+-]?\d(?:\.\d+)?e-\d+/i, (number) =>
    Number(number)
      .toFixed(12)
      .replace(/\.?0+$/, ''),
  );
  const duration = /^[+-]?0$/.test(text.trim()) ? none : parseDuration(decimal);
  const cause = explainDuration(decimal);
  if (duration === undefined) throw mismatch(flag, text, `${expected}${cause === undefined ? '' : ` (${cause})`}`);
  return duration;
}

/** Parses an offset such as `+25min`, `-350ms` or `0`. */
export function parseOffset(flag: Flag, text: string, expected: string): Duration {
  const offset = requireDuration(flag, text, expected);
  if (magnitude(offset) > halfDay) throw mismatch(flag, text, 'an offset from -12h to +12h');
  return offset;
}

/** Parses a duration such as `20ms` or `0`. */
export function parseLength(flag: Flag, text: string, expected: string): Duration {
  const length = requireDuration(flag, text.normalize('NFKC'), expected);
  if (length < 0 || length > 2 * halfDay) throw mismatch(flag, text, 'a duration from 0 to 24h');
  return length;
}

/** A value without spaces, so that the command in a report needs no quotes. Only the space after a date stays. */
export const withoutSpaces = (text: string): string => text.replaceAll(/\s+/g, ' ').replaceAll(/(?<!\d) | (?!\d)/g, '');
