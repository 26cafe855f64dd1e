/** What the reader assumed, or how it read a doubtful value. A remark is data until a view asks for its sentence. */

import { formatAll } from '../../../core/text/plural.ts';
import type { Flag } from '../fields.ts';
import { formatSigned } from '../format.ts';
import { describeIds, type Processes } from '../processes.ts';
import type { DetailOf, Voice } from './voice.ts';

type Found = { found: string };
/** The labels of a field, and those of another field that they do not match. */
export type OtherLabels = { labels: string; other: Flag; otherLabels: string };

/** A writer gives what Lockstep has done, and may add what to write for another reading. */
const writers = {
  default: (r: { value: string }, { literal }: Voice) => `Lockstep assumes ${literal(r.value)}.`,
  'decimal-point': (r: Found) => `The point in ${r.found} is read as a decimal point.`,
  'times-without-colons': () => [
    'Four digits are read as hours and minutes.',
    'For plain numbers, leave out the zero at the start.',
  ],
  heading: (r: Found) => `The first row, "${r.found}", has no value, so it is read as a heading.`,
  'shared-unit': (r: { unit: string }) => `A value without a unit is read in ${r.unit}.`,
  timestamp: (r: Found & { name: string; time: string }) =>
    `${r.found} is read as the ${r.name} timestamp of ${r.time}.`,
  rounded: () => 'The times are rounded to a microsecond.',
  midnight: (r: Found & { name: string; offset: number }) =>
    `${r.name}'s ${r.found} is ${r.offset > 0 ? 'after' : 'before'} midnight, so its offset is ${formatSigned(r.offset)}.`,
  label: (r: { label: string }, { field }: Voice, flag: Flag) =>
    `Your ${r.label} is read as the value of ${field(flag)}.`,
  rows: (r: { names: readonly string[] }) => `The requests are numbered from 1, in this order: ${r.names.join(', ')}.`,
  'by-position': (r: OtherLabels, { field }: Voice) =>
    `The labels (${r.labels}) are not those of ${field(r.other)} (${r.otherLabels}), so the values are matched by their position.`,
  directions: (r: { request: string; reply: string }) =>
    `"${r.request}" is read as the delay of the request, and "${r.reply}" as that of the reply.`,
  'both-directions': (r: { label: string }) => [
    `The value of "${r.label}" is used for both directions.`,
    'If the request and the reply differ, give two values.',
  ],
  bullets: (r: Found) => [
    'The dash at the start of each line is read as a bullet, not as a minus sign.',
    `For a negative value, write -${r.found} without a space.`,
  ],
  'same-time': () => 'All requests are made at the same time, not one after another.',
  'for-all': () => 'This value is used for every client.',
  'client-clock': () => "A time is read as the client's clock when the reply arrives.",
  'client-offset': () => "An offset is read as the client's clock minus its new time.",
  'from-t0': () => 'Your T0, T1, T2 and T3 are called T1, T2, T3 and T4 here.',
  numbered: (r: Processes) => [
    `The processes are ${describeIds(r)}.`,
    r.ids[0] === 1 && !r.areLetters ? `To count from 0, write 0-${r.ids.length - 1}.` : '',
  ],
  letters: () => 'A later letter counts as a higher id.',
  'highest-down': (r: { name: string }) => [
    `The highest process, ${r.name}, is taken as crashed.`,
    'If no process has crashed, write none.',
  ],
  pair: (r: Found & { id: string; timestamp: string }) =>
    `A pair is read as (timestamp, id), so ${r.found} is process ${r.id} with timestamp ${r.timestamp}.`,
  'no-timestamps': (r: { names: readonly string[] }, { literal }: Voice) => [
    'The timestamps come from the run, in which heartbeats advance the clocks.',
    `To choose them, write ${literal(r.names.map((name, i) => `${name}=${8 + 4 * i}`).join())}.`,
  ],
  coordinator: (r: { name: string }) => `The highest process, ${r.name}, is the coordinator.`,
  token: (r: { name: string }) => `The highest process, ${r.name}, has the token at first.`,
  tree: (r: { isLine: boolean; edges: readonly (readonly string[])[] }) => {
    const shape = r.isLine ? 'line' : 'binary tree';
    const noun = r.edges.length === 1 ? 'edge' : 'edges';
    return `The processes form a ${shape}, with the ${noun} ${formatAll(r.edges.map((edge) => edge.join('-')))}.`;
  },
  'token-ring': (r: { names: readonly string[]; isAscending: boolean }) =>
    `The lowest process, ${r.names[0]}, has the token when the requests are made. The token travels in ${r.isAscending ? 'the order of the ids' : 'your order'}: ${[...r.names, r.names[0]].join(' -> ')}.`,
  grid: (r: { width: number }) => `A quorum is a row and a column of a grid with ${r.width} columns.`,
  permissions: () => 'At first, each process has the permission of every higher process.',
  range: ({ name, word, between, last }: { name: string; word: string; between: readonly string[]; last: string }) =>
    word === 'to'
      ? `${name} to ${last} is read as the events ${[name, ...between, last].join(', ')}.`
      : [
          `${name} ... ${last} is read as ${between.length + 2} events.`,
          `For three ticks without an event, write ${name} . . . ${last}.`,
        ],
  dots: () => [
    'Each dot is read as a tick without an event.',
    'If you mean events, name them, or write a range such as e1 to e4.',
  ],
  'not-received': (r: { name: string }) => `No event receives the message of ${r.name}.`,
  'no-messages': () => 'No messages were given, so every event is local.',
  'named-like-messages': (r: { pairs: readonly string[] }, { setting }: Voice) => [
    'Some local events are named like sends and receipts.',
    `If that is what they are, add ${setting('messages', r.pairs.join())}.`,
  ],
  'both-drift': (r: Found) => `Each of two clocks may be up to ${r.found} fast or slow.`,
  'other-is-exact': (r: Found) => `The clock with ${r.found} is compared with an exact clock.`,
};

export type RemarkDetail = DetailOf<typeof writers>;
export type Remark = RemarkDetail & { readonly flag: Flag };

/** The reading of a field already gives the fact of these remarks. */
const inReading: readonly Remark['kind'][] = [
  'default',
  'shared-unit',
  'for-all',
  'rows',
  'same-time',
  'numbered',
  'highest-down',
  'range',
  'no-messages',
  'both-drift',
  'other-is-exact',
];

/** A report has no fields to change, so it gives no advice. Under a field, a remark does not repeat the reading. */
export function describeRemark(remark: Remark, voice: Voice, place?: 'report' | 'field'): string {
  const [fact, advice] = [writers[remark.kind](remark as never, voice, remark.flag)].flat();
  const isRepeated = place === 'field' && inReading.includes(remark.kind);
  return [!isRepeated && fact, place !== 'report' && advice].filter(Boolean).join(' ');
}
