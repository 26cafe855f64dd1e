/** Answers are separated from debug text, however the pipe divides the output. */
import { describe, expect, test } from 'vitest';
import { ProgramOutput } from '../../../../services/common/program/output.ts';

function readReplies(text, chunkLength) {
  const output = new ProgramOutput();
  const replies = [];
  for (let at = 0; at < text.length; at += chunkLength) {
    output.addOutput(text.slice(at, at + chunkLength));
    for (let answer = output.readAnswer(); answer !== undefined; answer = output.readAnswer())
      replies.push(output.takeReply(answer));
  }
  return replies;
}

const [first, second] = ['{"step":1,"do":[]}', '{"do": [], "step": 2}'];
const input = '{"step":1,"now":0,"clock":0,"type":"init"}';

test.each([
  ['CRLF', `hello\r\n${first}\r\n${second}\r\n`, ['hello'], []],
  ['text without a newline', `x = {1}${first}\ny: ${second}\n`, ['x = {1}'], ['y: ']],
  ['text after an answer', `${first}\nsent\n${second}\n`, [], ['sent']],
  ['other JSON', `{"type":"ok"}\n{broken}\n[1]\n${first}\n${second}\n`, ['{"type":"ok"}', '{broken}', '[1]'], []],
  ['a copy of the input', `${input}\ngot ${input}\n${first}\n${second}\n`, [input, `got ${input}`], []],
  ['a copy of the answer', `answer: ${first}\n${first}\n${second}\n`, ['answer: '], []],
  ['a byte order mark', `\uFEFF${first}\n${second}\n`, [], []],
])('%s does not hide an answer', (_, text, printedFirst, printedSecond) => {
  for (const chunkLength of [1, 7, text.length])
    expect(readReplies(text, chunkLength)).toEqual([
      { answer: { step: 1, do: [] }, printed: printedFirst },
      { answer: { step: 2, do: [] }, printed: printedSecond },
    ]);
});

test('an answer without `do` is passed on, so that the conversation can name the mistake', () => {
  expect(readReplies('{"step":1,"actions":[]}\n', 100)).toEqual([{ answer: { step: 1, actions: [] }, printed: [] }]);
});

function mistakeIn(text) {
  const output = new ProgramOutput();
  output.addOutput(`${text}\n`);
  expect(output.readAnswer()).toBeUndefined();
  return output.findMistake();
}

test.each([
  ['{"step":1,"do":[{"type":"enter"},]}', 'a comma before ]'],
  ['{"step":1,"do":[],}', 'a comma before }'],
  ['{"step":1,"do":[,{"type":"enter"}]}', 'a comma with no item'],
  ['{"step":1,"do":[{"type":"log","text":"it\'s ,]"}{"type":"enter"}]}', 'a comma is missing'],
  ["{'step': 1, 'do': []}", 'single quotes'],
  ['{ step: 1, do: [] }', 'a name has no quotes'],
  ['{step=1, do=[]}', 'a name has no quotes'],
  ['{"step":1,"do":[{"type":enter}]}', 'has no quotes'],
  ['{"step":1,"do":[{"type":"leader","id":None}]}', 'Write true, false and null'],
  ['{"step":1,"do":[{"type":"adjust","by":1,5}]}', 'a number has a comma'],
  ['{"step":1,"do":[{"type":"enter"}}', 'brackets [ and ]'],
  ['{"step":1,"do":[]', 'brackets { and }'],
  ['{"step":1,"do":[]};', 'text after the last }'],
  ['{"Step":1,"Do":[]}', 'a name has a capital letter'],
  ['{"do":[]}', 'no field "step"'],
  ['{}', 'no field "step"'],
  ['[{"step":1,"do":[]}]', 'it is a list'],
  [JSON.stringify(first), 'only once'],
  [JSON.stringify({ step: 1, do: [{ type: 'enter' }] }, null, 2), 'several lines'],
  [`${input}\n{'step': 1, 'do': []}\nsent`, 'single quotes'],
])('%j is explained', (text, mistake) => {
  expect(mistakeIn(text)).toContain(mistake);
});

test.each([input, JSON.stringify(JSON.parse(input), null, 2), 'step: 1', 'to do: elect', '{"type":"ok"}'])(
  '%j is no attempt at an answer',
  (text) => {
    expect(mistakeIn(text)).toBeUndefined();
  },
);

describe('the stack that the Python library writes during a slow step', () => {
  const dump = [
    'Timeout (0:00:00.500000)!',
    'Thread 0x00000024 (most recent call first):',
    '  File "C:\\my lab\\bully.py", line 7 in on_elect',
    '  File "C:\\my lab\\lockstep.py", line 209 in dispatch',
    '  File "C:\\my lab\\bully.py", line 9 in <module>',
    '',
  ].join('\r\n');

  test('is left out if the answer comes', () => {
    const output = new ProgramOutput();
    output.addErrors(`before\n${dump}after\n`);
    expect(output.takeReply({}).printed).toEqual(['before', 'after']);
  });

  test('becomes a traceback after a timeout', () => {
    const output = new ProgramOutput();
    output.addErrors(dump);
    expect(output.excerptWithStack().split('\n')).toEqual([
      'Traceback (most recent call last):',
      '  File "C:\\my lab\\bully.py", line 9, in <module>',
      '  File "C:\\my lab\\bully.py", line 7, in on_elect',
    ]);
  });
});
