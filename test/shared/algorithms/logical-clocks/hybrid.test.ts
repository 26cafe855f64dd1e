/**
 * The hybrid logical clock: every case of the paper's figure 5, and its theorems 1 to 3 and corollary 1 on random runs.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  compare,
  type HybridTime,
  maxHybridLead,
  origin,
  receive,
  tick,
} from '../../../../shared/algorithms/logical-clocks/hybrid.ts';
import { type ClockTime, elapsed } from '../../../../shared/core/time.ts';

const at = (us: number): ClockTime => us as ClockTime;
const time = (l: number, c: number): HybridTime => ({ l: at(l), c });

describe('a local event', () => {
  it.each<[string, HybridTime, number, HybridTime]>([
    ['takes the physical time if it has advanced, and resets the counter', time(10, 3), 11, time(11, 0)],
    ['increments the counter if the physical time is unchanged', time(10, 3), 10, time(10, 4)],
    ['increments the counter if the physical time is behind', time(10, 0), 4, time(10, 1)],
    ['works with negative physical times', time(-20, 2), -7, time(-7, 0)],
  ])('%s', (_, own, physical, expected) => expect(tick(own, at(physical))).toEqual(expected));

  it('is later than the start of its process', () => {
    const start = origin(at(5));
    expect([start, tick(start, at(5))]).toEqual([time(5, 0), time(5, 1)]);
  });
});

describe('a receipt', () => {
  it.each<[string, HybridTime, HybridTime, number, HybridTime]>([
    ['takes the physical time if it is ahead of both', time(10, 3), time(11, 7), 12, time(12, 0)],
    ['of a message that is ahead', time(10, 3), time(12, 7), 11, time(12, 8)],
    ['of a message that is behind', time(12, 3), time(10, 7), 11, time(12, 4)],
    ['of a message of the same time, with the larger count', time(12, 3), time(12, 7), 11, time(12, 8)],
    ['of a message of the same time, with the smaller count', time(12, 9), time(12, 7), 11, time(12, 10)],
    ['when all three show the same time', time(12, 1), time(12, 1), 12, time(12, 2)],
    ['of a message whose time equals the physical time', time(10, 5), time(12, 0), 12, time(12, 1)],
  ])('%s', (_, own, received, physical, expected) => expect(receive(own, received, at(physical))).toEqual(expected));

  it('adopts a time up to the maximum lead, but not beyond', () => {
    expect(receive(time(10, 3), time(11 + maxHybridLead, 7), at(11))).toEqual(time(11 + maxHybridLead, 8));
    expect(receive(time(10, 3), time(12 + maxHybridLead, 7), at(11))).toEqual(time(11, 0));
    expect(receive(time(10, 3), time(Number.MAX_SAFE_INTEGER, 7), at(11))).toEqual(time(11, 0));
  });
});

/** The example of the paper's figure 6: process 0 is ten units ahead of the others, and sends them its time. */
describe("the paper's example", () => {
  it('keeps the time of the fast clock and counts, until the physical clock catches up', () => {
    const sent = tick(time(9, 0), at(10));
    const [one, two] = [receive(time(0, 0), sent, at(1)), tick(receive(time(0, 0), sent, at(1)), at(2))];
    const three = receive(time(0, 0), two, at(2));
    expect([sent, one, two, three, tick(three, at(11))]).toEqual([
      time(10, 0),
      time(10, 1),
      time(10, 2),
      time(10, 3),
      time(11, 0),
    ]);
  });
});

interface RunEvent {
  readonly process: number;
  readonly physical: ClockTime;
  readonly hybrid: HybridTime;
  readonly after: readonly number[];
}

const processes = 4;
const turn = fc.record({
  process: fc.nat(processes - 1),
  does: fc.constantFrom('nothing', 'sends', 'receives'),
  which: fc.nat(50),
  later: fc.nat(3),
});
const skews = fc.array(fc.integer({ min: -20, max: 20 }), { minLength: processes, maxLength: processes });

/**
 * All clocks run at the same rate, each with its own offset from true time. Time often does not advance between turns.
 */
function run(
  turns: readonly { process: number; does: string; which: number; later: number }[],
  skew: readonly number[],
): readonly RunEvent[] {
  const events: RunEvent[] = [];
  const sent: number[] = [];
  let now = 0;
  for (const { process, does, which, later } of turns) {
    now += later;
    const physical = at(now + (skew[process] ?? 0));
    const last = events.findLastIndex((e) => e.process === process);
    const own = events[last]?.hybrid ?? origin(at(skew[process] ?? 0));
    const cause = does === 'receives' && sent.length > 0 ? sent[which % sent.length] : undefined;
    const message = cause === undefined ? undefined : events[cause];
    if (does === 'sends') sent.push(events.length);
    const hybrid = message ? receive(own, message.hybrid, physical) : tick(own, physical);
    events.push({ process, physical, hybrid, after: [last, cause ?? -1].filter((i) => i >= 0) });
  }
  return events;
}

describe('on every run', () => {
  const runs = fc.tuple(fc.array(turn, { maxLength: 60 }), skews);

  it('a cause has an earlier timestamp than its effect', async () => {
    await fc.assert(
      fc.property(runs, ([turns, skew]) => {
        const events = run(turns, skew);
        for (const { hybrid, after } of events)
          for (const i of after) expect(compare(events[i]?.hybrid ?? hybrid, hybrid)).toBeLessThan(0);
      }),
    );
  });

  it('an event is never earlier than its own clock, and ahead of it by at most the largest difference between two clocks', async () => {
    await fc.assert(
      fc.property(runs, ([turns, skew]) => {
        const largest = Math.max(...skew) - Math.min(...skew);
        for (const { physical, hybrid } of run(turns, skew)) {
          expect(elapsed(physical, hybrid.l)).toBeGreaterThanOrEqual(0);
          expect(elapsed(physical, hybrid.l)).toBeLessThanOrEqual(largest);
        }
      }),
    );
  });

  it('the time of an event is a physical time from its causal past, and its counter is at most the number of past events with that time', async () => {
    await fc.assert(
      fc.property(runs, ([turns, skew]) => {
        const events = run(turns, skew);
        const pasts: Set<number>[] = [];
        for (const [i, { after }] of events.entries())
          pasts.push(new Set([i, ...after.flatMap((j) => [...(pasts[j] ?? [])])]));
        for (const [i, { hybrid }] of events.entries()) {
          const sharing = [...(pasts[i] ?? [])].filter((j) => events[j]?.hybrid.l === hybrid.l);
          const shown = sharing.some((j) => events[j]?.physical === hybrid.l);
          expect(shown || skew.includes(hybrid.l)).toBe(true);
          expect(hybrid.c).toBeLessThanOrEqual(sharing.length);
        }
      }),
    );
  });
});
