/**
 * Parses the times of a question on Cristian's algorithm. An exchange is one request and its reply. Each flag lists one
 * value for each exchange, like a column of the question's table.
 */
import { type Duration, microseconds, none } from '../../core/time.ts';
import { InputError, parseLength, splitLabel, splitTimes, withoutSpaces } from './input.ts';
import {
  differenceOf,
  findMidnight,
  isTimeOfDayText,
  parseTimeOfDay,
  remarkOnNoon,
  remarkOnReading,
  type TimeOfDay,
  usesTwelveHours,
} from './time-of-day.ts';
import type { Flag, Input } from './types.ts';
import { parsePlainNumber, type Units, unitsOf } from './units.ts';

const columnFlags = ['t0', 't1', 'round-trip', 'server-time'] as const satisfies readonly Flag[];
export const questionFlags = [...columnFlags, 'min-delay'] as const satisfies readonly Flag[];

/** Times count from the midnight before the server's time, so a client's time may be negative or above a day. */
export interface Exchange {
  /** The client's clock when it sends the request, if the question gives the client's clock. */
  readonly sentUs: number | undefined;
  readonly roundTrip: Duration;
  readonly serverUs: number;
  /** The midnight before the server's time, counted from 1970, if the question has a date. */
  readonly midnightUs: number | undefined;
}

export type MinDelays = readonly [request: Duration, reply: Duration];

export interface Question {
  readonly exchanges: readonly Exchange[];
  /** Without it, only the accuracy is known, and each `serverUs` is 0. */
  readonly hasServerTime: boolean;
  readonly minDelays: MinDelays | undefined;
  readonly units: Units;
  /** How the student writes a clock's reading: `15:25`, `3:25 PM` or `1500ms`. */
  readonly notation: '24-hour' | '12-hour' | 'duration';
  /** Sentences on the times that the student may have meant differently. */
  readonly remarks: readonly string[];
  /** The flags, without spaces. */
  readonly input: Input;
}

export const maxExchanges = 20;
const forms =
  'write --t0 5:08:15.100 --t1 5:08:15.900 --server-time 5:09:25.300, or --round-trip 20ms --server-time 10:54:28.342';

/** A clock's reading. `time` is set if it is a time of day. */
interface Reading {
  readonly flag: Flag;
  readonly text: string;
  readonly us: number;
  readonly time: TimeOfDay | undefined;
}

export function parseReading(flag: Flag, text: string): Reading {
  const time = isTimeOfDayText(text) ? parseTimeOfDay(flag, text) : undefined;
  const us = time?.us ?? parseLength(flag, text, 'a time such as 5:08:15.100, 3:25PM or 1500ms');
  return { flag, text, us, time };
}

/** `reading` minus `other`. */
export const subtractReadings = (reading: Reading, other: Reading): Duration =>
  reading.time && other.time ? differenceOf(reading.time, other.time) : microseconds(reading.us - other.us);

function requireCompleteFlags(input: Input): void {
  const [first = 't0'] = questionFlags.filter((flag) => input[flag] !== undefined);
  if (input.clients !== undefined)
    throw new InputError('clients', `--${first} belongs to a question about one client: leave out --clients`);
  if (input['round-trip'] === undefined && (input.t0 === undefined || input.t1 === undefined)) {
    const missing = input.t0 === undefined ? (input.t1 === undefined ? 'round-trip' : 't0') : 't1';
    throw new InputError(missing, `this flag is missing, so the round trip is not known: ${forms}`);
  }
}

/** `maxTotal` limits the sum of the round trips. */
export function parseQuestion(input: Input, maxTotal: Duration): Question {
  requireCompleteFlags(input);
  const remarks = new Set<string>();
  // Courses number the times in different ways, so the flag decides what a value is.
  const dropLabel = (flag: Flag, text: string): string => {
    const { label = '', value } = splitLabel(text);
    if (/^t\d$/i.test(label) && label.toLowerCase() !== flag)
      remarks.add(`Your ${label} is read as the value of --${flag}.`);
    return value;
  };
  const columns = columnFlags.flatMap((flag) => {
    const text = input[flag];
    return text === undefined
      ? []
      : [[flag, splitTimes(flag, text, 'values', 1, maxExchanges).map((item) => dropLabel(flag, item))] as const];
  });
  const column = (wanted: Flag): readonly string[] => columns.find(([flag]) => flag === wanted)?.[1] ?? [];
  const units = unitsOf(columns.flatMap(([, values]) => values));
  const readingsOf = (flag: Flag): readonly Reading[] =>
    column(flag).map((text) =>
      units.isPlain ? { flag, text, us: parsePlainNumber(flag, text), time: undefined } : parseReading(flag, text),
    );
  const [sent, received, server] = [readingsOf('t0'), readingsOf('t1'), readingsOf('server-time')];
  const roundTrips = column('round-trip').map((text) =>
    units.parseLength('round-trip', text, 'a duration such as 20ms'),
  );
  const [lastFlag, rows = []] = columns.at(-1) ?? [];
  for (const [flag, { length }] of columns)
    if (length !== rows.length)
      throw new InputError(
        flag,
        `the number of values is ${length}, but --${lastFlag} has ${rows.length}: give each flag one value for each request, separated by commas`,
      );
  const notation = notationOf([...sent, ...received, ...server]);
  for (const remark of remarkOnReading([...sent, ...received, ...server].flatMap(({ time }) => time ?? [])))
    remarks.add(remark);
  const exchanges = rows.map((_, i): Exchange => {
    const [t0, t1, reply] = [sent[i], received[i], server[i]];
    const roundTrip = t0 && t1 ? roundTripOf(t0, t1, roundTrips[i], units) : (roundTrips[i] ?? none);
    if (reply === undefined) return { sentUs: t0?.us, roundTrip, serverUs: 0, midnightUs: undefined };
    const client = t1 ?? t0;
    const remark = client?.time && reply.time && remarkOnNoon(client.time, reply.time);
    if (remark !== undefined) remarks.add(remark);
    const clientUs = client && reply.us + subtractReadings(client, reply);
    return {
      sentUs: t1 !== undefined && clientUs !== undefined ? clientUs - roundTrip : clientUs,
      roundTrip,
      serverUs: reply.us,
      midnightUs:
        reply.time &&
        findMidnight(
          reply.time,
          [t1, t0, ...server].map((each) => each?.time),
        ),
    };
  });
  const total = exchanges.reduce((sum, { roundTrip }) => sum + roundTrip, 0);
  if (total > maxTotal)
    throw new InputError(
      roundTrips.length > 0 ? 'round-trip' : 't1',
      `the round trips take ${units.length(total)}, but this run allows ${units.length(maxTotal)}: ${units.isPlain ? 'give every time a unit, such as ms' : 'check the units, and write times as hours:minutes:seconds'}`,
    );
  const minTexts =
    input['min-delay'] === undefined
      ? undefined
      : splitTimes('min-delay', input['min-delay'], 'delays', 1, 2).map((text) => dropLabel('min-delay', text));
  return {
    exchanges,
    hasServerTime: server.length > 0,
    minDelays: minTexts && parseMinDelays(minTexts, exchanges, units),
    units,
    notation,
    remarks: [...remarks],
    input: {
      ...Object.fromEntries(columns.map(([flag, values]) => [flag, withoutSpaces(values.join())])),
      ...(minTexts !== undefined && { 'min-delay': withoutSpaces(minTexts.join()) }),
    },
  };
}

export function notationOf(readings: readonly Reading[]): Question['notation'] {
  const [times, duration] = [readings.flatMap(({ time }) => time ?? []), readings.find(({ time }) => !time)];
  if (times[0] === undefined) return 'duration';
  if (duration !== undefined)
    throw new InputError(
      duration.flag,
      `${duration.text} is a duration, but ${times[0].text} is a time of day: write all times in the same way${duration.flag === 'times' ? '' : ', and give a round trip with --round-trip'}`,
    );
  return usesTwelveHours(times) ? '12-hour' : '24-hour';
}

/** `stated` is the value of `--round-trip`, if the student gave it as well. */
function roundTripOf(t0: Reading, t1: Reading, stated: Duration | undefined, units: Units): Duration {
  const roundTrip = subtractReadings(t1, t0);
  if (roundTrip < 0) {
    const remark = t0.time && t1.time && remarkOnNoon(t0.time, t1.time);
    const advice = remark ?? 'Give the time of the request with --t0, and the time of the reply with --t1.';
    throw new InputError('t1', `the reply arrives at ${t1.text}, before the request is sent at ${t0.text}. ${advice}`);
  }
  if (stated !== undefined && stated !== roundTrip)
    throw new InputError(
      'round-trip',
      `found ${units.length(stated)}, but ${t1.text} - ${t0.text} = ${units.length(roundTrip)}: leave out one of the three flags`,
    );
  return roundTrip;
}

function parseMinDelays(texts: readonly string[], exchanges: readonly Exchange[], units: Units): MinDelays {
  const [request = none, reply = request] = texts.map((text) =>
    units.parseLength('min-delay', text, 'the shortest time that one message takes, such as 8ms'),
  );
  const shortest = Math.min(...exchanges.map(({ roundTrip }) => roundTrip));
  if (request + reply <= shortest) return [request, reply];
  const problem = `do not fit into a round trip of ${units.length(shortest)}`;
  throw new InputError(
    'min-delay',
    texts.length === 1
      ? `two messages of at least ${units.length(request)} ${problem}: give the time for one direction, at most ${units.length(Math.floor(shortest / 2))}`
      : `a request of at least ${units.length(request)} and a reply of at least ${units.length(reply)} ${problem}`,
  );
}
