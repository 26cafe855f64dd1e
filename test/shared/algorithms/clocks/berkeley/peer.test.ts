/** A Berkeley peer, guard by guard: which polls it answers, and which adjustments it applies. */
import { beforeEach, describe, expect, it } from 'vitest';
import { type Berkeley, berkeley, defaults } from '../../../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import type { Adjust, Poll } from '../../../../../shared/algorithms/clocks/berkeley/messages.ts';
import { boundOf, offsetOf } from '../../../../../shared/algorithms/clocks/sync-state.ts';
import { incarnation } from '../../../../../shared/core/protocol.ts';
import { ppm, type RawTime, seconds } from '../../../../../shared/core/time.ts';
import {
  Bench,
  describeSync,
  five,
  four,
  member,
  one,
  reading,
  term,
  us,
  zeroReportFields,
} from '../../../../helpers/unit/bench.ts';

const leaderTerm = term(five);
const poll = (overrides: Partial<Poll> = {}): Poll => ({
  kind: 'berkeley.poll',
  term: leaderTerm,
  round: 4,
  probe: 0,
  ...overrides,
});
const adjust = (overrides: Partial<Adjust> = {}): Adjust => ({
  kind: 'berkeley.adjust',
  term: leaderTerm,
  round: 4,
  incarnation: incarnation(7),
  by: us(50_000),
  frequency: ppm(0),
  asOf: 10 as RawTime,
  error: us(8_000),
  steady: null,
  corrected: us(0),
  pending: us(0),
  limit: ppm(500),
  ...overrides,
});

describe('a Berkeley peer', () => {
  let peer: Bench<Berkeley>;
  beforeEach(() => {
    peer = new Bench(berkeley({ ...defaults, rho: ppm(50) }), member(one, [one, four, five])).follow(five, leaderTerm);
  });
  const expectIgnored = (why: string, from = five) => {
    expect(peer.events).toEqual([{ kind: 'berkeley.ignored', reason: why, from }]);
    expect([peer.sent, peer.adjustments]).toEqual([[], []]);
  };

  const expectPanic = () => {
    expect(peer.events).toEqual([
      { kind: 'berkeley.ignored', reason: 'panic', from: five },
      { kind: 'clock.status', status: 'disrupted', why: 'a correction beyond the panic limit was refused' },
    ]);
    expect([peer.sent, peer.adjustments, peer.state.sync.errorBound]).toEqual([[], [], undefined]);
  };

  it('reports its target clock to the coordinator, and that it was never corrected', () => {
    peer.step(
      { kind: 'message', from: five, message: poll(), departed: 700 as RawTime },
      0,
      reading(1_000_000, 300, 7_000),
    );
    const clocks = { origin: 700, arrived: 1_000_000, clock: 1_007_300, corrected: 7_300, frequency: 0 };
    expect(peer.sent).toEqual([
      {
        to: five,
        message: {
          kind: 'berkeley.report',
          term: leaderTerm,
          round: 4,
          probe: 0,
          incarnation: 7,
          ...clocks,
          inStep: null,
        },
      },
    ]);
  });

  it('ignores an adjustment that was computed for its earlier incarnation', () => {
    peer.receive(five, poll(), 0);
    peer.receive(five, adjust({ incarnation: incarnation(6) }), 10);
    expectIgnored('unasked');
  });

  it('answers every probe of a round, but no older round', () => {
    for (const probe of [0, 1, 2]) expect(peer.receive(five, poll({ probe }), probe).sent).toHaveLength(1);
    peer.receive(five, poll({ round: 3 }), 10);
    expectIgnored('stale-round');
  });

  it('does not report to a node that is not its leader', () => {
    peer.receive(four, poll(), 10);
    expectIgnored('not-leader', four);
  });

  it('does not report to an older term', () => {
    peer.follow(five, term(five, 3)).receive(five, poll({ term: term(five, 2) }), 10);
    expectIgnored('stale-term');
  });

  it('applies an adjustment, gains an error bound, and reports the term in which it was corrected', () => {
    peer.receive(five, poll(), 1_000).receive(five, adjust({ pending: us(-300), asOf: 1_000 as RawTime }), 31_000);
    expect(peer.adjustments).toEqual([{ how: 'slew', by: 50_000, rate: 50_000 }]);
    const { sync } = peer.state;
    expect(describeSync(sync)).toBe('synchronized, ±8000');
    expect(sync.errorBound).toMatchObject({ asOf: 1_000, growth: 600 });
    expect(offsetOf(sync, reading(31_000, 0, 50_000))).toBe(50_300);
    expect(boundOf(sync, reading(10_001_000))).toBe(8_000 + 6_000 + 2);
    expect(peer.receive(five, poll({ round: 5 }), 2e6).sent[0]?.message).toMatchObject({
      inStep: { term: leaderTerm, round: 4 },
    });
  });

  it('reports its last correction, however imprecise that was', () => {
    const reports = [25_000, 20_000].map((error, i) => {
      peer
        .receive(five, poll({ round: 4 + i }), i * 2e6)
        .receive(five, adjust({ round: 4 + i, by: us(0), error: us(error) }), i * 2e6 + 30_000);
      return peer.receive(five, poll({ round: 5 + i }), (i + 1) * 2e6).sent[0]?.message;
    });
    expect(reports).toMatchObject([
      { inStep: { term: leaderTerm, round: 4 } },
      { inStep: { term: leaderTerm, round: 5 } },
    ]);
  });

  it.each([30e6, 200e6])('reports its last correction to a new leader after %d µs', (at) => {
    peer.receive(five, poll(), 0).receive(five, adjust({ by: us(0) }), 30_000);
    const later = term(four, 1, 2);
    expect(
      peer.follow(four, later, at).receive(four, poll({ term: later, round: 1 }), at).sent[0]?.message,
    ).toMatchObject({ inStep: { term: leaderTerm, round: 4 } });
  });

  it('steps by a large correction only in its first three corrections', () => {
    const how = [1, 2, 3, 4].map((round) => {
      peer
        .receive(five, poll({ round }), round * 2e6)
        .receive(five, adjust({ round, by: us(200_000) }), round * 2e6 + 30_000);
      return peer.adjustments[0]?.how;
    });
    expect(how).toEqual(['step', 'step', 'step', 'slew']);
  });

  it('ignores an adjustment from a node that is not its leader', () => {
    peer.receive(five, poll(), 10).receive(four, adjust(), 20);
    expectIgnored('not-leader', four);
  });

  it('ignores an adjustment of an older term', () => {
    peer.receive(five, poll({ term: term(five, 2) }), 10).receive(five, adjust(), 20);
    expectIgnored('stale-term');
  });

  it.each([
    ['an older round', 3],
    ['a future round', 5],
  ])('ignores an adjustment of %s', (_, round) => {
    peer.receive(five, poll(), 10).receive(five, adjust({ round }), 20);
    expectIgnored('stale-round');
  });

  it('ignores a repeated adjustment, even after another probe of its round', () => {
    peer.receive(five, poll(), 10).receive(five, adjust(), 20).receive(five, adjust(), 30);
    expectIgnored('stale-round');
    peer.receive(five, poll({ probe: 3 }), 40).receive(five, adjust(), 50);
    expectIgnored('stale-round');
  });

  it('ignores an adjustment before it was ever polled', () => {
    peer.receive(five, adjust(), 10);
    expectIgnored('unasked');
  });

  it('ignores an adjustment of a newer term in which it was not polled', () => {
    peer.receive(five, poll(), 10).receive(five, adjust({ term: term(five, 2) }), 20);
    expectIgnored('unasked');
  });

  it('refuses even a first correction if it is larger than any possible offset', () => {
    peer.receive(five, poll(), 10).receive(five, adjust({ by: seconds(90_000) }), 20);
    expectPanic();
  });

  it('refuses a correction beyond the panic limit after its first three corrections', () => {
    for (const round of [1, 2, 3])
      peer
        .receive(five, poll({ round }), round * 2e6)
        .receive(five, adjust({ round, by: us(5) }), round * 2e6 + 30_000);
    peer.receive(five, poll({ round: 4 }), 8e6).receive(five, adjust({ by: seconds(1_001) }), 8_030_000);
    expectPanic();
  });

  it('withdraws its error bound if an adjustment contradicts the previous one, but applies the adjustment', () => {
    for (const round of [1, 2])
      peer
        .receive(five, poll({ round }), round * 2e6)
        .receive(five, adjust({ round, by: us(0) }), round * 2e6 + 30_000);
    peer.receive(five, poll({ round: 3 }), 6e6).receive(five, adjust({ round: 3, by: seconds(1) }), 6_030_000);
    expect(describeSync(peer.state.sync)).toBe('disrupted, no error bound');
    expect(peer.adjustments).toHaveLength(1);
  });

  it('withdraws its error bound when the leader restarts, and learns the new term from the first poll', () => {
    peer.receive(five, poll(), 10).receive(five, adjust(), 20);
    peer.receive(five, poll({ term: term(five, 2), round: 1 }), 30);
    expect(describeSync(peer.state.sync)).toBe('free-running, no error bound');
    expect(peer.event('clock.status')).toMatchObject({ status: 'free-running' });
    expect(peer.sent).toHaveLength(1);
  });

  it('ages its error bound from its first report, even if it lost and regained its leader in between', () => {
    peer
      .receive(five, poll(), 10)
      .follow(five, leaderTerm, 5e6)
      .receive(five, poll({ probe: 1 }), 5e6)
      .receive(five, adjust(), 5_000_010);
    expect(boundOf(peer.state.sync, reading(5_000_010))).toBe(8_000 + 3_000 + 2);
    peer.follow(five, leaderTerm, 5_000_020).receive(five, adjust(), 5_000_030);
    expectIgnored('stale-round');
  });

  it('becomes free-running if no adjustment arrives, and later withdraws its error bound', () => {
    peer.receive(five, poll(), 10).receive(five, adjust(), 20);
    expect(peer.timers('set-timer')).toEqual(['berkeley.silence']);
    expect(describeSync(peer.fireTimer('berkeley.silence', 6e6).state.sync)).toBe('free-running, ±8000');
    expect(describeSync(peer.fireTimer('berkeley.silence', 1e9).state.sync)).toBe('unknown, no error bound');
  });

  it('ignores reports, because it is not the coordinator', () => {
    peer.receive(
      four,
      {
        kind: 'berkeley.report',
        term: leaderTerm,
        round: 0,
        probe: 0,
        incarnation: incarnation(1),
        ...zeroReportFields,
        clock: 5 as never,
        inStep: null,
      },
      10,
    );
    expectIgnored('stale-round', four);
  });
});
