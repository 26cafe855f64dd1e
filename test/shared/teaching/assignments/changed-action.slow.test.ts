/** The trace shows the one step in which a correct program was changed. `SEEDS=1000` plays more changes. */
import { expect, it } from 'vitest';
import { playChangedAction } from '../../../programs/changed-action.ts';
import { findFalseStatements } from '../../../programs/hint-oracle.ts';

const seeds = Number(process.env.SEEDS ?? 80);
/** The median number of lines in the traces of 0.9.0, for the first 1,000 seeds. */
const releasedMedian = 38;

it('shows the marked steps, and nearly always the changed step', { timeout: 3_000 * seeds }, () => {
  const lengths = [];
  const hidden = [];
  for (let seed = 1; seed <= seeds; seed += 1) {
    const outcome = playChangedAction(seed);
    if (outcome === undefined) continue;
    const { title, failure, changed } = outcome;
    const marked = failure.steps.filter(({ role }) => role !== undefined);
    if (failure.unanswered === undefined) expect(marked.length, title).toBeGreaterThan(0);
    else expect(failure.trace.at(-2), title).toContain('(no valid answer)');
    for (const { at, node, role } of marked)
      expect(failure.trace.join('\n'), title).toMatch(new RegExp(`${(at / 1e6).toFixed(6)} +n${node} +${role} `));
    if (!failure.scenario.isLogical) expect.soft(findFalseStatements(failure), title).toEqual([]);
    if (!failure.shown.includes(changed)) hidden.push(title);
    lengths.push(failure.trace.length);
  }
  expect(lengths.length).toBeGreaterThan(seeds / 4);
  expect(hidden.length, hidden.join('\n')).toBeLessThanOrEqual(lengths.length / 10);
  expect(lengths.toSorted((a, b) => a - b)[Math.floor(lengths.length / 2)]).toBeLessThanOrEqual(releasedMedian);
});
