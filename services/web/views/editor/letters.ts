/** The letters by which a hint refers to steps of the trace. */
import type { StepRow } from '../../../../shared/teaching/assignments/trace-table.ts';

/** `(A)`, or `A:` for the events of a logical clock. */
const letterPattern = /(\([A-Z]\)|\b[A-Z]:)/;

/** On a laptop, more lines than these would push the diagram off the screen. */
const maxActions = 8;

export interface TextPart {
  readonly text: string;
  readonly letter: string | undefined;
}

export const splitAtLetters = (facts: string): readonly TextPart[] =>
  facts
    .split(letterPattern)
    .map((text, i) => ({ text, letter: i % 2 === 0 ? undefined : text.replaceAll(/[():]/g, '') }));

/** The steps to show above the diagram: all with a letter, or, if they are long, those that `facts` names. */
export function chooseFirstSteps(steps: readonly StepRow[], facts: string): readonly StepRow[] {
  const lettered = steps.filter(({ mark }) => mark !== '');
  const letters = splitAtLetters(facts).map(({ letter }) => letter);
  const named = lettered.filter(({ mark }) => letters.includes(mark));
  const isLong = lettered.flatMap(({ actions }) => actions).length > maxActions;
  return isLong && named.length > 0 ? named : lettered;
}
