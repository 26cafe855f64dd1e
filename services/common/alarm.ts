/**
 * Runs callbacks at instants of true time, in time order. A callback never runs early, and is only as late as the event loop makes it.
 *
 * Node's timers are not enough: they count whole milliseconds, can fire slightly early, and cannot wait longer than 24 days.
 */
import { TaskQueue } from '../../shared/host/task-queue.ts';
import type { TrueTime } from '../../shared/time.ts';
import { trueNow } from './clock.ts';

const maxTimeoutMs = 2 ** 31 - 1;

export class Alarms {
  readonly #queue = new TaskQueue();
  #timer: NodeJS.Timeout | undefined;
  /** The instant for which the timer is set. */
  #armedFor = Number.POSITIVE_INFINITY;
  #stopped = false;

  /** True if a callback is due but has not run yet. */
  get isLate(): boolean {
    return (this.#queue.next ?? Number.POSITIVE_INFINITY) <= trueNow();
  }

  at(due: TrueTime, run: () => void): void {
    this.#queue.at(due, run);
    if (due < this.#armedFor) this.#arm();
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
  }

  #arm(): void {
    clearTimeout(this.#timer);
    const { next } = this.#queue;
    this.#armedFor = next ?? Number.POSITIVE_INFINITY;
    if (next === undefined || this.#stopped) return;
    const remaining = Math.ceil((next - trueNow()) / 1_000);
    this.#timer = setTimeout(() => this.#fire(), Math.min(Math.max(remaining, 0), maxTimeoutMs));
  }

  /**
   * Runs the callbacks that are due. A callback that becomes due during this call waits for the next timer, so that the event loop can read the
   * sockets.
   */
  #fire(): void {
    const now = trueNow();
    while (!this.#stopped && (this.#queue.next ?? Number.POSITIVE_INFINITY) <= now) this.#queue.take()?.run();
    this.#arm();
  }
}
