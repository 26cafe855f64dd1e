/** Builds a hint from facts and advice. */
import { type Quote, showChosen } from '../../runtime/program/wording.ts';
import type { Fact, Hint } from './checks/check.ts';
import type { Phrase } from './phrase.ts';
import type { Advice, Explanation, FactPart, TimedExchange } from './types.ts';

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

export const listFacts = (hint: Hint | undefined, quote: Quote): readonly Phrase[] =>
  flatten(hint)
    .filter((part) => typeof part !== 'object')
    .map((fact) => [typeof fact === 'string' ? fact : fact(quote)].flat());

export const listCitedSteps = (hint: Hint | undefined): readonly TimedExchange[] =>
  listFacts(hint, showChosen)
    .flat()
    .flatMap((part) => (typeof part === 'string' ? [] : [part.step]));

/** One entry for each label. */
export function adviceOf(hint: Hint | undefined): readonly Advice[] {
  const all = flatten(hint).filter((part) => typeof part === 'object');
  const byLabel = Map.groupBy(all, ({ label }) => label);
  return [...byLabel].map(([label, same]) => ({ label, text: same.map(({ text }) => text).join(' ') }));
}

export const formatAdvice = ({ label, text }: Advice): string => `${label}: ${text}`;

/** The text between two letters becomes one part, so that a browser can translate it as a whole. */
export function joinFacts(facts: readonly (readonly FactPart[])[]): readonly FactPart[] {
  const spaced = facts
    .filter(({ length }) => length > 0)
    .flatMap((parts, i): readonly FactPart[] => (i === 0 ? parts : [{ text: ' ' }, ...parts]));
  const joined: FactPart[] = [];
  for (const part of spaced) {
    const continues = part.letter === undefined && joined.at(-1)?.letter === undefined;
    joined.push(continues ? { text: (joined.pop()?.text ?? '') + part.text } : part);
  }
  return joined;
}

export const formatFacts = (facts: readonly FactPart[]): string => facts.map(({ text }) => text).join('');

export function createExplanation(message: string, facts: readonly FactPart[], advice: readonly Advice[]): Explanation {
  const hint = [formatFacts(facts), ...advice.map(formatAdvice)].filter(Boolean).join(' ') || undefined;
  return { message, facts, advice, hint };
}
