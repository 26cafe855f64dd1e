/** After a signal, a command's output file is unchanged or complete, and no temporary file remains. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { constants } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isRunning } from '../../helpers/integration/is-running.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

const entry = join(import.meta.dirname, '../../../services/lab/lockstep.cjs');
const oldHistory = '{"format":"lockstep-history"}';
const filesIn = (folder) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));

/** `code` is the exit code that a shell reports. `preload` is a module that runs before the command. */
function start(cwd, args, preload = '') {
  const child = spawn(
    process.execPath,
    [`--import=data:text/javascript,${encodeURIComponent(preload)}`, entry, ...args],
    { cwd, stdio: 'ignore' },
  );
  onTestFinished(() => void child.kill('SIGKILL'));
  return { child, code: once(child, 'exit').then(([code, signal]) => code ?? 128 + constants.signals[signal]) };
}

const interruptBefore = (object, method) => `
  import fs from 'node:fs';
  import { syncBuiltinESMExports } from 'node:module';
  import { Spool } from '${new URL('../../../services/common/user-files/spool.ts', import.meta.url)}';
  const original = ${object}.${method};
  let isSent = false;
  ${object}.${method} = function (...args) {
    isSent ||= process.kill(process.pid, 'SIGINT');
    return original.apply(this, args);
  };
  syncBuiltinESMExports();`;

describe.skipIf(process.platform === 'win32')('a signal', () => {
  it.each([
    ['SIGINT', 'simulator', 130, 'old.jsonl'],
    ['SIGTERM', 'simulator', 143, 'new.jsonl'],
    ['SIGINT', 'processes', 130, 'old.jsonl'],
  ])(
    '%s ends a run on %s whose program is silent, and the program too',
    async (signal, runtime, expectedCode, history) => {
      const [cwd, pidFile] = [temporaryFolder(), join(temporaryFolder(), 'pid')];
      writeFileSync(join(cwd, 'old.jsonl'), oldHistory);
      writeFileSync(
        `${pidFile}.sh`,
        `read -r line; echo $$ >${pidFile}.new; mv ${pidFile}.new ${pidFile}; exec tail -f /dev/null`,
      );
      const flags = [
        '--election',
        'program',
        '--program',
        `sh ${pidFile}.sh`,
        '--timeout',
        '10min',
        '--history',
        history,
      ];
      const { child, code } = start(cwd, ['run', 'split-classic', '--on', runtime, ...flags]);
      await expect.poll(() => existsSync(pidFile)).toBe(true);
      child.kill(signal);
      expect([await code, filesIn(cwd)]).toEqual([expectedCode, { 'old.jsonl': oldHistory }]);
      await expect.poll(() => isRunning(Number(readFileSync(pidFile, 'utf8')))).toBe(false);
    },
  );

  it('ends a run whose history goes to a pipe that is not read', async () => {
    const cwd = temporaryFolder();
    execFileSync('mkfifo', ['pipe'], { cwd });
    const { child, code } = start(cwd, ['run', 'mutual-exclusion', '--history', 'pipe']);
    const pipe = await open(join(cwd, 'pipe'));
    onTestFinished(() => pipe.close());
    // The history is larger than the pipe's buffer, so the write that has begun cannot finish.
    await pipe.read(Buffer.alloc(1));
    child.kill('SIGINT');
    expect(await code).toBe(130);
  });

  async function interruptExport(format, preload) {
    const [cwd, history] = [temporaryFolder(), join(temporaryFolder(), 'history.jsonl')];
    await lockstep('run', 'lab-sheet-average', '--history', history);
    const whole = (await lockstep('export', history, format)).out;
    writeFileSync(join(cwd, 'to'), `${whole}old`);
    const code = await start(cwd, ['export', history, format, '--to', 'to'], preload).code;
    return { code, files: filesIn(cwd), whole };
  }

  it.each(['--jsonl', '--csv'])('keeps the old file while export %s converts', async (format) => {
    const { code, files, whole } = await interruptExport(format, interruptBefore('Spool.prototype', 'write'));
    expect([code, files]).toEqual([130, { to: `${whole}old` }]);
  });

  it.each(['--jsonl', '--svg'])('lets export %s finish writing its file', async (format) => {
    const { code, files, whole } = await interruptExport(format, interruptBefore('fs', 'fchmodSync'));
    expect([code, files]).toEqual([0, { to: whole, 'to-old': `${whole}old` }]);
  });
});
