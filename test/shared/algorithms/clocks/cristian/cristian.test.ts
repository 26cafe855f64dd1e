/** Cristian's client, guard by guard: which replies it accepts, and what it reports if it accepts none. */
import { beforeEach, describe, expect, it } from 'vitest';
import {
  type Config,
  type Cristian,
  cristian,
  defaults,
} from '../../../../../shared/algorithms/clocks/cristian/cristian.ts';
import type { Reply } from '../../../../../shared/algorithms/clocks/cristian/messages.ts';
import { boundOf, offsetOf } from '../../../../../shared/algorithms/clocks/sync-state.ts';
import { incarnation, type Term } from '../../../../../shared/core/protocol.ts';
import { type ClockTime, milliseconds, none, ppm, type RawTime, seconds } from '../../../../../shared/core/time.ts';
import { Bench, describeSync, five, four, member, reading, term, us } from '../../../../helpers/unit/bench.ts';

const leaderTerm = term(five);
const config: Config = { ...defaults, discipline: 'offset', samples: 2, rho: ppm(0), acceptWithin: milliseconds(150) };
/** The server's clock is one second ahead of the client's raw clock. A message takes 10 ms each way. */
const ahead = 1_000_000;

describe("Cristian's client", () => {
  let client: Bench<Cristian>;
  let now: number;
  let requestedAt: number;

  beforeEach(() => {
    now = 0;
    client = new Bench(cristian(config), member(four, [five])).follow(five, leaderTerm);
  });

  const reply = (overrides: Partial<Reply> = {}): Reply => ({
    kind: 'cristian.reply',
    attempt: client.state.attempt,
    incarnation: incarnation(7),
    origin: requestedAt as RawTime,
    arrived: (now - 10_000) as RawTime,
    term: leaderTerm,
    clock: (now - 10_000 + ahead) as ClockTime,
    pending: none,
    bound: none,
    corrected: none,
    frequency: ppm(0),
    limit: ppm(0),
    updates: 0,
    synchronized: true,
    ...overrides,
  });
  const startReading = (at = now + 1_000_000) => {
    now = at;
    requestedAt = at;
    client.fireTimer('cristian.reading', now);
  };
  /** Delivers the reply, by default 20 ms after the request. */
  const receiveReply = (overrides: Partial<Reply> = {}, from = five, after = 20_000) => {
    now += after;
    client.receive(from, reply(overrides), now);
    requestedAt = now;
  };
  const read = (overrides: Partial<Reply> = {}) => {
    startReading();
    receiveReply(overrides);
    receiveReply(overrides);
  };
  const timeOutAttempt = () => {
    now += 200_000;
    requestedAt = now;
    client.fireTimer('cristian.attempt', now);
  };
  const expectNoChange = (action: () => void) => {
    const { sync } = client.state;
    action();
    expect(client.adjustments).toEqual([]);
    expect(client.state.sync).toBe(sync);
  };

  it('sends its request to the leader, and sends none while it knows no leader', () => {
    startReading();
    expect(client.sent).toEqual([{ to: five, message: { kind: 'cristian.request', attempt: 1, incarnation: 7 } }]);
    const leaderless = new Bench(cristian(config), member(four, [five])).fireTimer('cristian.reading', 0);
    expect(leaderless.sent).toEqual([]);
    expect(leaderless.follow(five, leaderTerm).fireTimer('cristian.reading', 1).sent).toHaveLength(1);
  });

  it('sends a request after each reply until it has enough samples, and then corrects its clock', () => {
    startReading();
    receiveReply();
    expect(client.sent).toHaveLength(1);
    receiveReply();
    expect(client.sent).toEqual([]);
    expect(client.adjustments).toEqual([{ how: 'step', by: ahead }]);
    expect(describeSync(client.state.sync)).toBe('synchronized, ±10001');
    expect(client.event('cristian.read')).toMatchObject({ by: ahead, samples: 2, attempts: 2, roundTrip: 20_000 });
  });

  it('ignores a reply from a node that is not its leader', () => {
    startReading();
    expectNoChange(() => receiveReply({}, four));
    expect(client.events).toEqual([{ kind: 'cristian.ignored', reason: 'not-leader', from: four }]);
  });

  it('ignores a reply from a former leader that follows another node', () => {
    startReading();
    expectNoChange(() => receiveReply({ term: term(four, 1, 2) }));
    expect(client.events).toEqual([{ kind: 'cristian.ignored', reason: 'not-leader', from: five }]);
  });

  it('ignores a reply of an older term', () => {
    client.follow(five, term(five, 3));
    startReading();
    expectNoChange(() => receiveReply({ term: term(five, 2) }));
    expect(client.events).toEqual([{ kind: 'cristian.ignored', reason: 'stale-term', from: five }]);
  });

  it.each<[string, () => Partial<Reply>]>([
    ['that arrives after the next attempt has begun', () => ({ attempt: client.state.attempt - 1 })],
    ['to an attempt that it never made', () => ({ attempt: client.state.attempt + 1 })],
    ['to its own earlier incarnation', () => ({ incarnation: incarnation(6) })],
  ])('ignores a reply %s', (_, overrides) => {
    startReading();
    expectNoChange(() => receiveReply(overrides()));
    expect(client.event('cristian.ignored')).toMatchObject({ reason: 'unasked' });
  });

  it('ignores a reply between two readings, and a duplicate reply', () => {
    read();
    const { attempt } = client.state;
    expectNoChange(() => receiveReply({ attempt }));
    expect(client.event('cristian.ignored')).toMatchObject({ reason: 'unasked' });
  });

  it('ignores a round trip above its limit, as a pause or a stall causes', () => {
    startReading();
    receiveReply({}, five, 160_000);
    expect(client.event('cristian.ignored')).toMatchObject({ reason: 'slow' });
    expect(client.state.exchanges?.samples).toEqual([]);
  });

  it('abandons the reading if the server is not synchronised', () => {
    startReading();
    expectNoChange(() => receiveReply({ synchronized: false }));
    expect(client.events).toEqual([{ kind: 'cristian.failed', reason: 'server-not-synchronized', of: five }]);
    expect(client.timers('clear-timer')).toEqual(['cristian.attempt']);
    expect(client.state.exchanges).toBeUndefined();
  });

  it('withdraws its error bound if the leader has restarted, even if the leader is not synchronised yet', () => {
    read();
    startReading();
    receiveReply({ term: term(five, 2), synchronized: false });
    expect(describeSync(client.state.sync)).toBe('free-running, no error bound');
    expect(client.state.sync.term).toEqual(term(five, 2));
  });

  it('retries if a reply is missing, and finally uses the samples that it has', () => {
    startReading();
    for (let i = 1; i < defaults.attempts; i++) timeOutAttempt();
    expect(client.sent).toHaveLength(1);
    receiveReply();
    expect(client.event('cristian.read')).toMatchObject({ samples: 1, attempts: defaults.attempts });
  });

  it('abandons the reading if no reply arrives, and keeps its error bound', () => {
    read();
    startReading();
    expectNoChange(() => {
      for (let i = 0; i < defaults.attempts; i++) timeOutAttempt();
    });
    expect(client.event('cristian.failed')).toMatchObject({ reason: 'timeout' });
  });

  it('drops samples that were taken before a correction of the server', () => {
    startReading();
    receiveReply({ updates: 1 });
    receiveReply({ updates: 2 });
    expect(client.state.exchanges?.samples).toHaveLength(1);
    receiveReply({ updates: 2 });
    expect(client.event('cristian.read')).toMatchObject({ samples: 2, attempts: 3 });
  });

  it('does not mix samples of two terms', () => {
    startReading();
    receiveReply();
    receiveReply({ term: term(five, 2) });
    expect(client.state.exchanges?.samples).toHaveLength(1);
    expect(client.state.sync.term).toEqual(term(five, 2));
  });

  it('withdraws its error bound if a reading contradicts the previous one, until two readings agree', () => {
    read();
    const jumped = (): Partial<Reply> => ({ clock: (now + 20_000 - 10_000 + ahead + 500_000) as ClockTime });
    const readJumped = () => {
      startReading();
      receiveReply(jumped());
      receiveReply(jumped());
    };
    readJumped();
    expect(client.event('cristian.failed')).toMatchObject({ reason: 'contradiction' });
    expect(client.adjustments).toEqual([]);
    expect(describeSync(client.state.sync)).toBe('disrupted, no error bound');
    expect(client.event('clock.status')).toMatchObject({ status: 'disrupted' });
    readJumped();
    expect(describeSync(client.state.sync)).toBe('synchronized, ±10001');
    expect(client.applied).toBe(ahead + 500_000);
  });

  it('withdraws its error bound if the samples of one reading contradict each other', () => {
    read();
    startReading();
    receiveReply();
    receiveReply({ clock: (now + 500_000 + ahead) as ClockTime });
    expect(describeSync(client.state.sync)).toBe('disrupted, no error bound');
  });

  it('keeps a minimum delay that a round trip just reaches', () => {
    client = new Bench(cristian({ ...config, leastDelay: 10_000 }), member(four, [five])).follow(five, leaderTerm);
    read();
    expect(describeSync(client.state.sync)).toMatch(/^synchronized, ±\d$/);
  });

  it('stops assuming a minimum delay that a round trip disproves', () => {
    client = new Bench(cristian({ ...config, leastDelay: milliseconds(15) }), member(four, [five])).follow(
      five,
      leaderTerm,
    );
    startReading();
    receiveReply();
    expect(client.event('cristian.disproved')).toMatchObject({ leastDelay: 15_000, roundTrip: 20_000 });
    receiveReply();
    expect(describeSync(client.state.sync)).toBe('synchronized, ±10001');
  });

  it('refuses a correction beyond the panic limit if it may no longer step', () => {
    const noSteps = { ...config, policy: { ...config.policy, stepsWithin: 0 } };
    client = new Bench(cristian(noSteps), member(four, [five])).follow(five, leaderTerm);
    startReading();
    const far = () => ({ clock: (now + 20_000 + seconds(1_001)) as ClockTime });
    receiveReply(far());
    receiveReply(far());
    expect(client.adjustments).toEqual([]);
    expect(describeSync(client.state.sync)).toBe('disrupted, no error bound');
    expect(client.event('cristian.failed')).toMatchObject({ reason: 'panic' });
  });

  it('grows its error bound by the drift of both clocks and the maximum slew rate of the server', () => {
    const drifting = new Bench(cristian({ ...config, samples: 1, rho: ppm(50) }), member(four, [five])).follow(
      five,
      leaderTerm,
    );
    client = drifting;
    startReading();
    receiveReply({ limit: ppm(500), pending: us(-700) });
    const { sync } = client.state;
    // The server's clock runs 50 ppm fast and slews by 500 ppm, and ours runs 50 ppm slow.
    const fastest = 1e6 * (((1 + 50e-6) * (1 + 500e-6)) / (1 - 50e-6) - 1);
    expect(sync.errorBound).toMatchObject({ growth: expect.closeTo(fastest, 6), leaderPending: -700 });
    expect(offsetOf(sync, reading(now))).toBe(700);
    const at = boundOf(sync, reading(now)) ?? 0;
    expect((boundOf(sync, reading(now + 10_000_000)) ?? 0) - at).toBe(Math.ceil(10 * fastest));
  });

  it('becomes free-running if it accepts no reading, and later withdraws its error bound', () => {
    read();
    expect(client.timers('set-timer')).toContain('cristian.silence');
    client.fireTimer('cristian.silence', now);
    expect(describeSync(client.state.sync)).toBe('free-running, ±10001');
    expect(client.timers('set-timer')).toEqual(['cristian.silence']);
    client.fireTimer('cristian.silence', now);
    expect(describeSync(client.state.sync)).toBe('unknown, no error bound');
    expect(client.timers('set-timer')).toEqual([]);
  });

  it('withdraws its error bound and abandons its reading when another leader is elected', () => {
    read();
    startReading();
    client.follow(four, term(four, 1, 2) satisfies Term, now);
    expect(client.state.exchanges).toBeUndefined();
    expect(client.state.sync.errorBound).toBeUndefined();
  });

  it('becomes the reference at once if it is elected with a corrected clock: it stops reading and reports an offset of zero', () => {
    read();
    client.follow(four, term(four, 7, 2), now);
    expect(client.timers('clear-timer')).toContain('cristian.reading');
    expect([offsetOf(client.state.sync, reading(0)), boundOf(client.state.sync, reading(0))]).toEqual([0, 0]);
  });

  it('with a fitting discipline, uses the samples that it has when the next reading is due, however slow the replies are', () => {
    client = new Bench(
      cristian({ ...config, discipline: 'strip', samples: 8, attempts: 8 }),
      member(four, [five]),
    ).follow(five, leaderTerm);
    startReading();
    for (let i = 0; i < 3; i++) receiveReply({}, five, 140_000);
    expect(client.event('cristian.read')).toBeUndefined();
    startReading(now + 1_000_000);
    expect(client.event('cristian.read')).toMatchObject({ samples: 3 });
    expect(client.sent).toHaveLength(1);
  });
});
