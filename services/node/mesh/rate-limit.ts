/**
 * Protects a node from a flood of frames (WebSocket messages). It limits the rate of frames from each peer, and the
 * number of frames that are handled in one event loop iteration.
 *
 * The arrival time is recorded before a frame waits here. So a flood makes clock readings less precise only for the
 * peer that sends the flood.
 */
import { elapsed, type TrueTime } from '../../../shared/core/time.ts';

export interface RateLimit {
  readonly perSecond: number;
  readonly burst: number;
}

export const frameLimit: RateLimit = { perSecond: 500, burst: 1_000 };
const maxPerIteration = 200;

/** A token bucket that limits the rate of one sender. */
export class TokenBucket {
  readonly #limit: RateLimit;
  #tokens: number;
  #refilledAt: TrueTime;

  constructor(now: TrueTime, limit: RateLimit = frameLimit) {
    this.#limit = limit;
    this.#tokens = limit.burst;
    this.#refilledAt = now;
  }

  /** Takes one token. Returns false if the bucket is empty. */
  tryTake(now: TrueTime): boolean {
    const { perSecond, burst } = this.#limit;
    this.#tokens = Math.min(burst, this.#tokens + (elapsed(this.#refilledAt, now) * perSecond) / 1e6);
    this.#refilledAt = now;
    if (this.#tokens < 1) return false;
    this.#tokens -= 1;
    return true;
  }
}

/**
 * Handles frames at once, up to a limit per event loop iteration. The remaining frames wait in order.
 *
 * The count runs on across iterations, so that a single frame schedules nothing. Its reset is scheduled at half the
 * limit. So a frame waits only if more than half the limit arrives in one iteration.
 */
export class Inbox {
  readonly #waiting: (() => void)[] = [];
  #handled = 0;

  enqueue(handle: () => void): void {
    if (this.#handled >= maxPerIteration) {
      this.#waiting.push(handle);
      return;
    }
    this.#handled += 1;
    if (this.#handled === maxPerIteration / 2) setImmediate(this.#drain);
    handle();
  }

  readonly #drain = (): void => {
    this.#handled = 0;
    for (const handle of this.#waiting.splice(0)) this.enqueue(handle);
  };
}
