/** Runs the command line as a process, through the entry point that package.json names. */
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { copyReleasedFolder } from '../released-files.ts';
import { keyPaths } from './key-paths.ts';
import { recordedCommandLines, root } from './records.ts';

export const packageJson = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const entry = join(root, packageJson.scripts.lab.split(' ').at(-1));

/** Variables of the test runner and of npm would change what the command line does. */
const inherited = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(?:NODE_OPTIONS|MODE|VITEST.*|npm_.*)$/.test(name)),
);

/** `line` is a list of words if a word has a space. */
export const start = (line: string | readonly string[], env = {}, cwd = root) =>
  spawn(process.execPath, [entry, ...(typeof line === 'string' ? line.split(' ') : line)], {
    cwd,
    env: { ...inherited, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });

export async function run(line, env = {}, cwd = root) {
  const child = start(line, env, cwd);
  const [code, out, err] = await Promise.all([
    new Promise((resolve) => child.once('close', resolve)),
    text(child.stdout),
    text(child.stderr),
  ]);
  return { code, out, err };
}

/** Runs a command line with `--json`. `note` describes the run for a failure message. */
export async function runJson(line, env = {}, cwd = root) {
  const { code, out, err } = await run(line.includes('--json') ? line : `${line} --json`, env, cwd);
  const note = `lockstep ${line} exited with ${code} and printed: ${`${out}${err}`.trim().slice(0, 300)}`;
  try {
    return { keys: keyPaths(JSON.parse(out)), note };
  } catch {
    return { keys: [], note };
  }
}

export async function inTemporaryFolder(use) {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-interface-'));
  try {
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Writes a correct Cristian that prints its old time after `adjust`, so that its result has `outputRemark`. */
function writeOldTimeProgram(folder) {
  copyReleasedFolder('6ff4177/programs/javascript', folder);
  const program = readFileSync(join(folder, 'cristian.mjs'), 'utf8');
  const printing = program.replace(/this\.adjust\(.*\);/, "$& console.log('New time:', this.clock);");
  writeFileSync(join(folder, 'old-time.mjs'), printing);
}

/**
 * Runs a command line that needs no cluster. The line may name `history.jsonl`, the programs `cristian.mjs`,
 * `old-time.mjs` and `clock.py`, and the folder `checkout`.
 */
export const runStandalone = (line) =>
  inTemporaryFolder(async (folder) => {
    if (line.includes('history.jsonl')) await run('run split-classic --history history.jsonl', {}, folder);
    if (line.includes('cristian.mjs')) copyReleasedFolder('6ff4177/programs/javascript', folder);
    if (line.includes('old-time.mjs')) writeOldTimeProgram(folder);
    if (line.includes('clock.py')) writeFileSync(join(folder, 'clock.py'), 'import time\nprint(time.time())\n');
    if (line.includes('checkout')) symlinkSync(root, join(folder, 'checkout'), 'junction');
    return runJson(line, {}, folder);
  });

const isQuick = (line) => /^(?:simulate|run|scenarios|doctor|replay|diff|exercise|check|sockets)\b/.test(line);
const isSlow = (line) => /^(?:bench|compare|demo|mutants|search)\b/.test(line);

/** The recorded command lines that need no cluster. All others belong in `cluster-tour.ts`. */
export const quickCommandLines = recordedCommandLines.filter(isQuick);
export const slowCommandLines = recordedCommandLines.filter(isSlow);
