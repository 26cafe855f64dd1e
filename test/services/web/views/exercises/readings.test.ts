/** Under a list, the page says what it has read, unless that only repeats the list. */
import { expect, it } from 'vitest';
import { answerQuestion } from '../../../../../services/web/coursework/answers/answer.ts';
import { examples } from '../../../../../shared/teaching/exercises/examples.ts';
import { writeInput } from '../../../../../shared/teaching/exercises/report.ts';

it.each(examples)('has no reading for an empty field of "$title"', ({ exercise, input }) =>
  expect(Object.keys(input)).toEqual(expect.arrayContaining(Object.keys(answerQuestion({ exercise, input }).readings))),
);

it.each([
  [
    'berkeley',
    { clocks: '1 -> 140, 2 -> 134', 'round-trip': '2=6' },
    { clocks: /^2 clocks: P1 = 140 \(master\), P2 = 134$/, 'round-trip': /P2 = 6$/ },
  ],
  ['cristian', { clients: 'A=-2s, B' }, { clients: /^Partly assumed: 2 clients: A is 2 s behind/ }],
  [
    'cristian',
    { t1: '3:00:05, 3:00:09', 'round-trip': '22 and 20 ms', 'min-delay': '8ms, 6ms' },
    { 'round-trip': /22 ms, 20 ms$/, 'min-delay': /^8 ms for the request, 6 ms/ },
  ],
  ['cristian', { t0: '8:00:01', 'round-trip': '6s', 'server-time': '7:59:40' }, {}],
  ['cristian', { clients: 'PC=10:00:05', 'round-trip': '800 ms', 'server-time': '10:00:00' }, {}],
  ['berkeley', { clocks: 'Master=3:00\nkmc = 3:15, MIT=3:25' }, {}],
  ['cristian', { 'round-trip': '20,5', 'server-time': '7, 9' }, { 'round-trip': /^2 round trips: 20, 5$/ }],
  [
    'cristian',
    { 'round-trip': 'A=20ms, B=40ms', 'server-time': 'B=10:00:05, A=10:00:01' },
    { 'server-time': /A = 10:00:01, B = 10:00:05$/ },
  ],
  ['drift', { rates: 'B=+20ppm, A=-5ppm', limit: '1s' }, { rates: /B = 20 ppm fast, A = 5 ppm slow$/ }],
  ['mutex', { nodes: '5', requests: '4, 2' }, { nodes: /1 to 5$/, requests: /process 2, all at the same time$/ }],
  ['ntp', { times: 'T3=4, T2=6, T1=5, T0=1' }, { times: /T1 = 1, T2 = 5, T3 = 6, T4 = 4$/ }],
  ['drift', { rates: '501, 498', nominal: '500', limit: '1s' }, { rates: /2000 ppm fast, 4000 ppm slow$/ }],
  [
    'bully',
    { nodes: '7', down: '7, 6, 5 after OK', initiator: '2, 3', recover: '7, 5' },
    {
      nodes: /1 to 7$/,
      down: /^6 and 7 are down from the start; 5 crashes/,
      initiator: /^2 and 3/,
      recover: /^7 and 5/,
    },
  ],
  ['ring', { order: 'A, B, C' }, { order: /A → B → C → A$/, down: /^Assumed: C is down/, initiator: /^Assumed: A/ }],
  ['mutex', { requests: '(8, 1)' }, { nodes: /^Assumed: 5 processes/, requests: /process 1 with timestamp 8$/ }],
  [
    'logical',
    { events: 'X: event p, q; Y: e1..e20', messages: 'q>e1', start: 'Y=4', rates: '2, 3', compare: 'p' },
    {
      events: /^X has 2 events: p, q\nY has 20 events: e1, .*…, e20$/,
      messages: /from q to e1$/,
      start: /X starts at 0, Y starts at 4/,
      rates: /X adds 2, Y adds 3/,
      compare: /^p with every/,
    },
  ],
])('says what %s has read in %j', (exercise, input, expected) =>
  expect(answerQuestion({ exercise, input }).readings).toEqual(
    Object.fromEntries(Object.entries(expected).map(([flag, words]) => [flag, expect.stringMatching(words)])),
  ),
);

it('gives the advice of a remark under the field, and its fact in the report', () => {
  const { remarks, worked } = answerQuestion({ exercise: 'bully', input: { nodes: '7' } });
  const [underFields, inReport] = [remarks.map(({ text }) => text).join(), writeInput(worked).join()];
  expect(underFields).toMatch(/write 0-6.*write none/);
  expect(underFields).not.toMatch(/7|assumes/);
  expect(inReport).toMatch(/1 to 7.*7, is taken as crashed.*assumes 5/);
  expect(inReport).not.toContain('write');
});
