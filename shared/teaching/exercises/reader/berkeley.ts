/** Reads clocks such as `3:00,3:25`, `203,195` or `KMC=3:00,MIT=+25min`, with their round trips and their limit. */
import { type Duration, half, microseconds, sum } from '../../../core/time.ts';
import { chooseLimit, type Limit } from '../clock-limit.ts';
import { dayUs, halfDay } from '../format.ts';
import { parseLength, parseOffset, parsePlainNumber } from './duration.ts';
import { type Form, InputError, maxNodes, mismatch, type Read, requireCount, textOr } from './form.ts';
import {
  differenceOf,
  findMidnight,
  isTimeOfDayText,
  type Notation,
  notationOf,
  parseTime,
  remarkOnNoon,
} from './times.ts';
import {
  arePlain,
  isCalledSlow,
  isNumber,
  joinValues,
  matchLabels,
  parseNames,
  readValue,
  readValues,
  refuseOffsetInName,
  remarkOnDecimals,
  splitNumberError,
  toName,
  withoutSpaces,
} from './values.ts';

export interface Clock {
  readonly name: string;
  /** The value as it was typed. */
  readonly text: string;
  /** The clock minus the master's. */
  readonly offset: Duration;
  /** If the question gives one. `offset` then includes half of it. */
  readonly roundTrip?: Duration;
}

export interface BerkeleyQuestion {
  /** The master's clock comes first. */
  readonly clocks: readonly Clock[];
  /** The master's clock: since midnight if it is a time of day, and otherwise as an offset. */
  readonly masterUs: number;
  /** The midnight before the master's time, counted from 1970, if a clock has a date. */
  readonly midnightUs: number | undefined;
  readonly notation: Notation;
  readonly isPlain: boolean;
  readonly limit?: Limit | undefined;
}

/** Clocks without names are called A to Z, and then A2 to Z2. */
function readNamedClocks(form: Form): readonly { readonly name: string; readonly text: string }[] {
  const typed = textOr(form, 'clocks', 'MASTER=3:00,KMC=3:15,MIT=3:25,TAPMI=2:50,SOLS=2:55');
  const { entries, texts } = readValues(form, 'clocks', typed);
  requireCount('clocks', entries.length, 'clocks', 2, maxNodes);
  // Without a clock at 0, plain numbers are no offsets.
  const areReadings = texts.every((text) => /^\d/.test(text) && Number(text) > 0);
  for (const entry of entries) {
    if (areReadings && isCalledSlow(entry)) form.remark('clocks', { kind: 'signed-clock', found: entry.text });
    else refuseOffsetInName('clocks', entry);
  }
  const unnamed = entries.find(({ label }) => label === undefined);
  if (unnamed !== undefined && /^\d/.test(unnamed.text) && entries.some(({ label }) => label !== undefined))
    throw new InputError('clocks', { kind: 'unnamed', found: unnamed.text });
  if (unnamed !== undefined && entries.some(({ label }) => label !== undefined))
    throw mismatch('clocks', unnamed.text, 'named-clock');
  remarkOnDecimals(form, 'clocks', texts);
  const labels = entries.map(({ label }, i) => label ?? `${String.fromCodePoint(65 + (i % 26))}${i < 26 ? '' : 2}`);
  return parseNames('clocks', labels.map(toName)).map((name, i) => ({ name, text: texts[i] ?? '' }));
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

/** The master's clock is the one named MASTER, or else the first. */
function readClocks(form: Form): BerkeleyQuestion {
  const items = readNamedClocks(form);
  const isPlain = arePlain(items.map(({ text }) => text));
  // A plain number lacks a unit only if the other values are right, so their mistakes come first.
  for (const { text } of items) if (!isNumber(text) && !isTimeOfDayText(text)) parseOffset('clocks', text, 'clock');
  const typed = items.map(({ name, text }) => {
    if (isPlain) return { name, text, time: undefined, us: parsePlainNumber('clocks', text) };
    const time = isTimeOfDayText(text) ? parseTime(form, 'clocks', text) : undefined;
    return { name, text, time, us: time?.us ?? parseOffset('clocks', text, 'clock') };
  });
  const times = typed.flatMap(({ time }) => time ?? []);
  // Beside times of day, an offset counts from the master's clock, so it cannot be that clock.
  const named = typed.find(({ name, time }) => name === 'MASTER' && (time !== undefined || times.length === 0));
  const readings = named === undefined ? typed : [named, ...typed.filter((each) => each !== named)];
  const { name: first = '', us: masterUs = 0, time: master } = readings[0] ?? {};
  const likely = readings.find(({ name }) => /^(?:MASTER|COORDINATOR|LEADER|(?:TIME-?)?(?:DAEMON|SERVER$))/.test(name));
  if (likely !== undefined && likely.name !== first)
    form.remark('clocks', { kind: 'master', first, likely: likely.name });
  const signed = readings.slice(1).find(({ text }) => /^[+-]/.test(text));
  if (signed !== undefined && master === undefined && masterUs !== 0 && /^\d/.test(readings[0]?.text ?? ''))
    form.remark('clocks', { kind: 'signed-clock', found: signed.text });
  const notation = notationOf(times);
  const nearest = readings.map(({ time, us }) => (time && master ? differenceOf(time, master) : us));
  const midnightUs = master && findMidnight(master, times);
  // A limit needs close times to have close offsets.
  const keepsSets = form.typed.limit !== undefined && midnightUs === undefined;
  const cut = keepsSets ? lastOffsetBeforeGap(nearest) : Number.POSITIVE_INFINITY;
  const unwrap = (us: number): Duration => microseconds(us + dayUs * (Number(us <= cut) - Number(cut >= 0)));
  const clocks = readings.map(({ name, text, time, us }): Clock => {
    if (isPlain && Math.abs(us - masterUs) > halfDay) throw mismatch('clocks', text, 'near-master');
    if (time === undefined) return { name, text, offset: master ? unwrap(us) : microseconds(us - masterUs) };
    if (master === undefined) throw new InputError('clocks', { kind: 'master-offset', name });
    const offset = unwrap(differenceOf(time, master));
    if (!remarkOnNoon(form, time, master) && offset !== us - masterUs)
      form.remark('clocks', { kind: 'midnight', name, found: text, offset });
    return { name, text, offset };
  });
  return { clocks, masterUs, midnightUs, notation, isPlain };
}

/** A reading is half a round trip old when it reaches the master. The master's own round trip may be given as 0. */
function addRoundTrips(form: Form, text: string, { clocks, isPlain }: BerkeleyQuestion) {
  const values = readValues(form, 'round-trip', text, { count: clocks.length - 1 });
  const doubt = clocks.length === 2 ? values.doubt : undefined;
  if (doubt !== undefined && values.texts[0] !== '0') throw splitNumberError('round-trip', doubt);
  if (doubt !== undefined) form.remark('round-trip', { kind: 'comma', count: 2 });
  const names = clocks.map(({ name }) => name);
  const [own = '0', ...others] =
    matchLabels('round-trip', values, names) ??
    (values.texts.length < names.length ? ['0', ...values.texts] : values.texts);
  const texts = others.filter((each) => each !== undefined);
  const [ownTrip, ...trips] = [own, ...texts].map((each) => parseLength('round-trip', each, isPlain));
  if (ownTrip !== 0 || trips.length !== names.length - 1)
    throw new InputError('round-trip', { kind: 'one-for-each', count: values.texts.length, names: names.slice(1) });
  return {
    text: joinValues({ ...values, texts: values.texts.length === names.length ? [own, ...texts] : texts }),
    clocks: clocks.map((clock, i): Clock => {
      const roundTrip = trips[i - 1];
      return roundTrip === undefined ? clock : { ...clock, roundTrip, offset: sum(clock.offset, half(roundTrip)) };
    }),
  };
}

export function readBerkeley(form: Form): Read<BerkeleyQuestion> {
  const { typed, isRealTime } = form;
  const read = readClocks(form);
  const trips = typed['round-trip'] === undefined ? undefined : addRoundTrips(form, typed['round-trip'], read);
  const { clocks } = trips ?? read;
  const text = typed.limit === undefined ? undefined : readValue(form, 'limit', typed.limit);
  const [, unsigned] = /^(?:±|\+\/?-) ?(.+)/.exec(text ?? '') ?? [];
  if (unsigned !== undefined) {
    parseLength('limit', unsigned, read.isPlain, 'limit');
    throw new InputError('limit', { kind: 'signed-limit', unsigned });
  }
  const length = text === undefined ? undefined : parseLength('limit', text, read.isPlain, 'limit');
  const limit = length === undefined ? undefined : chooseLimit(length, clocks, read.isPlain, isRealTime);
  return {
    question: { ...read, clocks, limit },
    input: {
      clocks: clocks.map((clock) => `${clock.name}=${withoutSpaces(clock.text)}`).join(),
      ...(text !== undefined && { limit: withoutSpaces(text) }),
      ...(trips !== undefined && { 'round-trip': trips.text }),
    },
  };
}
