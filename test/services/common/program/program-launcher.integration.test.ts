/**
 * Child processes behind a synchronous call. The programs are shell scripts, because a shell starts in a millisecond.
 */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { commandFromWords, formatCommand, planSpawn } from '../../../../services/common/program/command.ts';
import { createProgramLauncher } from '../../../../services/common/program/launcher.ts';
import { probeProgram } from '../../../../services/common/program/probe.ts';
import { isRunning } from '../../../helpers/integration/is-running.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-program-'));
/** Each program runs the lines that it is asked. */
const script = `answer() { echo '{"step":1,"do":[]}'; }; while read -r line; do eval "$line"; done`;
const launcher = createProgramLauncher(script, { cwd: folder });
afterAll(() => {
  launcher.close();
  rmSync(folder, { recursive: true });
});

const patienceMs = 30_000;

function failureOf(line, timeoutMs = patienceMs) {
  const program = launcher.launch(1);
  program.ask('answer', patienceMs);
  try {
    program.ask(line, timeoutMs);
  } catch (error) {
    return { reason: error.reason, output: error.output };
  } finally {
    program.end();
  }
}

test('text on both output streams belongs to the step that printed it', () => {
  const program = launcher.launch(1);
  for (let step = 0; step < 200; step++)
    expect(program.ask(`echo error ${step} >&2; printf 'out ${step}'; answer`, patienceMs)).toEqual({
      answer: { step: 1, do: [] },
      printed: [`out ${step}`, `error ${step}`],
    });
  program.end();
  program.end();
  expect(() => program.ask('answer', patienceMs)).toThrow('has been ended');
});

test.each([
  ['echo trace >&2; exit 3', 'exited with code 3', 'trace'],
  ['exit 127', 'exited with code 127', ''],
  ['sleep 600 & exit 0', 'exited with code 0. It must read', ''],
  ['kill -s KILL $$', 'was killed by SIGKILL', ''],
  ['yes', 'printed more than 256 kB in one step', 'y\ny\ny\ny\ny'],
  ['yes >&2', 'printed more than 256 kB in one step', 'y\ny\ny\ny\ny'],
  ["yes | tr -d '\\n'", 'printed more than 256 kB in one step', 'y'.repeat(500)],
])('`%s` fails with its cause', (line, reason, output) => {
  expect(failureOf(line)).toEqual({ reason: expect.stringContaining(`the program ${reason}`), output });
});

test.each([
  ['sleep 600', 'endless loop'],
  ['trap answer EXIT', 'missing flush'],
  [':', 'must answer each line'],
])('`%s` times out, and the message says why', (line, cause) => {
  expect(failureOf(line, 400).reason).toMatch(new RegExp(`^the program gave no answer within 0.4 s\\. .*${cause}`));
});

const withComma = `echo '{"step":1,"do":[1,]}'`;
const cannotRead = 'the program gave an answer that Lockstep cannot read: ';

test.each([
  [withComma, 'it has a comma before ]'],
  [`printf '{"step":1,"do":[]}'`, 'it does not end with a newline'],
  ['answer >&2', 'it is on standard error'],
])('`%s` is explained at the timeout, in the first step and in a later one', (line, mistake) => {
  expect(failureOf(line, 400).reason).toContain(`${cannotRead}${mistake}`);
  const program = launcher.launch(1);
  expect(() => program.ask(line, 400)).toThrow(`${cannotRead}${mistake}`);
  program.end();
});

test('a program may print a line that is nearly an answer, and answer later; the step runs only once', () => {
  const program = launcher.launch(1);
  expect(program.ask(`echo ran >> runs; ${withComma}; sleep 0.5; answer`, patienceMs)).toEqual({
    answer: { step: 1, do: [] },
    printed: ['{"step":1,"do":[1,]}'],
  });
  expect(program.ask('cat runs; answer', patienceMs).printed).toEqual(['ran']);
  program.end();
});

test('an answer that is too deep for another thread fails', () => {
  writeFileSync(join(folder, 'deep'), `{"step":1,"do":${'['.repeat(100_000)}${']'.repeat(100_000)}}\n`);
  expect(failureOf('cat deep').reason).toContain('more than 1000 levels');
});

/** Only Linux has `setsid`, and only there can Lockstep find a descendant that has left the process group. */
const startDescendants = `echo $$; sleep 600 & echo $!; ${process.platform === 'linux' ? 'setsid' : ''} sleep 600 & echo $!; answer`;

test('the end of a program ends its descendants, also in another session', async () => {
  const program = launcher.launch(1);
  const { printed } = program.ask(startDescendants, patienceMs);
  expect(printed.filter(isRunning)).toHaveLength(3);
  program.end();
  await expect.poll(() => printed.filter(isRunning)).toEqual([]);
});

/**
 * The subshell exits at once, so the process is no longer a descendant of the program. The same happens when the
 * program itself exits.
 */
const startOrphan = `(setsid sleep 600 & echo $!); answer`;

test.runIf(process.platform === 'linux')(
  'closing ends an orphan of its own programs in another session, and no other',
  async () => {
    const [closed, open] = [createProgramLauncher(script), createProgramLauncher(script)];
    const [orphans, others] = [closed, open].map(({ launch }) => launch(1).ask(startOrphan, patienceMs).printed);
    try {
      // Until `setsid` has run, the process is still in the program's group.
      await expect
        .poll(() => [...orphans, ...others].map((pid) => readFileSync(`/proc/${pid}/comm`, 'utf8')))
        .toEqual(['sleep\n', 'sleep\n']);
      closed.close();
      await expect.poll(() => orphans.filter(isRunning)).toEqual([]);
      expect(others.filter(isRunning)).toHaveLength(1);
    } finally {
      open.close();
    }
  },
);

test('no program outlives a caller that is killed while it waits', async () => {
  const source = `
    import { createProgramLauncher } from ${JSON.stringify(new URL('../../../../services/common/program/launcher.ts', import.meta.url).href)};
    const program = createProgramLauncher(${JSON.stringify(script)}).launch(1);
    console.log(program.ask(${JSON.stringify(startDescendants)}, ${patienceMs}).printed.join(' '));
    program.ask('sleep 600', ${patienceMs});`;
  const caller = spawn(process.execPath, ['--input-type=module', '-e', source], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const pids = `${await once(caller.stdout, 'data')}`.trim().split(' ');
  expect(pids.filter(isRunning)).toHaveLength(3);
  caller.kill('SIGKILL');
  await expect.poll(() => pids.filter(isRunning)).toEqual([]);
});

test.each([
  [['no-such-interpreter', 'a.py'], 'there is no command no-such-interpreter'],
  [['./plain.py'], './plain.py is not executable'],
  ['sh missing.sh', 'there is no file missing.sh'],
  ['A=1 no-such-interpreter', 'not found'],
])('%j cannot be started', (command, cause) => {
  writeFileSync(join(folder, 'plain.py'), '');
  const { reason, wrongCommand } = probeProgram(command, 'election', { cwd: folder });
  expect(reason).toContain(cause);
  expect(wrongCommand).toBeDefined();
});

test('a missing folder is not reported as a missing command', () => {
  expect(probeProgram(['sh'], 'clock', { cwd: join(folder, 'missing') }).reason).toContain('missing does not exist');
});

test('a formatted command has the same arguments in a shell', () => {
  const words = ['a b', "it's", '$HOME', '', '*', 'x=1'];
  expect(spawnSync(formatCommand(['printf', '%s\\n', ...words]), { shell: true, encoding: 'utf8' }).stdout).toBe(
    `${words.join('\n')}\n`,
  );
  expect(commandFromWords(['python3 a.py'])).toBe('python3 a.py');
  expect(commandFromWords(['python3', 'a b.py'])).toEqual(['python3', 'a b.py']);
});

test('the shim of a version manager is replaced by its interpreter', () => {
  mkdirSync(join(folder, 'shims'));
  writeFileSync(join(folder, 'shims', 'python3'), '#!/bin/sh\necho /bin/sh\n', { mode: 0o755 });
  expect(planSpawn('python3 a.py', { cwd: folder, env: { PATH: join(folder, 'shims') } })).toMatchObject({
    file: '/bin/sh',
    args: ['a.py'],
    shell: false,
  });
});

test('reports an error of its thread to the caller, and does not end the process', async () => {
  const threads = [];
  const collect = (thread) => threads.push(thread);
  process.on('worker', collect);
  const failing = createProgramLauncher(script);
  await new Promise(setImmediate);
  process.off('worker', collect);
  threads.at(-1).emit('error', new Error('out of memory'));
  await threads.at(-1).terminate();
  expect(() => failing.launch().ask('answer', patienceMs)).toThrow('has failed: out of memory');
  failing.close();
});
