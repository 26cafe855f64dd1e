/**
 * Handles the failure of writes that promise nothing to another node. The node warns once, goes on, and tries again
 * until its newest state is on disk.
 */
import type { Logger } from '../common/log.ts';
import { type RestoredState, StateError } from './state.ts';

const retryAfterMs = 1_000;

export class BackgroundWrites {
  readonly #state: RestoredState;
  readonly #log: Logger;
  #isFailing = false;
  #isFinished = false;

  constructor(state: RestoredState, log: Logger) {
    this.#state = state;
    this.#log = log;
  }

  /** `subject` names what the write saves, for the warning. */
  watch(subject: string, write: Promise<void>): void {
    write.catch((error) => this.#handleFailure(subject, error));
  }

  /** Makes a last attempt, and waits for it. */
  finish(subject: string): void {
    this.#isFinished = true;
    try {
      this.#state.finishWrites();
    } catch (error) {
      this.#handleFailure(subject, error);
    }
  }

  #handleFailure(subject: string, error: unknown): void {
    if (!(error instanceof StateError)) throw error;
    if (this.#isFailing) return;
    this.#isFailing = true;
    this.#log.warn(`could not save ${subject}: ${error.message}`);
    this.#retryLater();
  }

  #retryLater(): void {
    setTimeout(() => this.#retry(), retryAfterMs).unref();
  }

  async #retry(): Promise<void> {
    if (this.#isFinished) return;
    try {
      await this.#state.retryWrite();
    } catch {
      return this.#retryLater();
    }
    this.#isFailing = false;
    this.#log.info('can save its state again');
  }
}
