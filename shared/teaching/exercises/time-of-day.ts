/** Parses and compares times of day: `3:25`, `14:05:30.5`, `3:25 PM`, `2021-06-01 13:48:42` or a timestamp. */
import { type Duration, microseconds } from '../../core/time.ts';
import { dayUs, formatClock, formatLength } from './format.ts';
import { halfDay, InputError, mismatch, quote, withoutSpaces } from './input.ts';
import { type CalendarDate, expandTimestamp, isTimestamp, splitDate } from './timestamp.ts';
import type { Flag } from './types.ts';

export interface TimeOfDay {
  readonly flag: Flag;
  /** As it was typed. */
  readonly text: string;
  /** Since midnight. */
  readonly us: number;
  readonly hasAmOrPm: boolean;
  readonly date: CalendarDate | undefined;
}

const hourUs = 3_600e6;
const amOrPm = /\s*([ap])\.?\s?m\.?$/i;

/** Whether the text is meant as a time of day, and not as a duration. */
export const isTimeOfDayText = (text: string): boolean => text.includes(':') || amOrPm.test(text) || isTimestamp(text);

export function parseTimeOfDay(flag: Flag, text: string): TimeOfDay {
  const { date, clock } = splitDate(flag, expandTimestamp(text)?.text ?? text);
  const half = amOrPm.exec(clock)?.[1]?.toUpperCase();
  const digits = clock.replace(amOrPm, '');
  const [, hours, minutes = '0', seconds = '0'] =
    /^([01]?\d|2[0-3])(?::([0-5]\d)(?::([0-5]\d(?:\.\d+)?))?)?$/.exec(digits) ?? [];
  if (hours === undefined) {
    const corrected = digits.replace(/^(\d+)[:.](\d\d)[:.](\d\d)[:.](\d{1,6})$/, '$1:$2:$3.$4');
    const example = corrected === digits ? '3:25, 3:25PM, 10:54:23.674 or 2021-06-01 13:48:42' : corrected;
    throw mismatch(flag, text, `a time of day from 0:00 to 23:59:59, such as ${example}`);
  }
  if (half !== undefined && (Number(hours) < 1 || Number(hours) > 12)) {
    const onTwelveHours = `${digits.replace(/^\d+/, `${Number(hours) % 12 || 12}`)}${half}M`;
    throw new InputError(
      flag,
      `found ${quote(text)}, but with AM or PM the hour is from 1 to 12: write ${onTwelveHours} or ${digits.includes(':') ? digits : `${digits}:00`}`,
    );
  }
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'P' ? 12 : 0);
  const us = microseconds((3_600 * hour + 60 * Number(minutes) + Number(seconds)) * 1e6);
  return { flag, text, us, hasAmOrPm: half !== undefined, date };
}

/** Says how timestamps were read, with the first of each kind as the example, and whether times were rounded. */
export function remarkOnReading(times: readonly TimeOfDay[]): readonly string[] {
  const remarks = new Map<string, string>();
  for (const { text } of times) {
    const stamp = expandTimestamp(text);
    if (stamp !== undefined && !remarks.has(stamp.kind))
      remarks.set(stamp.kind, `${text} is read as the ${stamp.kind} timestamp of ${stamp.text}.`);
    if (/\.\d{6}0*[1-9]/.test(stamp?.text ?? text)) remarks.set('rounded', 'The times are rounded to a microsecond.');
  }
  return [...remarks.values()];
}

/** A time from 1:00 to 12:59 without AM or PM could also come from a 12-hour clock. */
const couldBeEitherHalf = ({ text, us, hasAmOrPm }: TimeOfDay): boolean =>
  !hasAmOrPm && !isTimestamp(text) && us >= hourUs && us < 13 * hourUs;

/** Whether any time has AM or PM. If so, a time that could be in either half of the day is refused. */
export function usesTwelveHours(times: readonly TimeOfDay[]): boolean {
  const [marked, unclear] = [times.find(({ hasAmOrPm }) => hasAmOrPm), times.find(couldBeEitherHalf)];
  if (marked === undefined) return false;
  if (unclear === undefined) return true;
  const text = withoutSpaces(unclear.text);
  throw new InputError(unclear.flag, `${text} has no AM or PM, but ${marked.text} has: write ${text}AM or ${text}PM`);
}

/**
 * `time` minus `other`. Unless both have a date, the shorter difference counts, even across midnight: 0:10 is 20 minutes
 * ahead of 23:50. Throws an `InputError` if their dates give more than 12 hours, or have different time zones.
 */
export function differenceOf(time: TimeOfDay, other: TimeOfDay): Duration {
  const apart = time.us - other.us;
  if (time.date === undefined || other.date === undefined)
    return microseconds(Math.abs(apart) > halfDay ? apart - Math.sign(apart) * dayUs : apart);
  const both = `${other.text} and ${time.text}`;
  if (time.date.zone !== other.date.zone)
    throw new InputError(time.flag, `${both} do not name the same time zone: write all times in the same way`);
  const exact = time.date.midnightUs - other.date.midnightUs + apart;
  if (Math.abs(exact) > halfDay)
    throw new InputError(time.flag, `${both} are ${formatLength(exact)} apart, expected at most 12 h: check the dates`);
  return microseconds(exact);
}

/** The midnight before `time`, counted from 1970, if it or one of the `others` has a date. */
export function findMidnight(time: TimeOfDay, others: readonly (TimeOfDay | undefined)[]): number | undefined {
  const dated = [time, ...others].find((each) => each?.date !== undefined);
  return dated?.date && dated.date.midnightUs + dated.us + differenceOf(time, dated) - time.us;
}

/**
 * 12:50 and 1:10 are almost 12 hours apart, but a student who copies them from a 12-hour clock means 20 minutes.
 * Returns a sentence that says so, for two times that would be at most three hours apart on such a clock.
 */
export function remarkOnNoon(a: TimeOfDay, b: TimeOfDay): string | undefined {
  const [early, late] = a.us < b.us ? [a, b] : [b, a];
  const apart = late.us - early.us;
  if (a.date && b.date && a.date.midnightUs !== b.date.midnightUs) return undefined;
  if (!couldBeEitherHalf(a) || !couldBeEitherHalf(b) || apart < 9 * hourUs) return undefined;
  const meant = early.text.replace(/\d+(?=:)/, formatClock(early.us + halfDay).slice(0, 2));
  return `Times are on the 24-hour clock, so ${early.text} is ${formatLength(apart)} before ${late.text}. If you mean ${formatLength(halfDay - apart)} after it, write ${meant}.`;
}
