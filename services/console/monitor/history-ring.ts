/**
 * The newest part of what all nodes have done, in the order in which the console heard of it.
 *
 * A lab that is left running overnight must not fill the memory of its control room, so events are kept as text within a budget
 * of bytes, and become objects again for the page that a reader asks for. Each event gets a number of the console's own, so that a
 * reader who names the last one it has seen misses none and gets none twice.
 */
import { KeptLines, type Page } from '../../../shared/kept-lines.ts';
import type { ConsoleEvent } from '../protocol/live-frames.ts';

export interface HistoryPage {
  readonly events: readonly ConsoleEvent[];
  /** What to ask for next: the number of the last event of this page, or the one asked for where there is none after it. */
  readonly next: number;
}

/** The container's heap is 128 MiB, of which the program itself takes about 30. */
const defaultBudget = 16 * 1024 * 1024;
/** A page ends before this many characters, so that no reader is sent more at once than its connection may hold. */
const largestPage = 512 * 1024;

/** What a control room keeps its history in. */
export interface Kept {
  readonly newest: number;
  append(event: ConsoleEvent): void;
  after(seq: number, limit: number): HistoryPage;
  between(from: number, to: number, seq: number, limit: number): HistoryPage;
}

export class HistoryRing implements Kept {
  readonly #lines: KeptLines;

  /** `budget` in bytes. */
  constructor(budget = defaultBudget) {
    this.#lines = new KeptLines(budget);
  }

  get newest(): number {
    return this.#lines.last;
  }

  append(event: ConsoleEvent): void {
    this.#lines.push(JSON.stringify({ ...event, seq: this.newest + 1 }));
  }

  /** The first events after number `seq` that are still kept: at most `limit`, fewer where they are large, but at least one. */
  after(seq: number, limit: number): HistoryPage {
    return pageOf(this.#lines.after(seq, largestPage, limit));
  }

  /**
   * The same of those that happened from `from` until `to`, in microseconds of true time. Nodes tell at different times, so that
   * all that is kept after `seq` is looked at.
   */
  between(from: number, to: number, seq: number, limit: number): HistoryPage {
    return pageOf(this.#lines.after(seq, largestPage, limit, (line) => happened(line) >= from && happened(line) <= to));
  }
}

const pageOf = ({ lines, last }: Page): HistoryPage => ({ events: lines.map((line) => JSON.parse(line) as ConsoleEvent), next: last });

/** When an event happened, without reading all of it. */
function happened(line: string): number {
  const at = line.indexOf(instant) + instant.length;
  return Number.parseInt(line.slice(at, at + 17), 10);
}
const instant = '"trueUs":';
