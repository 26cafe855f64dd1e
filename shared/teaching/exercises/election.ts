/**
 * What the two election exercises share: some processes have crashed, and one or more of the others start an election.
 */

import { messageNameOf } from '../../core/message-names.ts';
import type { NodeId } from '../../core/protocol.ts';
import { pluralise } from '../../core/text/plural.ts';
import { type Duration, microseconds, milliseconds, seconds, sum } from '../../core/time.ts';
import { constantDelay } from '../../runtime/faults/delay.ts';
import { finalLeaders } from '../../scenarios/final-leaders.ts';
import type { Run, Scenario } from '../../scenarios/scenario.ts';
import {
  baseScenario,
  deliveriesOf,
  eventsOf,
  linkDelay,
  messageEventsOf,
  processName,
  processNode,
} from './cluster.ts';
import { formatLength, formatTotal } from './format.ts';
import { idToJson, processNamer } from './processes.ts';
import type { ElectionQuestion } from './reader/election.ts';
import type { Answer, Diagram, Task } from './types.ts';

export interface Election extends ElectionQuestion {
  /** The time that each message takes. */
  readonly delay: Duration;
}

/** Real nodes get their commands one after another. Slow links let all initiators start before a message arrives. */
const slowLinkDelay = milliseconds(250);

export const addDelay = (question: ElectionQuestion, isRealTime: boolean): Election => ({
  ...question,
  delay: isRealTime && question.initiators.length > 1 ? slowLinkDelay : linkDelay,
});

export function describeElection(election: Election): Task['given'] {
  const { down, crashing, initiators, delay } = election;
  const list = (ids: readonly NodeId[]): string => ids.map(processNamer(election)).join(', ');
  return [
    ['Crashed', list(down) || 'none'],
    ...(crashing.length === 0 ? [] : [['Crashes after its OK', list(crashing)] as const]),
    initiators.length === 1 ? ['Initiator', list(initiators)] : ['Initiators', `${list(initiators)}, at the same time`],
    ['Network', `a message takes ${formatLength(delay)}`],
  ];
}

/** How often the messages of an election may go round the ring, one after another. */
const laps = { ring: 2, 'chang-roberts': 3, 'hirschberg-sinclair': 16 };
/** After a second crash, the processes wait for COORDINATOR in vain, and then hold a second election. */
const bullyHops = { once: 15, twice: 60 };

/** If the old leader is running, its first heartbeat would end the candidacies of Hirschberg and Sinclair's election. */
const simulatedStartOf = (algorithm: Election['algorithm']): Duration =>
  milliseconds(algorithm === 'hirschberg-sinclair' ? 300 : 150);

export function electionScenario(
  { algorithm, ids, down, crashing, initiators, delay }: Election,
  title: string,
  isRealTime: boolean,
): Scenario {
  // The election must not start before the killed processes or containers have really ended.
  const start = isRealTime ? seconds(2 + down.length / 2) : simulatedStartOf(algorithm);
  const hops =
    algorithm === 'bully' ? bullyHops[crashing.length === 0 ? 'once' : 'twice'] : laps[algorithm] * ids.length;
  // The last ELECTION reaches a process after two delays, and is answered at once.
  const afterOk = sum(start, microseconds(2.5 * delay));
  return {
    ...baseScenario(algorithm, title),
    nodes: ids.toSorted((a, b) => a - b).map(processNode),
    election: { algorithm, begins: 'manual', ...(algorithm !== 'bully' && { ring: ids }) },
    delay: constantDelay(delay),
    timeline: [
      ...down.map((id) => ({ at: milliseconds(100), verb: 'kill', node: processName(id) }) as const),
      ...initiators.map((id) => ({ at: start, verb: 'elect', node: processName(id) }) as const),
      ...crashing.map((id) => ({ at: afterOk, verb: 'kill', node: processName(id) }) as const),
    ],
    span: sum(start, microseconds(hops * delay), isRealTime ? seconds(3) : milliseconds(50)),
  };
}

export interface Outcome {
  readonly winner: NodeId;
  /** The events from the start of the election. */
  readonly history: Run['history'];
  /** The delivered messages of each kind. */
  readonly counts: Readonly<Record<string, number>>;
  readonly total: number;
}

/** Returns `undefined` unless the election has ended with one leader that every running process follows. */
export function outcomeOf(run: Run, kinds: readonly string[]): Outcome | undefined {
  const start = run.history.findIndex(({ kind, trueUs }) => kind === 'election.started' && trueUs >= run.from);
  const history = start < 0 ? [] : run.history.slice(start);
  const [winner, ...others] = new Set(finalLeaders(run).values());
  if (
    winner === undefined ||
    others.length > 0 ||
    !eventsOf(history, 'election.elected').some(({ node }) => node === winner)
  )
    return undefined;
  const counts = Object.fromEntries(kinds.map((kind) => [kind, deliveriesOf(history, kind).length]));
  return { winner, history, counts, total: Object.values(counts).reduce((a, b) => a + b) };
}

/** The total of the delivered messages, and of those that went to a crashed process. */
export function formatTotals({ history, counts, total }: Outcome): readonly string[] {
  const undelivered = eventsOf(messageEventsOf(history, Object.keys(counts)), 'message.unanswered').map(({ message }) =>
    messageNameOf(message.kind),
  );
  const parts = [...Map.groupBy(undelivered, (name) => name)].map(([name, { length }]) => `${length} ${name}`);
  const more = `${pluralise(undelivered.length, 'more goes', 'more go')} to a crashed process (${parts.join(', ')})`;
  return [
    `Delivered: ${formatTotal(Object.values(counts))}`,
    ...(undelivered.length === 0
      ? []
      : [`${more}, so ${total} + ${undelivered.length} = ${pluralise(total + undelivered.length, 'is', 'are')} sent.`]),
  ];
}

/** The number of running processes, for which the textbooks' formulas hold. */
export const countRunning = ({ ids, down }: Election): number => ids.length - down.length;

export const summaryOf = (election: Election, { winner, total }: Outcome): Answer['summary'] => [
  `Process ${processNamer(election)(winner)} wins.`,
  `${pluralise(total, 'message is', 'messages are')} delivered.`,
];

export const resultOf = (election: Election, { winner, counts, total }: Outcome): Answer['result'] => ({
  winner: idToJson(election, winner),
  messages: counts,
  total,
});

export function diagramOf(election: Election, { history, winner, counts }: Outcome): Diagram {
  const { ids, down, crashing, initiators } = election;
  const won = eventsOf(history, 'election.elected').find(({ node, leader }) => node === winner && leader === winner);
  return {
    kind: 'run',
    lanes: ids.map((id) => ({
      id,
      name: `Process ${processNamer(election)(id)}`,
      isDown: down.includes(id),
      crashesUs: crashing.includes(id)
        ? eventsOf(history, 'node.stopped').find(({ node }) => node === id)?.trueUs
        : undefined,
      note: crashing.includes(id) ? 'crashes' : initiators.includes(id) ? 'initiator' : undefined,
    })),
    events: messageEventsOf(history, Object.keys(counts)),
    marks: [
      ...initiators.flatMap((id) => {
        const started = eventsOf(history, 'election.started').find(({ node }) => node === id);
        return started === undefined ? [] : [{ node: id, text: 'starts', fromUs: started.trueUs }];
      }),
      ...(won === undefined ? [] : [{ node: winner, text: 'is coordinator', fromUs: won.trueUs }]),
    ],
  };
}
