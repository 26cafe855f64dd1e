/** Finds the violation in a run, and turns it into a failure that a student can read. */

import type { TrueTime } from '../../core/time.ts';
import type { ProgramError } from '../../runtime/program/process.ts';
import type { ProgramAction } from '../../runtime/program/protocol.ts';
import { type Wording, withoutQuotes, withQuotes } from '../../runtime/program/wording.ts';
import type { ProgramRun } from '../../simulation/simulator/run-program.ts';
import { causalStepsOf } from './checks/causality.ts';
import type { Violation } from './checks/check.ts';
import { checkExclusion } from './checks/mutex.ts';
import { enters } from './checks/mutex-hints.ts';
import { markEvidence } from './evidence.ts';
import { adviceOf, createExplanation, joinFacts, joinHints } from './hint.ts';
import { checksOf } from './stages/checks.ts';
import { nameOf } from './text.ts';
import { isWarning, shorten, warningPrefix } from './trace.ts';
import { findStartOfFaults, selectSteps } from './trace-steps.ts';
import { formatTrace, isTraced, tabulateTrace } from './trace-table.ts';
import type { Explanation, Failure, ProcessInput, TimedExchange, Trial } from './types.ts';

/**
 * If an error of the program ended the run early, that error is the violation. Nothing else is checked, because the
 * history is incomplete.
 */
export function findViolation(trial: Trial, played: ProgramRun): Violation | undefined {
  if (played.error !== undefined) return describeError(played.error, played);
  const { checks, algorithmChecks } = checksOf(trial);
  const observed = { ...played, winner: trial.rules.winner };
  const violations = checks.flatMap((check) => check(observed) ?? []);
  return violations.toSorted((a, b) => a.at - b.at)[0] ?? algorithmChecks.flatMap((check) => check(observed) ?? [])[0];
}

/** To repeat another failure, a run may have to wait for a timeout. The failure may also not happen again. */
export const isRepeatable = ({ invariant }: Failure): boolean =>
  invariant !== 'program.protocol' && invariant !== 'program.determinism';

export const endSentence = (text: string): string => (/[.?]$/.test(text) ? text : `${text}.`);

function describeError(
  { reason, secretReason, position }: ProgramError,
  { run, steps, endedAt: at }: ProgramRun,
): Violation {
  const message: Wording = (quote) => {
    const where =
      position && `On ${nameOf(position.node)}, in ${quote(`step ${position.step}`, 'a step')} (${position.input})`;
    return endSentence(`${where ?? 'At the start'}, ${quote(reason, secretReason)}`);
  };
  const found = {
    invariant: 'program.protocol',
    message,
    at,
    nodes: position === undefined ? [] : [position.node],
  } as const;
  // A step without a valid answer is not among the steps. The trace always ends with it.
  if (position === undefined || position.line !== undefined) return { ...found, evidence: [] };
  const own = steps.filter(({ node }) => node === position.node);
  const last = own.at(-1);
  if (last === undefined || !enters(last)) return { ...found, evidence: [last] };
  // A refused entry conflicts with the node's entry before it. The part of the run that was played can prove an overlap.
  const entries = own.filter(enters).slice(-2);
  const overlap = checkExclusion({ run, steps });
  if (overlap === undefined) return { ...found, evidence: entries };
  const hint = joinHints('Before that,', overlap.message, overlap.hint);
  return { ...found, hint, evidence: [...overlap.evidence, ...entries] };
}

function findShown({
  steps,
  unanswered,
  at,
  nodes,
  run,
}: Pick<Failure, 'run' | 'steps' | 'unanswered' | 'at' | 'nodes'>): readonly number[] {
  const all = causalStepsOf({ steps: unanswered === undefined ? steps : [...steps, unanswered] });
  const traced = all.filter((step) => isTraced(step, at));
  const marked = traced.filter(({ role, index }) => role !== undefined || index === steps.length);
  return [...selectSteps(traced, marked, nodes, findStartOfFaults(run.scenario, at))]
    .map(({ index }) => index)
    .filter((index) => index < steps.length);
}

export function createFailure(trial: Trial, played: ProgramRun, violation: Violation): Failure {
  const { run, error, endedAt, losses } = played;
  const { steps, facts, secretFacts } = markEvidence(played.steps, violation);
  const advice = adviceOf(violation.hint);
  const { scenario } = run;
  const { invariant, message, at, nodes } = violation;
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
  const traced = { invariant, at: at as TrueTime, nodes, run, steps, losses, ...(unanswered && { unanswered }) };
  const shown = findShown(traced);
  return {
    ...traced,
    trial,
    ...addWarnings(actionsOf(true), createExplanation(withQuotes(message), facts, advice), actionsOf(false)),
    secret: createExplanation(withoutQuotes(message), secretFacts, advice),
    output: invariant === 'program.protocol' ? (error?.output ?? '') : '',
    scenario,
    original: { nodes: scenario.nodes.length, timeline: scenario.timeline.length },
    shown,
    trace: formatTrace(tabulateTrace(traced, shown)),
    inputs: inputsOf(unanswered === undefined ? steps : [...steps, unanswered]),
  };
}

const maxWarnings = 3;
const maxWarningLength = 200;

/**
 * Every node gives the same warnings, and the trace may leave out their steps. So they move from the trace to the hint.
 * Those of later steps are less often the cause, and follow the facts.
 */
export function addWarnings(
  initActions: readonly ProgramAction[],
  { message, facts, advice }: Explanation,
  laterActions: readonly ProgramAction[] = [],
): Explanation {
  const listWarnings = (actions: readonly ProgramAction[]): readonly string[] => {
    const texts = actions
      .filter(isWarning)
      .map(({ text }) => shorten(text.slice(warningPrefix.length), maxWarningLength));
    return [...new Set(texts)].slice(0, maxWarnings);
  };
  const warnings = listWarnings(initActions).map((text) => [{ text }]);
  const notes = listWarnings(laterActions).map((text) => [{ text: `Note: ${text}` }]);
  return createExplanation(message, joinFacts([...warnings, facts, ...notes]), advice);
}

function inputsOf(steps: readonly TimedExchange[]): readonly ProcessInput[] {
  const processes: (ProcessInput & { readonly lines: string[] })[] = [];
  for (const { node, input } of steps) {
    if (input.step === 1)
      processes.push({ node, start: processes.filter((earlier) => earlier.node === node).length + 1, lines: [] });
    processes.findLast((latest) => latest.node === node)?.lines.push(JSON.stringify(input));
  }
  return processes;
}
