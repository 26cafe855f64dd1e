/** What the bench's clients of `timesync` find out, by a package that asks as that does: half of what one way takes longer. */
import { expect, it } from 'vitest';
import { startTimesync, type TimesyncPackage } from '../../../services/lab/bench/timesync.ts';
import { constantDelay } from '../../../shared/faults/delay.ts';
import { milliseconds } from '../../../shared/time.ts';

/** A busy machine only lengthens round trips, so each client believes its shortest one. */
const asking: TimesyncPackage = {
  create: ({ server, now }) => {
    let shortest = Number.POSITIVE_INFINITY;
    let answered: (told: { readonly result: number }) => void = () => undefined;
    const client = {
      offset: 0,
      send: async (_: string, __: unknown): Promise<void> => undefined,
      receive: (_: string, told: unknown) => answered(told as { readonly result: number }),
      sync: () =>
        new Promise<void>((resolve) => {
          const asked = now();
          answered = ({ result }) => {
            const heard = now();
            if (heard - asked < shortest) client.offset = result - heard + (heard - asked) / 2;
            shortest = Math.min(shortest, heard - asked);
            resolve();
          };
          void client.send(server, { id: 1 });
        }),
    };
    return client;
  },
};

it('is shaped as the links are, either way', async () => {
  const measured = await startTimesync(asking, { out: constantDelay(milliseconds(0)), back: constantDelay(milliseconds(300)) }, 1);
  try {
    await expect.poll(() => Math.max(...measured.errors().map((us) => Math.abs(us + 150_000)))).toBeLessThan(100_000);
  } finally {
    measured.stop();
  }
});
