/** A job on real worker threads gives its results and errors in the order of its parts. */
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, it, vi } from 'vitest';
import { Failure } from '../../../services/common/cli/failure.ts';
import { chooseThreadCount, startWorker } from '../../../services/common/threads/threads.ts';
import { runJob } from '../../../services/lab/parallel/run-job.ts';
import { job, type Script } from '../../helpers/integration/lab/scripted-job.ts';

vi.mock('../../../services/common/threads/threads.ts', { spy: true });
afterEach(() => vi.mocked(startWorker).mockReset());

/** The job is interrupted once the parts up to `interruptAfter` have started. */
async function run(parts: Script['parts'], interruptAfter?: number, threads = 2) {
  const started = new Int32Array(new SharedArrayBuffer(4 * parts.length));
  const interrupt = new AbortController();
  const results: string[] = [];
  const task = {
    signal: interrupt.signal,
    show() {
      if (interruptAfter !== undefined && !started.subarray(0, interruptAfter + 1).includes(0)) interrupt.abort();
    },
    shouldPause: () => true,
    pause: () => setImmediate(),
  };
  const isComplete = await runJob(
    job,
    { parts, started },
    { threads, task, describe: () => '', onResult: (result) => results.push(result) },
  );
  return { isComplete, results };
}

function refuseThread(): never {
  throw Object.assign(new Error('EAGAIN'), { code: 'ERR_WORKER_INIT_FAILED' });
}

it('runs on the main thread if it has one thread, or if the system refuses all others', async () => {
  vi.mocked(startWorker).mockImplementation(refuseThread);
  for (const threads of [1, 2])
    expect((await run([{}, {}], undefined, threads)).results).toEqual(['0 on main', '1 on main']);
});

it('gives the share of a refused thread to the others', async () => {
  const { startWorker: start } = await vi.importActual('../../../services/common/threads/threads.ts');
  vi.mocked(startWorker).mockImplementation(refuseThread).mockImplementationOnce(start);
  expect((await run([{}, {}, {}])).results).toEqual(['0 on worker', '1 on worker', '2 on worker']);
});

it('delivers results in the order of the parts, although a later part finishes first', async () =>
  expect(await run([{ after: 2 }, {}, {}])).toEqual({
    isComplete: true,
    results: ['0 on worker', '1 on worker', '2 on worker'],
  }));

it('after an interrupt, stops the running parts, delivers the finished ones and starts no more', async () =>
  expect(await run([{ after: 3 }, {}, { after: 3 }, {}], 2)).toEqual({
    isComplete: false,
    results: ['0 stopped', '1 on worker', '2 stopped'],
  }));

it('reports the error of the first part that fails, although a later part fails first', () =>
  expect(run([{ after: 2, fails: 'bug' }, { fails: 'usage' }, {}])).rejects.toThrow('0 is broken'));

it('keeps the message and the exit code of a failure in a worker', async () => {
  const error = await run([{ after: 1 }, { fails: 'usage' }]).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(Failure);
  expect(error).toMatchObject({ message: '1 is refused', exitCode: 2 });
});

const large = { parts: 1_000, steps: 1e8 };
it.each([
  ['one for each core', large, 8, 16e9, 8],
  ['no worker for a small job', { parts: 1_000, steps: 100_000 }, 8, 16e9, 1],
  ['no more than there are parts', { ...large, parts: 3 }, 8, 16e9, 3],
  ['fewer if memory is short', large, 64, 2e9, 6],
  ['the main thread even if nothing fits', large, 8, 128e6, 1],
])('threads: %s', (_, size, jobs, memory, threads) => expect(chooseThreadCount(size, jobs, memory)).toBe(threads));
