/** The ring buffer of recent events, which are numbered without gaps and read in pages. */
import { expect, it } from 'vitest';
import type { ConsoleEvent } from '../../../shared/monitor/frames/live-frames.ts';
import { HistoryRing } from '../../../shared/monitor/history-ring.ts';

const event: ConsoleEvent = {
  seq: 77,
  node: 1,
  incarnation: 1,
  trueUs: 0,
  clockUs: 0,
  lamport: 0,
  vector: {},
  hybrid: { l: 0, c: 0 },
  kind: 'k',
};

function filled(count: number, budget?: number): HistoryRing {
  const ring = new HistoryRing(budget);
  for (let i = 0; i < count; i += 1) ring.append(event);
  return ring;
}

it('gives every event the next number', () => {
  expect(
    filled(3)
      .after(0, 10)
      .events.map(({ seq }) => seq),
  ).toEqual([1, 2, 3]);
});

it('is read in pages that join without a gap', () => {
  const ring = filled(25);
  const seen: number[] = [];
  for (let next = 0; next < ring.newest; ) {
    const page = ring.after(next, 10);
    seen.push(...page.events.map(({ seq }) => seq));
    next = page.next;
  }
  expect(seen).toEqual(Array.from({ length: 25 }, (_, i) => i + 1));
});

it('returns the newest number if nothing is new, also to a reader that is ahead', () => {
  expect(filled(5).after(5, 10)).toEqual({ events: [], next: 5 });
  expect(filled(5).after(900, 10)).toEqual({ events: [], next: 5 });
});

it('evicts the oldest events, and starts a page at the oldest one left', () => {
  const eventSize = JSON.stringify(event).length + 32;
  const ring = filled(1_000, 100 * eventSize);
  const { events } = ring.after(0, 1_000);
  expect(events.length).toBeGreaterThanOrEqual(95);
  expect(events.length).toBeLessThan(112);
  expect(events.at(-1)?.seq).toBe(1_000);
  expect(events[0]?.seq).toBe(1_001 - events.length);
  expect(ring.after(995, 3).events.map(({ seq }) => seq)).toEqual([996, 997, 998]);
});

it('limits the total size of the events, not their number', () => {
  const ring = new HistoryRing(1_000_000);
  for (let i = 0; i < 150; i += 1) ring.append({ ...event, padding: (i % 2 === 0 ? 'x' : 'ж').repeat(90_000) });
  const retained: ConsoleEvent[] = [];
  for (let next = 0; next < ring.newest; ) {
    const page = ring.after(next, 1_000);
    retained.push(...page.events);
    next = page.next;
  }
  // Characters outside Latin-1 take two bytes each.
  expect(retained.length).toBeGreaterThanOrEqual(6);
  expect(retained.length).toBeLessThanOrEqual(8);
});

it('limits the size of a page, but returns at least one event', () => {
  const ring = new HistoryRing();
  for (let i = 0; i < 4; i += 1) ring.append({ ...event, padding: 'x'.repeat(i === 1 ? 900_000 : 200_000) });
  expect(ring.after(0, 10).events).toHaveLength(1);
  expect(ring.after(1, 10).events).toHaveLength(1);
  expect(ring.after(2, 10).events).toHaveLength(2);
});

it('finds the events in a span of true time, although they arrive out of order', () => {
  const ring = new HistoryRing();
  for (const trueUs of [500, 1_000, 200, 2_000, 1_500, 3_000]) ring.append({ ...event, trueUs });
  expect(ring.between(1_000, 2_000, 0, 10).events.map(({ trueUs }) => trueUs)).toEqual([1_000, 2_000, 1_500]);
  const first = ring.between(1_000, 2_000, 0, 2);
  expect(first.events.map(({ trueUs }) => trueUs)).toEqual([1_000, 2_000]);
  expect(ring.between(1_000, 2_000, first.next, 2)).toEqual({ events: [{ ...event, seq: 5, trueUs: 1_500 }], next: 6 });
});
