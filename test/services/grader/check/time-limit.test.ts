import { expect, it, onTestFinished, vi } from 'vitest';
import { startTimeLimit } from '../../../../services/grader/check/time-limit.ts';

it.each([
  [0, 59_999],
  [3_600_000, 57_000],
])('after a sleep of %i ms, a limit of a minute leaves %i ms', (sleptMs, leftMs) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  const now = vi.spyOn(performance, 'now').mockImplementation(() => Date.now());
  onTestFinished(() => {
    now.mockRestore();
    vi.useRealTimers();
  });
  const { signal } = startTimeLimit(60_000);
  vi.setSystemTime(Date.now() + sleptMs);
  vi.advanceTimersByTime(leftMs);
  expect(signal.aborted).toBe(false);
  vi.advanceTimersByTime(60_000 - leftMs);
  expect(signal.aborted).toBe(true);
});
