/**
 * Sorts more events than fit into memory: an external merge sort. It is stable, and orders events as `inTimeOrder`
 * does.
 */
import TinyQueue from 'tinyqueue';
import { compareEvents, type EventPosition } from '../../../shared/histories/file/history.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { Spool } from '../../common/user-files/spool.ts';

const defaultBatchCharacters = 4 * 1024 * 1024;

export class EventSorter {
  readonly #parse: (line: string) => HistoryEvent;
  readonly #batchCharacters: number;
  readonly #spool = new Spool();
  /** Where each sorted batch ends in the spool. */
  readonly #batchEnds: number[] = [];
  #batch: (EventPosition & { readonly line: string })[] = [];
  #characters = 0;

  /** Events are stored as lines of text, and `parse` restores them. */
  constructor(parse: (line: string) => HistoryEvent, batchCharacters: number = defaultBatchCharacters) {
    this.#parse = parse;
    this.#batchCharacters = batchCharacters;
  }

  add({ trueUs, seq }: EventPosition, line: string): void {
    this.#batch.push({ trueUs, seq, line });
    this.#characters += line.length;
    if (this.#characters >= this.#batchCharacters) this.#storeBatch();
  }

  /** Can be called more than once. */
  *sorted(): Generator<HistoryEvent> {
    this.#storeBatch();
    const batches = this.#batchEnds.map((end, i) => this.#spool.lines(this.#batchEnds[i - 1], end)[Symbol.iterator]());
    const heads = new TinyQueue<{ readonly event: HistoryEvent; readonly batch: number }>(
      [],
      (a, b) => compareEvents(a.event, b.event) || a.batch - b.batch,
    );
    const advance = (batch: number): void => {
      const next = batches[batch]?.next();
      if (next?.done === false) heads.push({ event: this.#parse(next.value), batch });
    };
    for (const batch of batches.keys()) advance(batch);
    for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
      yield head.event;
      advance(head.batch);
    }
  }

  close(): void {
    this.#spool.close();
  }

  #storeBatch(): void {
    if (this.#batch.length === 0) return;
    for (const { line } of this.#batch.sort(compareEvents)) this.#spool.write(`${line}\n`);
    this.#batchEnds.push(this.#spool.size);
    this.#batch = [];
    this.#characters = 0;
  }
}
