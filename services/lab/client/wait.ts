/** Waits for a condition instead of a fixed time, so that a slow machine works too, up to a timeout. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Failure } from '../../common/cli/failure.ts';

/** Polls until the result is neither `undefined` nor `false`. `failureMessage` describes what did not happen. */
export async function waitForResult<T>(
  timeoutMs: number,
  failureMessage: string,
  poll: () => Promise<T | false | undefined>,
  intervalMs = 100,
): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const answer = await poll();
    if (answer !== undefined && answer !== false) return answer;
    if (performance.now() > deadline) throw new Failure(`${failureMessage} within ${timeoutMs / 1_000} s`);
    await sleep(intervalMs);
  }
}
