/** What the events of one incarnation say about its clock, beyond the current clock segment. */
import { noPeerAnswered } from '../algorithms/clocks/berkeley/types.ts';
import { beyondPanicLimit } from '../algorithms/clocks/correction.ts';
import { defaultPolicy, usualErrorUs } from '../core/correction-policy.ts';
import type { HistoryEvent } from './history.ts';

/** A field that does not apply is absent, so the record of a healthy clock is empty. */
export interface ClockRecord {
  /** The number of corrections since the node's start, for as long as the next one may be a step. */
  readonly earlyCorrections?: number | undefined;
  /** The clock has had no correction since its start, or since its last fault. */
  readonly awaitsCorrection?: true | undefined;
  /** The node has refused its latest correction, which was beyond the panic limit. */
  readonly isRefusing?: true | undefined;
  /** The node is a Berkeley leader that has never been corrected, and that no member answers. So it serves no time. */
  readonly awaitsMember?: true | undefined;
  /** The raw clock keeps jumping forwards and back by this amount. */
  readonly strobeUs?: number | undefined;
  /** The error of the clock at the node's start, if that was more than `usualErrorUs`. A restart brings it back. */
  readonly startErrorUs?: number | undefined;
}

export function updateClockRecord(record: ClockRecord, event: HistoryEvent): ClockRecord {
  switch (event.kind) {
    case 'node.started': {
      const startErrorUs = event.clockUs - event.trueUs;
      return {
        earlyCorrections: 0,
        awaitsCorrection: true,
        ...(Math.abs(startErrorUs) > usualErrorUs && { startErrorUs }),
      };
    }
    case 'clock.fault': {
      // A raw clock has only one of these variations at a time.
      const endsStrobe = event.fault === 'steady' || event.fault === 'wander' || event.fault === 'sine';
      const strobeUs = event.fault === 'strobe' ? event.by : endsStrobe ? undefined : record.strobeUs;
      return { ...record, awaitsCorrection: true, strobeUs };
    }
    case 'berkeley.round-refused':
      return {
        ...record,
        awaitsMember: (event.reason === noPeerAnswered && record.earlyCorrections === 0) || undefined,
      };
    case 'berkeley.ignored':
    case 'cristian.failed':
      return event.reason === 'panic' ? { ...record, isRefusing: true } : record;
    case 'marzullo.refused':
      return event.reason === beyondPanicLimit ? { ...record, isRefusing: true } : record;
    case 'berkeley.adjusted':
    case 'cristian.read':
    case 'marzullo.selected':
    case 'program.adjusted': {
      const { earlyCorrections = defaultPolicy.stepsWithin, strobeUs, startErrorUs } = record;
      return {
        ...(earlyCorrections + 1 < defaultPolicy.stepsWithin && { earlyCorrections: earlyCorrections + 1 }),
        ...(strobeUs !== undefined && { strobeUs }),
        ...(startErrorUs !== undefined && { startErrorUs }),
      };
    }
    default:
      return record;
  }
}
