/**
 * Slows a node down before it reaches the rate limit of its peers (`services/node/mesh/rate-limit.ts`).
 *
 * A timer without a delay runs at once. So a lock without think time, hold time and link delay would run as fast as the
 * processor allows, and peers would close their connections. Each repetition of such a workload passes through one of
 * these timers, so the pacer postpones the timers and never holds a frame. It also limits the timers themselves,
 * because a node can enter the critical section again and again without sending anything.
 */
import type { NodeId } from '../../../shared/core/protocol.ts';
import { milliseconds, type TrueTime } from '../../../shared/core/time.ts';
import { frameLimit, type RateLimit } from './rate-limit.ts';

/**
 * The margin is for frames that are not counted here, such as pings, and for frames that arrive closer together than
 * they left.
 */
const sendLimit: RateLimit = { perSecond: 0.9 * frameLimit.perSecond, burst: frameLimit.burst / 2 };
const timerLimit: RateLimit = { perSecond: 1_000, burst: 1_000 };
/** A flood that does not depend on timers must not postpone them for long. */
const maxPostponement = milliseconds(20);

export class Pacer {
  /** For each peer and for the timers: the instant at which a whole burst is allowed again. */
  readonly #refilledAt = new Map<NodeId | 'timers', number>();
  /** The instant from which all limits hold again. */
  #resumeAt = Number.NEGATIVE_INFINITY;

  /** Counts a frame that was sent to a peer. */
  countFrame(to: NodeId, now: TrueTime): void {
    this.#count(to, sendLimit, now);
  }

  /**
   * Returns the instant at which to run a timer that is set for `at`. Only a timer that is already due can be
   * postponed.
   */
  scheduleTimer(at: TrueTime, now: TrueTime): TrueTime {
    if (at > now) return at;
    this.#count('timers', timerLimit, now);
    return Math.max(at, this.#resumeAt) as TrueTime;
  }

  #count(key: NodeId | 'timers', { perSecond, burst }: RateLimit, now: TrueTime): void {
    const intervalUs = Math.ceil(1e6 / perSecond);
    const burstUs = burst * intervalUs;
    const refilledAt = Math.min(
      Math.max(this.#refilledAt.get(key) ?? now, now) + intervalUs,
      now + burstUs + maxPostponement,
    );
    this.#refilledAt.set(key, refilledAt);
    this.#resumeAt = Math.max(this.#resumeAt, refilledAt - burstUs);
  }
}
