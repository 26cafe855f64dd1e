/**
 * Types every command of the chapters into a shell, as it is written, in a new folder of this checkout. To write the
 * outputs and diagrams again:
 *
 *     npx vitest run --project endurance chapters --update
 */
import { type ChildProcess, exec, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { formatCommand } from '../../services/common/program/command.ts';
import { shareOfDay } from '../../tools/suites/long/date.ts';
import { applyMethods, chapters, followChapter, type Reader } from '../helpers/docs/chapters.ts';
import { canIsolate, isolated } from '../helpers/integration/lab/sockets.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

const withoutNumbers = (text: string): string => text.replaceAll(/[-+]?\d[\d.]*/g, '0').replaceAll(/ +/g, ' ');

/** `npx lockstep` works only inside the checkout, so the reader's folder is in `dist`, which git ignores. */
function createReader(): Reader & { readonly outputs: string[] } {
  mkdirSync('dist', { recursive: true });
  const home = mkdtempSync(resolve('dist/chapters-'));
  const env = {
    ...process.env,
    NO_COLOR: '1',
    // Vitest sets MODE to its own value.
    MODE: 'classic',
    CONSOLE_PORT: '0',
    LOCKSTEP_PORT_BASE: '0',
    // The commands find their cluster through the temporary folder, so they cannot reach another one.
    TMPDIR: temporaryFolder(),
  };
  const outputs: string[] = [];
  let cwd = home;
  let cluster: ChildProcess | undefined;

  onTestFinished(async () => {
    if (cluster?.exitCode === null) {
      // Ctrl-C signals the whole process group. The output closes when its last process has ended.
      process.kill(-cluster.pid, 'SIGINT');
      await once(cluster, 'close');
    }
    rmSync(home, { recursive: true });
  });

  const type = (command: string): Promise<{ code: number; out: string }> =>
    new Promise((done) => {
      const line = command.startsWith('npx lockstep sockets') ? `${formatCommand(isolated)} ${command}` : command;
      exec(line, { cwd, env }, (error, out, err) => done({ code: error ? (error.code ?? -1) : 0, out: out + err }));
    });

  /** A reader waits for the cluster before the next command. */
  const waitForLeader = () =>
    expect.poll(async () => (await type('npx lockstep status')).out).toMatch(/^ +leader \w+ \(term/m);

  async function startCluster(command: string) {
    let out = '';
    cluster = spawn(command, { cwd, env, shell: true, detached: true });
    for (const stream of [cluster.stdout, cluster.stderr]) stream.on('data', (text) => (out += text));
    await expect.poll(() => out).toContain('Web UI');
    await waitForLeader();
    return { code: 0, out };
  }

  return {
    outputs,
    folder: () => cwd,
    async run(command) {
      // This reader has no Docker.
      if (command.startsWith('docker ')) return undefined;
      if (/^npm start|^npx lockstep up/.test(command)) return startCluster(command);
      if (command.startsWith('cd ')) {
        cwd = join(cwd, command.slice(3));
        return { code: 0, out: '' };
      }
      if (command.startsWith('npx lockstep sockets') && !canIsolate) return undefined;
      const result = await type(command);
      outputs.push(result.out);
      if (/^npx lockstep (kill|restart|heal|pause)/.test(command)) await waitForLeader();
      return result;
    },
    editProgram(methods) {
      const program = join(cwd, 'bully.py');
      writeFileSync(program, applyMethods(readFileSync(program, 'utf8'), methods));
    },
    async expectLiveOutput(command, lines) {
      // A busy machine can change the verdicts.
      const wanted = lines.filter((line) => line !== '...' && !line.includes('invariants hold')).map(withoutNumbers);
      const missingIn = (out: string) => wanted.filter((line) => !withoutNumbers(out).includes(line));
      if (missingIn(outputs.at(-1)).length === 0) return;
      await expect.poll(async () => missingIn((await type(command)).out)).toEqual([]);
    },
  };
}

it.each(chapters.slice(0, -1))('runs every command of %s', { timeout: 600_000 }, (path) =>
  followChapter(path, createReader()),
);

it('leads from the skeleton through two bugs to a pass', { timeout: 600_000 }, async () => {
  const reader = createReader();
  await followChapter(chapters.at(-1), reader);
  const checks = reader.outputs.filter((out) => /^bully: \d+ of/m.test(out));
  expect(checks.slice(0, 4).map((out) => /^FAIL +(\S+).*?^(\w+\.[\w-]+):/ms.exec(out)?.slice(1))).toEqual([
    ['start', 'election.agreement'],
    ['start', 'election.highest'],
    ['successor-dies', 'election.agreement'],
    undefined,
  ]);
});

it.each(shareOfDay(['cristian', 'berkeley', 'clock']))(
  'earns no point in %s with the clock program of chapter 5',
  async (name) => {
    const reader = createReader();
    const [source] = /^# cristian\.py\n.*?(?=^```$)/ms.exec(readFileSync(chapters.at(-1), 'utf8'));
    await reader.run(`npx lockstep new ${name}`);
    writeFileSync(join(reader.folder(), `${name}.py`), source);
    // With --junit, the check goes on after a failure.
    const { out } = await reader.run(`npx lockstep check ${name} --junit junit.xml -- python3 ${name}.py`);
    expect(out).toContain(`${name}: 0 of 5 stages passed.`);
    expect(out).not.toContain('program.protocol');
  },
);

it.runIf(spawnSync('cc', ['--version']).status === 0)(
  'passes with the C program of the protocol reference',
  async () => {
    const reader = createReader();
    const [, source] = /^```c\n(.*?)^```$/ms.exec(readFileSync('docs/reference/program-protocol.md', 'utf8'));
    writeFileSync(join(reader.folder(), 'cristian.c'), source);
    expect(await reader.run('cc -Wall -o cristian cristian.c')).toEqual({ code: 0, out: '' });
    expect(await reader.run('npx lockstep check cristian -- ./cristian')).toMatchObject({ code: 0 });
  },
);
