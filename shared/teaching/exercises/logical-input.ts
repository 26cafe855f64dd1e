/** Parses a question on logical clocks: the events of each process, the messages between them, and the clocks. */
import { listChoices, matchName } from '../../core/text/names.ts';
import { maxEvents, readEventLists, splitWords } from './event-list.ts';
import { InputError, mismatch, parseInteger, quote, requireDistinct, splitList } from './input.ts';
import type { Flag } from './types.ts';

export interface LogicalEvent {
  readonly name: string;
  readonly processIndex: number;
  /** How often the Lamport clock has ticked since the process's last event: once, and once more for each dot. */
  readonly ticks: number;
  /** The event before it on its process. */
  readonly previous: LogicalEvent | undefined;
}

/** For each event that receives a message, the event that sends it. */
export type Senders = ReadonlyMap<LogicalEvent, LogicalEvent>;

/** With more, the vectors and the diagram do not fit on a page. */
export const maxProcesses = 10;
export const maxValue = 1_000_000;

function parseName(text: string): string {
  if (/^(?=.{1,12}$)[\p{L}\d_'′]+(?:\.\d+)?$/u.test(text)) return text;
  throw mismatch('events', text, 'a name of up to 12 letters and digits, and a semicolon between two processes');
}

/** Parses `P1: a b c; P2: d . . e`. Names keep their case, so a process `A` can have an event `a`. */
export function parseEvents(text: string, hasRates: boolean) {
  const rows = text
    .normalize('NFKC')
    .split(/[;\n]/)
    .filter((row) => row.trim() !== '')
    .map((row) => {
      const [, name, list = ''] = /^([^:=]*)[:=](.*)$/s.exec(row) ?? [];
      if (name === undefined) throw mismatch('events', row.trim(), 'a process and its events, such as "P1: a b c"');
      return { name, list };
    });
  const { lists, remarks } = readEventLists(
    rows.map(({ list }) => list),
    hasRates,
  );
  const events: LogicalEvent[] = [];
  const processes = rows.map(({ name }, processIndex) => {
    let [ticks, previous]: [number, LogicalEvent | undefined] = [1, undefined];
    for (const word of lists[processIndex] ?? []) {
      if (/^\.+$/.test(word)) ticks += word.length;
      else {
        previous = { name: parseName(word), processIndex, ticks, previous };
        events.push(previous);
        ticks = 1;
      }
    }
    return parseName(name.trim());
  });
  if (processes.length < 2 || events.length === 0)
    throw mismatch('events', text, 'two or more processes with their events, in quotes: "P1: a b c; P2: d e f"');
  if (processes.length > maxProcesses)
    throw new InputError('events', `found ${processes.length} processes, expected at most ${maxProcesses}`);
  if (events.length > maxEvents)
    throw new InputError('events', `found ${events.length} events, expected at most ${maxEvents}`);
  requireDistinct('events', processes);
  requireDistinct(
    'events',
    events.map(({ name }) => name),
  );
  return { processes, events, remarks };
}

function findEvent(flag: Flag, text: string, events: readonly LogicalEvent[]): LogicalEvent {
  const names = events.map(({ name }) => name);
  const match = matchName(text, names);
  const event = events.find(({ name }) => name === match);
  if (event === undefined) throw new InputError(flag, `there is no event ${quote(text)}: use ${listChoices(names)}`);
  return event;
}

/** Parses `b>e,f>c` or `none`. One event may send several messages, and may also receive one. */
export function parseMessages(text: string, events: readonly LogicalEvent[]): Senders {
  const senders = new Map<LogicalEvent, LogicalEvent>();
  const items = splitWords(
    text
      .normalize('NFKC')
      .replaceAll(/\s*(?:-*>|→)\s*/g, '>')
      .replaceAll(';', ','),
  );
  for (const item of /^\s*none\s*$/i.test(text) ? [] : items) {
    const [, from, to = ''] = /^([^>]+)>([^>]+)$/.exec(item) ?? [];
    if (from === undefined)
      throw mismatch('messages', item, 'the event that sends and the event that receives, in quotes: "b>e,f>c"');
    const [send, receive] = [findEvent('messages', from, events), findEvent('messages', to, events)];
    if (send.processIndex === receive.processIndex)
      throw new InputError('messages', `${item} stays on one process: a message must go to another process`);
    const other = senders.get(receive);
    if (other !== undefined)
      throw new InputError(
        'messages',
        `${receive.name} receives two messages, ${other.name}>${receive.name} and ${item}: give each its own event`,
      );
    senders.set(receive, send);
  }
  return senders;
}

/** Parses a number for each process: `6,8,10`, `P2=8` or one number for all. A process that is not named gets `min`. */
export function parseClockValues(
  flag: Flag,
  text: string | undefined,
  processes: readonly string[],
  min: number,
): readonly number[] {
  if (text === undefined) return processes.map(() => min);
  const parse = (value: string): number => parseInteger(flag, value, min, maxValue, 'a whole number');
  const items = splitList(flag, text, 'values', 1, maxProcesses);
  if (!items.some((item) => item.includes('='))) {
    const values = items.map(parse);
    if (values.length === 1 || values.length === processes.length)
      return processes.map((_, i) => values.at(i % values.length) ?? min);
    throw mismatch(flag, text, `one number for each of the ${processes.length} processes`);
  }
  const named = items.map((item) => {
    const [, typed, value = ''] = /^(.*?)\s*=(.*)$/s.exec(item) ?? [];
    if (typed === undefined) throw mismatch(flag, item, `a name before every number, as in ${processes[0]}=${item}`);
    const name = matchName(typed, processes);
    if (name === undefined)
      throw new InputError(flag, `there is no process ${quote(typed)}: use ${listChoices(processes)}`);
    return [name, parse(value)] as const;
  });
  requireDistinct(
    flag,
    named.map(([name]) => name),
  );
  return processes.map((name) => new Map(named).get(name) ?? min);
}

export const splitComparisons = (text: string | undefined): readonly string[] =>
  text?.normalize('NFKC').replace(/;\s*$/, '').split(';') ?? [];

/** Parses `a,f`, two events to compare, or `c`, one event to compare with all others. */
export function parseComparison(
  text: string,
  events: readonly LogicalEvent[],
): readonly [LogicalEvent, LogicalEvent | undefined] {
  const [a, b, ...others] = splitWords(text).map((name) => findEvent('compare', name, events));
  if (a === undefined || a === b || others.length > 0)
    throw mismatch(
      'compare',
      text.trim(),
      'one event or two different events, and a semicolon before the next question',
    );
  return [a, b];
}
