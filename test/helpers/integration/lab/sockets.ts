/** Runs `lockstep sockets` in a network namespace that has only loopback, so that a bug cannot send anything away. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { temporaryFolder } from '../../run-command.ts';
import { openTerminal } from './terminal.ts';

/** The words before a command. In its user namespace, even root cannot set the clock. */
export const isolated = ['unshare', '-rn', 'sh', '-c', 'PATH=$PATH:/usr/sbin ip link set lo up && exec "$@"', 'sh'];
const python = process.env.SOCKETS_PYTHON ?? 'python3';
const probe = spawnSync(isolated[0], [...isolated.slice(1), python, '-V'], { encoding: 'utf8' });
export const canIsolate = probe.status === 0;
// In CI, nobody would notice that the tests were skipped.
if (!canIsolate && process.env.CI)
  throw new Error(`CI must be able to run ${python} under unshare -rn: ${probe.error?.message ?? probe.stderr}`);
const socketsCommand = [join(import.meta.dirname, '../../../../services/lab/lockstep.cjs'), 'sockets'];

export function writePrograms(files: Record<string, string>): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    const indent = /^\n( *)/.exec(text)?.[1] ?? '';
    writeFileSync(join(folder, name), text.replaceAll(`\n${indent}`, '\n'), { mode: 0o755 });
  }
  return folder;
}

export function startSockets(folder: string, args: readonly string[], env = {}) {
  const words = [...isolated, process.execPath, ...socketsCommand, '--python', python, '--for', '80s', ...args];
  const child = spawn(words[0], words.slice(1), { cwd: folder, env: { ...process.env, NO_COLOR: '1', ...env } });
  let out = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (out += text));
  const ended = once(child, 'close').then(([code]) => ({ code, out }));
  onTestFinished(async () => void (child.kill() && (await ended)));
  return { child, ended, out: () => out };
}

export function openSocketsTerminal(folder: string, args: readonly string[]) {
  const [file, ...words] = [...isolated, process.execPath, ...socketsCommand, '--python', python, ...args];
  const script = `
    const child = child_process.spawn(...${JSON.stringify([file, words, { cwd: folder, stdio: 'inherit' }])});
    child.on('exit', (code) => process.exit(code));
    process.on('SIGTERM', () => child.kill());`;
  return openTerminal(['-e', script]);
}

/** Runs programs that end by themselves. `said` has the text of each line that a process has printed. */
export async function runSockets(
  files: Record<string, string>,
  args: readonly string[],
  { env = {}, input = '' } = {},
) {
  const { child, ended } = startSockets(writePrograms(files), [...args, '--json'], env);
  child.stdin.end(input);
  const { code, out } = await ended;
  const report = JSON.parse(out);
  const said = (name: string): string[] =>
    report.lines.filter(({ kind, process }) => kind === 'output' && process === name).map(({ text }) => text);
  const causes = report.lines?.flatMap(({ cause }) => cause ?? []);
  return { code, report, said, causes };
}
