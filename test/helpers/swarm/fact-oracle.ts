/** What the oracles of facts share. A set of checks has one function for each kind of fact that it knows. */
import { expect } from 'vitest';
import { wordDraft } from '../../../shared/monitor/steps/story.ts';

export const areSame = (a, b) => `${[...new Set(a)].toSorted()}` === `${[...new Set(b)].toSorted()}`;

/** A fact without a check fails. */
export function expectTrueFacts(facts, checks, context) {
  for (const fact of facts)
    if (!checks[fact.kind]?.(fact)) expect.fail(`${JSON.stringify(fact)} is not true in ${context}`);
}

/** The step says nothing but its facts, and these are true. Returns them. */
export function expectTrueStep({ nodeLabels }, step, checks, context) {
  expect(step, context).toEqual(wordDraft({ picture: step.picture, ...step.facts }, nodeLabels.nameOf));
  const facts = Object.values(step.facts).flat();
  expectTrueFacts(facts, checks, context);
  return facts;
}

const ascending = (ids) => `${ids.toSorted((a, b) => a - b)}`;
const linksOf = (some) => some.map(({ from, to }) => `${from} ${to}`);

/** The facts about arrows that are known to be true. */
export const arrowChecks = (arrows) => ({
  sends: ({ name, links }) =>
    arrows.every(({ label }) => label === name) &&
    links.length === arrows.length &&
    areSame(linksOf(links), linksOf(arrows)),
  'not-arrived': ({ reason, receivers, hasOneSender }) =>
    ascending(receivers) ===
      ascending(arrows.filter((arrow) => (arrow.reason ?? arrow.outcome) === reason).map(({ to }) => to)) &&
    hasOneSender === (new Set(arrows.map(({ from }) => from)).size === 1),
});
