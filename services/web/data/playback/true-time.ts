/**
 * Estimates the current true time in the browser. The console sends ticks, and each tick carries its true time. The
 * estimate is the time of the newest tick, extrapolated with the browser's clock.
 *
 * A tick always arrives late, never early, so the recent tick with the smallest delay gives the best estimate. The
 * estimate may slowly move back, because the browser's clock drifts from true time. The estimate is reset if it is
 * wrong by seconds, because the ticks then come from another server.
 */
export interface TrueTimeEstimator {
  addTick(atUs: number, nowMs: number): void;
  /**
   * Returns true time in microseconds at browser time `nowMs`, or 0 before the first tick. The result stops growing one
   * second after the newest tick, so that a disconnected web UI does not show running clocks.
   */
  at(nowMs: number): number;
}

const slipUs = 200;
const resetThresholdUs = 2_000_000;
const maxExtrapolationUs = 1_000_000;

export function createTrueTimeEstimator(): TrueTimeEstimator {
  let skew: number | undefined;
  let newestUs = 0;
  return {
    addTick(atUs, nowMs) {
      newestUs = atUs;
      const measured = atUs - nowMs * 1_000;
      skew =
        skew === undefined || Math.abs(measured - skew) > resetThresholdUs
          ? measured
          : Math.max(measured, skew - slipUs);
    },
    at: (nowMs) => (skew === undefined ? 0 : Math.min(nowMs * 1_000 + skew, newestUs + maxExtrapolationUs)),
  };
}
