/** The letters by which a hint refers to steps of the trace. */
import type { StepRow } from './trace-table.ts';
import type { FactPart } from './types.ts';

/** On a laptop, more lines than these would push the diagram or the trace off the screen. */
const maxActions = 8;

/** The steps to show below the hint: all with a letter, or, if they are long, those that `facts` names. */
export function chooseFirstSteps(steps: readonly StepRow[], facts: readonly FactPart[]): readonly StepRow[] {
  const lettered = steps.filter(({ mark }) => mark !== '');
  const letters = facts.map(({ letter }) => letter);
  const named = lettered.filter(({ mark }) => letters.includes(mark));
  const isLong = lettered.flatMap(({ actions }) => actions).length > maxActions;
  return isLong && named.length > 0 ? named : lettered;
}
