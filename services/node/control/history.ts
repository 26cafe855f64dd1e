/**
 * Retains the most recent events of this incarnation for the consoles that watch the node.
 *
 * Each event is serialised once, regardless of the number of consoles.
 */

import { LineBuffer, type LinePage } from '../../../shared/core/text/line-buffer.ts';
import { HistorySummary } from '../../../shared/histories/replay/history-summary.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';

/** About ten minutes of a typical cluster's events, which is more than a console requests when it connects late. */
const maxRetainedCharacters = 4 * 1024 * 1024;

export class History {
  readonly #lines = new LineBuffer(maxRetainedCharacters);
  readonly #summary = new HistorySummary();
  #segment: HistoryEvent | undefined;
  readonly #listeners: ((event: HistoryEvent) => void)[] = [];

  /** The number of the newest event; 0 before the first. */
  get last(): number {
    return this.#lines.last;
  }

  /** Adds a listener that is called after each new event. */
  onEvent(listener: (event: HistoryEvent) => void): void {
    this.#listeners.push(listener);
  }

  record(event: HistoryEvent): void {
    this.#lines.push(JSON.stringify(event));
    this.#summary.observe(event);
    if (event.kind === 'clock.line') this.#segment = event;
    for (const listener of this.#listeners) listener(event);
  }

  /**
   * Returns the events after `since` that fit into `maxCharacters` (at least one event), and the number of the last
   * one.
   */
  after(since: number, maxCharacters: number): LinePage {
    return this.#lines.after(since, maxCharacters);
  }

  /** Summarises the whole incarnation, also the events that are no longer retained, and adds its last clock segment. */
  summarise(nowUs: number): readonly HistoryEvent[] {
    return this.#summary.eventsAt(nowUs).concat(this.#segment ?? []);
  }

  /** Returns the event number after which all remaining events fit into `characters`. */
  before(characters: number): number {
    return this.#lines.before(characters);
  }
}
