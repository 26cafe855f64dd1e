/**
 * A second, narrower interval that contains another raw clock, on a further condition: that crystals wander, and do not jump.
 *
 * Clocks within rho may run at one end of it now and at the other in a moment, so what is sure of them must widen by twice rho. Where the rate at which
 * they part changes by no more than `omega` times the root of the seconds that pass, an exchange bounds it for later as well: the other clock, and
 * the rate at which it gains on ours, lie under a line from each request and above one from each reply. Few rates fit between all of them, and
 * the interval widens by those alone. What is the narrowest over all of them is found at the least and the greatest (Moon, Skelly and
 * Towsley 1999 find the line itself in this way).
 */
import { elapsed, type Ppm, ppm, type RawTime, seconds } from '../../time.ts';
import { edge, hull, type Point, peak } from '../disciplines/edges.ts';
import type { Exchange } from './exchange.ts';
import { parting, type Sure } from './sure.ts';

/** How far the rate of one crystal moves at most in a second, in parts per million, and by the root of the time in longer; two part by as much each. */
export const steadiest = ppm(4);
const omega = 2 * steadiest;
/** Older exchanges are not asked, and what they said of the rates is not relied on for longer. */
export const remembered = seconds(64);

export interface Steady extends Sure {
  /** The other raw clock gains on ours by no less and no more than this. */
  readonly slowest: Ppm;
  readonly fastest: Ppm;
}

/** How far the two may have strayed in `age` seconds from where one rate would have taken them, in microseconds. A second that has begun counts as a whole one. */
function strayed(age: number): number {
  const begun = Math.max(0, age) + 1;
  return (omega * (begun * Math.sqrt(begun) - 1)) / 1.5;
}

/** What recent exchanges say together, at the last of them; `undefined` where no steady crystals can have made them. */
export function steadily(exchanges: readonly Exchange[], rho: Ppm): Steady | undefined {
  const at = exchanges.at(-1)?.at;
  if (at === undefined) return undefined;
  const points = (since: (e: Exchange) => RawTime, value: (e: Exchange) => number): readonly Point[] =>
    hull(
      exchanges
        .filter((e) => elapsed(e.asked, at) <= remembered)
        .map((e) => {
          const age = elapsed(since(e), at) / 1e6;
          return { age, value: value(e) + strayed(age) + 1 };
        }),
    );
  const requests = points(
    (e) => e.asked,
    (e) => e.high,
  );
  const replies = points(
    (e) => e.at,
    (e) => -e.low,
  );
  const high = (rate: number): number => edge(requests, rate);
  const low = (rate: number): number => -edge(replies, -rate);
  const room = (rate: number): number => high(rate) - low(rate);
  const most = parting(rho);
  const likeliest = peak(room, most);
  if (room(likeliest) < 0) return undefined;
  const [slowest, fastest] = [farthest(room, likeliest, -most), farthest(room, likeliest, most)];
  return { at, low: low(slowest), high: high(fastest), slowest: ppm(slowest), fastest: ppm(fastest) };
}

/** Enough for a millionth of the way. */
const halvings = 20;

/** How far towards `end` there still is room, coming from where there is; a little beyond rather than short of it. */
function farthest(room: (rate: number) => number, from: number, end: number): number {
  if (room(end) >= 0) return end;
  let [inside, outside] = [from, end];
  for (let i = 0; i < halvings; i += 1) {
    const middle = (inside + outside) / 2;
    if (room(middle) >= 0) inside = middle;
    else outside = middle;
  }
  return outside;
}

/** The same interval later, within what is sure without any condition; `undefined` once it is too old, or where the two exclude each other. */
export function steadilyAged({ at: before, low, high, slowest, fastest }: Steady, sure: Sure): Sure | undefined {
  const age = elapsed(before, sure.at) / 1e6;
  if (age * 1e6 > remembered) return undefined;
  const aged = {
    at: sure.at,
    low: Math.max(sure.low, low + slowest * age - strayed(age)),
    high: Math.min(sure.high, high + fastest * age + strayed(age)),
  };
  return aged.low <= aged.high ? aged : undefined;
}

/** The rates at which the other raw clock may gain on ours until all of this is too old. */
export function ratesOf({ slowest, fastest }: Steady): readonly [slowest: Ppm, fastest: Ppm] {
  const moved = omega * Math.sqrt(remembered / 1e6 + 1);
  return [ppm(slowest - moved), ppm(fastest + moved)];
}
