/** The events that record a finished round in the history. */
import type { Effect } from '../../../core/protocol.ts';
import type { Measurement } from './method.ts';
import { exclusionEvents } from './safeguards/outliers.ts';
import type { Berkeley, Decision, Event, State } from './types.ts';

export function roundEvents(
  before: State,
  after: State,
  { readings, events: fitted }: Measurement,
  { voters, counted, rule, average }: Decision,
): readonly Effect<Berkeley>[] {
  const averaged = voters.map(({ of }) => of);
  const events: readonly Event[] = [
    ...readings.map(
      ({ of, offset, error, roundTrip }) => ({ kind: 'berkeley.sampled', of, offset, error, roundTrip }) as const,
    ),
    ...fitted,
    {
      kind: 'berkeley.round-finished',
      round: before.round,
      average,
      agreeing: counted.length,
      heard: readings.length + 1,
      averaged,
      rule,
      counted: counted.map(({ of, offset }) => ({ of, offset })).toSorted((a, b) => a.of - b.of),
    },
    ...exclusionEvents(before.trusts, after.trusts, readings),
  ];
  return events.map((event) => ({ kind: 'emit', event }));
}
