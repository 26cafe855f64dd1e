/** Fetches a console's events during a run. The console retains only the newest events, so a long run cannot wait until its end. */
import { setTimeout as sleep } from 'node:timers/promises';
import { isNote } from '../../../shared/history.ts';
import { type ConsoleEndpoint, fetchHistory } from '../client/console-client.ts';
import type { EventSorter } from './event-sorter.ts';

const pollIntervalMs = 2_000;

export interface HistoryCollector {
  /** Fetches the remaining events. */
  finish(): Promise<void>;
  stop(): void;
}

/** Adds every event except the console's notes to `sorter`. */
export function collectHistory(endpoint: ConsoleEndpoint, sorter: EventSorter, intervalMs: number = pollIntervalMs): HistoryCollector {
  const stopped = new AbortController();
  let lastSeq = 0;

  async function fetchNewEvents(): Promise<void> {
    for (const event of await fetchHistory(endpoint, lastSeq)) {
      if (!isNote(event.kind)) sorter.add(event, JSON.stringify(event));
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
      await fetchNewEvents();
    },
    stop: () => stopped.abort(),
  };
}
