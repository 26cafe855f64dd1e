/**
 * Where another node's target clock is against ours, by what it told of it and what is sure of its raw clock.
 *
 * A target clock is the raw one plus a correction that grows steadily. Both are told, so that only the difference of the raw clocks is to be
 * found out, and no correction that either side makes disturbs that.
 */
import { type ClockTime, type Duration, elapsed, later, type Ppm, ppm, type RawTime } from '../../time.ts';
import type { SteadyBound } from '../sync-state.ts';
import type { Exchange } from './exchange.ts';
import { ratesOf, type Steady, steadilyAged } from './steady-rates.ts';
import { parting, type Sure } from './sure.ts';

/** When the other raw clock showed `asOf`, its target clock was `corrected` ahead of it, and gains on it by `frequency`. */
export interface Told {
  readonly corrected: Duration;
  readonly frequency: Ppm;
  readonly asOf: RawTime;
}

/** What a node says of its clocks when it is asked: `origin` is when the request departed, on the raw clock of the node that asked. */
export interface Answer {
  readonly origin: RawTime;
  readonly arrived: RawTime;
  /** Its target clock when the request had arrived, and the target minus the raw one. */
  readonly clock: ClockTime;
  readonly corrected: Duration;
  readonly frequency: Ppm;
}

/** What its raw clock showed as the request arrived, by the clock that it tells. */
const rawOf = ({ clock, corrected }: Answer): RawTime => (clock - corrected) as number as RawTime;

export const toldBy = (answer: Answer): Told => ({ corrected: answer.corrected, frequency: answer.frequency, asOf: rawOf(answer) });

/** What a request and its answer, which departed at `departed` and had arrived at `received`, say of the two raw clocks. Either way took `leastDelay` at least. */
export function exchangeOf(answer: Answer, departed: RawTime, received: RawTime, leastDelay: Duration): Exchange {
  const arrived = rawOf(answer);
  const held = elapsed(answer.arrived, departed);
  const asked = later(answer.origin, leastDelay);
  return { asked, at: received, high: (arrived - answer.origin - leastDelay) as Duration, low: (arrived + held - received + leastDelay) as Duration };
}

/** How far the other target clock is ahead of our raw one at `at`, in microseconds, if the other raw clock is by `ahead`. */
export const targetAt = ({ corrected, frequency, asOf }: Told, at: RawTime, ahead: number): number =>
  ahead + corrected + ((at + ahead - asOf) * frequency) / 1e6;

/** Each of the two target clocks is read in whole microseconds, twice. */
const rounding = 2;

/** How far our target clock can be from the other's, if it is `target` ahead of our raw one: the farther end of what is sure counts. */
export function farthest(sure: Sure, told: Told, target: Duration): Duration {
  const ends = [sure.low, sure.high].map((ahead) => Math.abs(targetAt(told, sure.at, ahead) - target));
  return (Math.ceil(Math.max(...ends)) + rounding) as Duration;
}

/**
 * How fast two disciplined clocks can part whose raw ones are within `rho`, where theirs gains on its raw clock by `theirs`, ours by `ours`,
 * and theirs may be slewed by up to `limit` beside that.
 */
export const growthOf = (rho: Ppm, theirs: Ppm, ours: Ppm, limit: Ppm): Ppm =>
  ppm(parting(rho) * (1 + (Math.abs(theirs) + limit) / 1e6) + Math.abs(theirs - ours) + limit);

/** How far our target clock can be from the other's at `sure.at`, and how fast the two clocks can part, if crystals are steady; otherwise as above. */
export function steadyBound(steady: Steady | undefined, sure: Sure, told: Told, target: Duration, ours: Ppm, limit: Ppm): SteadyBound | undefined {
  const narrower = steady && steadilyAged(steady, sure);
  if (steady === undefined || narrower === undefined) return undefined;
  const parted = ratesOf(steady).map((rate) => Math.abs(keepingUp(told.frequency, rate) - ours));
  return { error: farthest(narrower, told, target), growth: ppm(Math.max(...parted) + limit + 1) };
}

/** The frequency at which our clock keeps up with another that gains on its own raw clock by `theirs`, and whose raw clock gains on ours by `rate`. */
export const keepingUp = (theirs: Ppm, rate: Ppm): Ppm => ppm(theirs + rate + (theirs * rate) / 1e6);
