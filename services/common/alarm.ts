/**
 * Runs callbacks at instants of true time, in time order. A callback never runs early, and is only as late as the event
 * loop makes it.
 *
 * Node's timers are not enough: they count whole milliseconds, wait at least one, can fire slightly early, and cannot
 * wait longer than 24 days.
 */

import type { TrueTime } from '../../shared/core/time.ts';
import { TaskQueue } from '../../shared/runtime/driver/task-queue.ts';
import { trueNow } from './clock.ts';
import { timerTickUs } from './platform.ts';

const maxTimeoutMs = 2 ** 31 - 1;

export class Alarms {
  readonly #queue = new TaskQueue();
  #timer: NodeJS.Timeout | undefined;
  /** The instant for which the timer is set. */
  #armedFor = Number.POSITIVE_INFINITY;
  /** Runs the callbacks that are already due. The timer stays set meanwhile. */
  #immediate: NodeJS.Immediate | undefined;
  #isFiring = false;
  #stopped = false;
  readonly #afterReading: (() => void) | undefined;

  /** `afterReading` runs before the callbacks that have waited for the event loop to read the sockets. */
  constructor(afterReading?: () => void) {
    this.#afterReading = afterReading;
  }

  /** True if a callback is due but has not run yet. */
  get isLate(): boolean {
    return (this.#queue.next ?? Number.POSITIVE_INFINITY) <= trueNow();
  }

  get isStopped(): boolean {
    return this.#stopped;
  }

  at(due: TrueTime, run: () => void): void {
    this.#queue.at(due, run);
    if (!this.#isFiring && due < this.#armedFor) this.#arm();
  }

  /**
   * Like `at`, but on time even if the system's timers fire only every `tickUs`. The event loop then stays awake for the
   * last tick before `due`, which costs processor time.
   */
  exactlyAt(due: TrueTime, run: () => void, tickUs: number = timerTickUs): void {
    this.at(due, run);
    const stayAwake = (): void => {
      if (trueNow() < due) this.at(trueNow(), stayAwake);
    };
    if (tickUs > 0) this.at((due - tickUs - 1_000) as TrueTime, stayAwake);
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
    clearImmediate(this.#immediate);
  }

  #arm(): void {
    const { next } = this.#queue;
    if (next === undefined || this.#stopped || this.#immediate !== undefined) return;
    const remainingUs = next - trueNow();
    if (remainingUs <= 0) {
      this.#immediate = setImmediate(this.#onImmediate);
    } else if (next < this.#armedFor) {
      clearTimeout(this.#timer);
      this.#armedFor = next;
      this.#timer = setTimeout(this.#onTimer, Math.min(Math.ceil(remainingUs / 1_000), maxTimeoutMs));
    }
  }

  readonly #onImmediate = (): void => {
    this.#afterReading?.();
    this.#immediate = undefined;
    this.#fire();
  };

  readonly #onTimer = (): void => {
    this.#timer = undefined;
    this.#armedFor = Number.POSITIVE_INFINITY;
    this.#fire();
  };

  /**
   * Runs the callbacks that are due. A callback that becomes due during this call waits until the event loop has read
   * the sockets.
   */
  #fire(): void {
    const now = trueNow();
    this.#isFiring = true;
    try {
      while (!this.#stopped && (this.#queue.next ?? Number.POSITIVE_INFINITY) <= now) this.#queue.take()?.run();
    } finally {
      this.#isFiring = false;
    }
    this.#arm();
  }
}
