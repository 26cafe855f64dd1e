/** Questions as sheets set them, on the command line and from a URL of the web UI. */
import { expect, it } from 'vitest';
import { answerQuestion } from '../../../../../services/web/coursework/answers/answer.ts';
import { examples, findNearestExample } from '../../../../../shared/teaching/exercises/examples.ts';
import { formatExerciseUrl, parseExerciseUrl } from '../../../../../shared/teaching/exercises/url.ts';
import { lockstep } from '../../../../helpers/run-command.ts';
import { formatWorkedLines, removeDates } from '../../../../helpers/worked-lines.ts';

async function ask(question) {
  const [name, ...options] = question.split('&');
  const { code, out } = await lockstep('exercise', name, ...options.map((option) => `--${option}`), '--json');
  return { code, json: JSON.parse(out), reply: answerQuestion(parseExerciseUrl(`exercise=${question}`)) };
}

it.each([
  ['bully&nodes=6&down=5&down=6&initiator=4', /^Process 4 wins/, { winner: 4 }],
  ['bully&nodes=5&nodes=6&down=none&down=6&down=6', /^Process 5 wins/, { total: 4 }],
  ['ring&initiator=2&initiator=5', /ELECTION of 2.*ELECTION of 5/s, { total: 28 }],
  ['mutex&requests=1=8&requests=3=12', /^Process 1 enters, then 3/, { order: [1, 3] }],
  [
    'berkeley&clocks=master=10:15:33.352,a=10:15:35.140,b=10:15:37.752&round-trip=12ms,20ms',
    /A +10:15:35.140 +12 ms +10:15:35.146.*\+274 ms/s,
    { endsAt: '10:15:35.420' },
  ],
  ['berkeley&clocks=203,195,197,209', /^(?!.*\d m?s\b)Every clock ends at 201\./s, { endsAt: '201' }],
  ['berkeley&clocks=100,104,900&round-trip=0,4,4&limit=10', /C is left out/, { endsAt: '103' }],
  ['cristian&t0=100&t1=121&server-time=500', /^(?!.*\d m?s\b).*±10\.5/s, { newTime: '510.5' }],
  ['cristian&round-trip=26ms&min-delay=7ms', /^The accuracy is ±6 ms/, { accuracyUs: 6_000, newTime: null }],
  ['cristian&round-trip=26ms&min-delay=8ms,6ms&server-time=10:00:00', /±6 ms/, { newTime: '10:00:00.012' }],
  ['cristian&round-trip=26ms&min-delay=0ms,26ms&server-time=10:00:00', /±0/, { newTime: '10:00:00.026' }],
  [
    'bully&nodes=4&down=4&initiator=2&recover=4',
    /^Process 3 wins, and then 4/,
    { winner: 4, total: 7, elections: [{ total: 4 }, { total: 3 }] },
  ],
  ['cristian&round-trip=26&min-delay=7', /^The accuracy is ±6\./, { accuracyUs: 6e6 }],
  ['ring&nodes=5&down=5&initiator=2', /^Process 4 wins/, { total: 8 }],
  ['logical&compare=[4,2],[3,3]', /are concurrent/, { comparisons: [{ relation: 'concurrent' }] }],
  ['logical&compare=(4,2),(3,3)&compare=(1,2) and (1,2)', /are concurrent.*are equal/s, { events: [] }],
  [
    'logical&events=P1: P1.1..P1.3;P2: P2.1&messages=P1.2>P2.1&compare=P1.1,P2.1',
    /^P1.1 happened before P2.1/,
    { order: ['P1.1', 'P1.2', 'P1.3', 'P2.1'] },
  ],
  [
    'ntp&times=T1=8:22:10.300,T2=8:22:10.350,T3=8:10:00.600,T4=8:10:00.610',
    /^A reply is earlier/,
    { adjustmentUs: 20_000 },
  ],
])('answers %s', async (question, text, result) => {
  const { code, json, reply } = await ask(question);
  expect([code, json.result]).toMatchObject([0, result]);
  expect(removeDates(reply.lines)).toEqual(removeDates(formatWorkedLines(json)));
  expect(reply.blocks.flatMap(({ lines }) => lines)).toEqual(json.working);
  expect([...reply.summary, ...json.working].join('\n')).toMatch(text);
});

it.each([
  ['bully&nodes=4&down=5', 'write 1-5 in “Processes”'],
  ['bully&recover=3', 'add it to “Crashed”'],
  ['bully&down=--nodes', 'found "--nodes"'],
  ['ring&nodes=5&order=3,1,2', 'leave “Processes” empty'],
  ['berkeley&clocks=1:00,2:00,3:00,4:00&round-trip=2ms,4ms', 'B, C, D'],
  ['berkeley&clocks=1,2&limit=1s', 'without a unit'],
  ['berkeley&clocks=1,99999', 'within 43200'],
  ['cristian&t0=3:00', 'give this time too, or “Round trips”'],
  ['cristian&round-trip=10ms&min-delay=8ms,6ms', 'do not fit'],
  ['logical&compare=[1,2],[1,2,3]', '2 and 3 entries'],
  ['logical&messages=b', 'receives, as in'],
])('refuses %s', async (question, advice) => {
  const { code, json, reply } = await ask(question);
  expect([code, json.error]).toEqual([2, expect.stringMatching(`^--${reply.flag}: `)]);
  expect(json.error).not.toContain('“');
  expect(reply.reason).toContain(advice);
});

it.each(examples)('answers the example $title from its URL, which opens its fields', (example) => {
  const url = parseExerciseUrl(formatExerciseUrl(example));
  expect([url.input, url.task, answerQuestion(url).is]).toEqual([example.input, example.task, 'answered']);
  expect(Object.keys(findNearestExample(url.exercise, url.input).input)).toEqual(Object.keys(example.input));
});

it.each([
  ['berkeley', /^New synchronization.* KMC: 03:05:00/s, /synchroniztion.*2021-06-01/s],
  ['berkeley&clocks=2021-06-01 3:00:00,2021-06-01 3:10:00', /is: 2021-06-01 03:05/, /2021-06-01/],
  ['cristian', /server: 13:48.*error: /s, /server: 2021-06-01 13:48.*error : /s],
  ['cristian&round-trip=2ms&server-time=10:00:00', /server: 10:00:00/, /server: 2021-06-01 10:00:00/],
  ['cristian&round-trip=2ms&server-time=2027-03-04 10:00:00', /server: 2027-03-04 10:00:00/, /2027-03-04/],
])(
  'corrects the spelling of %s, and shows only a typed date, but not in the terminal',
  async (question, shown, printed) => {
    const { json, reply } = await ask(question);
    expect(reply.lines).toHaveLength(json.lines.length);
    expect(reply.lines.join('\n')).toMatch(shown);
    expect(reply.worked.sections.join('\n')).toContain(reply.lines.join('\n'));
    expect(json.lines.join('\n')).toMatch(printed);
  },
);

it('reads version 1 of the URL, and refuses what it does not know', () => {
  expect(parseExerciseUrl('exercise=cristian&task=task-2&clients=A=%2B2s,+B&answer=hidden&v=1')).toEqual({
    exercise: 'cristian',
    task: 'task-2',
    input: { clients: 'A=+2s, B' },
    hidesAnswer: true,
  });
  for (const text of ['exercise=ntp&v=2', 'exercise=berkeley&clock=3:00', 'exercise=constructor'])
    expect(parseExerciseUrl(text)).toHaveProperty('error');
});
