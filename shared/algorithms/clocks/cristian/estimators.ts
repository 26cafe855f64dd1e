/**
 * The formulas of Cristian's algorithm (Cristian 1989, sections 4 and 5): the server's clock, estimated from one sample
 * or from several. An estimate is the server's clock minus our raw clock, which changes only as the clocks drift.
 */
import { square } from '../../../core/maths.ts';
import type { ClockTime, Duration, Ppm, RawTime } from '../../../core/time.ts';
import {
  elapsed,
  longest,
  magnitude,
  maxDriftOver,
  microseconds,
  minus,
  ppm,
  shortest,
  sum,
} from '../../../core/time.ts';
import { maxRelativeDrift, rhoOnOwnClock } from '../sync-state.ts';

export interface Sample {
  /** Raw time when the request was sent and when the reply arrived. */
  readonly sent: RawTime;
  readonly received: RawTime;
  /** The server's target clock when it answered. */
  readonly server: ClockTime;
}

export type Samples = readonly [Sample, ...Sample[]];

/** Each clock drifts by at most `rho`, and every message takes at least `leastDelay`. */
export interface Assumptions {
  readonly rho: Ppm;
  readonly leastDelay: Duration;
}

/**
 * The formulas neglect terms in rho squared. Given these assumptions in place of the true ones, they leave out nothing.
 * The minimum delay shrinks so that min (1 + rho), the only term that a larger rho makes unsafe, keeps its value.
 */
export const exactAssumptions = (rho: Ppm, leastDelay: Duration): Assumptions => ({
  rho: rhoOnOwnClock(rho),
  leastDelay: Math.floor(leastDelay * (1 - square(rho / 1e6))) as Duration,
});

export interface Estimate {
  /** Server's target clock minus our raw clock. */
  readonly correction: Duration;
  /** The maximum error of `correction` at `asOf`. */
  readonly error: Duration;
  readonly asOf: RawTime;
}

export type Estimator = 'single' | 'min-rtt' | 'intersection';

export const roundTrip = (s: Sample): Duration => elapsed(s.sent, s.received);

/**
 * The estimate from one sample. T is the server's time, 2D the round trip, and min the minimum delay. When the reply
 * arrives, the server's clock is in [T + min (1 - rho), T + 2D (1 + 2 rho) - min (1 + rho)]. We take the midpoint:
 *
 *     server's clock = T + D (1 + 2 rho) - min * rho
 *     error          = D (1 + 2 rho) - min
 *
 * Without drift, that is the textbook's T + D, wrong by at most D - min. The extra microsecond allows for rounding.
 */
export function estimateSingle(sample: Sample, { rho, leastDelay }: Assumptions): Estimate {
  const halfTrip = (roundTrip(sample) / 2) * (1 + (2 * rho) / 1e6);
  return {
    correction: microseconds(sample.server + halfTrip - (leastDelay * rho) / 1e6 - sample.received),
    error: Math.max(0, Math.ceil(halfTrip - leastDelay) + 1) as Duration,
    asOf: sample.received,
  };
}

/**
 * The estimate from the exchange with the shortest round trip, with its error increased by the possible drift until the
 * newest exchange.
 */
export function estimateMinRtt(samples: Samples, assumptions: Assumptions): Estimate {
  const best = samples.reduce((a, b) => (roundTrip(b) < roundTrip(a) ? b : a));
  return ageEstimate(estimateSingle(best, assumptions), lastReceivedAt(samples), assumptions.rho);
}

/**
 * The intersection of the intervals of all exchanges. Returns `undefined` if it is empty, which means that an
 * assumption is broken.
 */
export function estimateIntersection(samples: Samples, { rho, leastDelay }: Assumptions): Estimate | undefined {
  const asOf = lastReceivedAt(samples);
  const marginOf = (s: Sample): Duration =>
    sum(maxDriftOver(sum(elapsed(s.received, asOf), roundTrip(s)), maxRelativeDrift(rho)), microseconds(1));
  const highest = shortest(...samples.map((s) => sum((s.server - s.sent) as Duration, minus(marginOf(s), leastDelay))));
  const lowest = longest(
    ...samples.map((s) => minus((s.server - s.received) as Duration, minus(marginOf(s), leastDelay))),
  );
  if (lowest > highest) return undefined;
  return {
    correction: microseconds((lowest + highest) / 2),
    error: Math.ceil((highest - lowest) / 2) as Duration,
    asOf,
  };
}

/** Applies the given estimator. `single` uses only the newest exchange. */
export function estimate(estimator: Estimator, samples: Samples, assumptions: Assumptions): Estimate | undefined {
  switch (estimator) {
    case 'single':
      return estimateSingle(samples.at(-1) ?? samples[0], assumptions);
    case 'min-rtt':
      return estimateMinRtt(samples, assumptions);
    case 'intersection':
      return estimateIntersection(samples, assumptions);
  }
}

/**
 * The textbook's T + D, with an error that still allows for drift. With large drifts the paper's terms in rho would show
 * in the result, and a student's calculator would give another one.
 */
export function estimateAsTextbook(
  estimator: Estimator,
  samples: Samples,
  assumptions: Assumptions,
): Estimate | undefined {
  const exact = estimate(estimator, samples, assumptions);
  const plain = estimate(estimator, samples, { ...assumptions, rho: ppm(0) });
  if (exact === undefined || plain === undefined) return undefined;
  return { ...plain, error: sum(exact.error, magnitude(minus(exact.correction, plain.correction))) };
}

const lastReceivedAt = (samples: readonly Sample[]): RawTime => Math.max(...samples.map((s) => s.received)) as RawTime;

const ageEstimate = (e: Estimate, asOf: RawTime, rho: Ppm): Estimate => ({
  ...e,
  error: sum(e.error, maxDriftOver(elapsed(e.asOf, asOf), maxRelativeDrift(rho))),
  asOf,
});
