/** The title of the Verdicts view says first whether anything is wrong now. */
import { expect, it } from 'vitest';
import { invariantDescriptions } from '../../../../../services/web/text/invariants.ts';
import { headlineOf, violationTitles } from '../../../../../services/web/verdicts/titles.ts';
import { splitByStanding } from '../../../../../shared/checkers/standing.ts';

const [held, atRisk, undecided] = [{ verdict: 'holds' }, { verdict: 'at-risk' }, { verdict: 'inconclusive' }];
const earlier = { verdict: 'expected-violation', isViolated: true };
const now = { ...earlier, ongoing: earlier };
const bug = { verdict: 'bug', isViolated: true };

it.each([
  [[], 'plain', 'No invariant has been checked yet'],
  [[held, atRisk], 'good', 'No invariant is violated'],
  [[held, undecided], 'plain', 'No violation was seen, but 1 invariant is undecided'],
  [[held, earlier], 'good', 'No invariant is violated now. 1 invariant was violated earlier'],
  [[atRisk, earlier, earlier], 'warn', 'No invariant is violated now. 2 invariants were violated earlier'],
  [[bug], 'bad', 'No invariant is violated now. 1 invariant was violated earlier. One violation is a bug'],
  [[now, earlier, held], 'bad', '1 invariant does not hold now'],
  [[now, now, bug, bug], 'bad', '2 invariants do not hold now. 2 violations are bugs'],
])('sums up case %#', (verdicts, tone, text) => expect(headlineOf(splitByStanding(verdicts))).toEqual({ tone, text }));

it('has a title for the violation of each invariant', () =>
  expect(Object.keys(violationTitles).sort()).toEqual(Object.keys(invariantDescriptions).sort()));
