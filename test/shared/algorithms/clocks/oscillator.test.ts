import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  advanceOscillator,
  applyClockFault,
  createOscillator,
  type Oscillator,
  periodic,
  rateOf,
  readOscillator,
  timeOfReading,
  wander,
} from '../../../../shared/algorithms/clocks/oscillator.ts';
import { stream } from '../../../../shared/core/random.ts';
import { microseconds, milliseconds, ppm, type RawTime, seconds, type TrueTime } from '../../../../shared/core/time.ts';

const at = (s: number): TrueTime => seconds(s) as number as TrueTime;
const error = (o: Oscillator, t: TrueTime): number => readOscillator(advanceOscillator(o, t), t) - t;
const steady = createOscillator(at(0), milliseconds(300), ppm(50));

describe('a steady oscillator', () => {
  it('starts with its offset and gains its drift', () => {
    expect(error(steady, at(0))).toBe(300_000);
    expect(error(steady, at(60))).toBe(303_000);
    expect(error(createOscillator(at(100), milliseconds(-1), ppm(-100)), at(110))).toBe(-2_000);
  });

  it('has no breakpoints', () => {
    expect(steady.nextBreakpoint).toBeUndefined();
    expect(advanceOscillator(steady, at(1e6))).toBe(steady);
  });
});

describe('an oscillator that wanders', () => {
  const wanderer = (deviation: number) =>
    createOscillator(at(0), microseconds(0), ppm(10), wander(ppm(deviation), stream(1, 'wander')));

  it('has a breakpoint every second, and is continuous there to the microsecond', () => {
    let o = wanderer(5);
    for (let i = 1; i <= 1_000; i++) {
      expect(o.nextBreakpoint).toBe(at(i));
      const before = readOscillator(o, at(i));
      o = advanceOscillator(o, at(i));
      expect(readOscillator(o, at(i))).toBe(before);
    }
  });

  it('is a random walk: after n breakpoints the rate deviates by the square root of n steps', () => {
    const random = stream(2, 'wander');
    const ends = Array.from({ length: 1_000 }, () =>
      rateOf(advanceOscillator(createOscillator(at(0), microseconds(0), ppm(10), wander(ppm(1), random)), at(25))),
    );
    const mean = ends.reduce((a, r) => a + r, 0) / ends.length;
    const deviation = Math.sqrt(ends.reduce((a, r) => a + (r - mean) ** 2, 0) / ends.length);
    expect(Math.abs(mean - 10)).toBeLessThan(0.8);
    expect(Math.abs(deviation / 5 - 1)).toBeLessThan(0.12);
  });

  it('passes the same breakpoints whether it is advanced at once or in small steps', () => {
    const atOnce = advanceOscillator(wanderer(5), at(30));
    let o = wanderer(5);
    for (let t = 0; t <= 30; t += 0.25) o = advanceOscillator(o, at(t));
    expect(readOscillator(o, at(30))).toBe(readOscillator(atOnce, at(30)));
    expect(rateOf(o)).toBe(rateOf(atOnce));
  });
});

describe('an oscillator with a periodic rate', () => {
  const o = createOscillator(at(0), microseconds(0), ppm(10), periodic(ppm(40), seconds(100), at(0)));

  it('oscillates by the amplitude around its base rate', () => {
    const rates = Array.from({ length: 101 }, (_, i) => rateOf(advanceOscillator(o, at(i))));
    expect(Math.max(...rates)).toBeCloseTo(50, 6);
    expect(Math.min(...rates)).toBeCloseTo(-30, 6);
  });

  it('gains as much over a whole period as its base rate does', () =>
    expect(Math.abs(error(o, at(100)) - 1_000)).toBeLessThan(60));

  it('is continuous at every breakpoint', () => {
    let now = o;
    for (let i = 1; i <= 200; i++) {
      const before = readOscillator(now, at(i));
      now = advanceOscillator(now, at(i));
      expect(Math.abs(readOscillator(now, at(i)) - before)).toBe(0);
    }
  });
});

describe('a faulty oscillator', () => {
  it('jumps by the given amount, and continues at its rate', () => {
    const jumped = applyClockFault(steady, at(10), { fault: 'step', by: seconds(-5) });
    expect(readOscillator(jumped, at(10)) - readOscillator(steady, at(10))).toBe(-5_000_000);
    expect(readOscillator(jumped, at(20)) - readOscillator(steady, at(20))).toBe(-5_000_000);
  });

  it('jumps ahead and back again, every half second', () => {
    const strobing = applyClockFault(createOscillator(at(0), microseconds(0), ppm(0)), at(1), {
      fault: 'strobe',
      by: milliseconds(5),
    });
    expect([1.4, 1.6, 2.1, 2.6, 3.1].map((s) => error(strobing, at(s)))).toEqual([0, 5_000, 0, 5_000, 0]);
  });

  it('changes its drift without a jump', () => {
    const faster = applyClockFault(steady, at(10), { fault: 'drift', rate: ppm(200) });
    expect(readOscillator(faster, at(10))).toBe(readOscillator(steady, at(10)));
    expect(error(faster, at(20)) - error(steady, at(10))).toBe(2_000);
  });

  it('does not advance while it is frozen, and continues from the same reading', () => {
    const frozen = applyClockFault(steady, at(10), { fault: 'freeze' });
    expect(readOscillator(frozen, at(15))).toBe(readOscillator(steady, at(10)));
    expect(rateOf(frozen)).toBe(-1_000_000);
    const thawed = applyClockFault(frozen, at(15), { fault: 'thaw' });
    expect(readOscillator(thawed, at(15))).toBe(readOscillator(frozen, at(15)));
    expect(rateOf(thawed)).toBe(50);
    expect(readOscillator(thawed, at(16)) - readOscillator(thawed, at(15))).toBe(1_000_050);
  });

  it('stays frozen across the breakpoints of its rate variation', () => {
    const frozen = applyClockFault(
      createOscillator(at(0), microseconds(0), ppm(10), wander(ppm(5), stream(1))),
      at(0.5),
      { fault: 'freeze' },
    );
    expect(readOscillator(advanceOscillator(frozen, at(9)), at(9))).toBe(readOscillator(frozen, at(0.5)));
  });

  it('keeps a jump that happens while it is frozen', () => {
    const jumped = applyClockFault(applyClockFault(steady, at(10), { fault: 'freeze' }), at(12), {
      fault: 'step',
      by: milliseconds(7),
    });
    expect(readOscillator(jumped, at(13)) - readOscillator(steady, at(10))).toBe(7_000);
  });
});

describe('the time at which an oscillator reaches a reading', () => {
  it('is the first instant with that reading', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: -1e6, max: 1e6 }),
        fc.double({ min: -5e4, max: 5e4, noNaN: true }),
        fc.integer({ min: 1, max: 1e9 }),
        (offset, rate, ahead) => {
          const o = createOscillator(at(3), microseconds(offset), ppm(rate));
          const raw = (readOscillator(o, at(3)) + ahead) as RawTime;
          const reached = timeOfReading(o, raw) as TrueTime;
          expect(readOscillator(o, reached)).toBeGreaterThanOrEqual(raw);
          expect(readOscillator(o, (reached - 2) as TrueTime)).toBeLessThan(raw);
        },
      ),
    );
  });

  it('is undefined for a frozen oscillator', () =>
    expect(
      timeOfReading(
        applyClockFault(steady, at(1), { fault: 'freeze' }),
        (readOscillator(steady, at(1)) + 1) as RawTime,
      ),
    ).toBeUndefined());
});
