/**
 * Plays trials on several threads. A trial is one simulated run of the user's program with one seed. Each thread has
 * its own child processes.
 */

import type { Worker } from 'node:worker_threads';
import type { Failure, Trial } from '../../../shared/teaching/assignments/types.ts';
import { StartFailure } from '../../common/cli/failure.ts';
import { createThreadPool, isRefusedThread } from '../../common/threads/pool.ts';
import { startWorker } from '../../common/threads/threads.ts';
import type { ProgramSettings, Task, TaskReply, ThreadSettings } from './trial-thread.ts';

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

const startThread = (): Worker =>
  startWorker('trial-thread', import.meta.url, { resourceLimits: { maxYoungGenerationSizeMb: 12 } });

/** Threads that wait for a pool. They run no program yet, and do not keep the process alive. */
const earlyThreads = new Set<Worker>();
/** More would slow the main thread down, and a short check may not need them. */
const maxEarlyThreads = 2;

/** A thread needs almost as long to load the simulator as the main thread, so let both do that at the same time. */
export function startThreadsEarly(jobs: number): void {
  try {
    while (earlyThreads.size < Math.min(jobs, maxEarlyThreads)) {
      const thread = startThread().once('error', () => earlyThreads.delete(thread));
      thread.unref();
      earlyThreads.add(thread);
    }
  } catch (error) {
    if (!isRefusedThread(error)) throw error;
  }
}

function takeThread(settings: ThreadSettings): Worker {
  const [thread = startThread()] = earlyThreads;
  earlyThreads.delete(thread);
  thread.ref();
  thread.postMessage(settings);
  return thread;
}

export function createPool(program: ProgramSettings, size: number, retriesLate: boolean = false): Pool {
  const settings: ThreadSettings = { program, retriesLate, closing: new Int32Array(new SharedArrayBuffer(4)) };
  const pool = createThreadPool<Task, TaskReply>(() => takeThread(settings), size);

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
      Atomics.store(settings.closing, 0, 1);
      // A thread must end its programs first, so it is not terminated.
      return pool.close((thread) => thread.postMessage('close'));
    },
  };
}
