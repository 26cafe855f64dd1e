/**
 * A track records the exchanges with another node, and the guaranteed bounds on the offset of its raw clock.
 *
 * A request left at T1 on our clock and arrived at T2 on the other, so the offset is at most T2 - T1. The reply left at
 * T3 and arrived at T4, so the offset is at least T3 - T4 (Cristian 1989, section 4). Two correct clocks diverge at up
 * to twice rho, so old bounds stay valid if they are widened with age, and the bounds of several exchanges can be
 * intersected (Marzullo 1984). Corrections do not affect raw clocks, and no statistics are involved. Error bounds are
 * based on these bounds, never on a fitted line.
 */
import { elapsed, type Ppm, type RawTime } from '../../../core/time.ts';
import type { FittedLine } from '../disciplines/descriptor.ts';
import type { Exchange } from './exchange.ts';
import { ageBounds, type OffsetBounds } from './offset-bounds.ts';
import { type SteadyOffsetBounds, steadyWindow } from './steady-rates.ts';

/** Bounds, with the time of the exchange that set each limit. */
interface DatedBounds extends OffsetBounds {
  readonly highSince: RawTime;
  readonly lowSince: RawTime;
}

export interface Track {
  /** The most recent exchanges that are consistent with each other, in order of completion. */
  readonly exchanges: readonly Exchange[];
  readonly bounds: DatedBounds;
  /** Whether the last exchange contradicted the earlier ones. */
  readonly contradicted: boolean;
  /**
   * The number of consistent exchanges still needed before an error bound is reported again. This wait follows a
   * contradiction, which shows that one of the clocks is faulty.
   */
  readonly probation: number;
  /**
   * The probation after the next contradiction. It doubles each time, so that a clock with intermittent faults waits
   * longer.
   */
  readonly nextProbation: number;
  /** The latest fitted line, and the rate that was expected before the first fit. */
  readonly line: FittedLine | undefined;
  readonly expected: Ppm;
  /**
   * The narrower bounds at the time of the latest fit. They assume that the rates of the raw clocks change only slowly.
   */
  readonly steady: SteadyOffsetBounds | undefined;
}

/** About a minute at four exchanges per second. Older exchanges are useless, because oscillator rates wander. */
export const maxExchanges = 256;
const initialProbation = 8;
/**
 * The bounds use no exchange that is older than the newest one by more than this. A jump or a lie that is smaller than
 * the message delays contradicts no exchange, so it goes unnoticed. The limits from before it are then wrong, and
 * without this rule they could stay in use for ever.
 */
export const boundMemory = steadyWindow;
const unbounded = (at: RawTime): DatedBounds => ({
  at,
  high: Number.POSITIVE_INFINITY,
  low: Number.NEGATIVE_INFINITY,
  highSince: at,
  lowSince: at,
});

/**
 * A track without exchanges. `expected` is the rate at which the other raw clock is expected to run faster than ours.
 */
export const emptyTrack = (at: RawTime, expected: Ppm): Track => ({
  exchanges: [],
  bounds: unbounded(at),
  contradicted: false,
  probation: 0,
  nextProbation: initialProbation,
  line: undefined,
  expected,
  steady: undefined,
});

/**
 * Adds an exchange. The track is reset if the exchange contradicts the current bounds, or if our raw clock has gone back.
 * The bounds alone do not show that if both clocks have jumped together.
 */
export function addExchange(track: Track, exchange: Exchange, rho: Ppm): Track {
  const { at } = exchange;
  const bounds = narrowBounds(track.bounds, exchange, rho);
  if (bounds.low <= bounds.high && at >= track.bounds.at) {
    const exchanges = track.exchanges.toSpliced(track.exchanges.length, 0, exchange);
    while (exchanges.length > maxExchanges) exchanges.shift();
    const nextProbation = exchanges.length === maxExchanges ? initialProbation : track.nextProbation;
    return {
      ...track,
      exchanges,
      bounds: withoutOldLimits(bounds, exchanges, rho),
      contradicted: false,
      probation: Math.max(0, track.probation - 1),
      nextProbation,
    };
  }
  const reset: Track = {
    ...emptyTrack(at, track.line?.rate ?? track.expected),
    contradicted: true,
    probation: track.nextProbation,
    nextProbation: Math.min(2 * track.nextProbation, maxExchanges),
  };
  // If an exchange contradicts itself, a clock jumped between its request and its reply. So that exchange is discarded
  // too.
  const alone = narrowBounds(unbounded(at), exchange, rho);
  return alone.low > alone.high ? reset : { ...reset, exchanges: [exchange], bounds: alone };
}

/** Intersects the bounds with those of a later exchange. */
function narrowBounds(bounds: DatedBounds, exchange: Exchange, rho: Ppm): DatedBounds {
  const { asked, at } = exchange;
  const high = ageBounds({ at: asked, high: exchange.high + 1, low: 0 }, at, rho).high;
  const low = exchange.low - 1;
  const before = ageBounds(bounds, at, rho);
  return {
    at,
    high: Math.min(high, before.high),
    low: Math.max(low, before.low),
    highSince: high <= before.high ? at : bounds.highSince,
    lowSince: low >= before.low ? at : bounds.lowSince,
  };
}

function withoutOldLimits(bounds: DatedBounds, exchanges: readonly Exchange[], rho: Ppm): DatedBounds {
  const isRecent = (time: RawTime): boolean => elapsed(time, bounds.at) <= boundMemory;
  if (isRecent(bounds.highSince) && isRecent(bounds.lowSince)) return bounds;
  return exchanges
    .filter(({ at }) => isRecent(at))
    .reduce((all, exchange) => narrowBounds(all, exchange, rho), unbounded(bounds.at));
}
