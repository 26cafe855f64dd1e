/**
 * The benchmark's `timesync` clients, with a fake of that package. On an asymmetric link their error is half the
 * difference of the delays.
 */
import { expect, it } from 'vitest';
import { milliseconds } from '../../../shared/core/time.ts';
import { constantDelay } from '../../../shared/runtime/faults/delay.ts';
import { startTimesync, type TimesyncPackage } from '../../../tools/bench/timesync.ts';

/** A busy machine only lengthens round trips, so each client uses its shortest one. */
const fakeTimesync: TimesyncPackage = {
  create: ({ server, now }) => {
    let shortest = Number.POSITIVE_INFINITY;
    let onReply: (reply: { readonly result: number }) => void = () => undefined;
    const client = {
      offset: 0,
      send: async (_: string, __: unknown): Promise<void> => undefined,
      receive: (_: string, reply: unknown) => onReply(reply as { readonly result: number }),
      sync: () =>
        new Promise<void>((resolve) => {
          const sentAt = now();
          onReply = ({ result }) => {
            const receivedAt = now();
            if (receivedAt - sentAt < shortest) client.offset = result - receivedAt + (receivedAt - sentAt) / 2;
            shortest = Math.min(shortest, receivedAt - sentAt);
            resolve();
          };
          void client.send(server, { id: 1 });
        }),
    };
    return client;
  },
};

it("the clients' requests and replies get the delays of the link", async () => {
  const measured = await startTimesync(
    fakeTimesync,
    { out: constantDelay(milliseconds(0)), back: constantDelay(milliseconds(300)) },
    1,
  );
  try {
    await expect.poll(() => Math.max(...measured.errors().map((us) => Math.abs(us + 150_000)))).toBeLessThan(100_000);
  } finally {
    measured.stop();
  }
});
