/** Compares two runs of the same scenario. */
import type { ProgramAction } from '../../../runtime/program/protocol.ts';
import { joinHints, listUsualCauses } from '../hint.ts';
import { nameOf } from '../text.ts';
import { describeAction, shorten } from '../trace.ts';
import type { TimedExchange } from '../types.ts';
import type { Violation } from './check.ts';

const actionsOf = ({ actions }: TimedExchange): readonly ProgramAction[] =>
  actions.filter(({ type }) => type !== 'log');

/**
 * Finds the first step with different actions. The simulator is deterministic, so all inputs up to that step are equal.
 * If one run is shorter, because the program failed, only the steps that exist in both runs are compared.
 */
export function compareRuns(first: readonly TimedExchange[], second: readonly TimedExchange[]): Violation | undefined {
  for (const [i, step] of first.entries()) {
    const repeated = second[i];
    if (repeated === undefined) break;
    const before = actionsOf(step);
    const after = actionsOf(repeated);
    if (JSON.stringify(before) === JSON.stringify(after)) continue;
    const differing = before.findIndex((action, j) => JSON.stringify(action) !== JSON.stringify(after[j]));
    const describe = (actions: readonly ProgramAction[]): string => {
      const action = actions[differing < 0 ? before.length : differing];
      return action === undefined ? 'nothing' : shorten(describeAction(action), 120);
    };
    const { at, node, input } = step;
    return {
      invariant: 'program.determinism',
      message: (quote) =>
        `In two runs with the same input, ${nameOf(node)} did different things in ${quote(`its step ${input.step}`, 'one step')} (${input.type}).`,
      hint: joinHints(
        (quote) =>
          `${quote(`First run: ${describe(before)}. Second run: ${describe(after)}. `, '')}The actions may depend only on the inputs, which include now, clock and the seed from init.`,
        listUsualCauses('the program reads the real time', 'it draws random numbers without that seed'),
      ),
      at,
      evidence: [step],
      nodes: [node],
    };
  }
  return undefined;
}
