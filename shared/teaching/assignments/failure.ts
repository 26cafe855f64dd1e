/** Finds the violation in a run, and turns it into a failure that a student can read. */

import type { TrueTime } from '../../core/time.ts';
import type { ProgramError } from '../../runtime/program/process.ts';
import type { ProgramAction } from '../../runtime/program/protocol.ts';
import { type Wording, withoutQuotes, withQuotes } from '../../runtime/program/wording.ts';
import type { ProgramRun } from '../../simulation/simulator/run-program.ts';
import type { Violation } from './checks/check.ts';
import { checksOf } from './stages/checks.ts';
import { nameOf } from './text.ts';
import { formatTrace, shorten } from './trace.ts';
import type { Failure, ProcessInput, TimedExchange, Trial } from './types.ts';

/**
 * If an error of the program ended the run early, that error is the violation. Nothing else is checked, because the
 * history is incomplete.
 */
export function findViolation(trial: Trial, played: ProgramRun): Violation | undefined {
  if (played.error !== undefined) return describeError(played.error, played.endedAt);
  const { checks, algorithmChecks } = checksOf(trial.rules);
  const observed = { ...played, winner: trial.rules.winner };
  const violations = checks.flatMap((check) => check(observed) ?? []);
  return violations.toSorted((a, b) => a.at - b.at)[0] ?? algorithmChecks.flatMap((check) => check(observed) ?? [])[0];
}

/** To repeat another failure, a run may have to wait for a time-out. The failure may also not happen again. */
export const isRepeatable = ({ invariant }: Failure): boolean =>
  invariant !== 'program.protocol' && invariant !== 'program.determinism';

export const endSentence = (text: string): string => (/[.?]$/.test(text) ? text : `${text}.`);

function describeError({ reason, secretReason, position }: ProgramError, at: number): Violation {
  const message: Wording = (quote) => {
    const where =
      position && `On ${nameOf(position.node)}, in ${quote(`step ${position.step}`, 'a step')} (${position.input})`;
    return endSentence(`${where ?? 'At the start'}, ${quote(reason, secretReason)}`);
  };
  return { invariant: 'program.protocol', message, at, since: 0, nodes: position === undefined ? [] : [position.node] };
}

export function createFailure(trial: Trial, played: ProgramRun, violation: Violation): Failure {
  const { run, error, endedAt } = played;
  const steps = played.steps.map((step, i): TimedExchange => {
    const role = violation.roles?.get(i);
    return role === undefined ? step : { ...step, role };
  });
  const { scenario } = run;
  const { invariant, message, hint, at, nodes } = violation;
  const position = invariant === 'program.protocol' ? error?.position : undefined;
  const unanswered = position?.line && {
    at: endedAt,
    node: position.node,
    input: position.line,
    actions: [],
    ...(position.received !== undefined && { received: position.received }),
  };
  const actionsOf = (isInit: boolean): readonly ProgramAction[] =>
    steps.flatMap(({ input, actions }) => ((input.type === 'init') === isInit ? actions : []));
  return {
    trial,
    invariant,
    message: withQuotes(message),
    hint: addWarnings(actionsOf(true), hint && withQuotes(hint), actionsOf(false)),
    secret: { message: withoutQuotes(message), hint: hint && withoutQuotes(hint) },
    output: invariant === 'program.protocol' ? (error?.output ?? '') : '',
    at: at as TrueTime,
    nodes,
    scenario,
    original: { nodes: scenario.nodes.length, timeline: scenario.timeline.length },
    run,
    steps,
    ...(unanswered && { unanswered }),
    trace: formatTrace({ ...played, steps: steps.map(withoutWarnings) }, violation, unanswered),
    inputs: inputsOf(unanswered === undefined ? steps : [...steps, unanswered]),
  };
}

/**
 * A library logs what looks like a mistake but need not be one, such as a method that nothing calls, or a value that
 * JSON changes.
 */
const warningPrefix = 'Lockstep warning: ';
const maxWarnings = 3;
const maxWarningLength = 200;

const isWarning = (action: ProgramAction): action is Extract<ProgramAction, { type: 'log' }> =>
  action.type === 'log' && action.text.startsWith(warningPrefix);

/**
 * Every node gives the same warnings, and the trace may leave out their steps. So they move from the trace to the hint.
 * Those of later steps are less often the cause, and come last.
 */
export function addWarnings(
  initActions: readonly ProgramAction[],
  hint: string | undefined,
  laterActions: readonly ProgramAction[] = [],
): string | undefined {
  const listWarnings = (actions: readonly ProgramAction[]): readonly string[] => {
    const texts = actions
      .filter(isWarning)
      .map(({ text }) => shorten(text.slice(warningPrefix.length), maxWarningLength));
    return [...new Set(texts)].slice(0, maxWarnings);
  };
  const notes = listWarnings(laterActions).map((text) => `Note: ${text}`);
  return [...listWarnings(initActions), ...(hint === undefined ? [] : [hint]), ...notes].join(' ') || undefined;
}

const withoutWarnings = (step: TimedExchange): TimedExchange => ({
  ...step,
  actions: step.actions.filter((action) => !isWarning(action)),
});

function inputsOf(steps: readonly TimedExchange[]): readonly ProcessInput[] {
  const processes: (ProcessInput & { readonly lines: string[] })[] = [];
  for (const { node, input } of steps) {
    if (input.step === 1)
      processes.push({ node, start: processes.filter((earlier) => earlier.node === node).length + 1, lines: [] });
    processes.findLast((latest) => latest.node === node)?.lines.push(JSON.stringify(input));
  }
  return processes;
}
