/** Reads and compares the readings of clocks: `3:25`, `3:25 PM`, `2021-06-01 13:48:42`, a timestamp or `1500ms`. */
import { type Duration, microseconds } from '../../../core/time.ts';
import type { Flag } from '../fields.ts';
import { dayUs, halfDay } from '../format.ts';
import type { Notation } from '../units.ts';
import { parseLength, parsePlainNumber } from './duration.ts';
import { type Form, InputError } from './form.ts';
import { type CalendarDate, expandTimestamp, isTimestamp, splitDate } from './timestamp.ts';
import { type Rewrite, withoutSpaces } from './values.ts';

export interface Time {
  readonly flag: Flag;
  /** As it was typed. */
  readonly text: string;
  /** A time of day counts from midnight. */
  readonly us: number;
  readonly notation: Notation;
  readonly date?: CalendarDate | undefined;
}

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

export const haveSeconds = (times: readonly Time[]): boolean =>
  times.some(({ text }) => /:\d\d:/.test(text) || isTimestamp(text));

/** A time from 1:00 to 12:59 without AM, PM or a time zone could also come from a 12-hour clock. */
const couldBeEitherHalf = ({ us, notation, date }: Time): boolean =>
  notation === '24-hour' && !date?.zone && us >= hourUs && us < 13 * hourUs;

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

/** 12:50 and 1:10 are almost 12 hours apart, but only 20 minutes on a 12-hour clock. Up to three hours are likely. */
function mayCrossNoon(late: Time, early: Time): boolean {
  if (late.date && early.date && late.date.midnightUs !== early.date.midnightUs) return false;
  return couldBeEitherHalf(late) && couldBeEitherHalf(early) && late.us - early.us >= 9 * hourUs;
}

/** The readings of one clock, in the order in which they were taken. */
type Readings = readonly (Time | undefined)[];

/** Asks if times may come from a 12-hour clock. Each group has the clocks that are compared with each other. */
export function askAboutNoon(groups: readonly (readonly Readings[])[], rewrite: Rewrite): void {
  const timesOf = (clocks: readonly Readings[]): readonly Time[] => clocks.flat().filter((time) => time !== undefined);
  const pairs = groups.map(timesOf).flatMap((times) => times.flatMap((a) => times.map((b) => [a, b] as const)));
  const [late, early] = pairs.find((pair) => mayCrossNoon(...pair)) ?? [];
  if (late === undefined || early === undefined) return;
  const unclear = timesOf(groups.flat()).filter(couldBeEitherHalf);
  const rewriteHours = (write: (text: string, hour: number) => string) =>
    rewrite((text) => {
      const time = unclear.find((each) => each.text === text);
      return time === undefined ? text : write(text, Math.floor(time.us / hourUs));
    });
  const acrossNoon = rewriteHours((text, hour) => (hour < 7 ? text.replace(/\d+(?=:)/, `${hour + 12}`) : text));
  const asTyped = rewriteHours((text, hour) => `${text}${hour < 12 ? 'AM' : 'PM'}`);
  const wouldRunBackwards = groups.flat().some(([first, second]) => first && second && mayCrossNoon(first, second));
  throw new InputError(early.flag, {
    kind: 'noon',
    early: early.text,
    late: late.text,
    apartUs: late.us - early.us,
    meanings: [acrossNoon, wouldRunBackwards ? undefined : asTyped],
  });
}
