/**
 * What happened here, kept for watchers: the last events of this start of the node, as the lines they travel in.
 *
 * Each event is made into text once, however many watch.
 */
import type { HistoryEvent } from '../../../shared/history.ts';
import { KeptLines, type Page } from '../../../shared/kept-lines.ts';

/** Ten minutes of an everyday cluster, and more than a control room asks for that comes late. */
const budget = 4 * 1024 * 1024;

export class History {
  readonly #lines = new KeptLines(budget);
  #heard: () => void = () => undefined;

  /** The number of the newest event; 0 before the first. */
  get last(): number {
    return this.#lines.last;
  }

  /** Tells that there is something new. */
  onEvent(heard: () => void): void {
    this.#heard = heard;
  }

  record(event: HistoryEvent): void {
    this.#lines.push(JSON.stringify(event));
    this.#heard();
  }

  /** Events after `since`, as many as fit into so many characters but at least one, and the number of the last of them. */
  after(since: number, most: number): Page {
    return this.#lines.after(since, most);
  }

  /** After which event those that are left fit into so many characters. */
  before(characters: number): number {
    return this.#lines.before(characters);
  }
}
