/** Converts an event into samples for counters and histograms. */

import type { LedgerEvent } from '../../algorithms/ledger/ledger.ts';
import type { MutexEvent } from '../../algorithms/locks/events.ts';
import type { Duration } from '../../core/time.ts';
import type { HistoryEvent } from '../history.ts';
import type { MetricName } from './metrics.ts';

/** An increment of a counter, or an observation for a histogram. */
export interface Sample {
  readonly metric: MetricName;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** `nameOf` returns a peer's name, which is its label value. */
export function metricSamplesOf(
  event: HistoryEvent | MutexEvent | LedgerEvent,
  nameOf: (id: number) => string,
): readonly Sample[] {
  switch (event.kind) {
    case 'berkeley.sampled':
      return [roundTrip('berkeley', event.roundTrip)];
    case 'cristian.sampled':
      return [roundTrip('cristian', event.roundTrip)];
    case 'marzullo.sampled':
      return [roundTrip('marzullo', event.roundTrip)];
    case 'berkeley.round-finished':
      return [
        round('berkeley', 'ok'),
        sample(
          'lockstep_sync_samples_discarded_total',
          { reason: 'outlier' },
          Math.max(0, event.heard - event.agreeing),
        ),
      ];
    case 'berkeley.round-refused':
      return [round('berkeley', 'refused')];
    case 'berkeley.adjusted':
    case 'program.adjusted':
      return [correction(event.how, event.by)];
    case 'cristian.read':
      return [round('cristian', 'ok'), correction(event.how, event.by)];
    case 'cristian.failed':
      return [round('cristian', failureResults[event.reason])];
    case 'marzullo.selected':
      return [
        round('marzullo', 'ok'),
        sample('lockstep_sync_samples_discarded_total', { reason: 'outlier' }, event.falsetickers.length),
        correction(event.how, event.by),
      ];
    case 'marzullo.refused':
      return [round('marzullo', 'refused')];
    case 'berkeley.ignored':
    case 'cristian.ignored':
    case 'marzullo.ignored':
      return samplesOfIgnored(event.reason);
    case 'clock.fault':
      // Reverting a fault does not count as a fault.
      return event.fault === 'thaw' || event.fault === 'steady'
        ? []
        : [sample('lockstep_clock_faults_total', { kind: event.fault })];
    case 'message.received':
      // A negative delay means that the sender's true time comes from another host.
      return event.delayUs < 0
        ? []
        : [sample('lockstep_link_delay_seconds', { peer: nameOf(event.from) }, inSeconds(event.delayUs))];
    case 'election.stale':
      return [rejectedFrame('stale')];
    case 'node.ignored':
      return [rejectedFrame('switched_off')];
    case 'heartbeat.suspected':
      return [sample('lockstep_suspicions_total', { why: event.why })];
    case 'mutex.entered':
      return [sample('lockstep_mutex_wait_seconds', {}, inSeconds(event.waited))];
    case 'mutex.exited':
      return [sample('lockstep_mutex_hold_seconds', {}, inSeconds(event.held))];
    case 'mutex.blocked':
      // An empty list marks the end of a wait that was counted when it began.
      return event.on.length === 0 ? [] : [incident('blocked')];
    case 'mutex.recovered':
      return [incident('recovered')];
    case 'mutex.skipped':
    case 'mutex.lapsed':
    case 'mutex.reclaimed':
    case 'mutex.regenerated':
    case 'mutex.fenced':
    case 'mutex.unwritten':
      return [incident(event.kind.slice('mutex.'.length))];
    case 'mutex.refused':
      return [rejectedFrame(event.why === 'duplicate' ? 'duplicate' : 'stale')];
    case 'ledger.accepted':
      return [sample('lockstep_ledger_writes_total', { result: event.stale ? 'stale_accepted' : 'accepted' })];
    case 'ledger.refused':
      return [sample('lockstep_ledger_writes_total', { result: 'refused' })];
    default:
      return [];
  }
}

const failureResults = {
  timeout: 'timeout',
  contradiction: 'rejected',
  panic: 'rejected',
  'server-not-synchronized': 'refused',
} as const;

const inSeconds = (us: number): number => us / 1e6;

const sample = (metric: MetricName, labels: Sample['labels'], value = 1): Sample => ({ metric, labels, value });
const incident = (what: string): Sample => sample('lockstep_mutex_incidents_total', { what });
const rejectedFrame = (reason: 'stale' | 'duplicate' | 'switched_off'): Sample =>
  sample('lockstep_frames_rejected_total', { reason });
const round = (algorithm: 'cristian' | 'berkeley' | 'marzullo', result: string): Sample =>
  sample('lockstep_sync_rounds_total', { algorithm, result });
const roundTrip = (algorithm: 'cristian' | 'berkeley' | 'marzullo', duration: Duration): Sample =>
  sample('lockstep_sync_round_trip_seconds', { algorithm }, inSeconds(duration));

function correction(how: 'step' | 'slew', by: Duration): Sample {
  const direction = by < 0 ? 'backward' : 'forward';
  return how === 'step'
    ? sample('lockstep_clock_steps_total', { direction })
    : sample('lockstep_clock_slewed_seconds_total', { direction }, inSeconds(Math.abs(by)));
}

/** A stale command counts as a rejected frame. A late or unrequested reply counts as a discarded sample. */
function samplesOfIgnored(
  reason: Extract<HistoryEvent, { kind: 'berkeley.ignored' | 'cristian.ignored' | 'marzullo.ignored' }>['reason'],
): readonly Sample[] {
  switch (reason) {
    case 'stale-term':
      return [rejectedFrame('stale')];
    case 'stale-round':
      return [sample('lockstep_sync_samples_discarded_total', { reason: 'stale' })];
    case 'unasked':
    case 'slow':
      return [sample('lockstep_sync_samples_discarded_total', { reason: 'slow' })];
    case 'not-leader':
    case 'not-synchronized':
    case 'panic':
      return [];
  }
}
