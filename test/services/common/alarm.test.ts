/** Alarms in true time never fire early, fire in order, and do not fire after they are stopped. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Alarms } from '../../../services/common/alarm.ts';
import { trueNow } from '../../../services/common/clock.ts';
import { later, microseconds, type TrueTime } from '../../../shared/core/time.ts';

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

  it('that is already due fires after the call, in the next iteration of the event loop, and a later alarm still fires', async () => {
    const alarms = new Alarms();
    const last = new Promise<void>((resolve) => alarms.at(fromNow(20_000), resolve));
    let fired = 0;
    const repeat = (): void => void (++fired < 3 && alarms.at(fromNow(0), repeat));
    alarms.at(fromNow(0), repeat);
    expect(fired).toBe(0);
    for (const atLeast of [1, 2, 3]) {
      await new Promise(setImmediate);
      expect(fired).toBeGreaterThanOrEqual(atLeast);
    }
    await last;
  });

  it('that sets itself again and again does not block the event loop', async () => {
    const alarms = new Alarms();
    const repeat = (): void => alarms.at(fromNow(0), repeat);
    repeat();
    await expect(new Promise((resolve) => setTimeout(resolve, 0, 'ran'))).resolves.toBe('ran');
    alarms.stop();
  });

  it('that must be exact needs no timer during the last tick, and is not early', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const due = fromNow(5_000);
    const firedAt = await new Promise<number>((resolve) =>
      new Alarms().exactlyAt(due, () => resolve(trueNow()), 15_625),
    );
    expect(firedAt).toBeGreaterThanOrEqual(due);
  });

  it('does not fire after stop()', async () => {
    const alarms = new Alarms();
    const ran: string[] = [];
    for (const us of [1_000, 0]) alarms.at(fromNow(us), () => ran.push('stopped'));
    alarms.stop();
    await new Promise<void>((resolve) => new Alarms().at(fromNow(3_000), resolve));
    expect(ran).toEqual([]);
  });
});
