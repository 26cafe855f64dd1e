/** Exponential backoff with jitter, so that clients that lost the same server do not reconnect at the same time. */

interface BackoffLimits {
  readonly minMs: number;
  readonly maxMs: number;
}

/**
 * Limits for the nodes, the console and the command line. The maximum is low, so that peers reconnect to a restarted
 * node before that node's failure detector suspects them.
 */
export const clusterBackoff: BackoffLimits = { minMs: 100, maxMs: 500 };

/** Limits for the web UI. The maximum is high because two hundred browsers may reconnect to one console. */
export const browserBackoff: BackoffLimits = { minMs: 100, maxMs: 5_000 };

/** A larger shift overflows a 32-bit integer. */
const maxDoublings = 30;

/**
 * Returns the delay before the next attempt, uniform between `minMs` and a cap. The cap doubles with each consecutive
 * failure, up to `maxMs`. `random` returns a number in [0, 1) and is called once.
 */
export function backoffMs(failures: number, random: () => number, { minMs, maxMs }: BackoffLimits): number {
  const cap = Math.min(maxMs, minMs * (1 << Math.min(failures, maxDoublings)));
  return minMs + random() * (cap - minMs);
}
