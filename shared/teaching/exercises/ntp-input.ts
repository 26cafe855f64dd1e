/** Parses the times of a question on NTP: four for each exchange, and a semicolon between two exchanges. */
import { maxExchanges, notationOf, parseReading, type Question, subtractReadings } from './exchange-input.ts';
import { InputError, mismatch, quote, splitLabel, splitTimes, withoutSpaces } from './input.ts';
import { remarkOnNoon, remarkOnReading } from './time-of-day.ts';
import { ntpEpochSeconds } from './timestamp.ts';
import { isNumber } from './units.ts';

/**
 * T1 to T4. Times of day count from the midnight before T1, and plain numbers count as seconds. A timestamp of NTP has
 * more digits than a `number` holds.
 */
export type Times = readonly [t1: bigint, t2: bigint, t3: bigint, t4: bigint];

export interface NtpQuestion {
  readonly exchanges: readonly Times[];
  /** The times count units of 10 ** -decimals seconds. Only plain numbers can have a smaller unit than a microsecond. */
  readonly decimals: number;
  readonly notation: Question['notation'] | 'number';
  /** Sentences on the times that the student may have meant differently. */
  readonly remarks: readonly string[];
  /** T1 to T4 of each exchange as they were typed, without labels and spaces. */
  readonly texts: readonly (readonly string[])[];
}

const toTimes = ([t1 = 0n, t2 = 0n, t3 = 0n, t4 = 0n]: readonly bigint[]): Times => [t1, t2, t3, t4];

type Rows = NtpQuestion['texts'];
type Values = Omit<NtpQuestion, 'texts'>;

/** Orders the times of an exchange by their labels, if they have any. RFC 5905 counts from T1, and some courses from T0. */
function splitExchange(row: string): { readonly times: readonly string[]; readonly startsAtZero: boolean } {
  const withCommas = row.replaceAll(/(?<=[^\s,])\s+(?=t_?\d\s*(?:=|:\s))/gi, ',');
  const items = splitTimes('times', withCommas, 'times', 1, Number.POSITIVE_INFINITY).map(splitLabel);
  if (items.length !== 4)
    throw mismatch('times', row.trim(), 'the four times T1,T2,T3,T4, and a semicolon before the next exchange');
  const sorted = items
    .map(({ label = '', value }) => ({ label: label.toUpperCase().replace('_', ''), value }))
    .toSorted((a, b) => Number(a.label.slice(1)) - Number(b.label.slice(1)));
  const labels = sorted.map(({ label }) => label).join();
  if (![',,,', 'T1,T2,T3,T4', 'T0,T1,T2,T3'].includes(labels))
    throw mismatch('times', row.trim(), 'each of the labels T1 to T4 once, or T0 to T3, or no labels');
  return { times: sorted.map(({ value }) => value), startsAtZero: labels.startsWith('T0') };
}

export function parseNtpQuestion(text: string): NtpQuestion {
  const typed = text.normalize('NFKC').replace(/;\s*$/, '').split(';');
  if (typed.length > maxExchanges)
    throw new InputError('times', `found ${typed.length} exchanges, expected at most ${maxExchanges}`);
  const exchanges = typed.map(splitExchange);
  const rows = exchanges.map(({ times }) => times);
  const values = rows.flat().every(isNumber) ? parseNumbers(rows) : parseReadings(rows);
  const onLabels = exchanges.some(({ startsAtZero }) => startsAtZero)
    ? ['Your T0, T1, T2 and T3 are called T1, T2, T3 and T4 here.']
    : [];
  return { ...values, remarks: [...values.remarks, ...onLabels], texts: rows.map((row) => row.map(withoutSpaces)) };
}

function parseNumbers(rows: Rows): Values {
  const typedDecimals = Math.max(...rows.flat().map((text) => text.split('.')[1]?.length ?? 0));
  // The half of a number needs one more decimal.
  const decimals = typedDecimals > 6 ? typedDecimals + 1 : 6;
  const parse = (text: string): bigint => {
    const [whole, fraction = ''] = text.replace('−', '-').split('.');
    return BigInt(`${whole}${fraction.padEnd(decimals, '0')}`);
  };
  const mixesEpochs = rows.some(([t1, t2]) => Math.abs(Math.abs(Number(t2) - Number(t1)) - ntpEpochSeconds) < 86_400);
  const remarks = mixesEpochs
    ? [
        `One clock seems to count from 1900, as NTP does, and the other from 1970, as Unix does. If so, add ${ntpEpochSeconds} to the smaller times.`,
      ]
    : [];
  return { exchanges: rows.map((row) => toTimes(row.map(parse))), decimals, notation: 'number', remarks };
}

function parseReadings(rows: Rows): Values {
  const number = rows.flat().find((each) => isNumber(each) && each !== '0');
  if (number !== undefined)
    throw new InputError(
      'times',
      `found ${quote(number)} without a unit beside ${quote(rows.flat().find((each) => !isNumber(each)) ?? '')}: write all times in the same way`,
    );
  const readings = rows.map((row) => row.map((each) => parseReading('times', each)));
  const notation = notationOf(readings.flat());
  const remarks = readings.flatMap(([t1, ...others]) =>
    others.flatMap(({ time }) => (time && t1?.time && remarkOnNoon(time, t1.time)) ?? []).slice(0, 1),
  );
  const exchanges = readings.flatMap(([t1, t2, t3, t4]) => {
    if (!t1 || !t2 || !t3 || !t4) return [];
    const received = t1.us + subtractReadings(t2, t1);
    return [
      toTimes([t1.us, received, received + subtractReadings(t3, t2), t1.us + subtractReadings(t4, t1)].map(BigInt)),
    ];
  });
  const onReading = remarkOnReading(readings.flat().flatMap(({ time }) => time ?? []));
  return { exchanges, decimals: 6, notation, remarks: [...remarks, ...onReading] };
}
