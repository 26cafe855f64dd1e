/** A leader that has just started takes the time of its members, and does not impose its own. */
import { expect, it } from 'vitest';
import { cristian, defaults } from '../../../../../../shared/algorithms/clocks/cristian/cristian.ts';
import { maxExchanges } from '../../../../../../shared/algorithms/clocks/estimation/track.ts';
import { Bench, member, term } from '../../../../../helpers/unit/bench.ts';

const config = { ...defaults, discipline: 'offset', samples: 2, rho: 0 };
const elect = (number = 2, members = [1, 2, 3, 4]) =>
  new Bench(cristian(config), member(4, members)).follow(4, term(4, 1, number));
const serves = (leader) => leader.state.sync.status === 'synchronized';
const asked = (leader) => leader.sent.map(({ to }) => to);

function reply(leader, from, ahead, { at = 200_000, delay = 1_000, ...fields } = {}) {
  const clock = at + delay + ahead;
  const own = { corrected: 0, frequency: 0, pending: 0, bound: 0, limit: 0, updates: 1, ...fields };
  const message = { kind: 'cristian.reply', incarnation: 7, origin: at, arrived: clock, clock, ...own };
  leader.step({ kind: 'message', from, message, departed: clock }, at + 2 * delay);
}

it('serves its own clock at once only in the first term, or if it is alone', () =>
  expect([elect(1), elect(2, [4]), elect(2)].map(serves)).toEqual([true, true, false]));

it('asks each member once for each sample', () => {
  const leader = elect();
  for (const timers of [['cristian.attempt'], []]) {
    leader.fireTimer('cristian.attempt', 100_000);
    expect([asked(leader), leader.timers('set-timer')]).toEqual([[1, 2, 3], timers]);
  }
});

it('takes the median of the members, and reports the reading', () => {
  const leader = elect();
  for (const [i, ahead] of [2e6, 1e6, 9e6].entries()) reply(leader, i + 1, ahead);
  leader.fireTimer('cristian.reading', 500_000);
  expect([leader.applied, serves(leader), asked(leader)]).toEqual([2e6, true, []]);
  expect(leader.event('cristian.read')).toMatchObject({ of: 1, by: 2e6, roundTrip: 2_000, samples: 1 });
  expect(leader.timers('clear-timer')).toEqual(['cristian.reading', 'cristian.attempt']);
});

it.each([
  ['was never corrected', [{ updates: 0 }]],
  ['answers its earlier process', [{ incarnation: 6 }]],
  ['jumps', [{}, { at: 300_000, arrived: 0 }, { at: 400_000 }]],
])('leaves out a member that %s', (_, replies) => {
  const leader = elect();
  for (const fields of replies) reply(leader, 1, 9e6, fields);
  reply(leader, 2, 1e6);
  expect(leader.fireTimer('cristian.reading', 500_000).applied).toBe(1e6);
});

it('keeps its own time if no member was corrected, or none answers', () => {
  const leader = elect();
  for (const from of [1, 1, 2, 3]) {
    reply(leader, from, 1e6, { updates: 0 });
    expect(serves(leader)).toBe(from === 3);
  }
  expect([leader.applied, serves(elect().fireTimer('cristian.reading', 500_000))]).toEqual([0, true]);
});

it('repeats a slow reading twice, with the members that answered first', () => {
  const leader = elect();
  reply(leader, 1, 1e6, { delay: 21_000 });
  for (const at of [1e6, 3e6]) {
    leader.fireTimer('cristian.reading', at);
    expect([leader.applied, asked(leader)]).toEqual([0, [1]]);
    reply(leader, 2, 9e6, { at });
  }
  expect(leader.fireTimer('cristian.reading', 5e6).applied).toBe(1e6);
});

it('reads the members again to learn their rate, until it has enough samples', () => {
  const fitted = { ...config, discipline: 'strip', samples: maxExchanges / 2 };
  const leader = new Bench(cristian(fitted), member(4, [1, 4])).follow(4, term(4, 1, 2));
  reply(leader, 1, 1e6);
  expect([1e6, 3e6].map((at) => asked(leader.fireTimer('cristian.reading', at)))).toEqual([[1], []]);
});
