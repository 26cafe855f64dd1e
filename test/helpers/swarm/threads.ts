/**
 * Runs a range of seeds on every core. Each worker thread also runs this file. It takes the next seed from a shared
 * counter, so a thread with less CPU time runs fewer seeds.
 */
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';

interface Work {
  readonly moduleUrl: string;
  readonly first: number;
  readonly count: number;
  /** A single counter: the number of seeds taken. */
  readonly taken: Int32Array;
}

/** Calls the function `runSeed` of the module with each seed, and returns the results in the order of the seeds. */
export async function runOnAllCores<T extends { readonly seed: number }>(
  moduleUrl: string,
  first: number,
  count: number,
): Promise<readonly T[]> {
  const work: Work = { moduleUrl, first, count, taken: new Int32Array(new SharedArrayBuffer(4)) };
  const threads = Array.from(
    { length: Math.min(count, availableParallelism()) },
    () => new Worker(new URL(import.meta.url), { workerData: { work }, execArgv: [] }),
  );
  const shares = await Promise.all(threads.map((thread) => once(thread, 'message')));
  return (shares.flat(2) as T[]).toSorted((a, b) => a.seed - b.seed);
}

async function runShare({ moduleUrl, first, count, taken }: Work): Promise<void> {
  const { runSeed } = await import(moduleUrl);
  const results = [];
  for (let i = Atomics.add(taken, 0, 1); i < count; i = Atomics.add(taken, 0, 1)) results.push(runSeed(first + i));
  parentPort?.postMessage(results);
}

// The module imports this file, so awaiting it here would never end.
if (workerData?.work !== undefined) void runShare(workerData.work);
