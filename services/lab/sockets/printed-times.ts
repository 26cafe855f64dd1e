/** Finds the times of day in a line that a program has printed, and compares them with the clocks of the run. */
import { type Duration, mean } from '../../../shared/core/time.ts';

export interface Distance {
  readonly aheadOfFirstUs: number;
  readonly aheadOfMeanUs: number;
}

export interface PrintedTime extends Distance {
  readonly text: string;
  /** The time names no zone, and is nearer to the clocks in UTC than in local time. */
  readonly isReadAsUtc: boolean;
  readonly isWholeSeconds: boolean;
}

/** This computer's time since 1970, and how far its local time is ahead of UTC. */
export interface Moment {
  readonly atUs: number;
  readonly zoneUs: number;
}

const hourUs = 3_600e6;
const dayUs = 24 * hourUs;

const timeOfDay = String.raw`(?<hour>[01]\d|2[0-3]):(?<minute>[0-5]\d):(?<second>[0-5]\d)(?<fraction>\.\d+|,\d{3}\b)?`;
const suffix = String.raw`(?: ?(?<half>[AP]M)\b|(?<zone>Z|[+-]\d\d:?[0-5]\d)(?!:))?`;
// Python prints a negative duration as `-1 day, 23:59:56`.
const pattern = new RegExp(
  String.raw`(?<![\w.]|\d:|days?, )(?:(?<date>\d{4}-\d\d-\d\d)[ T])?${timeOfDay}${suffix}(?!:?\d)` +
    String.raw`|(?<![\w.-])(?<count>\d{10}|\d{13})(?<decimals>\.\d+)?(?!\d|\.\d)`,
  'g',
);

/** `errorUs` is a clock minus this computer's. */
export const measureDistance = (errorUs: number, offsets: readonly Duration[]): Distance => ({
  aheadOfFirstUs: Math.round(errorUs - (offsets[0] ?? 0)),
  aheadOfMeanUs: Math.round(errorUs - mean(offsets)),
});

/** Returns the printed time minus the mean of the clocks: as a local time, and then as UTC if it may be that too. */
function listReadings(groups: Partial<Record<string, string>>, meanUs: number, zoneUs: number): readonly number[] {
  const { count, decimals = '', date, hour, minute, second, fraction = '', half, zone } = groups;
  if (count !== undefined) return [Number(count + decimals) * (count.length === 10 ? 1e6 : 1e3) - meanUs];
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half === 'PM' ? 12 : 0);
  const inDayUs = hours * hourUs + Number(minute) * 60e6 + Number(second + fraction.replace(',', '.')) * 1e6;
  const zones = zone === undefined ? [zoneUs, 0] : [-Date.parse(`1970-01-01T00:00${zone}`) * 1e3];
  return zones.map((eachUs) => {
    const aheadUs = inDayUs - eachUs - meanUs;
    return aheadUs + (date === undefined ? -Math.round(aheadUs / dayUs) * dayUs : Date.parse(date) * 1e3);
  });
}

export function findPrintedTimes(text: string, moment: Moment, offsets: readonly Duration[]): readonly PrintedTime[] {
  // Without a date, something that is far from every clock is probably a duration, a counter or an id.
  const reachUs = hourUs + 2 * (Math.max(...offsets) - Math.min(...offsets));
  return [...text.matchAll(pattern)].flatMap(({ 0: printed, groups = {} }) => {
    const [local = Number.NaN, utc = local] = listReadings(groups, moment.atUs + mean(offsets), moment.zoneUs);
    const isReadAsUtc = Math.abs(utc) < Math.min(Math.abs(local), reachUs);
    const aheadUs = isReadAsUtc ? utc : local;
    if (!(Math.abs(aheadUs) < (groups.date === undefined ? reachUs : dayUs + reachUs))) return [];
    const isWholeSeconds = (groups.fraction ?? groups.decimals) === undefined && groups.count?.length !== 13;
    return [{ text: printed, ...measureDistance(aheadUs + mean(offsets), offsets), isReadAsUtc, isWholeSeconds }];
  });
}
