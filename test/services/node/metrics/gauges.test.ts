/** The clock gauges of a node at one instant, in seconds. An unknown value is NaN, and an unknown bound is infinite. */
import { expect, it } from 'vitest';
import { setClockGauges } from '../../../../services/node/metrics/gauges.ts';
import type { LocalSnapshot } from '../../../../services/node/runtime.ts';
import type { DriftSample } from '../../../../shared/algorithms/clocks/estimation/drift.ts';
import { initialSyncState, type SyncState } from '../../../../shared/algorithms/clocks/sync-state.ts';
import { incarnation, nodeId } from '../../../../shared/core/protocol.ts';
import { microseconds, ppm, type RawTime, seconds } from '../../../../shared/core/time.ts';
import type { MetricName } from '../../../../shared/runtime/metrics/metrics.ts';

function gauges({
  line = {},
  clock = {},
  sync = {},
}: {
  readonly line?: object;
  readonly clock?: object;
  readonly sync?: Partial<SyncState>;
}) {
  const values: Record<string, number> = {};
  const set = (metric: MetricName, labels: Readonly<Record<string, string>>, value: number): void => {
    values[[metric.replace('lockstep_', ''), ...Object.values(labels)].join(' ')] = value;
  };
  const snapshot = {
    line,
    clock,
    state: { role: 'device', clock: { state: { sync: { ...initialSyncState, ...sync } } } },
  };
  setClockGauges({ set } as unknown as Parameters<typeof setClockGauges>[0], snapshot as unknown as LocalSnapshot);
  return values;
}

/** One reading a second of a raw clock that is 40 ppm faster than the leader's. */
const samples = Array.from(
  { length: 8 },
  (_, second): DriftSample => ({
    at: seconds(second) as number as RawTime,
    correction: microseconds(-40 * second),
    pending: microseconds(0),
    error: microseconds(1),
    growth: ppm(0),
    free: microseconds(-40 * second),
    apart: ppm(0),
  }),
);

it('a follower exports each value under its own name', () => {
  const values = gauges({
    line: { driftPpm: 110, frequencyPpm: -40, pendingUs: 1_200, status: 'free-running' },
    clock: {
      errorUs: -1_000,
      offsetFromLeaderUs: 2_000,
      trueOffsetFromLeaderUs: 3_000,
      boundUs: 9_000,
      steadyUs: 8_000,
    },
    sync: {
      leader: nodeId(4),
      term: { number: 7, node: nodeId(4), incarnation: incarnation(9) },
      errorBound: { leaderPending: microseconds(0), error: microseconds(6_500), asOf: 0 as RawTime, growth: ppm(400) },
      samples,
    },
  });
  const { clock_drift_estimate_ratio: drift, ...rest } = values;
  expect(drift).toBeCloseTo(0.00004, 6);
  expect(rest).toEqual({
    clock_error_seconds: -0.001,
    clock_offset_from_leader_seconds: 0.002,
    clock_true_offset_from_leader_seconds: 0.003,
    clock_offset_bound_seconds: 0.009,
    clock_offset_steady_bound_seconds: 0.008,
    clock_frequency_error_ratio: 0.00011,
    clock_frequency_correction_ratio: -0.00004,
    clock_correction_pending_seconds: 0.0012,
    sync_root_delay_seconds: 0.013,
    sync_root_dispersion_seconds: 0.0025,
    election_is_leader: 0,
    election_has_leader: 1,
    election_leader_id: 4,
    election_term: 7,
    'clock_state unknown': 0,
    'clock_state synchronized': 0,
    'clock_state free_running': 1,
    'clock_state disrupted': 0,
  });
});

it('a leader exports an offset of zero, because it is its own reference', () => {
  const values = gauges({
    line: { driftPpm: 0, frequencyPpm: 0, pendingUs: -500, status: 'synchronized' },
    clock: { errorUs: 4_000, offsetFromLeaderUs: 0, trueOffsetFromLeaderUs: 0, boundUs: 0 },
    sync: { leader: nodeId(1), leading: true },
  });
  expect(values).toMatchObject({
    clock_error_seconds: 0.004,
    clock_offset_from_leader_seconds: 0,
    clock_offset_bound_seconds: 0,
    clock_offset_steady_bound_seconds: Number.POSITIVE_INFINITY,
    clock_correction_pending_seconds: -0.0005,
    sync_root_delay_seconds: 0,
    sync_root_dispersion_seconds: 0,
    election_is_leader: 1,
    election_has_leader: 1,
    'clock_state synchronized': 1,
  });
});

it('an unsynchronised clock exports no offset and an infinite bound', () => {
  const values = gauges({
    line: { driftPpm: 0, frequencyPpm: 0, pendingUs: 0, status: 'unknown' },
    clock: { errorUs: 1, offsetFromLeaderUs: null, trueOffsetFromLeaderUs: null, boundUs: null },
  });
  expect(values).toMatchObject({
    clock_offset_from_leader_seconds: Number.NaN,
    clock_true_offset_from_leader_seconds: Number.NaN,
    clock_offset_bound_seconds: Number.POSITIVE_INFINITY,
    clock_offset_steady_bound_seconds: Number.POSITIVE_INFINITY,
    clock_drift_estimate_ratio: Number.NaN,
    sync_root_delay_seconds: Number.NaN,
    sync_root_dispersion_seconds: Number.NaN,
    election_has_leader: 0,
    election_leader_id: Number.NaN,
    election_term: 0,
    'clock_state unknown': 1,
  });
});
