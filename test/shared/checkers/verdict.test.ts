/** Tests how a verdict follows from violations and broken assumptions. */
import { describe, expect, it } from 'vitest';
import { BrokenAssumptions, forever } from '../../../shared/checkers/broken-assumptions.ts';
import { Dispatcher } from '../../../shared/checkers/dispatcher.ts';
import { Findings, type Violation } from '../../../shared/checkers/findings.ts';
import { problemsOf, splitByStanding } from '../../../shared/checkers/standing.ts';
import { mergeVerdicts, pastViolations, type Verdict } from '../../../shared/checkers/verdict.ts';
import type { Assumption } from '../../../shared/core/assumptions.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import { seconds, type TrueTime } from '../../../shared/core/time.ts';

const at = (s: number): TrueTime => (s * 1e6) as TrueTime;

/** A cluster that is always calm, and recovers from a fault at once. */
const premisesOf = (brokenAssumptions: BrokenAssumptions, more = {}) => ({
  brokenAssumptions,
  calm: { conflictsAt: () => [], findDisturbance: () => undefined, recoveredSince: (now) => now },
  faults: new Dispatcher().faults,
  areFaultsLocal: true,
  findLastingDamage: () => undefined,
  ...more,
});

/** An invariant that assumes FIFO links. A broken assumption explains violations until 2 s after its end. */
class Invariant {
  readonly #brokenAssumptions = new BrokenAssumptions({ aftermath: seconds(2) });
  readonly findings: Findings;

  constructor(premises = {}) {
    this.findings = new Findings('a.rule', ['fifo'], premisesOf(this.#brokenAssumptions, premises));
  }

  breaks(assumption: Assumption, from: number, until = from, of: readonly number[] = []): this {
    const end = until === Number.POSITIVE_INFINITY ? forever : at(until);
    this.#brokenAssumptions.add({
      assumption,
      of: of.map(nodeId),
      from: at(from),
      until: end,
      description: `${assumption} broke at ${from}`,
      proof: [],
    });
    return this;
  }
  ends(assumption: Assumption, when: number): this {
    this.#brokenAssumptions.end(assumption, [], at(when));
    return this;
  }
  violated(when: number, more: Partial<Violation> = {}): this {
    this.findings.record({ at: at(when), since: at(when), description: `violated at ${when}`, proof: [], ...more });
    return this;
  }
  found(when: number, now?: Violation): string {
    return this.findings.verdict(at(when), 'summary', now && [now]).verdict;
  }
}

describe('without a violation', () => {
  it('holds, but is at risk while an assumption is broken and shortly after', () => {
    const rule = new Invariant().breaks('fifo', 10, Number.POSITIVE_INFINITY);
    expect([9, 10, 60].map((s) => rule.found(s))).toEqual(['holds', 'at-risk', 'at-risk']);
    rule.ends('fifo', 70);
    expect([72, 72.1].map((s) => rule.found(s))).toEqual(['at-risk', 'holds']);
  });
  it('is at risk from a duplicate id, whatever its assumptions', () =>
    expect(new Invariant().breaks('unique-ids', 1).found(1)).toBe('at-risk'));
  it('ignores assumptions that it does not make', () =>
    expect(new Invariant().breaks('no-loss', 1).found(1)).toBe('holds'));
  it('is inconclusive while the observer is paused, and for ever if the history has a gap', () => {
    expect([1, 9].map((s) => new Invariant().breaks('awake-observer', 1).found(s))).toEqual(['inconclusive', 'holds']);
    expect([1, 9].map((s) => new Invariant().breaks('complete-history', 1).found(s))).toEqual([
      'inconclusive',
      'inconclusive',
    ]);
  });
  it('names the broken assumption', () =>
    expect(new Invariant().breaks('fifo', 1).findings.verdict(at(1), 'summary')).toEqual({
      rule: 'a.rule',
      verdict: 'at-risk',
      isViolated: false,
      finding: 'summary',
      cause: { assumption: 'fifo', description: 'fifo broke at 1' },
      detail:
        'summary. But fifo broke at 1. The algorithm assumes that each link delivers messages in the order in which they were sent.',
    }));
});

describe('a violation', () => {
  it.each<[string, (rule: Invariant) => Invariant, string]>([
    ['nothing', (rule) => rule, 'bug'],
    ['a broken assumption before it', (rule) => rule.breaks('fifo', 9), 'expected-violation'],
    ['one that was long over', (rule) => rule.breaks('fifo', 1, 7.9), 'bug'],
    ['one that came after it', (rule) => rule.breaks('fifo', 10.1), 'bug'],
    ['an unrelated one', (rule) => rule.breaks('no-loss', 9), 'bug'],
    ['a duplicate id', (rule) => rule.breaks('unique-ids', 9), 'expected-violation'],
    ['a paused observer', (rule) => rule.breaks('awake-observer', 9), 'inconclusive'],
    ['hosts with different clocks', (rule) => rule.breaks('common-time', 9), 'inconclusive'],
    ['one before it and one long after', (rule) => rule.breaks('fifo', 1).breaks('fifo', 60), 'bug'],
    [
      'one right before it and one long after',
      (rule) => rule.breaks('fifo', 9).breaks('fifo', 60),
      'expected-violation',
    ],
  ])('after %s', (_, fault, verdict) => {
    expect(fault(new Invariant()).violated(10).found(90)).toBe(verdict);
    // A broken assumption that is reported later explains the violation too.
    expect(fault(new Invariant().violated(10)).found(90)).toBe(verdict);
  });
  it('is explained only by faults of the nodes that it concerns', () => {
    const link = (more: Partial<Violation>): string =>
      new Invariant().breaks('fifo', 9, 9, [1, 2]).violated(10, more).found(10);
    expect([[1, 2, 3], [1], [3]].map((of) => link({ of: of.map(nodeId) }))).toEqual([
      'expected-violation',
      'bug',
      'bug',
    ]);
    expect([[1], [3]].map((about) => link({ about: about.map(nodeId) }))).toEqual(['expected-violation', 'bug']);
    expect(link({ assumptions: ['no-loss'] })).toBe('bug');
  });
  it('remains long after its explanation has ended', () =>
    expect(new Invariant().breaks('fifo', 9).violated(10).found(9_000)).toBe('expected-violation'));
  it('of the current state is not remembered', () => {
    const now: Violation = { at: at(10), since: at(10), description: 'now', proof: [] };
    const rule = new Invariant();
    expect([rule.found(10, now), rule.found(11)]).toEqual(['bug', 'holds']);
    expect(rule.breaks('fifo', 10).found(10, now)).toBe('expected-violation');
  });
  it('of the highest severity decides the verdict', () => {
    const rule = new Invariant().breaks('fifo', 9).violated(10);
    expect(rule.found(20)).toBe('expected-violation');
    expect(rule.breaks('awake-observer', 19).violated(20).found(20)).toBe('inconclusive');
    expect(rule.violated(40).findings.verdict(at(40), '')).toMatchObject({
      verdict: 'bug',
      detail: 'violated at 40. Every assumption held.',
    });
  });
  it('is explained by an active fault in preference to one that has ended', () => {
    const brokenAssumptions = new BrokenAssumptions({ aftermath: seconds(2) });
    const findings = new Findings('a.rule', ['no-long-pause', 'no-loss'], premisesOf(brokenAssumptions));
    brokenAssumptions.add({
      assumption: 'no-long-pause',
      of: [],
      from: at(8),
      until: at(9),
      description: 'it was paused',
      proof: [],
    });
    const now = { at: at(10), since: at(10), description: 'violated', proof: [] };
    expect(findings.verdict(at(10), '', [now]).detail).toBe(
      'violated. Cause: it was paused. The algorithm assumes that no node is paused for longer than the failure detector or a lease allows.',
    );
    brokenAssumptions.add({
      assumption: 'no-loss',
      of: [],
      from: at(9),
      until: at(11),
      description: 'the link is cut',
      proof: [],
    });
    expect(findings.verdict(at(10), '', [now]).detail).toBe(
      'violated. Cause: the link is cut. The algorithm assumes that links lose no message.',
    );
  });
  it.each(['awake-observer', 'complete-history'] as const)(
    'is explained by a known broken assumption in preference to %s',
    (missed) =>
      expect(new Invariant().breaks(missed, 9.5).breaks('fifo', 9).violated(10).found(90)).toBe('expected-violation'),
  );
  it('that is proved is not hidden by an unproved one with the same description', () => {
    const rule = new Invariant().breaks('awake-observer', 9).violated(10, { description: 'a storm' });
    expect(rule.found(10)).toBe('inconclusive');
    expect(rule.violated(40, { description: 'a storm' }).found(40)).toBe('bug');
  });
  it('of an instant lasts only while it recurs', () => {
    const rule = new Invariant().violated(10);
    const ongoingAt = (s) => rule.findings.verdict(at(s), '').ongoing?.finding;
    expect(ongoingAt(10)).toBeUndefined();
    rule.violated(12);
    expect([12, 15, 15.1].map(ongoingAt)).toEqual(['violated at 12', 'violated at 12', undefined]);
    expect(rule.findings.verdict(at(20), '')).toMatchObject({ isViolated: true, atUs: at(10), lastUs: at(12) });
  });
  it('that was shown as a bug is remembered, until a late record explains it', () => {
    const now: Violation = { at: at(10), since: at(10), description: 'now', proof: [] };
    const rule = new Invariant({ isWatched: () => true });
    expect([rule.found(10, now), rule.found(11)]).toEqual(['bug', 'bug']);
    expect(rule.breaks('fifo', 9).found(12)).toBe('expected-violation');
  });
  it('that goes on keeps its cause after the record of that cause is dropped', () => {
    const long: Violation = { at: at(10), since: at(10), description: 'long', proof: [] };
    const rule = new Invariant().breaks('fifo', 9);
    rule.findings.record(long);
    expect(rule.breaks('fifo', 500).found(600, long)).toBe('expected-violation');
  });
  it('is explained by a restart that the console inferred only if nothing else explains it', () => {
    const brokenAssumptions = new BrokenAssumptions({ aftermath: seconds(2) });
    const findings = new Findings('a.rule', ['stable-membership', 'no-loss'], premisesOf(brokenAssumptions));
    const add = (assumption, description, proof) =>
      brokenAssumptions.add({ assumption, of: [], from: at(9), until: at(9), description, proof });
    const cause = () => findings.verdict(at(10), '', [{ at: at(10), since: at(10), proof: [] }]).cause?.description;
    add('stable-membership', 'inferred crash', [{ kind: 'node.stopped', seq: 0 }]);
    add('stable-membership', 'inferred start', [{ kind: 'node.started', seq: 0 }]);
    expect(cause()).toBe('inferred start');
    add('no-loss', 'a cut', []);
    expect(cause()).toBe('a cut');
  });
  it("is explained by the invariant's first assumption, once that is known to be broken", () => {
    const brokenAssumptions = new BrokenAssumptions({ aftermath: seconds(2) });
    const findings = new Findings('a.rule', ['no-long-pause', 'accurate-detector'], premisesOf(brokenAssumptions));
    const broke = (assumption: Assumption): void =>
      brokenAssumptions.add({ assumption, of: [], from: at(1), until: at(1), description: assumption, proof: [] });
    broke('accurate-detector');
    findings.record({ at: at(1), since: at(1), description: 'violated', proof: [] });
    expect(findings.verdict(at(1), '').detail).toBe(
      'violated. Cause: accurate-detector. The algorithm assumes that a running node is never suspected.',
    );
    brokenAssumptions.add({
      assumption: 'no-long-pause',
      of: [],
      from: at(0.5),
      until: at(0.5),
      description: 'an earlier one',
      proof: [],
    });
    expect(findings.verdict(at(1), '').detail).toMatch(
      /^violated. Cause: an earlier one. The algorithm assumes that no node is paused/,
    );
    broke('no-long-pause');
    expect(findings.verdict(at(1), '').detail).toMatch(
      /^violated. Cause: no-long-pause. The algorithm assumes that no node is paused/,
    );
  });
});

describe('a violation that nothing explains', () => {
  const recoveredAt = (s: number) => ({
    calm: { conflictsAt: () => [], findDisturbance: () => undefined, recoveredSince: () => at(s) },
  });
  const disturbance = {
    assumption: 'no-loss',
    of: [],
    from: at(1),
    until: at(2),
    description: 'a link was cut',
    proof: [],
  };

  it('is inconclusive until the cluster has recovered from an earlier fault, and says why', () => {
    expect(new Invariant(recoveredAt(4)).breaks('fifo', 1).violated(10).found(10)).toBe('bug');
    expect(new Invariant(recoveredAt(0)).breaks('no-loss', 1).violated(10).found(10)).toBe('bug');
    expect(new Invariant(recoveredAt(0)).breaks('fifo', 1).violated(10).findings.verdict(at(10), '')).toMatchObject({
      verdict: 'inconclusive',
      detail: 'violated at 10. This may be a bug, or an effect of another fault: fifo broke at 1.',
    });
  });
  it('is inconclusive after a fault of other nodes, if faults can spread', () => {
    const found = (areFaultsLocal: boolean) =>
      new Invariant({ areFaultsLocal })
        .breaks('fifo', 9, 9, [1, 2])
        .violated(10, { of: [nodeId(3)] })
        .found(10);
    expect([found(true), found(false)]).toEqual(['bug', 'inconclusive']);
  });
  it('is expected at any later time only if a fault does lasting damage', () => {
    const found = (damage) =>
      new Invariant({ findLastingDamage: () => damage }).breaks('fifo', 1).violated(900).found(900);
    expect([found(disturbance), found(undefined)]).toEqual(['expected-violation', 'bug']);
  });
  it('of a time limit is a bug only if the cluster was calm', () => {
    const disturbed = {
      calm: { conflictsAt: () => [], findDisturbance: () => disturbance, listDisturbances: () => [disturbance] },
    };
    expect([{}, disturbed].map((premises) => new Invariant(premises).violated(10, { calm: 'led' }).found(10))).toEqual([
      'bug',
      'expected-violation',
    ]);
  });
});

it('two broken assumptions that are reported in reverse order are not merged', () => {
  const rule = new Invariant().breaks('fifo', 60).breaks('fifo', 1);
  expect([rule.found(1), rule.found(30), rule.found(60)]).toEqual(['at-risk', 'holds', 'at-risk']);
});

const verdict = (rule: string, kind: Verdict['verdict'], more = {}): Verdict => ({
  rule,
  verdict: kind,
  isViolated: kind !== 'holds' && kind !== 'at-risk',
  finding: kind,
  detail: kind,
  ...more,
});
const undecided = verdict('a', 'inconclusive', { isViolated: false });
const ongoing = { verdict: 'expected-violation', finding: 'now' };

describe('generations', () => {
  it('are merged by the most severe verdict', () => {
    const order = ['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug'] as const;
    const merged = (current, past) =>
      mergeVerdicts([verdict('a', current)], pastViolations([verdict('a', past)], 'old'));
    for (const [i, worse] of order.entries())
      for (const milder of order.slice(0, i)) {
        expect(merged(milder, worse)).toMatchObject([{ verdict: worse === 'at-risk' ? milder : worse }]);
        expect(merged(worse, milder)).toMatchObject([{ verdict: worse }]);
      }
    expect(mergeVerdicts([verdict('a', 'holds')], [verdict('b', 'bug')]).map(({ rule }) => rule)).toEqual(['a', 'b']);
  });
  it('keep what is wrong now beside a more severe violation of the past', () =>
    expect(
      mergeVerdicts([verdict('a', 'expected-violation', { ongoing, lastUs: 9 })], [verdict('a', 'bug', { lastUs: 2 })]),
    ).toMatchObject([{ verdict: 'bug', ongoing, lastUs: 9 }]));
  it('keep a past violation while the present cannot be decided', () =>
    expect(mergeVerdicts([undecided], [verdict('a', 'expected-violation')])).toMatchObject([{ isViolated: true }]));
  it('keep past violations with the name of their algorithm, but no risks and no doubts', () => {
    const earlier = [
      verdict('a', 'holds'),
      verdict('b', 'at-risk'),
      verdict('c', 'bug', { finding: 'overlap' }),
      undecided,
    ];
    expect(pastViolations(earlier, 'central')).toEqual([
      { ...earlier[2], under: 'central', detail: 'under central: overlap. Every assumption held.' },
    ]);
  });
});

it('verdicts are split by what is true now, and a bug that is over is still listed', () => {
  const standings = splitByStanding([
    verdict('held', 'holds'),
    verdict('risk', 'at-risk'),
    undecided,
    verdict('over', 'expected-violation'),
    verdict('unproved', 'inconclusive'),
    verdict('both', 'bug', { ongoing }),
    verdict('old', 'bug'),
  ]);
  const rulesIn = (lists) =>
    Object.fromEntries(Object.entries(lists).map(([key, list]) => [key, list.map(({ rule }) => rule)]));
  expect(rulesIn(standings)).toEqual({
    wrongNow: ['both'],
    wrongEarlier: ['old', 'unproved', 'over'],
    undecided: ['a'],
    atRisk: ['risk'],
    held: ['held'],
    bugs: ['both', 'old'],
  });
  const { bugs: _, ...lists } = standings;
  expect(
    problemsOf(Object.values(lists).flat()).map(({ of, when, severity }) => `${of.rule} ${when} ${severity}`),
  ).toEqual([
    'both earlier bad',
    'old earlier bad',
    'both now warn',
    'unproved earlier warn',
    'over earlier good',
    'a undecided plain',
  ]);
});
