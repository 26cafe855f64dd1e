/**
 * Fetches a console's events during a run. The console retains only the newest events, so a long run cannot wait until
 * its end.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { TrueTime } from '../../../shared/core/time.ts';
import { type HistoryEvent, isNote } from '../../../shared/runtime/history.ts';
import { type ConsoleEndpoint, ConsoleTimeout, fetchHistory, fetchRunInfo } from '../client/console-client.ts';
import { waitForResult } from '../client/wait.ts';

const pollIntervalMs = 2_000;
const maxAttempts = 3;
/** Longer than the console waits for a paused node. */
const completeWithinMs = 3_000;

export interface HistoryCollector {
  /**
   * Fetches the remaining events. Nodes hold some events back until their next tick, so it first waits until the
   * console has all events up to `untilUs`. A request that times out on a busy machine is repeated, up to `maxAttempts`
   * requests in all.
   */
  finish(untilUs?: TrueTime): Promise<void>;
  stop(): void;
}

/** Passes every event except the console's notes to `observe`, in the order in which the console received them. */
export function collectHistory(
  endpoint: ConsoleEndpoint,
  observe: (event: HistoryEvent) => void,
  intervalMs: number = pollIntervalMs,
): HistoryCollector {
  const stopped = new AbortController();
  let lastSeq = 0;

  async function fetchNewEvents(): Promise<void> {
    for (const event of await fetchHistory(endpoint, lastSeq)) {
      if (!isNote(event.kind)) observe(event);
      lastSeq = event.seq;
    }
  }

  async function poll(): Promise<void> {
    // After a failed request, the next one fetches the same events. `finish` reports an error that persists.
    while (await sleep(intervalMs, true, { signal: stopped.signal }).catch(() => false))
      await fetchNewEvents().catch(() => undefined);
  }

  async function waitUntilComplete(untilUs: TrueTime): Promise<void> {
    const isComplete = async (): Promise<boolean> =>
      ((await fetchRunInfo(endpoint)).completeUntilUs ?? untilUs) >= untilUs;
    // The history never becomes complete if every node is down. The next request reports a console that does not
    // answer.
    await waitForResult(completeWithinMs, 'the history was not complete', isComplete).catch(() => undefined);
  }

  const polling = poll();
  return {
    async finish(untilUs) {
      stopped.abort();
      await polling;
      if (untilUs !== undefined) await waitUntilComplete(untilUs);
      for (let attempt = 1; ; attempt++) {
        try {
          return await fetchNewEvents();
        } catch (error) {
          if (!(error instanceof ConsoleTimeout) || attempt === maxAttempts) throw error;
        }
      }
    },
    stop: () => stopped.abort(),
  };
}
