/** Flood protection: a limit on frames per second from one socket, and on frames per turn of the event loop. */
import { describe, expect, it } from 'vitest';
import { Inbox, TokenBucket } from '../../../../services/node/mesh/rate-limit.ts';
import type { TrueTime } from '../../../../shared/core/time.ts';

const taken = (bucket: TokenBucket, at: number, tries: number): number =>
  Array.from({ length: tries }, () => bucket.tryTake(at as TrueTime)).filter(Boolean).length;

describe('the token bucket of a socket', () => {
  it('allows a burst of 1000, refills at 500 a second, and never holds more than one burst', () => {
    const bucket = new TokenBucket(0 as TrueTime);
    expect(taken(bucket, 0, 1_500)).toBe(1_000);
    expect(taken(bucket, 1_000_000, 1_500)).toBe(500);
    expect(taken(bucket, 100_000_000, 1_500)).toBe(1_000);
  });
});

describe('the inbox', () => {
  it.each([1, 3, 99])('lets no frame wait if %i arrive in each turn', async (perTurn) => {
    const inbox = new Inbox();
    let handled = 0;
    for (let arrived = perTurn; arrived < 500; arrived += perTurn) {
      for (let i = 0; i < perTurn; i++) inbox.enqueue(() => handled++);
      expect(handled).toBe(arrived);
      await new Promise(setImmediate);
    }
  });

  it('handles two hundred frames in a turn, and the rest in later ones, in order', async () => {
    const inbox = new Inbox();
    const handled: number[] = [];
    for (let i = 0; i < 450; i++) inbox.enqueue(() => handled.push(i));
    const turns = [handled.length];
    while (handled.length < 450) {
      await new Promise(setImmediate);
      turns.push(handled.length);
    }
    expect(turns).toEqual([200, 400, 450]);
    expect(handled).toEqual(handled.toSorted((a, b) => a - b));
  });
});
