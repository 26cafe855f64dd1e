/** Gives a letter to each step that proves a violation, in the trace and in the hint. */
import { hideChosen, showChosen } from '../../runtime/program/wording.ts';
import type { Violation } from './checks/check.ts';
import { joinFacts, listCitedSteps, listFacts } from './hint.ts';
import type { Phrase } from './phrase.ts';
import type { FactPart, TimedExchange } from './types.ts';

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

interface Marked {
  readonly steps: readonly TimedExchange[];
  readonly facts: readonly FactPart[];
  /** A report with secret seeds has no trace, so these have no letters in brackets. */
  readonly secretFacts: readonly FactPart[];
}

/** The checks work on copies of the steps. All copies of a step share its `input`, which therefore identifies it. */
export function markEvidence(steps: readonly TimedExchange[], { evidence, roles, hint, at }: Violation): Marked {
  const inputs = new Set([...evidence, ...listCitedSteps(hint)].map((step) => step?.input));
  const inOrder = steps.filter((step) => step.at <= at && inputs.has(step.input));
  const marks = new Map(inOrder.map(({ input }, i) => [input, letters[i]]));

  const write = (fact: Phrase, hasTrace: boolean): readonly FactPart[] =>
    fact.flatMap((part) => {
      if (typeof part === 'string') return [{ text: part }];
      const letter = marks.get(part.step.input);
      if (letter === undefined) return [];
      if (part.isLabel) return [{ text: `${letter}:`, letter }];
      return hasTrace ? [{ text: ' ' }, { text: `(${letter})`, letter }] : [];
    });

  return {
    steps: steps.map((step, i) => {
      const role = roles?.get(i) ?? marks.get(step.input);
      return role === undefined ? step : { ...step, role };
    }),
    facts: joinFacts(listFacts(hint, showChosen).map((fact) => write(fact, true))),
    secretFacts: joinFacts(listFacts(hint, hideChosen).map((fact) => write(fact, false))),
  };
}
