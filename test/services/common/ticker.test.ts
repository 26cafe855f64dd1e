/** The tick: its times, and its lateness after a pause. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { trueNow } from '../../../services/common/clock.ts';
import { Ticker } from '../../../services/common/ticker.ts';
import { watchStalls } from '../../../services/node/control/stalls.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

it.each([
  [0, 37, [100, 200, 300]],
  [0, 81, [100, 200, 300]],
  [15, 37, [115, 215, 315]],
  [15, 5, [15, 115, 215]],
])('with an offset of %i ms and a start at %i ms, ticks at %j', (offsetMs, startMs, expected) => {
  vi.advanceTimersByTime(startMs);
  const times: number[] = [];
  new Ticker(offsetMs).onTick(() => times.push(trueNow() / 1_000));
  vi.advanceTimersByTime(300);
  expect(times).toEqual(expected);
});

it('calls its listeners in order, until one of them stops it', () => {
  const ticker = new Ticker();
  const calls: string[] = [];
  ticker.onTick(() => calls.push('first'));
  ticker.onTick(() => calls.push('second') === 4 && ticker.stop());
  vi.advanceTimersByTime(1_000);
  expect(calls).toEqual(['first', 'second', 'first', 'second']);
});

it.each([
  [-1, [0, 0], []],
  [430, [430_000, 0], []],
  [1_230, [1_230_000, 0], [1_230_000]],
])('after a timer that is %i ms late, ticks once and returns to its times', (lateMs, expected, expectedStalls) => {
  const ticker = new Ticker();
  const [lateness, stalls]: number[][] = [[], []];
  ticker.onTick((lateUs) => lateness.push(lateUs));
  watchStalls(ticker, (forUs) => stalls.push(forUs));
  const counter = process.hrtime.bigint;
  vi.spyOn(process.hrtime, 'bigint').mockImplementation(() => counter() + BigInt(lateMs * 1e6));
  vi.advanceTimersToNextTimer().advanceTimersToNextTimer();
  expect([lateness, stalls, trueNow() % 100_000]).toEqual([expected, expectedStalls, 0]);
});

it('does not take the loading of a node for a stall', () => {
  const ticker = new Ticker();
  const counter = process.hrtime.bigint;
  vi.spyOn(process.hrtime, 'bigint').mockImplementation(() => counter() + 2_000_000_000n);
  const onStall = vi.fn();
  watchStalls(ticker, onStall);
  vi.advanceTimersToNextTimer();
  expect(onStall).not.toHaveBeenCalled();
});
