import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createOscillator, wander } from '../../../../shared/algorithms/clocks/oscillator.ts';
import { initialSyncState } from '../../../../shared/algorithms/clocks/sync-state.ts';
import type { Adjustment, ClockReadings } from '../../../../shared/core/protocol.ts';
import { stream } from '../../../../shared/core/random.ts';
import {
  type MonoTime,
  microseconds,
  milliseconds,
  ppm,
  seconds,
  type TrueTime,
} from '../../../../shared/core/time.ts';
import { VirtualClock } from '../../../../shared/runtime/driver/virtual-clock.ts';
import { type ClockSegment, errorAt } from '../../../../shared/runtime/oracle.ts';

const at = (us: number): TrueTime => us as TrueTime;
const readingAt = (clock: VirtualClock, t: TrueTime): ClockReadings => clock.reading(t, 0 as MonoTime, 0.5);
const slew = (ms: number, rate = 50_000): Adjustment => ({ how: 'slew', by: milliseconds(ms), rate: ppm(rate) });

describe('the clock readings of a node', () => {
  const clock = new VirtualClock(createOscillator(at(0), milliseconds(200), ppm(100)));

  it('show the raw clock, the disciplined clock and the pending correction', () => {
    clock.adjust(at(1e6), slew(-100));
    expect(readingAt(clock, at(1e6))).toEqual({
      mono: 0,
      raw: 1_200_100,
      clock: 1_200_100,
      pending: -100_000,
      slewing: 50_000,
      frequency: 0,
      random: 0.5,
      lamport: 0,
    });
    const later = readingAt(clock, at(2e6));
    expect([later.clock - later.raw, later.pending, later.slewing]).toEqual([-50_005, -49_995, 50_000]);
  });

  it('show only the raw clock after the corrections are reset', () => {
    clock.resetCorrections();
    const { raw, clock: disciplined, pending } = readingAt(clock, at(3e6));
    expect([disciplined - raw, pending]).toEqual([0, 0]);
  });
});

describe('the next breakpoint of a clock', () => {
  it('is the end of its slew, in true time', () => {
    const clock = new VirtualClock(createOscillator(at(0), milliseconds(0), ppm(-200)));
    expect(clock.nextBreakpoint()).toBeUndefined();
    clock.adjust(at(0), slew(100));
    expect(clock.nextBreakpoint()).toBe(2_000_401);
    clock.advanceTo(at(2_000_401));
    expect(clock.nextBreakpoint()).toBeUndefined();
  });

  it('is the breakpoint of the oscillator, if that comes first', () => {
    const clock = new VirtualClock(createOscillator(at(0), milliseconds(0), ppm(0), wander(ppm(5), stream(1))));
    clock.adjust(at(0), slew(100));
    expect(clock.nextBreakpoint()).toBe(1e6);
  });

  it('is undefined while the clock is frozen during a slew', () => {
    const clock = new VirtualClock(createOscillator(at(0), milliseconds(0), ppm(0)));
    clock.adjust(at(0), slew(100));
    clock.applyFault(at(1e6), { fault: 'freeze' });
    expect(clock.nextBreakpoint()).toBeUndefined();
    clock.applyFault(at(5e6), { fault: 'thaw' });
    expect(clock.nextBreakpoint()).toBe(6e6);
  });
});

/** A sequence of corrections and faults, each followed by readings at the given intervals. */
const operations = fc.array(
  fc.record({
    what: fc.oneof(
      fc.record({
        how: fc.constant('slew' as const),
        ms: fc.integer({ min: -500, max: 500 }),
        rate: fc.constantFrom(500, 50_000, 1_000_000),
      }),
      fc.record({ how: fc.constant('step' as const), ms: fc.integer({ min: -5_000, max: 5_000 }) }),
      fc.record({ how: fc.constant('jump' as const), ms: fc.integer({ min: -5_000, max: 5_000 }) }),
      fc.record({ how: fc.constant('drift' as const), rate: fc.integer({ min: -500, max: 500 }) }),
      fc.record({ how: fc.constantFrom('freeze' as const, 'thaw' as const) }),
    ),
    reads: fc.array(fc.integer({ min: 0, max: 4_000_000 }), { minLength: 1, maxLength: 6 }),
  }),
  { minLength: 1, maxLength: 12 },
);
type Operation = typeof operations extends fc.Arbitrary<readonly (infer D)[]> ? D : never;

function applyOperation(clock: VirtualClock, now: TrueTime, { what }: Operation): void {
  switch (what.how) {
    case 'slew':
      clock.adjust(now, slew(what.ms, what.rate));
      break;
    case 'step':
      clock.adjust(now, { how: 'step', by: milliseconds(what.ms) });
      break;
    case 'jump':
      clock.applyFault(now, { fault: 'step', by: milliseconds(what.ms) });
      break;
    case 'drift':
      clock.applyFault(now, { fault: 'drift', rate: ppm(what.rate) });
      break;
    case 'freeze':
    case 'thaw':
      clock.applyFault(now, { fault: what.how });
      break;
  }
}

describe('the clock segment for the oracle', () => {
  it.each([0, 3])(
    'agrees with the clock at every instant until the next breakpoint (wander %d ppm)',
    async (deviation) => {
      await fc.assert(
        fc.property(
          fc.integer({ min: -500, max: 500 }),
          fc.double({ min: -200, max: 200, noNaN: true }),
          operations,
          (offset, rate, all) => {
            const variation = deviation === 0 ? undefined : wander(ppm(deviation), stream(offset), seconds(1));
            const clock = new VirtualClock(createOscillator(at(0), milliseconds(offset), ppm(rate), variation));
            let now = at(0);
            for (const operation of all) {
              applyOperation(clock, now, operation);
              let segment: ClockSegment = clock.segment(now, initialSyncState);
              for (const ahead of operation.reads) {
                const until = at(now + ahead);
                for (
                  let breakpoint = clock.nextBreakpoint();
                  breakpoint !== undefined && breakpoint <= until;
                  breakpoint = clock.nextBreakpoint()
                ) {
                  expect(
                    Math.abs(errorAt(segment, breakpoint) - (readingAt(clock, breakpoint).clock - breakpoint)),
                  ).toBeLessThanOrEqual(2);
                  clock.advanceTo(breakpoint);
                  segment = clock.segment(breakpoint, initialSyncState);
                }
                clock.advanceTo(until);
                expect(Math.abs(errorAt(segment, until) - (readingAt(clock, until).clock - until))).toBeLessThanOrEqual(
                  2,
                );
                now = until;
              }
            }
          },
        ),
        { numRuns: 300 },
      );
    },
  );

  it('continues the previous segment, unless the clock was stepped or the oscillator jumped', () => {
    const clock = new VirtualClock(createOscillator(at(0), milliseconds(5), ppm(150)));
    const before = clock.segment(at(0), initialSyncState);
    clock.adjust(at(7e6), slew(90));
    expect(errorAt(before, at(7e6))).toBe(clock.segment(at(7e6), initialSyncState).errorUs);
    clock.applyFault(at(8e6), { fault: 'step', by: microseconds(-700) });
    const slewing = 150 * 8 + 5_000 + 50_008;
    expect(Math.abs(clock.segment(at(8e6), initialSyncState).errorUs - (slewing - 700))).toBeLessThanOrEqual(2);
  });
});
