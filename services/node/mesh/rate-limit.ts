/** Protects a node from a flood: it limits the rate of frames (WebSocket messages) from each peer. */
import { elapsed, type TrueTime } from '../../../shared/core/time.ts';

export interface RateLimit {
  readonly perSecond: number;
  readonly burst: number;
}

export const frameLimit: RateLimit = { perSecond: 500, burst: 1_000 };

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
