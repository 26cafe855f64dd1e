/**
 * Sets the gauges that are read from a node at each Prometheus scrape. All values belong to one instant, so the
 * estimated offset, the true offset and the error bound can be compared.
 */

import type { Oscillator } from '../../../shared/algorithms/clocks/oscillator.ts';
import type { LinkRule } from '../../../shared/runtime/faults/link-rules.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { type ActiveFaultLabel, clockStates } from '../../../shared/runtime/metrics/metrics.ts';
import { syncStateOf } from '../../../shared/runtime/node/node.ts';
import { driftOf } from '../../../shared/runtime/view.ts';
import type { Peer } from '../../common/cluster.ts';
import type { OscillatorConfig } from '../../common/config/node-config.ts';
import type { Meters } from '../../common/metrics.ts';
import type { LocalSnapshot } from '../runtime.ts';

const inSeconds = (us: number | null | undefined, otherwise = Number.NaN): number =>
  us === null || us === undefined ? otherwise : us / 1e6;
const ratio = (ppm: number): number => ppm / 1e6;
const flag = (value: boolean): number => (value ? 1 : 0);

export function setClockGauges(meters: Meters, { line, clock, state }: LocalSnapshot): void {
  const sync = syncStateOf(state);
  // The error bound has two parts: the error of the last sample (half a round trip, in both Cristian and Berkeley), and
  // the amount that the bound has grown since then because clocks drift.
  const error = sync.leading ? clock.boundUs : sync.errorBound?.error;
  const growth = clock.boundUs === null || error === null || error === undefined ? null : clock.boundUs - error;
  const gauges = {
    lockstep_clock_error_seconds: inSeconds(clock.errorUs),
    lockstep_clock_offset_from_leader_seconds: inSeconds(clock.offsetFromLeaderUs),
    lockstep_clock_true_offset_from_leader_seconds: inSeconds(clock.trueOffsetFromLeaderUs),
    lockstep_clock_offset_bound_seconds: inSeconds(clock.boundUs, Number.POSITIVE_INFINITY),
    lockstep_clock_offset_steady_bound_seconds: inSeconds(clock.steadyUs, Number.POSITIVE_INFINITY),
    lockstep_clock_drift_estimate_ratio: ratio(driftOf(state)?.rate ?? Number.NaN),
    lockstep_clock_frequency_error_ratio: ratio(line.driftPpm),
    lockstep_clock_frequency_correction_ratio: ratio(line.frequencyPpm),
    lockstep_clock_correction_pending_seconds: inSeconds(line.pendingUs),
    lockstep_sync_root_delay_seconds: 2 * inSeconds(error),
    lockstep_sync_root_dispersion_seconds: inSeconds(growth),
    lockstep_election_is_leader: flag(sync.leading),
    lockstep_election_has_leader: flag(sync.leader !== undefined),
    lockstep_election_leader_id: sync.leader ?? Number.NaN,
    lockstep_election_term: sync.term?.number ?? 0,
  } as const;
  for (const name of Object.keys(gauges) as (keyof typeof gauges)[]) meters.set(name, {}, gauges[name]);
  for (const [status, label] of Object.entries(clockStates))
    meters.set('lockstep_clock_state', { state: label }, flag(line.status === status));
}

/** The state of the links to the peers. */
export interface LinkStatus {
  isUp(id: Peer['id']): boolean;
  queued(id: Peer['id']): number;
}

export function setPeerGauges(meters: Meters, peers: readonly Peer[], links: LinkStatus): void {
  for (const { id, name } of peers) {
    meters.set('lockstep_peer_up', { peer: name }, flag(links.isUp(id)));
    meters.set('lockstep_peer_send_queue_bytes', { peer: name }, links.queued(id));
  }
}

export interface FaultSources {
  readonly oscillator: Oscillator;
  /** The configured drift of the raw clock, and its wander (the random variation of that drift). */
  readonly configured: Pick<OscillatorConfig, 'drift' | 'wander'>;
  readonly rules: readonly LinkRule[];
  /** The number of active `lie` faults. */
  readonly lies: number;
}

/** Counts the active faults. Link delays and the configured drift and wander are not faults. */
export function setFaultGauges(meters: Meters, { oscillator, configured, rules, lies }: FaultSources): void {
  const { variation } = oscillator;
  const faults = {
    drift: flag(oscillator.baseRate !== configured.drift),
    freeze: flag(oscillator.frozen),
    strobe: flag(variation?.kind === 'strobe'),
    wander: flag(variation?.kind === 'wander' && variation.deviation !== configured.wander),
    sine: flag(variation?.kind === 'periodic'),
    lie: lies,
    loss: rules.filter((rule) => rule.does === 'burst' || (rule.does === 'lose' && rule.probability > 0)).length,
  } satisfies Readonly<Record<ActiveFaultLabel, number>>;
  for (const [kind, count] of Object.entries(faults)) meters.set('lockstep_faults_active', { kind }, count);
}

/**
 * Sets the gauges for the clock readings of these peers to NaN. Called before the first reading, after a disconnect,
 * and after an election.
 */
export function clearReadings(meters: Meters, peers: readonly Pick<Peer, 'name'>[]): void {
  for (const { name } of peers)
    for (const metric of [
      'lockstep_peer_offset_seconds',
      'lockstep_peer_round_trip_seconds',
      'lockstep_peer_line_exchanges',
    ] as const)
      meters.set(metric, { peer: name }, Number.NaN);
}

/** Updates the gauges that hold the most recent value from an event. */
export function recordReading(
  meters: Meters,
  event: HistoryEvent,
  wallUs: number,
  nameOf: (id: number) => string,
): void {
  switch (event.kind) {
    case 'berkeley.sampled':
    case 'marzullo.sampled':
      meters.set('lockstep_peer_offset_seconds', { peer: nameOf(event.of) }, inSeconds(event.offset));
      meters.set('lockstep_peer_round_trip_seconds', { peer: nameOf(event.of) }, inSeconds(event.roundTrip));
      break;
    case 'cristian.read':
      meters.set('lockstep_peer_offset_seconds', { peer: nameOf(event.of) }, inSeconds(event.by));
      meters.set('lockstep_peer_round_trip_seconds', { peer: nameOf(event.of) }, inSeconds(event.roundTrip));
      meters.set('lockstep_sync_last_success_timestamp_seconds', {}, inSeconds(wallUs));
      break;
    case 'clock.fitted':
      meters.set('lockstep_peer_line_exchanges', { peer: nameOf(event.of) }, event.exchanges);
      break;
    case 'berkeley.adjusted':
    case 'program.adjusted':
    case 'marzullo.selected':
      meters.set('lockstep_sync_last_success_timestamp_seconds', {}, inSeconds(wallUs));
      break;
  }
}
