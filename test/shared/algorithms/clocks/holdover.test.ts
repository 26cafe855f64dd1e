/** How holdover weighs a new fit against the earlier prediction. */
import { expect, it } from 'vitest';
import { disciplines } from '../../../../shared/algorithms/clocks/disciplines/index.ts';
import { emptyTrack } from '../../../../shared/algorithms/clocks/estimation/track.ts';
import { medianEstimate, withHoldover } from '../../../../shared/algorithms/clocks/holdover.ts';

/**
 * The prediction is that the remote clock shows the local time. `count` exchanges, four a second, measure the offset
 * `ahead` and the drift `rate`.
 */
function combine(count, ahead, rate, before = 256) {
  const exchanges = Array.from({ length: count }, (_, i) => {
    const delay = 2_000 + ((i * 2_300) % 6_000);
    return { asked: i * 250_000, at: i * 250_000, high: ahead + delay, low: ahead - delay };
  });
  const line = { at: exchanges.at(-1).at, ahead, rate, margin: 2_000, exchanges: count };
  const prediction = {
    remote: { corrected: 0, frequency: 0, asOf: 0 },
    group: { at: 0, ahead: 0, rate: 0 },
    evidence: { exchanges: before, spacing: 250_000, until: 0 },
  };
  return withHoldover(disciplines.strip, line, { ...emptyTrack(0, 0), exchanges }, prediction);
}

it('a few noisy exchanges hardly move a clock that was measured for a minute', () => {
  const { ahead, rate } = combine(8, 800, 60);
  expect(Math.abs(ahead)).toBeLessThan(20);
  expect(Math.abs(rate)).toBeLessThan(1);
});

it('the measurement gains weight as exchanges are added', () => {
  const moves = [8, 32, 128, 255].map((count) => combine(count, 50, 0).ahead);
  expect(moves).toEqual(moves.toSorted((a, b) => a - b));
  expect(moves.at(-1)).toBeGreaterThan(40);
});

it('a clock that was measured only briefly follows the new measurement sooner', () => {
  expect(combine(16, 300, 0, 8).ahead).toBeGreaterThan(10 * combine(16, 300, 0).ahead);
});

it.each([20_000, 700_000, 60e6])(
  'a measured offset of %d us is accepted, and the rate stays between the measured and the predicted one',
  (far) => {
    const { ahead, rate } = combine(5, far, 30);
    expect(far - ahead).toBeLessThan(2_000);
    expect(rate).toBeGreaterThanOrEqual(0);
    expect(rate).toBeLessThanOrEqual(30);
  },
);

it("one wrong clock does not move the group's time or rate", () => {
  const clocks = [
    { at: 0, ahead: 10, rate: 1 },
    { at: 0, ahead: 20, rate: 2 },
    { at: 0, ahead: 9e6, rate: 900 },
  ];
  expect(medianEstimate(clocks, 1e6)).toEqual({ at: 1e6, ahead: 22, rate: 2 });
});
