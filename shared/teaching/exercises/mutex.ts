/** Mutual exclusion: some processes request the critical section at the same time, and take turns. */

import { type BuiltInLock, kindsOf, lockNames, locks } from '../../algorithms/locks/index.ts';
import type { NodeId, Protocol } from '../../core/protocol.ts';
import { didYouMean, listChoices, matchName } from '../../core/text/names.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import { formatTable } from '../../core/text/table.ts';
import { milliseconds, seconds, sum } from '../../core/time.ts';
import type { EventOf } from '../../runtime/history.ts';
import type { Node } from '../../runtime/node/node.ts';
import { formatMutexSheet } from '../../simulation/scenario/catalog/mutex/sheet.ts';
import type { Run } from '../../simulation/scenario/scenario.ts';
import { baseScenario, deliveriesOf, eventsOf, messageEventsOf, processName, processNode } from './cluster.ts';
import { formatLength, formatTotal, messageName } from './format.ts';
import { mismatch } from './input.ts';
import { describeIds, formatNodes, refuseConsoleId } from './process-input.ts';
import { parseRequests, type Requests } from './request-input.ts';
import type { Answer, Exercise } from './types.ts';

const title = 'Mutual exclusion';
/**
 * A new coordinator, or a voter in Maekawa's algorithm, grants nothing for a while after it starts. The requests come
 * after that period.
 */
const requestsAt = seconds(2);

/**
 * The Lamport clock of a real node cannot be set. There the processes request in the order of the student's timestamps,
 * this far apart, so that their own timestamps have the same order.
 */
const realRequestGapMs = 200;

export const mutex: Exercise = {
  title,
  algorithms: lockNames,
  example: { algorithm: 'lamport', requests: '4,2,5' },
  difference: 'Only the messages of the lock are counted. A process sends no message to itself.',
  assignment: 'ricart-agrawala',
  prepare(input, isRealTime) {
    const { algorithm: typed = 'ricart-agrawala' } = input;
    const algorithm = matchName(typed, lockNames);
    if (algorithm === undefined)
      throw mismatch('algorithm', typed, `${listChoices(lockNames)}${didYouMean(typed, lockNames)}`);
    const requests = parseRequests(algorithm, input);
    const { ids, requesters, timestamps } = requests;
    if (isRealTime) refuseConsoleId('nodes', ids);
    const gapMs = isRealTime && timestamps !== undefined ? realRequestGapMs : 0;
    const holdTime = milliseconds(100 + 2 * gapMs);
    const stampOf = (id: NodeId): number => timestamps?.get(id) ?? 0;
    const inOrder = gapMs === 0 ? requesters : requesters.toSorted((a, b) => stampOf(a) - stampOf(b) || a - b);
    const listed = requesters.map((id) => (timestamps === undefined ? id : `${id} with timestamp ${stampOf(id)}`));
    const when = gapMs === 0 ? 'at the same time' : `${gapMs} ms apart`;
    return {
      input: {
        algorithm,
        ...(input.nodes !== undefined && { nodes: formatNodes(ids) }),
        requests: requesters.map((id) => (timestamps === undefined ? id : `${id}=${stampOf(id)}`)).join(),
      },
      given: [
        ['Algorithm', `${locks[algorithm].title}: ${locks[algorithm].idea}`],
        ['Processes', describeIds(ids)],
        ['Requests', `${listed.join(', ')}, ${when}; each stays inside for ${formatLength(holdTime)}`],
        ['Network', 'a message takes 10 ms'],
      ],
      scenario: {
        ...baseScenario('mutex', title),
        nodes: ids.map(processNode),
        election: { begins: 'when-told' },
        mutex: { algorithm, workload: { think: 'off', shortest: holdTime, longest: holdTime } },
        timeline: inOrder.map((id, i) => ({
          at: sum(requestsAt, milliseconds(i * gapMs)),
          verb: 'enter',
          node: processName(id),
        })),
        // A token may have to visit every process, and to wait a short time at each.
        span: sum(
          requestsAt,
          milliseconds((250 + 2 * gapMs) * requesters.length + 40 * ids.length),
          seconds(isRealTime ? 3 : 0),
        ),
      },
      ...(timestamps !== undefined && {
        adaptProtocol: (protocol) => withTimestamps(protocol, timestamps),
        programError: `your program has its own Lamport clock, so it cannot be given timestamps: use --requests "${requesters.join()}"`,
      }),
      answer: (run) => answerOf(algorithm, requests, run),
    };
  },
};

/** A node reads the student's timestamp from its Lamport clock when it is told to request. */
const withTimestamps = (protocol: Protocol<Node>, timestamps: ReadonlyMap<NodeId, number>): Protocol<Node> => ({
  ...protocol,
  step(state, input, now) {
    const isRequest = input.kind === 'command' && input.command.kind === 'mutex.enter';
    const self = state.role === 'member' ? state.mutex?.contender.member.self : undefined;
    const lamport = isRequest && self !== undefined ? timestamps.get(self) : undefined;
    return protocol.step(state, input, lamport === undefined ? now : { ...now, lamport });
  },
});

interface Turn {
  readonly requested: EventOf<'mutex.requested'>;
  readonly entered: EventOf<'mutex.entered'>;
  readonly exited: EventOf<'mutex.exited'>;
}

/** The completed turns, in the order of entry. */
const turnsIn = ({ history }: Run): readonly Turn[] =>
  eventsOf(history, 'mutex.entered').flatMap((entered) => {
    const own = history.filter(({ node }) => node === entered.node);
    const [[requested], [exited]] = [eventsOf(own, 'mutex.requested'), eventsOf(own, 'mutex.exited')];
    return requested === undefined || exited === undefined ? [] : [{ requested, entered, exited }];
  });

/** What the student's timestamps caused: ties, and the replies that a process sent only when it left. */
function explainTimestamps(
  turns: readonly Turn[],
  timestamps: ReadonlyMap<NodeId, number>,
  run: Run,
): readonly string[] {
  const requests = turns.map(({ requested }) => requested);
  const isAsGiven = requests.every(({ node, timestamp }) => timestamps.get(node) === timestamp);
  const ties = [...Map.groupBy(requests, ({ node }) => timestamps.get(node))].filter(([, { length }]) => length > 1);
  const replies = eventsOf(run.history, 'message.sent').filter(
    ({ message }) => message.kind === 'ricart-agrawala.reply',
  );
  return [
    ...(isAsGiven
      ? []
      : ["A real node's Lamport clock cannot be set, so the processes request in the order of your timestamps."]),
    ...ties.map(
      ([timestamp, tied]) =>
        `Processes ${formatAll(tied.map(({ node }) => node))} have the same timestamp, ${timestamp}, so the lower id goes first.`,
    ),
    ...turns.flatMap(({ exited }) => {
      const deferred = replies.filter(({ node, seq }) => node === exited.node && seq > exited.seq).map(({ to }) => to);
      return deferred.length === 0
        ? []
        : [`Process ${exited.node} defers its REPLY to ${formatAll(deferred)} until it leaves.`];
    }),
  ];
}

const explainLamportTimes = (requesters: readonly NodeId[]): readonly string[] => [
  'Earlier messages, such as heartbeats, have advanced the Lamport clocks before the requests.',
  `To choose the times yourself, write --requests "${requesters.map((id, i) => `${id}=${8 + 4 * i}`).join()}".`,
];

/** The ring's token travels before the requests too, so the order of entry depends on where it is by then. */
function locateToken([turn]: readonly Turn[], [pass]: readonly { node: NodeId; trueUs: number }[]): readonly string[] {
  if (turn === undefined) return [];
  return pass === undefined || turn.entered.trueUs < pass.trueUs
    ? [`When the processes request, process ${turn.entered.node} has the token.`]
    : [`The token is always travelling. After the requests, it first reaches process ${pass.node}.`];
}

function answerOf(algorithm: BuiltInLock, { ids, requesters, timestamps }: Requests, run: Run): Answer | undefined {
  const turns = turnsIn(run);
  if (turns.length < requesters.length) return undefined;
  // The ring's token never stops, so only the passes between the first request and the last entry count.
  const fromUs = Math.min(...turns.map(({ requested }) => requested.trueUs));
  const untilUs =
    algorithm === 'token-ring' ? Math.max(...turns.map(({ entered }) => entered.trueUs)) : Number.POSITIVE_INFINITY;
  const events = messageEventsOf(run.history, kindsOf(algorithm)).filter(
    ({ trueUs }) => trueUs >= fromUs && trueUs <= untilUs,
  );
  const counts = kindsOf(algorithm)
    .map((kind) => [kind, deliveriesOf(events, kind).length] as const)
    .filter(([, count]) => count > 0);
  const order = turns.map(({ entered }) => entered.node);
  const hasTimestamps = locks[algorithm].fairness === 'request-order';
  // The description of a lock assumes the ids 1 to n.
  const cost = locks[algorithm].costInWords(ids.length).replace(`process ${ids.length}`, `process ${ids.at(-1)}`);
  const stamps = turns.map(({ requested }) => `(${requested.timestamp}, ${requested.node})`).join(' < ');
  const total = counts.reduce((all, [, count]) => all + count, 0);
  return {
    summary: [
      `${order.map((id, i) => (i === 0 ? `Process ${id} enters` : id)).join(', then ')}.`,
      `${pluralise(total, 'message is', 'messages are')} delivered.`,
    ],
    lines: formatMutexSheet(run),
    working: [
      `Order of entry: ${order.join(', ')}${hasTimestamps && turns.length > 1 ? `, by (Lamport time, id) of the requests: ${stamps}` : ''}`,
      ...(timestamps === undefined ? [] : explainTimestamps(turns, timestamps, run)),
      ...(timestamps === undefined && hasTimestamps ? explainLamportTimes(requesters) : []),
      ...(algorithm === 'token-ring'
        ? locateToken(
            turns,
            kindsOf(algorithm).flatMap((kind) => deliveriesOf(events, kind)),
          )
        : []),
      `${locks[algorithm].title} with n = ${ids.length} processes: an entry costs ${cost}.`,
      ...formatTable(counts.map(([kind, count]) => [messageName(kind), `${count}`])),
      `Delivered: ${formatTotal(counts.map(([, count]) => count))} for ${pluralise(turns.length, 'entry', 'entries')}`,
    ],
    result: {
      order,
      messages: Object.fromEntries(counts),
      total,
    },
    diagram: {
      lanes: ids.map((id) => ({
        id,
        name: `Process ${id}`,
        note: locks[algorithm].basis === 'coordinator' && id === ids.at(-1) ? 'coordinator' : undefined,
      })),
      events,
      marks: turns.flatMap(({ requested, entered, exited }) => [
        {
          node: entered.node,
          text: hasTimestamps ? `requests (${requested.timestamp}, ${requested.node})` : 'requests',
          fromUs: requested.trueUs,
        },
        { node: entered.node, text: 'inside', fromUs: entered.trueUs, untilUs: exited.trueUs },
      ]),
    },
  };
}
