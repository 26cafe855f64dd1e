/** The title of the Verdicts view says first whether anything is wrong now. */
import { expect, it } from 'vitest';
import { statusLineOf } from '../../../../../services/web/data/analysis/status-line.ts';
import { invariantDescriptions } from '../../../../../services/web/text/invariants.ts';
import { verdictLineOf } from '../../../../../services/web/views/overview/summary-lines.ts';
import { partStatusOf } from '../../../../../services/web/views/part-view/part-status.ts';
import { violationTitles } from '../../../../../services/web/views/verdicts/titles.ts';
import { stateView } from '../../../../helpers/unit/frames.ts';

const [held, atRisk, undecided] = [{ verdict: 'holds' }, { verdict: 'at-risk' }, { verdict: 'inconclusive' }];
const earlier = { verdict: 'expected-violation', isViolated: true };
const now = { ...earlier, ongoing: earlier };
const bug = { verdict: 'bug', isViolated: true };

it.each([
  [[], 'plain', 'No invariant has been checked yet.'],
  [[held, atRisk], 'good', 'All 2 invariants hold now.'],
  [[held, undecided], 'plain', '1 of 2 invariants cannot be decided, and the rest hold now.'],
  [[held, earlier], 'good', 'All 2 invariants hold now. Earlier, mutex.b was violated, as expected after a fault.'],
  [
    [held, { ...undecided, isViolated: true }],
    'warn',
    'All 2 invariants hold now. Earlier, mutex.b was violated, possibly by a bug.',
  ],
  [[held, bug], 'bad', 'All 2 invariants hold now. Earlier, mutex.b was violated by a bug.'],
  [[now, earlier, held], 'bad', 'mutex.a does not hold now, as expected after a fault.'],
  [
    [now, now, bug, bug],
    'bad',
    '2 invariants do not hold now, as expected after a fault. Earlier, 2 invariants were violated by a bug.',
  ],
])('sums up case %#, as seriously as the other views', (kinds, tone, text) => {
  const state = stateView({ verdicts: kinds.map((kind, i) => ({ ...kind, rule: `mutex.${'abcd'[i]}` })) });
  expect(verdictLineOf(state)).toEqual({ tone, text });
  if (kinds.length > 0)
    expect([partStatusOf(state, 'lock').tone, statusLineOf(state, () => undefined, 0).tone]).toEqual([tone, tone]);
});

it('has a title for the violation of each invariant', () =>
  expect(Object.keys(violationTitles).sort()).toEqual(Object.keys(invariantDescriptions).sort()));
