/** Writes the steps that led to a violation as a table, in the program's own message types. */

import { pluralise } from '../../core/text/plural.ts';
import { formatTable } from '../../core/text/table.ts';
import { explainLinkFault, explainNodeFault } from '../../runtime/faults/descriptions.ts';
import { isLinkFault } from '../../runtime/faults/types.ts';
import type { InputLine, ProgramAction, UserMessage } from '../../runtime/program/protocol.ts';
import { isClusterRequest, isLateStart, type Scenario } from '../../simulation/scenario/scenario.ts';
import type { Loss } from '../../simulation/simulator/run-program.ts';
import type { Violation } from './checks/check.ts';
import { endOf } from './checks/periods.ts';
import { nameOf } from './text.ts';
import { findLosses, isSentBeforeFault, type Played } from './trace-messages.ts';
import { selectSteps } from './trace-steps.ts';
import type { TimedExchange } from './types.ts';

const maxLinesPerStep = 8;
const maxInputLength = 64;
const maxActionLength = 100;

/** Also replaces control characters, so that a program's text cannot move the cursor or break a line. */
export function shorten(text: string, maxLength: number): string {
  const plain = text.replaceAll(/\p{Cc}/gu, ' ');
  return plain.length <= maxLength ? plain : `${plain.slice(0, maxLength - 3)}...`;
}

const formatSeconds = (us: number): string => `${us / 1e6} s`;

/** `request(time=4)`. */
export function describeMessage({ type, ...fields }: UserMessage): string {
  const texts = Object.entries(fields).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return texts.length === 0 ? type : `${type}(${texts.join(', ')})`;
}

function describeInput(input: InputLine): string {
  switch (input.type) {
    case 'init':
      return input.stored === null ? 'init' : `init, stored ${JSON.stringify(input.stored)}`;
    case 'message':
      return `from ${nameOf(input.peer)}: ${describeMessage(input.message)}`;
    case 'undelivered':
      return `undelivered to ${nameOf(input.peer)}: ${describeMessage(input.message)}`;
    case 'timer':
      return `timer "${input.name}"`;
    case 'send':
      return `send to ${nameOf(input.peer)}`;
    case 'leader':
      return `leader ${input.id === null ? 'unknown' : nameOf(input.id)}`;
    default:
      return 'peer' in input ? `${input.type} ${nameOf(input.peer)}` : input.type;
  }
}

export function describeAction(action: ProgramAction): string {
  switch (action.type) {
    case 'send':
      return `to ${nameOf(action.to)}: ${describeMessage(action.message)}`;
    case 'set_timer':
      return `set timer "${action.name}" to ${formatSeconds(action.after)}`;
    case 'cancel_timer':
      return `cancel timer "${action.name}"`;
    case 'store':
      return `store ${JSON.stringify(action.value)}`;
    case 'log':
      return `print: ${action.text}`;
    case 'report':
      return `report ${JSON.stringify(action.timestamp)}`;
    case 'enter':
      return 'enter';
    case 'leader':
      return `follow ${action.id === null ? 'nobody' : nameOf(action.id)}${typeof action.term === 'number' ? ` in term ${action.term}` : ''}`;
    case 'adjust':
      return `adjust by ${formatSeconds(action.by)}${typeof action.bound === 'number' ? `, bound ${formatSeconds(action.bound)}` : ''}`;
  }
}

function describeLoss(loss: Loss | undefined, receivers: readonly string[]): string {
  if (loss === undefined) return '';
  return loss === 'lost' ? ' [lost]' : ` [lost: ${receivers.join(', ')} ${receivers.length === 1 ? 'is' : 'are'} down]`;
}

/**
 * One line for each printed line, then one for each action. A message to several nodes takes one line, and another for
 * those that it did not reach.
 */
function describeActions(
  actions: readonly ProgramAction[],
  losses: ReadonlyMap<ProgramAction, Loss>,
): readonly string[] {
  const printed = actions
    .flatMap((action) => (action.type === 'log' ? action.text.split(/\r?\n/) : []))
    .map((line) => shorten(`print: ${line}`, maxActionLength));
  const done = actions.filter(({ type }) => type !== 'log');
  const keyOf = (action: ProgramAction, i: number): string | number =>
    action.type === 'send' ? JSON.stringify([action.message, losses.get(action)]) : i;
  const lines = [...Map.groupBy(done, keyOf).values()].flatMap((group) => {
    const receivers = group.flatMap((action) => (action.type === 'send' ? [nameOf(action.to)] : []));
    return group.slice(0, 1).map((action) => {
      const text =
        action.type === 'send'
          ? `to ${receivers.join(', ')}: ${describeMessage(action.message)}`
          : describeAction(action);
      return shorten(text, maxActionLength) + describeLoss(losses.get(action), receivers);
    });
  });
  const limit = (texts: readonly string[]): readonly string[] =>
    texts.length <= maxLinesPerStep
      ? texts
      : [...texts.slice(0, maxLinesPerStep - 1), `... ${texts.length - maxLinesPerStep + 1} more lines`];
  return [...limit(printed), ...limit(lines)];
}

/** A line that is not a step, and so has no columns. */
interface Note {
  readonly at: number;
  readonly text: string;
}

function faultNotesOf({ timeline }: Scenario): readonly Note[] {
  return timeline.flatMap((entry): readonly Note[] => {
    if (isClusterRequest(entry)) return [];
    const { at } = entry;
    const withEnd = (start: string, end: string): readonly Note[] => [
      { at, text: start },
      ...(endOf(entry) > at ? [{ at: endOf(entry), text: end }] : []),
    ];
    if (isLinkFault(entry))
      return withEnd(String(explainLinkFault(entry)), `the fault that began at ${formatSeconds(at)} ends`);
    if (isLateStart(entry)) return [{ at: endOf(entry), text: `${entry.node} starts` }];
    if (entry.verb !== 'kill') return [{ at, text: `${entry.node} ${explainNodeFault(entry)}` }];
    return withEnd(`${entry.node} crashes`, `${entry.node} restarts`);
  });
}

type Entry = TimedExchange | Note;

/**
 * Replaces each run of steps that are not shown with a note. A fault ends such a run, so that the trace shows on which
 * side of it steps are missing.
 */
function markGaps(entries: readonly Entry[], shown: ReadonlySet<TimedExchange>): readonly Entry[] {
  const marked: Entry[] = [];
  let gap: TimedExchange[] = [];
  for (const entry of entries) {
    if (!('text' in entry) && !shown.has(entry)) {
      gap.push(entry);
      continue;
    }
    if (gap[0] !== undefined) marked.push({ at: gap[0].at, text: `... ${pluralise(gap.length, 'step')} not shown` });
    gap = [];
    marked.push(entry);
  }
  return marked;
}

/** `unanswered` is the step in which the program failed, if it did. */
export function formatTrace(played: Played, violation: Violation, unanswered?: TimedExchange): readonly string[] {
  const { scenario } = played.run;
  const isRoutine = ({ input, actions }: TimedExchange): boolean => input.type === 'trust' && actions.length === 0;
  const steps: readonly TimedExchange[] = played.steps.filter((step) => step.at <= violation.at && !isRoutine(step));
  const last = unanswered === undefined ? [] : [unanswered];
  const losses = findLosses(played);
  // The nodes start before a fault at time zero begins. At any other time, a fault comes before the steps of that
  // instant.
  const inOrder = [
    ...[...steps, ...last].filter(({ at }) => at === 0),
    ...faultNotesOf(scenario).flatMap(({ at, text }) => (at <= violation.at ? [{ at, text: `-- ${text}` }] : [])),
    ...[...steps, ...last].filter(({ at }) => at > 0),
    { at: violation.at, text: `!! ${violation.invariant} is violated` },
  ].toSorted((a, b) => a.at - b.at);
  const entries = markGaps(inOrder, new Set([...selectSteps(scenario, steps, violation), ...last]));
  const formatTime = (us: number): string => (us / 1e6).toFixed(6);
  const timeOf = ({ at }: { readonly at: number }): string =>
    formatTime(at).padStart(Math.max(8, formatTime(violation.at).length));
  const hasRoles = steps.some(({ role }) => role !== undefined);
  const hasThirdColumn = scenario.isLogical ? hasRoles : scenario.clock === 'program';
  const row = (time: string, node: string, third: string, input: string, action: string): readonly string[] =>
    hasThirdColumn ? [time, node, third, input, action] : [time, node, input, action];

  function rowsOf(step: TimedExchange): readonly (readonly string[])[] {
    const { node, input, actions } = step;
    const [first = step === unanswered ? '(no valid answer)' : '(nothing)', ...rest] = describeActions(actions, losses);
    const cause =
      shorten(describeInput(input), maxInputLength) +
      (isSentBeforeFault(played, step) ? ' [sent before the fault]' : '');
    const head = row(timeOf(step), nameOf(node), hasRoles ? (step.role ?? '') : formatTime(input.clock), cause, first);
    return [head, ...rest.map((line) => row('', '', '', '', line))];
  }

  const lines = [
    row('time (s)', 'node', hasRoles ? 'event' : 'its clock', 'input', 'actions'),
    ...entries.flatMap((entry): readonly (string | readonly string[])[] =>
      'text' in entry ? [`${timeOf(entry)}  ${entry.text}`] : rowsOf(entry),
    ),
  ];
  const table = formatTable(
    lines.map((line) => (typeof line === 'string' ? [] : line)),
    { leftColumns: 5 },
  );
  return lines.map((line, i) => (typeof line === 'string' ? line : (table[i] ?? '')));
}
