/** Runs one check with real processes, and ends all of them however the check ends. */
import { createPool } from './pool.ts';
import { type CheckObserver, type CheckPlan, checkStages, type StageResult } from './stages.ts';
import type { ProgramSettings } from './trial-thread.ts';

interface RunOptions extends CheckObserver {
  readonly jobs: number;
  readonly signal: AbortSignal;
}

/** Resolves to `undefined` if `signal` aborts the check. */
export async function runCheck(plan: CheckPlan, program: ProgramSettings, options: RunOptions): Promise<readonly StageResult[] | undefined> {
  const { jobs, signal } = options;
  if (signal.aborted) return undefined;
  const pool = createPool(program, jobs);
  const aborted = Promise.withResolvers<undefined>();
  const abort = (): void => aborted.resolve(undefined);
  signal.addEventListener('abort', abort);
  try {
    return await Promise.race([checkStages(plan, pool, options), aborted.promise]);
  } finally {
    signal.removeEventListener('abort', abort);
    await pool.close();
  }
}
