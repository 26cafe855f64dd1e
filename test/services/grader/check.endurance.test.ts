/**
 * `lockstep check`, `grade`, `run --program` and `bench check` with Python programs, as students and lecturers use
 * them.
 */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packageFolder } from '../../../services/common/package.ts';
import { assignments } from '../../helpers/built-in-assignments.ts';
import { isRunning } from '../../helpers/integration/is-running.ts';
import { waitForExit } from '../../helpers/integration/lab/command-line.ts';
import { createWorkspace, prototypeSource, silentBully, suggestedCommand } from '../../programs/workspace.ts';

const stages = assignments.bully.stages.map(({ name }) => name);
const library = prototypeSource('lockstep.py');
const withHandler = (body) =>
  `from lockstep import Node, run\nclass Mine(Node):\n    def on_init(self):\n        ${body}\nrun(Mine)\n`;

describe('a failure', () => {
  test('has the same bytes with any number of threads, and its commands work', async () => {
    const { folder, lockstep, startLine, read } = createWorkspace({ 'my bully.py': silentBully });
    const failure = `failures/bully-${stages[0]}`;
    const check = async (jobs) => ({
      ...(await lockstep('check', 'bully', '--seed', '40', '--jobs', jobs, '--', 'python3', 'my bully.py')),
      files: readdirSync(join(folder, failure)).map((name) => [name, read(`${failure}/${name}`)]),
    });
    const first = await check('1');
    expect(first).toMatchObject({ code: 1, err: '', out: expect.stringMatching(/election\.agreement: [\s\S]*I lead/) });
    expect(await check('3')).toEqual(first);

    const replayed = await waitForExit(startLine(suggestedCommand(first.out, 'Replay it')));
    const explanation = ({ out }) => out.split('\n').slice(1, -2);
    expect([replayed.code, explanation(replayed)]).toEqual([1, explanation(first)]);
    expect(await waitForExit(startLine(suggestedCommand(first.out, 'Give')))).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^\{"step":1,/),
    });

    const run = await lockstep(
      'run',
      `${failure}/scenario.yaml`,
      '--program',
      "python3 'my bully.py'",
      '--history',
      'again.jsonl',
      '--transcript',
    );
    expect(run.out).toMatch(/The program printed:\n.*I lead/);
    const events = (name) => read(name).split('\n').slice(1);
    expect(events('again.jsonl')).toEqual(events(`${failure}/history.jsonl`));
    expect((await lockstep('replay', `${failure}/history.jsonl`)).err).toBe('');
    expect(await lockstep('run', `${failure}/scenario.yaml`)).toMatchObject({
      code: 2,
      err: expect.stringContaining('--program'),
    });
  });

  test.each([
    ['crashes', withHandler('1 / 0'), /exited with code 1[\s\S]*ZeroDivisionError/],
    ['hangs', withHandler('while True: pass'), /no answer within 5 s.*endless loop[\s\S]*line 4, in on_init/],
    ['floods', 'while True: print("again")', /printed more than 256 kB/],
    ['does not flush', 'import sys\nfor line in sys.stdin: print(\'{"step":1,"do":[]}\')', /missing flush/],
  ])('of a program that %s names node, step and cause', async (_, source, cause) => {
    const { code, out } = await createWorkspace({ 'bad.py': source }).lockstep(
      'check',
      'bully',
      '--timeout',
      '1s',
      '--',
      'python3',
      'bad.py',
    );
    expect(code).toBe(1);
    expect(out).toMatch(/program\.protocol: On n\d, in step 1 \(init\), the program/);
    expect(out).toMatch(cause);
  });

  test.each([
    ['a syntax error', '\nif True\n', /because of a syntax error in bad\.py, line 2: SyntaxError/],
    ['no call of run', 'pass', /exited with code 0\. It must read and answer lines/],
    ['a missing module', 'import no_such_module', /because the module no_such_module is missing/],
    ['the encoding UTF-16', Buffer.from('\uFEFFpass\n', 'utf16le'), /because the encoding of bad\.py is not UTF-8/],
    [
      'the encoding Windows-1252',
      Buffer.from('name = "José"\n', 'latin1'),
      /because the encoding of bad\.py is not UTF-8/,
    ],
  ])('of a program with %s says so, also if the seeds are secret', async (_, source, cause) => {
    const { lockstep, read } = createWorkspace({ 'bad.py': source });
    const options = ['--stage', stages[0], '--seed', '987654321', '--gradescope', 'results.json'];
    expect(await lockstep('check', 'bully', ...options, '--', 'python3', 'bad.py')).toMatchObject({
      code: 1,
      out: expect.stringMatching(cause),
    });
    expect(read('results.json')).toMatch(cause);
    expect(read('results.json')).not.toMatch(/987654321|more seeds/);
  });

  test('is printed even if its files cannot be written', async () => {
    const result = await createWorkspace({ 'bad.py': '', failures: '' }).lockstep(
      'check',
      'bully',
      '--',
      'python3',
      'bad.py',
    );
    expect(result).toEqual({
      code: 1,
      out: expect.stringContaining('Replay it'),
      err: expect.stringContaining('cannot be written'),
    });
  });
});

test('a command that cannot be started exits with 2, and the reports give the cause', async () => {
  const { lockstep, read } = createWorkspace();
  const cause = 'the program cannot be started: there is no file missing.py';
  const result = await lockstep(
    'check',
    'bully',
    '--gradescope',
    'results.json',
    '--junit',
    'junit.xml',
    '--',
    'python3 missing.py',
  );
  expect(result).toEqual({ code: 2, out: '', err: `${cause}\n` });
  expect(JSON.parse(read('results.json')).tests).toMatchObject(
    stages.map((name) => ({ name, score: 0, output: expect.stringContaining(cause) })),
  );
  expect(read('junit.xml')).toContain(`errors="${stages.length}"`);
});

test.each(['SIGINT', 'SIGTERM', 'SIGKILL'])('no process outlives %s, and the report is whole', async (signal) => {
  const stuck = `import os, subprocess, time
child = subprocess.Popen(["sleep", "600"])
open(f"pids/{os.getpid()} {child.pid}", "w")
time.sleep(600)`;
  const { folder, start, read } = createWorkspace({ 'stuck.py': stuck, 'pids/none': '' });
  const check = start('check', 'bully', '--timeout', '1h', '--gradescope', 'results.json', '--', 'python3', 'stuck.py');
  const finished = waitForExit(check);
  const running = () => (readdirSync(join(folder, 'pids')).join(' ').match(/\d+/g) ?? []).filter(isRunning);
  await expect.poll(() => running().length).toBeGreaterThanOrEqual(4);
  check.kill(signal);
  expect((await finished).code).toBe(signal === 'SIGKILL' ? null : 130);
  await expect.poll(running).toEqual([]);
  expect(JSON.parse(read('results.json')).tests.map(({ score }) => score)).toEqual(stages.map(() => 0));
});

describe('grade', () => {
  const submission = (name, source) => ({ [`class/${name}/bully.py`]: source, [`class/${name}/lockstep.py`]: library });

  test('scores every submission with the same secret seeds, whatever the others do', async () => {
    const { lockstep, read } = createWorkspace({
      ...submission('=crashes', 'syntax error'),
      'class/misnamed/bully.pdf': '',
      ...submission('silent', silentBully),
      ...submission('works', prototypeSource('bully.py')),
    });
    const { code, out, err } = await lockstep(
      'grade',
      '--trust',
      'bully',
      'class',
      '--seeds',
      '2',
      '--reports',
      'feedback',
      '--',
      'python3',
      'bully.py',
    );
    expect(code).toBe(0);
    // The warning depends on this machine's Python.
    expect(err).toMatch(/^Read as a plain folder with 4 submissions\.\n(?:Warning: a program .* Python .*\n)?$/);
    const rows = out.split('\n').slice(1, -1);
    expect(rows.map((row) => row.split(',', 2).join())).toEqual([
      "'=crashes,0",
      'misnamed,0',
      expect.stringMatching(/^silent,/),
      `works,${stages.length}`,
    ]);
    expect(rows[1]).toContain('there is no file bully.py');
    const [seed, otherSeed] = new Set(rows.map((row) => row.split(',')[3 + stages.length]));
    expect([seed, otherSeed]).toEqual([expect.stringMatching(/^\d+$/), undefined]);
    expect(read('feedback/silent.txt')).toContain('election.agreement');
    expect(read('feedback/silent.txt')).not.toContain(seed);
  });

  test('stops a submission at the time limit, and goes on', async () => {
    const { folder, lockstep, read } = createWorkspace({
      ...submission('a', 'while True: pass'),
      ...submission('b', 'while True: pass'),
    });
    const options = ['--timeout', '1h', '--time-limit', '2s', '--csv', 'scores.csv'];
    expect((await lockstep('grade', '--trust', 'bully', 'class', ...options, '--', 'python3', 'bully.py')).code).toBe(
      0,
    );
    expect(read('scores.csv')).toMatch(/\na,0,.*time limit of 2 s \(no mark\)\nb,0,.*time limit of 2 s \(no mark\)\n$/);
    expect(existsSync(join(folder, 'failures'))).toBe(false);
  });

  test('exits with 2 if no submission can be started', async () => {
    const { code, err } = await createWorkspace(submission('a', '')).lockstep(
      'grade',
      '--trust',
      'bully',
      'class',
      '--',
      'pyhton3',
      'bully.py',
    );
    expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining('No submission could be started') });
  });
});

test('npm run bench -- check measures a passing and a failing program in the current folder', async () => {
  const { startLine } = createWorkspace({ 'nothing.py': withHandler('pass') });
  const bench = `npm --prefix "${packageFolder}" run -s bench --`;
  const { out } = await waitForExit(
    startLine(`${bench} check cristian --failing "python3 nothing.py" --json -- python3 cristian.py`),
  );
  const { interpreter, passing, failing } = JSON.parse(out);
  expect(interpreter).toMatch(/^Python 3/);
  expect(passing.stages.map(({ status }) => status)).toEqual(assignments.cristian.stages.map(() => 'passed'));
  expect(failing.stages[0].status).toBe('failed');
  for (const { seconds, peakMegabytes } of [passing, failing])
    expect(Math.min(seconds, peakMegabytes)).toBeGreaterThan(0);
}, 600_000);
