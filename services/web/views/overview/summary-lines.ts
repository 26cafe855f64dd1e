/** The Overview's one line about the lock, and its one line about the verdicts. */

import { type Problem, problemsOf, type Severity, worstOf } from '../../../../shared/checkers/standing.ts';
import { isSilent } from '../../../../shared/core/node-state.ts';
import { describeDuration } from '../../../../shared/core/text/duration.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { findOverlap, holdersOf } from '../../data/analysis/conditions.ts';
import { describeOngoing, describePast } from '../../text/problems.ts';

export interface SummaryLine {
  readonly text: string;
  readonly tone: Severity;
}

export function lockLineOf({ nodes, mutex }: Pick<StateView, 'nodes' | 'mutex'>): SummaryLine {
  if (mutex === null) return { text: 'This cluster runs no lock.', tone: 'plain' };
  const holders = holdersOf({ nodes, mutex });
  const waiting = nodes.filter((node) => node.mutex?.state === 'wanted').length;
  const queue = waiting === 0 ? '' : `, and ${waiting === 1 ? '1 node waits' : `${waiting} nodes wait`} for it`;
  const overlap = findOverlap({ nodes, mutex });
  if (overlap !== undefined) return { text: `${overlap}${queue}.`, tone: 'bad' };
  const state = nodes.find(({ name }) => name === holders[0])?.state;
  if (isSilent(state)) return { text: `${holders[0]} is ${state}, and still holds the lock${queue}.`, tone: 'warn' };
  return { text: `${holders[0] ?? 'Nobody'} holds the lock${queue}.`, tone: 'plain' };
}

/** The result of the last check, and any earlier violation that no fault explains. It is also the title of the Verdicts view. */
export function verdictLineOf({ verdicts, checkDelayUs }: Pick<StateView, 'verdicts' | 'checkDelayUs'>): SummaryLine {
  if (verdicts.length === 0) return { text: 'No invariant has been checked yet.', tone: 'plain' };
  const problems = problemsOf(verdicts);
  const having = (time: Problem['when']): readonly Problem[] => problems.filter(({ when }) => when === time);
  const [now, earlier, undecided] = [having('now'), having('earlier'), having('undecided')];
  const hold = checkDelayUs > 0 ? `held ${describeDuration(checkDelayUs)} ago` : 'hold';
  const past = earlier.filter(({ verdict, severity }) => verdict === earlier[0]?.verdict && severity !== 'good');
  const present =
    now.length > 0
      ? describeOngoing(now, { checkDelayUs })
      : undecided.length > 0
        ? `${undecided.length} of ${verdicts.length} invariants cannot be decided, and the rest ${hold}.`
        : `All ${verdicts.length} invariants ${hold}.`;
  return {
    text: past.length === 0 ? present : `${present} ${describePast(past)}.`,
    tone: worstOf(problems.map(({ severity }) => severity)),
  };
}
