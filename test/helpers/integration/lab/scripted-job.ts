/**
 * A job whose parts wait for each other, so that a test decides which part finishes first, and needs a second thread to
 * finish at all.
 */
import { isMainThread } from 'node:worker_threads';
import { usageFailure } from '../../../../services/common/cli/failure.ts';
import type { JobDefinition } from '../../../../services/lab/parallel/job.ts';

export interface Script {
  /** Part i waits until part `after` has started, or for ever if that part never starts. */
  readonly parts: readonly { readonly after?: number; readonly fails?: 'usage' | 'bug' }[];
  /** Shared memory: 1 for each part that has started. */
  readonly started: Int32Array;
}

export const job: JobDefinition<Script, string> = {
  url: import.meta.url,
  create: ({ parts, started }) => ({
    parts: parts.length,
    *run(part) {
      const { after = part, fails } = parts[part] ?? {};
      Atomics.store(started, part, 1);
      while (Atomics.wait(started, after, 0, 1) === 'timed-out') if (yield 0.5) return `${part} stopped`;
      if (fails !== undefined)
        throw fails === 'usage' ? usageFailure(`${part} is refused`) : new TypeError(`${part} is broken`);
      return `${part} on ${isMainThread ? 'main' : 'worker'}`;
    },
  }),
};
