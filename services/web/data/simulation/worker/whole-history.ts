/**
 * Holds every event of a finite run as an object. The live console may run for weeks, so it instead holds events as
 * text, within a memory limit.
 */

import type { ConsoleEvent } from '../../../../../shared/monitor/frames/live-frames.ts';
import type { HistoryPage, HistoryStore } from '../../../../../shared/monitor/history-ring.ts';

export class WholeHistory implements HistoryStore {
  readonly #events: ConsoleEvent[] = [];

  get newest(): number {
    return this.#events.length;
  }

  append(event: ConsoleEvent): void {
    this.#events.push({ ...event, seq: this.newest + 1 });
  }

  after(seq: number, limit: number): HistoryPage {
    const events = this.#events.slice(seq, seq + limit);
    return { events, next: seq + events.length };
  }

  between(from: number, to: number, seq: number, limit: number): HistoryPage {
    const events = this.#events
      .filter((event) => event.seq > seq && event.trueUs >= from && event.trueUs <= to)
      .slice(0, limit);
    return { events, next: events.at(-1)?.seq ?? seq };
  }
}
