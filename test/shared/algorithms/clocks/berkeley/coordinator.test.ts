/** The coordinator of a Berkeley round, guard by guard: which reports it uses, and which adjustments it sends. */
import { beforeEach, describe, expect, it } from 'vitest';
import {
  type Berkeley,
  berkeley,
  type Config,
  defaults,
} from '../../../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import type { Report } from '../../../../../shared/algorithms/clocks/berkeley/messages.ts';
import { incarnation, type NodeId, type Term } from '../../../../../shared/core/protocol.ts';
import { type ClockTime, milliseconds, ppm, type RawTime, seconds } from '../../../../../shared/core/time.ts';
import {
  Bench,
  describeSync,
  five,
  four,
  member,
  one,
  term,
  three,
  two,
  us,
  zeroReportFields,
} from '../../../../helpers/unit/bench.ts';

const peers = [one, two, three, four] as const;
const own = term(five, 7);
const corrected = (number: number, round: number) => ({ term: term(two, 1, number), round });
const config: Config = { ...defaults, discipline: 'offset', probes: 1, rho: ppm(0) };

describe('a Berkeley coordinator', () => {
  let coordinator: Bench<Berkeley>;
  let now: number;
  beforeEach(() => {
    now = 0;
    start();
  });
  function start(overrides: Partial<Config> = {}, members: readonly NodeId[] = [...peers, five]): void {
    coordinator = new Bench(berkeley({ ...config, ...overrides }), member(five, members)).follow(five, own);
  }
  const round = (after = 2_000_000) => {
    now += after;
    coordinator.fireTimer('berkeley.round', now);
  };
  /** The round in which the coordinator and its peers were last corrected. */
  const lastCorrection = () => coordinator.state.sync.corrected?.in ?? { term: own, round: 0 };
  /** Delivers a report of a peer whose clock is `ms` ahead of the coordinator's. A message takes 10 ms each way. */
  function report(of: NodeId, ms: number, overrides: Partial<Report> = {}): void {
    const sent = coordinator.state.gathering?.sent.target ?? 0;
    const clock = (sent + 10_000 + milliseconds(ms)) as ClockTime;
    const message: Report = {
      kind: 'berkeley.report',
      term: own,
      round: coordinator.state.round,
      probe: 0,
      incarnation: incarnation(1),
      ...zeroReportFields,
      clock,
      inStep: lastCorrection(),
      ...overrides,
    };
    coordinator.receive(of, message, now + 20_000);
  }
  /**
   * Runs a whole round with the `offsets` of peers 1, 2, ... in milliseconds. If some peers are missing, the round ends
   * by timeout.
   */
  function runRound(offsets: readonly number[], overrides: Partial<Report> = {}): void {
    round();
    for (const [i, ms] of offsets.entries()) report(peers[i] as NodeId, ms, overrides);
    if (offsets.length < peers.length) coordinator.fireTimer('berkeley.gather', now + 250_000);
  }
  const sentAdjustments = () =>
    coordinator.sent.map(({ to, message }) => [to, message.kind === 'berkeley.adjust' ? message.by : undefined]);
  const refusal = () => coordinator.event('berkeley.round-refused')?.reason;
  /** Runs a round in which all clocks agree, after which the coordinator is synchronised. */
  const settle = () => runRound([0, 0, 0, 0]);
  /** The same as a cluster's first round. There is no group's time to misread, so the coordinator announces 500 ppm. */
  const settleFromStart = () => runRound([0, 0, 0, 0], { inStep: null });

  it('waits before its first round, and sends every probe to every peer', () => {
    expect(coordinator.timers('set-timer')).toEqual(['berkeley.round']);
    start({ probes: 3 });
    round();
    expect(coordinator.sent).toHaveLength(12);
    expect(new Set(coordinator.sent.map((s) => s.to))).toEqual(new Set(peers));
    expect(coordinator.timers('set-timer')).toEqual(['berkeley.gather', 'berkeley.round']);
  });

  it('sends each peer its own adjustment as soon as all have reported', () => {
    settle();
    runRound([3, -4, 60_000, 1]);
    expect(sentAdjustments()).toEqual([
      [one, -3_000],
      [two, 4_000],
      [three, -60_000_000],
      [four, -1_000],
    ]);
    expect(coordinator.timers('clear-timer')).toEqual(['berkeley.gather']);
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ average: 0, agreeing: 4, heard: 5 });
  });

  it('corrects itself last, after it has sent all adjustments', () => {
    settleFromStart();
    runRound([4, 4, 4, 8]);
    const kinds = coordinator.effects.flatMap((e) => (e.kind === 'send' || e.kind === 'adjust-clock' ? [e.kind] : []));
    expect(kinds).toEqual(['send', 'send', 'send', 'send', 'adjust-clock']);
    expect(coordinator.adjustments).toEqual([{ how: 'slew', by: 4_000, rate: 500 }]);
  });

  it('sends its own pending correction and its maximum slew rate', () => {
    settleFromStart();
    runRound([4, 4, 4, 8]);
    expect(coordinator.sent[0]?.message).toMatchObject({ pending: 4_000, limit: 500 });
  });

  it('steps to the median if no clock was ever corrected', () => {
    runRound([-500, 200, 300, 400], { inStep: null });
    expect(coordinator.event('berkeley.round-finished')?.average).toBe(200_000);
    expect(coordinator.adjustments).toEqual([{ how: 'step', by: 200_000 }]);
    expect(sentAdjustments()).toEqual([
      [one, 700_000],
      [two, 0],
      [three, -100_000],
      [four, -200_000],
    ]);
    expect(describeSync(coordinator.state.sync)).toBe('synchronized, no error bound');
  });

  it('adjusts clocks that were never corrected, without averaging them', () => {
    settle();
    round();
    report(one, 2);
    report(two, 4);
    report(three, 9_000, { inStep: null });
    report(four, 8_000, { inStep: null });
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ average: 2_000, agreeing: 3 });
    expect(sentAdjustments()).toContainEqual([three, -8_998_000]);
  });

  it('leaves its own clock out of the average if only the others were corrected before', () => {
    runRound([700, 702, 704, 706]);
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ average: 703_000, agreeing: 4 });
    expect(coordinator.adjustments).toEqual([{ how: 'step', by: 703_000 }]);
  });

  it('counts every corrected clock, in whichever round it was corrected', () => {
    round();
    report(one, 100, { inStep: corrected(3, 1) });
    report(two, -100, { inStep: corrected(2, 9) });
    report(three, -100, { inStep: corrected(2, 8) });
    report(four, 100, { inStep: null });
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({
      average: -100_000,
      averaged: [one, two, three],
    });
  });

  it('does not follow a majority of clocks that have just joined', () => {
    settleFromStart();
    runRound([123, 124, 125, 126], { inStep: null });
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ average: 0, averaged: [five] });
  });

  it.each([
    ['only if no majority is within gamma', [3, 6, 35, -1_500], 3_000],
    ['to find a majority', [24, 36, 900, -1_500], 20_000],
  ])('allows for the error of its readings %s', (_, offsets, average) => {
    settle();
    runRound(offsets);
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ average, agreeing: 3, rule: 'gamma' });
  });

  it.each([
    [[800, 200, 620, 380], 'mean', 400],
    [[100, 500], 'mean', 200],
    [[0, 200, 300, 700], 'median', 200],
    [[0, 500, 500], 'median', 0],
    [[-300, -300, -900], 'median', -300],
    [[500], 'median', 0],
  ])('reads peers at %j ms twice, and then takes the %s, %d ms', (offsets, rule, ms) => {
    settle();
    runRound(offsets);
    expect(refusal()).toContain('no majority');
    runRound(offsets);
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ rule, average: milliseconds(ms) });
  });

  it('does not take its peers for frozen if its own clock jumps ahead', () => {
    settle();
    runRound([-5_000, -5_000, -5_000, -5_000]);
    expect(coordinator.event('berkeley.excluded')).toBeUndefined();
  });

  it('refuses a round in which no majority agrees, adjusts no clock, and reports how many agree', () => {
    settle();
    runRound([500, 1_000, 1_500, 1]);
    expect(refusal()).toBe('no majority of clocks agree (2 of 5)');
    expect([coordinator.sent, coordinator.adjustments]).toEqual([[], []]);
    expect(coordinator.state.gathering).toBeUndefined();
  });

  it.each(['median', 'trimmed'] as const)(
    'averages the eligible clocks if they are too few for %s, but enough clocks were read',
    (average) => {
      start({ average }, [one, two, five]);
      const reportBoth = (second: boolean) => {
        round();
        report(one, 6);
        report(two, 9_000, { ...(second ? {} : { inStep: null }) });
      };
      reportBoth(true);
      reportBoth(false);
      expect(refusal()).toBeUndefined();
      expect(sentAdjustments()).toEqual([
        [one, -3_000],
        [two, -8_997_000],
      ]);
      start({ average }, [one, five]);
      round();
      report(one, 6);
      expect(refusal()).toContain('too few clocks were read');
    },
  );

  it('refuses a round in which no peer replies', () => {
    runRound([]);
    expect(refusal()).toBe('no peer answered');
    expect(describeSync(coordinator.state.sync)).toBe('unknown, no error bound');
  });

  it('is synchronised on its own if it has no peers', () => {
    start({}, [five]);
    round();
    coordinator.fireTimer('berkeley.gather', now + 250_000);
    expect(describeSync(coordinator.state.sync)).toBe('synchronized, no error bound');
  });

  it('averages the peers that replied in time, and ignores a late report', () => {
    settle();
    runRound([2, 4]);
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ average: 2_000, heard: 3 });
    report(three, 8);
    expect(coordinator.events).toEqual([{ kind: 'berkeley.ignored', reason: 'stale-round', from: three }]);
  });

  it.each<[string, Partial<Report>, string]>([
    ['of an older round', { round: 1 }, 'stale-round'],
    ['of a future round', { round: 3 }, 'stale-round'],
    ['for its own earlier incarnation', { term: term(five, 6) }, 'stale-term'],
    ['of a future term', { term: term(five, 8) satisfies Term }, 'stale-round'],
  ])('ignores a report %s', (_, overrides, reason) => {
    settle();
    round();
    report(one, 2, overrides);
    expect(coordinator.events).toEqual([{ kind: 'berkeley.ignored', reason, from: one }]);
    expect(coordinator.state.gathering?.probed.size).toBe(0);
  });

  it('ignores a report from an earlier incarnation of a peer after a later one has replied', () => {
    start({ probes: 2 });
    round();
    report(one, 2, { incarnation: incarnation(2) });
    report(one, 4, { incarnation: incarnation(1), probe: 1 });
    expect(coordinator.events).toEqual([{ kind: 'berkeley.ignored', reason: 'stale-round', from: one }]);
    report(one, 6, { incarnation: incarnation(3) });
    expect([coordinator.events, coordinator.state.gathering?.incarnations.get(one)]).toEqual([[], incarnation(3)]);
  });

  it.each(['offset', 'strip'] as const)(
    'reads a peer that restarts during a round from its new incarnation alone: %s',
    (discipline) => {
      start({ discipline, probes: 2 }, [one, five]);
      round();
      /** The raw clock of each incarnation is ahead by its own amount. A message takes 10 ms each way. */
      function answer(probe: number, from: number, ms: number): void {
        const arrived = (now + 10_000 + milliseconds(ms)) as RawTime;
        const message: Report = {
          kind: 'berkeley.report',
          term: own,
          round: 1,
          probe,
          incarnation: incarnation(from),
          ...zeroReportFields,
          origin: now as RawTime,
          arrived,
          clock: arrived as number as ClockTime,
          inStep: null,
        };
        coordinator.step({ kind: 'message', from: one, message, departed: arrived }, now + 20_000);
      }
      answer(0, 1, 0);
      answer(1, 2, 6);
      // The new incarnation has answered only one of the two probes.
      expect(coordinator.events).toEqual([]);
      coordinator.fireTimer('berkeley.gather', now + 250_000);
      // Together, the two reports would give 3 ms.
      expect(coordinator.event('berkeley.sampled')).toMatchObject({ of: one, offset: 6_000 });
    },
  );

  it('leaves out a peer whose clock jumped in the middle of the round', () => {
    start({ probes: 2 }, [one, two, five]);
    round();
    for (const probe of [0, 1]) report(two, 4, { probe, inStep: null });
    report(one, 0, { inStep: null });
    report(one, 500, { probe: 1, inStep: null });
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ heard: 2 });
    expect(sentAdjustments().map(([to]) => to)).toEqual([two]);
  });

  it('keeps the fastest way back if a later probe is slower', () => {
    start({ probes: 3 }, [one, five]);
    round();
    report(one, 4);
    report(one, 0, { probe: 1 });
    expect(coordinator.state.gathering?.probed.get(one)).toMatchObject({ forth: 10_000, back: 6_000 });
  });

  it('keeps the fastest probe in each direction', () => {
    start({ probes: 2 }, [one, five]);
    round();
    const sent = coordinator.state.gathering?.sent.target ?? 0;
    const clock = (after: number) => ({ clock: (sent + after) as ClockTime, inStep: null });
    const message = (probe: number, after: number): Report => ({
      kind: 'berkeley.report',
      term: own,
      round: 1,
      probe,
      incarnation: incarnation(1),
      ...zeroReportFields,
      ...clock(after),
    });
    coordinator.receive(one, message(0, 5_000), now + 45_000);
    coordinator.receive(one, message(1, 30_000), now + 40_000);
    // The delays are 5 ms out and 10 ms back, so the peer seems 2.5 ms behind, within ±7.5 ms.
    expect(coordinator.event('berkeley.sampled')).toMatchObject({
      of: one,
      offset: -2_500,
      error: 7_501,
      roundTrip: 40_000,
    });
  });

  it('excludes a falseticker after three rounds, still adjusts it, and readmits it after five good rounds', () => {
    settle();
    const events: string[] = [];
    const rounds = (n: number, ms: number) => {
      for (let i = 0; i < n; i++) {
        runRound([0, 0, 0, ms]);
        events.push(
          ...coordinator.events
            .map((e) => e.kind)
            .filter((kind) => kind === 'berkeley.excluded' || kind === 'berkeley.readmitted'),
        );
        expect(sentAdjustments()).toContainEqual([four, -milliseconds(ms)]);
      }
    };
    rounds(2, 500);
    expect(events).toEqual([]);
    rounds(1, 500);
    expect(events).toEqual(['berkeley.excluded']);
    rounds(4, 1);
    expect(coordinator.event('berkeley.round-finished')).toMatchObject({ agreeing: 4 });
    rounds(1, 1);
    expect(events).toEqual(['berkeley.excluded', 'berkeley.readmitted']);
  });

  it('refuses only its own correction beyond the panic limit', () => {
    settle();
    runRound([3_600_000, 3_600_000, 3_600_000, 3_600_004]);
    expect(coordinator.event('berkeley.ignored')).toMatchObject({ reason: 'panic', from: five });
    expect(sentAdjustments().map(([, by]) => by)).toEqual([1_000, 1_000, 1_000, -3_000]);
    expect(coordinator.adjustments).toMatchObject([{ by: 0 }]);
  });

  it('never steps once it is synchronised, because the error bounds of its peers depend on its clock', () => {
    settleFromStart();
    runRound([700, 702, 704, 706]);
    expect(coordinator.adjustments).toEqual([{ how: 'slew', by: 703_000, rate: 500 }]);
  });

  describe('that finds its clock far off', () => {
    const slew = () => {
      const [{ message } = expect.fail()] = coordinator.sent;
      const [own = expect.fail()] = coordinator.adjustments;
      return { rate: own.how === 'slew' && own.rate, limit: message.kind === 'berkeley.adjust' && message.limit };
    };

    it('announces a fast slew if all peers seem to have jumped, and begins it one round later', () => {
      settleFromStart();
      runRound([700, 700, 700, 700]);
      expect(slew()).toEqual({ rate: 500, limit: 50_000 });
      runRound([700, 700, 700, 700], { inStep: { term: own, round: 1 } });
      expect(slew()).toEqual({ rate: 50_000, limit: 50_000 });
    });

    it('also announces it if its own clock did not jump', () => {
      settleFromStart();
      runRound([700, 700, 700, 0]);
      expect(slew()).toEqual({ rate: 500, limit: 50_000 });
    });

    it('does not raise its limit again while its clock agrees with the others', () => {
      settleFromStart();
      runRound([700, 700, 700, 700]);
      runRound([0, 0, 0, 0]);
      runRound([15, 15, 15, 15]);
      expect(slew()).toEqual({ rate: 1_001, limit: 1_001 });
    });

    it('has left room to correct a misreading of the group in five periods', () => {
      settle();
      runRound([10, 10, 10, 10]);
      expect(slew()).toEqual({ rate: 1_001, limit: 1_001 });
    });
  });

  it('keeps its clock unchanged if it is elected while it is synchronised', () => {
    const elected = new Bench(berkeley(config), member(five, [...peers, five])).follow(four, term(four));
    elected.receive(four, { kind: 'berkeley.poll', term: term(four), round: 1, probe: 0 }, 10);
    const adjusting = {
      kind: 'berkeley.adjust',
      term: term(four),
      round: 1,
      incarnation: incarnation(7),
      by: us(90_000),
      frequency: ppm(0),
      asOf: 0 as RawTime,
      error: us(5_000),
      steady: null,
      corrected: us(0),
      pending: us(0),
      limit: ppm(500),
    } as const;
    elected.receive(four, adjusting, 20);
    elected.follow(five, term(five, 7, 2), 30);
    expect(describeSync(elected.state.sync)).toBe('synchronized, no error bound');
    expect(elected.adjustments).toEqual([]);
    expect(elected.event('clock.status')).toBeUndefined();
    expect(elected.timers('set-timer')).toEqual(['berkeley.round']);
  });

  it('abandons its round when another leader is elected', () => {
    round();
    coordinator.follow(four, term(four, 1, 2), now);
    expect(coordinator.state.gathering).toBeUndefined();
    expect(coordinator.timers('clear-timer')).toEqual(['berkeley.gather', 'berkeley.probe', 'berkeley.round']);
    report(one, 5, { round: 1 });
    expect(coordinator.event('berkeley.ignored')).toBeDefined();
  });

  it('does not take a clock that has jumped back for frozen', () => {
    settle();
    runRound([0, 0, 0, -1_900], { origin: 2e6 as RawTime, arrived: 1e5 as RawTime });
    expect(coordinator.event('berkeley.excluded')).toBeUndefined();
  });

  it('excludes a clock as frozen at once if it shows the same time again, and is more than a second behind', () => {
    settle();
    runRound([0, 0, 0, -1_900], { origin: 2e6 as RawTime });
    expect(coordinator.event('berkeley.excluded')).toEqual({
      kind: 'berkeley.excluded',
      of: four,
      offset: milliseconds(-1_900),
      why: 'frozen',
    });
    expect(seconds(2)).toBe(config.period);
  });
});
