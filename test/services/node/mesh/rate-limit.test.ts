/** Flood protection: a limit on frames per second from one socket. */
import { describe, expect, it } from 'vitest';
import { TokenBucket } from '../../../../services/node/mesh/rate-limit.ts';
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
