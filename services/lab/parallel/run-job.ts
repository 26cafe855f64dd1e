/** Runs a job. Results and errors arrive in the order of the parts, however many threads there are. */
import { Failure, reasonOf } from '../../common/cli/failure.ts';
import type { LongTask } from '../../common/cli/long-task.ts';
import { createThreadPool, isRefusedThread } from '../../common/threads/pool.ts';
import { startWorker } from '../../common/threads/threads.ts';
import { createSharedState, type JobDefinition, type Outcome, runPart } from './job.ts';
import type { ThreadData } from './job-thread.ts';

export interface JobOptions<Result> {
  /** With 1, the job runs on the main thread. */
  readonly threads: number;
  readonly task: LongTask;
  /** The progress text. */
  readonly describe: () => string;
  /** After an interrupt, the parts that were not started or that returned nothing are skipped. */
  readonly onResult: (result: Result, part: number) => void;
}

const progressEveryMs = 100;

/** Returns `undefined` if the system allows no worker thread, so that the main thread runs the part. */
function explainThreadError(error: unknown): Outcome<never> | undefined {
  if (isRefusedThread(error)) return undefined;
  const isHeapFull = (error as NodeJS.ErrnoException).code === 'ERR_WORKER_OUT_OF_MEMORY';
  return { error: isHeapFull ? new Failure("a run has filled Node's heap: make the runs shorter or smaller") : error };
}

/** Resolves to `false` if an interrupt stopped the job. All worker threads have ended by then. */
export async function runJob<Input, Result>(
  definition: JobDefinition<Input, Result>,
  input: Input,
  { threads, task, describe, onResult }: JobOptions<Result>,
): Promise<boolean> {
  const job = definition.create(input);
  const shared = createSharedState(job.parts);
  const workerData: ThreadData = { url: definition.url, input, shared };
  const startThread = () => startWorker('job-thread', import.meta.url, { workerData });
  const pool = createThreadPool<number, Outcome<Result>>(startThread, threads);

  async function runOnMainThread(part: number): Promise<Outcome<Result>> {
    const slices = runPart(job, part, shared);
    for (;;) {
      const slice = slices.next(false);
      if (slice.done === true) return slice.value;
      if (task.shouldPause()) await task.pause();
    }
  }

  const timer = setInterval(
    () => task.show(describe(), shared.progress.reduce((a, b) => a + b, 0) / job.parts),
    progressEveryMs,
  );
  const stop = (): void => void Atomics.store(shared.isStopping, 0, 1);
  task.signal.addEventListener('abort', stop);
  try {
    if (task.signal.aborted) stop();
    const replies = Array.from({ length: job.parts }, (_, part) =>
      threads > 1 ? pool.run(part).catch(explainThreadError) : undefined,
    );
    for (const [part, reply] of replies.entries()) {
      const outcome = (await reply) ?? (await runOnMainThread(part));
      if (outcome === 'not-started') break;
      if ('error' in outcome)
        throw outcome.exitCode === undefined ? outcome.error : new Failure(reasonOf(outcome.error), outcome.exitCode);
      if (outcome.result !== undefined) onResult(outcome.result, part);
    }
    return !task.signal.aborted;
  } finally {
    clearInterval(timer);
    task.signal.removeEventListener('abort', stop);
    await pool.close((thread) => void thread.terminate());
  }
}
