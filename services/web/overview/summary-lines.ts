/** The Overview's one line about the lock, and its one line about the verdicts. */

import { formatAll } from '../../../shared/checkers/plural.ts';
import type { StateView } from '../../console/protocol/live-frames.ts';

export interface SummaryLine {
  readonly text: string;
  readonly tone: 'plain' | 'good' | 'warn' | 'bad';
}

export function lockLineOf({ nodes, mutex }: Pick<StateView, 'nodes' | 'mutex'>): SummaryLine {
  if (mutex === null) return { text: 'This cluster runs no lock.', tone: 'plain' };
  const namesIn = (state: string): readonly string[] =>
    nodes.filter((node) => node.mutex?.state === state).map(({ name }) => name);
  const [holders, waiting] = [namesIn('held'), namesIn('wanted').length];
  const queue = waiting === 0 ? '' : `, and ${waiting === 1 ? '1 node waits' : `${waiting} nodes wait`} for it`;
  if (holders.length > 1) return { text: `${formatAll(holders)} hold the lock at the same time${queue}.`, tone: 'bad' };
  return { text: `${holders[0] ?? 'Nobody'} holds the lock${queue}.`, tone: 'plain' };
}

export function verdictLineOf({ verdicts }: Pick<StateView, 'verdicts'>): SummaryLine {
  const rulesWith = (kind: string): readonly string[] =>
    verdicts.filter(({ verdict }) => verdict === kind).map(({ rule }) => rule);
  const [bugs, violations, undecided] = [rulesWith('bug'), rulesWith('expected-violation'), rulesWith('inconclusive')];
  const subjectOf = (rules: readonly string[]): string =>
    rules.length === 1 ? `The invariant ${rules[0]} was` : `${rules.length} invariants were`;
  if (verdicts.length === 0) return { text: 'No invariant has been checked yet.', tone: 'plain' };
  if (bugs.length > 0) return { text: `${subjectOf(bugs)} violated by a bug.`, tone: 'bad' };
  if (violations.length > 0)
    return { text: `${subjectOf(violations)} violated, as expected after a fault.`, tone: 'warn' };
  if (undecided.length > 0)
    return {
      text: `No invariant is violated, and ${undecided.length} of ${verdicts.length} cannot be decided.`,
      tone: 'plain',
    };
  return { text: `All ${verdicts.length} invariants have held.`, tone: 'good' };
}
