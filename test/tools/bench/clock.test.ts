/** The accuracy that `npm run bench -- clock` computes from clock segments, for an example with a known result. */
import { expect, it } from 'vitest';
import type { TrueTime } from '../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { measureAccuracy } from '../../../tools/bench/clock.ts';

const at = (s: number): TrueTime => (s * 1e6) as TrueTime;
const segment = (
  s: number,
  node: number,
  errorUs: number,
  bounds: { readonly offsetUs: number; readonly boundUs: number },
): HistoryEvent => {
  const steady = { ratePpm: 0, driftPpm: 0, frequencyPpm: 0, pendingUs: 0, slewing: false, offsetPpm: 0, boundPpm: 0 };
  return {
    kind: 'clock.line',
    node,
    trueUs: at(s),
    errorUs,
    ...steady,
    ...bounds,
    leader: 5,
    term: '1.5.1',
  } as unknown as HistoryEvent;
};

it("samples the followers' offsets from the leader at regular instants, and counts the correct bounds", () => {
  const own = { offsetUs: 0, boundUs: 0 };
  // Both followers have a bound of 150 us. The first is 100 us off, and the second is 300 us off until it is corrected.
  const history = [
    segment(0, 5, 1_000, own),
    segment(0, 1, 1_100, { offsetUs: 0, boundUs: 150 }),
    segment(0, 2, 700, { offsetUs: 0, boundUs: 150 }),
    segment(5, 2, 1_000, { offsetUs: 0, boundUs: 150 }),
  ];
  const requests = [1, 2, 3, 4].map((s) => ({
    kind: 'message.sent',
    node: 1,
    to: 5,
    trueUs: at(s),
    message: { kind: 'cristian.request' },
  }));
  const accuracy = measureAccuracy([...history, ...(requests as unknown as HistoryEvent[])], at(0), at(10));
  expect(accuracy).toEqual({
    meanUs: 125,
    p95Us: 300,
    boundUs: 150,
    steadyUs: null,
    contained: 0.75,
    exchangesPerSecond: 0.4,
  });
});
