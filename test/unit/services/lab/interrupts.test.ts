/** Ctrl-C as programs hear it: once from the terminal, and often once more from npm. */
import { spawn } from 'node:child_process';
import { expect, it } from 'vitest';

const interrupts = new URL('../../../../services/lab/interrupts.ts', import.meta.url);

/** Runs `script` with the module's functions, sends it a signal for each line that it prints as `more`, and answers with the rest and the exit code. */
async function interrupted(script: string, signal: NodeJS.Signals = 'SIGINT'): Promise<readonly unknown[]> {
  const child = spawn(process.execPath, ['--input-type=module', '--eval', `import * as interrupts from '${interrupts}'; ${script}`], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const said: string[] = [];
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    for (const line of text.trim().split('\n')) line === 'more' ? child.kill(signal) : said.push(line);
  });
  return new Promise((resolve) => child.once('close', (code) => resolve([...said, code])));
}

/** The script's clock stands still unless it sets `nowMs`, so the time between two signals does not depend on the machine. */
const say = `let nowMs = 0; performance.now = () => nowMs; const more = () => console.log('more'); const stay = setInterval(() => undefined, 1e6);`;

it('one wish that is heard twice does not stop a program that undoes what it did', async () => {
  // The second signal is sent once the first was heard, as npm does.
  const undo = `interrupts.interruption().addEventListener('abort', () => {
    process.once('SIGINT', () => { console.log('undone'); clearInterval(stay); process.exit(0); });
    more();
  });`;
  expect(await interrupted(`${say} ${undo} more();`)).toEqual(['undone', 0]);
});

it('whoever asks again does not want to wait', async () => {
  const stuck = `interrupts.interruption().addEventListener('abort', () => { nowMs = 250; more(); });`;
  expect(await interrupted(`${say} ${stuck} more();`)).toEqual([130]);
});

it.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('what is to be done at the exit is done after %s', async (signal) => {
  const tidy = `process.once('exit', () => console.log('tidied')); interrupts.exitWhenInterrupted();`;
  expect(await interrupted(`${say} ${tidy} more();`, signal)).toEqual(['tidied', 130]);
});
