/**
 * What the two election exercises share: some processes have crashed, and one or more of the others start an election.
 */

import type { NodeId } from '../../core/protocol.ts';
import { matchName } from '../../core/text/names.ts';
import { pluralise } from '../../core/text/plural.ts';
import { type Duration, microseconds, milliseconds, seconds, sum } from '../../core/time.ts';
import { constantDelay } from '../../runtime/faults/delay.ts';
import { finalLeaders } from '../../simulation/scenario/final-leaders.ts';
import type { Run, Scenario } from '../../simulation/scenario/scenario.ts';
import {
  baseScenario,
  deliveriesOf,
  eventsOf,
  linkDelay,
  messageEventsOf,
  processName,
  processNode,
} from './cluster.ts';
import { formatLength, formatTotal, messageName } from './format.ts';
import { InputError } from './input.ts';
import { parseIds, requireKnown } from './process-input.ts';
import type { Answer, Diagram, Input, Task } from './types.ts';

export interface Election {
  readonly algorithm: 'bully' | 'ring' | 'chang-roberts';
  /** In the order of the ring, or ascending. */
  readonly ids: readonly NodeId[];
  readonly down: readonly NodeId[];
  /** They start at the same time. */
  readonly initiators: readonly NodeId[];
  /** The time that each message takes. */
  readonly delay: Duration;
}

const labSheetInitiator = 5;
/** Real nodes get their commands one after another. Slow links let all initiators start before a message arrives. */
const slowLinkDelay = milliseconds(250);

/**
 * By default the highest process has crashed, except in Chang and Roberts' algorithm, which assumes that none has.
 * Process 5 starts the election. If process 5 is not running, the lowest running process starts it.
 */
export function parseElection(
  algorithm: Election['algorithm'],
  ids: readonly NodeId[],
  input: Input,
  isRealTime: boolean,
): Election {
  const { down: downText = algorithm === 'chang-roberts' ? 'none' : `${Math.max(...ids)}` } = input;
  const source = algorithm === 'bully' || (input.nodes !== undefined && input.order === undefined) ? 'nodes' : 'order';
  const parseKnown = (flag: 'down' | 'initiator', text: string): readonly NodeId[] =>
    requireKnown(flag, parseIds(flag, text), ids, source).toSorted((a, b) => a - b);
  const down = matchName(downText, ['none']) === undefined ? parseKnown('down', downText) : [];
  const running = ids.filter((id) => !down.includes(id));
  if (running.length === 0)
    throw new InputError('down', 'every process is down, but an election needs one that is running');
  const { initiator = `${running.find((id) => id === labSheetInitiator) ?? Math.min(...running)}` } = input;
  const initiators = parseKnown('initiator', matchName(initiator, ['all']) === undefined ? initiator : running.join());
  const crashed = initiators.find((id) => down.includes(id));
  if (crashed !== undefined) {
    const byDefault = input.down === undefined ? ', or --down none (by default the highest process is down)' : '';
    throw new InputError(
      'initiator',
      `process ${crashed} is down, so it cannot start an election: use one of ${running.join(', ')}${byDefault}`,
    );
  }
  return { algorithm, ids, down, initiators, delay: isRealTime && initiators.length > 1 ? slowLinkDelay : linkDelay };
}

export const electionInput = ({ down, initiators }: Election): Input => ({
  down: down.join() || 'none',
  initiator: initiators.join(),
});

export const describeElection = ({ down, initiators, delay }: Election): Task['given'] => [
  ['Crashed', down.join(', ') || 'none'],
  initiators.length === 1
    ? ['Initiator', initiators.join()]
    : ['Initiators', `${initiators.join(', ')}, at the same time`],
  ['Network', `a message takes ${formatLength(delay)}`],
];

export function electionScenario(
  { algorithm, ids, down, initiators, delay }: Election,
  title: string,
  isRealTime: boolean,
): Scenario {
  // The election must not start before the killed processes or containers have really ended.
  const start = isRealTime ? seconds(2 + down.length / 2) : milliseconds(150);
  const hops = algorithm === 'bully' ? 15 : (algorithm === 'ring' ? 2 : 3) * ids.length;
  return {
    ...baseScenario(algorithm, title),
    nodes: ids.toSorted((a, b) => a - b).map(processNode),
    election: { algorithm, begins: 'when-told', ...(algorithm !== 'bully' && { ring: ids }) },
    delay: constantDelay(delay),
    timeline: [
      ...down.map((id) => ({ at: milliseconds(100), verb: 'kill', node: processName(id) }) as const),
      ...initiators.map((id) => ({ at: start, verb: 'elect', node: processName(id) }) as const),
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
    messageName(message.kind),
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

export const summaryOf = ({ winner, total }: Outcome): Answer['summary'] => [
  `Process ${winner} wins.`,
  `${pluralise(total, 'message is', 'messages are')} delivered.`,
];

export const resultOf = ({ winner, counts, total }: Outcome): Answer['result'] => ({ winner, messages: counts, total });

export function diagramOf({ ids, down, initiators }: Election, { history, winner, counts }: Outcome): Diagram {
  const won = eventsOf(history, 'election.elected').find(({ node, leader }) => node === winner && leader === winner);
  return {
    lanes: ids.map((id) => ({
      id,
      name: `Process ${id}`,
      isDown: down.includes(id),
      note: initiators.includes(id) ? 'initiator' : undefined,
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
