/** Reads and compares the readings of clocks: `3:25`, `3:25 PM`, `2021-06-01 13:48:42`, a timestamp or `1500ms`. */
import { type Duration, microseconds } from '../../../core/time.ts';
import type { Flag } from '../fields.ts';
import { dayUs, halfDay } from '../format.ts';
import type { NoonDoubt } from '../sentences/remarks.ts';
import { parseLength, parsePlainNumber } from './duration.ts';
import { type Form, InputError } from './form.ts';
import { type CalendarDate, expandTimestamp, isTimestamp, splitDate } from './timestamp.ts';
import { withoutSpaces } from './values.ts';

export interface Time {
  readonly flag: Flag;
  /** As it was typed. */
  readonly text: string;
  /** A time of day counts from midnight. */
  readonly us: number;
  readonly notation: Notation;
  readonly date?: CalendarDate | undefined;
}

/** `15:25`, `3:25 PM`, or `1500ms` and plain numbers. */
export type Notation = '24-hour' | '12-hour' | 'duration';

const hourUs = 3_600e6;
const amOrPm = /\s*([ap])\.?\s?m\.?$/i;

const isTimeOfDay = ({ notation }: Time): boolean => notation !== 'duration';
/** Whether the text is meant as a time of day, and not as a duration. */
export const isTimeOfDayText = (text: string): boolean => text.includes(':') || amOrPm.test(text) || isTimestamp(text);

export function parseTime(form: Form, flag: Flag, text: string, isPlain = false): Time {
  if (isPlain || !isTimeOfDayText(text)) {
    const us = isPlain ? parsePlainNumber(flag, text) : parseLength(flag, text, false, 'time');
    return { flag, text, us, notation: 'duration' };
  }
  const stamp = expandTimestamp(text);
  const { date, clock } = splitDate(flag, stamp?.text ?? text);
  const half = amOrPm.exec(clock)?.[1]?.toUpperCase();
  const digits = clock.replace(amOrPm, '');
  const [, hours, minutes = '0', seconds = '0'] =
    /^([01]?\d|2[0-3])(?::([0-5]\d)(?::([0-5]\d(?:\.\d+)?))?)?$/.exec(digits) ?? [];
  if (hours === undefined) throw new InputError(flag, { kind: 'not-a-time', found: text, digits });
  if (half !== undefined && (Number(hours) < 1 || Number(hours) > 12))
    throw new InputError(flag, { kind: 'hour', found: text, digits, half });
  if (stamp !== undefined) form.remark(flag, { kind: 'timestamp', name: stamp.kind, found: text, time: stamp.text });
  if (/\.\d{6}0*[1-9]/.test(digits)) form.remark(flag, { kind: 'rounded' });
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'P' ? 12 : 0);
  const us = microseconds((3_600 * hour + 60 * Number(minutes) + Number(seconds)) * 1e6);
  return { flag, text, us, notation: half === undefined ? '24-hour' : '12-hour', date };
}

/** A time from 1:00 to 12:59 without AM or PM could also come from a 12-hour clock. */
const couldBeEitherHalf = ({ text, us, notation }: Time): boolean =>
  notation === '24-hour' && !isTimestamp(text) && us >= hourUs && us < 13 * hourUs;

/** Refuses a duration beside a time of day, and a time that could be in either half of the day beside AM or PM. */
export function notationOf(times: readonly Time[]): Notation {
  const first = times.find(isTimeOfDay);
  const duration = times.find((time) => !isTimeOfDay(time));
  if (first === undefined) return 'duration';
  if (duration !== undefined)
    throw new InputError(duration.flag, { kind: 'mixed-times', duration: duration.text, time: first.text });
  const marked = times.find(({ notation }) => notation === '12-hour');
  const unclear = times.find(couldBeEitherHalf);
  if (marked !== undefined && unclear !== undefined)
    throw new InputError(unclear.flag, { kind: 'half-of-day', found: withoutSpaces(unclear.text), other: marked.text });
  return marked?.notation ?? '24-hour';
}

/**
 * `time` minus `other`. Unless both have a date, the shorter difference of two times of day counts, even across
 * midnight: 0:10 is 20 minutes ahead of 23:50.
 */
export function differenceOf(time: Time, other: Time): Duration {
  const apart = time.us - other.us;
  if (time.date === undefined || other.date === undefined)
    return microseconds(isTimeOfDay(time) && Math.abs(apart) > halfDay ? apart - Math.sign(apart) * dayUs : apart);
  const times = [other.text, time.text];
  if (time.date.zone !== other.date.zone) throw new InputError(time.flag, { kind: 'time-zones', times });
  const us = time.date.midnightUs - other.date.midnightUs + apart;
  if (Math.abs(us) > halfDay) throw new InputError(time.flag, { kind: 'dates-apart', times, us });
  return microseconds(us);
}

/** The midnight before `time`, counted from 1970, if it or one of the `others` has a date. */
export function findMidnight(time: Time, others: readonly (Time | undefined)[]): number | undefined {
  const dated = [time, ...others].find((each) => each?.date !== undefined);
  return dated?.date && dated.date.midnightUs + dated.us + differenceOf(time, dated) - time.us;
}

/**
 * 12:50 and 1:10 are almost 12 hours apart, but a student who copies them from a 12-hour clock means 20 minutes. Finds
 * that doubt in two times that would be at most three hours apart on such a clock.
 */
export function findNoonDoubt(a: Time, b: Time): (NoonDoubt & { readonly flag: Flag }) | undefined {
  const [early, late] = a.us < b.us ? [a, b] : [b, a];
  const apartUs = late.us - early.us;
  if (a.date && b.date && a.date.midnightUs !== b.date.midnightUs) return undefined;
  if (!couldBeEitherHalf(a) || !couldBeEitherHalf(b) || apartUs < 9 * hourUs) return undefined;
  return { flag: early.flag, early: early.text, earlyUs: early.us, late: late.text, apartUs };
}

/** Returns whether there was a doubt. */
export function remarkOnNoon(form: Form, a: Time, b: Time): boolean {
  const doubt = findNoonDoubt(a, b);
  if (doubt !== undefined) form.remark(doubt.flag, { kind: 'noon', ...doubt });
  return doubt !== undefined;
}
