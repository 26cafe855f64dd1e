/** Reads the times of a question on NTP: four for each exchange. */
import type { Input } from '../fields.ts';
import type { Notation } from '../units.ts';
import { maxExchanges } from './cristian.ts';
import { type Form, InputError, mismatch, type Read, requireCount, textOr } from './form.ts';
import { type LabelledItem, splitList, splitRows } from './list.ts';
import { askAboutNoon, differenceOf, notationOf, parseTime } from './times.ts';
import { ntpEpochSeconds } from './timestamp.ts';
import { askAboutDecimals, isNumber, joinValues, type Rewrite, readValues, withoutSpaces } from './values.ts';

/**
 * T1 to T4. Times of day count from the midnight before T1, and plain numbers count as seconds. A timestamp of NTP has
 * more digits than a `number` holds.
 */
export type Times = readonly [t1: bigint, t2: bigint, t3: bigint, t4: bigint];

export interface NtpQuestion {
  readonly exchanges: readonly Times[];
  /** The times count units of 10 ** -decimals seconds. Only plain numbers can have a smaller unit than a microsecond. */
  readonly decimals: number;
  readonly notation: Notation | 'number';
  /** T1 to T4 of each exchange as they were typed, without labels and spaces. */
  readonly texts: readonly (readonly string[])[];
  readonly hasLabels: boolean;
  /** Whether a reply is earlier than its request, which only symmetric mode allows. */
  readonly isSymmetric: boolean;
}

const toTimes = ([t1 = 0n, t2 = 0n, t3 = 0n, t4 = 0n]: readonly bigint[]): Times => [t1, t2, t3, t4];

type Rows = NtpQuestion['texts'];
type Parsed = Pick<NtpQuestion, 'exchanges' | 'decimals' | 'notation'>;
type Row = readonly LabelledItem[];

/** Orders the times of an exchange by their labels, if they have any. RFC 5905 counts from T1, and some courses from T0. */
function orderTimes(form: Form, row: string, entries: Row): Row {
  if (entries.length !== 4) throw mismatch('times', row, 'four-times');
  const sorted = entries
    .map((entry) => ({ ...entry, label: entry.label?.toUpperCase().replaceAll(/[_ ]/g, '') ?? '' }))
    .toSorted((a, b) => Number(a.label.slice(1)) - Number(b.label.slice(1)));
  const labels = sorted.map(({ label }) => label).join();
  if (![',,,', 'T1,T2,T3,T4', 'T0,T1,T2,T3'].includes(labels)) throw mismatch('times', row, 'four-labels');
  if (labels.startsWith('T0')) form.remark('times', { kind: 'from-t0' });
  return sorted;
}

/** Each row is an exchange. If no row is long enough for that, the times follow each other, and labels count them off. */
function splitExchanges(form: Form, text: string): readonly Row[] {
  const rows = splitRows(text);
  if (rows.some((row) => splitList(row).length >= 4))
    return rows.map((row) => orderTimes(form, row, readValues(form, 'times', row, { count: 4 }).entries));
  const { entries } = readValues(form, 'times', text, { count: 4 });
  const size = entries.every(({ label }) => label !== undefined) ? 4 : entries.length;
  return entries.flatMap((_, i) => (i % size === 0 ? [orderTimes(form, text, entries.slice(i, i + size))] : []));
}

export function readNtp(form: Form): Read<NtpQuestion> {
  const entries = splitExchanges(form, textOr(form, 'times', '9:00:00.100,9:00:02.130,9:00:02.150,9:00:00.200'));
  requireCount('times', entries.length, 'exchanges', 1, maxExchanges);
  const rows = entries.map((row) => row.map(({ text }) => text));
  const parsed = rows.flat().every(isNumber) ? parseNumbers(rows) : parseReadings(form, rows);
  const texts = rows.map((row) => row.map(withoutSpaces));
  const hasLabels = entries.flat().every(({ label }) => label);
  const isSymmetric = parsed.exchanges.some(([t1, t2, t3, t4]) => t3 < t2 || t4 < t1);
  const join = (row: readonly string[]): string =>
    isSymmetric
      ? row.map((text, i) => `T${i + 1}=${withoutSpaces(text)}`).join()
      : joinValues({ texts: row, doubt: undefined });
  return { question: { ...parsed, texts, hasLabels, isSymmetric }, input: { times: rows.map(join).join(';') } };
}

const toField = (rows: Rows): Input => ({ times: rows.map((row) => row.join(', ')).join('; ') });

const rewriteRows =
  (rows: Rows): Rewrite =>
  (change) =>
    toField(rows.map((row) => row.map(change)));

/** Clocks that are 70 years apart, to within a day, count from different years. */
function refuseTwoEpochs(rows: Rows): void {
  const mixesEpochs = ([t1, t2]: readonly string[]): boolean =>
    Math.abs(Math.abs(Number(t2) - Number(t1)) - ntpEpochSeconds) < 86_400;
  if (!rows.some(mixesEpochs)) return;
  const toNtp = (text: string): string =>
    Number(text) < ntpEpochSeconds ? text.replace(/^\d+/, (whole) => `${Number(whole) + ntpEpochSeconds}`) : text;
  const converted = rows.map((row) => (mixesEpochs(row) ? row.map(toNtp) : row));
  throw new InputError('times', { kind: 'epochs', meanings: [toField(converted)] });
}

function parseNumbers(rows: Rows): Parsed {
  const typedDecimals = Math.max(...rows.flat().map((text) => text.split('.')[1]?.length ?? 0));
  // The half of a number needs one more decimal.
  const decimals = typedDecimals > 6 ? typedDecimals + 1 : 6;
  const parse = (text: string): bigint => {
    const [whole, fraction = ''] = text.split('.');
    return BigInt(`${whole}${fraction.padEnd(decimals, '0')}`);
  };
  askAboutDecimals('times', rows.flat(), rewriteRows(rows));
  refuseTwoEpochs(rows);
  return { exchanges: rows.map((row) => toTimes(row.map(parse))), decimals, notation: 'number' };
}

function parseReadings(form: Form, rows: Rows): Parsed {
  const found = rows.flat().find((each) => isNumber(each) && each !== '0');
  const other = rows.flat().find((each) => !isNumber(each)) ?? '';
  if (found !== undefined) throw new InputError('times', { kind: 'no-unit', found, other });
  const readings = rows.map((row) => row.map((each) => parseTime(form, 'times', each)));
  const notation = notationOf(readings.flat());
  const clocks = readings.map(([t1, t2, t3, t4]) => [
    [t1, t4],
    [t2, t3],
  ]);
  askAboutNoon(clocks, rewriteRows(rows));
  const exchanges = readings.flatMap(([t1, t2, t3, t4]) => {
    if (!t1 || !t2 || !t3 || !t4) return [];
    const received = t1.us + differenceOf(t2, t1);
    return [toTimes([t1.us, received, received + differenceOf(t3, t2), t1.us + differenceOf(t4, t1)].map(BigInt))];
  });
  return { exchanges, decimals: 6, notation };
}
