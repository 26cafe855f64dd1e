/** Reads the events of each process: `P1: a b c`, `P2: d . . e`, `P3: e1 to e4` or `X: send M1, receive M2`. */
import type { Input } from '../fields.ts';
import { type Form, InputError, mismatch, requireCount, requireDistinct } from './form.ts';
import { groupItems, type Item, splitRows, splitWords } from './list.ts';

export interface LogicalEvent {
  /** It keeps its case, so a process `A` can have an event `a`. */
  readonly name: string;
  readonly processIndex: number;
  /** How often the Lamport clock has ticked since the process's last event: once, and once more for each dot. */
  readonly ticks: number;
  /** The event before it on its process. */
  readonly previous: LogicalEvent | undefined;
}

/** With more, the vectors and the diagram do not fit on a page. */
export const maxProcesses = 10;
const maxEvents = 60;

const action = /\b(?:(sends?|snd)|rece?ives?|recv|rcv)(?: ?\((\w+)\)| (?:message )?(\w+))(?: (?:to|from) \w+)?/gi;

/** The message that an event such as `send(M1)` or `Y.receive(M1)` names. */
export function actionOf({ name }: Pick<LogicalEvent, 'name'>): { isSend: boolean; message: string } | undefined {
  const [, verb, message] = /(send|receive)\((\w+)\)$/.exec(name) ?? [];
  return message === undefined ? undefined : { isSend: verb === 'send', message: message.toLowerCase() };
}

/** Makes one word of `send M1`. Unless some message is both sent and received, `send` is just the name of an event. */
export function joinActions(text: string, isKnown = false): string {
  const found = [...text.matchAll(action)].map(([, send, a, b]) => `${send ? '>' : '<'}${a ?? b}`.toLowerCase());
  if (!isKnown && !found.some((each) => each.startsWith('>') && found.includes(`<${each.slice(1)}`))) return text;
  return text.replaceAll(action, (_, send, a, b) => `${send ? 'send' : 'receive'}(${a ?? b})`);
}

function parseName(text: string): string {
  if (/^(?=.{1,12}$)[\p{L}\d_'′]+(?:\.\d+)?$|^(?:.{1,12}\.)?(?:send|receive)\(\w{1,12}\)$/u.test(text)) return text;
  throw mismatch('events', text, 'event-name');
}

/** The names between `e11` and `e17`, or between `a` and `d`. Returns `undefined` if the two are no such series. */
function listNamesBetween(first: string, last: string): readonly string[] | undefined {
  const listBetween = (from: number, to: number, nameOf: (n: number) => string): readonly string[] | undefined =>
    to > from && to - from < maxEvents
      ? Array.from({ length: to - from - 1 }, (_, i) => nameOf(from + 1 + i))
      : undefined;
  if (/^(?:[a-z] [a-z]|[A-Z] [A-Z])$/.test(`${first} ${last}`))
    return listBetween(first.charCodeAt(0), last.charCodeAt(0), String.fromCharCode);
  const [, stem, from = '', to] = /^(.{0,11}?)(\d+) \1(\d+)$/.exec(`${first} ${last}`) ?? [];
  return listBetween(Number(from), Number(to), (n) => `${stem}${`${n}`.padStart(from.length, '0')}`);
}

/** The events that the dots in `a ... d` may stand for. No other event may have one of their names. */
function listSkipped(words: readonly string[], i: number, named: readonly string[]): readonly string[] {
  const names = /^\.{2,3}$/.test(words[i] ?? '') ? listNamesBetween(words[i - 1] ?? '', words[i + 1] ?? '') : undefined;
  return names === undefined || names.some((name) => named.includes(name)) ? [] : names;
}

/** `e1 ... e4` is a range, unless the question has rates: questions with rates are those that need ticks. */
const isNumberedRange = (form: Form, words: readonly string[], i: number): boolean =>
  words[i] === '...' && /\d$/.test(words[i - 1] ?? '') && form.typed.rates === undefined;

interface Row {
  readonly process: string;
  readonly words: readonly string[];
}

/** Asks about the other dots that may stand for events. */
function askAboutDots(form: Form, rows: readonly Row[], named: readonly string[]): void {
  const isUnclear = (words: readonly string[], i: number): boolean =>
    listSkipped(words, i, named).length > 0 && !isNumberedRange(form, words, i);
  const [text] = rows.flatMap(({ words }) =>
    words.flatMap((_, i) => (isUnclear(words, i) ? words.slice(i - 1, i + 2).join(' ') : [])),
  );
  if (text === undefined) return;
  const rewrite = (change: (dots: string) => string): Input => {
    const lines = rows.map(({ process, words }) =>
      [`${process}:`, ...words.map((word, i) => (isUnclear(words, i) ? change(word) : word))].join(' '),
    );
    return { events: lines.join('; ') };
  };
  const meanings = [rewrite(() => 'to'), rewrite((dots) => [...dots].join(' '))];
  throw new InputError('events', { kind: 'dots', text, meanings });
}

/** Writes out `e1..e4`, `e1 to e4` and `e1 ... e4`. Other dots are ticks. */
function expandWord(
  form: Form,
  word: string,
  i: number,
  words: readonly string[],
  named: readonly string[],
): readonly string[] {
  const first = words[i - 1];
  const last = words[i + 1];
  const [, from, to = ''] = /^([^.]+(?:\.[^.]+)?)\.{2,3}([^.]+(?:\.[^.]+)?)$/.exec(word) ?? [];
  if (from !== undefined) {
    const between = listNamesBetween(from, to);
    if (between === undefined) throw mismatch('events', word, 'event-range');
    return [from, ...between, to];
  }
  if (first === undefined || last === undefined) return [word];
  const between = word === 'to' ? listNamesBetween(first, last) : listSkipped(words, i, named);
  if (between === undefined) throw mismatch('events', `${first} to ${last}`, 'event-range');
  if (word !== 'to' && between.length === 0) return [word];
  form.remark('events', { kind: 'range', name: first, word, between, last });
  return between;
}

/** Beside commas, a space separates only what cannot be one name: `a2 a3`, but not `event p` or `read x`. */
function splitEvents(list: string, nextNumber: () => number): readonly string[] {
  const isName = ({ text }: Item): boolean => !/^(?:\.+|to)$/.test(text);
  const groups = groupItems(splitWords(list), (word, before) => word.joiner === ' ' && isName(word) && isName(before));
  return groups.flatMap((group) => {
    const words = group.map(({ text }) => text);
    const found = words.join(' ');
    const [, kind, name = kind && kind + nextNumber()] = /^(?:(local|internal) )?event(?: (\S+))?$/i.exec(found) ?? [];
    const areAlike = [/^(?:\p{L}['′]*|[^(]*[\d.][^(]*)$/u, /\(/].some((form) => words.every((each) => form.test(each)));
    if (name !== undefined || words.length < 2 || areAlike || !list.includes(',')) return name ?? words;
    throw new InputError('events', { kind: 'event-words', found, words });
  });
}

export function readEvents(form: Form, text: string) {
  let unnamed = 0;
  const typed = splitRows(joinActions(text));
  requireCount('events', typed.length, 'processes', 0, maxProcesses);
  const rows = typed.map((row): Row => {
    const [, name, list = ''] = /^([^:=\t]*?)(?:[:=\t]| has(?: the)?(?: events?)?\b:?)(.*)$/s.exec(row) ?? [];
    if (name === undefined) throw mismatch('events', row, 'process-events');
    const process = parseName(name.trim().replaceAll(/^(?:process|node) (?=\p{L})| (?=\d+$)/giu, ''));
    return { process, words: splitEvents(list.trim(), () => ++unnamed) };
  });
  const all = rows.flatMap(({ words }) => words).filter((word) => !/^(?:\.+|to)$/.test(word));
  requireCount('events', all.length, 'events', 1, maxEvents);
  askAboutDots(form, rows, all);
  const events: LogicalEvent[] = [];
  for (const [processIndex, { process, words }] of rows.entries()) {
    let ticks = 1;
    let previous: LogicalEvent | undefined;
    for (const word of words.flatMap((each, i) => expandWord(form, each, i, words, all))) {
      if (/^\.+$/.test(word)) {
        ticks += word.length;
        continue;
      }
      // Several processes may receive one message.
      const isShared = word.startsWith('receive(') && all.indexOf(word) !== all.lastIndexOf(word);
      previous = { name: parseName(isShared ? `${process}.${word}` : word), processIndex, ticks, previous };
      events.push(previous);
      ticks = 1;
    }
  }
  requireCount('events', events.length, 'events', 1, maxEvents);
  const processes = rows.map(({ process }) => process);
  requireCount('events', processes.length, 'processes', 2, maxProcesses);
  for (const names of [processes, events.map(({ name }) => name)]) requireDistinct('events', names);
  if (events.some(({ ticks }) => ticks > 1)) form.remark('events', { kind: 'dots' });
  return { processes, events };
}
