/**
 * Type-level tests: mixing timescales or units must not compile. `test/project/types.test.ts` runs the compiler on this
 * file.
 */
import type { ClockTime, Duration, MonoTime, Ppm, RawTime, TrueTime } from '../../../shared/core/time.ts';
import { driftOver, elapsed, later, sum } from '../../../shared/core/time.ts';

declare const truth: TrueTime;
declare const mono: MonoTime;
declare const raw: RawTime;
declare const clock: ClockTime;
declare const span: Duration;
declare const rate: Ppm;

elapsed(mono, mono) satisfies Duration;
later(raw, span) satisfies RawTime;
driftOver(span, rate) satisfies Duration;

// @ts-expect-error a monotonic and a raw reading
elapsed(mono, raw);
// @ts-expect-error a raw and a disciplined reading
elapsed(raw, clock);
// @ts-expect-error a disciplined reading and true time
elapsed(clock, truth);
// @ts-expect-error true time and a monotonic reading
elapsed(truth, mono);
// @ts-expect-error adding a duration keeps the timescale
later(raw, span) satisfies ClockTime;
// @ts-expect-error a plain number is not an instant
5 satisfies MonoTime;
// @ts-expect-error a plain number is not a duration
later(mono, 5);
// @ts-expect-error an instant is not a duration
sum(span, mono);
// @ts-expect-error a rate is not a duration
later(mono, rate);
// @ts-expect-error a duration is not a rate
driftOver(span, span);
