/** Reads a question on logical clocks: its events, the messages between them, the clocks, and what to compare. */
import { matchName } from '../../../core/text/names.ts';
import type { Flag } from '../fields.ts';
import { actionOf, joinActions, type LogicalEvent, maxProcesses, readEvents } from './events.ts';
import { type Form, InputError, mismatch, type Read, requireCount, textOr } from './form.ts';
import { groupItems, insideBrackets, isArrow, splitEntries, splitList, splitRows, splitWords } from './list.ts';
import { joinValues, matchLabels, parseInteger, readValues } from './values.ts';

export type Vector = readonly number[];
/** One event is compared with all others, and each of several vectors with each. */
export type Compared =
  { readonly events: readonly [LogicalEvent, LogicalEvent?] } | { readonly vectors: readonly Vector[] };

/** A question that only compares vectors has no processes. */
export interface LogicalQuestion {
  readonly processes: readonly string[];
  readonly events: readonly LogicalEvent[];
  /** For each event that receives a message, the event that sends it. */
  readonly senders: ReadonlyMap<LogicalEvent, LogicalEvent>;
  /** One value for each process, which applies only to its Lamport clock. */
  readonly starts: readonly number[];
  readonly rates: readonly number[];
  /** The vector clock of each process before its first event, if the question gives them. */
  readonly startVectors?: readonly Vector[] | undefined;
  readonly compared: readonly Compared[];
}

const maxValue = 1_000_000;
const maxComparisons = 2_000;

function findEvent(flag: Flag, found: string, events: readonly LogicalEvent[]): LogicalEvent {
  const names = events.map(({ name }) => name);
  const match = matchName(found, names);
  const event = events.find(({ name }) => name === match);
  if (event === undefined) throw new InputError(flag, { kind: 'unknown-name', noun: 'event', found, names });
  return event;
}

/** The words of a field that names events. `(a, b)` and `a to b` are the same as `a -> b`. */
function splitEventNames(text: string, events: readonly LogicalEvent[]) {
  const joined = events.some(actionOf) ? joinActions(text, true) : text;
  const withArrows = events.some(({ name }) => name === 'to') ? joined : joined.replaceAll(' to ', '>');
  return splitWords(withArrows.replaceAll(/(?<!\w)\((\w+), ?(\w+)\)/g, '$1>$2'));
}

/** One event may send several messages, and may also receive one. */
function readMessages(text: string, events: readonly LogicalEvent[]): LogicalQuestion['senders'] {
  const named = events.flatMap((to) => {
    const { isSend = true, message } = actionOf(to) ?? {};
    if (isSend) return [];
    const from = events.find((each) => actionOf(each)?.isSend && actionOf(each)?.message === message);
    if (from === undefined) throw new InputError('events', { kind: 'not-sent', name: to.name });
    return [['events', from, to] as const];
  });
  const words = /^none$/i.test(text) ? [] : splitEventNames(text, events);
  const listed = groupItems(words, ({ joiner }) => isArrow(joiner)).map((items) => {
    const [from, to, ...others] = items.map((item) => item.text);
    if (from === undefined || to === undefined || others.length > 0)
      throw mismatch('messages', items.map((item) => item.text).join('>'), 'message');
    return ['messages', findEvent('messages', from, events), findEvent('messages', to, events)] as const;
  });
  const senders = new Map<LogicalEvent, LogicalEvent>();
  for (const [flag, from, to] of [...named, ...listed]) {
    const other = senders.get(to) ?? from;
    const names = { from: from.name, to: to.name };
    if (from.processIndex === to.processIndex) throw new InputError(flag, { kind: 'own-message', ...names });
    if (other !== from) throw new InputError(flag, { kind: 'two-messages', ...names, other: other.name });
    senders.set(to, from);
  }
  return senders;
}

/** Names such as `s1` and `r1` suggest a message. But they may also be the events of processes S and R. */
function checkMessages(form: Form, { events, senders }: Pick<LogicalQuestion, 'events' | 'senders'>): void {
  const sent = new Set(senders.values());
  for (const { name } of events.filter((event) => actionOf(event)?.isSend && !sent.has(event)))
    form.remark('events', { kind: 'not-received', name });
  if (form.typed.messages !== undefined && senders.size === 0) return;
  if (senders.size === 0) form.remark('messages', { kind: 'no-messages' });
  const used = new Set([...senders].flat());
  const local = events.filter((event) => !used.has(event));
  const pairs = local
    .flatMap((a) => local.filter((b) => b.processIndex !== a.processIndex).map((b) => `${a.name}>${b.name}`))
    .filter((pair) => /^(?:s|snd|send)(.*)>(?:r|rcv|recv?|receive)\1$/i.test(pair));
  const [from, to] = pairs[0]?.split('>') ?? [];
  if (from === undefined || to === undefined) return;
  if (form.typed.messages === undefined) {
    const meanings = [{ messages: pairs.join() }, { messages: 'none' }];
    throw new InputError('messages', { kind: 'named-like-messages', from, to, meanings });
  }
  form.remark('messages', { kind: 'named-like-messages', pairs });
}

/** A number for each process: `6,8,10`, `P2=8` or one number for all. A process that is not named gets `min`. */
function readClockValues(form: Form, flag: Flag, names: readonly string[], min: number) {
  const values = readValues(form, flag, form.typed[flag] ?? `${min}`, { isWhole: true });
  const texts =
    matchLabels(flag, values, names) ?? (values.texts.length === 1 ? names.map(() => values.texts[0]) : values.texts);
  if (texts.length !== names.length) throw new InputError(flag, { kind: 'one-for-each', count: texts.length, names });
  const numbers = texts.map((text = `${min}`) => parseInteger(flag, text, min, maxValue, 'whole-number'));
  const text = numbers.some((n) => n > 99) ? joinValues({ ...values, texts: numbers.map(String) }) : numbers.join();
  return { numbers, input: form.typed[flag] === undefined ? {} : { [flag]: text } };
}

/** `list` is the text between a vector's brackets. */
function parseVector(form: Form, flag: Flag, list: string): Vector {
  const entries = /,/.test(list) ? readValues(form, flag, list, { isWhole: true }).entries : splitList(list);
  requireCount(flag, entries.length, 'entries', 2, maxProcesses);
  return entries.map(({ text }) => parseInteger(flag, text, 0, maxValue, 'whole-number'));
}

/** `(2,0), (1,6)` or `B=(1,6)`, where A then starts with zeros. A single `(2,0)` lists the Lamport clocks. */
function readStartVectors(form: Form, names: readonly string[]): readonly Vector[] | undefined {
  const entries = splitEntries((form.typed.start ?? '').replaceAll(/(?<=[\])]) ?(?=[[(])/g, ','));
  const isOneList = entries.length === 1 && entries[0]?.label === undefined;
  if (isOneList || !entries.some(({ text }) => insideBrackets(text))) return undefined;
  const texts = matchLabels('start', { entries }, names) ?? entries.map(({ text }) => text);
  if (texts.length !== names.length)
    throw new InputError('start', { kind: 'one-for-each', count: texts.length, names });
  const vectors = texts.map((text) => {
    if (text === undefined) return names.map(() => 0);
    const list = insideBrackets(text);
    if (list === undefined) throw mismatch('start', text, 'vectors');
    return parseVector(form, 'start', list);
  });
  for (const [i, vector] of vectors.entries()) {
    if (vector.length !== names.length) throw new InputError('start', { kind: 'vector-sizes', sizes: [vector.length] });
    const other = vector.findIndex((count, j) => count > (vectors[j]?.[j] ?? count));
    if (other >= 0)
      throw new InputError('start', { kind: 'unknown-events', name: `${names[i]}`, other: `${names[other]}` });
  }
  return vectors;
}

/** The vectors of a row, each with or without a name, or `undefined` if the row names events. */
function parseVectors(form: Form, row: string): readonly Vector[] | undefined {
  const unnamed = row.replaceAll(/(?<![^\s,])(?:V\(\w+\)|\p{L}\w*) ?[=:] ?(?=[[(<⟨{])/gu, '');
  const lists = splitWords(unnamed).map(({ text }) => insideBrackets(text));
  if (!lists.some((list) => /^\d/.test(list ?? ''))) return undefined;
  return lists.map((list) => {
    if (list === undefined) throw mismatch('compare', row, 'vectors');
    return parseVector(form, 'compare', list);
  });
}

/** Each row is a question, but vectors that stand alone in their rows are compared with each other. */
function readCompared(form: Form, events: readonly LogicalEvent[]): readonly Compared[] {
  const texts = splitRows((form.typed.compare ?? '').replaceAll(/(?<=[\])])(?=[[(])/g, ','));
  requireCount('compare', texts.length, 'comparisons', 0, maxComparisons);
  const rows = texts.map((text) => ({ text, vectors: parseVectors(form, text) }));
  const alone = rows.filter(({ vectors }) => vectors?.length === 1);
  const compared = rows.flatMap((row): readonly Compared[] => {
    if (alone.indexOf(row) > 0) return [];
    const vectors = row === alone[0] ? alone.flatMap((each) => each.vectors ?? []) : row.vectors;
    if (vectors === undefined) {
      const [a, b, ...others] = splitEventNames(row.text, events).map(({ text }) => findEvent('compare', text, events));
      if (a === undefined || a === b || others.length > 0) throw mismatch('compare', row.text, 'compared-events');
      return [{ events: b === undefined ? [a] : [a, b] }];
    }
    if (vectors.length < 2) throw mismatch('compare', row.text, 'vectors');
    const sizes = [...new Set(vectors.map(({ length }) => length))];
    if (sizes.length > 1) throw new InputError('compare', { kind: 'vector-sizes', sizes });
    return [{ vectors }];
  });
  const counts = compared.map((each) => ('vectors' in each ? each.vectors.length : 2));
  const pairs = counts.reduce((all, n) => all + (n * (n - 1)) / 2, 0);
  requireCount('compare', pairs, 'comparisons', 0, maxComparisons);
  return compared;
}

const formatCompared = (compared: readonly Compared[]): string =>
  compared
    .map((each) =>
      'vectors' in each ? each.vectors.map((vector) => `[${vector}]`) : each.events.map((event) => event?.name),
    )
    .join(';');

/** The events of each process, with a dot for each tick without an event. */
export const listEvents = ({ processes, events }: LogicalQuestion): readonly string[] =>
  processes.map((_, i) =>
    events
      .flatMap(({ name, ticks, processIndex }) => (processIndex === i ? `${'. '.repeat(ticks - 1)}${name}` : []))
      .join(' '),
  );

export function readLogical(form: Form): Read<LogicalQuestion> {
  const { compare, ...others } = form.typed;
  const hasOnlyVectors = compare !== undefined && splitRows(compare).every((row) => /[[(<⟨{] ?\d/.test(row));
  if (hasOnlyVectors && Object.keys(others).length === 0) {
    const compared = readCompared(form, []);
    const question = { processes: [], events: [], senders: new Map(), starts: [], rates: [], compared };
    return { question, input: { compare: formatCompared(compared) } };
  }
  const { processes, events } = readEvents(form, textOr(form, 'events', 'P1: a b c; P2: d e f; P3: g h'));
  const messages = others.events ? (others.messages ?? 'none') : textOr(form, 'messages', 'b>e,f>h');
  const senders = readMessages(messages, events);
  const startVectors = readStartVectors(form, processes);
  const starts = startVectors
    ? { numbers: processes.map(() => 0), input: { start: startVectors.map((vector) => `[${vector}]`).join() } }
    : readClockValues(form, 'start', processes, 0);
  const rates = readClockValues(form, 'rates', processes, 1);
  const compared = readCompared(form, events);
  const question = { processes, events, senders, starts: starts.numbers, startVectors, rates: rates.numbers, compared };
  checkMessages(form, question);
  const rows = listEvents(question).map((list, i) => `${processes[i]}: ${list}`.trim());
  return {
    question,
    input: {
      events: rows.join('; '),
      messages: [...senders].map(([to, from]) => `${from.name}>${to.name}`).join() || 'none',
      ...starts.input,
      ...rates.input,
      ...(compare !== undefined && { compare: formatCompared(compared) }),
    },
  };
}
