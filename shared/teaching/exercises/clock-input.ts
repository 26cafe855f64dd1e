/**
 * Parses the clocks of the Berkeley exercise: `3:00,3:25`, `203,195`, `KMC=3:00,MIT=3:25`, `KMC=0,MIT=+25min` or
 * `KMC=3:00,MIT=+25min`. The master's clock is the one named MASTER, or else the first.
 */
import { type Duration, half, microseconds, sum } from '../../core/time.ts';
import { dayUs, formatSigned } from './format.ts';
import {
  halfDay,
  InputError,
  maxNodes,
  mismatch,
  type NamedValue,
  parseNamedValues,
  parseOffset,
  quote,
  splitTimes,
} from './input.ts';
import {
  differenceOf,
  findMidnight,
  isTimeOfDayText,
  parseTimeOfDay,
  remarkOnNoon,
  remarkOnReading,
  usesTwelveHours,
} from './time-of-day.ts';
import { parsePlainNumber, type Units, unitsOf } from './units.ts';

export interface Clock {
  readonly name: string;
  /** The value as it was typed. */
  readonly text: string;
  /** The clock minus the master's. */
  readonly offset: Duration;
  /** If the question gives one. `offset` then includes half of it. */
  readonly roundTrip?: Duration;
}

export interface Clocks {
  /** The master's clock comes first. */
  readonly clocks: readonly Clock[];
  /** The master's clock: since midnight if `isTimeOfDay`, and otherwise as an offset. */
  readonly masterUs: number;
  /** The midnight before the master's time, counted from 1970, if a clock has a date. */
  readonly midnightUs: number | undefined;
  readonly isTimeOfDay: boolean;
  readonly units: Units;
  /** Whether the student writes AM and PM. */
  readonly isTwelveHour: boolean;
  /** Sentences on the times that the student may have meant differently. */
  readonly remarks: readonly string[];
}

const expected = 'a time of day such as 3:25, 3:25PM or 14:05:30, or an offset such as +25min or -350ms';

/** Clocks without names are called A to Z, and then A2 to Z2. */
function nameClocks(items: readonly string[]): readonly NamedValue[] {
  const withColon = items.find((item) => /^[a-z][^=]*:/i.test(item));
  if (withColon !== undefined) throw mismatch('clocks', withColon, 'NAME=TIME, as in A=3:00');
  const unnamed = items.find((item) => /^[^=\p{L}][^=]*$/u.test(item));
  if (!items.some((item) => item.includes('=')) && unnamed !== undefined)
    return items.map((value, i) => ({ name: `${String.fromCodePoint(65 + (i % 26))}${i < 26 ? '' : 2}`, value }));
  if (unnamed !== undefined)
    throw new InputError(
      'clocks',
      `found ${quote(unnamed)} without a name: name every clock, as in A=3:00,B=3:25, or none, as in 3:00,3:25`,
    );
  return parseNamedValues('clocks', items);
}

/**
 * If the master is about 12 hours wrong, clocks that agree get offsets near both -12 h and +12 h. Returns the offset up
 * to which clocks must count as a day later, so that the widest gap between the clocks is the one that is not crossed.
 */
function lastOffsetBeforeGap(offsets: readonly number[]): number {
  const sorted = offsets.toSorted((a, b) => a - b);
  const gaps = sorted.map((offset, i) => (sorted[i + 1] ?? (sorted[0] ?? 0) + dayUs) - offset);
  return sorted[gaps.lastIndexOf(Math.max(...gaps))] ?? 0;
}

/** A client may have a name that textbooks give to the master. */
function remarkOnMaster(names: readonly string[]): readonly string[] {
  const likely = names.find((name) => /^(?:MASTER|COORDINATOR|LEADER|(?:TIME-?)?(?:DAEMON|SERVER$))/.test(name));
  return likely === undefined || likely === names[0]
    ? []
    : [`${names[0]} is the master, because its clock is the first. If ${likely} is the master, write its time first.`];
}

/** With `keepsSetsTogether`, times without a date that are close to each other get offsets that are close too. */
export function parseClocks(input: string, keepsSetsTogether = false): Clocks {
  const items = nameClocks(splitTimes('clocks', input, 'clocks', 2, maxNodes));
  const units = unitsOf(items.map(({ value = '' }) => value));
  const typed = items.map(({ name, value: text }) => {
    if (text === undefined) throw mismatch('clocks', name, `${name}= and ${expected}`);
    if (units.isPlain) return { name, text, time: undefined, us: parsePlainNumber('clocks', text) };
    const time = isTimeOfDayText(text) ? parseTimeOfDay('clocks', text) : undefined;
    return { name, text, time, us: time?.us ?? parseOffset('clocks', text, expected) };
  });
  const times = typed.flatMap(({ time }) => time ?? []);
  // Beside times of day, an offset counts from the master's clock, so it cannot be that clock.
  const named = typed.find(({ name, time }) => name === 'MASTER' && (time !== undefined || times.length === 0));
  const readings = named === undefined ? typed : [named, ...typed.filter((each) => each !== named)];
  const { us: masterUs = 0, time: master } = readings[0] ?? {};
  const isTwelveHour = usesTwelveHours(times);
  const nearest = readings.map(({ time, us }) => (time && master ? differenceOf(time, master) : us));
  const midnightUs = master && findMidnight(master, times);
  const cut = keepsSetsTogether && midnightUs === undefined ? lastOffsetBeforeGap(nearest) : Number.POSITIVE_INFINITY;
  const unwrap = (offset: number): Duration =>
    microseconds(offset + dayUs * (Number(offset <= cut) - Number(cut >= 0)));
  const remarks = [...remarkOnMaster(readings.map(({ name }) => name)), ...remarkOnReading(times)];
  const clocks = readings.map(({ name, text, time, us }): Clock => {
    if (units.isPlain && Math.abs(us - masterUs) > halfDay)
      throw mismatch('clocks', text, `a number within ${units.length(halfDay)} of the master's`);
    if (time === undefined)
      return { name, text, offset: master === undefined ? microseconds(us - masterUs) : unwrap(us) };
    if (master === undefined)
      throw new InputError(
        'clocks',
        `${name} has a time of day, but the master has an offset: give the master a time of day too`,
      );
    const offset = unwrap(differenceOf(time, master));
    const onNoon = remarkOnNoon(time, master);
    if (onNoon !== undefined) remarks.push(onNoon);
    else if (offset !== us - masterUs)
      remarks.push(
        `${name}'s ${text} is ${offset > 0 ? 'after' : 'before'} midnight, so its offset is ${formatSigned(offset)}.`,
      );
    return { name, text, offset };
  });
  return {
    clocks,
    masterUs,
    midnightUs,
    isTimeOfDay: master !== undefined,
    isTwelveHour,
    units,
    remarks: [...new Set(remarks)],
  };
}

/** A reading is half a round trip old when it reaches the master. The master's own round trip may be given as 0. */
export function addRoundTrips(parsed: Clocks, text: string): Clocks {
  const { clocks, units } = parsed;
  const typed = splitTimes('round-trip', text, 'round trips', 1, maxNodes).map((item) =>
    units.parseLength('round-trip', item, 'a duration such as 20ms'),
  );
  const roundTrips = typed.length === clocks.length && typed[0] === 0 ? typed.slice(1) : typed;
  const names = clocks.slice(1).map(({ name }) => name);
  if (roundTrips.length !== names.length)
    throw mismatch('round-trip', text, `one round trip for each clock but the master's: ${names.join(', ')}`);
  return {
    ...parsed,
    clocks: clocks.map((clock, i) => {
      const roundTrip = roundTrips[i - 1];
      return roundTrip === undefined ? clock : { ...clock, roundTrip, offset: sum(clock.offset, half(roundTrip)) };
    }),
  };
}
