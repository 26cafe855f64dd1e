/** Builds a hint from facts and advice, and takes it apart again. */
import type { Quote } from '../../runtime/program/wording.ts';
import type { Cite, Fact, Hint } from './checks/check.ts';
import type { Advice, Explanation, TimedExchange } from './types.ts';

export const joinHints = (...parts: readonly (Hint | undefined)[]): Hint => ({ parts });

export const advise = (text: string): Advice => ({ label: 'Advice', text });

/** It takes at least two causes, because a single one would read as the diagnosis. */
export const listUsualCauses = (...causes: readonly [string, string, ...string[]]): Advice => ({
  label: 'Usual causes',
  text: `${causes.slice(0, -1).join(', ')}, or ${causes.at(-1)}.`,
});

function flatten(hint: Hint | undefined): readonly (Fact | Advice)[] {
  if (hint === undefined) return [];
  return typeof hint === 'object' && 'parts' in hint ? hint.parts.flatMap(flatten) : [hint];
}

export const writeFacts = (hint: Hint | undefined, quote: Quote, cite: Cite): string =>
  flatten(hint)
    .filter((part) => typeof part !== 'object')
    .map((fact) => (typeof fact === 'string' ? fact : fact(quote, cite)))
    .join(' ');

export function listCitedSteps(hint: Hint | undefined): readonly TimedExchange[] {
  const cited: TimedExchange[] = [];
  const cite: Cite = (step) => {
    cited.push(step);
    return '';
  };
  writeFacts(hint, (chosen) => chosen, cite);
  return cited;
}

/** One entry for each label. */
export function adviceOf(hint: Hint | undefined): readonly Advice[] {
  const all = flatten(hint).filter((part) => typeof part === 'object');
  const byLabel = Map.groupBy(all, ({ label }) => label);
  return [...byLabel].map(([label, same]) => ({ label, text: same.map(({ text }) => text).join(' ') }));
}

export const formatAdvice = ({ label, text }: Advice): string => `${label}: ${text}`;

export const appendAdvice = (facts: string | undefined, advice: readonly Advice[]): string | undefined =>
  [facts, ...advice.map(formatAdvice)].filter(Boolean).join(' ') || undefined;

/** The hint without its advice. It is empty if there is nothing else. */
export const factsOf = ({ hint = '', advice = [] }: Explanation): string =>
  hint.slice(0, hint.length - advice.map(formatAdvice).join(' ').length).trimEnd();
