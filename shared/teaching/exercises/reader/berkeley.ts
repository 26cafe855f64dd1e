/** Reads clocks such as `3:00,3:25`, `203,195` or `KMC=3:00,MIT=+25min`, with their round trips and their limit. */
import { type Duration, half, microseconds, sum } from '../../../core/time.ts';
import { chooseLimit, type Limit } from '../clock-limit.ts';
import type { Input } from '../fields.ts';
import { dayUs, halfDay } from '../format.ts';
import { type TimeStyle, unitsOf } from '../units.ts';
import { parseLength, parseOffset, parsePlainNumber } from './duration.ts';
import { type Form, InputError, maxNodes, mismatch, type Read, requireCount, textOr } from './form.ts';
import {
  askAboutNoon,
  differenceOf,
  findMidnight,
  haveSeconds,
  isTimeOfDayText,
  notationOf,
  parseTime,
  type Time,
} from './times.ts';
import {
  arePlain,
  askAboutDecimals,
  isCalledSlow,
  isNumber,
  joinEntries,
  joinValues,
  matchLabels,
  nameByPosition,
  parseNames,
  readValue,
  readValues,
  refuseOffsetInName,
  rewriteLists,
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

export interface BerkeleyQuestion extends TimeStyle {
  /** The master's clock comes first. */
  readonly clocks: readonly Clock[];
  /** The master's clock: since midnight if it is a time of day, and otherwise as an offset. */
  readonly masterUs: number;
  /** The midnight before the master's time, counted from 1970, if a clock has a date. */
  readonly midnightUs: number | undefined;
  readonly limit?: Limit | undefined;
}

function readNamedClocks(form: Form): readonly { readonly name: string; readonly text: string }[] {
  const typed = textOr(form, 'clocks', 'MASTER=3:00,KMC=3:15,MIT=3:25,TAPMI=2:50,SOLS=2:55');
  const { entries, texts } = readValues(form, 'clocks', typed);
  requireCount('clocks', entries.length, 'clocks', 2, maxNodes);
  // A number that is closer to the first clock than to 0 is no offset.
  const isReading = (text: string): boolean => /^\d/.test(text) && Number(text) > Number(texts[0]) / 2;
  const areReadings = Number(texts[0]) > 0 && texts.every(isReading);
  for (const entry of entries) if (!areReadings || !isCalledSlow(entry)) refuseOffsetInName('clocks', entry);
  const unnamed = entries.find(({ label }) => label === undefined);
  if (unnamed !== undefined && /^\d/.test(unnamed.text) && entries.some(({ label }) => label !== undefined))
    throw new InputError('clocks', { kind: 'unnamed', found: unnamed.text });
  if (unnamed !== undefined && entries.some(({ label }) => label !== undefined))
    throw mismatch('clocks', unnamed.text, 'named-clock');
  askAboutDecimals('clocks', texts, rewriteLists(form, ['clocks']));
  const labels = entries.map(({ label }, i) => label ?? nameByPosition(i));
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

interface TypedClock {
  readonly name: string;
  readonly text: string;
  /** Set if the clock has a time of day. */
  readonly time: Time | undefined;
  readonly us: number;
}

const toField = (clocks: readonly TypedClock[]): Input => ({
  clocks: joinEntries(clocks.map(({ name, text }) => ({ label: name, text }))),
});

/** Asks if another clock than the first has a name such as COORDINATOR. */
function askAboutMaster(master: TypedClock, others: readonly TypedClock[]): void {
  const isRole = ({ name }: TypedClock): boolean =>
    /^(?:MASTER|COORDINATOR|LEADER|(?:TIME-?)?(?:DAEMON|SERVER$))/.test(name);
  // Beside times of day, an offset counts from the master's clock, so it cannot be that clock.
  const named = others.find((each) => isRole(each) && (each.time !== undefined || master.time === undefined));
  if (named === undefined || isRole(master)) return;
  const meanings = [
    toField([named, master, ...others.filter((each) => each !== named)]),
    toField([{ ...master, name: 'MASTER' }, ...others]),
  ];
  throw new InputError('clocks', { kind: 'master', named: named.name, first: master.name, meanings });
}

/** In `100, +5, -3`, a sign may mark an offset. It does not if the master's clock is 0, or has a sign too. */
function askAboutSigns(master: TypedClock, others: readonly TypedClock[], isPlain: boolean): void {
  const hasSign = ({ text }: TypedClock): boolean => /^[+-]/.test(text);
  const signed = others.find(hasSign);
  if (signed === undefined || master.time !== undefined || master.us === 0 || hasSign(master)) return;
  // In `100, 5, -3`, no offset has a plus sign.
  const hasPlus = others.some(({ text }) => text.startsWith('+'));
  const { signed: format } = unitsOf({ isPlain });
  const added = others.map((each) =>
    hasPlus && !hasSign(each) ? each : { ...each, text: format(master.us + each.us).replace('+', '') },
  );
  const withSign = { ...master, text: `+${master.text}` };
  const meanings = [toField([added.some(hasSign) ? withSign : master, ...added]), toField([withSign, ...others])];
  throw new InputError('clocks', { kind: 'signed-clock', text: signed.text, meanings });
}

/** The master's clock is the one named MASTER, or else the first. */
function readClocks(form: Form): BerkeleyQuestion {
  const items = readNamedClocks(form);
  const isPlain = arePlain(items.map(({ text }) => text));
  // A plain number lacks a unit only if the other values are right, so their mistakes come first.
  for (const { text } of items) if (!isNumber(text) && !isTimeOfDayText(text)) parseOffset('clocks', text, 'clock');
  const typed = items.map(({ name, text }): TypedClock => {
    if (isPlain) return { name, text, time: undefined, us: parsePlainNumber('clocks', text) };
    const time = isTimeOfDayText(text) ? parseTime(form, 'clocks', text) : undefined;
    return { name, text, time, us: time?.us ?? parseOffset('clocks', text, 'clock') };
  });
  const times = typed.flatMap(({ time }) => time ?? []);
  const readings = typed.toSorted((a, b) => Number(b.name === 'MASTER') - Number(a.name === 'MASTER'));
  const [first, ...others] = readings as [TypedClock, ...TypedClock[]];
  const { us: masterUs, time: master } = first;
  const timed = others.find(({ time }) => time !== undefined);
  if (master === undefined && timed !== undefined)
    throw new InputError('clocks', { kind: 'master-offset', name: timed.name });
  const notation = notationOf(times);
  askAboutNoon([times.map((time) => [time])], rewriteLists(form, ['clocks']));
  askAboutMaster(first, others);
  askAboutSigns(first, others, isPlain);
  const nearest = readings.map(({ time, us }) => (time && master ? differenceOf(time, master) : us));
  const midnightUs = master && findMidnight(master, times);
  // A limit needs close times to have close offsets.
  const keepsSets = form.typed.limit !== undefined && midnightUs === undefined;
  const cut = keepsSets ? lastOffsetBeforeGap(nearest) : Number.POSITIVE_INFINITY;
  const unwrap = (us: number): Duration => microseconds(us + dayUs * (Number(us <= cut) - Number(cut >= 0)));
  const clocks = readings.map(({ name, text, time, us }): Clock => {
    if (isPlain && Math.abs(us - masterUs) > halfDay) throw mismatch('clocks', text, 'near-master');
    if (master === undefined) return { name, text, offset: microseconds(us - masterUs) };
    if (time === undefined) return { name, text, offset: unwrap(us) };
    const offset = unwrap(differenceOf(time, master));
    if (offset !== us - masterUs) form.remark('clocks', { kind: 'midnight', name, found: text, offset });
    return { name, text, offset };
  });
  return { clocks, masterUs, midnightUs, notation, isPlain, hasSeconds: haveSeconds(times) };
}

/** A reading is half a round trip old when it reaches the master. The master's own round trip may be given as 0. */
function addRoundTrips(form: Form, text: string, { clocks, isPlain }: BerkeleyQuestion) {
  const values = readValues(form, 'round-trip', text, { count: clocks.length - 1 });
  if (clocks.length === 2 && values.doubt !== undefined) throw splitNumberError('round-trip', values.doubt);
  const names = clocks.map(({ name }) => name);
  const labelled = matchLabels('round-trip', values, names);
  const isShared = labelled === undefined && values.texts.length === 1 && names.length > 2;
  if (isShared) form.remark('round-trip', { kind: 'for-all' });
  const listed = isShared ? names.slice(1).map(() => values.texts[0]) : values.texts;
  const [own = '0', ...others] = labelled ?? (listed.length < names.length ? ['0', ...listed] : listed);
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
