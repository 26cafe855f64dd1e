/** Writes the steps that led to a violation as a table, in the program's own message types. */
import { pluralise } from '../checkers/plural.ts';
import { describeLinkFault, describeNodeFault } from '../faults/descriptions.ts';
import { isLinkFault } from '../faults/types.ts';
import type { InputLine, ProgramAction, UserMessage } from '../program/protocol.ts';
import { isClusterRequest, type Scenario } from '../scenario/scenario.ts';
import { formatTable } from '../table.ts';
import { seconds } from '../time.ts';
import type { Violation } from './checks/check.ts';
import { endOf } from './checks/periods.ts';
import { nameOf } from './text.ts';
import type { TimedExchange } from './types.ts';

/** A long trace keeps its first steps, which show the cause, and its last ones, which show the result. */
const [firstSteps, lastSteps] = [12, 12];
/** If no step happens for this long, the steps before that gap belong to an earlier election. */
const idleTime = seconds(10);
const maxLinesPerStep = 8;
const [maxInputLength, maxActionLength] = [64, 100];

/** Also replaces control characters, so that a program's text cannot move the cursor or break a line. */
export function shorten(text: string, maxLength: number): string {
  const plain = text.replaceAll(/\p{Cc}/gu, ' ');
  return plain.length <= maxLength ? plain : `${plain.slice(0, maxLength - 3)}...`;
}

const formatSeconds = (us: number): string => `${us / 1e6} s`;

/** `request(time=4)`. */
function describeMessage({ type, ...fields }: UserMessage): string {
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
    case 'enter':
      return 'enter';
    case 'leader':
      return `follow ${action.id === null ? 'nobody' : nameOf(action.id)}`;
    case 'adjust':
      return `adjust by ${formatSeconds(action.by)}${typeof action.bound === 'number' ? `, bound ${formatSeconds(action.bound)}` : ''}`;
  }
}

/** One line for each printed line, then one for each action. A message to several nodes takes one line. */
function describeActions(actions: readonly ProgramAction[]): readonly string[] {
  const printed = actions.flatMap((action) => (action.type === 'log' ? action.text.split(/\r?\n/).map((line) => `print: ${line}`) : []));
  const done = actions.filter(({ type }) => type !== 'log');
  const keyOf = (action: ProgramAction, i: number): string | number => (action.type === 'send' ? JSON.stringify(action.message) : i);
  const lines = [...Map.groupBy(done, keyOf).values()].flatMap((group) => {
    const receivers = group.flatMap((action) => (action.type === 'send' ? [nameOf(action.to)] : []));
    return group
      .slice(0, 1)
      .map((action) => (action.type === 'send' ? `to ${receivers.join(', ')}: ${describeMessage(action.message)}` : describeAction(action)));
  });
  const limit = (texts: readonly string[]): readonly string[] =>
    texts.length <= maxLinesPerStep ? texts : [...texts.slice(0, maxLinesPerStep - 1), `... ${texts.length - maxLinesPerStep + 1} more lines`];
  return [...limit(printed), ...limit(lines)].map((line) => shorten(line, maxActionLength));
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
    if (isLinkFault(entry)) return [{ at, text: describeLinkFault(entry) }];
    if (entry.verb !== 'kill') return [{ at, text: `${entry.node} ${describeNodeFault(entry)}` }];
    return [{ at, text: `${entry.node} crashes` }, ...(endOf(entry) > at ? [{ at: endOf(entry), text: `${entry.node} restarts` }] : [])];
  });
}

/**
 * Selects the steps up to the violation. If there are too many, only those since the cause are kept. If there are still too many, only those of the
 * nodes involved are kept.
 */
function selectSteps(steps: readonly TimedExchange[], { at, since, nodes }: Violation): readonly (TimedExchange | Note)[] {
  const isRoutine = ({ input, actions }: TimedExchange): boolean => input.type === 'trust' && actions.length === 0;
  const all = steps.filter((step) => step.at <= at && !isRoutine(step));
  const resumed = all.findLastIndex((step, i) => step.at - (all[i - 1]?.at ?? step.at) >= idleTime && (all[i - 1]?.at ?? 0) < since);
  const active = all.slice(Math.max(0, resumed));
  const recent = active.filter((step) => step.at >= since);
  const involved = recent.filter((step) => nodes.includes(step.node));
  const fitting = [active, recent].find(({ length }) => length <= firstSteps + lastSteps) ?? involved;
  const selected = fitting.length > 0 ? fitting : all.slice(-lastSteps);
  const note = (step: TimedExchange | undefined, text: string): readonly Note[] => (step === undefined ? [] : [{ at: step.at, text: `... ${text}` }]);
  const earlier = all.filter((step) => step.at < (selected[0]?.at ?? 0));
  const middle = selected.slice(firstSteps, -lastSteps);
  return [
    ...note(earlier[0], `${pluralise(earlier.length, 'step')} not shown`),
    ...(fitting === involved && involved.length < recent.length
      ? note(selected[0], `only the steps of ${nodes.map(nameOf).join(', ')} are shown`)
      : []),
    ...selected.slice(0, firstSteps),
    ...note(middle[0], `${pluralise(middle.length, 'step')} not shown`),
    ...selected.slice(firstSteps + middle.length),
  ];
}

/** `unanswered` is the step in which the program failed, if it did. */
export function formatTrace(
  scenario: Scenario,
  steps: readonly TimedExchange[],
  violation: Violation,
  unanswered?: TimedExchange,
): readonly string[] {
  const entries = [
    ...faultNotesOf(scenario).flatMap(({ at, text }) => (at <= violation.at ? [{ at, text: `-- ${text}` }] : [])),
    ...selectSteps(steps, violation),
    ...(unanswered === undefined ? [] : [unanswered]),
    { at: violation.at, text: `!! ${violation.invariant} is violated` },
  ].toSorted((a, b) => a.at - b.at);
  const formatTime = (us: number): string => (us / 1e6).toFixed(6);
  const timeOf = ({ at }: { readonly at: number }): string => formatTime(at).padStart(Math.max(8, formatTime(violation.at).length));
  const row = (time: string, node: string, clock: string, input: string, action: string): readonly string[] =>
    scenario.clock === 'program' ? [time, node, clock, input, action] : [time, node, input, action];

  function rowsOf(step: TimedExchange): readonly (readonly string[])[] {
    const { node, input, actions } = step;
    const [first = step === unanswered ? '(no valid answer)' : '(nothing)', ...rest] = describeActions(actions);
    const head = row(timeOf(step), nameOf(node), formatTime(input.clock), shorten(describeInput(input), maxInputLength), first);
    return [head, ...rest.map((line) => row('', '', '', '', line))];
  }

  const lines = [
    row('time (s)', 'node', 'its clock', 'input', 'actions'),
    ...entries.flatMap((entry): readonly (string | readonly string[])[] => ('text' in entry ? [`${timeOf(entry)}  ${entry.text}`] : rowsOf(entry))),
  ];
  const table = formatTable(
    lines.map((line) => (typeof line === 'string' ? [] : line)),
    { leftColumns: 5 },
  );
  return lines.map((line, i) => (typeof line === 'string' ? line : (table[i] ?? '')));
}
