/**
 * Lamport clocks and vector clocks for the events and messages of a question: the timestamp of each event, the total
 * order, and which events happened before which.
 */

import { receive as receiveLamport } from '../../algorithms/logical-clocks/lamport.ts';
import { happenedBefore, receive, tick, type VectorTime } from '../../algorithms/logical-clocks/vector.ts';
import { nodeId } from '../../core/protocol.ts';
import { formatAll } from '../../core/text/plural.ts';
import type { StepDiagram } from '../../diagrams/types.ts';
import type { Input } from './fields.ts';
import { toTable, toWorking, type WorkingLine } from './format.ts';
import type { LogicalEvent } from './reader/events.ts';
import { InputError, type Reading } from './reader/form.ts';
import { readQuestion } from './reader/index.ts';
import { type LogicalQuestion, listEvents, readLogical } from './reader/logical.ts';
import { restateLogical } from './sentences/readings.ts';
import type { Calculation, Solution } from './types.ts';
import { type Comparison, compareVectors, formatVector } from './vector-comparison.ts';

interface Stamped {
  readonly name: string;
  readonly processIndex: number;
  readonly previous: Stamped | undefined;
  /** The event that sent the message which this event receives. */
  readonly sender: Stamped | undefined;
  readonly lamport: number;
  /** The arithmetic that gives `lamport`. */
  readonly lamportRule: string;
  readonly vector: VectorTime;
  /** `vector`, in the order of the processes. */
  readonly entries: readonly number[];
  /** The vector clock of the process before this event. */
  readonly entriesBefore: readonly number[];
  /** The position in the diagram. */
  readonly step: number;
}

/** Returns a function that gives an event its timestamps. It throws an `InputError` if the event depends on itself. */
function createStamper(question: LogicalQuestion): (event: LogicalEvent) => Stamped {
  const { processes, senders, starts, startVectors, rates } = question;
  const stamped = new Map<LogicalEvent, Stamped>();
  /** `later` are the events that wait for this one, in the order in which they happen. */
  function stamp(event: LogicalEvent, later: readonly LogicalEvent[]): Stamped {
    const known = stamped.get(event);
    if (known !== undefined) return known;
    if (later.includes(event)) {
      const cycle = [event, ...later.slice(0, later.indexOf(event) + 1)];
      throw new InputError('messages', { kind: 'cycle', names: namesOf(cycle) });
    }
    const { name, processIndex, ticks } = event;
    const [previous, sender] = [event.previous, senders.get(event)].map(
      (each) => each && stamp(each, [event, ...later]),
    );
    const before = previous?.lamport ?? starts[processIndex] ?? 0;
    const rate = rates[processIndex] ?? 1;
    const own = before + ticks * rate;
    const sum = `${before} + ${ticks === 1 ? '' : `${ticks} x `}${rate}`;
    const entriesBefore = previous?.entries ?? startVectors?.[processIndex] ?? processes.map(() => 0);
    const ownVector = Object.fromEntries(entriesBefore.entries());
    const id = nodeId(processIndex);
    const vector = sender === undefined ? tick(ownVector, id) : receive(ownVector, sender.vector, id);
    const maximum =
      own === before + 1 ? `max(${before}, ${sender?.lamport}) + 1` : `max(${sum}, ${sender?.lamport} + 1)`;
    const result = {
      name,
      processIndex,
      previous,
      sender,
      // A receipt adds 1 to the maximum, and `own` already has the tick of this event.
      lamport: sender === undefined ? own : receiveLamport(own - 1, sender.lamport),
      lamportRule: sender === undefined ? sum : maximum,
      vector,
      entriesBefore,
      entries: processes.map((_, i) => vector[nodeId(i)] ?? 0),
      step: Math.max((previous?.step ?? 0) + ticks, (sender?.step ?? 0) + 1),
    };
    stamped.set(event, result);
    return result;
  }
  return (event) => stamp(event, []);
}

const namesOf = (events: readonly { readonly name: string }[]): readonly string[] => events.map(({ name }) => name);
const formatChain = (events: readonly { readonly name: string }[]): string => namesOf(events).join(' -> ');
const isBefore = (a: Stamped, b: Stamped): boolean => happenedBefore(a.vector, b.vector);

export const logical: Calculation = {
  name: 'logical',
  title: 'Lamport clocks and vector clocks',
  example: { events: 'P1: a b c; P2: d e f', messages: 'b>e,f>c', compare: 'a,d' },
  difference:
    'Here every event advances both clocks, also the receipt of a message. In some textbooks a receipt only takes the maximum.',
  assignment: 'lamport-clock',
  solve(typed) {
    const { question, input, remarks } = readQuestion(readLogical, typed);
    const { processes, events, senders, rates, compared } = question;
    if (processes.length === 0) return solveVectors({ question, input, remarks });
    const stamp = createStamper(question);
    const all = events.map(stamp);
    const order = all.toSorted((a, b) => a.lamport - b.lamport || a.processIndex - b.processIndex);
    const comparisons = compared.flatMap((each) => {
      if ('vectors' in each) return compareVectors(each.vectors);
      const [a, b] = each.events;
      return b === undefined ? compareWithAll(stamp(a), all) : comparePair(stamp(a), stamp(b), processes);
    });
    const hasFastReceiver = [...senders.keys()].some(({ processIndex }) => rates[processIndex] !== 1);
    const timestamps = processes.map((name, i) => {
      const own = all.filter(({ processIndex }) => processIndex === i);
      const stamps = own.map((event) => `${event.name} = ${event.lamport} ${formatVector(event.entries)}`);
      return `${name}: ${stamps.join(', ') || 'no events'}`;
    });
    const totalOrder = `Total order: ${namesOf(order).join(', ')}`;
    const answers = comparisons.map(({ answer }) => answer);
    return {
      input,
      remarks,
      readings: restateLogical(question),
      given: describeInput(question, input),
      summary: [...answers, totalOrder, ...timestamps],
      lines: [...timestamps, totalOrder, ...answers],
      ...toWorking([
        ...formatRules(all, processes),
        '',
        `The total order sorts by Lamport timestamp. If two are equal, the order of the processes decides: ${processes.join(', ')}.`,
        ...comparisons.flatMap(({ reasons }) => ['', ...reasons]),
        ...(hasFastReceiver ? ['', rateNote] : []),
      ]),
      result: {
        processes,
        events: all.map(({ name, processIndex, lamport, entries }) => ({
          name,
          process: processes[processIndex],
          lamport,
          vector: entries,
        })),
        order: namesOf(order),
        comparisons: comparisons.map(({ result }) => result),
      },
      diagram: { kind: 'steps', ...diagramOf(all, processes) },
    };
  },
};

function solveVectors({ question, input, remarks }: Reading<LogicalQuestion>): Solution {
  const groups = question.compared.map((each) => ('vectors' in each ? each.vectors : []));
  const comparisons = groups.flatMap(compareVectors);
  const answers = comparisons.map(({ answer }) => answer);
  return {
    input,
    remarks,
    readings: restateLogical(question),
    given: groups.map((vectors) => ['Vectors', vectors.map(formatVector).join(', ')]),
    summary: answers,
    lines: answers,
    ...toWorking(comparisons.flatMap(({ reasons }) => ['', ...reasons]).slice(1)),
    result: { processes: [], events: [], order: [], comparisons: comparisons.map(({ result }) => result) },
    diagram: undefined,
  };
}

const rateNote =
  'Here a receipt gives max(own value + rate, received value + 1). Some courses use max(own value, received value) + rate.';

function describeInput(question: LogicalQuestion, input: Input): Solution['given'] {
  const { processes, senders, starts, startVectors, rates } = question;
  const lists = listEvents(question);
  const listValues = (values: readonly (number | string)[]): string =>
    processes.map((name, i) => `${name} = ${values[i]}`).join(', ');
  const given: (readonly [string, string])[] = processes.map((name, i) => [name, lists[i] || 'no events']);
  given.push(['Messages', [...senders].map(([to, from]) => `${from.name} to ${to.name}`).join(', ') || 'none']);
  if (input.start !== undefined) given.push(['Lamport clocks start at', listValues(starts)]);
  if (startVectors) given.push(['Vector clocks start at', listValues(startVectors.map(formatVector))]);
  if (input.rates !== undefined) given.push(['A tick adds', listValues(rates)]);
  return given;
}

function formatRules(all: readonly Stamped[], processes: readonly string[]): readonly WorkingLine[] {
  const rows = all.map((event) => {
    const { name, processIndex, sender, lamport, lamportRule, entries, entriesBefore } = event;
    const receivers = namesOf(all.filter((other) => other.sender === event));
    const kinds = [
      sender && `receives from ${sender.name}`,
      receivers.length > 0 && `sends to ${receivers.join(', ')}`,
    ];
    const own = formatVector(entriesBefore);
    const start = sender === undefined ? own : `max(${own}, ${formatVector(sender.entries)})`;
    const one = formatVector(processes.map((_, i) => Number(i === processIndex)));
    return [
      `${name} on ${processes[processIndex]}`,
      kinds.filter(Boolean).join(', ') || 'local',
      `${lamportRule} = ${lamport}`,
      `${start} + ${one} = ${formatVector(entries)}`,
    ];
  });
  return toTable([['Event', 'Kind', 'Lamport timestamp L', 'Vector timestamp V'], ...rows], 4);
}

/** The events that lead from `first` to `last`, which happened after it. */
function findChain(first: Stamped, last: Stamped): readonly Stamped[] {
  const cause = [last.previous, last.sender].find((each) => each && (each === first || isBefore(first, each)));
  return cause === undefined ? [last] : [...findChain(first, cause), last];
}

function comparePair(a: Stamped, b: Stamped, processes: readonly string[]): Comparison {
  const events = namesOf([a, b]);
  const vectorOf = ({ name, entries }: Stamped): string => `V(${name}) = ${formatVector(entries)}`;
  if (isBefore(a, b) || isBefore(b, a)) {
    const [first, last] = isBefore(a, b) ? [a, b] : [b, a];
    const chain = findChain(first, last);
    return {
      answer: `${first.name} happened before ${last.name}.`,
      reasons: [
        `${vectorOf(first)} < ${vectorOf(last)}: no entry is larger, and at least one is smaller.`,
        `This chain of events leads from ${first.name} to ${last.name}: ${formatChain(chain)}.`,
      ],
      result: { events, relation: first === a ? 'before' : 'after', chain: namesOf(chain) },
    };
  }
  const describeEntry = ({ name, processIndex, entries }: Stamped, other: Stamped): string =>
    `${name} has the larger entry for ${processes[processIndex]} (${entries[processIndex]} > ${other.entries[processIndex]})`;
  const sign = a.lamport === b.lamport ? '=' : a.lamport < b.lamport ? '<' : '>';
  return {
    answer: `${a.name} and ${b.name} are concurrent.`,
    reasons: [
      `${vectorOf(a)} and ${vectorOf(b)}: ${describeEntry(a, b)}, but ${describeEntry(b, a)}.`,
      'So neither vector is smaller, and no chain of events leads from one to the other.',
      ...(sign === '='
        ? []
        : [
            `L(${a.name}) = ${a.lamport} ${sign} L(${b.name}) = ${b.lamport}, but a smaller Lamport timestamp does not prove that an event happened before.`,
          ]),
    ],
    result: { events, relation: 'concurrent', chain: null },
  };
}

function compareWithAll(event: Stamped, all: readonly Stamped[]): Comparison {
  const { name, entries } = event;
  const before = namesOf(all.filter((other) => isBefore(other, event)));
  const after = namesOf(all.filter((other) => isBefore(event, other)));
  const concurrent = namesOf(all).filter((other) => ![name, ...before, ...after].includes(other));
  const list = (names: readonly string[]): string => formatAll(names) || 'no event';
  return {
    answer: `${name} is concurrent with ${list(concurrent)}.`,
    reasons: [
      `Before ${name}, with a smaller vector than ${formatVector(entries)}: ${list(before)}.`,
      `After ${name}, with a larger vector: ${list(after)}.`,
      `Concurrent with ${name}, with a vector that is neither smaller nor larger: ${list(concurrent)}.`,
    ],
    result: { events: [name], before, after, concurrent },
  };
}

const diagramOf = (all: readonly Stamped[], processes: readonly string[]): StepDiagram => ({
  lanes: processes.map((label, id) => ({ id, label, hue: id + 1 })),
  arrows: all.flatMap(({ sender, processIndex, step }) =>
    sender === undefined
      ? []
      : [
          {
            from: sender.processIndex,
            to: processIndex,
            sentUs: sender.step,
            endUs: step,
            label: '',
            outcome: 'received' as const,
          },
        ],
  ),
  marks: all.map(({ name, processIndex, step, lamport, entries }) => ({
    node: processIndex,
    atUs: step,
    // With one label for each event, a timestamp cannot seem to belong to the next event.
    text: '',
    effect: `${name}: ${lamport} ${formatVector(entries)}`,
    kind: 'step',
  })),
  bars: [],
});
