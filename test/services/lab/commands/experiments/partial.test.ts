/** After an interrupt, the JSON of a long command has the key `partial`, and the exit code is 130. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { runLab } from '../../../../../services/lab/program.ts';
import { registerMutants } from '../../../../../tools/mutants/command.ts';
import { asScript } from '../../../../../tools/npm-script.ts';

/** Calls the command's signal handler at its first pause, without a real signal. */
async function interrupt(line: string) {
  const [name, ...args] = line.split(' ');
  const isScript = name === 'mutants';
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const on = process.on.bind(process);
  vi.spyOn(process, 'on').mockImplementation((event, handler) => {
    if (event === 'SIGINT') setImmediate(handler, event);
    return String(event).startsWith('SIG') ? process : on(event, handler);
  });
  onTestFinished(() => {
    vi.restoreAllMocks();
    process.exitCode = undefined;
  });
  const writers = { out: expect.fail, err: expect.fail };
  if (isScript) await runLab([...args, '--json'], writers, {}, asScript(name, registerMutants));
  else await runLab([name, ...args, '--json'], writers, {});
  return { code: process.exitCode, json: JSON.parse(log.mock.calls.join()) };
}

it.each([
  ['search ricart-agrawala --nodes 5 --entries 2', { complete: false, violation: null }],
  [
    'simulate --clock cristian --runs 100000 --jobs 1',
    { finishedRuns: expect.any(Number), clock: { contained: expect.any(Number) } },
  ],
  ['compare --election bully,ring --for 1h --jobs 1', { runs: {} }],
  ['mutants --jobs 1', { alarms: 0 }],
])('%s', async (line, json) =>
  expect(await interrupt(line)).toMatchObject({ code: 130, json: { ...json, partial: true } }),
);
