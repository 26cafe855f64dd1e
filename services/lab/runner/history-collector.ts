/** Fetches a console's events during a run. The console retains only the newest events, so a long run cannot wait until its end. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type HistoryEvent, isNote } from '../../../shared/history.ts';
import { type ConsoleEndpoint, ConsoleTimeout, fetchHistory } from '../client/console-client.ts';

const pollIntervalMs = 2_000;
const maxAttempts = 3;

export interface HistoryCollector {
  /** Fetches the remaining events. A request that times out on a busy machine is repeated, up to `maxAttempts` requests in all. */
  finish(): Promise<void>;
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
    while (await sleep(intervalMs, true, { signal: stopped.signal }).catch(() => false)) await fetchNewEvents().catch(() => undefined);
  }

  const polling = poll();
  return {
    async finish() {
      stopped.abort();
      await polling;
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
