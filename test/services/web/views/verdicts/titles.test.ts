/** The title of the Verdicts view says first whether anything is wrong now. */
import { expect, it } from 'vitest';
import { formatStatus, plain } from '../../../../../services/lab/terminal/table.ts';
import { partStatusOf } from '../../../../../services/web/components/part-view/part-status.ts';
import { statusLineOf } from '../../../../../services/web/data/analysis/status-line.ts';
import { verdictLineOf, violationLineOf } from '../../../../../services/web/data/analysis/summary-lines.ts';
import { invariantDescriptions } from '../../../../../services/web/text/invariants.ts';
import { violationTitles } from '../../../../../services/web/text/violation-titles.ts';
import { withoutOutdated } from '../../../../../shared/monitor/sentences/alerts.ts';
import { nodeView, stateView } from '../../../../helpers/unit/frames.ts';

const [held, atRisk, undecided] = [{ verdict: 'holds' }, { verdict: 'at-risk' }, { verdict: 'inconclusive' }];
const earlier = { verdict: 'expected-violation', isViolated: true };
const now = { ...earlier, ongoing: earlier };
const bug = { verdict: 'bug', isViolated: true };

it.each([
  [[], 'plain', 'No invariant has been checked yet.'],
  [[held, atRisk], 'good', 'All 2 invariants hold.'],
  [[held, undecided], 'plain', '1 of 2 invariants cannot be decided, and the rest hold.'],
  [
    [held, { ...undecided, isViolated: true }],
    'warn',
    'Earlier, mutex.b was violated, possibly by a bug. All 2 invariants hold now.',
  ],
  [[held, bug], 'bad', 'Earlier, mutex.b was violated by a bug. All 2 invariants hold now.'],
  [[now, earlier, held], 'warn', 'Expected after a fault: a violation.'],
  [
    [now, { ...now, rule: 'mutex.exclusion' }],
    'bad',
    'Expected after a fault: two nodes in the critical section at the same time.',
  ],
  [[now, now, bug, bug], 'bad', 'Expected after a fault: a violation. Earlier, 2 invariants were violated by a bug.'],
])('sums up case %#, as seriously as the other views', (kinds, tone, text) => {
  const state = stateView({
    verdicts: kinds.map((kind, i) => ({ rule: `mutex.${'abcd'[i]}`, finding: 'x', ...kind })),
  });
  expect(verdictLineOf(state)).toEqual({ tone, text });
  if (kinds.length > 0)
    expect([partStatusOf(state, 'lock').tone, statusLineOf(state, () => undefined, 0).tone]).toEqual([tone, tone]);
});

it('names an expected violation that is over, which the other views leave out', () => {
  const state = stateView({ verdicts: [held, earlier].map((kind, i) => ({ rule: `mutex.${'ab'[i]}`, ...kind })) });
  const text = 'Earlier, mutex.b was violated, as expected after a fault. All 2 invariants hold now.';
  expect(verdictLineOf(state)).toEqual({ tone: 'warn', text });
  expect([partStatusOf(state, 'lock').tone, statusLineOf(state, () => undefined, 0).tone]).toEqual(['good', 'good']);
});

it('has a title for the violation of each invariant', () =>
  expect(Object.keys(violationTitles).sort()).toEqual(Object.keys(invariantDescriptions).sort()));

it.each([
  [held, 'held at the last check'],
  [now, 'at the last check'],
])('says that a check is late (%#)', (kind, text) =>
  expect(verdictLineOf(stateView({ verdicts: [{ ...kind, rule: 'mutex.a' }], checkDelayUs: 2e6 })).text).toContain(
    text,
  ),
);

it('shows an earlier bug in the views of the other parts too', () => {
  const finding = { finding: 'off by +10 min' };
  const state = stateView({ verdicts: [{ ...bug, rule: 'clock.bound', ...finding }] });
  expect(partStatusOf(state, 'lock')).toMatchObject({ tone: 'bad', text: expect.stringMatching(/bug.* \+10 min/) });
});

it.each([
  [[held, atRisk, undecided, earlier], undefined],
  [[held, now], 'Expected after a fault: a violation.'],
  [[held, bug], 'Earlier, mutex.b was violated by a bug.'],
])('has a line in the Overview only for a violation (%#)', (kinds, text) => {
  const verdicts = kinds.map((kind, i) => ({ rule: `mutex.${'abcd'[i]}`, ...kind }));
  expect(violationLineOf(stateView({ verdicts }))?.text).toBe(text);
});

/** The summary of each screen of the page. */
const summariesOf = (state) => [
  verdictLineOf(state),
  violationLineOf(state),
  statusLineOf(state, () => undefined, 0),
  ...['clock', 'election', 'lock'].map((part) => partStatusOf(state, part)),
];
const terminalOf = (state) => formatStatus(state, { rows: 99, columns: 200, paint: plain }).join('\n');
const leads = (name) => ({ leader: name });

it.each([
  ['election.one-leader', leads, 'classic', 'warn', /kmc and mit are leaders .* violation if it lasts/],
  ['election.one-lease', leads, 'safe', 'warn', /kmc and mit are leaders .* violation if .* lease/],
  ['mutex.exclusion', () => ({ mutex: { state: 'held' } }), 'classic', 'bad', /kmc and mit hold the lock .* violates/],
])(
  'no screen is green while two nodes contradict %s, although its verdict holds',
  (rule, fieldsOf, mode, tone, text) => {
    const nodes = ['kmc', 'mit'].map((name) => nodeView(name, {}, fieldsOf(name)));
    const verdicts = [rule, 'clock.bound'].map((one) => ({ ...held, rule: one }));
    const state = stateView({ verdicts, nodes, leader: 'mit', setup: { mode } });
    for (const line of summariesOf(state)) expect(line).toMatchObject({ tone, text: expect.stringMatching(text) });
    expect(terminalOf(state)).toMatch(text);
    expect(terminalOf(state)).not.toMatch(/invariants? holds?/);
    expect(withoutOutdated(state)).toEqual([verdicts[1]]);
    // A milder violation does not hide them.
    expect(verdictLineOf({ ...state, verdicts: [{ ...now, rule: 'clock.bound' }] }).text).toMatch(text);
  },
);

it.each([
  [{ isBusy: true }, undefined],
  [{}, { assumption: 'awake-observer' }],
  [{}, { assumption: 'no-long-pause' }],
])('no screen suggests a bug after a stall (%#)', (fields, cause) => {
  const verdicts = ['clock.bound', 'election.agreement', 'mutex.votes'].flatMap((rule) => [
    { ...undecided, rule, cause },
    { ...undecided, rule: `${rule}2`, cause, isViolated: true },
  ]);
  const lines = summariesOf(stateView({ verdicts, ...fields }));
  expect(lines.map((line) => line?.text).join()).not.toMatch(/bug|decided|violated/);
  expect(lines[0]).toEqual({ tone: 'plain', text: expect.stringMatching(/^Some checks were skipped/) });
});
