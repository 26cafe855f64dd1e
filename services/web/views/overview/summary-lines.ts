/** The Overview's one line about the lock, and its one line about the verdicts. */

import { type Problem, problemsOf, type Severity, worstOf } from '../../../../shared/checkers/standing.ts';
import { isSilent } from '../../../../shared/core/node-state.ts';
import type { StateView } from '../../../console/protocol/live-frames.ts';
import { findOverlap, holdersOf } from '../../data/analysis/conditions.ts';
import { describePast, subjectOf } from '../../text/problems.ts';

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

/** Says first what is true now, and then what went wrong earlier. It is also the title of the Verdicts view. */
export function verdictLineOf({ verdicts }: Pick<StateView, 'verdicts'>): SummaryLine {
  if (verdicts.length === 0) return { text: 'No invariant has been checked yet.', tone: 'plain' };
  const problems = problemsOf(verdicts);
  const having = (time: Problem['when']): readonly Problem[] => problems.filter(({ when }) => when === time);
  const [now, earlier, undecided] = [having('now'), having('earlier'), having('undecided')];
  // A violation that is over and explained is left out while another goes on.
  const past = earlier.filter(
    ({ verdict, severity }) => verdict === earlier[0]?.verdict && (now.length === 0 || severity !== 'good'),
  );
  const present =
    now.length > 0
      ? describePresent(now)
      : undecided.length > 0
        ? `${undecided.length} of ${verdicts.length} invariants cannot be decided, and the rest hold now.`
        : `All ${verdicts.length} invariants hold now.`;
  return {
    text: past.length === 0 ? present : `${present} ${describePast(past)}.`,
    tone: worstOf(problems.map(({ severity }) => severity)),
  };
}

function describePresent(problems: readonly Problem[]): string {
  const bugs = problems.filter(({ verdict }) => verdict === 'bug');
  if (bugs.length > 0) return `${subjectOf(bugs, 'is', 'are')} violated by a bug.`;
  const reason = problems[0]?.verdict === 'inconclusive' ? 'and this may be a bug' : 'as expected after a fault';
  return `${subjectOf(problems, 'does', 'do')} not hold now, ${reason}.`;
}
