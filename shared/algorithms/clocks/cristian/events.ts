/** The events that record an accepted reading in the history. */
import type { Adjustment, Effect, NodeId } from '../../../core/protocol.ts';
import { type Duration, minus, shortest } from '../../../core/time.ts';
import { fittedEvent } from '../disciplines/index.ts';
import {
  type Assumptions,
  estimateIntersection,
  estimateMinRtt,
  estimateSingle,
  roundTrip,
  type Samples,
} from './estimators.ts';
import type { AcceptedReading } from './safeguards/reading.ts';
import type { Config, Cristian, EstimatorComparison, Event, State } from './types.ts';

interface CompletedReading {
  readonly of: NodeId;
  readonly samples: Samples;
  readonly attempts: number;
  /** Our target clock minus our raw clock, before the adjustment. */
  readonly ownClock: Duration;
  readonly conclusion: AcceptedReading;
  readonly adjustment: Adjustment;
}

export function readingEvents(
  { rho }: Config,
  { leastDelay, track }: State,
  reading: CompletedReading,
): readonly Effect<Cristian>[] {
  const { of, samples, attempts, ownClock, conclusion, adjustment } = reading;
  const { errorBound, line } = conclusion;
  const { by, how } = adjustment;
  const events: readonly Event[] = [
    {
      kind: 'cristian.read',
      of,
      by,
      how,
      error: errorBound.error,
      roundTrip: shortest(...samples.map(roundTrip)),
      samples: samples.length,
      attempts,
    },
    { kind: 'cristian.compared', ...compareEstimators(samples, ownClock, { rho, leastDelay }) },
    ...(line === undefined ? [] : [fittedEvent(of, line, track?.exchanges.slice(-samples.length) ?? [])]),
  ];
  return events.map((event) => ({ kind: 'emit', event }));
}

/** Each estimate is given relative to `target`, our target clock minus our raw clock. */
function compareEstimators(samples: Samples, target: Duration, assumptions: Assumptions): EstimatorComparison {
  const one = estimateSingle(samples.at(-1) ?? samples[0], assumptions);
  const smallest = estimateMinRtt(samples, assumptions);
  const all = estimateIntersection(samples, assumptions) ?? smallest;
  return {
    single: minus(one.correction, target),
    singleError: one.error,
    minRtt: minus(smallest.correction, target),
    minRttError: smallest.error,
    intersection: minus(all.correction, target),
    intersectionError: all.error,
  };
}
