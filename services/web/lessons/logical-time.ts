/** The lesson on logical time: the messages of one short run, with physical, Lamport and vector timestamps. */

import { happenedBefore, type VectorTime } from '../../../shared/algorithms/logical-clocks/vector.ts';
import { diagramOf, type Layer, markAt, type Picture, withoutIds } from '../../../shared/monitor/steps/pictures.ts';
import { nameLesson } from '../../../shared/teaching/lesson-titles.ts';
import { type StampedEvent, stampEvents } from '../data/analysis/logical-time.ts';
import { logicalTimeCluster } from './clusters.ts';
import { type Context, findState, formatWait, type Lesson, type LessonStep } from './lesson.ts';

/** One node sends two requests, and receives two replies. */
const messageCount = 4;

const precedes = (a: StampedEvent, b: StampedEvent): boolean => happenedBefore(a.vector, b.vector);
const areConcurrent = (a: StampedEvent, b: StampedEvent): boolean => !precedes(a, b) && !precedes(b, a);

function describeRun(context: Context, events: readonly StampedEvent[]): readonly LessonStep[] | undefined {
  const receipts = events.flatMap((receipt) => (receipt.send ? [{ receipt, send: receipt.send }] : []));
  const first = receipts[0];
  const last = receipts[messageCount - 1];
  const concurrent = events.flatMap((a) =>
    events.filter((b) => a.lamport < b.lamport && areConcurrent(a, b)).map((b) => [a, b] as const),
  );
  // The larger the difference between two Lamport timestamps, the more it looks like a proof.
  const [misleading] = concurrent.toSorted(([a, b], [c, d]) => d.lamport - c.lamport - (b.lamport - a.lamport));
  const replies = concurrent.find((pair) =>
    pair.every((event) => receipts.slice(-2).some(({ send }) => send === event)),
  );
  const state = findState(context, () => true)?.state;
  if (!first || !last || !misleading || !replies || !state) return undefined;
  const [x, y] = misleading;
  const [u, v] = replies;
  const chain = [first.send, first.receipt, last.send, last.receipt];

  const name = (event: StampedEvent): string => String.fromCharCode(97 + events.indexOf(event));
  const nodeOf = ({ node }: StampedEvent): string => context.node(node).name;
  const errorOf = ({ node }: StampedEvent): number => state.nodes.find(({ id }) => id === node)?.clock.errorUs ?? 0;
  const readingOf = (event: StampedEvent): number => event.atUs + errorOf(event);
  const entries = (vector: VectorTime): string =>
    `(${context.members.map(({ id }) => vector[id as StampedEvent['node']] ?? 0).join(',\u00a0')})`;
  const L = (event: StampedEvent): string => `L(${name(event)})`;
  const V = (event: StampedEvent): string => `V(${name(event)})`;
  const lamportSum = ({ previous, send, lamport }: StampedEvent): string =>
    `${send ? `max(${previous.lamport}, ${send.lamport})` : previous.lamport} + 1 = ${lamport}`;

  /** Draws the events in `subject`, and the others faintly. Only the events in `stamped` show a timestamp. */
  function draw(
    subject: readonly StampedEvent[],
    stampOf: (event: StampedEvent) => unknown,
    stamped = events,
  ): Picture {
    // Some events have the same true time, so the diagram uses their order instead.
    const at = (event: StampedEvent): number => events.indexOf(event);
    const layerOf = (isSubject: boolean): Layer => ({
      arrows: receipts
        .filter(({ send, receipt }) => (subject.includes(send) && subject.includes(receipt)) === isSubject)
        .map(({ send, receipt }) => ({
          from: send.node,
          to: receipt.node,
          sentUs: at(send),
          endUs: at(receipt),
          label: '',
          outcome: 'received',
        })),
      marks: events
        .filter((event) => subject.includes(event) === isSubject)
        .map((e) => markAt(e.node, at(e), stamped.includes(e) ? `${name(e)}: ${stampOf(e)}` : name(e))),
    });
    return diagramOf(withoutIds(context.members), layerOf(false), layerOf(true));
  }
  const physical = (event: StampedEvent): string => formatWait(readingOf(event));
  const lamport = (event: StampedEvent): number => event.lamport;
  const vector = (event: StampedEvent): string => entries(event.vector);
  const before = (event: StampedEvent): readonly StampedEvent[] => events.slice(0, events.indexOf(event));
  const opening = before(first.receipt);
  const firstPair = [first.send, first.receipt];
  const lastPair = [last.send, last.receipt];
  const largerIn = (a: StampedEvent, b: StampedEvent): string =>
    `${V(a)} has the larger entry for ${nodeOf(a)}: ${a.vector[a.node]} > ${b.vector[a.node] ?? 0}`;

  return [
    {
      rule: 'One event happened before another if a path leads from the first to the second. A path follows the nodes’ lines to the right, and the messages.',
      text: `Each dot is an event: a node sends or receives a message. Time runs from left to right. Event ${name(first.send)} happened before event ${name(last.receipt)}.`,
      picture: draw(chain, lamport, []),
      working: [chain.map(name).join(' → ')],
    },
    {
      text: `The nodes’ clocks are not in sync. ${nodeOf(first.send)} sends a message when its clock shows ${physical(first.send)}. Can ${nodeOf(first.receipt)}’s clock show an earlier time when the message arrives?`,
      options: ['yes', 'no'],
      picture: draw(firstPair, physical, [first.send]),
    },
    {
      text: `The message takes ${formatWait(first.send.message.delayUs)}, but ${nodeOf(first.receipt)}’s clock is ${formatWait(errorOf(first.send) - errorOf(first.receipt))} behind. So physical clocks can show a message arriving before it was sent. A logical clock counts events instead.`,
      picture: draw(firstPair, physical, firstPair),
      answer: readingOf(first.receipt) < readingOf(first.send) ? 'yes' : 'no',
    },
    {
      rule: 'A Lamport clock is a counter. A node adds 1 to it at each event. The result is the event’s timestamp, L.',
      text: 'Each node has its own counter, which starts at 0. A message carries its sender’s timestamp.',
      picture: draw(opening, lamport, opening),
      working: opening.map((event) => `${L(event)} = ${lamportSum(event)}`),
    },
    {
      rule: 'On receiving a message, a node takes the maximum of its counter and the message’s timestamp. Then it adds 1.',
      text: `${nodeOf(first.receipt)}’s counter is ${first.receipt.previous.lamport}, and the message carries ${first.send.lamport}. So the receive event gets the larger timestamp.`,
      picture: draw(firstPair, lamport, [...opening, first.receipt]),
      working: [`${L(first.receipt)} = ${lamportSum(first.receipt)}`],
    },
    {
      text: `The other events follow the same rules. At ${name(last.receipt)}, ${nodeOf(last.receipt)} receives the message from ${name(last.send)}. What is ${L(last.receipt)}?`,
      options: [last.send.lamport + 1, last.receipt.previous.lamport, last.receipt.lamport].map(String),
      picture: draw(lastPair, lamport, before(last.receipt)),
    },
    {
      text: `${nodeOf(last.receipt)}’s counter is ${last.receipt.previous.lamport}, and the message carries only ${last.send.lamport}. A counter never decreases, so the timestamps grow along every path.`,
      picture: draw(lastPair, lamport),
      working: [`${L(last.receipt)} = ${lamportSum(last.receipt)}`],
      answer: `${last.receipt.lamport}`,
    },
    {
      text: `${L(x)} = ${x.lamport} is smaller than ${L(y)} = ${y.lamport}. Does this prove that ${name(x)} happened before ${name(y)}?`,
      options: ['yes', 'no'],
      // On the sheet, the last timestamp would answer the question above.
      picture: draw(misleading, lamport, before(last.receipt)),
    },
    {
      rule: 'An event that happened before another has the smaller L. But a smaller L does not prove “happened before”.',
      text: `No path leads from ${name(x)} to ${name(y)}, or from ${name(y)} to ${name(x)}. Such events are called concurrent, even if their true times differ.`,
      answer: precedes(x, y) ? 'yes' : 'no',
    },
    {
      rule: 'A vector clock has one entry for each node. A node adds 1 to its own entry at each event.',
      text: `The entries are in the order (${context.members.map((node) => node.name).join(', ')}) and start at 0. A message carries the whole vector, V.`,
      picture: draw(opening, vector, opening),
    },
    {
      rule: 'On receiving a message, a node takes the maximum of the two vectors, entry by entry. Then it adds 1 to its own entry.',
      text: `At ${name(last.receipt)}, ${nodeOf(last.receipt)} has ${entries(last.receipt.previous.vector)}, and the message carries ${vector(last.send)}.`,
      picture: draw(lastPair, vector),
      working: [
        `${V(last.receipt)} = max(${entries(last.receipt.previous.vector)}, ${vector(last.send)}) + ${entries({ [last.receipt.node]: 1 })} = ${vector(last.receipt)}`,
      ],
    },
    {
      rule: 'One event happened before another if and only if its vector is smaller: no entry is larger, and at least one is smaller.',
      text: `The two vectors alone prove that a path leads from ${name(first.receipt)} to ${name(last.receipt)}.`,
      picture: draw(chain.slice(1), vector),
      working: [`${V(first.receipt)} = ${vector(first.receipt)} < ${vector(last.receipt)} = ${V(last.receipt)}`],
    },
    {
      text: `${V(u)} = ${vector(u)} and ${V(v)} = ${vector(v)}. Which event happened before the other?`,
      options: [name(u), name(v), 'neither'],
      picture: draw(replies, vector),
    },
    {
      rule: 'If neither vector is smaller than the other, the two events are concurrent.',
      text: `The Lamport timestamps of ${name(u)} and ${name(v)} are ${u.lamport} and ${v.lamport}. These numbers cannot show that the events are concurrent.`,
      working: [largerIn(u, v), largerIn(v, u)],
      answer: precedes(u, v) ? name(u) : precedes(v, u) ? name(v) : 'neither',
    },
  ];
}

export const logicalTimeLesson: Lesson = {
  ...nameLesson('logical-time'),
  summary: 'How to order events without a physical clock.',
  minutes: 7,
  topic: 'clock',
  assignment: 'lamport-clock',
  experiment: logicalTimeCluster,
  startUs: 0,
  parts: [
    {
      stepCount: 14,
      explain(context) {
        const events = stampEvents(context.messages.slice(0, messageCount));
        const steps = describeRun(context, events);
        return steps && { atUs: Math.max(...events.map(({ atUs }) => atUs)), steps };
      },
    },
  ],
};
