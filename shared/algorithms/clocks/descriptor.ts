/** The descriptor of a clock algorithm: its publication, messages, assumptions, waits and message cost. */
import type { Assumption } from '../../core/assumptions.ts';
import type { Descriptor } from '../../core/descriptor.ts';
import type { Duration } from '../../core/time.ts';

/** How long a clock algorithm may wait, with given settings. The checkers take their time limits from this. */
export interface ClockWaits {
  /** The wait before the first round or reading. It begins again after each change of leader, and after a switch. */
  readonly settle: Duration;
  /** The longest time from the start of one round or reading to the start of the next. */
  readonly period: Duration;
  /** The longest round trip that the timeouts allow for. */
  readonly roundTrip: Duration;
}

/**
 * For a clock algorithm, safety means that the error bound holds, and liveness that the clock is eventually corrected.
 * Any message may be lost. None is resent, because its timestamp would be out of date.
 */
export interface ClockDescriptor<Settings = never> extends Descriptor {
  readonly waits: (settings: Settings) => ClockWaits;
  /** The number of messages in one round or reading with `others` nodes and `probes` requests per node. */
  readonly cost: (others: number, probes: number) => number;
}

/**
 * The assumptions behind the error bound of a remote clock reading (Cristian 1989), chiefly a known maximum drift (rho)
 * and a known minimum delay.
 */
export const remoteReadingAssumptions: readonly Assumption[] = [
  'honest-clocks',
  'continuous-clocks',
  'bounded-drift',
  'least-delay',
];
