/** Alarms in true time never fire early, fire in order, and do not fire after they are stopped. */
import { describe, expect, it } from 'vitest';
import { Alarms } from '../../../../services/common/alarm.ts';
import { trueNow } from '../../../../services/common/clock.ts';
import { later, microseconds, type TrueTime } from '../../../../shared/time.ts';

const fromNow = (us: number): TrueTime => later(trueNow(), microseconds(us));

describe('an alarm', () => {
  it('never fires early, however short the delay', async () => {
    const alarms = new Alarms();
    const early = await Promise.all(
      Array.from({ length: 60 }, (_, i) => {
        const due = fromNow(i * 137);
        return new Promise<boolean>((resolve) => alarms.at(due, () => resolve(trueNow() < due)));
      }),
    );
    expect(early.filter(Boolean)).toEqual([]);
  });

  it('fires in time order, and in creation order if the times are equal', async () => {
    const alarms = new Alarms();
    const [soon, then] = [fromNow(3_000), fromNow(3_001)];
    const ran: number[] = [];
    alarms.at(then, () => ran.push(4));
    for (const n of [1, 2, 3]) alarms.at(soon, () => ran.push(n));
    await new Promise<void>((resolve) => alarms.at(then, resolve));
    expect(ran).toEqual([1, 2, 3, 4]);
  });

  it('does not fire after stop()', async () => {
    const alarms = new Alarms();
    const ran: string[] = [];
    alarms.at(fromNow(1_000), () => ran.push('stopped'));
    alarms.stop();
    await new Promise<void>((resolve) => new Alarms().at(fromNow(3_000), resolve));
    expect(ran).toEqual([]);
  });
});
