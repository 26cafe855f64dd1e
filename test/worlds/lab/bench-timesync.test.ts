/** What the bench's clients of `timesync` find out, by a package that asks as that does, once: half of what one way takes longer. */
import { expect, it } from 'vitest';
import { type Package, timesync } from '../../../services/lab/bench/timesync.ts';
import { constant } from '../../../shared/faults/delay.ts';
import { milliseconds } from '../../../shared/time.ts';

const askingOnce: Package = {
  create: ({ server, now }) => {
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
            client.offset ||= result - heard + (heard - asked) / 2;
            setTimeout(resolve, 10);
          };
          void client.send(server, { id: 1 });
        }),
    };
    return client;
  },
};

it('is shaped as the links are, either way', async () => {
  const measured = await timesync(askingOnce, { out: constant(milliseconds(0)), back: constant(milliseconds(300)) }, 1);
  try {
    await expect.poll(() => measured.errors().every((us) => us !== 0)).toBe(true);
    for (const us of measured.errors()) expect(Math.abs(us + 150_000)).toBeLessThan(100_000);
  } finally {
    measured.stop();
  }
});
