/** Runs Node on a real terminal, which a test can type into, block and close. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { onTestFinished } from 'vitest';

export const hasTerminals = spawnSync('python3', ['-c', 'import termios']).status === 0;

export async function openTerminal(args: readonly string[]) {
  const { NODE_OPTIONS: _, MODE: __, VITEST: ___, ...env } = process.env;
  const child = spawn('python3', [join(import.meta.dirname, 'terminal.py'), process.execPath, ...args], {
    env: { ...env, TERM: 'xterm' },
  });
  const closed = once(child, 'close');
  onTestFinished(async () => {
    child.stdin.on('error', () => undefined).end();
    await closed;
  });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text) => {
    output += text;
  });
  const reports = createInterface(child.stderr)[Symbol.asyncIterator]();
  const nextReport = async () => JSON.parse((await reports.next()).value);
  const { pid } = await nextReport();
  return {
    pid,
    output: () => stripVTControlCharacters(output),
    /** What was drawn last. */
    screen: () => stripVTControlCharacters(output.split('\x1b[0J').at(-1)),
    children: () =>
      execFileSync('pgrep', ['-P', `${pid}`], { encoding: 'utf8' })
        .trim()
        .split('\n')
        .map(Number),
    async act(...command: readonly string[]) {
      child.stdin.write(`${JSON.stringify(command)}\n`);
      await nextReport();
    },
    ended: nextReport,
  };
}
