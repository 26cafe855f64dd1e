/** Why a question is refused. A mistake is data until a view asks for its sentence, which follows the field's name. */
import { didYouMean, listChoices } from '../../../core/text/names.ts';
import { formatAll, pluralise } from '../../../core/text/plural.ts';
import { explainDuration } from '../../../core/time.ts';
import type { Flag } from '../fields.ts';
import { formatLength } from '../format.ts';
import { describeIds, isRange, type Processes, processNamer } from '../processes.ts';
import { omitRefused, type Pairs, rewriteComma, rewritePairs } from '../rewrites.ts';
import { unitsOf } from '../units.ts';
import { type Expected, expectations } from './expected.ts';
import { ntpOrder, questions } from './questions.ts';
import type { OtherLabels } from './remarks.ts';
import { type DetailOf, quote, type Voice } from './voice.ts';

type Found = { found: string };
type Named = { name: string };
type Names = { names: readonly string[] };
/** Its lengths of time are written without a unit, if the question has none. */
type Plain = { isPlain: boolean };

const describeMismatch = ({ found, expected }: Found & { expected: Expected }, voice: Voice): string =>
  `found ${found === '' ? 'nothing' : quote(found)}, expected ${expectations(voice)[expected]}`;

/** Set if the requests are pairs of two numbers. `swapped` has the id first, if the question is then accepted. */
type InPairs = { readonly pairs?: { readonly swapped: string | undefined } };

/** The texts of the readings that the field would refuse. They are not offered. */
type Refused = { refused?: readonly string[] };

/** Names each reading, by the text that asks for it. */
function describeComma({ found, refused }: Found & Refused, { literal }: Voice): string {
  const { decimal, whole, list } = omitRefused(rewriteComma(found), refused);
  const readings = [
    decimal && `a decimal point, as in ${decimal}`,
    whole && `no separator of thousands, as in ${whole}`,
    list && `a comma and a space between two values, as in ${literal(list)}`,
  ];
  return `${quote(found)} may be one number or several: write ${readings.filter(Boolean).join(', or ')}`;
}

/** As a value of the field, in the largest unit that needs no decimals. */
function formatLimit(us: number): string {
  const units = Object.entries({ h: 3_600e6, min: 60e6, s: 1e6 });
  const [unit, length] = units.find(([, each]) => us % each === 0) ?? ['ms', 1e3];
  return `${us / length}${unit}`;
}

function describePairs(m: Pairs & Refused, { literal }: Voice, flag: Flag): string {
  const { labelled, flat } = omitRefused(rewritePairs(m), m.refused);
  const noun = flag === 'requests' ? 'requests with timestamps' : 'values with labels';
  const readings = [
    labelled && `For ${m.entries.length} ${noun}, write ${literal(labelled)}`,
    flat && `For a list of ${2 * m.entries.length}, write ${literal(flat)}`,
  ];
  return ['this list has two kinds of separator', ...readings.filter(Boolean)].join('. ');
}

/** In some fields a note changes the question, so the same text without it would be bad advice. */
function describeNote({ found, rest }: Found & { rest: string }, voice: Voice, flag: Flag): string {
  const { literal, setting } = voice;
  const examples: Partial<Record<Flag, string>> = {
    clocks: `write only names and times, with the master first, as in ${literal('L=7:10, K=7:16')}`,
    events: `write ${literal('X: a, send m; Y: receive m')}, or name the events and add ${setting('messages', 'b>e')}`,
    down: `write only ids, as in ${literal('7, 6')}. In the Bully election, ${literal('7, 6 after OK')} is a second crash`,
    requests: `write each id with its timestamp, as in ${literal('3=9, 4=6')}, or only the ids`,
  };
  const advice = `write ${literal(rest.replaceAll(/\s*\n\s*/g, '; '))}`;
  return `found ${quote(found)}, but a note in brackets is not read: ${examples[flag] ?? advice}`;
}

/** Rewrites the requests if each is an id, some words and a number. */
function describeRequests({ items }: { items: readonly string[] }, voice: Voice): string {
  const pairs = items.map((item) => /^(?:[pns]|process |node |site )?(\d+)\b\D+(?<!-)(\d+)$/i.exec(item));
  const found = items.find((item) => !/^\w+(?: ?= ?\d+)?$/.test(item)) ?? items[0] ?? '';
  const rewritten = voice.literal(pairs.map((pair) => pair?.slice(1).join('=')).join(', '));
  return `${describeMismatch({ found, expected: 'timestamps' }, voice)}${pairs.every(Boolean) ? `: write ${rewritten}` : ''}`;
}

const onLists = {
  note: describeNote,
  pairs: describePairs,
  'paired-ids'(m: Pairs, { literal }: Voice) {
    const numbers = new Set(m.entries.flatMap(({ label, text }) => [Number(label), Number(text)]));
    const other =
      numbers.size === 2 * m.entries.length
        ? `. If the labels are ids too, write ${literal(rewritePairs(m).flat)}`
        : '';
    return `this list looks like labels and values: write only the ids, as in ${literal(m.entries.map(({ text }) => text).join(', '))}${other}`;
  },
  dash: ({ found }: Found, { literal }: Voice) =>
    `the dash in ${quote(found)} may be a minus sign: write ${literal(found.replace(' - ', '='))} or ${literal(found.replace(' - ', '=-'))}`,
  unexpected: describeMismatch,
  'out-of-range': (m: Found & { expected: Expected; min: number; max: number }, voice: Voice) =>
    `${describeMismatch(m, voice)} from ${m.min} to ${m.max}`,
  'long-run': (m: { run: string; max: number }) =>
    `found ${quote(m.run)} with ${m.run.length} characters, expected at most ${m.max}`,
  count: ({ count, noun, min, max }: { count: number; noun: string; min: number; max: number }) => {
    if (count > max) return `found ${count} ${noun}, expected at most ${max}`;
    if (count === 0) return `found no ${noun}, expected at least ${min}`;
    return `found only ${count}, expected at least ${min} ${noun}`;
  },
  repeated: (m: Named) => `found ${m.name} twice, expected it once`,
  comma: describeComma,
  unnamed: (m: Found) => `found ${quote(m.found)} without a name: name every value, or none`,
  reserved: (m: Named) => `the name ${m.name} is reserved: choose another name`,
  'unknown-name': (m: Found & Names & { noun: string }) =>
    `there is no ${m.noun} ${quote(m.found)}: use ${listChoices(m.names)}`,
  'one-for-each': (m: Names & { count: number }) =>
    `found ${pluralise(m.count, 'value')}, expected one for each of ${m.names.join(', ')}`,
  'unknown-algorithm': (m: Found & Names) =>
    `found ${quote(m.found)}, expected ${listChoices(m.names)}${didYouMean(m.found, m.names)}`,
};

const onTimes = {
  'not-a-duration'(m: Found & { value: string; expected: Expected }, voice: Voice) {
    const cause = explainDuration(m.value);
    return `${describeMismatch(m, voice)}${cause === undefined ? '' : ` (${cause})`}`;
  },
  'not-a-time'({ found, digits }: Found & { digits: string }) {
    const corrected = digits.replace(/^(\d+)[:.](\d\d)[:.](\d\d)[:.](\d{1,6})$/, '$1:$2:$3.$4');
    const example = corrected === digits ? '3:25, 3:25PM, 10:54:23.674 or 2021-06-01 13:48:42' : corrected;
    return `found ${quote(found)}, expected a time of day from 0:00 to 23:59:59, such as ${example}`;
  },
  hour: ({ found, digits, half }: Found & { digits: string; half: string }) =>
    `found ${quote(found)}, but with AM or PM the hour is from 1 to 12: write ${digits.replace(/^\d+/, (hour) => `${Number(hour) % 12 || 12}`)}${half}M or ${digits.includes(':') ? digits : `${digits}:00`}`,
  'half-of-day': ({ found, other }: Found & { other: string }) =>
    `${found} has no AM or PM, but ${other} has: write ${found}AM or ${found}PM`,
  'mixed-times': (m: { duration: string; time: string }, { field }: Voice, flag: Flag) =>
    `${m.duration} is a duration, but ${m.time} is a time of day: write all times in the same way${flag === 'times' ? '' : `, and give a round trip in ${field('round-trip')}`}`,
  'no-unit': (m: Found & { other: string }) =>
    `found ${quote(m.found)} without a unit beside ${quote(m.other)}: write all times in the same way`,
  'time-zones': (m: { times: readonly string[] }) =>
    `${formatAll(m.times)} do not name the same time zone: write all times in the same way`,
  'dates-apart': (m: { times: readonly string[]; us: number }) =>
    `${formatAll(m.times)} are ${formatLength(m.us)} apart, expected at most 12 h: check the dates`,
};

const onClocks = {
  'no-round-trip': (_: unknown, { field }: Voice, flag: Flag) =>
    `the round trip is not known: ${flag === 'round-trip' ? 'give it here, as in 20ms' : `give this time too, or ${field('round-trip')}`}`,
  'server-as-client': (_: unknown, { field }: Voice) =>
    `the server is not a client: give its time only in ${field('server-time')}`,
  'no-server-time': (m: Named, { field }: Voice) =>
    `the clock of ${m.name} needs a time to compare it with: give ${field('server-time')} and ${field('round-trip')}`,
  'two-clocks': (m: Named, { field }: Voice) =>
    `${field('t0')} or ${field('t1')} already gives the clock of ${m.name}: write only the name here`,
  columns: (m: { count: number; other: Flag; otherCount: number }, { field }: Voice) =>
    `the number of values is ${m.count}, but ${field(m.other)} has ${m.otherCount}: give each one value for each request`,
  'other-rows': (m: OtherLabels, { field }: Voice) =>
    `the labels are ${m.labels}, but those of ${field(m.other)} are ${m.otherLabels}: give each request the same label in both, or use no labels`,
  'row-order': (m: { flags: readonly Flag[] }, { field }: Voice) =>
    `${formatAll(m.flags.map(field))} have their labels in different orders, so the order of these values is not known: give them the same labels`,
  'delay-of-client': (m: Named) =>
    `${m.name} is a client, but the minimum delay is the same for all clients: give one value, or one for the request and one for the reply`,
  'offset-in-name': ({ found }: Found) =>
    `${quote(found)} looks like a name and an offset: write NAME=+3s for a clock that is ahead, and NAME=-3s for one that is behind`,
  'early-reply': (m: { sent: string; received: string }, { field }: Voice) =>
    `the reply arrives at ${m.received}, before the request is sent at ${m.sent}. Give the time of the request in ${field('t0')}, and the time of the reply in ${field('t1')}.`,
  'two-round-trips': (m: Plain & { stated: number; sent: string; received: string; us: number }, { omit }: Voice) =>
    `found ${unitsOf(m).length(m.stated)}, but ${m.received} - ${m.sent} = ${unitsOf(m).length(m.us)}: correct it, or ${omit('round-trip')}`,
  'long-run-time': (m: Plain & { total: number; max: number }) =>
    `the round trips take ${unitsOf(m).length(m.total)}, but this run allows ${unitsOf(m).length(m.max)}: ${m.isPlain ? 'give every time a unit, such as ms' : 'check the units, and write times as hours:minutes:seconds'}`,
  'long-delays'(m: Plain & { request: number; reply: number; shortest: number }) {
    const { length } = unitsOf(m);
    const problem = `do not fit into a round trip of ${length(m.shortest)}`;
    return m.request === m.reply
      ? `two messages of at least ${length(m.request)} ${problem}: give the time for one direction, at most ${length(Math.floor(m.shortest / 2))}`
      : `a request of at least ${length(m.request)} and a reply of at least ${length(m.reply)} ${problem}`;
  },
  'master-offset': (m: Named) =>
    `${m.name} has a time of day, but the master has an offset: give the master a time of day too`,
  'signed-limit': (m: { unsigned: string }, { literal }: Voice) =>
    `the limit is the difference between two clocks, so it has no sign: write ${literal(m.unsigned)}`,
  'undecided-limit'(
    m: Plain & { limit: number; sets: readonly (readonly string[])[]; next: number },
    { setting }: Voice,
  ) {
    const { length } = unitsOf(m);
    const [rival = [], chosen = []] = m.sets;
    const within = `within ${length(m.limit)} of each other`;
    const cause =
      chosen.length === 1
        ? `no two clocks are ${within}`
        : `${formatAll(rival)} are ${within}, but so are ${formatAll(chosen)}, so no set is the largest`;
    return `${cause}. The next limit that gives one answer is ${setting('limit', m.isPlain ? length(m.next) : formatLimit(m.next))}`;
  },
  'negative-delay': (m: { times: readonly string[]; delay: string }) =>
    `${m.times} gives the delay ${m.delay}, but a delay cannot be negative. ${ntpOrder}.`,
  'no-nominal': (m: Found) =>
    `if ${m.found} is a number of ticks, give the number that an exact clock has. If it is a drift, give it a unit, such as ppm`,
  'no-sign': ({ found }: Found) =>
    `${found} may be a clock's real drift or its largest: write +${found} if it is fast, -${found} if it is slow, or ±${found} if it may be either`,
  'no-drift-question': (_: unknown, { field }: Voice) =>
    `give ${field('limit')} to find the interval, or ${field('interval')} to find the skew`,
  'large-residual': (_: unknown, { field }: Voice) =>
    `this must be less than ${field('limit')}, or no interval is short enough`,
};

const onProcesses = {
  request: describeRequests,
  'crash-time'({ items, doubts }: { items: readonly string[]; doubts: readonly boolean[] }, { literal }: Voice) {
    const late = items.map((item, i) => (doubts[i] ? `${item} after OK` : item));
    return `${formatAll(items.filter((_, i) => doubts[i]))} may crash at two times. For a crash during the election, write ${literal(late.join(', '))}. For a crash before it, write ${literal(items.join(', '))}`;
  },
  tree: ({ names }: Names, { literal }: Voice) =>
    `arrows can only make a line that ends at the highest process, which has the token. For that line, write ${literal(names.join(' -> '))}. For a binary tree, write ${literal(names.join(', '))}`,
  'event-words': ({ found, words }: Found & { words: readonly string[] }, { literal }: Voice) =>
    `${quote(found)} may be one event or ${words.length}: write one name, such as ${literal(words.find((word) => word.includes('(')) ?? words.join('_').slice(0, 12))}, or write ${literal(words.join(', '))}`,
  'unknown-process'(
    { id, isLetter, all, source, pairs }: { id: number; isLetter: boolean; all: Processes; source: Flag } & InPairs,
    { setting }: Voice,
    flag: Flag,
  ) {
    const problem = `there is no process ${processNamer({ areLetters: isLetter })(id)}: the processes are ${describeIds(all)}`;
    if (isLetter !== all.areLetters || pairs?.swapped !== undefined) return problem;
    const nameOf = processNamer(all);
    const lowest = Math.min(id, ...all.ids);
    const highest = Math.max(id, ...all.ids);
    const isShort = isRange(all.ids) && highest - lowest < 50;
    const forNone = flag === 'down' && id === 0 ? `. If no process has crashed, write ${setting(flag, 'none')}` : '';
    return `${problem}. To add it, write ${setting(source, isShort ? `${nameOf(lowest)}-${nameOf(highest)}` : [...all.ids, id].map(nameOf).join())}${forNone}`;
  },
  'other-processes': (_: unknown, { field, omit }: Voice) =>
    `the ring does not agree with ${field('nodes')}: list each process, or ${omit('nodes')}`,
  'all-down': () => 'every process is down, but an election needs one that is running',
  'initiator-down': (m: Named & { running: readonly string[]; isAssumed: boolean }, { setting }: Voice) =>
    `process ${m.name} is down, so it cannot start an election: use one of ${m.running.join(', ')}${m.isAssumed ? `, or write ${setting('down', 'none')} (by default the highest process is down)` : ''}`,
  'no-late-crash': (m: Named & { isHighest: boolean }) =>
    m.isHighest
      ? `process ${m.name} has nobody to ask, so it has already won when it answers OK: add a higher process that has crashed`
      : `process ${m.name} never answers OK, because no lower process starts an election`,
  'not-crashed': (m: Named, { field }: Voice) =>
    `process ${m.name} has not crashed, so it cannot recover: add it to ${field('down')}`,
  'high-id': (m: { first: number; last: number; ids: readonly number[]; max: number }, { setting }: Voice) =>
    `the processes ${m.first} to ${m.last} are more than ${m.max}: list the ones that exist, as in ${setting('nodes', [...new Set([m.first, ...m.ids])].join())}`,
  'no-turns': (m: Names & { algorithm: string }, { literal }: Voice) =>
    `${m.algorithm} cannot be given requests that are made one after another. For requests at the same time, write ${literal(m.names.join(', '))}`,
  'unordered-lock': (m: { algorithm: string; ordered: readonly string[] }) =>
    `${m.algorithm} does not let processes enter in the order of timestamps: leave them out, or use the algorithm ${listChoices(m.ordered)}`,
  'not-sent': (m: Named) => `${m.name} receives a message that no event sends`,
  'own-message': (m: { from: string; to: string }) =>
    `${m.from}>${m.to} stays on one process: a message must go to another process`,
  'two-messages': ({ from, to, other }: { from: string; to: string; other: string }) =>
    `${to} receives two messages, ${other}>${to} and ${from}>${to}: give each its own event`,
  cycle: (m: Names) =>
    `${m.names.join(' -> ')} is a cycle, so ${m.names[0]} would happen before itself: check the direction of each message, and the order of the events`,
  'vector-sizes': (m: { sizes: readonly number[] }) =>
    `the vectors have ${formatAll(m.sizes)} entries, but each needs one for every process`,
  'unknown-events': (m: Named & { other: string }) =>
    `the vector of ${m.name} counts more events of ${m.other} than the vector of ${m.other} does, which cannot happen`,
};

/** Only the command line runs real nodes. */
const onRuntimes = {
  'real-offset': (m: Named & { offset: number }) =>
    `${m.name} is ${formatLength(m.offset)} off, but a real node may be at most 1 h off: use --on simulator`,
  'real-limit': () => 'real nodes accept a limit of at most 1 h: use a smaller one, or --on simulator',
  'real-id': (m: { id: number }) =>
    `a real cluster reserves the id ${m.id} for its console: use another id, or --on simulator`,
  'real-crash': () => 'a real node cannot be stopped just after its OK: use --on simulator',
  'program-letters': () => 'the ids in your program are numbers: write numbers instead of letters',
  'program-ring': (m: { source: Flag; ids: readonly number[] }, { setting }: Voice) =>
    `a program's ring is in the order of the ids: use ${setting(m.source, m.ids.join())}`,
  'program-timestamps': (m: Names, { setting }: Voice) =>
    `your program has its own Lamport clock, so it cannot be given timestamps: use ${setting('requests', m.names.join())}`,
};

const writers = { ...onLists, ...onTimes, ...onClocks, ...onProcesses, ...onRuntimes, ...questions };

export type MistakeDetail = DetailOf<typeof writers> & InPairs;
export type Mistake = MistakeDetail & { readonly flag: Flag };

export function describeMistake(mistake: Mistake, voice: Voice): string {
  const { kind, flag, pairs } = mistake;
  const sentence = writers[kind](mistake as never, voice, flag);
  if (pairs === undefined) return sentence;
  const advice = pairs.swapped === undefined ? '' : `. If the id comes first, write ${voice.literal(pairs.swapped)}`;
  return `${sentence}. A pair is read as (timestamp, id)${advice}`;
}
