/** Handling of Ctrl-C, which arrives once from the terminal and often a second time from npm. */
import { spawn } from 'node:child_process';
import { expect, test } from 'vitest';
import { hasSignals } from '../../../../services/common/platform.ts';

/** On Windows, one process cannot send a signal to another: it would end that process at once. */
const it = test.runIf(hasSignals);

const interrupts = new URL('../../../../services/common/cli/interrupts.ts', import.meta.url);

/**
 * Runs `script` in a child process, and sends it a signal each time it prints `more`. Returns its other lines and its
 * exit code.
 */
async function interrupted(script: string, signal: NodeJS.Signals = 'SIGINT'): Promise<readonly unknown[]> {
  const child = spawn(
    process.execPath,
    ['--input-type=module', '--eval', `import * as interrupts from '${interrupts}'; ${script}`],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  const lines: string[] = [];
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    for (const line of text.trim().split('\n')) line === 'more' ? child.kill(signal) : lines.push(line);
  });
  return new Promise((resolve) => child.once('close', (code) => resolve([...lines, code])));
}

/**
 * The script's clock advances only when it calls `timers.tick`, so the time between two signals does not depend on the
 * machine.
 */
const prelude = `import { mock } from 'node:test'; const { timers } = mock; timers.enable({ apis: ['setTimeout'] });
  const more = () => console.log('more'); const stay = setInterval(() => undefined, 1e6);`;

it('a signal that npm repeats does not stop the cleanup', async () => {
  // The second signal is sent after the first was handled, as npm does.
  const undo = `interrupts.createInterruptSignal().addEventListener('abort', () => {
    process.once('SIGINT', () => { console.log('undone'); clearInterval(stay); process.exit(0); });
    more();
  });`;
  expect(await interrupted(`${prelude} ${undo} more();`)).toEqual(['undone', 0]);
});

it('a later second signal exits at once', async () => {
  const stuck = `interrupts.createInterruptSignal().addEventListener('abort', () => { timers.tick(250); setImmediate(more); });`;
  expect(await interrupted(`${prelude} ${stuck} more();`)).toEqual([130]);
});

it('a duplicate that waits behind a long computation does not stop the cleanup', async () => {
  // The computation starts in a timer, lasts beyond the window for duplicates, and receives the duplicate meanwhile.
  const compute = `interrupts.createInterruptSignal().addEventListener('abort', () => setInterval(function () {
    clearInterval(this);
    process.once('SIGINT', () => { console.log('undone'); process.exit(0); });
    process.kill(process.pid, 'SIGINT');
    timers.tick(250);
  }));`;
  expect(await interrupted(`${prelude} ${compute} more();`)).toEqual(['undone', 0]);
});

it('a signal has its default action again after the work has finished', async () => {
  const finished = `interrupts.createInterruptSignal((globalThis.work = new AbortController()).signal); work.abort();`;
  expect(await interrupted(`${prelude} ${finished} more();`)).toEqual([null]);
});

it.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('exit handlers run after %s', async (signal) => {
  const tidy = `process.once('exit', () => console.log('tidied')); interrupts.exitWhenInterrupted();`;
  expect(await interrupted(`${prelude} ${tidy} more();`, signal)).toEqual(['tidied', 130]);
});
