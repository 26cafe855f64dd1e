/** Alarms of true time: never early, in their order, and not at all once they are stopped. */
import { describe, expect, it } from 'vitest';
import { Alarms } from '../../../../services/common/alarm.ts';
import { trueNow } from '../../../../services/common/clock.ts';
import { later, microseconds, type TrueTime } from '../../../../shared/time.ts';

const inTime = (us: number): TrueTime => later(trueNow(), microseconds(us));

describe('an alarm', () => {
  it('never runs before its instant, however close that is', async () => {
    const alarms = new Alarms();
    const early = await Promise.all(
      Array.from({ length: 60 }, (_, i) => {
        const due = inTime(i * 137);
        return new Promise<boolean>((resolve) => alarms.at(due, () => resolve(trueNow() < due)));
      }),
    );
    expect(early.filter(Boolean)).toEqual([]);
  });

  it('runs in the order of the instants, and at one instant in the order in which it was set', async () => {
    const alarms = new Alarms();
    const [soon, then] = [inTime(3_000), inTime(3_001)];
    const ran: number[] = [];
    alarms.at(then, () => ran.push(4));
    for (const n of [1, 2, 3]) alarms.at(soon, () => ran.push(n));
    await new Promise<void>((resolve) => alarms.at(then, resolve));
    expect(ran).toEqual([1, 2, 3, 4]);
  });

  it('does not run once all are stopped', async () => {
    const alarms = new Alarms();
    const ran: string[] = [];
    alarms.at(inTime(1_000), () => ran.push('stopped'));
    alarms.stop();
    await new Promise<void>((resolve) => new Alarms().at(inTime(3_000), resolve));
    expect(ran).toEqual([]);
  });
});
