/**
 * Plays trials on several threads. A trial is one simulated run of the user's program with one seed. Each thread has
 * its own child processes.
 */

import type { Failure, Trial } from '../../../shared/teaching/assignments/types.ts';
import { StartFailure } from '../../common/cli/failure.ts';
import { createThreadPool } from '../../common/threads/pool.ts';
import { startWorker } from '../../common/threads/threads.ts';
import type { ProgramSettings, Task, TaskReply, ThreadData } from './trial-thread.ts';

export interface TrialPlayer {
  /** The number of trials that are played at the same time. */
  readonly size: number;
  /** Rejects with a usage failure if the command cannot be started. */
  play(trial: Trial): Promise<Failure | undefined>;
  shrink(failure: Failure): Promise<Failure>;
}

export interface Pool extends TrialPlayer {
  /** Resolves when every thread and every program has ended. The promises of unfinished tasks are never settled. */
  close(): Promise<void>;
}

export function createPool(program: ProgramSettings, size: number, retriesLate: boolean = false): Pool {
  const workerData: ThreadData = { program, retriesLate, closing: new Int32Array(new SharedArrayBuffer(4)) };
  const options = { workerData, resourceLimits: { maxYoungGenerationSizeMb: 12 } };
  const pool = createThreadPool<Task, TaskReply>(() => startWorker('trial-thread', import.meta.url, options), size);

  async function run(task: Task): Promise<Failure | undefined> {
    const reply = await pool.run(task);
    if ('cannotStart' in reply) throw new StartFailure({ reason: reply.cannotStart });
    return reply.failure;
  }

  return {
    size,
    play: (trial) => run({ play: trial }),
    shrink: async (failure) => (await run({ shrink: failure })) ?? failure,
    close() {
      Atomics.store(workerData.closing, 0, 1);
      // A thread must end its programs first, so it is not terminated.
      return pool.close((thread) => thread.postMessage('close'));
    },
  };
}
