/**
 * Turns the steps of an election into a textbook diagram. It knows no algorithm, so it works for a
 * user's program too.
 */

import { messageNameOf } from '../../../core/message-names.ts';
import type { NameOf } from '../../../core/text/names.ts';
import { sameStepUs } from '../../../diagrams/in-order.ts';
import type { Arrow, Bar, Lane, Mark, StepDiagram } from '../../../diagrams/types.ts';
import type { Election, ElectionStart, Period, RecordedMessage } from '../../facts/episodes.ts';
import { arrivalOf } from '../../journal/messages.ts';
import { isCutOff } from '../../journal/sides.ts';
import { findAlgorithm, purposeOf } from '../../sentences/algorithms.ts';
import type { Fact } from '../../sentences/facts.ts';
import type { NodeStep } from '../../sentences/node-steps.ts';
import { arrowOf, labelled } from '../arrows.ts';
import { absenceBarOf, absenceMarksOf, periodBarOf, splitLanes } from '../periods.ts';

/** A shorter pause is not marked as a wait. */
const minWaitUs = 20_000;
const maxNameLength = 14;
const maxNamedLists = 5;
/** In a larger ring, a list that is still growing shows only its newest id. */
const maxWholeLists = 7;
/** With more messages, the arrows of an election hide each other. */
const maxArrows = 50;

function labelOf(kind: string): string {
  const name = messageNameOf(kind);
  return name.length > maxNameLength ? `${name.slice(0, maxNameLength - 1)}…` : name;
}

/**
 * Leaves out what happens after `atUs`. A simulated run is computed in advance, so its whole election is known from the
 * start.
 */
export const electionUpTo = (election: Election, atUs: number): Election =>
  atUs >= election.toUs
    ? election
    : {
        ...election,
        starts: election.starts.filter((start) => start.atUs <= atUs),
        results: election.results.filter((result) => result.atUs <= atUs),
        late: election.late.filter((arrival) => arrival.atUs <= atUs),
        messages: election.messages.filter(({ sentUs }) => sentUs <= atUs),
      };

/** When each winner won. A leader that only confirmed its term has no such instant. */
export const winsOf = ({ winners, results }: Election): Election['results'] =>
  winners.flatMap((winner) => {
    // In a ring, each initiator's announcement names the winner again.
    const own = results.filter(({ node }) => node === winner);
    const last = own.findLastIndex(({ leader }) => leader === winner);
    const first = own.findLastIndex(({ leader }, i) => i < last && leader !== winner) + 1;
    return last === -1 ? [] : own.slice(first, first + 1);
  });

/** The other members that still led when it was decided. */
export const rivalsOf = ({ leaders, winners }: Election): readonly Period[] =>
  leaders.filter(({ node, toUs }) => toUs === null && !winners.includes(node));

export const isRunning = (election: Election, atUs: number): boolean =>
  atUs < election.toUs || (winsOf(election).length === 0 && !election.isOver);

/** Whether a message arrived at the node, or turned out to be undeliverable, in its step at `atUs`. */
const reactsToMessage = (messages: readonly RecordedMessage[], node: number, atUs: number): boolean =>
  messages.some(
    ({ from, to, sentUs, delayUs, outcome }) =>
      (outcome === 'received' ? to : outcome === 'unanswered' ? from : undefined) === node &&
      Math.abs(atUs - sentUs - delayUs) < sameStepUs,
  );

/** Whether this is the election with which the cluster started. */
export function isStartUp({ absences, starts: [first] }: Election): boolean {
  const hasStarted = absences.filter(({ state, toUs }) => state === 'starting' && toUs !== null);
  const reason = first?.reason.kind;
  return (
    hasStarted.length > 1 &&
    !absences.some(({ state }) => state === 'down') &&
    (reason === 'no-leader' || reason === 'lower-leader')
  );
}

function causeOf({ reason, suspicion }: ElectionStart): NodeStep {
  if (suspicion !== undefined) return { kind: suspicion.why === 'missed' ? 'misses-heartbeat' : 'cannot-connect' };
  if (reason.kind === 'lower-leader') return { kind: 'has-higher-id', peer: reason.peer };
  return { kind: reason.kind === 'no-leader' ? 'has-no-leader' : 'starts-election' };
}

/** Marks each send or win that has no recorded cause, with the time since the node's last request or its start. */
function waitsOf({ messages, results, starts, algorithm }: Election, causes: readonly Mark[]): readonly Mark[] {
  const actions = [
    ...messages.map(({ from, sentUs }) => ({ node: from, atUs: sentUs })),
    ...results.filter(({ node, leader }) => node === leader),
  ].toSorted((a, b) => a.atUs - b.atUs);
  const reply = Object.entries(findAlgorithm(algorithm)?.purposes ?? {}).find(
    ([, purpose]) => purpose === 'reply',
  )?.[0];
  function waitOf(node: number, sinceUs: number, atUs: number, request: RecordedMessage | undefined): NodeStep {
    const us = atUs - sinceUs;
    if (request === undefined) return { kind: 'waits', us };
    const replies = messages.filter(
      (one) => one.kind === reply && one.to === node && one.outcome === 'received' && sinceUs < arrivalOf(one),
    );
    const wait = { us, request: labelOf(request.kind) };
    if (reply === undefined || replies.some((one) => arrivalOf(one) <= atUs)) return { kind: 'waits', ...wait };
    const isLate = replies.some(({ sentUs }) => sentUs < atUs);
    return { kind: isLate ? 'gets-late-reply' : 'gets-no-reply', ...wait, reply: labelOf(reply) };
  }
  return actions.flatMap(({ node, atUs }, i): readonly Mark[] => {
    const isRepeat = actions.some((other, j) => j < i && other.node === node && atUs - other.atUs < sameStepUs);
    const hasCause = causes.some((mark) => mark.node === node && Math.abs(atUs - mark.atUs) < sameStepUs);
    if (isRepeat || hasCause || reactsToMessage(messages, node, atUs)) return [];
    const sent = messages.filter(({ from, sentUs }) => from === node && sentUs < atUs - sameStepUs);
    // The purposes of a program's messages are unknown.
    const request = sent.findLast(({ kind }) => algorithm === 'program' || purposeOf(kind) === 'request');
    if (request === undefined && sent.length > 0) return [];
    const start = starts.findLast((one) => one.node === node && one.atUs <= atUs);
    const sinceUs = request?.sentUs ?? start?.suspicion?.atUs ?? start?.atUs ?? atUs;
    if (atUs - sinceUs < minWaitUs) return [];
    // The mark stands at the end of the wait, which may have begun many steps earlier.
    return [{ node, atUs, kind: 'wait', ...labelled(waitOf(node, sinceUs, atUs, request)) }];
  });
}

/** The diagram has the messages in `shown`, and the causes of these. */
export function electionDiagramOf(
  election: Election,
  lanes: readonly Lane[],
  nameOf: NameOf,
  shown = election.messages,
  hasShortLabels = lanes.length > maxNamedLists,
): StepDiagram {
  const { messages, starts, absences, partition } = election;
  const late = election.late.map(
    (arrival): Mark => ({ ...arrival, kind: 'step', ...labelled({ kind: 'gets-late-message' }) }),
  );
  const causes = starts
    .filter(({ node, atUs }) => !reactsToMessage(messages, node, atUs))
    .filter(({ node, atUs }) => !late.some((mark) => mark.node === node && mark.atUs === atUs))
    .map(
      (start): Mark => ({
        node: start.node,
        atUs: start.suspicion?.atUs ?? start.atUs,
        kind: 'step',
        ...labelled(causeOf(start), nameOf),
      }),
    );
  const hasOneList = shown.every(({ list }) => list?.[0] === shown[0]?.list?.[0]);
  const longest = Math.max(0, ...shown.map(({ list }) => list?.length ?? 0));
  const formatList = (ids: readonly number[]): string =>
    lanes.length > maxWholeLists && ids.length > 2 && ids.length < longest ? `[…,${ids.at(-1)}]` : `[${ids.join()}]`;
  const arrows = shown.map((message): Arrow => {
    const { kind, list } = message;
    const ids = hasOneList && purposeOf(kind) === 'request' ? list : undefined;
    // A large ring, or large type, leaves space for the name only beside the first list.
    const isShort = ids !== undefined && ids.length > 1 && hasShortLabels;
    const label = isShort ? formatList(ids) : `${labelOf(kind)}${ids ? ` [${ids.join(', ')}]` : ''}`;
    return arrowOf(message, absences, label);
  });
  const bars: readonly Bar[] = [
    ...absences.map(absenceBarOf),
    ...rivalsOf(election).map((rival) => periodBarOf(rival, 'leads', 'still leads')),
    ...winsOf(election).map(
      ({ node, atUs }): Bar => ({
        node,
        kind: 'leads',
        fromUs: atUs,
        text: `${nameOf(node)} wins`,
        isTextAtStart: true,
      }),
    ),
  ];
  const isOmitted = ({ node, atUs }: Mark): boolean => {
    const next = messages.find(({ from, sentUs }) => from === node && sentUs >= atUs);
    const isOfThatStep = ({ from, sentUs }: RecordedMessage): boolean =>
      from === node && Math.abs(sentUs - Number(next?.sentUs)) < sameStepUs;
    return next !== undefined && !shown.some(isOfThatStep);
  };
  const marks = [...causes, ...late, ...waitsOf(election, [...causes, ...late])].filter((mark) => !isOmitted(mark));
  // The line of a partition has no ends, so no arrow may cross it before it began or after it ended.
  const isSplit =
    partition && arrows.every(({ from, to, reason }) => reason === 'cut' || !isCutOff(partition.cuts, from, to));
  return {
    lanes: isSplit ? splitLanes(lanes, partition.cuts) : lanes,
    arrows,
    marks: [...absenceMarksOf(absences), ...marks],
    bars,
  };
}

/** The messages to draw, and what is said if those are not all. */
export interface Selection {
  readonly messages: readonly RecordedMessage[];
  readonly omission: readonly Fact[];
}

/**
 * Chooses the messages that a reader can follow: of a ring election the two laps of one initiator, and of another large
 * election the messages of its winner. `fits` says whether a diagram of some messages needs no scrolling.
 */
export function selectMessages(election: Election, fits: (messages: readonly RecordedMessage[]) => boolean): Selection {
  const { messages, messageCount, algorithm, winners } = election;
  const initiators = new Set(messages.flatMap(({ list }) => list?.[0] ?? []));
  const announcements = messages.filter(({ kind }) => purposeOf(kind) === 'announcement');
  // A node that comes back during the election can overturn the first result.
  const decisive = announcements.find(({ list = [] }) => winners.includes(Math.max(...list)));
  const initiator = (decisive ?? announcements[0] ?? messages[0])?.list?.[0];
  if (initiator !== undefined && initiators.size > 1)
    return {
      messages: messages.filter(({ list }) => list?.[0] === initiator),
      omission: [{ kind: 'one-list-shown', lists: initiators.size, initiator }],
    };
  const entry = findAlgorithm(algorithm);
  // A forwarded message makes no sense without its other hops, and a user's program may forward too.
  const canSelect = entry !== undefined && entry.topology !== 'ring' && winners.length > 0;
  if (canSelect && (messages.length > maxArrows || !fits(messages)))
    return {
      messages: messages.filter(({ from, to }) => winners.includes(from) || winners.includes(to)),
      omission: [{ kind: 'winners-shown', winners }],
    };
  return {
    messages,
    omission: messages.length < messageCount ? [{ kind: 'first-shown', count: messages.length }] : [],
  };
}
