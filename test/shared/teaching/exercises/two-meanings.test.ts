/** An input with two likely meanings gets a question. What the question says to type gives the answer for each meaning. */
import { expect, it } from 'vitest';
import { answerQuestion } from '../../../../services/web/coursework/answers/answer.ts';
import { formatExerciseUrl, parseExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { argumentsOf } from '../../../helpers/docs/chapters.ts';
import { lockstep } from '../../../helpers/run-command.ts';

async function inTerminal(exercise, input) {
  const options = Object.entries(input).map(([flag, text]) => `--${flag}=${text}`);
  const { code, out } = await lockstep('exercise', exercise, ...options, '--json');
  return { code, ...JSON.parse(out) };
}

/** The fields that each sentence of advice changes. */
function readAdvice(error: string) {
  const [, asked] = /^--([\w-]+):/.exec(error);
  return [...error.matchAll(/, write (.*?)(?=\. (?:For|If) |$)/g)].map(([, text]) => {
    const settings = text.startsWith('--') ? text.split(/(?:,| and) (?=--)/) : [`--${asked} ${text}`];
    const words = settings.map((setting) => argumentsOf(`npx lockstep ${setting}`));
    return Object.fromEntries(words.map(([option, value]) => [option.slice(2), value]));
  });
}

const endsAt = (...times: string[]) => times.map((time) => ({ endsAt: time }));
const newTimes = (...times: string[]) => times.map((newTime) => ({ newTime }));
const adjustments = (...all: number[]) => all.map((seconds) => ({ adjustmentUs: seconds * 1e6 }));
const lamports = (...values: number[]) => ({ events: values.map((lamport) => ({ lamport })) });
const exchange = { 'round-trip': '20', 'server-time': '500' };

it.each([
  ['berkeley', { clocks: '12:55,1:05,1:00' }, endsAt('13:00', '5:00')],
  ['berkeley', { clocks: 'K\t4:00\nL\t12:50\nM\t1:10' }, endsAt('14:00', '6:00')],
  ['berkeley', { clocks: '2021-06-01 12:50, 2021-06-01 1:10' }, endsAt('13:00', '7:00')],
  ['cristian', { t0: '12:58:58', t1: '12:59', 'server-time': '1:01' }, adjustments(121, 121 - 43_200)],
  [
    'cristian',
    { clients: 'A=12:59', 'round-trip': '2s', 'server-time': '1:01' },
    [121, 121 - 43_200].map((s) => ({ clients: adjustments(s) })),
  ],
  ['cristian', { t0: '12:59:59', t1: '1:00:01', 'server-time': '1:00:05' }, adjustments(5)],
  ['ntp', { times: '12:59:50, 1:00:01, 1:00:02, 12:59:55' }, adjustments(9, 9 - 43_200)],
  ['ntp', { times: '12:59:58, 1:00:01, 1:00:02, 1:00:03' }, adjustments(1)],
  ['berkeley', { clocks: '3, 3.25, 2.50' }, endsAt('3:05', '2.916667')],
  ['cristian', { t0: '10.58', t1: '11.02', 'server-time': '11.05' }, newTimes('11:07:00', '11.27')],
  ['ntp', { times: '3.50, 4.10, 4.10, 3.50' }, adjustments(1_200, 0.6)],
  ['berkeley', { clocks: '100, +5, -2' }, endsAt('101', '34.333333')],
  ['berkeley', { clocks: '100, 104, +2' }, endsAt('102', '68.666667')],
  ['berkeley', { clocks: '10s, 5s, -30s' }, endsAt('+1.666667 s', '-5 s')],
  ['berkeley', { clocks: 'K=10, Coordinator=20' }, [{ averageUs: -5e6 }, { averageUs: 5e6 }]],
  ['berkeley', { clocks: '5, 140\n6, 134\n7, 146' }, endsAt('140', '73')],
  ['cristian', { ...exchange, 'min-delay': 'reply=2' }, newTimes('511', '510')],
  ['cristian', { ...exchange, 'min-delay': 'host sends=8, host receives=2' }, newTimes('507', '513')],
  ['ntp', { times: '1622555322.5, 3831544124.5, 3831544125.5, 1622555325.5' }, adjustments(1)],
  ['ntp', { times: '101, 104, 47, 55' }, adjustments(-2.5)],
  ['bully', { nodes: '8', down: '0' }, [{ winner: 8 }, { winner: 7, messages: { 'bully.coordinator': 6 } }]],
  [
    'ring',
    { nodes: '4', down: '0' },
    [
      { winner: 4, total: 8 },
      { winner: 3, total: 6 },
    ],
  ],
  ['ring', { order: '14, 9, 27, 3', initiator: '9' }, [{ winner: 27 }, { winner: 14 }]],
  ['mutex', { requests: '(1, 12), (3, 8)' }, [{ order: [3, 1] }, { order: [12, 8] }]],
  ['mutex', { requests: '4 then 2' }, [{ order: [4, 2] }, { order: [2, 4] }]],
  ['logical', { events: 'X: a ... d; Y: x' }, [lamports(1, 2, 3, 4, 1), lamports(1, 5, 1)]],
  ['logical', { events: 'X: e1 ... e3; Y: x', rates: '2' }, [lamports(2, 4, 6, 2), lamports(2, 10, 2)]],
  ['logical', { events: 'X: s1; Y: r1' }, [lamports(1, 2), lamports(1, 1)]],
])('%s asks about %j', async (exercise, input, results) => {
  const { code, error } = await inTerminal(exercise, input);
  expect(code).toBe(2);
  const question = parseExerciseUrl(formatExerciseUrl({ exercise, input }));
  expect(question.input).toEqual(input);
  const { flag, reason } = answerQuestion(question);
  expect(error).toContain(`--${flag}: ${reason.split(', write')[0]}`);
  const advice = readAdvice(error);
  expect(advice).toHaveLength(results.length);
  for (const [i, fields] of advice.entries()) {
    for (const text of Object.values(fields)) expect(reason).toContain(text);
    const answer = await inTerminal(exercise, { ...input, ...fields });
    expect(answer).toMatchObject({ result: results[i] });
    // The command in a report must not raise the question again.
    expect((await inTerminal(exercise, answer.input)).result).toEqual(answer.result);
  }
});
