/** Which adjustments can get the remark on an old clock. `old-clock.slow.test.ts` runs whole programs. */
import { expect, it } from 'vitest';
import { remarkOnOldClock } from '../../../../shared/teaching/exercises/program/old-clock.ts';

function remarkAfter(adjustments) {
  const actions = [...adjustments.map((by) => ({ type: 'adjust', by })), { type: 'log', text: 'New time: 22.123456' }];
  return remarkOnOldClock([{ node: 1, input: { clock: 22_123_456, now: 0 }, actions }], new Map([[1, 'n1']]), {});
}

it.each([1_000, -1_000])('quotes the old time that a node prints after an adjustment of %i µs', (by) =>
  expect(remarkAfter([by])?.fact).toMatch(/n1.*22\.123456/),
);

it.each([999, -999])('accepts the old time after an adjustment of only %i µs', (by) =>
  expect(remarkAfter([by])).toBeUndefined(),
);

it('accepts the time of a node that never adjusts its clock', () => expect(remarkAfter([])).toBeUndefined());
