/** The checkers of clocks, on lines that are written by hand: what they count, what they miss nothing of, and what they forgive. */
import { describe, expect, it } from 'vitest';
import { ClockChecker } from '../../../../shared/checkers/clock.ts';
import { verdictKindOf } from '../../../../shared/checkers/verdict.ts';
import type { HistoryEvent } from '../../../../shared/history.ts';
import type { ClockSegment } from '../../../../shared/oracle.ts';
import { milliseconds, ppm, seconds, type TrueTime } from '../../../../shared/time.ts';

const at = (s: number): TrueTime => (s * 1e6) as TrueTime;
type Fields = Partial<Record<keyof ClockSegment, unknown>>;

/** Node 1 follows node 5; both have started at zero. */
class Clocks {
  readonly #judge: ClockChecker;

  constructor(average: 'gamma' | 'mean' | 'median' = 'gamma', period = seconds(2)) {
    this.#judge = new ClockChecker({ rho: ppm(50), average, period });
    for (const node of [1, 5]) this.says(0, node, { kind: 'node.started', name: `p${node}`, role: 'member' });
  }

  says(s: number, node: number, event: object): this {
    this.#judge.observe({ node, incarnation: 1, seq: 1, trueUs: at(s), ...event } as unknown as HistoryEvent);
    return this;
  }
  bends(s: number, node: number, over: Fields = {}): this {
    const still = { errorUs: 0, ratePpm: 0, driftPpm: 0, frequencyPpm: 0, pendingUs: 0, offsetUs: null, offsetPpm: 0, boundUs: null, boundPpm: 0 };
    return this.says(s, node, { kind: 'clock.line', ...still, status: 'unknown', leader: 5, term: '1.5.1', ...over });
  }
  leads(s: number, over: Fields = {}): this {
    return this.bends(s, 5, { offsetUs: 0, boundUs: 0, ...over });
  }
  stops(s: number, node: number): this {
    return this.says(s, node, { kind: 'node.stopped', how: 'crashed' });
  }
  faulty(s: number, node: number, fault: object): this {
    return this.says(s, node, { kind: 'clock.fault', ...fault });
  }
  /** As of `s`, at which everything is judged once more. */
  found(rule: 'clock.bound' | 'clock.monotonic' | 'berkeley.average', s: number) {
    this.#judge.bound.check(at(s));
    return this.#judge.verdicts(at(s)).find((v) => v.rule === rule) ?? { verdict: 'unchecked', detail: '' };
  }
}

describe('what follows', () => {
  it.each([
    [false, undefined, 'holds'],
    [false, 'fifo', 'at-risk'],
    [true, undefined, 'bug'],
    [true, 'fifo', 'expected-violation'],
    [false, 'complete-history', 'inconclusive'],
    [true, 'awake-observer', 'inconclusive'],
    [true, 'common-time', 'inconclusive'],
  ] as const)('violated %s, broken %s: %s', (violated, broken, verdict) => expect(verdictKindOf(violated, broken)).toBe(verdict));
});

describe('clock.bound', () => {
  /** Truly wrong by more than its bound from the second second on. */
  const creeping = (): Clocks => new Clocks().leads(0).bends(0, 1, { ratePpm: 50, offsetUs: 0, boundUs: 100 });
  const wrong = { errorUs: 9_999, offsetUs: 0, boundUs: 1 };

  it('accepts a claim that is true to its end', () => {
    const clocks = new Clocks().leads(0, { errorUs: 500 }).bends(0, 1, { errorUs: 100, ratePpm: -50, offsetUs: 400, boundUs: 0, boundPpm: 100 });
    expect(clocks.found('clock.bound', 60)).toMatchObject({ verdict: 'holds', detail: '4 of 4 readings contained' });
  });
  it.each<[string, (clocks: Clocks) => Clocks]>([
    ['at the end of its line', (clocks) => clocks],
    ['where it bends', (clocks) => clocks.bends(3, 1)],
    ['where the leader bends', (clocks) => clocks.leads(3)],
    ['where it stops', (clocks) => clocks.stops(3, 1)],
    ['where the leader stops', (clocks) => clocks.stops(3, 5)],
  ])('finds a claim that is true at first and false %s', (_, end) =>
    expect(end(creeping()).found('clock.bound', 3)).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 claims +0.000ms ±0.100ms, truly -0.150ms'),
      evidence: [expect.objectContaining({ node: 1, kind: 'clock.line', trueUs: 0 })],
    }),
  );
  it('finds one that was false only until its leader came back', () => {
    const clocks = new Clocks().leads(0).bends(0, 1, { offsetUs: 0, boundUs: 100 }).leads(3, { errorUs: 5_000 }).leads(4);
    expect(clocks.found('clock.bound', 9).verdict).toBe('bug');
  });
  it('judges nothing that is not claimed, nor what is claimed of a leader that is down or in another term', () => {
    const judged = [
      new Clocks().bends(0, 1, { errorUs: 9_999 }),
      new Clocks().bends(0, 1, wrong),
      new Clocks().leads(0, { term: '1.5.2' }).bends(0, 1, wrong),
      new Clocks().leads(0).stops(0, 5).bends(0, 1, wrong),
      creeping().stops(1, 1),
    ];
    expect(judged.map((clocks) => clocks.found('clock.bound', 60).verdict)).toEqual(['unchecked', 'unchecked', 'unchecked', 'unchecked', 'holds']);
  });
  it('is at risk as long as a clock drifts beyond rho, and as long as its readings are used', () => {
    const drifts = new Clocks().leads(0, { driftPpm: -51 });
    expect(drifts.found('clock.bound', 60)).toMatchObject({
      verdict: 'at-risk',
      detail: expect.stringContaining('the raw clock of p5 drifts by -51 ppm, more than the 50 ppm assumed'),
    });
    expect(drifts.leads(70).found('clock.bound', 89).verdict).toBe('at-risk');
    expect(drifts.bends(91, 1, { offsetUs: 0, boundUs: 10 }).found('clock.bound', 91).verdict).toBe('holds');
  });
  it.each<[string, (clocks: Clocks) => Clocks, string]>([
    ['the drift of the leader', (clocks) => clocks.leads(0, { driftPpm: 51 }), 'expected-violation'],
    ['a drift that is allowed', (clocks) => clocks.leads(0, { driftPpm: 50 }), 'bug'],
    ['its own jump', (clocks) => clocks.faulty(0, 1, { fault: 'step', by: 1 }), 'expected-violation'],
    ['the jump of somebody else', (clocks) => clocks.faulty(0, 3, { fault: 'step', by: 1 }), 'bug'],
    ['a leader that lies', (clocks) => clocks.says(0, 5, { kind: 'node.lies', by: 1, to: [] }), 'expected-violation'],
    ['a leader that lies no more', (clocks) => clocks.says(0, 5, { kind: 'node.lies', by: 0, to: [] }), 'bug'],
  ])('false claims after %s: %s', (_, trouble, verdict) =>
    expect(trouble(new Clocks().leads(0)).bends(1, 1, wrong).found('clock.bound', 2).verdict).toBe(verdict),
  );
  it('is not excused by a lie that was told long ago', () => {
    const lies = (by: number) => ({ kind: 'node.lies', by, to: [] });
    expect(new Clocks().leads(0).says(0, 5, lies(1)).says(1, 5, lies(0)).bends(60, 1, wrong).found('clock.bound', 61).verdict).toBe('bug');
  });
  it('is excused by one for longer where clocks are read more rarely', () => {
    const lies = (by: number) => ({ kind: 'node.lies', by, to: [] });
    const wrongAt = (s: number) => new Clocks('gamma', seconds(10)).leads(0).says(0, 5, lies(1)).says(1, 5, lies(0)).bends(s, 1, wrong);
    expect([60, 120].map((s) => wrongAt(s).found('clock.bound', s + 1).verdict)).toEqual(['expected-violation', 'bug']);
  });
  it('is not excused by a jump that came later', () =>
    expect(new Clocks().leads(0).bends(1, 1, wrong).faulty(2, 1, { fault: 'step', by: 1 }).found('clock.bound', 3).verdict).toBe('bug'));
  it('rests on frames that take no less than is assumed', () => {
    const judge = new ClockChecker({ rho: ppm(50), leastDelay: milliseconds(5) });
    const received = (delayUs: number) =>
      ({ node: 1, incarnation: 1, trueUs: 0, kind: 'message.received', from: 5, message: { kind: 'cristian.reply' }, delayUs }) as never;
    const found = (delayUs: number) => {
      judge.observe(received(delayUs));
      return judge.verdicts()[0]?.verdict;
    };
    expect([found(5_000), found(4_999)]).toEqual([undefined, 'at-risk']);
  });
});

describe('clock.monotonic', () => {
  const found = (clocks: Clocks, s = 60): string => clocks.found('clock.monotonic', s).verdict;
  const jump = (by: number): Clocks => new Clocks().bends(0, 1, { ratePpm: 100 }).bends(10, 1, { errorUs: 1_000 + by });

  it('accepts lines that are joined, and jumps ahead', () =>
    expect([0, -3, 5_000].map((by) => found(jump(by)))).toEqual(['holds', 'holds', 'holds']));
  it('finds a jump back between two lines', () =>
    expect(jump(-4_000).found('clock.monotonic', 60)).toMatchObject({ verdict: 'bug', detail: expect.stringContaining('p1 went back by 4.0 ms') }));
  it('finds one of four microseconds', () => expect(found(jump(-4))).toBe('bug'));
  it('finds a clock that runs backwards along its line, and forgives one that stands still', () => {
    expect(found(new Clocks().bends(0, 1, { ratePpm: -1_000_001 }))).toBe('bug');
    expect(found(new Clocks().bends(0, 1, { ratePpm: -1_000_000 }))).toBe('holds');
  });
  it('forgives the one jump that was recorded, and none after it', () => {
    const recorded = new Clocks().bends(0, 1).says(1, 1, { kind: 'berkeley.adjusted', how: 'step' }).bends(1, 1, { errorUs: -5_000 });
    expect(found(recorded)).toBe('holds');
    expect(found(recorded.bends(2, 1, { errorUs: -9_000 }))).toBe('bug');
  });
  it('forgives no slew', () =>
    expect(found(new Clocks().bends(0, 1).says(1, 1, { kind: 'berkeley.adjusted', how: 'slew' }).bends(1, 1, { errorUs: -5_000 }))).toBe('bug'));
  it('forgives a node that starts again, whose clock is another', () =>
    expect(found(new Clocks().bends(0, 1).stops(1, 1).bends(1, 1, { errorUs: -9_000 }))).toBe('holds'));
  it('is broken by a raw clock that jumps, which is to be expected of that clock alone', () => {
    const back = (node: number): Clocks => new Clocks().bends(0, 1).faulty(1, node, { fault: 'step', by: -20_000 }).bends(1, 1, { errorUs: -20_000 });
    expect(back(1).found('clock.monotonic', 60)).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('the raw clock of p1 jumped by -20.0 ms'),
    });
    expect(found(back(5))).toBe('bug');
    expect(found(back(1).bends(60, 1, { errorUs: -40_000 }))).toBe('bug');
  });
  it('is broken by one that jumps again and again until it is steady', () => {
    const strobes = (): Clocks => new Clocks().bends(0, 1).faulty(1, 1, { fault: 'strobe', by: 5_000 }).bends(1, 1, { errorUs: 5_000 });
    expect(found(strobes().bends(40, 1))).toBe('expected-violation');
    expect(found(strobes().faulty(2, 1, { fault: 'steady' }).bends(40, 1))).toBe('bug');
  });
});

describe('berkeley.average', () => {
  /** Clocks 1, 2 and 5, which coordinates, are read, misread by at most a millisecond, and moved by `average`. */
  const round = (
    errors: readonly [number, number],
    average: number,
    rule: 'gamma' | 'mean' | 'median' = 'gamma',
    liars: readonly number[] = [],
    drift = 0,
  ) => {
    const clocks = new Clocks(rule).leads(0).bends(0, 1, { errorUs: errors[0] }).bends(0, 2, { errorUs: errors[1], driftPpm: drift });
    for (const liar of liars) clocks.says(0, liar, { kind: 'node.lies', by: 1, to: [] });
    clocks.says(1, 5, { kind: 'berkeley.round-started' }).says(1, 5, { kind: 'berkeley.sampled', error: 1_000 });
    return clocks.says(1, 5, { kind: 'berkeley.round-finished', averaged: [1, 2, 5], average, rule }).found('berkeley.average', 2);
  };

  it.each([
    [[3_000, 6_000], 3_000, 'holds'],
    [[3_000, 6_000], 7_000, 'holds'],
    [[3_000, 6_000], 7_001, 'bug'],
    [[3_000, 6_000], -1_000, 'holds'],
    [[3_000, 6_000], -1_001, 'bug'],
    [[3_000, 9_000_000], 60_000, 'bug'],
    [[500_000, 1_000_000], 500_000, 'bug'],
  ] as const)('clocks at 0 and %j us, moved by %i: %s', (errors, average, verdict) => expect(round(errors, average).verdict).toBe(verdict));
  it.each([
    [1, '3 rounds'],
    [2, '1 rounds'],
  ])('judges each round, though the adjustments of the one before arrive in it, and not those of %i before', (before, told) => {
    const clocks = new Clocks('gamma').leads(0).bends(0, 1).bends(0, 2);
    for (const n of [1, 2, 3]) {
      clocks.says(n, 5, { kind: 'berkeley.round-started', round: n });
      if (n > 1) clocks.says(n, 1, { kind: 'berkeley.adjusted', round: n - before, how: 'slew' });
      clocks.says(n, 5, { kind: 'berkeley.round-finished', averaged: [1, 2, 5], average: 0, rule: 'gamma' });
    }
    expect(clocks.found('berkeley.average', 4).detail).toContain(told);
  });
  it.each([
    [15_000, 5_000, 'expected-violation'],
    [-15_000, -5_000, 'expected-violation'],
    [15_000, 6_001, 'bug'],
    [15_000, -5_000, 'bug'],
    [60_000, 20_000, 'bug'],
  ])('one of three lies by %i us, and the group moves by %i: %s', (by, average, verdict) => {
    const clocks = new Clocks('gamma').leads(0).bends(0, 1).bends(0, 2).says(0, 1, { kind: 'node.lies', by, to: [] });
    clocks.says(1, 5, { kind: 'berkeley.round-started' }).says(1, 5, { kind: 'berkeley.sampled', of: 1, offset: by, error: 1_000 });
    clocks.says(1, 5, { kind: 'berkeley.round-finished', averaged: [1, 2, 5], average, rule: 'gamma' });
    expect(clocks.found('berkeley.average', 2).verdict).toBe(verdict);
  });
  it.each([
    ['strobe', 'expected-violation'],
    ['step', 'bug'],
  ])('is misread by a coordinator whose clock keeps jumping, and by none whose clock did so once before: %s', (fault, verdict) => {
    const clocks = new Clocks('gamma').leads(0).bends(0, 1).bends(0, 2).says(0, 5, { kind: 'clock.fault', fault, by: -18_000 });
    clocks
      .says(1, 5, { kind: 'berkeley.round-started' })
      .says(1, 5, { kind: 'berkeley.round-finished', averaged: [1, 2], average: 18_000, rule: 'gamma' });
    expect(clocks.found('berkeley.average', 2).verdict).toBe(verdict);
  });
  it('survives a minority of liars, and no more of them', () =>
    expect([[1], [1, 2]].map((liars) => round([3_000, 6_000], 9_000, 'gamma', liars).verdict)).toEqual(['bug', 'expected-violation']));
  it('takes no liar for one of a majority that is sound', () => {
    const told = (liars: readonly number[]) => round([-145_000, -145_000], 0, 'median', liars).verdict;
    expect([told([]), told([2])]).toEqual(['bug', 'holds']);
  });
  it('counts a clock that races, or stands still, among those of which a minority is survived', () => {
    const racing = (liars: readonly number[]) => round([3_000, 6_000], 9_000, 'gamma', liars, -1_000_000).verdict;
    expect([racing([]), racing([1])]).toEqual(['bug', 'expected-violation']);
  });
  it('is not kept by a rule without a guard, and that is its lesson', () => {
    expect(round([3_000, 9_000_000], 3_001_000, 'mean')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('the rule mean has no guard'),
    });
    expect(round([3_000, 6_000], 3_000, 'mean').verdict).toBe('at-risk');
  });
});
