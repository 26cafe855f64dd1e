/**
 * The status line: one sentence about the most serious condition of the cluster now, such as a bug, several holders of
 * the lock, a missing leader, an active fault or a long wait for the lock. An earlier violation that no fault explains
 * follows in a second sentence.
 */

import { type Problem, type Severity, splitByStanding, worstOf } from '../../../../shared/checkers/standing.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { findAlerts } from '../../../../shared/monitor/sentences/alerts.ts';
import { summarisedProblemsOf } from '../../../../shared/monitor/sentences/caveats.ts';
import { formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';
import { judgeClocks } from '../../../../shared/runtime/clock-agreement.ts';
import { describeAgreement, describeInFull } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { describeFault } from '../../text/faults.ts';
import { describeOngoing, describeUnexplained } from '../../text/problems.ts';
import { describeAbsent, findDeadlock, findLongWait, type WaitingSince } from './conditions.ts';

export interface StatusLine {
  readonly text: string;
  readonly tone: Severity;
}

export function statusLineOf(state: StateView, sinceUs: WaitingSince, atUs: number, showsClocks = true): StatusLine {
  const problems = summarisedProblemsOf(state);
  const wrong = problems.find(({ when }) => when === 'now');
  const { text, tone } = describePresent(state, wrong, describeCondition(state, sinceUs, atUs), showsClocks);
  return {
    text: `${text} ${describeUnexplained(problems)}`.trimEnd(),
    tone: worstOf([tone, ...problems.map(({ severity }) => severity)]),
  };
}

function describePresent(
  state: StateView,
  wrong: Problem | undefined,
  condition: string | undefined,
  showsClocks: boolean,
): StatusLine {
  if (wrong?.verdict === 'bug')
    return {
      text: `The invariant ${wrong.of.rule} is violated by a bug: ${wrong.finding}.`,
      tone: wrong.severity,
    };
  const overlap = findAlerts(state).find(({ part }) => part === 'lock');
  // The other condition is often the cause of the overlap.
  if (overlap !== undefined) return { text: `${overlap.text} ${condition ?? ''}`.trimEnd(), tone: 'bad' };
  const agreement = showsClocks ? judgeClocks(state) : undefined;
  const leads = `${state.leader} is the leader.`;
  if (agreement?.kind === 'stuck')
    return { text: `${condition ?? leads} ${describeInFull(agreement, formatTimeSpan)}`, tone: 'warn' };
  if (condition !== undefined) return { text: condition, tone: 'warn' };
  // The finding is left out: it may be a second older than the rest of the state, and could contradict it.
  if (wrong !== undefined) return { text: `${leads} ${describeOngoing([wrong], state)}`, tone: wrong.severity };
  if (agreement === undefined) return { text: leads, tone: 'good' };
  const text = `${leads} ${describeAgreement(agreement, formatTimeSpan)}.`;
  if (agreement.kind !== 'agree') return { text, tone: 'plain' };
  const { atRisk, undecided } = splitByStanding(state.verdicts);
  return { text: `${atRisk.length + undecided.length === 0 ? 'All is well: ' : ''}${text}`, tone: 'good' };
}

/**
 * The most serious condition that violates no invariant by itself. If the result is `undefined`, there is exactly one
 * leader.
 */
function describeCondition(state: StateView, sinceUs: WaitingSince, atUs: number): string | undefined {
  const { leader, faults } = state;
  const unavailable = describeAbsent(state).join(', ');
  if (leader === null) return unavailable === '' ? 'There is no leader.' : `${unavailable}, and there is no leader.`;
  const leaders = findAlerts(state).find(({ part }) => part === 'election');
  if (leaders !== undefined) return leaders.text;
  if (unavailable !== '') return `${unavailable}. ${leader} is the leader.`;
  // A fault's start is known only to a tenth of a second, so a kill or a pause may be listed while its node is still
  // up.
  const fault = faults.findLast(({ verb }) => verb !== 'kill' && verb !== 'pause');
  if (fault !== undefined)
    return `${leader} is the leader. ${fault.verb === 'partition' ? 'Nodes' : 'Active fault:'} ${describeFault(fault, leader)}.`;
  const wait = findDeadlock(state) ?? findLongWait(state, sinceUs, atUs);
  return wait && `${wait}.`;
}
