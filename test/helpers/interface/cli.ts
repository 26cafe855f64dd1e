/** Runs the command line as a process, through the entry point that package.json names. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

export const root = join(import.meta.dirname, '../../..');
export const packageJson = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const entry = join(root, packageJson.scripts.lab.split(' ').at(-1));

/** Variables of the test runner and of npm would change what the command line does. */
const inherited = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(?:NODE_OPTIONS|MODE|VITEST.*|npm_.*)$/.test(name)),
);

/** `line` is a list of words if a word has a space. */
const start = (line: string | readonly string[], env = {}, cwd = root) =>
  spawn(process.execPath, [entry, ...(typeof line === 'string' ? line.split(' ') : line)], {
    cwd,
    env: { ...inherited, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });

export async function run(line: string | readonly string[], env = {}, cwd = root) {
  const child = start(line, env, cwd);
  const [code, out, err] = await Promise.all([
    new Promise((resolve) => child.once('close', resolve)),
    text(child.stdout),
    text(child.stderr),
  ]);
  return { code, out, err };
}
