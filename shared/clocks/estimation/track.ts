/**
 * What exchanges with another node say of its raw clock, as seen from ours: an interval that surely contains it.
 *
 * A request that departed when our clock showed T1 had arrived when the other one showed T2, so that is at most T2 - T1 ahead of ours; a
 * reply that departed at T3 had arrived at T4, so it is at least T3 - T4 ahead (Cristian 1989, section 4). Two sound clocks part by at most
 * twice rho. So what was said once stays true if it is widened as it ages, and whatever several exchanges say is true together (Marzullo
 * 1984). Corrections move neither clock, since both are raw, and no statistics enters: what is claimed rests on this, however well a line
 * through the same exchanges may fit.
 */
import type { Ppm, RawTime } from '../../time.ts';
import type { Line } from '../disciplines/descriptor.ts';
import type { Exchange } from './exchange.ts';
import type { Steady } from './steady-rates.ts';
import { aged, type Sure } from './sure.ts';

export interface Track {
  /** The newest that do not contradict each other, in the order in which they ended. */
  readonly exchanges: readonly Exchange[];
  readonly sure: Sure;
  /** Whether the last one contradicted those before it. */
  readonly contradicted: boolean;
  /** How many exchanges must still agree before anything may be claimed: after a contradiction some clock is not to be trusted. */
  readonly doubts: number;
  /** How many it will be after the next contradiction: a clock that comes and goes is trusted later each time. */
  readonly wary: number;
  /** The line that was last laid through the exchanges, and the rate that was to be expected before there was one. */
  readonly line: Line | undefined;
  readonly expected: Ppm;
  /** What the exchanges came to then, if crystals are steady. */
  readonly steady: Steady | undefined;
}

/** A minute of four exchanges a second: crystals wander too much for older ones to tell anything. */
export const maxExchanges = 256;
const untilTrusted = 8;
const nothingSure = (at: RawTime): Sure => ({ at, high: Number.POSITIVE_INFINITY, low: Number.NEGATIVE_INFINITY });

/** Nothing is known of the other clock yet but how fast it may be expected to gain on ours. */
export const begun = (at: RawTime, expected: Ppm): Track => ({
  exchanges: [],
  sure: nothingSure(at),
  contradicted: false,
  doubts: 0,
  wary: untilTrusted,
  line: undefined,
  expected,
  steady: undefined,
});

/** Takes an exchange. One that contradicts what was sure leaves nothing of it. */
export function heard(track: Track, exchange: Exchange, rho: Ppm): Track {
  const { asked, at } = exchange;
  const high = aged({ at: asked, high: exchange.high + 1, low: 0 }, at, rho).high;
  const low = exchange.low - 1;
  const before = aged(track.sure, at, rho);
  const sure = { at, high: Math.min(high, before.high), low: Math.max(low, before.low) };
  if (sure.low <= sure.high) {
    const exchanges = [...track.exchanges, exchange].slice(-maxExchanges);
    const wary = exchanges.length === maxExchanges ? untilTrusted : track.wary;
    return { ...track, exchanges, sure, contradicted: false, doubts: Math.max(0, track.doubts - 1), wary };
  }
  const anew = {
    ...begun(at, track.line?.rate ?? track.expected),
    contradicted: true,
    doubts: track.wary,
    wary: Math.min(2 * track.wary, maxExchanges),
  };
  // One that contradicts itself was taken of a clock that jumped meanwhile, and says nothing at all.
  return low > high ? anew : { ...anew, exchanges: [exchange], sure: { at, high, low } };
}
