import { expect, it, vi } from 'vitest';
import { BrokenAssumptions } from '../../../shared/checkers/broken-assumptions.ts';
import { Findings } from '../../../shared/checkers/findings.ts';
import { clockAssumptions } from '../../../shared/checkers/invariant-assumptions.ts';
import { listPossibleCauses } from '../../../shared/checkers/possible-causes.ts';
import { PresumedCrashes } from '../../../shared/checkers/presumed-crashes.ts';

const broken = (description, second, fields = {}) => ({
  assumption: 'no-loss',
  description,
  fault: description,
  of: [1, 2],
  from: second * 1e6,
  until: second * 1e6,
  proof: [],
  ...fields,
});
const [a, b] = [broken('a', 1), broken('b', 5)];
const effect = broken('effect', 3, { fault: undefined });
const otherLink = { fault: 'a', of: [1, 3] };
const namesOf = (causes = []) => causes.map(({ description }) => description).join();

function recordsOf(all, isComplete = true) {
  const brokenAssumptions = new BrokenAssumptions({ aftermath: 0 });
  for (const one of all) brokenAssumptions.add(one);
  return {
    brokenAssumptions,
    faults: { isComplete, presumedCrashes: new PresumedCrashes(), listBehind: ({ behind = [] }) => behind },
  };
}

it.each([
  ['two faults', b, [a, b], 'a,b'],
  ['a fault and its effect', a, [{ ...effect, behind: [a] }], ''],
  ['an effect of two faults', { ...effect, behind: [b, a] }, [], 'a,b'],
  ['an effect of no known fault', { ...effect, of: [] }, [a, b], 'a,effect,b'],
  ['an effect at the start', { ...effect, from: 0 }, [a, b], 'effect,a,b'],
  ['a setting', { ...effect, of: [], from: 0 }, [a, b], ''],
  ['a fault of all links from the start', broken('c', 0, { of: [] }), [a], 'c,a'],
  ['an inferred restart', a, [{ ...b, proof: [{ seq: 0, kind: 'node.started' }] }], ''],
  ['two links of one command', a, [broken('c', 1, otherLink)], ''],
  ['two commands of one kind', a, [broken('c', 1.001, otherLink)], 'a,c'],
  ['a repeated fault', a, [broken('c', 5, { fault: 'a' }), broken('a', 7, { fault: 'c' })], ''],
])('lists the causes for %s', (_, cause, others, names) =>
  expect(namesOf(listPossibleCauses(cause, others, 9e6, recordsOf([])))).toBe(names),
);

it('does not write the descriptions of every pair, if many effects have the same faults', () => {
  const toText = vi.fn(() => 'c');
  const others = [a, broken('c', 5, { description: { toString: toText } })].flatMap((one) => Array(100).fill(one));
  expect(listPossibleCauses(a, others, 9e6, recordsOf([]))).toHaveLength(2);
  expect(toText.mock.calls.length).toBeLessThan(others.length);
});

it('allows for the time that one command needs to reach real nodes', () =>
  expect(listPossibleCauses(a, [broken('c', 1.001, otherLink)], 9e6, recordsOf([], false))).toEqual([]));

it('traces clocks that disagree back to the faults of clocks before that', () => {
  const [assumption] = clockAssumptions.bound;
  const records = recordsOf([a, effect, b, broken('later', 20)].map((one) => ({ ...one, assumption })));
  const cause = { ...effect, assumption: 'agreeing-clocks', from: 6e6 };
  expect(namesOf(listPossibleCauses(cause, [], 9e6, records))).toBe('a,b');
});

const violation = { kind: 'conflict', since: 0, at: 9e6, description: 'it went wrong', proof: [] };
const crash = broken('crash', 7, { assumption: 'no-crash', proof: [{ seq: 4, trueUs: 7e6 }] });

function findingsOf(records, conflicts = []) {
  const calm = { findDisturbance: () => crash, listDisturbances: () => [crash], conflictsAt: () => conflicts };
  return new Findings('rule', ['no-loss'], { ...records, calm, findLastingDamage: () => undefined });
}

it.each([
  [{}, 'a,b'],
  [{ beganAt: 4e6 }, ''],
  [{ or: { since: 0, at: 9e6, assumptions: ['no-crash'] } }, 'a,b,crash'],
  [{ or: { since: 0, at: 9e6, assumptions: ['no-crash'] }, beganAt: 6e6 }, 'a,b'],
  [{ calm: 'led' }, 'a,b,crash'],
  [{ unsure: { ...effect, assumption: 'complete-history' } }, ''],
])('the verdict on a violation with %j lists %j, while it lasts and afterwards', (fields, names) => {
  const findings = findingsOf(recordsOf([a, b, crash]));
  const one = { ...violation, ...fields };
  const during = findings.verdict(9e6, '', [one]);
  findings.record(one);
  for (const { possibleCauses, evidence = [] } of [during, findings.verdict(60e6, '')])
    expect([namesOf(possibleCauses), evidence.length]).toEqual([names, Number(names.includes('crash'))]);
});

it('names the possible causes in the order of time', () => {
  const findings = findingsOf(recordsOf([{ ...effect, behind: [a, b] }]));
  findings.record(violation);
  expect(findings.verdict(60e6, '').detail).toContain('it went wrong. Possible causes: a; b.');
});

it('adds a fault that is reported late, after the setting that made the violation likely', () => {
  const records = recordsOf([a]);
  const findings = findingsOf(records, [broken('setting', 0)]);
  findings.record(violation);
  expect(findings.verdict(60e6, '')).not.toHaveProperty('possibleCauses');
  records.brokenAssumptions.add(b);
  const { possibleCauses, detail } = findings.verdict(60e6, '');
  expect(possibleCauses.map(({ atUs }) => atUs)).toEqual([0, 1e6, 5e6]);
  expect(detail).toContain('Possible causes: setting; a; b.');
});
