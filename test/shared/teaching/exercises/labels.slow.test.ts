/** A label that the student has typed is used, or the question is refused, or a remark says how it was read. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { calculations, exercises } from '../../../../shared/teaching/exercises/index.ts';
import { readInput, remarksOf, solve } from '../../../helpers/unit/solve.ts';

const prepare = (name, input) => readInput(() => exercises[name].prepare(input, false));
const table = (roundTrips, times) => ({ 'round-trip': roundTrips, 'server-time': times });
const oneExchange = table('20', '500');

it('matches the columns of Cristian by their labels, in any order', async () => {
  const order = fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 });
  const style = fc.constantFrom(
    (i) => 'KAXB'[i],
    (i) => `Server ${'KAXB'[i]}`,
    (i) => `${i + 1}`,
    (i) => `P${i + 2}`,
    (i, quantity) => `${quantity}${i + 1}`,
    (i, quantity) => `${quantity} ${'KAXB'[i]}`,
  );
  await fc.assert(
    fc.property(order, order, style, (first, second, labelOf) => {
      const input = table(
        first.map((i) => `${labelOf(i, 'RTT')}=${[30, 20, 50, 40][i]}`).join(', '),
        second.map((i) => `${labelOf(i, 'Ts')}=${500 + 100 * i}`).join(', '),
      );
      expect(solve('cristian', input).result.newTime).toBe('610');
    }),
    { seed: Number(process.env.PROPERTY_SEED || 1), numRuns: 30 },
  );
});

it.each([
  [table('A=20ms, B=40ms', 'B=10:00:05, A=10:00:00'), '10:00:00.010', /order: A, B/],
  [table('RTT=20, RTT=40', 'Ts=500, Ts=600'), '510', /^$/],
  [table('A=40, A=20, B=30', 'A=500, A=600, B=700'), '610', /^$/],
  [table('A=40, B=20', 'X=500, Y=600'), '610', /\(X, Y\).*\(A, B\).*by their position/],
  [table('A=20', 'B=500'), '510', /by their position/],
  [{ t0: 'T1=10, T3=50', t1: 'T2=40, T4=70', 'server-time': '500, 600' }, '610', /by their position/],
  [{ ...oneExchange, 'min-delay': 'reply=2, request=8' }, '507', /^$/],
  [{ ...oneExchange, 'min-delay': 'server to client=2, client to server=8' }, '507', /^$/],
  [
    { ...oneExchange, 'min-delay': 'server receives=8, server sends=2' },
    '507',
    /receives" is read as the delay of the request/,
  ],
  [{ ...oneExchange, 'min-delay': 'receive=2, send to server=8' }, '507', /^$/],
  [{ ...oneExchange, 'min-delay': 'x=8, y=2' }, '507', /"x" is read as the delay of the request/],
  [{ ...oneExchange, 'min-delay': 'latency=2' }, '510', /used for both directions/],
])('cristian answers %j', (input, newTime, remarks) => {
  const { result, task } = solve('cristian', input);
  expect(result.newTime).toBe(newTime);
  expect(remarksOf(task)).toMatch(remarks);
  expect(solve('cristian', task.input).result).toEqual(result);
});

it.each([
  ['cristian', table('A=20, B=40', 'C=500, A=600'), /labels are C, A, but those of --round-trip are A, B/],
  ['cristian', table('1=20, 2=40', '1=500, 3=600'), /labels are 1, 3/],
  ['cristian', table('A=20, 40', '500, A=600'), /labels are \(no label\), A/],
  ['cristian', { ...table('A=20, B=40', 'B=500, A=600'), t0: '100, 200' }, /^--t0: .*different orders/],
  ['cristian', { ...oneExchange, clients: 'A, B', 'min-delay': 'A=2, B=8' }, /A is a client/],
  ...['Mobile behind 3s', 'Mobile is 3 s slow', 'Mobile ahead', 'My phone -3s', 'Mobile slow=3s'].map((clients) => [
    'cristian',
    { clients },
    /name and an offset.*NAME=-3s/,
  ]),
  ['cristian', { ...oneExchange, clients: 'A, B, C', 'min-delay': 'A=2, B=2' }, /A is a client/],
  ['berkeley', { clocks: 'A=0, B slow=3' }, /name and an offset/],
  ['berkeley', { clocks: 'A=100, B slow by=3' }, /name and an offset/],
  ['berkeley', { clocks: 'A=0, B behind=3s' }, /name and an offset/],
  ['berkeley', { clocks: '2 -> 0\n3 -> +25\n4 -> -10' }, /3 values with labels, write "2=0, 3=\+25, 4=-10"/],
  ['berkeley', { clocks: '2, 0\n3, +25\n4, -10' }, /3 values with labels/],
  ['berkeley', { clocks: '5 -> 0\n6 -> 25\n7 -> 3' }, /3 values with labels/],
  ['berkeley', { clocks: '9 -> 0\n4 -> -2' }, /2 values with labels/],
])('%s refuses %j', (name, input, cause) => expect(() => prepare(name, input)).toThrow(cause));

it.each(['Client 1, Client 2', 'Slow PC=3s', 'Mobile slow=-3s', 'Mobile ahead=3s', 'Lab room 12 PC'])(
  'takes %s as clients',
  (clients) => expect(prepare('cristian', { clients }).readings.clients).toMatch(/^\d clients?: /),
);

it.each([
  ['berkeley', { clocks: '0, +5, -3' }, /^$/],
  ['berkeley', { clocks: '3:00, +5min' }, /^$/],
  ['berkeley', { clocks: '0, +5\n10, -3' }, /^$/],
  ['mutex', { algorithm: 'central', requests: '4 then 2' }, /at the same time, not one after another/],
])('says how %s reads %j', (name, input, remark) => expect(remarksOf(prepare(name, input))).toMatch(remark));

it('takes one minimum delay that is given for each client', () => {
  const input = { ...table('20ms,40ms', '10:00:00'), clients: 'MOBILE=10:00:05,LAPTOP=09:59:58' };
  const { result, task } = solve('cristian', { ...input, 'min-delay': 'MOBILE=5ms, LAPTOP=5ms' });
  expect(result).toEqual(solve('cristian', { ...input, 'min-delay': '5ms' }).result);
  expect(remarksOf(task)).not.toContain('request');
});

it('takes "slow" as a part of the name if the numbers are the values of the clocks', () => {
  const { clocks } = solve('berkeley', { clocks: 'Master=100, PC slow=95, B=110' }).result;
  expect(clocks[1]).toMatchObject({ name: 'PC-SLOW', offsetUs: -5e6 });
});

it('calls the clocks that drift by their names', () =>
  expect(calculations.drift.solve({ rates: 'B=+20ppm, A=-5ppm', limit: '1s' }).working[0]).toMatch(
    /^drift of B +\+20/,
  ));

it('says which error the output has, and only if it has one', () => {
  const input = { t0: '8:00:00', t1: '8:00:06', 'server-time': '7:59:40' };
  expect(solve('cristian', input).working.join(' ')).toMatch(/"Synchronization error" is .* before.*the accuracy/);
  expect(solve('cristian', oneExchange).working.join(' ')).not.toContain('Synchronization error');
});
