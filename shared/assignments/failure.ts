/** Finds the violation in a run, and turns it into a failure that a student can read. */
import type { ProgramError } from '../program/process.ts';
import type { ProgramAction } from '../program/protocol.ts';
import type { ProgramRun } from '../sim/run-program.ts';
import type { TrueTime } from '../time.ts';
import { findStage } from './catalogue.ts';
import type { Violation } from './checks/check.ts';
import { nameOf } from './text.ts';
import { formatTrace, shorten } from './trace.ts';
import type { Failure, ProcessInput, TimedExchange, Trial } from './types.ts';

/** If an error of the program ended the run early, that error is the violation. Nothing else is checked, because the history is incomplete. */
export function findViolation(trial: Trial, played: ProgramRun): Violation | undefined {
  if (played.error !== undefined) return describeError(played.error, played.endedAt);
  const { checks, algorithmChecks } = findStage(trial);
  const violations = checks.flatMap((check) => check(played) ?? []);
  return violations.toSorted((a, b) => a.at - b.at)[0] ?? algorithmChecks.flatMap((check) => check(played) ?? [])[0];
}

function describeError({ reason, position }: ProgramError, at: number): Violation {
  const where = position === undefined ? 'At the start' : `On ${nameOf(position.node)}, in step ${position.step} (${position.input})`;
  const message = `${where}, ${reason}${/[.?]$/.test(reason) ? '' : '.'}`;
  return { invariant: 'program.protocol', message, at, since: 0, nodes: position === undefined ? [] : [position.node] };
}

export function createFailure(trial: Trial, { run, steps, error, endedAt }: ProgramRun, violation: Violation): Failure {
  const { scenario } = run;
  const { invariant, message, hint, at, nodes } = violation;
  const position = invariant === 'program.protocol' ? error?.position : undefined;
  const unanswered = position?.line && { at: endedAt, node: position.node, input: position.line, actions: [] };
  return {
    trial,
    invariant,
    message,
    hint: [...warningsOf(steps), ...(hint === undefined ? [] : [hint])].join(' ') || undefined,
    output: invariant === 'program.protocol' ? (error?.output ?? '') : '',
    at: at as TrueTime,
    nodes,
    scenario,
    original: { nodes: scenario.nodes.length, timeline: scenario.timeline.length },
    run,
    steps,
    trace: formatTrace(run, steps.map(withoutWarnings), violation, unanswered),
    inputs: inputsOf(unanswered === undefined ? steps : [...steps, unanswered]),
  };
}

/** In the step `init`, a library logs what looks like a mistake but need not be one, such as a method that nothing calls. */
const warningPrefix = 'Lockstep warning: ';
const [maxWarnings, maxWarningLength] = [3, 200];

const isWarning = (action: ProgramAction): action is Extract<ProgramAction, { type: 'log' }> =>
  action.type === 'log' && action.text.startsWith(warningPrefix);

/** Every node gives the same warnings, and the trace may leave out `init`. So they move from the trace to the start of the hint. */
function warningsOf(steps: readonly TimedExchange[]): readonly string[] {
  const warnings = steps.flatMap(({ input, actions }) => (input.type === 'init' ? actions.filter(isWarning) : []));
  return [...new Set(warnings.map(({ text }) => shorten(text.slice(warningPrefix.length), maxWarningLength)))].slice(0, maxWarnings);
}

const withoutWarnings = (step: TimedExchange): TimedExchange =>
  step.input.type === 'init' ? { ...step, actions: step.actions.filter((action) => !isWarning(action)) } : step;

function inputsOf(steps: readonly TimedExchange[]): readonly ProcessInput[] {
  const processes: (ProcessInput & { readonly lines: string[] })[] = [];
  for (const { node, input } of steps) {
    if (input.step === 1) processes.push({ node, start: processes.filter((earlier) => earlier.node === node).length + 1, lines: [] });
    processes.findLast((latest) => latest.node === node)?.lines.push(JSON.stringify(input));
  }
  return processes;
}
