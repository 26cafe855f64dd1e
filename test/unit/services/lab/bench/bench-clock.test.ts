/** What `lab bench clock` makes of the lines that clocks leave, worked out by hand. */
import { expect, it } from 'vitest';
import { measureAccuracy } from '../../../../../services/lab/bench/clock.ts';
import type { HistoryEvent } from '../../../../../shared/history.ts';
import type { TrueTime } from '../../../../../shared/time.ts';

const at = (s: number): TrueTime => (s * 1e6) as TrueTime;
const line = (s: number, node: number, errorUs: number, claim: { readonly offsetUs: number; readonly boundUs: number }): HistoryEvent => {
  const steady = { ratePpm: 0, driftPpm: 0, frequencyPpm: 0, pendingUs: 0, slewing: false, offsetPpm: 0, boundPpm: 0 };
  return { kind: 'clock.line', node, trueUs: at(s), errorUs, ...steady, ...claim, leader: 5, term: '1.5.1' } as unknown as HistoryEvent;
};

it('is how far followers were from their leader at regular instants, and which of their claims were true', () => {
  const own = { offsetUs: 0, boundUs: 0 };
  // The first follower is 100 us off and claims 150; the second 300, and claims 150 until it is corrected.
  const history = [
    line(0, 5, 1_000, own),
    line(0, 1, 1_100, { offsetUs: 0, boundUs: 150 }),
    line(0, 2, 700, { offsetUs: 0, boundUs: 150 }),
    line(5, 2, 1_000, { offsetUs: 0, boundUs: 150 }),
  ];
  const asked = [1, 2, 3, 4].map((s) => ({ kind: 'message.sent', node: 1, to: 5, trueUs: at(s), message: { kind: 'cristian.request' } }));
  const told = measureAccuracy([...history, ...(asked as unknown as HistoryEvent[])], at(0), at(10));
  expect(told).toEqual({ meanUs: 125, p95Us: 300, boundUs: 150, steadyUs: null, contained: 0.75, exchangesPerSecond: 0.4 });
});
