/** Input that a student copies from a program or a question is read as meant, or the output says how it was read. */
import { describe, expect, it } from 'vitest';
import { between, stream } from '../../../../shared/core/random.ts';
import type { Input } from '../../../../shared/teaching/exercises/fields.ts';
import { calculations } from '../../../../shared/teaching/exercises/index.ts';
import { respell } from '../../../../shared/teaching/exercises/reader/spellings.ts';
import { readInput, remarksOf, solve } from '../../../helpers/unit/solve.ts';

const { ntp, logical } = calculations;

describe('cristian', () => {
  it.each([
    ['2021-06-01 13:48:42.102021', '0.000334s', 'round trip'],
    [
      'Time returned by server: 2021-06-01 13:48:42.102021',
      'Process Delay latency: 0.00033354999868606683 seconds',
      'round trip',
    ],
    ['Ts = 2021-06-01T13:48:42.102021+05:30', 'RTT=3.34e-04 seconds', 'round trip'],
    ['2021/6/1 1:48:42.102021 PM', '334us', 'round trip'],
    ['2021-06-01T13:48:42.102020900Z', '334us', 'rounded to a microsecond'],
    ['1622555322.102021', '334us', 'Unix timestamp of 2021-06-01 13:48:42.102021 UTC'],
    ['1622555322102021', '334us', 'Unix timestamp'],
    ['3831544122.102021', '334us', 'NTP timestamp'],
    ['T1=13:48:42.102021', '334us', 'T1 is read as the value of --server-time'],
  ])('reads %s and %s', (time, roundTrip, firstLine) => {
    const { lines, working, result, task } = solve('cristian', { 'server-time': time, 'round-trip': roundTrip });
    expect(lines.at(-1)).toContain('2021-06-01 13:48:42.102188');
    expect(result.newTime).toBe('13:48:42.102188');
    expect(remarksOf(task) || working[0]).toContain(firstLine);
    expect(solve('cristian', task.input).lines).toEqual(lines);
  });

  it.each(['2027-01-01 00:00:05', '0:00:05'])('shows the dates of the question, with the server at %s', (time) => {
    const { lines, result } = solve('cristian', {
      t0: 't0=2026-12-31 23:59:56',
      t1: 't1=2026-12-31 23:59:58',
      'server-time': time,
    });
    expect(lines.join().match(/\d{4}-\S+ [\d:]+/g)).toEqual([
      '2027-01-01 00:00:05',
      '2026-12-31 23:59:58',
      '2027-01-01 00:00:06',
    ]);
    expect(result.adjustmentUs).toBe(8e6);
  });
});

describe('berkeley', () => {
  it.each(['KMC=3:10,MIT=2:50,MASTER=3:00', 'KMC=+10min,master=3:00,MIT=2:50', 'KMC=10min,MIT=-10min,MASTER=0'])(
    'takes MASTER as the master in %s',
    (clocks) => {
      const { result, task } = solve('berkeley', { clocks });
      expect([task.given[0][0], result.averageUs]).toEqual(['MASTER (master)', 0]);
    },
  );

  it.each(['2024-02-28 23:50:00,2024-02-29 00:30:00', 'A=23:50,B=2024-02-29 0:30', '1709164200,1709166600000'])(
    'shows the date of %s',
    (clocks) => {
      const { lines, task } = solve('berkeley', { clocks });
      expect(lines.join()).toContain('2024-02-29 00:10:00');
      expect(solve('berkeley', task.input).lines).toEqual(lines);
    },
  );
});

it.each([
  ['2021-06-02 13:00:01', '24 h 1 s apart'],
  ['2021-06-01 13:00:01+02:00', 'time zone'],
  ['2021-02-29 13:00:01', 'a date that exists'],
  ['2021-13-06 13:00:01', 'year-month-day'],
  ['01/06/2021 13:00:01', '2021-06-01 13:48:42'],
])('no exercise ignores the date of %s', (time, message) => {
  const first = '2021-06-01 13:00:00';
  expect(() => solve('cristian', { t0: first, 'round-trip': '2s', 'server-time': time })).toThrow(message);
  expect(() => solve('berkeley', { clocks: `${first},${time}` })).toThrow(message);
  expect(() => readInput(() => ntp.solve({ times: [first, time, time, first].join() }))).toThrow(message);
});

describe('ntp', () => {
  it.each([
    ['3900000000.100001,3900000000.100051,3900000000.100055,3900000000.112005', '-0.00595', '0.012'],
    ['1622555310,1622555346,1622555348,1622555324', '+30', '12'],
    ['1622555322102021010,1622555322102021046,1622555322102021048,1622555322102021024', '+30', '12'],
    ['1622555322.1020211,1622555322.1020215,1622555322.1020216,1622555322.1020213', '+0.00000035', '0.0000001'],
    ['T1=10,T4=24,T2=46,T3=48', '+30', '12'],
    ['t3 = 24, t0 = 10, t1 = 46, t2 = 48', '+30', '12'],
    ['T₁=10 T₂=46 T₄=24 T₃=48', '+30', '12'],
    ['T1: 9:00:10\r\nT2: 9:00:46\r\nT3: 9:00:48\r\nT4: 9:00:24', '+30 s', '12 s'],
    ['2021-06-01 23:59:40,2021-06-02 00:00:16,2021-06-02 00:00:18,2021-06-01 23:59:54', '+30 s', '12 s'],
  ])('reads %j', (times, offset, delay) => {
    const { lines, input } = ntp.solve({ times });
    expect(lines.slice(0, 2)).toEqual([`Offset: ${offset}`, `Delay: ${delay}`]);
    expect(ntp.solve(input).lines).toEqual(lines);
  });

  it('loses no nanosecond of a timestamp', () => {
    const random = stream(1, 'timestamps');
    const write = (ns: number): string => `3900000000.${`${ns}`.padStart(9, '0')}`;
    for (let i = 0; i < 200; i++) {
      const [t1, offset, trip, wait] = Array.from({ length: 4 }, () => Math.floor(between(random, 1, 1e8)));
      const times = [t1, t1 + trip + offset, t1 + trip + offset + wait, t1 + 2 * trip + wait];
      expect(ntp.solve({ times: times.map(write).join() }).result).toMatchObject({
        adjustmentUs: offset / 1e3,
        accuracyUs: trip / 1e3,
        newTime: write(times[3] + offset).replace(/0+$/, ''),
      });
    }
  });

  it('says what T0 is called', () =>
    expect(remarksOf(ntp.solve({ times: 't0=10,t1=46,t2=48,t3=24' }))).toContain('Your T0'));
});

describe('logical', () => {
  it.each<[Input, string, string]>([
    [{ events: 'P1: e11 ... e17; P2: e21 ... e26', messages: 'e17>e26' }, 'e26 = 8 (7,6)', 'read as 7 events'],
    [{ events: 'P1: e11, e12, …, e17; P2: e21..e26', messages: 'e17>e26' }, 'e26 = 8 (7,6)', 'read as 6 events'],
    [{ events: 'P1: a to d; P2: e08 to e11', messages: 'c>e09' }, 'e11 = 6 (3,4)', 'sends to e09'],
    [{ events: 'P1: e1 . . . e7; P2: x' }, 'e7 = 5 (2,0)', 'dot is read as a tick'],
    [{ events: 'P1: e1 ... e2; P2: x' }, 'e2 = 5 (2,0)', 'dot is read as a tick'],
    [{ events: 'P1: e1 ... e3; P2: e2' }, 'e3 = 5 (2,0)', 'dot is read as a tick'],
    [{ events: 'P1: a, b and c; P2: d, e', messages: 'c>e' }, 'e = 4 (3,2)', 'receives from c'],
    [
      { events: 'P1: a -> b, and then c; P2: d & e', messages: 'a>d and c>e', compare: 'b and d' },
      'e = 4 (3,2)',
      'V(b)',
    ],
    [{ events: 'P1: a b; P2: c d', messages: 'b>c', rates: '2' }, 'c = 5', 'max(own value, received value) + rate'],
    [{ events: 'P: send1 recv2; Q: recv1 send2', messages: 'send1>recv1' }, 'recv2 = 2', '--messages "send2>recv2"'],
  ])('reads %j', (typed, value, explanation) => {
    const { lines, working, input, remarks } = logical.solve(typed);
    expect(lines.join()).toContain(value);
    expect([remarksOf({ remarks }), ...working].join()).toContain(explanation);
    expect(logical.solve(input).lines).toEqual(lines);
  });

  it('says that no messages were given, unless the student has written none', () => {
    const events = 'p0: a b; p1: c';
    expect(remarksOf(logical.solve({ events }))).toContain('No messages were given');
    expect(logical.solve({ events, messages: 'none' }).remarks).toEqual([]);
  });
});

it.each([
  ['A=10.00.05, B=9.59.58', 'A=10:00:05, B=9:59:58'],
  ['2021.06.01', '2021.06.01'],
  ['01.06.21 13:48', '01.06.21 13:48'],
])('takes points for colons only in a time of day: %s', (text, expected) => expect(respell(text)).toBe(expected));
