/** Gives a letter to each step that proves a violation, in the trace and in the hint. */
import { withoutQuotes, withQuotes } from '../../runtime/program/wording.ts';
import type { Cite, Violation } from './checks/check.ts';
import { listCitedSteps, writeFacts } from './hint.ts';
import type { TimedExchange } from './types.ts';

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

interface Marked {
  readonly steps: readonly TimedExchange[];
  readonly facts: string;
  /** A report with secret seeds has no trace, so this text has no letters. */
  readonly secretFacts: string;
}

/** The checks work on copies of the steps. All copies of a step share its `input`, which therefore identifies it. */
export function markEvidence(steps: readonly TimedExchange[], { evidence, roles, hint, at }: Violation): Marked {
  const write = (cite: Cite, fillIn = withQuotes): string => fillIn((quote) => writeFacts(hint, quote, cite));
  const inputs = new Set([...evidence, ...listCitedSteps(hint)].map((step) => step?.input));
  const inOrder = steps.filter((step) => step.at <= at && inputs.has(step.input));
  const marks = new Map(inOrder.map(({ input }, i) => [input, letters[i]]));
  return {
    steps: steps.map((step, i) => {
      const role = roles?.get(i) ?? marks.get(step.input);
      return role === undefined ? step : { ...step, role };
    }),
    facts: write(({ input }) => (marks.get(input) === undefined ? '' : ` (${marks.get(input)})`)),
    secretFacts: write(() => '', withoutQuotes),
  };
}
