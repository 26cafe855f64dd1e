/** Finds the numbers and times of day in a line that a student's program has printed. */

export interface PrintedTime {
  /** Its place in the line. */
  readonly start: number;
  readonly end: number;
  /** A number with few digits may as well be an id or a count. */
  readonly isShort: boolean;
  /** Whether it can be this reading of a clock, rounded or cut off. */
  shows(clockUs: number): boolean;
}

/** `3:05`, `03:05:01.250` or `3h 5m 1.25s`. */
const timeOfDay = /(\d\d?)(?::| ?h )(\d\d?)(?:(?::| ?m(?:in)? )(\d\d?(?:\.\d+)?))?/;
const plainNumber = /-?\d+(?:,\d{3}(?!\d))*(?:\.\d+)?/;
const eitherForm = new RegExp(`${timeOfDay.source}|${plainNumber.source}`, 'g');

const secondUs = 1e6;
const minuteUs = 60e6;
const hourUs = 3_600e6;
const unitsUs = [1, 1_000, secondUs, minuteUs, hourUs];
/** An afternoon may be printed with `PM`. */
const halfDayUs = 12 * hourUs;
const minDigits = 3;
/** The libraries round to microseconds, and a program's own sums do not. */
const roundingUs = 2;

const precisionOf = (digits: string): number => Number(`1e-${digits.split('.')[1]?.length ?? 0}`);

/** `restUs` is the reading minus the printed value. */
const isRounding = (restUs: number, precisionUs: number): boolean =>
  restUs >= -precisionUs / 2 - roundingUs && restUs < Math.max(precisionUs, roundingUs);

function readNumber(text: string): PrintedTime['shows'] {
  const value = Number(text.replaceAll(',', ''));
  return (clockUs) => unitsUs.some((unit) => isRounding(clockUs - value * unit, precisionOf(text) * unit));
}

function readTimeOfDay([, hours, minutes, seconds]: RegExpExecArray, zoneUs: number): PrintedTime['shows'] {
  const printedUs = Number(hours) * hourUs + Number(minutes) * minuteUs + Number(seconds ?? 0) * secondUs;
  const precisionUs = seconds === undefined ? minuteUs : precisionOf(seconds) * secondUs;
  return (clockUs) =>
    [clockUs - printedUs, clockUs + zoneUs - printedUs].some((restUs) =>
      isRounding(restUs - Math.round(restUs / halfDayUs) * halfDayUs, precisionUs),
    );
}

/** A time of day may be in UTC, or in the zone that is `zoneUs` ahead of it. */
export const findPrintedTimes = (line: string, zoneUs: number): readonly PrintedTime[] =>
  [...line.matchAll(eitherForm)].map((match) => ({
    start: match.index,
    end: match.index + match[0].length,
    isShort: match[1] === undefined && match[0].replaceAll(/^[-0.]+|\D/g, '').length < minDigits,
    shows: match[1] === undefined ? readNumber(match[0]) : readTimeOfDay(match, zoneUs),
  }));
