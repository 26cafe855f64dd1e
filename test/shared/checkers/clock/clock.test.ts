/**
 * Tests the clock checkers on synthetic clock segments: the violations that they find, and the broken assumptions that
 * explain them.
 */
import { describe, expect, it } from 'vitest';
import { ClockChecker } from '../../../../shared/checkers/clock/clock.ts';
import { milliseconds, ppm, seconds, type TrueTime } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import type { ClockSegment } from '../../../../shared/runtime/oracle.ts';

const at = (s: number): TrueTime => (s * 1e6) as TrueTime;
type Fields = Partial<Record<keyof ClockSegment, unknown>>;

/** Builds a history in which node 1 follows node 5. Both start at time zero. */
class Clocks {
  readonly #checker: ClockChecker;

  constructor(average: 'gamma' | 'mean' | 'median' = 'gamma', period = seconds(2)) {
    this.#checker = new ClockChecker({ rho: ppm(50), average, period });
    for (const node of [1, 5]) this.emit(0, node, { kind: 'node.started', name: `p${node}`, role: 'member' });
  }

  emit(s: number, node: number, event: object): this {
    this.#checker.observe({ node, incarnation: 1, seq: 1, trueUs: at(s), ...event } as unknown as HistoryEvent);
    return this;
  }
  segment(s: number, node: number, over: Fields = {}): this {
    const defaults = {
      errorUs: 0,
      ratePpm: 0,
      driftPpm: 0,
      frequencyPpm: 0,
      pendingUs: 0,
      offsetUs: null,
      offsetPpm: 0,
      boundUs: null,
      boundPpm: 0,
    };
    return this.emit(s, node, {
      kind: 'clock.line',
      ...defaults,
      status: 'unknown',
      leader: 5,
      term: '1.5.1',
      ...over,
    });
  }
  leads(s: number, over: Fields = {}): this {
    return this.segment(s, 5, { offsetUs: 0, boundUs: 0, ...over });
  }
  stops(s: number, node: number): this {
    return this.emit(s, node, { kind: 'node.stopped', how: 'crashed' });
  }
  faulty(s: number, node: number, fault: object): this {
    return this.emit(s, node, { kind: 'clock.fault', ...fault });
  }
  /** Checks all clocks once more at `s` seconds, and returns the verdict on the invariant. */
  verdictAt(rule: 'clock.bound' | 'clock.monotonic' | 'berkeley.average', s: number) {
    this.#checker.bound.check(at(s));
    return this.#checker.verdicts(at(s)).find((v) => v.rule === rule) ?? { verdict: 'unchecked', detail: '' };
  }
}

describe('clock.bound', () => {
  /** The true offset of node 1 leaves its error bound after 2 s. */
  const drifting = (): Clocks => new Clocks().leads(0).segment(0, 1, { ratePpm: 50, offsetUs: 0, boundUs: 100 });
  const wrong = { errorUs: 9_999, offsetUs: 0, boundUs: 1 };

  it('holds if the error bound contains the true offset for the whole segment', () => {
    const clocks = new Clocks()
      .leads(0, { errorUs: 500 })
      .segment(0, 1, { errorUs: 100, ratePpm: -50, offsetUs: 400, boundUs: 0, boundPpm: 100 });
    expect(clocks.verdictAt('clock.bound', 60)).toMatchObject({
      verdict: 'holds',
      detail: '4 of 4 readings were within their error bound',
    });
  });
  it.each<[string, (clocks: Clocks) => Clocks]>([
    ['at the end of its segment', (clocks) => clocks],
    ['when a new segment starts', (clocks) => clocks.segment(3, 1)],
    ['when the leader starts a new segment', (clocks) => clocks.leads(3)],
    ['when the node stops', (clocks) => clocks.stops(3, 1)],
    ['when the leader stops', (clocks) => clocks.stops(3, 5)],
  ])('finds a bound that is correct at first and wrong %s', (_, end) =>
    expect(end(drifting()).verdictAt('clock.bound', 3)).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 reports an offset of 0 ms ±0.100 ms, but the true offset is +0.150 ms'),
      evidence: [expect.objectContaining({ node: 1, kind: 'clock.line', trueUs: 0 })],
    }),
  );
  it("finds a bound that was wrong only while the leader's clock was off", () => {
    const clocks = new Clocks()
      .leads(0)
      .segment(0, 1, { offsetUs: 0, boundUs: 100 })
      .leads(3, { errorUs: 5_000 })
      .leads(4);
    expect(clocks.verdictAt('clock.bound', 9).verdict).toBe('bug');
  });
  it('skips a node that has no bound, or whose leader is down or in another term', () => {
    const histories = [
      new Clocks().segment(0, 1, { errorUs: 9_999 }),
      new Clocks().segment(0, 1, wrong),
      new Clocks().leads(0, { term: '1.5.2' }).segment(0, 1, wrong),
      new Clocks().leads(0).stops(0, 5).segment(0, 1, wrong),
      drifting().stops(1, 1),
    ];
    expect(histories.map((clocks) => clocks.verdictAt('clock.bound', 60).verdict)).toEqual([
      'unchecked',
      'unchecked',
      'unchecked',
      'unchecked',
      'holds',
    ]);
  });
  it('is at risk while a clock drifts by more than rho, and while its readings are in use', () => {
    const drifts = new Clocks().leads(0, { driftPpm: -51 });
    expect(drifts.verdictAt('clock.bound', 60)).toMatchObject({
      verdict: 'at-risk',
      detail: expect.stringContaining('the clock of p5 drifts by -51 ppm, more than the assumed 50 ppm'),
    });
    expect(drifts.leads(70).verdictAt('clock.bound', 89).verdict).toBe('at-risk');
    expect(drifts.segment(91, 1, { offsetUs: 0, boundUs: 10 }).verdictAt('clock.bound', 91).verdict).toBe('holds');
  });
  it.each<[string, (clocks: Clocks) => Clocks, string]>([
    ['the drift of the leader', (clocks) => clocks.leads(0, { driftPpm: 51 }), 'expected-violation'],
    ['a drift that is allowed', (clocks) => clocks.leads(0, { driftPpm: 50 }), 'bug'],
    ['its own jump', (clocks) => clocks.faulty(0, 1, { fault: 'step', by: 1 }), 'expected-violation'],
    ['a jump of an unrelated clock', (clocks) => clocks.faulty(0, 3, { fault: 'step', by: 1 }), 'bug'],
    ['a leader that lies', (clocks) => clocks.emit(0, 5, { kind: 'node.lies', by: 1, to: [] }), 'expected-violation'],
    ['a leader that has stopped lying', (clocks) => clocks.emit(0, 5, { kind: 'node.lies', by: 0, to: [] }), 'bug'],
  ])('a wrong bound after %s: %s', (_, fault, verdict) =>
    expect(fault(new Clocks().leads(0)).segment(1, 1, wrong).verdictAt('clock.bound', 2).verdict).toBe(verdict),
  );
  it('explains a violation by a lie for as long as a bound remembers it, plus ten periods', () => {
    const lies = (by: number) => ({ kind: 'node.lies', by, to: [] });
    const wrongAt = (s: number) => new Clocks().leads(0).emit(0, 5, lies(1)).emit(1, 5, lies(0)).segment(s, 1, wrong);
    expect([85, 86].map((s) => wrongAt(s).verdictAt('clock.bound', s + 1).verdict)).toEqual([
      'expected-violation',
      'bug',
    ]);
  });
  it('explains a violation by an old jump until the node has been corrected twice since', () => {
    const correctedAt = (...corrections: number[]) => {
      const clocks = new Clocks().leads(0).faulty(1, 1, { fault: 'step', by: 1 });
      for (const s of corrections) clocks.emit(s, 1, { kind: 'cristian.read' });
      return clocks.segment(500, 1, wrong).verdictAt('clock.bound', 501).verdict;
    };
    expect([correctedAt(2), correctedAt(2, 498), correctedAt(2, 496, 498)]).toEqual([
      'expected-violation',
      'expected-violation',
      'bug',
    ]);
  });
  it.each([
    [9_998, 'holds'],
    [9_990, 'bug'],
  ])("allows a device's bound to miss a step of %i us by the leader's program: %s", (by, verdict) => {
    const clocks = new Clocks()
      .leads(0)
      .emit(0, 101, { kind: 'cristian.read' })
      .segment(0, 101, { offsetUs: 0, boundUs: 1 });
    expect(
      clocks
        .emit(1, 5, { kind: 'program.adjusted', by, how: 'step' })
        .leads(1, { errorUs: 9_999 })
        .verdictAt('clock.bound', 2).verdict,
    ).toBe(verdict);
  });
  it('lets a lie explain violations for longer if the period is longer', () => {
    const lies = (by: number) => ({ kind: 'node.lies', by, to: [] });
    const wrongAt = (s: number) =>
      new Clocks('gamma', seconds(10)).leads(0).emit(0, 5, lies(1)).emit(1, 5, lies(0)).segment(s, 1, wrong);
    expect([165, 166, 205].map((s) => wrongAt(s).verdictAt('clock.bound', s + 1).verdict)).toEqual([
      'expected-violation',
      'inconclusive',
      'bug',
    ]);
  });
  it('does not explain a violation by a later jump', () =>
    expect(
      new Clocks().leads(0).segment(1, 1, wrong).faulty(2, 1, { fault: 'step', by: 1 }).verdictAt('clock.bound', 3)
        .verdict,
    ).toBe('bug'));
  it('assumes that no message is faster than the minimum delay', () => {
    const checker = new ClockChecker({ rho: ppm(50), leastDelay: milliseconds(5) });
    const received = (delayUs: number) =>
      ({
        node: 1,
        incarnation: 1,
        trueUs: 0,
        kind: 'message.received',
        from: 5,
        message: { kind: 'cristian.reply' },
        delayUs,
      }) as never;
    const verdictAt = (delayUs: number) => {
      checker.observe(received(delayUs));
      return checker.verdicts()[0]?.verdict;
    };
    expect([verdictAt(5_000), verdictAt(4_999)]).toEqual([undefined, 'at-risk']);
  });
});

describe('clock.monotonic', () => {
  const verdictAt = (clocks: Clocks, s = 60): string => clocks.verdictAt('clock.monotonic', s).verdict;
  const jump = (by: number): Clocks =>
    new Clocks().segment(0, 1, { ratePpm: 100 }).segment(10, 1, { errorUs: 1_000 + by });

  it('accepts continuous segments and forward jumps', () =>
    expect([0, -3, 5_000].map((by) => verdictAt(jump(by)))).toEqual(['holds', 'holds', 'holds']));
  it('finds a backward jump between two segments', () =>
    expect(jump(-4_000).verdictAt('clock.monotonic', 60)).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 went back by 4 ms'),
    }));
  it('finds a backward jump of 4 microseconds', () => expect(verdictAt(jump(-4))).toBe('bug'));
  it('finds a segment that runs backwards, and accepts a frozen clock', () => {
    expect(verdictAt(new Clocks().segment(0, 1, { ratePpm: -1_000_001 }))).toBe('bug');
    expect(verdictAt(new Clocks().segment(0, 1, { ratePpm: -1_000_000 }))).toBe('holds');
  });
  it('accepts a recorded step, but not a further jump', () => {
    const recorded = new Clocks()
      .segment(0, 1)
      .emit(1, 1, { kind: 'berkeley.adjusted', how: 'step' })
      .segment(1, 1, { errorUs: -5_000 });
    expect(verdictAt(recorded)).toBe('holds');
    expect(verdictAt(recorded.segment(2, 1, { errorUs: -9_000 }))).toBe('bug');
  });
  it('accepts a step back only in the first three corrections', () => {
    const stepBack = (times: number): Clocks =>
      Array.from({ length: times }, (_, i) => i + 1).reduce(
        (clocks, s) =>
          clocks.emit(s, 1, { kind: 'berkeley.adjusted', how: 'step' }).segment(s, 1, { errorUs: -5_000 * s }),
        new Clocks().segment(0, 1),
      );
    expect([3, 4].map((times) => verdictAt(stepBack(times)))).toEqual(['holds', 'bug']);
  });
  it('does not accept a jump after a slew', () =>
    expect(
      verdictAt(
        new Clocks()
          .segment(0, 1)
          .emit(1, 1, { kind: 'berkeley.adjusted', how: 'slew' })
          .segment(1, 1, { errorUs: -5_000 }),
      ),
    ).toBe('bug'));
  it('accepts a jump across a restart', () =>
    expect(verdictAt(new Clocks().segment(0, 1).stops(1, 1).segment(1, 1, { errorUs: -9_000 }))).toBe('holds'));
  it("explains a violation by a step of the same node's raw clock only", () => {
    const back = (node: number): Clocks =>
      new Clocks().segment(0, 1).faulty(1, node, { fault: 'step', by: -20_000 }).segment(1, 1, { errorUs: -20_000 });
    expect(back(1).verdictAt('clock.monotonic', 60)).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('the clock of p1 jumped by -20 ms'),
    });
    expect(verdictAt(back(5))).toBe('bug');
    expect(verdictAt(back(1).segment(60, 1, { errorUs: -40_000 }))).toBe('bug');
  });
  it('explains violations by a strobe fault until the fault ends', () => {
    const strobes = (): Clocks =>
      new Clocks().segment(0, 1).faulty(1, 1, { fault: 'strobe', by: 5_000 }).segment(1, 1, { errorUs: 5_000 });
    expect(verdictAt(strobes().segment(40, 1))).toBe('expected-violation');
    expect(verdictAt(strobes().faulty(2, 1, { fault: 'steady' }).segment(40, 1))).toBe('inconclusive');
    expect(verdictAt(strobes().faulty(2, 1, { fault: 'steady' }).segment(44, 1))).toBe('bug');
  });
});

describe('berkeley.average', () => {
  /**
   * One round that node 5 coordinates. It reads clocks 1, 2 and 5 with an error of at most 1 ms, and moves them by
   * `average`.
   */
  const round = (
    errors: readonly [number, number],
    average: number,
    rule: 'gamma' | 'mean' | 'median' = 'gamma',
    liars: readonly number[] = [],
    drift = 0,
  ) => {
    const clocks = new Clocks(rule)
      .leads(0)
      .segment(0, 1, { errorUs: errors[0] })
      .segment(0, 2, { errorUs: errors[1], driftPpm: drift });
    for (const liar of liars) clocks.emit(0, liar, { kind: 'node.lies', by: 1, to: [] });
    clocks.emit(1, 5, { kind: 'berkeley.round-started' }).emit(1, 5, { kind: 'berkeley.sampled', error: 1_000 });
    return clocks
      .emit(1, 5, { kind: 'berkeley.round-finished', averaged: [1, 2, 5], average, rule })
      .verdictAt('berkeley.average', 2);
  };

  it.each([
    [[3_000, 6_000], 3_000, 'holds'],
    [[3_000, 6_000], 7_000, 'holds'],
    [[3_000, 6_000], 7_001, 'bug'],
    [[3_000, 6_000], -1_000, 'holds'],
    [[3_000, 6_000], -1_001, 'bug'],
    [[3_000, 9_000_000], 60_000, 'bug'],
    [[500_000, 1_000_000], 500_000, 'bug'],
  ] as const)('clocks at 0 and %j us, moved by %i: %s', (errors, average, verdict) =>
    expect(round(errors, average).verdict).toBe(verdict),
  );
  it.each([
    [1, '3 rounds were checked'],
    [2, '1 round was checked'],
  ])(
    'checks a round despite late adjustments from the previous round, but not from older ones (%i behind)',
    (before, result) => {
      const clocks = new Clocks('gamma').leads(0).segment(0, 1).segment(0, 2);
      for (const n of [1, 2, 3]) {
        clocks.emit(n, 5, { kind: 'berkeley.round-started', round: n });
        if (n > 1) clocks.emit(n, 1, { kind: 'berkeley.adjusted', round: n - before, how: 'slew' });
        clocks.emit(n, 5, { kind: 'berkeley.round-finished', averaged: [1, 2, 5], average: 0, rule: 'gamma' });
      }
      expect(clocks.verdictAt('berkeley.average', 4).detail).toContain(result);
    },
  );
  it.each([
    [15_000, 5_000, 'expected-violation'],
    [-15_000, -5_000, 'expected-violation'],
    [15_000, 21_001, 'bug'],
    [15_000, -5_000, 'bug'],
    [60_000, 20_000, 'bug'],
  ])('one of three lies by %i us, and the group moves by %i: %s', (by, average, verdict) => {
    const clocks = new Clocks('gamma')
      .leads(0)
      .segment(0, 1)
      .segment(0, 2)
      .emit(0, 1, { kind: 'node.lies', by, to: [] });
    clocks
      .emit(1, 5, { kind: 'berkeley.round-started' })
      .emit(1, 5, { kind: 'berkeley.sampled', of: 1, offset: by, error: 1_000 });
    clocks.emit(1, 5, { kind: 'berkeley.round-finished', averaged: [1, 2, 5], average, rule: 'gamma' });
    expect(clocks.verdictAt('berkeley.average', 2).verdict).toBe(verdict);
  });
  it.each([
    ['strobe', 200, 'expected-violation'],
    ['step', 84, 'expected-violation'],
    ['step', 85, 'bug'],
  ])(
    "explains a wrong average by the coordinator's %s while its readings may be in use, at %i s: %s",
    (fault, s, verdict) => {
      const clocks = new Clocks('gamma')
        .leads(0)
        .segment(0, 1)
        .segment(0, 2)
        .emit(0, 5, { kind: 'clock.fault', fault, by: -18_000 });
      clocks
        .emit(s, 5, { kind: 'berkeley.round-started' })
        .emit(s, 5, { kind: 'berkeley.round-finished', averaged: [1, 2], average: 18_000, rule: 'gamma' });
      expect(clocks.verdictAt('berkeley.average', s + 1).verdict).toBe(verdict);
    },
  );
  it('expects a liar to complete a majority if the correct clocks disagree', () =>
    expect([[], [1]].map((liars) => round([40_000, 80_000], 0, 'gamma', liars).verdict)).toEqual([
      'bug',
      'expected-violation',
    ]));
  it('tolerates a minority of liars, but not a majority', () =>
    expect([[1], [1, 2]].map((liars) => round([3_000, 6_000], 9_000, 'gamma', liars).verdict)).toEqual([
      'bug',
      'expected-violation',
    ]));
  it('does not count a liar towards a majority of correct clocks', () => {
    const result = (liars: readonly number[]) => round([-145_000, -145_000], 0, 'median', liars).verdict;
    expect([result([]), result([2])]).toEqual(['bug', 'holds']);
  });
  it('counts a racing or frozen clock as faulty', () => {
    const racing = (liars: readonly number[]) => round([3_000, 6_000], 9_000, 'gamma', liars, -1_000_000).verdict;
    expect([racing([]), racing([1])]).toEqual(['bug', 'expected-violation']);
  });
  it('expects a violation from the plain mean, which keeps outliers', () => {
    expect(round([3_000, 9_000_000], 3_001_000, 'mean')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('the averaging rule mean does not reject outliers'),
    });
    expect(round([3_000, 6_000], 3_000, 'mean').verdict).toBe('at-risk');
  });
});
