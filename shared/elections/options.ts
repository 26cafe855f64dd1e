/** The options that all election algorithms share: timeouts, and when an election starts. */
import { type DetectorConfig, detectorDefaults } from '../detector/heartbeat.ts';
import type { NodeId } from '../protocol.ts';
import { type Duration, milliseconds, type Ppm, ppm, seconds } from '../time.ts';

export interface ElectionOptions {
  /**
   * `by-itself` (auto): nodes start elections when needed. `when-told` (manual): the highest node leads from the start, and only a command starts an
   * election, as on the lab sheet, where one node detects the crash. In the safe variant a leader always needs votes.
   */
  readonly begins: 'by-itself' | 'when-told';
  readonly detector: DetectorConfig;
  /** How long a node listens for a leader after a start or a pause, before it starts an election. */
  readonly listen: Duration;
  /** T_ok. Must be longer than a round trip. */
  readonly answerWithin: Duration;
  /** T_coord, counted from the start of the election. Must be longer than T_ok plus a round trip. */
  readonly coordinatorWithin: Duration;
  /** Safe variant: the length of a voter's grant. The leader gives up its lease `leaseMargin` early. */
  readonly lease: Duration;
  readonly leaseMargin: Duration;
  /** The drift bound for leases. It is larger than the one for clock error bounds, because an invalid lease does more harm. */
  readonly leaseRho: Ppm;
  /** The ring order. The default is ascending ids. */
  readonly ring?: readonly NodeId[];
  /** Turns the algorithm into a mutant (`shared/elections/mutant.ts`). */
  readonly plant?: (algorithm: never) => unknown;
}

/** Applies the configured mutant, if any, to the algorithm. */
export const applyMutant = <P>({ plant }: ElectionOptions, algorithm: P): P => (plant === undefined ? algorithm : (plant(algorithm as never) as P));

export const optionDefaults: ElectionOptions = {
  begins: 'by-itself',
  detector: detectorDefaults,
  listen: milliseconds(500),
  answerWithin: milliseconds(100),
  coordinatorWithin: milliseconds(300),
  lease: seconds(1),
  leaseMargin: milliseconds(10),
  leaseRho: ppm(500),
};
