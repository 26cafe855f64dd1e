/** Practice questions are valid, and their answers equal calculations that use no code of the exercises. */
import { expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { pick, stream } from '../../../../shared/core/random.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { examples } from '../../../../shared/teaching/exercises/examples.ts';
import { calculations } from '../../../../shared/teaching/exercises/index.ts';
import { practices } from '../../../../shared/teaching/exercises/practice.ts';
import { solve } from '../../../helpers/unit/solve.ts';

const [seed, draws] = [Number(process.env.PROPERTY_SEED ?? 1), 20];
const numbersIn = (text = '') => text.match(/[\d.]+/g)?.map(Number) ?? [];
function msOf(time) {
  const [hours, minutes, seconds = 0] = numbersIn(time);
  return Math.round(1_000 * (3_600 * hours + 60 * minutes + seconds));
}
const runningOf = ({ nodes, down }) =>
  Array.from({ length: nodes }, (_, i) => i + 1).filter((id) => !numbersIn(down).includes(id));

function bullyResult(running, initiator) {
  const asking = running.filter((id) => id >= initiator).length;
  return { winner: Math.max(...running), total: asking * (asking - 1) + running.length - 1 };
}

function relationOf(a, b) {
  const [isLess, isMore] = [a.some((n, i) => n < b[i]), a.some((n, i) => n > b[i])];
  return isLess ? (isMore ? 'concurrent' : 'before') : isMore ? 'after' : 'equal';
}

const checks = {
  drift({ rates, nominal, interval, limit, residual }, result) {
    const [a, b] = numbersIn(rates);
    const [apart, [left = 0]] = [nominal ? (a - b) / nominal : 2e-6 * a, numbersIn(residual)];
    if (interval) expect(result.skewUs).toBeCloseTo(1e3 * left + 1e6 * apart * numbersIn(interval)[0], 3);
    else expect(result.intervalUs).toBeCloseTo((1e3 * (numbersIn(limit)[0] - left)) / apart, 2);
  },
  cristian(input, { newTime, accuracyUs, clients }) {
    if (input.clients) {
      const [trips, own] = [numbersIn(input['round-trip']), input.clients.split(',').map(msOf)];
      const times = input['server-time'].split(',').map((time, i) => msOf(time) + trips[i] / 2);
      expect(clients.map((each) => [msOf(each.newTime), each.adjustmentUs / 1_000])).toEqual(
        times.map((time, i) => [time, time - own[i]]),
      );
      return;
    }
    const trips = input.t0 ? [msOf(input.t1) - msOf(input.t0)] : numbersIn(input['round-trip']);
    const [best, [minDelay = 0]] = [Math.min(...trips), numbersIn(input['min-delay'])];
    const server = msOf(input['server-time'].split(',')[trips.indexOf(best)]);
    expect([msOf(newTime), accuracyUs / 1_000, best % 2]).toEqual([server + best / 2, best / 2 - minDelay, 0]);
  },
  berkeley(input, { endsAt, clocks }) {
    const times = input.clocks.split(',').map(msOf);
    const mean = times.reduce((a, b) => a + b) / times.length;
    expect([msOf(endsAt), mean % 60_000]).toEqual([mean, 0]);
    expect(clocks.map(({ adjustmentUs }) => adjustmentUs / 1_000)).toEqual(times.map((time) => mean - time));
  },
  bully: (input, result) => expect(result).toMatchObject(bullyResult(runningOf(input), input.initiator)),
  ring(input, result) {
    const ids = input.order ? numbersIn(input.order) : runningOf(input);
    const winner = Math.max(...ids);
    const toWinner = (ids.indexOf(winner) - ids.indexOf(Number(input.initiator)) + ids.length) % ids.length;
    expect(result).toMatchObject({
      winner,
      total: 2 * ids.length + (input.algorithm === 'chang-roberts' ? toWinner : 0),
    });
  },
  mutex({ algorithm, nodes, requests }, result) {
    const order = requests
      .split(',')
      .map(numbersIn)
      .sort((a, b) => a[1] - b[1] || a[0] - b[0])
      .map(([id]) => id);
    expect(result).toMatchObject({ order, total: order.length * (algorithm === 'lamport' ? 3 : 2) * (nodes - 1) });
  },
  ntp({ times }, result) {
    const [t1, t2, t3, t4] = numbersIn(times);
    expect(result).toMatchObject({ adjustmentUs: 5e5 * (t2 - t1 + t3 - t4), delayUs: 1e6 * (t4 - t1 - t3 + t2) });
  },
  logical({ events = '', messages, compare }, result) {
    const rows = events.split(';').map((row) => row.match(/[a-z]/g) ?? []);
    const causesOf = (name) =>
      rows.flat().filter((other) => events.includes(`${other} ${name}`) || messages.includes(`${other}>${name}`));
    const pastOf = (name) => [name, ...causesOf(name).flatMap(pastOf)];
    const lamportOf = (name) => 1 + Math.max(0, ...causesOf(name).map(lamportOf));
    const vectorOf = (name) => rows.map((row) => row.filter((other) => pastOf(name).includes(other)).length);
    expect(result).toMatchObject({
      events: rows.flat().map((name) => ({ name, lamport: lamportOf(name), vector: vectorOf(name) })),
      comparisons: [{ relation: relationOf(...compare.split(', ').map(events ? vectorOf : numbersIn)) }],
    });
  },
};

function resultOf(exercise, input) {
  if (exercise in calculations) return calculations[exercise].solve(input).result;
  const { result, run } = solve(exercise, input);
  expect(verdictsOf(run).filter(isFailure), JSON.stringify(input)).toEqual([]);
  return result;
}

it.each([...examples, { title: "Lamport's lock", exercise: 'mutex', input: { algorithm: 'lamport' } }])(
  'draws questions for $title',
  ({ title, exercise, input }) => {
    const random = stream(seed, title);
    const drawn = Array.from({ length: draws }, () => practices[exercise].draw(random, input));
    expect(new Set(drawn.map((each) => JSON.stringify(each))).size).toBeGreaterThan(10);
    for (const question of drawn) checks[exercise](question, resultOf(exercise, question));
  },
);

it.each([
  ['ring', { algorithm: 'chang-roberts' }, { algorithm: 'chang-roberts' }],
  ['ring', { algorithm: 'hirschberg-sinclair' }, { algorithm: 'hirschberg-sinclair', initiator: 'all' }],
  ['cristian', { clients: 'A=1s,B=2s' }, { clients: /^[^,]+,[^,]+$/ }],
  ['cristian', { clients: 'A=1s' }, { clients: /^[^,]+$/ }],
  ['berkeley', { clocks: '1:00,2:00' }, { clocks: /^[^,]+,[^,]+$/ }],
  ['berkeley', { limit: '1h', 'round-trip': '2s' }, { limit: /min/, 'round-trip': /s/ }],
  ['bully', { down: '6,5 after OK', recover: '6' }, { down: /after OK/, recover: /\d/ }],
  ['mutex', { algorithm: 'maekawa' }, { algorithm: 'maekawa' }],
  ['drift', { limit: '1s', residual: '1ms' }, { limit: /ms/, residual: /ms/ }],
])('keeps the kind of %s with %j', (exercise, current, kind) => {
  const random = stream(seed, 'kind');
  for (let i = 0; i < draws; i++) {
    const drawn = practices[exercise].draw(random, current);
    for (const [flag, pattern] of Object.entries(kind)) expect(drawn[flag]).toMatch(pattern);
    expect(resultOf(exercise, drawn)).toBeDefined();
  }
});

it('counts the election of each recovered process as the formula does', () => {
  const random = stream(seed, 'recover');
  for (let i = 0; i < draws; i++) {
    const input = practices.bully.draw(random, {});
    const ids = pick(random, [numbersIn(input.down), numbersIn(input.down).reverse()]);
    const expected = [input.initiator, ...ids].map((id, n) =>
      bullyResult([...runningOf(input), ...ids.slice(0, n)], id),
    );
    const question = { ...input, recover: ids.join() };
    expect(resultOf('bully', question).elections, JSON.stringify(question)).toMatchObject(expected);
  }
});
