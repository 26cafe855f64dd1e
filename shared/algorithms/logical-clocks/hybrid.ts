/**
 * Hybrid logical clocks (Kulkarni, Demirbas, Madappa, Avva and Leone 2014, "Logical Physical Clocks", figure 5).
 *
 * `l` is the largest physical time in an event's causal past, including its own, and `c` orders the events with the
 * same `l`. As with Lamport time, if one event happened before another, its timestamp is smaller. In addition, `l`
 * stays close to physical time: it is never behind the node's own clock, and is ahead by at most the largest difference
 * between two clocks.
 */
import { type ClockTime, elapsed, seconds } from '../../core/time.ts';

export interface HybridTime {
  readonly l: ClockTime;
  readonly c: number;
}

/**
 * A received timestamp that is further ahead than this is ignored, and the receipt counts as a local event. Clocks in
 * Lockstep start at most two hours apart, so such a timestamp cannot be valid. If a node adopted it, `l` would stay at
 * that value until the physical clock caught up, and the value would spread to all peers.
 */
export const maxHybridLead = seconds(24 * 3_600);

/** The timestamp before the first event of a node that starts at physical time `physical`. */
export const origin = (physical: ClockTime): HybridTime => ({ l: physical, c: 0 });

/** The timestamp of a local or send event. `own` is the node's previous timestamp. */
export const tick = (own: HybridTime, physical: ClockTime): HybridTime =>
  physical > own.l ? { l: physical, c: 0 } : { l: own.l, c: own.c + 1 };

/** The timestamp of a receive event, for a message with the timestamp `received`. */
export function receive(own: HybridTime, received: HybridTime, physical: ClockTime): HybridTime {
  if (elapsed(physical, received.l) > maxHybridLead) return tick(own, physical);
  const l = Math.max(own.l, received.l, physical) as ClockTime;
  if (l === own.l && l === received.l) return { l, c: Math.max(own.c, received.c) + 1 };
  if (l === own.l) return { l, c: own.c + 1 };
  return { l, c: l === received.l ? received.c + 1 : 0 };
}

/** Negative if `a` is earlier than `b`. */
export const compare = (a: HybridTime, b: HybridTime): number => a.l - b.l || a.c - b.c;
