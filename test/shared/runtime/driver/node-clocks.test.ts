/** A node's timers run on its own oscillator, not on true time. */
import { expect, it } from 'vitest';
import { NodeClocks } from '../../../../shared/runtime/driver/node-clocks.ts';

it.each([
  [0, 1_000_000],
  [250_000, 800_000],
  [-200_000, 1_250_000],
])('with a drift of %i ppm, a timer of one second ends after %i µs of true time', (drift, expected) => {
  const clocks = new NodeClocks({ clock: { advanceTo: () => undefined }, drift }, { now: () => 0 });
  expect(clocks.instantAfter(1_000_000)).toBe(expected);
});
