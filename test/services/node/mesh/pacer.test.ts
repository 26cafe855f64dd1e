/** The pacer keeps a workload without delays within the rate limit of its peers, and leaves all other timers alone. */
import { describe, expect, it } from 'vitest';
import { Pacer } from '../../../../services/node/mesh/pacer.ts';
import { TokenBucket } from '../../../../services/node/mesh/rate-limit.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import type { TrueTime } from '../../../../shared/core/time.ts';

const start = 1_000_000 as TrueTime;
const peer = nodeId(2);

/**
 * Runs ten seconds of a workload that takes no time itself: it sends `frames` frames, sets a timer without a delay, and
 * repeats.
 */
function runWorkload(frames: number) {
  const [pacer, peersLimit] = [new Pacer(), new TokenBucket(start)];
  let [repetitions, rejected] = [0, 0];
  for (let now = start; now < start + 10_000_000 && repetitions < 100_000; now = pacer.scheduleTimer(now, now)) {
    repetitions += 1;
    for (let i = 0; i < frames; i++) {
      pacer.countFrame(peer, now);
      if (!peersLimit.tryTake(now)) rejected += 1;
    }
  }
  return { repetitions, rejected };
}

describe('the pacer', () => {
  it.each([1, 2, 3, 8])('keeps a workload of %i frames a repetition just below the limit of its peer', (frames) => {
    const { repetitions, rejected } = runWorkload(frames);
    expect(rejected).toBe(0);
    expect(repetitions * frames).toBeGreaterThan(4_900);
  });

  it('allows a workload that sends nothing a burst of 1000 timers, and then 1000 a second', () => {
    expect(runWorkload(0).repetitions).toBe(11_000);
  });

  it('counts the frames to each peer separately', () => {
    const pacer = new Pacer();
    for (let i = 0; i < 2_000; i++) pacer.countFrame(nodeId(i % 4), start);
    expect(pacer.scheduleTimer(start, start)).toBe(start);
  });

  it('postpones only a timer that is due, and by at most 20 ms however large the flood', () => {
    const pacer = new Pacer();
    for (let i = 0; i < 10_000; i++) pacer.countFrame(peer, start);
    expect(pacer.scheduleTimer((start + 1) as TrueTime, start)).toBe(start + 1);
    expect(pacer.scheduleTimer(start, start)).toBe(start + 20_000);
  });
});
