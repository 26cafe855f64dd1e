/** The one parser of the durations in a question. */
import { type Duration, magnitude, microseconds, parseDuration } from '../../../core/time.ts';
import type { Flag } from '../fields.ts';
import { dayUs, halfDay } from '../format.ts';
import type { Expected } from '../sentences/expected.ts';
import { InputError, mismatch } from './form.ts';
import { isNumber } from './values.ts';

const otherUnits = Object.entries({ ns: 1e-3, nanosecond: 1e-3, d: dayUs, day: dayUs, week: 7 * dayUs });
const lengthOf = (unit: string): number =>
  otherUnits.find(([name]) => [name, `${name}s`].includes(unit))?.[1] ?? parseDuration(`1${unit}`) ?? Number.NaN;

/** Parses `-350ms`, `0`, `1 min 30 s` or `7.5e-05 s` into microseconds, which need not be whole. Other text is `NaN`. */
export function parseSpan(text: string): number {
  const unsigned = text.toLowerCase().replace(/^[+-]/, '');
  let total = 0;
  let above = Number.POSITIVE_INFINITY;
  for (const part of unsigned === '0' ? [] : unsigned.split(/(?<=\p{L})(?<!\de) ?(?=\d)/u)) {
    const [, count, unit = ''] = /^(\d*\.?\d+(?:e[+-]?\d+)?) ?(\p{L}+)$/u.exec(part) ?? [];
    const us = Number(count) * lengthOf(unit);
    total = us < above && lengthOf(unit) < above ? total + us : Number.NaN;
    above = lengthOf(unit);
  }
  return text.startsWith('-') ? 0 - total : total;
}

function requireDuration(flag: Flag, found: string, expected: Expected): Duration {
  if (Number.isNaN(parseSpan(found)))
    throw new InputError(flag, { kind: 'not-a-duration', found, value: found, expected });
  return microseconds(parseSpan(found));
}

export function parsePlainNumber(flag: Flag, text: string): Duration {
  if (!isNumber(text)) throw mismatch(flag, text, 'plain-number');
  if (/\d{10}|\.\d{7}/.test(text)) throw mismatch(flag, text, 'fewer-digits');
  return microseconds(Number(text) * 1e6);
}

export function parseOffset(flag: Flag, text: string, expected: Expected): Duration {
  const offset = requireDuration(flag, text, expected);
  if (magnitude(offset) > halfDay) throw mismatch(flag, text, 'offset-range');
  return offset;
}

export function parseLength(flag: Flag, text: string, isPlain: boolean, expected: Expected = 'duration'): Duration {
  const length = isPlain ? parsePlainNumber(flag, text) : requireDuration(flag, text, expected);
  if (length < 0 || length > 2 * halfDay) throw mismatch(flag, text, isPlain ? 'plain-range' : 'duration-range');
  return length;
}
