/** Mutual exclusion: some processes request the critical section at the same time, and take turns. */

import { type BuiltInLock, kindsOf, lockNames, locks } from '../../algorithms/locks/index.ts';
import { quorumsOf } from '../../algorithms/locks/maekawa/quorums.ts';
import { pathBetween, type TreeShape } from '../../algorithms/locks/raymond/trees.ts';
import { messageNameOf } from '../../core/message-names.ts';
import type { NodeId, Protocol } from '../../core/protocol.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import { milliseconds, seconds, sum } from '../../core/time.ts';
import type { EventOf } from '../../runtime/history.ts';
import type { Node } from '../../runtime/node/node.ts';
import { formatMutexSheet } from '../../scenarios/catalog/mutex/sheet.ts';
import type { Run, Scenario } from '../../scenarios/scenario.ts';
import { baseScenario, deliveriesOf, eventsOf, messageEventsOf, processName, processNode } from './cluster.ts';
import { formatLength, formatTotal, toTable, toWorking } from './format.ts';
import { describeIds, idToJson, type Namer, processNamer } from './processes.ts';
import { readQuestion } from './reader/index.ts';
import { type MutexQuestion, readMutex } from './reader/mutex.ts';
import { restateMutex } from './sentences/readings.ts';
import type { RemarkDetail } from './sentences/remarks.ts';
import { withSlowFirstPass, withTokenAtLowest } from './token-start.ts';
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

/** The time inside, and the time until the next process enters. Only Raymond's token needs many hops for that. */
const turnMs = (algorithm: BuiltInLock): number => (algorithm === 'raymond' ? 250 : 130);

export const mutex: Exercise = {
  name: 'mutex',
  title,
  algorithms: lockNames,
  example: { algorithm: 'lamport', requests: '4,2,5' },
  difference: 'Only the messages of the lock are counted. A process sends no message to itself.',
  assignment: 'ricart-agrawala',
  prepare(typed, isRealTime) {
    const { question, input, remarks } = readQuestion(readMutex, typed, isRealTime);
    const { algorithm, ids, ring, requesters, timestamps } = question;
    const nameOf = processNamer(question);
    const gapMs = isRealTime && timestamps !== undefined ? realRequestGapMs : 0;
    const holdTime = milliseconds(100 + 2 * gapMs);
    const stampOf = (id: NodeId): number => timestamps?.get(id) ?? 0;
    const inOrder = gapMs === 0 ? requesters : requesters.toSorted((a, b) => stampOf(a) - stampOf(b) || a - b);
    const listed = requesters.map((id) =>
      timestamps === undefined ? nameOf(id) : `${nameOf(id)} with timestamp ${stampOf(id)}`,
    );
    // A token may have to visit every process, and to wait a short time at each.
    const realSpan = milliseconds((250 + 2 * gapMs) * requesters.length + 40 * ids.length + 3_000);
    // The heartbeats of many processes are most of the simulator's work, so the run ends soon after the last turn.
    const simulatedSpan = milliseconds(
      100 +
        turnMs(algorithm) * requesters.length +
        (algorithm === 'token-ring' || question.isLine ? 40 * ids.length : 200),
    );
    const when = gapMs === 0 ? 'at the same time' : `${gapMs} ms apart`;
    const scenario: Scenario = {
      ...baseScenario('mutex', title),
      nodes: ids.map((id) => ({ ...processNode(id), name: processName(processOf(question, id)) })),
      election: { begins: 'manual' },
      mutex: {
        algorithm,
        tree: treeOf(question),
        workload: { think: 'off', shortest: holdTime, longest: holdTime },
      },
      timeline: inOrder.map((id, i) => ({
        at: sum(requestsAt, milliseconds(i * gapMs)),
        verb: 'enter',
        node: processName(id),
      })),
      span: sum(requestsAt, isRealTime ? realSpan : simulatedSpan),
    };
    const isRing = algorithm === 'token-ring';
    return {
      input,
      remarks: [...remarks, ...listAssumptions(question).map((each) => ({ flag: 'algorithm' as const, ...each }))],
      readings: restateMutex(question),
      given: [
        ['Algorithm', `${locks[algorithm].title}: ${locks[algorithm].idea}`],
        ['Processes', describeIds(question)],
        ['Requests', `${listed.join(', ')}, ${when}; each stays inside for ${formatLength(holdTime)}`],
        ['Network', 'a message takes 10 ms'],
      ],
      scenario: isRing && isRealTime ? withSlowFirstPass(scenario, requestsAt) : scenario,
      ...(isRing && { adaptProtocol: (protocol) => withTokenAtLowest(protocol, requestsAt) }),
      ...(`${ring}` !== `${ids}` && { programError: { flag: 'nodes', kind: 'program-ring', source: 'nodes', ids } }),
      ...(question.areLetters && { programError: { flag: 'requests', kind: 'program-letters' } }),
      ...(timestamps !== undefined && {
        adaptProtocol: (protocol) => withTimestamps(protocol, timestamps),
        programError: { flag: 'requests', kind: 'program-timestamps', names: requesters.map(nameOf) },
      }),
      answer: (run) => answerOf(question, run),
    };
  },
};

/**
 * The process that a node stands for. The lock passes the token in the order of the nodes' ids, so the nodes stand for the
 * processes in the order of the student's ring.
 */
const processOf = ({ ids, ring }: MutexQuestion, node: number): NodeId => ring[ids.indexOf(node as NodeId)] as NodeId;

const treeOf = ({ isLine }: MutexQuestion): TreeShape => (isLine ? 'line' : 'binary');
const gridWidthOf = (ids: readonly NodeId[]): number => Math.ceil(Math.sqrt(ids.length));

/** What decides the answer, although no field gives it. The highest process is the first leader. */
function listAssumptions(question: MutexQuestion): readonly RemarkDetail[] {
  const { algorithm, ids, isLine } = question;
  const nameOf = processNamer(question);
  const name = nameOf(Math.max(...ids));
  switch (algorithm) {
    case 'token-ring':
      return [{ kind: 'token-ring', names: question.ring.map(nameOf), isAscending: `${question.ring}` === `${ids}` }];
    case 'suzuki-kasami':
      return [{ kind: 'token', name }];
    case 'raymond': {
      const edges = ids.slice(1).map((id) =>
        pathBetween(treeOf(question), ids, ids[0] ?? id, id)
          .slice(-2)
          .map(nameOf),
      );
      return [
        { kind: 'tree', isLine, edges },
        { kind: 'token', name },
      ];
    }
    case 'maekawa':
      return [{ kind: 'grid', width: gridWidthOf(ids) }];
    case 'roucairol-carvalho':
      return [{ kind: 'permissions' }];
    default:
      return locks[algorithm].basis === 'coordinator' ? [{ kind: 'coordinator', name }] : [];
  }
}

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
    const [requested] = eventsOf(own, 'mutex.requested');
    const [exited] = eventsOf(own, 'mutex.exited');
    return requested === undefined || exited === undefined ? [] : [{ requested, entered, exited }];
  });

/** What the student's timestamps caused: ties, and the replies that a process sent only when it left. */
function explainTimestamps(
  turns: readonly Turn[],
  timestamps: ReadonlyMap<NodeId, number>,
  run: Run,
  nameOf: Namer,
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
        `Processes ${formatAll(tied.map(({ node }) => nameOf(node)))} have the same timestamp, ${timestamp}, so the lower id goes first.`,
    ),
    ...turns.flatMap(({ exited }) => {
      const deferred = replies.filter(({ node, seq }) => node === exited.node && seq > exited.seq).map(({ to }) => to);
      return deferred.length === 0
        ? []
        : [`Process ${nameOf(exited.node)} defers its REPLY to ${formatAll(deferred.map(nameOf))} until it leaves.`];
    }),
  ];
}

/** Maekawa's grid, and the quorum of each requester in it. Other locks have neither. */
function explainQuorums({ algorithm, ids, requesters }: MutexQuestion, nameOf: Namer) {
  if (algorithm !== 'maekawa') return { grid: [], quorums: [] };
  const all = quorumsOf('grid', ids);
  const width = gridWidthOf(ids);
  const rows = ids.flatMap((_, i) => (i % width === 0 ? [ids.slice(i, i + width).map(nameOf)] : []));
  return {
    grid: ["A process's quorum is its row and its column of this grid:", ...toTable(rows, 1, '  ')],
    quorums: requesters.map((id) => {
      const quorum = all[ids.indexOf(id)] ?? [];
      return `The quorum of process ${nameOf(id)} has k = ${quorum.length} members: ${formatAll(quorum.map(nameOf))}.`;
    }),
  };
}

type Pass = EventOf<'message.received'>;

/** Where the run had the token at the time of the requests. On a busy machine, real nodes may miss the lowest process. */
function locateToken(
  [turn]: readonly Turn[],
  [pass]: readonly Pass[],
  early: Pass | undefined,
  nameOf: Namer,
): readonly string[] {
  if (turn === undefined) return [];
  if (early !== undefined)
    return [
      `When the processes request, the token is on its way to process ${nameOf(early.node)}. That pass is not counted.`,
    ];
  const holder = pass === undefined || turn.entered.trueUs < pass.trueUs ? turn.entered.node : pass.from;
  return [`When the processes request, process ${nameOf(holder)} has the token.`];
}

function answerOf(question: MutexQuestion, run: Run): Answer | undefined {
  const { algorithm, ids, requesters, timestamps } = question;
  const nameOf: Namer = (node) => processNamer(question)(processOf(question, node));
  const turns = turnsIn(run);
  if (turns.length < requesters.length) return undefined;
  // The ring's token never stops, so only the passes between the first request and the last entry count.
  const fromUs = Math.min(...turns.map(({ requested }) => requested.trueUs));
  const untilUs =
    algorithm === 'token-ring' ? Math.max(...turns.map(({ entered }) => entered.trueUs)) : Number.POSITIVE_INFINITY;
  const early = deliveriesOf(run.history, 'token-ring.token').find(
    ({ trueUs, delayUs }) => trueUs - delayUs < fromUs && trueUs >= fromUs,
  );
  const events = messageEventsOf(run.history, kindsOf(algorithm)).filter(
    (event) => event.trueUs >= fromUs && event.trueUs <= untilUs && event !== early,
  );
  const counts = kindsOf(algorithm)
    .map((kind) => [kind, deliveriesOf(events, kind).length] as const)
    .filter(([, count]) => count > 0);
  const order = turns.map(({ entered }) => entered.node);
  const hasTimestamps = locks[algorithm].fairness === 'request-order';
  // The description of a lock assumes the ids 1 to n.
  const cost = locks[algorithm]
    .costInWords(ids.length)
    .replace(`process ${ids.length}`, `process ${nameOf(Math.max(...ids))}`);
  const stamps = turns.map(({ requested }) => `(${requested.timestamp}, ${nameOf(requested.node)})`).join(' < ');
  const total = counts.reduce((all, [, count]) => all + count, 0);
  const token =
    algorithm === 'token-ring' ? locateToken(turns, deliveriesOf(events, 'token-ring.token'), early, nameOf) : [];
  const { grid, quorums } = explainQuorums(question, nameOf);
  return {
    summary: [
      `${order
        .map(nameOf)
        .map((name, i) => (i === 0 ? `Process ${name} enters` : name))
        .join(', then ')}.`,
      `${pluralise(total, 'message is', 'messages are')} delivered.`,
      ...quorums,
      ...token,
    ],
    lines: formatMutexSheet(run, nameOf),
    ...toWorking([
      `Order of entry: ${order.map(nameOf).join(', ')}${hasTimestamps && turns.length > 1 ? `, by (Lamport time, id) of the requests: ${stamps}` : ''}`,
      ...(timestamps === undefined ? [] : explainTimestamps(turns, timestamps, run, nameOf)),
      ...grid,
      ...quorums,
      ...token,
      `${locks[algorithm].title} with n = ${ids.length} processes: an entry costs ${cost}.`,
      ...toTable(counts.map(([kind, count]) => [messageNameOf(kind), `${count}`])),
      `Delivered: ${formatTotal(counts.map(([, count]) => count))} for ${pluralise(turns.length, 'entry', 'entries')}`,
    ]),
    result: {
      order: order.map((id) => idToJson(question, processOf(question, id))),
      messages: Object.fromEntries(counts),
      total,
    },
    diagram: {
      kind: 'run',
      lanes: ids.map((id) => ({
        id,
        name: `Process ${nameOf(id)}`,
        note: locks[algorithm].basis === 'coordinator' && id === ids.at(-1) ? 'coordinator' : undefined,
      })),
      events,
      marks: turns.flatMap(({ requested, entered, exited }) => [
        {
          node: entered.node,
          text: hasTimestamps ? `requests (${requested.timestamp}, ${nameOf(requested.node)})` : 'requests',
          fromUs: requested.trueUs,
        },
        { node: entered.node, text: 'inside', fromUs: entered.trueUs, untilUs: exited.trueUs },
      ]),
    },
  };
}
