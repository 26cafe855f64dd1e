/**
 * Reads a question on Cristian's algorithm. An exchange is one request and its reply. Each field lists one value for
 * each exchange, like a column of the question's table. Named clients have one exchange each.
 */
import { type Duration, half, magnitude, milliseconds, none, seconds, sum } from '../../../core/time.ts';
import { formatExact } from '../../../scenarios/text.ts';
import { maxRealOffset } from '../cluster.ts';
import type { Flag } from '../fields.ts';
import { splitMinDelays } from '../min-delays.ts';
import type { TimeStyle } from '../units.ts';
import { parseLength, parseOffset, parseSpan } from './duration.ts';
import { type Form, InputError, maxNodes, mismatch, type Read, requireCount, textOr } from './form.ts';
import { isTimeLabel, matchRows } from './rows.ts';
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
  isNumber,
  joinEntries,
  joinValues,
  matchLabels,
  nameByPosition,
  parseNames,
  readValues,
  refuseOffsetInName,
  rewriteLists,
  splitNumberError,
  toName,
  type Values,
  withoutSpaces,
} from './values.ts';

/** Times count from the midnight before the server's time, so a client's time may be negative or above a day. */
export interface Exchange {
  /** The client's clock when it sends the request, if the question gives the client's clock. */
  readonly sentUs: number | undefined;
  /** How far the client is ahead, if the question gives that but no time of the server. */
  readonly offset?: number | undefined;
  readonly roundTrip: Duration;
  readonly serverUs: number;
  /** The midnight before the server's time, counted from 1970, if the question has a date. */
  readonly midnightUs: number | undefined;
}

export interface GivenTimes extends TimeStyle {
  readonly form: 'times';
  /** The client of each exchange. Without names, all exchanges are those of one client. */
  readonly names: readonly string[] | undefined;
  /** For each field, the student's label of each exchange. */
  readonly labels: ReadonlyMap<Flag, readonly (string | undefined)[]>;
  readonly exchanges: readonly Exchange[];
  /** Without it, the new time is not known, and each `serverUs` is 0. */
  readonly hasServerTime: boolean;
  readonly minDelays: readonly [request: Duration, reply: Duration] | undefined;
}

/** The simulated network chooses the times. */
export interface GivenOffsets {
  readonly form: 'offsets';
  readonly clients: readonly { readonly name: string; readonly offset: Duration }[];
}

export const maxExchanges = 20;
const columnFlags = ['t0', 't1', 'round-trip', 'server-time'] as const satisfies readonly Flag[];
/** They are so large that a client corrects its clock at once, not gradually. */
const defaultOffsetsMs = [480, -310, 750, -620, 260];

/** A client has a name, a value, or both. */
function readClients(form: Form, typed: string) {
  const { entries, doubt } = readValues(form, 'clients', typed);
  requireCount('clients', entries.length, 'clients', 1, maxNodes - 1);
  for (const entry of entries) refuseOffsetInName('clients', entry);
  const unnamed = entries.filter(({ label, text }) => label === undefined && /^[+-]?\d/.test(text));
  if (unnamed.length === entries.length) {
    // Without a server's time, both readings lack a unit.
    if (doubt !== undefined && form.typed['server-time'] !== undefined) throw splitNumberError('clients', doubt);
    // In `1 -> +2s`, the number may be a name.
    if (/^\d+[^\d,;.:\n\p{L}]+[+-]\d/u.test(typed)) throw mismatch('clients', typed, 'named-clock');
    return entries.map(({ text }, i) => ({ name: entries.length === 1 ? 'CLIENT' : nameByPosition(i), text }));
  }
  if (unnamed[0] !== undefined) throw new InputError('clients', { kind: 'unnamed', found: unnamed[0].text });
  const labels = entries.map(({ label, text }) => (label === undefined ? text : toName(label)));
  const names = parseNames('clients', labels);
  return entries.map(({ label, text }, i) => ({ name: names[i] ?? '', text: label === undefined ? undefined : text }));
}

/** A question's table often lists the server beside its clients. Its time then belongs to the field `server-time`. */
function separateServer(form: Form): Form {
  const { clients, 'server-time': serverTime } = form.typed;
  const entries = clients === undefined ? [] : readValues(form, 'clients', clients).entries;
  const servers = entries.filter(({ label, text }) => /^(?:time[ _-]?)?server$/i.test(label ?? text));
  const [server] = servers;
  if (server === undefined) return form;
  if (servers.length > 1) throw new InputError('clients', { kind: 'repeated', name: 'SERVER' });
  const others = entries.filter((entry) => entry !== server);
  if (others.length === 0) throw new InputError('clients', { kind: 'server-as-client' });
  const typed = { ...form.typed, clients: joinEntries(others) };
  const { label, text } = server;
  // The offsets of the clients count from the server, so its own can only be 0.
  if (label === undefined || parseSpan(text) === 0 || text === serverTime) return { ...form, typed };
  const isTime = isTimeOfDayText(text) || /^[\d.]+$/.test(text);
  if (!isTime || serverTime !== undefined) throw new InputError('clients', { kind: 'server-as-client' });
  form.remark('server-time', { kind: 'label', label });
  return { ...form, typed: { ...typed, 'server-time': text } };
}

function readOffsets(form: Form): Read<GivenOffsets> {
  const typed = readClients(form, textOr(form, 'clients', 'MOBILE=+480ms,LAPTOP=-310ms'));
  const clients = typed.map(({ name, text }, i) => {
    if (isTimeOfDayText(text ?? '')) throw new InputError('server-time', { kind: 'no-server-time', name });
    const assumed = milliseconds(defaultOffsetsMs[i % defaultOffsetsMs.length] ?? 0);
    const offset = text === undefined ? assumed : parseOffset('clients', text, 'offset');
    if (form.isRealTime && magnitude(offset) > maxRealOffset)
      throw new InputError('clients', { kind: 'real-offset', name, offset });
    return { name, offset };
  });
  const input = { clients: clients.map(({ name, offset }) => `${name}=${formatExact(offset)}`).join() };
  if (typed.some(({ text }) => text === undefined)) form.remark('clients', { kind: 'default', value: input.clients });
  return { question: { form: 'offsets', clients }, input };
}

/** Courses number the times in different ways, so the field decides what a value is. A client's name says whose it is. */
function readColumn(form: Form, flag: Flag, typed: string, names: readonly string[] | undefined): Values {
  const values = readValues(form, flag, typed);
  const labels = values.entries.flatMap(({ label }) => label ?? []);
  const label = labels.find((each) => isTimeLabel(each) && each.toLowerCase() !== flag);
  if (label !== undefined) form.remark(flag, { kind: 'label', label });
  requireCount(flag, values.texts.length, 'values', 1, names === undefined ? maxExchanges : maxNodes);
  const inOrder = values.entries.toSorted((a, b) => Number(a.label) - Number(b.label));
  if (names === undefined) return { ...values, entries: inOrder, texts: inOrder.map(({ text }) => text) };
  if (values.doubt !== undefined && names.length === 1) throw splitNumberError(flag, values.doubt);
  const isShared = values.texts.length === 1 && labels.every((each) => /^(?:t|ts|t\d|rtt)$/i.test(each));
  if (isShared && names.length > 1) form.remark(flag, { kind: 'for-all' });
  const matched = isShared ? names.map(() => values.texts[0]) : (matchLabels(flag, values, names) ?? values.texts);
  const texts = matched.filter((text) => text !== undefined);
  if (texts.length !== names.length) throw new InputError(flag, { kind: 'one-for-each', count: texts.length, names });
  return { ...values, texts };
}

/** `40,1` may be one number or two rows. It is two rows if another column clearly has as many. */
function askAboutCommas(columns: ReadonlyMap<Flag, Values>): void {
  const [flag, values] = [...columns].find(([, { doubt }]) => doubt !== undefined) ?? [];
  if (flag === undefined || values?.doubt === undefined) return;
  const isClear = ({ texts, doubt }: Values): boolean => doubt === undefined && texts.length === values.texts.length;
  if (![...columns.values()].some(isClear)) throw splitNumberError(flag, values.doubt);
}

/** `stated` is the round trip, if the student gave it as well. */
function roundTripOf(t0: Time | undefined, t1: Time | undefined, stated: Duration | undefined, isPlain: boolean) {
  if (t0 === undefined || t1 === undefined) return stated ?? none;
  const us = differenceOf(t1, t0);
  const sent = t0.text;
  const received = t1.text;
  if (us < 0) throw new InputError('t1', { kind: 'early-reply', sent, received });
  if (stated !== undefined && stated !== us)
    throw new InputError('round-trip', { kind: 'two-round-trips', stated, sent, received, us, isPlain });
  return us;
}

const isRequestLabel = (label: string): boolean =>
  /req|(?<!(?:server|master|leader|coordinator).*)send|forward|\b(?:out|up)|^client\b.*\bserver/i.test(label);
const isReplyLabel = (label: string): boolean => /rep|resp|return|back|\bdown|^server\b.*\bclient/i.test(label);
/** In "host receives", the host may be the client or the server. */
const namesEitherSide = (label: string): boolean =>
  /^(?!client|server|master|leader|coordinator)\S+ (?:sends|receives)$/i.test(label);
/** Such a label only says what the field is. */
const namesNoDirection = (label: string): boolean => /^(?:t?[ _]?min\w*)? ?(?:delay)?$/i.test(label);

/** The request's delay comes first, unless the labels say otherwise. */
function orderMinDelays(form: Form, values: Values, clients: readonly string[] = []): Values {
  const labels = values.entries.map(({ label = '' }) => label);
  const [first = '', second] = labels;
  const owners = labels.map((label) => toName(label).toUpperCase().replaceAll(' ', '-'));
  const name = clients.length > 1 ? labels[owners.findIndex((owner) => clients.includes(owner))] : undefined;
  const isSameForAll = clients.every((client) => owners.includes(client)) && new Set(values.texts).size === 1;
  if (name !== undefined && isSameForAll) return values;
  if (name !== undefined) throw new InputError('min-delay', { kind: 'delay-of-client', name });
  const leanOf = (label: string): number => Number(isReplyLabel(label)) - Number(isRequestLabel(label));
  const [one = '', other = '0'] = values.texts;
  const forRequest = { 'min-delay': `request=${one}, reply=${other}` };
  const forReply = { 'min-delay': `request=${other}, reply=${one}` };
  if (second === undefined) {
    if (namesNoDirection(first) || clients.includes(owners[0] ?? '')) return values;
    if (leanOf(first) !== 0) {
      const meanings = [leanOf(first) > 0 ? forReply : forRequest, { 'min-delay': one }];
      throw new InputError('min-delay', { kind: 'one-direction', label: first, meanings });
    }
    form.remark('min-delay', { kind: 'both-directions', label: first });
    return values;
  }
  if (labels.every(namesEitherSide))
    throw new InputError('min-delay', { kind: 'whose-delay', label: first, meanings: [forRequest, forReply] });
  const entries = leanOf(first) > leanOf(second) ? values.entries.toReversed() : values.entries;
  const [request, reply] = entries.map(({ label, text }) => label ?? text);
  const isClear = (label: string): boolean => leanOf(label) !== 0 || /^(?:receives?)?$/i.test(label);
  const isUnderstood = leanOf(first) !== leanOf(second) && labels.every(isClear);
  if (labels.some(Boolean) && !isUnderstood && request !== undefined && reply !== undefined)
    form.remark('min-delay', { kind: 'directions', request, reply });
  return { ...values, entries, texts: entries.map(({ text }) => text) };
}

function readMinDelays(form: Form, shortest: number, isPlain: boolean, clients: readonly string[] | undefined) {
  if (form.typed['min-delay'] === undefined) return undefined;
  const typed = readValues(form, 'min-delay', form.typed['min-delay']);
  requireCount('min-delay', typed.texts.length, 'delays', 1, 2);
  if (typed.doubt !== undefined) throw splitNumberError('min-delay', typed.doubt);
  const values = orderMinDelays(form, typed, clients);
  const [request = none, reply = request] = values.texts.map((text) =>
    parseLength('min-delay', text, isPlain, 'min-delay'),
  );
  if (request + reply > shortest)
    throw new InputError('min-delay', { kind: 'long-delays', request, reply, shortest, isPlain });
  return { delays: [request, reply] as const, text: joinValues(values) };
}

function readTimes(form: Form): Read<GivenTimes> {
  const { typed, isRealTime } = form;
  if (typed['round-trip'] === undefined && (typed.t0 === undefined || typed.t1 === undefined))
    throw new InputError(typed.t0 ? 't1' : typed.t1 ? 't0' : 'round-trip', { kind: 'no-round-trip' });
  const clients = typed.clients === undefined ? undefined : readClients(form, typed.clients);
  const names = clients?.map(({ name }) => name);
  const typedColumns = new Map(
    columnFlags.flatMap((flag) => (typed[flag] ? [[flag, readColumn(form, flag, typed[flag], names)]] : [])),
  );
  if (names === undefined) askAboutCommas(typedColumns);
  const [other = 't0', { texts: rows } = { texts: [] }] = [...typedColumns].at(-1) ?? [];
  for (const [flag, { texts }] of typedColumns)
    if (texts.length !== rows.length)
      throw new InputError(flag, { kind: 'columns', count: texts.length, other, otherCount: rows.length });
  const columns = names === undefined ? matchRows(form, typedColumns) : typedColumns;
  const labels = new Map([...columns].map(([flag, { entries }]) => [flag, entries.map(({ label }) => label)]));
  const textsOf = (flag: (typeof columnFlags)[number]): readonly string[] => columns.get(flag)?.texts ?? [];
  const isPlain = arePlain(columnFlags.flatMap(textsOf));
  const timeFlags = (['t0', 't1', 'server-time'] as const).filter((flag) => columns.has(flag));
  const rewrite = rewriteLists(form, ['clients', ...timeFlags]);
  const clientClocks = (clients ?? []).flatMap(({ text = '' }) => (/^\d/.test(text) ? text : []));
  if (timeFlags[0] !== undefined)
    askAboutDecimals(timeFlags[0], [...timeFlags.flatMap(textsOf), ...clientClocks], rewrite);
  const [sent = [], received = [], server = []] = (['t0', 't1', 'server-time'] as const).map((flag) =>
    textsOf(flag).map((text) => parseTime(form, flag, text, isPlain)),
  );
  const trips = textsOf('round-trip').map((text) => parseLength('round-trip', text, isPlain));
  // Beside a client's name stands its clock when the reply arrives, or its offset.
  const own = (clients ?? []).map(({ name, text }) => {
    if (text === undefined) return {};
    if (sent.length + received.length > 0) throw new InputError('clients', { kind: 'two-clocks', name });
    const isOffset = /^[+-]/.test(text) || (!isTimeOfDayText(text) && !isNumber(text));
    if (!isOffset && server.length === 0) throw new InputError('server-time', { kind: 'no-server-time', name });
    form.remark('clients', { kind: isOffset ? 'client-offset' : 'client-clock' });
    if (!isOffset) return { clock: parseTime(form, 'clients', text, isPlain) };
    return { offset: isPlain ? parseTime(form, 'clients', text, true).us : parseOffset('clients', text, 'offset') };
  });
  const times = [...sent, ...received, ...own.flatMap(({ clock }) => clock ?? []), ...server];
  const style = { notation: notationOf(times), isPlain, hasSeconds: haveSeconds(times) };
  const clocks = rows.map((_, i) => [[sent[i], received[i] ?? own[i]?.clock], [server[i]]]);
  askAboutNoon(clocks, rewrite);
  const roundTrips = rows.map((_, i) => roundTripOf(sent[i], received[i], trips[i], isPlain));
  const min = readMinDelays(form, Math.min(...roundTrips), isPlain, names);
  const { shift } = splitMinDelays(min?.delays);
  const exchanges = roundTrips.map((roundTrip, i): Exchange => {
    const t0 = sent[i];
    const t1 = received[i] ?? own[i]?.clock;
    const reply = server[i];
    const offset = own[i]?.offset;
    if (reply === undefined)
      return { sentUs: t0?.us ?? (t1 && t1.us - roundTrip), offset, roundTrip, serverUs: 0, midnightUs: undefined };
    const client = t1 ?? t0;
    const ahead = offset === undefined ? client && differenceOf(client, reply) : offset + half(roundTrip) + shift;
    const sentUs = ahead === undefined ? undefined : reply.us + ahead - (t0 && !t1 ? 0 : roundTrip);
    return { sentUs, roundTrip, serverUs: reply.us, midnightUs: findMidnight(reply, [t1, t0, ...server]) };
  });
  // Every client runs until the slowest has its reply.
  const total = names === undefined ? sum(...roundTrips) : names.length * Math.max(...roundTrips);
  const max = seconds(isRealTime ? 60 : 1_800);
  if (total > max)
    throw new InputError(trips.length > 0 ? 'round-trip' : 't1', { kind: 'long-run-time', total, max, isPlain });
  const named = clients?.map(({ name, text }) => (text ? `${name}=${withoutSpaces(text)}` : name));
  const hasServerTime = server.length > 0;
  return {
    question: { form: 'times', names, labels, exchanges, hasServerTime, minDelays: min?.delays, ...style },
    input: {
      ...(named && { clients: named.join() }),
      ...Object.fromEntries([...columns].map(([flag, values]) => [flag, joinValues(values)])),
      ...(min && { 'min-delay': min.text }),
    },
  };
}

export function readCristian(whole: Form): Read<GivenTimes | GivenOffsets> {
  const form = separateServer(whole);
  return Object.keys(form.typed).every((flag) => flag === 'clients') ? readOffsets(form) : readTimes(form);
}
