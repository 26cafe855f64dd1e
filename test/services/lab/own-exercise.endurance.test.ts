/** `lockstep exercise` with real programs, from the command line to the report. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createWorkspace, silentBully } from '../../programs/workspace.ts';

const input = ['exercise', 'bully', '--nodes', '4', '--initiator', '2', '--report', 'bully.html'];

it('reports the source, the run and the check of a correct program', async () => {
  const { lockstep, read } = createWorkspace();
  expect(await lockstep(...input, '--program', 'python3 bully.py')).toMatchObject({ code: 0, err: '' });
  for (const part of ['Program: bully.py', 'def on_elect', 'As expected: process 3', '<svg', '6 of 6 stages passed'])
    expect(read('bully.html')).toContain(part);
});

it('reports a wrong program as wrong', async () => {
  const { lockstep, read } = createWorkspace({ 'bully.py': silentBully });
  const { code, out } = await lockstep(...input, '--json', '--', 'python3', 'bully.py');
  expect([code, JSON.parse(out)]).toMatchObject([
    1,
    { ok: false, printed: expect.arrayContaining(['Process 3: I lead']) },
  ]);
  for (const part of ['I lead', 'Wrong:', 'FAIL  start']) expect(read('bully.html')).toContain(part);
});

it('reports the error of a program that cannot be parsed', async () => {
  const { lockstep, read } = createWorkspace({ 'bully.py': 'def (' });
  expect((await lockstep(...input, '--', 'python3', 'bully.py')).code).toBe(1);
  for (const part of ['SyntaxError', 'Failed:', '0 of 6 stages passed']) expect(read('bully.html')).toContain(part);
});

it.each([
  [1, /the build failed/, ['--build', 'exit 3', '--', 'python3', 'bully.py']],
  [2, /there is no command pyton3/, ['--', 'pyton3', 'bully.py']],
])('exits with %i and writes no report if %s', async (code, error, words) => {
  const { lockstep, folder } = createWorkspace();
  expect(await lockstep(...input, ...words)).toMatchObject({ code, err: expect.stringMatching(error) });
  expect(existsSync(join(folder, 'bully.html'))).toBe(false);
});
