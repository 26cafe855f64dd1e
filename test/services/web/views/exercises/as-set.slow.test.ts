/**
 * Questions in the notation in which sheets set them get the same answer on the page and in the terminal. The right
 * values are model-labelled.
 */
import { describe, expect, it } from 'vitest';
import { answerQuestion } from '../../../../../services/web/coursework/answers/answer.ts';
import { formatCommand } from '../../../../../shared/teaching/exercises/index.ts';
import { formatExerciseUrl, parseExerciseUrl } from '../../../../../shared/teaching/exercises/url.ts';
import { argumentsOf } from '../../../../helpers/docs/chapters.ts';
import { lockstep } from '../../../../helpers/run-command.ts';
import { formatWorkedLines, removeDates } from '../../../../helpers/worked-lines.ts';

const inTerminal = async (...words: string[]) => JSON.parse((await lockstep(...words, '--json')).out);

async function ask(exercise, input) {
  const options = Object.entries(input).map(([flag, text]) => `--${flag}=${text}`);
  const json = await inTerminal('exercise', exercise, ...options);
  return { json, reply: answerQuestion(parseExerciseUrl(formatExerciseUrl({ exercise, input }))) };
}

/** `text` is in the answer, the terminal's remarks or its arithmetic. */
async function expectAnswer(exercise, input, result, text = /./) {
  const { json, reply } = await ask(exercise, input);
  expect(json).toMatchObject({ result });
  expect(removeDates(reply.lines)).toEqual(removeDates(formatWorkedLines(json)));
  expect(reply.blocks.flatMap(({ lines }) => lines)).toEqual(json.working);
  expect(reply.remarks.map(({ flag, kind }) => [flag, kind])).toEqual(
    json.remarks.map(({ option, kind }) => [option, kind]),
  );
  const remarks = json.remarks.map((remark) => `${remark.option}: ${remark.text}`);
  expect([...remarks, ...reply.summary, ...json.working].join('\n')).toMatch(text);
  expect((await inTerminal(...argumentsOf(formatCommand(exercise, json.input)))).result).toEqual(json.result);
}

const lamports = (...values: number[]) => ({ events: values.map((lamport) => ({ lamport })) });
const relations = (...values: string[]) => ({ comparisons: values.map((relation) => ({ relation })) });

describe('a doubt', () => {
  it.each([
    ['berkeley', { clocks: '20,5\n21,5\n19,5' }, 'clocks', /as in 20\.5, or .*20, 5/],
    ['berkeley', { clocks: '20,5 21,5' }, 'clocks', /as in 20\.5/],
    ['ntp', { times: '1,5 2,5 3,5 4,5' }, 'times', /as in 1\.5/],
    ['cristian', { t0: '40,1', t1: '40,9', 'server-time': '70,2' }, 't0', /as in 40\.1/],
    ['cristian', { t0: '1,900', t1: '2,100', 'server-time': '5,300' }, 't0', /as in 1900/],
    ['cristian', { t0: '10,30', t1: '14,32', 'server-time': '50,70' }, 't0', /as in 10\.30, or .*10, 30/],
    ['berkeley', { clocks: '2,100, 2,160, 2,070' }, 'clocks', /as in 2100, or .*2, 100/],
    ['berkeley', { clocks: '2 100 2 160' }, 'clocks', /one number or several/],
    ['berkeley', { clocks: '20, 30', 'round-trip': '1,5' }, 'round-trip', /as in 1\.5/],
    ['berkeley', { clocks: '1\t20\t5\n2\t25\t6' }, 'clocks', /one column/],
    ['ntp', { times: '10,5\n42,5\n44,5\n20,5' }, 'times', /as in 10\.5/],
    ['drift', { rates: '20 ppm, 30 ppm', limit: '1ms' }, 'rates', /\+20 ppm.*±20 ppm/],
    ['drift', { rates: '0,001', limit: '1ms' }, 'rates', /as in 0\.001/],
    ['drift', { rates: '990', interval: '1min' }, 'nominal', /ticks/],
    ['cristian', { t0: '10 : 30', t1: '10 : 32' }, 't0', /found "10"/],
    ['drift', { rates: '10-20 ppm', limit: '1ms' }, 'rates', /expected a drift/],
    ['drift', { rates: 'Drift (ppm) 0.5', limit: '1ms' }, 'rates', /expected a drift/],
    ['bully', { nodes: '2, 4, ..., 10' }, 'nodes', /ids with commas/],
    ['bully', { nodes: 'A > B > C' }, 'nodes', /process id/],
    ['bully', { nodes: 'A, B, C', down: '3' }, 'down', /no process 3/],
    ['cristian', { clients: 'MOBILE=10:00:05' }, 'server-time', /clock of MOBILE/],
  ])('refuses %s with %j', async (exercise, input, flag, cause) => {
    const { json, reply } = await ask(exercise, input);
    expect(reply).toEqual({ is: 'refused', flag, reason: expect.stringMatching(cause) });
    expect(json.error).toMatch(new RegExp(`^--${flag}: .*${cause.source}`));
  });

  it.each([
    ['ring', { nodes: '3, 7, 1, 5, 2', down: '7', initiator: '1' }, { winner: 5 }, /1 -> 5 -> 2 -> 3/],
    ['ring', { order: '0-7', initiator: '2', down: '' }, { winner: 6 }, /^down: .*7, is taken as crashed/m],
    ['bully', { nodes: '6', down: 'P5', initiator: 'P2' }, { winner: 6 }, /^nodes: The processes are 1 to 6/],
    ['logical', { events: 'X: send a, send b; Y: receive a and b' }, {}, /^events: No event receives .*send\(b\)/],
    ['logical', { events: 'P: flag b; Q: c', messages: 'flag>c' }, lamports(1, 2, 2), /^flag on P/m],
  ])('is shown for %s with %j', expectAnswer);
});

it.each([
  [
    'ntp',
    { times: 'T1: 9:00:00.100\nT2: 9:00:02.150\nT3: 9:00:02.160\nT4: 9:00:00.210' },
    { adjustmentUs: 2e6, delayUs: 1e5 },
    /./,
  ],
  [
    'cristian',
    { clients: 'MOBILE=+480ms, LAPTOP=-310ms', 'round-trip': '20ms, 40ms' },
    {
      clients: [
        { adjustmentUs: -480e3, accuracyUs: 10e3, newTime: null },
        { adjustmentUs: 310e3, accuracyUs: 20e3, newTime: null },
      ],
    },
    /MOBILE: The adjustment is -480 ms/,
  ],
  [
    'logical',
    { events: 'A: r; B: s', messages: 's>r', start: '(2,0), (1,6)' },
    { events: [{ vector: [3, 7] }, { vector: [1, 7] }] },
    /max\(\(2,0\), \(1,7\)\)/,
  ],
  ['berkeley', { clocks: '6:10\n6:04\n6:19' }, { endsAt: '6:11' }, /./],
  ['berkeley', { clocks: 'Master\t7:00:00\nNode 1\t7:00:40\nNode 2\t6:59:50' }, { endsAt: '7:00:10' }, /NODE-1 -30 s/],
  ['berkeley', { clocks: 'X(6:10), Y(6:04), Z(6:19)' }, { endsAt: '6:11' }, /Y \+7 min/],
  ['berkeley', { clocks: 'X: 6:10, Y: 6:04, Z: 6:19' }, { endsAt: '6:11' }, /Y \+7 min/],
  ['berkeley', { clocks: '3:00,3:01,3:02', 'round-trip': '0, 40ms, 60ms' }, { averageUs: 60_016_667 }, /./],
  ['berkeley', { clocks: 'A=0, B=0, C=6s', 'round-trip': 'C=6s, B=0' }, { clocks: [{}, {}, { offsetUs: 9e6 }] }, /./],
  [
    'ring',
    { algorithm: 'chang-roberts', order: 'N4 -> N17 -> N9 -> N25 -> N11', initiator: 'N4' },
    { winner: 25, total: 13 },
    /3n - 1 = 14/,
  ],
  ['bully', { nodes: 'P0 to P5', down: 'P4 and P5', initiator: 'Process 1' }, { winner: 3 }, /n² - 1 = 15/],
  ['bully', { nodes: '{1, 2, 3, 4}', down: '4' }, { winner: 3 }, /^initiator: Lockstep assumes 1/],
  ['bully', { nodes: 'P₁, P₂, P₃, P₄', down: '4' }, { winner: 3 }, /./],
  ['bully', { nodes: 'A, B, C, D', down: 'D', initiator: 'A' }, { winner: 'C' }, /from A, B to/],
  ['mutex', { nodes: 'S1, S2, S3', requests: '<14,3>, <9,2>' }, { order: [2, 3] }, /^requests: .*\(timestamp, id\)/m],
  ['mutex', { nodes: 'S1, S2, S3', requests: '(14,3), (9,2)' }, { order: [2, 3] }, /^requests: .*\(timestamp, id\)/m],
  ['mutex', { nodes: '3', requests: '(P1, 3), (P3, 1)' }, { order: [3, 1] }, /./],
  [
    'logical',
    { compare: '(3, 5, 2)\n(4, 6, 2)\n(2, 6, 2)\n(1, 5, 0)' },
    relations('before', 'concurrent', 'after', 'after', 'after', 'after'),
    /./,
  ],
  ['logical', { compare: '<3,5,2> and <4,6,2>' }, relations('before'), /./],
  [
    'logical',
    { events: 'X: send M1, receive M3; Y: receive M1, send M2; Z: receive M2, send M3' },
    lamports(1, 6, 2, 3, 4, 5),
    /^send\(M1\)|^Total/,
  ],
  ['logical', { events: 'X: a, send m; Y: receive m; Z: recv(m)' }, lamports(1, 2, 3, 3), /Z\.receive\(m\)/],
  ['logical', { events: 'P: a b; Q: c d', messages: 'a → d, and c → b.' }, lamports(1, 2, 1, 2), /./],
  [
    'cristian',
    {
      clients: 'MOBILE=10:00:05, LAPTOP=9:59:58',
      'server-time': '10:00:00, 10:00:01',
      'round-trip': 'LAPTOP: 60 ms, MOBILE: 40 ms',
    },
    {
      clients: [
        { newTime: '10:00:00.020', adjustmentUs: -4_980_000 },
        { newTime: '10:00:01.030', adjustmentUs: 3_030_000 },
      ],
    },
    /^clients: .*when the reply arrives/,
  ],
  [
    'cristian',
    { clients: 'MOBILE=+480ms, LAPTOP=-310ms', 'server-time': '10:00:00', 'round-trip': '40ms, 60ms' },
    {
      clients: [
        { newTime: '10:00:00.020', offsetUs: 480_000 },
        { newTime: '10:00:00.030', adjustmentUs: 310_000 },
      ],
    },
    /^server-time: .*every client/,
  ],
  ['drift', { rates: '500 and 498', nominal: '500', interval: '2 min' }, { skewUs: 480_000 }, /is 480 ms\./],
  ['drift', { rates: '40 ppm', limit: '2 ms' }, { intervalUs: 25e6 }, /^rates: Each.*every 25 s/s],
  ['drift', { rates: '40 ppm, 0', limit: '2 ms' }, { intervalUs: 50e6 }, /./],
  ['drift', { rates: '0.004%', limit: '2 ms', residual: '0.4 ms' }, { intervalUs: 20e6 }, /./],
  ['drift', { rates: '10⁻⁶', interval: 'once an hour' }, { skewUs: 7_200 }, /./],
  ['drift', { rates: '2 × 10^-5', limit: '1s', interval: '1 day' }, { skewUs: 3_456_000, intervalUs: 25e9 }, /./],
  ['drift', { rates: '+3 seconds a day, -1 s/day', limit: '1 s' }, { intervalUs: 21_600e6 }, /every 6 h\./],
  ['drift', { rates: '+5ppm, +5ppm', limit: '1 s' }, { intervalUs: null }, /never grows/],
  ['drift', { rates: '30ppm', limit: '1ms' }, { relativeDriftPpm: 60 }, /16\.6667 s \(rounded\)/],
  [
    'mutex',
    { algorithm: 'maekawa', nodes: '9', requests: '1' },
    { total: 12 },
    /process 1 has k = 5 members: 1, 2, 3, 4 and 7/,
  ],
  [
    'ring',
    { algorithm: 'Hirschberg and Sinclair', order: '3, 1, 4, 2' },
    {
      winner: 4,
      total: 36,
      phases: [
        { probes: 8, replies: 4 },
        { candidates: [3, 4], probes: 8, replies: 4 },
        { probes: 8, replies: 0 },
      ],
    },
    /./,
  ],
  [
    'bully',
    { nodes: '6', down: '6, 5 after OK', initiator: '3' },
    { winner: 4 },
    /5 answers OK, and then crashes.\nNo COORDINATOR/,
  ],
  [
    'bully',
    { nodes: '6', down: '6, 4 after OK', initiator: '3', recover: '4' },
    { elections: [{ winner: 5 }, { winner: 5 }] },
    /goes on/,
  ],
])('answers %s with %j', expectAnswer);

// Public homework questions write their values in these ways. The numbers are other ones.
it.each([
  ['berkeley', { clocks: '9:00:00.0, 9:35:00.0 and 8:46:00.0' }, { endsAt: '9:07' }, /./],
  ['berkeley', { clocks: '16:10:40\n16:10:12, 16:10:31 and 16:10:53' }, { endsAt: '16:10:34' }, /./],
  [
    'cristian',
    {
      'round-trip': 'Round-trip (ms)\n31\n24\n28',
      'server-time': 'Time (hr:min:sec)\n8:15:01.100\n8:15:03.250\n8:15:06.400',
      'min-delay': '5 msec',
    },
    { newTime: '8:15:03.262', accuracyUs: 7_000 },
    /^round-trip: .*in ms/,
  ],
  ['cristian', { 'round-trip': '31, 24 and 28 ms' }, { exchange: 2, accuracyUs: 12_000 }, /^round-trip: .*in ms/],
  ['cristian', { 'round-trip': 'RTT = 90ms RTT = 70ms RTT = 30ms' }, { exchange: 3, accuracyUs: 15_000 }, /./],
  ['cristian', { t0: '8:20:11', t1: '8:20:19', 'server-time': '8:20:30' }, { newTime: '8:20:34' }, /./],
  ['ntp', { times: '18:05:10\n18:05:21\n18:05:25\n18:05:20' }, { adjustmentUs: 8e6, delayUs: 6e6 }, /./],
  ['bully', { nodes: 'P1, P2, ..., P7', down: 'P7', initiator: 'P4' }, { winner: 6, total: 11 }, /./],
  ['bully', { nodes: '1 to 5', down: 'process 5', initiator: 'Process 2' }, { winner: 4, total: 9 }, /./],
  [
    'logical',
    { events: 'P1 has events a1, a2 a3\nP2 has events b1, b2,', messages: 'a2 to b1, b2 to a3.' },
    lamports(1, 2, 5, 3, 4),
    /./,
  ],
  [
    'drift',
    { rates: '796 times per ms\n804 times per ms', nominal: '800 times per ms', limit: '3 seconds' },
    { intervalUs: 300e6 },
    /./,
  ],
  ['drift', { rates: '.05 percent per day', interval: 'once every day' }, { skewUs: 86.4e6 }, /./],
  ['drift', { rates: '3 ms/s', interval: '2 hours' }, { skewUs: 43.2e6 }, /43\.2 s, if both.*\n.*exact.* 21\.6 s/],
])('answers the public notation of %s with %j', expectAnswer);

it.each([
  ['bully', { nodes: 'A-E', down: 'E, D after OK', initiator: 'B', recover: 'E' }],
  ['bully', { nodes: '4', down: 'D', initiator: 'A' }],
  ['ring', { order: 'C, A, D, B', down: 'D' }],
  ['ring', { order: 'C, A, D, B', algorithm: 'chang-roberts' }],
  ['ring', { order: 'C, A, D, B', algorithm: 'hirschberg-sinclair' }],
  ['mutex', { requests: 'A=70, C=70' }],
  ['mutex', { requests: 'A, C', algorithm: 'central' }],
  ['mutex', { requests: 'A, C', algorithm: 'token-ring' }],
])('%s with %j names no process by a number', (exercise, input) => {
  const { summary, lines, blocks, svg } = answerQuestion({ exercise, input });
  expect([...summary, ...lines, ...blocks.flatMap((block) => block.lines), svg].join('\n')).not.toMatch(
    /rocess(?:es)? \d|(?:to|from|->|then) \d\b(?! more)|\[\d|, \d\)/,
  );
});

it.each([
  ['logical', { events: `P: ${'e1..e60 '.repeat(2_000)}; Q: a` }, 'found 2001 events'],
  ['logical', { events: 'e1..e60 '.repeat(100_000) }, '799999 characters'],
  ['logical', { compare: 'a;'.repeat(10_000) }, 'found 10000 comparisons'],
  ['logical', { compare: '[1,2]\n'.repeat(1_000) }, 'found 499500 comparisons'],
  ['bully', { nodes: '0-9999,'.repeat(2_000) }, 'found 20000000 processes'],
])('%s refuses input past a limit before it expands it', (exercise, input, cause) =>
  expect(answerQuestion({ exercise, input }).reason).toContain(cause),
);

describe('a second kind of separator', () => {
  const clocks = (text: string, endsAt: string) => ['berkeley', { clocks: text }, { endsAt }];
  const events = (first: string) => [
    'logical',
    { events: `X: ${first}, send m; Y: receive m, q` },
    lamports(1, 2, 3, 4),
  ];

  it.each([
    clocks('1 -> 140, 2 -> 134, 3 -> 146', '140'),
    clocks('1 -> 140\n2 -> 134\n3 -> 146', '140'),
    clocks('0 -> 140\n1 -> 134', '137'),
    clocks('1->140,2->134', '137'),
    clocks('1\t20\n2\t24', '22'),
    clocks('K -> 7:10, L -> 7:16', '7:13'),
    clocks('Master - 3:00, A - 3:25', '3:12:30'),
    clocks('P1:10, P2:12', '11'),
    ...['• ', '- ', '* ', '\uf0b7\t'].map((bullet) => clocks(`${bullet}7:10\n${bullet}7:16`, '7:13')),
    clocks('140, 134\n146, 148', '142'),
    clocks('1, 5, 2 and 8', '4'),
    ['ring', { order: '1 -> 3\n2 -> 4', down: '4' }, { winner: 3, total: 6 }],
    ['logical', { events: 'X: start . work, stop; Y: a' }, lamports(1, 3, 4, 1)],
    ['cristian', { 'round-trip': '1 -> 22, 2 -> 25' }, { accuracyUs: 11e6 }],
    ['cristian', { 'round-trip': '2 -> 20, 1 -> 22', 'server-time': '1 -> 500, 2 -> 600' }, { newTime: '610' }],
    ['mutex', { requests: 'P1 -> 12, P3 -> 8' }, { order: [3, 1] }],
    ['mutex', { requests: '1\t12\n3\t8' }, { order: [3, 1] }],
    ['mutex', { requests: '1, 2\n3, 4' }, { total: 32 }],
    ['ring', { order: '3 -> 5\n1 -> 4', down: '5' }, { winner: 4, total: 6 }],
    ['ntp', { times: '100 -> 150, 160 -> 130' }, { adjustmentUs: 40e6 }],
    ['logical', { events: 'X: local event, local event; Y: local event' }, lamports(1, 2, 1)],
    ...['event p', 'local event p', 'local event'].map(events),
  ])('is read in %s with %j', (exercise, input, result) => expectAnswer(exercise, input, result));
});

it.each([
  ['cristian', { t0: '100, 100', t1: '120,130', 'server-time': '300,305' }, { newTime: '310' }, /./],
  ['cristian', { 'round-trip': '22, 20', 'server-time': '500,500' }, { newTime: '510' }, /./],
  [
    'cristian',
    { clients: 'PC=+2s', 'server-time': '10:00:00', 'round-trip': '100ms', 'min-delay': '10ms, 30ms' },
    { clients: [{ adjustmentUs: -2e6, newTime: '10:00:00.060' }] },
    /./,
  ],
  ['cristian', { 'round-trip': '20', 'min-delay': '0, 2' }, { accuracyUs: 9e6 }, /./],
  ['cristian', { 'round-trip': '20', 'min-delay': '4' }, { accuracyUs: 6e6 }, /without Tmin.*±10$/m],
  ['drift', { rates: 'loses 2 s a day', interval: '1 week' }, { skewUs: 14e6 }, /./],
  ['bully', { nodes: '1-8', down: '8, 6, 7 after OK', initiator: '3' }, { total: 22 }, /./],
  ['mutex', { algorithm: 'token-ring' }, { order: [1, 3], total: 2 }, /lowest process, 1, has the token/],
  ['berkeley', { clocks: '20, 30', 'round-trip': '0, 8' }, { endsAt: '27' }, /./],
  ['berkeley', { clocks: '1,1,1,1,1', 'round-trip': '2, 4; 6, 8' }, { endsAt: '3' }, /./],
  ['ntp', { times: '100 150 160 130' }, { adjustmentUs: 40e6, delayUs: 20e6 }, /./],
  ['drift', { rates: 'gains 20 ppm, loses 30 ppm', interval: '1 min 30 s' }, { skewUs: 4_500 }, /./],
  ['drift', { rates: '- 20 ppm\n- 30 ppm', interval: '1 s' }, { skewUs: 10 }, /./],
  ['berkeley', { clocks: '10,12,15,7' }, { endsAt: '11' }, /^Every clock/],
  [
    'bully',
    { nodes: '5', down: '5', initiator: '2' },
    { total: 9 },
    /n - 1 = 3,.*only the lower processes, 13 - 1 = 12 /s,
  ],
  ['mutex', { algorithm: 'suzuki-kasami', nodes: 'S1, S2, S3, S4', requests: 'S4' }, { total: 0 }, /4, has the token/],
  ['mutex', { algorithm: 'central', nodes: '2, 9, 4', requests: '9' }, { total: 0 }, /9, is the coordinator/],
  ['mutex', { algorithm: 'raymond', nodes: 'K, L, M', requests: 'K' }, { total: 2 }, /K-L and K-M.*M, has the token/s],
  ['mutex', { algorithm: 'raymond', nodes: 'K -> L -> M', requests: 'K' }, { total: 4 }, /line.*K-L and L-M/],
  ['mutex', { algorithm: 'roucairol-carvalho', nodes: '4', requests: '2' }, { total: 2 }, /every higher process/],
  ['mutex', { algorithm: 'token-ring', nodes: '3, 2, 1' }, {}, /1 -> 3 -> 2 -> 1/],
])('gives the numbers and the assumptions of %s with %j', expectAnswer);

it('shows an OK that comes after the crash of the process that asked', async () => {
  const { json } = await ask('bully', { nodes: '1-6', down: '6, 4 after OK', initiator: '3' });
  expect(json.lines.filter((line) => /5 to 4|4 is crashed/.test(line))).toEqual([
    'Process 4 is crashed',
    expect.stringContaining('5 to 4 is OK'),
  ]);
  expect(json.working.join('\n')).toMatch(/^OK +2 .*1 is not delivered/m);
});

it.each([
  ['berkeley', { clocks: '1, 140\n2, 134' }, /two kinds of separator/, [{ endsAt: '137' }, { endsAt: '69.25' }]],
  ['berkeley', { clocks: '3 -> 140\n7 -> 134' }, /two kinds of separator/, [{ endsAt: '137' }, { endsAt: '71' }]],
  ['berkeley', { clocks: 'K: 7:16, L (master): 7:10' }, /note in brackets/, [{ endsAt: '7:13' }]],
  ['cristian', { clients: 'PC - 2 s' }, /minus sign/, [2e6, -2e6].map((offsetUs) => ({ clients: [{ offsetUs }] }))],
  ['ntp', { times: 'T1 = 200 (client), T2 = 300, T3 = 310, T4 = 250' }, /note in brackets/, [{ adjustmentUs: 80e6 }]],
  ['logical', { events: 'X: a, b (send m); Y: c (receive m)' }, /note in brackets/, [lamports(1, 2, 3)]],
  ['logical', { events: 'X: a, b send m; Y: receive m' }, /one event or 2/, []],
  ['logical', { events: 'X send m; Y: receive m' }, /a process and its events/, []],
  ['logical', { messages: 'a → d → g' }, /the event that sends/, []],
  ['mutex', { requests: 'P3 at T=9, P4 at T=6' }, /"P3 at T=9"/, [{ order: [4, 3] }]],
  ['mutex', { requests: 'P1 - 2, P3 - 1' }, /timestamp/, [{ order: [3, 1] }]],
  ['mutex', { nodes: 'L -> K -> M', algorithm: 'raymond', requests: 'K' }, /arrows/, [{ total: 4 }, { total: 2 }]],
  ['ring', { order: '1 -> 14, 2 -> 9', down: 'none' }, /labels and values/, [{ total: 4 }, { total: 8 }]],
  ['bully', { down: '7, then 6', nodes: '1-7', initiator: '3' }, /6 may crash/, [{ total: 22 }, { total: 10 }]],
  [
    'bully',
    { down: '8, 6 and 7 after OK', nodes: '1-8', initiator: '3' },
    /6 may crash/,
    [{ total: 29 }, { total: 22 }],
  ],
])('%s refuses %j, quotes only what was typed, and advises what works', async (exercise, input, cause, results) => {
  const [{ json, reply }, [[flag, typed]]] = [await ask(exercise, input), Object.entries(input)];
  const quotesIn = (text: string): string[] => [...text.matchAll(/"(.*?)"/g)].map(([, inside]) => inside);
  expect(reply).toEqual({ is: 'refused', flag, reason: expect.stringMatching(cause) });
  expect(json.error).toMatch(cause);
  for (const quoted of quotesIn(reply.reason)) expect(typed).toContain(quoted);
  // The terminal also puts its advice in quotes.
  const advice = quotesIn(json.error).slice(quotesIn(reply.reason).length);
  for (const [i, result] of results.entries()) await expectAnswer(exercise, { ...input, [flag]: advice[i] }, result);
});
