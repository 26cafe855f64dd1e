/** How verdicts are made: from violations, from breaches of what a rule rests on, and from nothing else. */
import { describe, expect, it } from 'vitest';
import { BrokenAssumptions, forever } from '../../../../shared/checkers/broken-assumptions.ts';
import { Findings, mergeVerdicts, pastViolations, type Verdict, type Violation } from '../../../../shared/checkers/verdict.ts';
import type { Assumption } from '../../../../shared/model/assumptions.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import { seconds, type TrueTime } from '../../../../shared/time.ts';

const at = (s: number): TrueTime => (s * 1e6) as TrueTime;

/** A rule that rests on links that keep the order. A breach can do harm for two seconds after its end. */
class Rule {
  readonly #breaches = new BrokenAssumptions(seconds(2));
  readonly findings = new Findings('a.rule', ['fifo'], this.#breaches);

  breaks(assumption: Assumption, from: number, until = from, of: readonly number[] = []): this {
    const end = until === Number.POSITIVE_INFINITY ? forever : at(until);
    this.#breaches.add({ assumption, of: of.map(nodeId), from: at(from), until: end, description: `${assumption} broke at ${from}`, proof: [] });
    return this;
  }
  ends(assumption: Assumption, when: number): this {
    this.#breaches.end(assumption, [], at(when));
    return this;
  }
  violated(when: number, more: Partial<Violation> = {}): this {
    this.findings.record({ at: at(when), since: at(when), description: `violated at ${when}`, proof: [], ...more });
    return this;
  }
  found(when: number, now?: Violation): string {
    return this.findings.verdict(at(when), 'told', now).verdict;
  }
}

describe('without a violation', () => {
  it('holds, and is at risk as long as a breach lasts and can do harm', () => {
    const rule = new Rule().breaks('fifo', 10, Number.POSITIVE_INFINITY);
    expect([9, 10, 60].map((s) => rule.found(s))).toEqual(['holds', 'at-risk', 'at-risk']);
    rule.ends('fifo', 70);
    expect([72, 72.1].map((s) => rule.found(s))).toEqual(['at-risk', 'holds']);
  });
  it('is at risk by two of one id, whatever it rests on', () => expect(new Rule().breaks('unique-ids', 1).found(1)).toBe('at-risk'));
  it('is not concerned by what it does not rest on', () => expect(new Rule().breaks('no-loss', 1).found(1)).toBe('holds'));
  it('is inconclusive while the observer stood still, and for ever where something was never told', () => {
    expect([1, 9].map((s) => new Rule().breaks('awake-observer', 1).found(s))).toEqual(['inconclusive', 'holds']);
    expect([1, 9].map((s) => new Rule().breaks('complete-history', 1).found(s))).toEqual(['inconclusive', 'inconclusive']);
  });
  it('says what it risks', () =>
    expect(new Rule().breaks('fifo', 1).findings.verdict(at(1), 'told')).toEqual({
      rule: 'a.rule',
      verdict: 'at-risk',
      detail: 'told; fifo broke at 1',
    }));
});

describe('a violation', () => {
  it.each<[string, (rule: Rule) => Rule, string]>([
    ['nothing', (rule) => rule, 'bug'],
    ['a breach before it', (rule) => rule.breaks('fifo', 9), 'expected-violation'],
    ['one that was long over', (rule) => rule.breaks('fifo', 1, 7.9), 'bug'],
    ['one that came after it', (rule) => rule.breaks('fifo', 10.1), 'bug'],
    ['one of something else', (rule) => rule.breaks('no-loss', 9), 'bug'],
    ['two of one id', (rule) => rule.breaks('unique-ids', 9), 'expected-violation'],
    ['an observer that slept', (rule) => rule.breaks('awake-observer', 9), 'inconclusive'],
    ['one before it and one long after', (rule) => rule.breaks('fifo', 1).breaks('fifo', 60), 'bug'],
    ['one right before it and one long after', (rule) => rule.breaks('fifo', 9).breaks('fifo', 60), 'expected-violation'],
  ])('after %s', (_, trouble, verdict) => {
    expect(trouble(new Rule()).violated(10).found(90)).toBe(verdict);
    // What is known only later excuses as well.
    expect(trouble(new Rule().violated(10)).found(90)).toBe(verdict);
  });
  it('is excused by what befell those whom it concerns, and by nothing else', () => {
    const link = (more: Partial<Violation>): string => new Rule().breaks('fifo', 9, 9, [1, 2]).violated(10, more).found(10);
    expect([[1, 2, 3], [1], [3]].map((of) => link({ of: of.map(nodeId) }))).toEqual(['expected-violation', 'bug', 'bug']);
    expect([[1], [3]].map((about) => link({ about: about.map(nodeId) }))).toEqual(['expected-violation', 'bug']);
    expect(link({ assumptions: ['no-loss'] })).toBe('bug');
  });
  it('stays, also where its excuse is long over', () => expect(new Rule().breaks('fifo', 9).violated(10).found(9_000)).toBe('expected-violation'));
  it('of this moment is gone in the next', () => {
    const now: Violation = { at: at(10), since: at(10), description: 'now', proof: [] };
    const rule = new Rule();
    expect([rule.found(10, now), rule.found(11)]).toEqual(['bug', 'holds']);
    expect(rule.breaks('fifo', 10).found(10, now)).toBe('expected-violation');
  });
  it('that is the gravest decides', () => {
    const rule = new Rule().breaks('fifo', 9).violated(10);
    expect(rule.found(20)).toBe('expected-violation');
    expect(rule.breaks('awake-observer', 19).violated(20).found(20)).toBe('inconclusive');
    expect(rule.violated(40).findings.verdict(at(40), '')).toMatchObject({ verdict: 'bug', detail: 'violated at 40' });
  });
  it('is blamed on what was in force rather than on what was over', () => {
    const breaches = new BrokenAssumptions(seconds(2));
    const findings = new Findings('a.rule', ['no-long-pause', 'no-loss'], breaches);
    breaches.add({ assumption: 'no-long-pause', of: [], from: at(8), until: at(9), description: 'it stood still', proof: [] });
    const now = { at: at(10), since: at(10), says: 'violated', proof: [] };
    expect(findings.verdict(at(10), '', now).detail).toBe('violated; it stood still');
    breaches.add({ assumption: 'no-loss', of: [], from: at(9), until: at(11), description: 'the link is cut', proof: [] });
    expect(findings.verdict(at(10), '', now).detail).toBe('violated; the link is cut');
  });
  it.each(['awake-observer', 'complete-history'] as const)('is blamed on what is known to be broken rather than on %s', (missed) =>
    expect(new Rule().breaks(missed, 9.5).breaks('fifo', 9).violated(10).found(90)).toBe('expected-violation'),
  );
  it('is told of once, however often it is found', () => expect(new Rule().violated(1).violated(1).findings.count).toBe(1));
  it('is blamed on the first that the rule names, as soon as that is known', () => {
    const breaches = new BrokenAssumptions(seconds(2));
    const findings = new Findings('a.rule', ['no-long-pause', 'accurate-detector'], breaches);
    const broke = (assumption: Assumption): void =>
      breaches.add({ assumption, of: [], from: at(1), until: at(1), description: assumption, proof: [] });
    broke('accurate-detector');
    findings.record({ at: at(1), since: at(1), description: 'violated', proof: [] });
    expect(findings.verdict(at(1), '').detail).toBe('violated; accurate-detector');
    breaches.add({ assumption: 'no-long-pause', of: [], from: at(0.5), until: at(0.5), description: 'an earlier one', proof: [] });
    expect(findings.verdict(at(1), '').detail).toBe('violated; an earlier one');
    broke('no-long-pause');
    expect(findings.verdict(at(1), '').detail).toBe('violated; no-long-pause');
  });
});

it('two breaches, of which the earlier is heard of last, are no long one', () => {
  const rule = new Rule().breaks('fifo', 60).breaks('fifo', 1);
  expect([rule.found(1), rule.found(30), rule.found(60)]).toEqual(['at-risk', 'holds', 'at-risk']);
});

describe('generations', () => {
  const verdict = (rule: string, found: Verdict['verdict']): Verdict => ({ rule, verdict: found, detail: found });

  it('are joined by the gravest', () => {
    const order = ['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug'] as const;
    for (const [i, graver] of order.entries())
      for (const milder of order.slice(0, i)) {
        expect(mergeVerdicts([verdict('a', milder)], [verdict('a', graver)])).toEqual([verdict('a', graver)]);
        expect(mergeVerdicts([verdict('a', graver)], [verdict('a', milder)])).toEqual([verdict('a', graver)]);
      }
    expect(mergeVerdicts([verdict('a', 'holds')], [verdict('b', 'bug')]).map(({ rule }) => rule)).toEqual(['a', 'b']);
  });
  it('leave behind what went wrong, and under what, and no risks', () => {
    const earlier = [verdict('a', 'holds'), verdict('b', 'at-risk'), verdict('c', 'bug')];
    expect(pastViolations(earlier, 'central')).toEqual([{ ...verdict('c', 'bug'), detail: 'under central: bug' }]);
  });
});
