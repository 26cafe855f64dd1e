/** Finds the times of day in a line that a program has printed, and compares them with the clocks of the run. */
import { type Duration, mean } from '../../shared/core/time.ts';

export interface Distance {
  readonly aheadOfFirstUs: number;
  readonly aheadOfMeanUs: number;
}

export interface PrintedTime extends Distance {
  readonly text: string;
  /** The time names no zone, and is nearer to the clocks in UTC than in local time. */
  readonly isReadAsUtc: boolean;
  readonly isWholeSeconds: boolean;
  /** The value of its last digit. */
  readonly precisionUs: number;
  /** A number may have been rounded or cut. A time of day is always cut. */
  readonly mayBeRounded: boolean;
}

/** This computer's time since 1970, and how far its local time is ahead of UTC. */
export interface Moment {
  readonly atUs: number;
  readonly zoneUs: number;
}

const hourUs = 3_600e6;
const dayUs = 24 * hourUs;

type Fields = Partial<Record<string, string>>;

const timeOfDay = String.raw`(?<hour>[01]?\d|2[0-3]):(?<minute>[0-5]?\d):(?<second>[0-5]?\d)`;
const fractionOfSecond = String.raw`(?:(?:\.|[,:](?=\d{3}\b|\d{6}\b))(?<fraction>\d+))?`;
const suffix = String.raw`(?: ?(?<half>[AaPp])[Mm]\b|(?<zone>Z|[+-]\d\d:?[0-5]\d)(?!:))?`;
// Python prints durations as `0:00:04` and `-1 day, 23:59:56`.
const start = String.raw`(?<![\w.]|(?:\b|T)\d+:|days?, )(?!0:\d\d:\d\d)`;
const patterns = [
  new RegExp(
    String.raw`${start}(?:(?<date>\d{4}-\d\d-\d\d)[ T])?${timeOfDay}${fractionOfSecond}${suffix}(?!:?\d)`,
    'g',
  ),
  // Seconds, milliseconds, microseconds or nanoseconds since 1970.
  /(?<![\w.-])(?<count>\d{10})(?<thousands>(?:\d{3}){0,3})(?:\.(?<fraction>\d+))?(?!\d|\.\d)/g,
  // A datetime inside a list or a dictionary.
  /datetime\.(?:time\(|datetime\((?:\d+, ){3})(?<hour>\d+), (?<minute>\d+), (?<second>\d+)(?:, (?<micro>\d+))?\)?/g,
];

/** `errorUs` is a clock minus this computer's. */
export const measureDistance = (errorUs: number, offsets: readonly Duration[]): Distance => ({
  aheadOfFirstUs: Math.round(errorUs - (offsets[0] ?? 0)),
  aheadOfMeanUs: Math.round(errorUs - mean(offsets)),
});

/** The digits after the whole seconds. */
const readDecimals = ({ thousands = '', fraction = '', micro }: Fields): string =>
  micro?.padStart(6, '0') ?? thousands + fraction;

interface Reading {
  /** The printed time minus the mean of the clocks. */
  readonly aheadUs: number;
  readonly isReadAsUtc: boolean;
  /** The reading counts only if it is this near to the clocks. */
  readonly reachUs: number;
}

/** Lists what the fields can mean. Something that is far from every clock is probably a duration, a counter or an id. */
function listReadings(fields: Fields, meanUs: number, zoneUs: number): readonly Reading[] {
  const { count, date, hour = '', minute = '', second = '', half, zone } = fields;
  const secondsUs = Number(`${count ?? second}.${readDecimals(fields)}`) * 1e6;
  if (count !== undefined) return [{ aheadUs: secondsUs - meanUs, isReadAsUtc: false, reachUs: hourUs }];
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
  const zones = zone === undefined ? [zoneUs, 0] : [-Date.parse(`1970-01-01T00:00${zone}`) * 1e3];
  const read = (hourOfDay: number, reachUs: number): readonly Reading[] =>
    zones.map((eachUs, i) => {
      const aheadUs = hourOfDay * hourUs + Number(minute) * 60e6 + secondsUs - eachUs - meanUs;
      const dateUs = date === undefined ? -Math.round(aheadUs / dayUs) * dayUs : Date.parse(date) * 1e3;
      return { aheadUs: aheadUs + dateUs, isReadAsUtc: i > 0, reachUs: i > 0 ? Math.min(reachUs, hourUs) : reachUs };
    });
  // Other data, such as the vector 3:0:12, can look like a time without zeros or without PM.
  const minuteUs = 60e6;
  const isPadded = half !== undefined || `${hour}${minute}${second}`.length === 6;
  const usual = read(hours, date !== undefined ? dayUs + hourUs : isPadded ? hourUs : minuteUs);
  return half === undefined && hours >= 1 && hours <= 12 ? [...usual, ...read((hours + 12) % 24, minuteUs)] : usual;
}

export function findPrintedTimes(text: string, moment: Moment, offsets: readonly Duration[]): readonly PrintedTime[] {
  const marginUs = 2 * (Math.max(...offsets) - Math.min(...offsets));
  const matches = patterns.flatMap((pattern) => [...text.matchAll(pattern)]).sort((a, b) => a.index - b.index);
  return matches.flatMap(({ 0: printed, groups = {} }) => {
    const [nearest] = listReadings(groups, moment.atUs + mean(offsets), moment.zoneUs)
      .filter(({ aheadUs, reachUs }) => Math.abs(aheadUs) < reachUs + marginUs)
      .sort((a, b) => Math.abs(a.aheadUs) - Math.abs(b.aheadUs));
    if (nearest === undefined) return [];
    const digits = readDecimals(groups).length;
    return {
      text: printed,
      ...measureDistance(nearest.aheadUs + mean(offsets), offsets),
      isReadAsUtc: nearest.isReadAsUtc,
      isWholeSeconds: digits === 0,
      precisionUs: 10 ** Math.max(0, 6 - digits),
      mayBeRounded: groups.count !== undefined,
    };
  });
}
