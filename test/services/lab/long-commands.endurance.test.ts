/** `simulate`, `compare`, `mutants` and `search` on several threads, and with Ctrl-C in a real pseudo-terminal. */
import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import { runLockstep, spawnNode, toolPath, waitForExit } from '../../helpers/integration/lab/command-line.ts';

const script = fileURLToPath(new URL('../../../services/lab/lockstep.cjs', import.meta.url));
const inTerminal = 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))';
const eraseLine = '\r\x1b[K';

/** Returns the file that Node starts for this command line, followed by its arguments. */
function wordsOf(line: string): readonly string[] {
  const [name, ...args] = line.split(' ');
  return name === 'mutants' ? [toolPath(name), ...args] : [script, name, ...args];
}

/**
 * Runs a shell command in a terminal, and presses Ctrl-C once the output matches `when`. `screen` is the text that
 * remains visible.
 */
async function runInTerminal(line: string, when?: RegExp) {
  const { NODE_OPTIONS: _, ...env } = process.env;
  const [file, ...args] = wordsOf(line);
  const command = `exec "$0" "$1" ${args.join(' ')}`;
  const child = spawn('python3', ['-c', inTerminal, 'sh', '-c', command, process.execPath, file], {
    env: { ...env, TERM: 'xterm' },
  });
  onTestFinished(() => void child.kill());
  const finished = waitForExit(child);
  let seen = '';
  child.stdout.on('data', function pressKey(text) {
    seen += text;
    if (when?.test(seen) !== true) return;
    child.stdout.off('data', pressKey);
    child.stdin.write('\x03');
  });
  const { code, out } = await finished;
  return {
    code,
    out,
    screen: out
      .split('\r\n')
      .map((row) => row.split(eraseLine).at(-1))
      .join('\n'),
  };
}

describe('Ctrl-C prints a partial result in place of the progress line', () => {
  test.each([
    [
      'simulate --clock cristian --runs 1000000',
      /1000000 runs \([1-9]\d* %/,
      /^Partial result: interrupted after [1-9]\d* of 1000000 runs\.\nseed 1,/,
    ],
    [
      'simulate --mutex maekawa --entries 1000000',
      /1 run \([1-9]\d* %/,
      /^Partial result: .* the start of one run\.\n[\s\S]*\nentries +[1-9]/,
    ],
    [
      'compare --election bully,ring --for 3h',
      /2 algorithms \(/,
      /^Partial result: interrupted after 0 of 2 algorithms\.\n/,
    ],
    ['mutants', /caught/, /^caught [\s\S]*\n\nPartial result: interrupted after \d+ of \d+ mutants\.\n/],
    [
      'search ricart-agrawala --nodes 5 --entries 2',
      /at depth/,
      /^Partial result: interrupted after \d+ states\. A counterexample may exist, .*\n$/,
    ],
  ])('%s', async (line, when, result) => {
    const { code, screen } = await runInTerminal(line, when);
    expect(screen).toMatch(result);
    expect(screen).not.toContain('^C');
    expect(code).toBe(130);
  });
});

test.each(['--json', '| cat'])('a terminal shows no progress with %s', async (ending) => {
  const { code, out } = await runInTerminal(`simulate --clock cristian --runs 8000 ${ending}`);
  expect([code, out]).toEqual([0, expect.stringContaining('clock.monotonic')]);
  expect(out).not.toContain(eraseLine);
});

/** A smaller job would stay on one thread. */
const largeJobs = [
  'mutants --json',
  'compare --mutex maekawa,raymond,lamport --for 20min --json',
  'simulate --clock berkeley --liars 1 --offset 10ms --runs 1500 --json',
  'simulate --election bully --loss 0.1 --nodes 20 --runs 40 --for 10s --json',
  'simulate --mutex ricart-agrawala --runs 300 --json',
];

test.each(shareOfDay(largeJobs, 2))('%s prints the same bytes on one thread and on three', async (line) => {
  const run = (jobs: string) => waitForExit(spawnNode([...wordsOf(line), '--jobs', jobs]));
  const one = await run('1');
  expect(JSON.parse(one.out)).not.toHaveProperty('error');
  expect(await run('3')).toEqual(one);
});

test('transactions end with an error if no node ever has an error bound', async () =>
  expect(await runLockstep(['simulate', '--clock', 'cristian', '--loss', '1', '--transactions', '5'])).toMatchObject({
    code: 1,
    err: expect.stringContaining('only 0 of 5 transactions ran'),
  }));
