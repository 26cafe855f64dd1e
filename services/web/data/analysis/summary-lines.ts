/** The Overview's one line about the lock, and its one line about the verdicts. */

import { type Problem, worstOf } from '../../../../shared/checkers/standing.ts';
import { isSilent } from '../../../../shared/core/node-state.ts';
import { granteeOf, holdersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { findAlerts } from '../../../../shared/monitor/sentences/alerts.ts';
import { hasCoordinator } from '../../../../shared/monitor/sentences/algorithms.ts';
import { skippedVerdictsOf, summarisedProblemsOf } from '../../../../shared/monitor/sentences/caveats.ts';
import { describeHolders } from '../../../../shared/monitor/sentences/waits.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { describeOngoing, describePast } from '../../text/problems.ts';
import type { StatusLine } from './status-line.ts';

export function lockLineOf({ nodes, mutex }: Pick<StateView, 'nodes' | 'mutex'>): StatusLine {
  if (mutex === null) return { text: 'This cluster has no lock.', tone: 'plain' };
  const holders = holdersOf({ nodes, mutex });
  const waiting = nodes.filter((node) => node.mutex?.state === 'wanted').length;
  const queue = waiting === 0 ? '' : `; ${waiting === 1 ? '1 node is' : `${waiting} nodes are`} waiting`;
  const grantee = hasCoordinator(mutex.algorithm) ? granteeOf({ mutex }) : undefined;
  const text = `${describeHolders(holders, { grantee })}${queue}.`;
  if (holders.length > 1) return { text, tone: 'bad' };
  const state = nodes.find(({ name }) => name === holders[0])?.state;
  if (isSilent(state)) return { text: `${holders[0]} is ${state} but still holds the lock${queue}.`, tone: 'warn' };
  return { text, tone: grantee === undefined ? 'plain' : 'warn' };
}

/** What is violated now or is about to be, if anything. */
function presentLineOf(state: StateView, problems: readonly Problem[]): StatusLine | undefined {
  const now = problems.filter(({ when }) => when === 'now');
  const tone = worstOf(now.map(({ severity }) => severity));
  const [alert] = findAlerts(state);
  const hasBug = now.some(({ verdict }) => verdict === 'bug');
  if (alert !== undefined && (tone !== 'bad' || (alert.isAboutAbsence && !hasBug))) return alert;
  return now.length === 0 ? undefined : { text: describeOngoing(now, state), tone };
}

/** The worst earlier violations that no fault explains, if there are any. */
function pastLineOf(problems: readonly Problem[]): StatusLine | undefined {
  const earlier = problems.filter(({ when }) => when === 'earlier');
  const past = earlier.filter(({ verdict, severity }) => verdict === earlier[0]?.verdict && severity !== 'good');
  return past[0] && { text: `${describePast(past)}.`, tone: past[0].severity };
}

function joinLines(...lines: readonly (StatusLine | undefined)[]): StatusLine {
  const present = lines.filter((line) => line !== undefined);
  return { text: present.map(({ text }) => text).join(' '), tone: worstOf(present.map(({ tone }) => tone)) };
}

/** The Overview's line. There is none while nothing is violated. */
export function violationLineOf(state: StateView): StatusLine | undefined {
  const problems = summarisedProblemsOf(state);
  const line = joinLines(presentLineOf(state, problems), pastLineOf(problems));
  return line.text === '' ? undefined : line;
}

/** The title of the Verdicts view: what is violated, then what was, and then what holds. */
export function verdictLineOf(state: StateView): StatusLine {
  if (state.verdicts.length === 0) return { text: 'No invariant has been checked yet.', tone: 'plain' };
  const problems = summarisedProblemsOf(state);
  const present = presentLineOf(state, problems);
  const past = pastLineOf(problems);
  if (present !== undefined) return joinLines(present, past);
  return joinLines(past ?? expectedLineOf(problems), heldLineOf(state, problems));
}

/** The violations that are over, and that a fault explains. */
function expectedLineOf(problems: readonly Problem[]): StatusLine | undefined {
  const [first, ...others] = problems.filter(({ when }) => when === 'earlier');
  const subject = others.length === 0 ? `${first?.of.rule} was` : `${others.length + 1} invariants were`;
  return first && { text: `Earlier, ${subject} violated, as expected after a fault.`, tone: 'warn' };
}

function heldLineOf(state: StateView, problems: readonly Problem[]): StatusLine {
  const { verdicts, checkDelayUs } = state;
  // The invariant that the clocks meet allows several rounds, but an obstacle is known at once.
  if (judgeClocks(state).kind === 'stuck') return { text: 'The clocks need fixing.', tone: 'warn' };
  const isAgain = problems.some(({ when }) => when === 'earlier');
  const hold = checkDelayUs > 0 ? 'held at the last check' : isAgain ? 'hold now' : 'hold';
  const undecided = problems.filter(({ when }) => when === 'undecided').length;
  if (undecided > 0)
    return {
      text: `${undecided} of ${verdicts.length} invariants cannot be decided, and the rest ${hold}.`,
      tone: 'plain',
    };
  return skippedVerdictsOf(state).length > 0
    ? { text: `Some checks were skipped, and the other invariants ${hold}.`, tone: 'plain' }
    : { text: `All ${verdicts.length} invariants ${hold}.`, tone: 'good' };
}
