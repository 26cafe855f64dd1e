/** Runs lines in cmd.exe, on Windows or under Wine, in a temporary folder whose path has a space. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  copyFileSync,
  mkdtempSync,
  openSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { findWindowsRunner } from './runner.ts';

export const root = realpathSync.native(mkdtempSync(join(tmpdir(), 'lockstep on windows-')));

/** The variables of the npm and the vitest that run these tests are left out. NODE asks the runner for that Node. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(?:npm_|VITEST|(?:INIT_CWD|MODE|NODE_ENV|TEST)$)/.test(name)),
  ),
  NODE: '26',
  NO_COLOR: '1',
};

export interface Result {
  readonly code: number | null;
  /** Standard output and standard error, with line feeds. */
  readonly out: string;
}

let lineCount = 0;
const unfinished = new Map<() => string, string>();

/** The lines that are still running, with their output. This explains a test that has timed out. */
export const describeUnfinished = (): string =>
  Array.from(unfinished, ([out, line]) => `still running: ${line}\n${out().slice(-2_000)}`).join('\n');

/**
 * The line goes into a batch file, so that only cmd.exe parses it. `folder` is relative to `root`. The output goes to a
 * file: Wine's own helper processes would inherit a pipe, and can keep it open until Wine shuts down.
 */
export function start(folder: string, line: string): { out(): string; readonly result: Promise<Result> } {
  const batch = `line-${++lineCount}.cmd`;
  writeFileSync(join(root, batch), `@echo off\r\ncd /d "%~dp0${folder}"\r\n${line.replaceAll('%', '%%')}\r\n`);
  const [program, ...args] = [...findWindowsRunner(), 'cmd', '/c', batch];
  const log = join(root, `${batch}.log`);
  const file = openSync(log, 'w');
  const child = spawn(program, args, { cwd: root, env, stdio: ['ignore', file, file] });
  closeSync(file);
  const out = () => readFileSync(log, 'utf8').replaceAll('\r\n', '\n');
  unfinished.set(out, line);
  const result = once(child, 'exit').then(([code]) => ({ code, out: out() }));
  return { out, result: result.finally(() => unfinished.delete(out)) };
}

export const run = (folder: string, line: string): Promise<Result> => start(folder, line).result;

/** Wine shuts down when its last program ends, and needs seconds to start again. Returns a function that lets it end. */
export async function keepWineRunning(): Promise<() => Promise<unknown>> {
  writeFileSync(join(root, 'running'), '');
  const script = "console.log('ready'); setInterval(() => fs.existsSync('running') || process.exit(), 500)";
  const { out, result } = start('.', `node -e "${script}"`);
  await vi.waitUntil(() => out().includes('ready'), { timeout: 800_000 });
  return () => {
    rmSync(join(root, 'running'));
    return result;
  };
}

/** Like `start`, but in a console of its own, so that `pressControlC` reaches no other process. */
export function startInConsole(folder: string, line: string): ReturnType<typeof start> & { pressControlC(): void } {
  copyFileSync(join(import.meta.dirname, 'console.py'), join(root, folder, 'console.py'));
  writeFileSync(join(root, folder, 'console-line.txt'), line);
  return {
    ...start(folder, 'python console.py'),
    pressControlC: () => writeFileSync(join(root, folder, 'console-control-c'), ''),
  };
}

/** Those of the Windows process ids whose processes are running. */
export async function listRunning(pids: readonly number[]): Promise<readonly number[]> {
  const isRunning = '(pid) => { try { return process.kill(pid, 0); } catch { return false; } }';
  return JSON.parse((await run('.', `node -p "JSON.stringify(${JSON.stringify(pids)}.filter(${isRunning}))"`)).out);
}
