/**
 * Says in a few words what each list of a question holds. The words come from the question that is answered, and never
 * from the text of a field, so a student sees it if that text was misread.
 */
import { formatAll, pluralise } from '../../../core/text/plural.ts';
import { half, none } from '../../../core/time.ts';
import type { Flag, Input } from '../fields.ts';
import { countDecimals, describeOffset } from '../format.ts';
import { describeIds, type Processes, processNamer } from '../processes.ts';
import type { BerkeleyQuestion } from '../reader/berkeley.ts';
import type { Exchange, GivenOffsets, GivenTimes } from '../reader/cristian.ts';
import type { DriftQuestion } from '../reader/drift.ts';
import type { ElectionQuestion } from '../reader/election.ts';
import type { LogicalQuestion } from '../reader/logical.ts';
import type { MutexQuestion } from '../reader/mutex.ts';
import type { NtpQuestion } from '../reader/ntp.ts';
import { formatReading, type TimeStyle, unitsOf } from '../units.ts';
import type { Remark } from './remarks.ts';

export type Readings = Readonly<Partial<Record<Flag, string>>>;

const maxShown = 12;
const shorten = (items: readonly string[]): readonly string[] =>
  items.length > maxShown ? items.toSpliced(maxShown - 2, items.length - maxShown + 1, '…') : items;

/** `3 clocks: 140, 134, 146`. */
const countAndList = (items: readonly string[], noun: string, joiner = ', '): string =>
  items.length === 0 ? `no ${noun}s` : `${pluralise(items.length, noun)}: ${shorten(items).join(joiner)}`;

/** Whether a reading only repeats the typed items. `20,5` is not repeated by `20, 5`, because it may be one number. */
function repeats(reading: string, typed: string): boolean {
  const itemsOf = (text: string): string =>
    text
      .trim()
      .replaceAll(/,\s+|\n/g, ';')
      .replaceAll(' ', '')
      .toUpperCase();
  return itemsOf(reading.replace(/^\d+ [a-z ]+: /, '')) === itemsOf(typed);
}

/** A field keeps its hint, unless the reading says more than its text, or the answer depends on what is assumed for it. */
export function chooseReadings(readings: Readings, remarks: readonly Remark[], typed: Input): Readings {
  const entries = Object.entries(readings).flatMap(([flag, words]) => {
    const kinds = remarks.flatMap((remark) => (remark.flag === flag ? remark.kind : []));
    const text = typed[flag as Flag] ?? '';
    const isTyped = /[^\s,;]/.test(text);
    const isAssumed = kinds.some((kind) => kind === 'default' || kind === 'highest-down' || kind === 'no-messages');
    if (isAssumed) return [[flag, `${isTyped ? 'Partly assumed' : 'Assumed'}: ${words}`]];
    return isTyped && !repeats(words, text) ? [[flag, words]] : [];
  });
  return Object.fromEntries(entries);
}

const withName = (name: string | undefined, text: string): string => (name === undefined ? text : `${name} = ${text}`);

function formatTime(question: TimeStyle, us: number): string {
  if (question.notation === 'duration') return `${us < 0 ? '-' : ''}${unitsOf(question).length(us)}`;
  return formatReading(question, us, countDecimals([us]) || undefined);
}

export function restateBerkeley(question: BerkeleyQuestion): Readings {
  const { clocks, masterUs } = question;
  const times = clocks.map(
    ({ name, offset, roundTrip = none }, i) =>
      `${name} = ${formatTime(question, masterUs + offset - half(roundTrip))}${i === 0 && name !== 'MASTER' ? ' (master)' : ''}`,
  );
  const trips = clocks.flatMap(({ name, roundTrip }) =>
    roundTrip === undefined ? [] : `${name} = ${unitsOf(question).length(roundTrip)}`,
  );
  return { clocks: countAndList(times, 'clock'), 'round-trip': countAndList(trips, 'round trip') };
}

export function restateOffsets({ clients }: GivenOffsets): Readings {
  const offsets = clients.map(({ name, offset }) => `${name} is ${describeOffset(offset, 'the server')}`);
  return { clients: countAndList(offsets, 'client') };
}

export function restateTimes(question: GivenTimes): Readings {
  const { names, labels, exchanges, minDelays: [request, reply] = [none, none] } = question;
  const { length } = unitsOf(question);
  const time = (us: number) => formatTime(question, us);
  const column = (flag: Flag, noun: string, write: (exchange: Exchange) => string): string =>
    countAndList(
      exchanges.map((each, i) =>
        withName((exchanges.length > 1 ? (names ?? labels.get(flag)) : undefined)?.[i], write(each)),
      ),
      noun,
    );
  const clients = exchanges.map(({ sentUs, offset, roundTrip }, i) => {
    if (offset !== undefined) return `${names?.[i]} is ${describeOffset(offset, 'the server', length)}`;
    return sentUs === undefined ? `${names?.[i]}` : `${names?.[i]} = ${time(sentUs + roundTrip)}`;
  });
  return {
    ...(names && { clients: countAndList(clients, 'client') }),
    t0: column('t0', 'time', ({ sentUs = 0 }) => time(sentUs)),
    t1: column('t1', 'time', ({ sentUs = 0, roundTrip }) => time(sentUs + roundTrip)),
    'round-trip': column('round-trip', 'round trip', ({ roundTrip }) => length(roundTrip)),
    'server-time': column('server-time', 'time', ({ serverUs }) => time(serverUs)),
    'min-delay':
      request === reply
        ? `${length(request)} in each direction`
        : `${length(request)} for the request, ${length(reply)} for the reply`,
  };
}

export function restateNtp({ exchanges }: NtpQuestion, time: (value: bigint) => string): Readings {
  const rows = exchanges.map((times) => times.map((each, i) => `T${i + 1} = ${time(each)}`).join(', '));
  return { times: countAndList(rows, 'exchange', ';\n') };
}

export function restateDrift({ rates, names }: DriftQuestion, formatNumber: (value: number) => string): Readings {
  const drifts = rates.map(({ drift, isBound }) => {
    const size = `${formatNumber(Math.abs(drift) * 1e6)} ppm`;
    if (drift === 0) return 'exact';
    if (isBound) return `up to ${size} fast or slow`;
    return `${size} ${drift > 0 ? 'fast' : 'slow'}`;
  });
  const clocks = drifts.map((text, i) => withName(names[i], text));
  return {
    rates: new Set(clocks).size === 1 ? `${clocks.length} clocks, each ${clocks[0]}` : countAndList(clocks, 'clock'),
  };
}

const countProcesses = (all: Processes): string => `${all.ids.length} processes: ${describeIds(all)}`;

const describeRing = (ring: Processes): string =>
  `${ring.ids.length} processes: ${shorten([...ring.ids, ...ring.ids.slice(0, 1)].map(processNamer(ring))).join(' → ')}`;

export function restateElection(question: ElectionQuestion): Readings {
  const { algorithm, down, crashing, initiators, recovering } = question;
  const nameOf = processNamer(question);
  const say = (some: readonly number[], singular: string, plural: string): string =>
    `${formatAll(shorten(some.map(nameOf))) || 'no process'} ${some.length > 1 ? plural : singular}`;
  const ring = describeRing(question);
  const later = crashing.length === 0 ? '' : `; ${say(crashing, 'crashes after its OK', 'crash after their OK')}`;
  return {
    ...(algorithm === 'bully' ? { nodes: countProcesses(question) } : { nodes: ring, order: ring }),
    down: `${say(down, 'is', 'are')} down from the start${later}`,
    initiator: initiators.length === 1 ? initiators.map(nameOf).join() : say(initiators, '', 'start at the same time'),
    recover: say(recovering, 'recovers after the election', 'recover, in this order'),
  };
}

export function restateMutex(question: MutexQuestion): Readings {
  const { ids, ring, requesters, timestamps } = question;
  const nameOf = processNamer(question);
  const requests = requesters.map(
    (id) => `process ${nameOf(id)}${timestamps ? ` with timestamp ${timestamps.get(id)}` : ''}`,
  );
  const when = requests.length > 1 ? ', all at the same time' : '';
  const nodes = `${ring}` === `${ids}` ? countProcesses(question) : describeRing({ ...question, ids: ring });
  return { nodes, requests: `${countAndList(requests, 'request')}${when}` };
}

export function restateLogical(question: LogicalQuestion): Readings {
  const { processes, events, senders, starts, startVectors, rates, compared } = question;
  const rows = processes.map((owner, i) => {
    const own = events.filter(({ processIndex }) => processIndex === i).map(({ name }) => name);
    return `${owner} has ${countAndList(own, 'event')}`;
  });
  const messages = [...senders].map(([to, from]) => `from ${from.name} to ${to.name}`);
  const questions = compared.map((each) =>
    'vectors' in each
      ? countAndList(
          each.vectors.map((vector) => `(${vector})`),
          'vector',
        )
      : `${each.events[0].name} with ${each.events[1]?.name ?? 'every other event'}`,
  );
  return {
    events: rows.join('\n'),
    messages: countAndList(messages, 'message'),
    start: processes
      .map((name, i) => `${name} starts at ${startVectors ? `(${startVectors[i]})` : starts[i]}`)
      .join(', '),
    rates: processes.map((name, i) => `${name} adds ${rates[i]}`).join(', '),
    compare: shorten(questions).join('\n'),
  };
}
