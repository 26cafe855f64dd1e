/** Scenario files as people type them: spellings, encodings, textbook inputs, mistakes and limits. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readScenarioFile } from '../../../../services/lab/runner/scenario-source.ts';
import { toScenarioFile } from '../../../../shared/scenarios/file/writer.ts';
import { checkRun } from '../../../../shared/scenarios/scenario.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';
import { simulateWithinLimits } from '../../../helpers/simulate-within-limits.ts';

function write(content) {
  const path = join(temporaryFolder(), 's.yaml');
  writeFileSync(path, content);
  return path;
}
const header = 'lockstep: 1\nname: mine\n';
const read = (body) => readScenarioFile(write(header + body));
const simulate = (body) => simulateWithinLimits(read(body), 1);

it.each([
  ['Mutex: Ricart_Agrawala', 'mutex: ricart-agrawala'],
  ['span: 6 s', 'span: 6s'],
  ['election: ｒｉｎｇ', 'election: ring'],
  ['fencing: on', 'fencing: true'],
  ['mutex: off\nelection: none\ntimeline:', ''],
  ['delay: none', 'delay: constant:0ms'],
  ['loss: 5%', 'loss: 0.05'],
  ['nodes: [kmc, mit]', 'nodes: 2'],
  ['nodes: [0, 7]', 'nodes: { p0: { id: 0 }, p7: { id: 7 } }'],
  ['timeline: [3s KILL Master]', 'timeline: [3s kill master]'],
])('reads %j as %j', (typed, usual) => expect(toScenarioFile(read(typed))).toEqual(toScenarioFile(read(usual))));

it('reads a file that was copied with its Markdown code fence, and keeps its line numbers', () => {
  const fenced = (body) => readScenarioFile(write(`\`\`\`yaml\n${header}${body}\n\`\`\`\n`));
  expect(fenced('span: 6s').span).toBe(6_000_000);
  expect(() => fenced('span: soon')).toThrow('line 4: span');
});

const text = `${header}title: Café\n`;
it.each([
  ['UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ['stray bytes in comments', Buffer.concat([Buffer.from(text), Buffer.from('# é\nspan: 6s # 5 µs', 'latin1')])],
  ['UTF-8 with a byte order mark and CR', `\ufeff${text.replaceAll('\n', '\r')}`],
])('reads %s', (_, content) => expect(readScenarioFile(write(content)).title).toBe('Café'));

it.each([
  ['a value', Buffer.from(text, 'latin1'), 's.yaml, line 3: '],
  ['a key', Buffer.from(`${header}nodes: { zoë: {} }`, 'latin1'), 's.yaml, line 3: '],
  ['an indentation', Buffer.from(`${header}timeline:\n\u00a0 - 1s heal\n`, 'latin1'), 's.yaml, line 4: '],
  ['UTF-16 without a byte order mark', Buffer.from(text, 'utf16le'), 's.yaml: '],
])('refuses %s that cannot be decoded, and says how to save the file', (_, content, place) =>
  expect(() => readScenarioFile(write(content))).toThrow(new RegExp(`${place}.*save it .*UTF-8`)),
);

it('reads a valid file that has a replacement character of its own', () =>
  expect(read('title: Caf\ufffd').title).toBe('Caf\ufffd'));

describe('a textbook input', () => {
  it('elects the node with id 0, and expects a leader by its id', () =>
    expect(
      checkRun(simulate('nodes: [0, 9]\nelection: bully\nspan: 9s\ntimeline: [3s kill 9]\nexpect: { leader: 0 }')).held,
    ).toBe(true));

  it.each([
    [', ring: [E, d, c, b, a]', 15],
    ['', 9],
  ])('costs Chang-Roberts with "%s" %i + 5 messages, also in a replay', async (ring, count) => {
    const calls = [...'abcde'].map((name) => `2s elect ${name}`);
    const body = `nodes: [a, b, c, d, e]\nelection: { algorithm: chang-roberts, begins: when-told${ring} }\ndelay: 10ms\nspan: 5s\ntimeline: [${calls}]`;
    const sent = simulate(body).history.flatMap((event) => (event.kind === 'message.sent' ? [event.message.kind] : []));
    expect(
      ['election', 'elected'].map((kind) => sent.filter((each) => each === `chang-roberts.${kind}`).length),
    ).toEqual([count, 5]);
    const history = join(temporaryFolder(), 'h.jsonl');
    const run = await lockstep('run', write(header + body), '--history', history, '--json');
    expect(run.code).toBe(0);
    expect(JSON.parse((await lockstep('replay', history, '--json')).out).verdicts).toEqual(
      JSON.parse(run.out).verdicts,
    );
  });
});

it.each([
  ['span: 1,500ms', 'line 3: span: found "1,500ms" (the comma is ambiguous'],
  ['election: buly', 'line 3: election: found "buly" (did you mean bully?), expected bully,'],
  ['seed: 1\nspam: 3s', 'line 4: spam: found the key "spam" (did you mean span?)'],
  ['nodes:\n  a:\n  b c:', 'line 5: nodes: found "b c", expected a name'],
  ['tuning:\n  berkeley:\n    period: 0ms', 'line 5: tuning.berkeley.period: found "0ms"'],
  [
    'mutex: { algorithm: maekawa, quorums: plane }',
    'line 3: mutex.quorums: found plane with 5 members, expected 7 or 13',
  ],
  ['nodes: 2\nelection: { algorithm: ring, ring: [mit] }', 'line 4: election.ring: found a ring without kmc'],
  ['timeline:\n  - 1s kill kmc\n  - 2s kill bob', 'line 5: timeline: "2s kill bob"'],
  ['span: 1s\nspan: 2s', 'line 4: found the key "span" twice'],
  ['nodes:\n\ta:', 'line 4: found a syntax error'],
])('rejects %j with its line number', async (body, message) =>
  expect(await lockstep('run', write(header + body))).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining(`s.yaml, ${message}`),
  }),
);

it.each([
  ['span: 1000000h', /too large to simulate/],
  ['nodes: 9999', /too large to simulate/],
  ['delay: none\nmutex: { algorithm: ricart-agrawala, think: saturated, hold: 0s }', /never ends/],
])('refuses to run %j', (body, message) => expect(() => simulate(body)).toThrow(message));
