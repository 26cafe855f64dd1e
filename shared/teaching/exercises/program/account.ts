/**
 * Describes the run of a student's program: what it printed, its steps, its diagram and its result. No part of it comes
 * from Lockstep's own algorithm.
 */

import type { NodeId } from '../../../core/protocol.ts';
import { formatElapsed } from '../../../core/text/duration.ts';
import { pluralise } from '../../../core/text/plural.ts';
import { printable, printableLines } from '../../../core/text/printable.ts';
import { formatTable } from '../../../core/text/table.ts';
import { none } from '../../../core/time.ts';
import type { HistoryEvent } from '../../../runtime/history.ts';
import type { ProgramError } from '../../../runtime/program/process.ts';
import type { ProgramAction } from '../../../runtime/program/protocol.ts';
import type { ProgramRun, ProgramStep } from '../../../simulation/simulator/run-program.ts';
import { sendsOf } from '../../assignments/checks/check.ts';
import { endSentence } from '../../assignments/failure.ts';
import { describeMessage, shorten } from '../../assignments/trace.ts';
import { formatLength, formatSigned } from '../format.ts';
import { processNamer } from '../processes.ts';
import type { OutputRemark } from '../record.ts';
import type { Diagram, Mark, Message } from '../types.ts';
import { type ProgramSetting, remarkOnOldClock } from './old-clock.ts';
import { judgeSteps, type Outcome } from './outcome.ts';
import type { ProgramTask } from './types.ts';

export interface Account extends Pick<Outcome, 'isCorrect' | 'result'> {
  /** The lines that the program printed, each after the name of its node. */
  readonly printed: readonly string[];
  /** The same for a reader. A clock runs on, so in a clock exercise each line begins with the time since the start. */
  readonly output: readonly string[];
  readonly outputRemark: OutputRemark | undefined;
  /** The program elects the right leader, but on another ring than that of the question. */
  readonly hasOtherRing: boolean;
  /** A table of the steps in which the program did something. */
  readonly steps: readonly string[];
  /** Says which part of the run `printed`, `steps` and `diagram` show. */
  readonly extent: string;
  /** `undefined` if the program sent no message and has no result to mark. */
  readonly diagram: Diagram | undefined;
  /** The number of messages, the result, and whether it is correct. */
  readonly summary: readonly string[];
}

/** This limit and the next two keep a report printable if the program never stops sending or printing. */
const maxSteps = 300;
const maxPrintedLines = 300;
const maxActionLength = 80;

const sends = ({ actions }: ProgramStep): boolean => actions.some(({ type }) => type === 'send');

/**
 * The steps from the start of the exercise until the result. The last messages of an election or a round of clock
 * synchronisation may follow the result. They count until a timer starts the next round, or a ping.
 */
function selectSteps(task: ProgramTask, { steps }: ProgramRun, reachedAt: number | undefined): readonly ProgramStep[] {
  const begun = steps.filter(({ at }) => at >= task.from);
  if (reachedAt === undefined) return begun;
  const end = begun.findIndex(
    (step) => step.at > reachedAt && sends(step) && (task.workload === 'mutex' || step.input.type === 'timer'),
  );
  return end < 0 ? begun : begun.slice(0, end);
}

/** A program that slews its clock adjusts it hundreds of times. Only a node's first such step is kept. */
function withoutSlewing(steps: readonly ProgramStep[]): readonly ProgramStep[] {
  const isSlewing = (step: ProgramStep): boolean =>
    step.input.type === 'timer' &&
    step.actions.some(({ type }) => type === 'adjust') &&
    !step.actions.some(({ type }) => type === 'send' || type === 'log');
  const first = new Map(
    steps
      .filter(isSlewing)
      .toReversed()
      .map((step) => [step.node, step]),
  );
  return steps.filter((step) => !isSlewing(step) || first.get(step.node) === step);
}

/** A program may pass its check and still fail here, because it relies on the ids that assignments use. */
const remarksOnIds = ({ scenario: { nodes } }: ProgramTask): readonly string[] =>
  nodes.every(({ id }) => id >= 1 && id <= nodes.length)
    ? []
    : ['The ids here are not 1 to n, as they are in a check. A program must take them from its list of nodes.'];

const remarksOnRunningClocks = ({ assignment }: ProgramTask, { reachedAt }: Outcome): readonly string[] =>
  assignment === 'berkeley' && reachedAt !== undefined
    ? [
        `The clocks run on during the ${formatElapsed(reachedAt)} until the program has adjusted them, so its times are up to that much later than in the worked answer.`,
      ]
    : [];

const ringNames = { python: 'self.ring', javascript: 'this.ring' } as const;

/** Every ring of a check is in the order of the ids, so a program that passes may ignore the order of the question. */
function remarkOnRing(
  { assignment, election }: ProgramTask,
  steps: readonly ProgramStep[],
  { language }: ProgramSetting,
): OutputRemark | undefined {
  if (assignment !== 'ring' || election === undefined) return undefined;
  const ring = election.ids.filter((id) => !election.down.includes(id));
  const links = ring.map((from, i) => ({ from, to: ring[(i + 1) % ring.length] ?? from }));
  const sent = sendsOf(steps);
  const unused = links.find((link) => !sent.some(({ from, to }) => from === link.from && to === link.to));
  const isAscending = links.filter(({ from, to }) => from > to).length <= 1;
  if (isAscending || unused === undefined) return undefined;
  const nameOf = processNamer(election);
  const list = language === undefined ? 'the field ring of init' : ringNames[language];
  return {
    fact: `The program does not follow this ring: process ${nameOf(unused.from)} sent nothing to process ${nameOf(unused.to)}.`,
    advice: `Take each successor from ${list}, which lists the ids in the order of the ring.`,
  };
}

export function describeRun(given: ProgramTask, played: ProgramRun, setting: ProgramSetting = {}): Account {
  const { error, run, endedAt } = played;
  // A program that fails before the exercise begins is shown from its start.
  const task = endedAt < given.from ? { ...given, from: none } : given;
  const outcome = error === undefined ? judgeSteps(task, played.steps) : describeError(task, error);
  const selected = selectSteps(task, played, outcome.reachedAt);
  const all = withoutSlewing(selected);
  const active = all.filter(({ actions }) => actions.some(isShown));
  const shown = active.slice(0, maxSteps);
  const lastUs = (shown.length < active.length ? shown : all).at(-1)?.at ?? task.from;
  const names = new Map<number, string>(task.lanes.map(({ id, name }) => [id, name]));
  const skipsElection = task.workload === 'election' && task.from > 0;
  const earlier = skipsElection ? [] : played.steps.filter(({ at }) => at < task.from);
  const { counts, total, sentence } = countMessages(task, all);
  const ringRemark = outcome.isCorrect ? remarkOnRing(task, all, setting) : undefined;
  const diagram: Diagram = {
    kind: 'run',
    lanes: task.from === given.from ? task.lanes : task.lanes.map(({ id, name }) => ({ id, name })),
    events: eventsOf(run.history, task.from, shown.findLast(sends)?.at ?? -1, lastUs),
    marks: marksOf(all.filter(({ at }) => at <= lastUs)),
    prefersGroups: task.assignment === 'bully',
  };
  return {
    isCorrect: outcome.isCorrect,
    result: { ...outcome.result, messages: counts, total },
    printed: printedLinesOf([...earlier, ...all], names),
    output: printedLinesOf([...earlier, ...all], names, task.workload === 'clock'),
    outputRemark: ringRemark ?? remarkOnOldClock(all, names, setting),
    hasOtherRing: ringRemark !== undefined,
    steps: formatSteps(task, shown, names),
    extent: [
      task.from < given.from && 'The program failed before the exercise began, so these steps are from its start.',
      skipsElection && 'The election that the program holds when it starts is left out.',
      task.workload === 'clock' && outcome.reachedAt !== undefined && 'Only the first round is shown.',
      all.length < selected.length && 'Of the adjustments that a timer repeats, only the first is shown.',
      shown.length < active.length && `Only the first ${maxSteps} of ${active.length} steps are shown.`,
    ]
      .filter(Boolean)
      .join(' '),
    diagram: diagram.events.length + diagram.marks.length === 0 ? undefined : diagram,
    summary: [
      ...(task.notes ?? []),
      ...(ringRemark ? [ringRemark.fact] : []),
      ...remarksOnRunningClocks(task, outcome),
      ...(outcome.isCorrect ? [] : remarksOnIds(task)),
      sentence,
      ...outcome.lines,
    ],
  };
}

function describeError({ lanes }: ProgramTask, { reason, position, output }: ProgramError): Outcome {
  const name = lanes.find(({ id }) => id === position?.node)?.name;
  const where = position === undefined ? '' : `on ${name}, in step ${position.step} (${position.input}), `;
  return {
    isCorrect: false,
    lines: [
      ...(output === ''
        ? []
        : ['The last output of the program:', ...printableLines(output).map((line) => `  ${line}`)]),
      printable(endSentence(`Failed: ${where}${reason}`)),
    ],
    result: { error: reason },
    reachedAt: undefined,
  };
}

/** A node's messages to itself are not counted. */
function countMessages({ workload }: ProgramTask, steps: readonly ProgramStep[]) {
  const types = steps.flatMap(({ node, actions }) =>
    actions.flatMap((action) => (action.type === 'send' && action.to !== node ? [action.message.type] : [])),
  );
  const counts = [...Map.groupBy(types, (type) => type)].map(([type, { length }]) => [type, length] as const);
  const parts = shorten(counts.map(([type, count]) => `${count} ${printable(type)}`).join(', '), 200);
  const undelivered = steps.filter(({ input }) => input.type === 'undelivered').length;
  const sentence = [
    `Messages sent${workload === 'clock' ? ' in the first round' : ''}: ${types.length}`,
    types.length === 0 ? '' : ` (${parts})`,
    undelivered === 0 ? '' : `, of which ${undelivered} went to a crashed process`,
  ].join('');
  return { counts: Object.fromEntries(counts), total: types.length, sentence };
}

function printedLinesOf(
  steps: readonly ProgramStep[],
  names: ReadonlyMap<number, string>,
  hasTimes = false,
): readonly string[] {
  const timeOf = (us: number): readonly string[] => (hasTimes ? [`after ${formatElapsed(us)} `] : []);
  const rows = steps.flatMap(({ at, node, actions }) =>
    actions
      .flatMap((action) => (action.type === 'log' ? printableLines(action.text) : []))
      .map((line) => [...timeOf(at), `${names.get(node)}:`, shorten(line, 1_000)]),
  );
  const lines = formatTable(rows.slice(0, maxPrintedLines), { leftColumns: 3, gap: ' ' });
  return rows.length > lines.length ? [...lines, `... ${pluralise(rows.length - lines.length, 'more line')}`] : lines;
}

const isShown = ({ type }: ProgramAction): boolean => ['send', 'leader', 'adjust', 'enter'].includes(type);

function formatSteps(
  { from, workload }: ProgramTask,
  steps: readonly ProgramStep[],
  names: ReadonlyMap<number, string>,
): readonly string[] {
  const nameOf = (id: number | null): string =>
    id === null ? 'nobody' : workload === 'clock' ? (names.get(id) ?? '') : `${id}`;

  function describeCause({ input }: ProgramStep): string {
    if (input.type === 'message') return `${input.message.type} from ${nameOf(input.peer)}`;
    if (input.type === 'undelivered') return `${nameOf(input.peer)} is down`;
    if (input.type === 'timer') return `timer ${input.name}`;
    if (input.type === 'leader') return `leader is ${nameOf(input.id)}`;
    return 'peer' in input ? `${input.type} ${nameOf(input.peer)}` : input.type;
  }

  /** A message to several nodes takes one line. */
  function describeActions({ actions }: ProgramStep): readonly string[] {
    const groups = Map.groupBy(actions, (action, i) => (action.type === 'send' ? JSON.stringify(action.message) : i));
    return [...groups.values()].flatMap((group) => {
      const [action] = group;
      if (action?.type === 'leader') return [`follows ${nameOf(action.id)}`];
      if (action?.type === 'adjust') return [`adjusts by ${formatSigned(action.by)}`];
      if (action?.type === 'enter') return ['enters'];
      if (action?.type !== 'send') return [];
      const receivers = group.flatMap((each) => (each.type === 'send' ? [nameOf(each.to)] : []));
      return [`to ${receivers.join(', ')}: ${shorten(describeMessage(action.message), maxActionLength)}`];
    });
  }

  const rows = steps.flatMap((step) => {
    const head = [formatLength(Math.round((step.at - from) / 1_000) * 1_000), nameOf(step.node), describeCause(step)];
    return describeActions(step).map((action, i) => [...(i === 0 ? head : ['', '', '']), action].map(printable));
  });
  const heading = ['Time', workload === 'clock' ? 'Node' : 'Process', 'Input', 'Action'];
  return rows.length === 0 ? [] : formatTable([heading, ...rows], { leftColumns: 4 });
}

/**
 * The events of the program's messages that were sent from `fromUs` to `lastSendUs`. A diagram names a message after
 * its kind, so each message gets the program's type as its kind.
 */
function eventsOf(
  history: readonly HistoryEvent[],
  fromUs: number,
  lastSendUs: number,
  untilUs: number,
): readonly HistoryEvent[] {
  return history.flatMap((event) => {
    if (event.kind !== 'message.sent' && event.kind !== 'message.received' && event.kind !== 'message.unanswered')
      return [];
    const { message, trueUs } = event;
    const sentUs = event.kind === 'message.received' ? trueUs - event.delayUs : trueUs;
    const lastUs = event.kind === 'message.unanswered' ? untilUs : lastSendUs;
    if (!('body' in message) || sentUs < fromUs || sentUs > lastUs) return [];
    return [
      { ...event, message: { ...message, kind: `program.${printable(message.type)}` } as Message } as HistoryEvent,
    ];
  });
}

function marksOf(steps: readonly ProgramStep[]): readonly Mark[] {
  return steps.flatMap(({ at, node, input, actions }, i) => {
    const mark = (text: string): Mark => ({ node: node as NodeId, text, fromUs: at });
    const exit = (): ProgramStep | undefined =>
      steps.slice(i).find((later) => later.node === node && later.input.type === 'release');
    return [
      ...(input.type === 'elect' ? [mark('starts')] : input.type === 'want' ? [mark('requests')] : []),
      ...actions.flatMap((action) => {
        if (action.type === 'leader') return action.id === node ? [mark('is coordinator')] : [];
        if (action.type === 'adjust') return [mark(formatSigned(action.by))];
        return action.type === 'enter' ? [{ ...mark('inside'), untilUs: exit()?.at ?? at }] : [];
      }),
    ];
  });
}
