/** Marzullo's client: the events that it emits for each reply before it selects an interval. */
import { expect, it } from 'vitest';
import type { Reply } from '../../../../../shared/algorithms/clocks/cristian/messages.ts';
import { defaults, type Marzullo, marzullo } from '../../../../../shared/algorithms/clocks/marzullo/marzullo.ts';
import { selectInterval } from '../../../../../shared/algorithms/clocks/marzullo/selection.ts';
import { incarnation } from '../../../../../shared/core/protocol.ts';
import { type ClockTime, none, ppm, type RawTime } from '../../../../../shared/core/time.ts';
import { Bench, five, four, member, one, term, two, us } from '../../../../helpers/unit/bench.ts';

const leaderTerm = term(five);
const requestedAt = 1_000_000;
const surveyingClient = () =>
  new Bench<Marzullo>(marzullo({ ...defaults, rho: ppm(0) }), member(one, [two, four, five]))
    .follow(five, leaderTerm)
    .fireTimer('marzullo.survey', requestedAt);

/** The server's target clock is `ahead` of the client's raw clock, and is read in the middle of a 20 ms round trip. */
const reply = (client: Bench<Marzullo>, ahead: number, overrides: Partial<Reply> = {}): Reply => ({
  kind: 'cristian.reply',
  attempt: client.state.attempt,
  incarnation: incarnation(7),
  origin: requestedAt as RawTime,
  arrived: (requestedAt + 10_000) as RawTime,
  term: leaderTerm,
  clock: (requestedAt + 10_000 + ahead) as ClockTime,
  pending: none,
  bound: none,
  corrected: none,
  frequency: ppm(0),
  limit: ppm(0),
  updates: 0,
  synchronized: true,
  ...overrides,
});

it('emits the offset, error bound and round trip of each reply that it uses', () => {
  const client = surveyingClient();
  client.receive(two, reply(client, 500, { pending: us(-40), bound: us(7_000) }), requestedAt + 20_000);
  // The server's pending correction and error bound refer to the leader's clock, so they do not affect this sample.
  expect(client.event('marzullo.sampled')).toEqual({
    kind: 'marzullo.sampled',
    of: two,
    offset: 500,
    error: 10_001,
    roundTrip: 20_000,
  });
  client.receive(four, reply(client, -9_000), requestedAt + 20_000);
  expect(client.event('marzullo.sampled')).toMatchObject({ of: four, offset: -9_000 });
  client.receive(five, reply(client, 0), requestedAt + 20_000);
  expect(client.events.map(({ kind }) => kind)).toEqual(['marzullo.sampled', 'marzullo.selected', 'clock.status']);
});

it('emits no sample for a reply that it ignores', () => {
  const client = surveyingClient();
  client.receive(two, reply(client, 500, { synchronized: false }), requestedAt + 20_000);
  client.receive(four, reply(client, 500, { attempt: 99 }), requestedAt + 20_000);
  expect(client.event('marzullo.sampled')).toBeUndefined();
});

it('discards replies from the term of a former leader', () => {
  const client = surveyingClient();
  client.receive(two, reply(client, 500), requestedAt + 20_000);
  client.receive(four, reply(client, 500, { term: term(five, 1, 2) }), requestedAt + 20_000);
  expect([...(client.state.survey?.answers.keys() ?? [])]).toEqual([four]);
});

it('measures a server against its own target clock', () => {
  const client = surveyingClient();
  for (const of of [two, four, five]) client.receive(of, reply(client, 3_000), requestedAt + 20_000);
  expect(client.applied).toBe(3_000);
  client.fireTimer('marzullo.survey', requestedAt);
  client.receive(two, reply(client, 3_000), requestedAt + 20_000);
  expect(client.event('marzullo.sampled')).toMatchObject({ offset: 0 });
});

it('half of the servers are not a majority, whether or not the others replied', () => {
  const around = (of: typeof two, middle: number) => ({ of, low: us(middle - 10), high: us(middle + 10) });
  const agreeing = [around(two, 0), around(four, 5)];
  expect(selectInterval(agreeing, 4)).toEqual({ kind: 'refused', reason: 'no majority, only 2 of 4 agree' });
  expect(selectInterval([...agreeing, around(five, 900), around(one, 500)], 4).kind).toBe('refused');
  expect(selectInterval(agreeing, 3)).toMatchObject({
    kind: 'agreed',
    low: -5,
    high: 10,
    truechimers: [two, four],
    falsetickers: [],
  });
});
