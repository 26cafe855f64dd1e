/**
 * The newest events of all nodes, in the order in which the console received them.
 *
 * A cluster that runs overnight must not fill the console's memory. So events are stored as text within a byte budget,
 * and are parsed only when a reader requests them. The console numbers the events itself. A reader that passes the last
 * number it has seen gets every later event exactly once.
 */

import { LineBuffer, type LinePage } from '../core/text/line-buffer.ts';
import type { ConsoleEvent, HistoryResponse } from './frames/live-frames.ts';

export type HistoryPage = Pick<HistoryResponse, 'events' | 'next'>;

/** In bytes. The container's heap is 128 MiB, of which the program itself takes about 30 MiB. */
const defaultBudget = 16 * 1024 * 1024;
/** The maximum size of a page in characters, so that one response fits into a connection's send buffer. */
const maxPageChars = 512 * 1024;

/** The storage for a monitor's history. */
export interface HistoryStore {
  readonly newest: number;
  append(event: ConsoleEvent): void;
  after(seq: number, limit: number): HistoryPage;
  between(from: number, to: number, seq: number, limit: number): HistoryPage;
}

export class HistoryRing implements HistoryStore {
  readonly #lines: LineBuffer;

  /** `budget` is in bytes. */
  constructor(budget = defaultBudget) {
    this.#lines = new LineBuffer(budget);
  }

  get newest(): number {
    return this.#lines.last;
  }

  append(event: ConsoleEvent): void {
    this.#lines.push(JSON.stringify({ ...event, seq: this.newest + 1 }));
  }

  /**
   * Returns the first retained events after number `seq`. A page has at most `limit` events, and fewer if they are
   * large. It is empty only if there is no later event.
   */
  after(seq: number, limit: number): HistoryPage {
    return pageOf(this.#lines.after(seq, maxPageChars, limit));
  }

  /**
   * Like `after`, but only for events between `from` and `to`, in microseconds of true time. The events are not stored
   * in time order, so all events after `seq` are scanned.
   */
  between(from: number, to: number, seq: number, limit: number): HistoryPage {
    return pageOf(
      this.#lines.after(seq, maxPageChars, limit, (line) => trueTimeOf(line) >= from && trueTimeOf(line) <= to),
    );
  }
}

const pageOf = ({ lines, last }: LinePage): HistoryPage => ({
  events: lines.map((line) => JSON.parse(line) as ConsoleEvent),
  next: last,
});

/** Reads an event's true time without parsing the whole line. */
function trueTimeOf(line: string): number {
  const at = line.indexOf(trueTimeKey) + trueTimeKey.length;
  return Number.parseInt(line.slice(at, at + 17), 10);
}
const trueTimeKey = '"trueUs":';
