/** The options that all election algorithms share: timeouts, and when an election starts. */

import type { NodeId } from '../../core/protocol.ts';
import { type Duration, milliseconds, type Ppm, ppm, seconds } from '../../core/time.ts';
import { type DetectorConfig, detectorDefaults } from '../failure-detector/heartbeat.ts';

export const electionStarts = ['auto', 'manual'] as const;
export type ElectionStart = (typeof electionStarts)[number];

export interface ElectionOptions {
  /**
   * `auto`: nodes start elections when needed. `manual`: the highest node leads from the start, and only a command
   * starts an election, as on the lab sheet, where one node detects the crash. In safe mode (Bully with majority
   * votes), no node leads without votes, even at the start.
   */
  readonly begins: ElectionStart;
  /** Whether a member that starts waits for the others (`shared/runtime/node/startup-waits.ts`). Only with `auto`. */
  readonly waitsForMembers?: boolean;
  readonly detector: DetectorConfig;
  /** How long a node listens for a leader after a start or a pause, before it starts an election. */
  readonly listen: Duration;
  /** T_ok: how long a node waits for an answer to ELECTION. Must be longer than a round trip. */
  readonly answerWithin: Duration;
  /**
   * The part of T_ok that the links need, if T_ok is longer because it also allows for a busy machine. A ring needs this
   * part for each hop, and the rest once for each lap.
   */
  readonly hopWithin?: Duration;
  /**
   * T_coord: how long a node waits for the winner's announcement, from the start of the election. Must be longer than
   * T_ok plus a round trip.
   */
  readonly coordinatorWithin: Duration;
  /** The unit of the backoff (`backoff.ts`), if it is shorter than T_coord. */
  readonly backoffUnit?: Duration;
  /** In safe mode: how long a vote stays valid. The leader gives up its lease earlier than that, by `leaseMargin`. */
  readonly lease: Duration;
  readonly leaseMargin: Duration;
  /**
   * The maximum drift that leases assume. It is larger than the drift that clock error bounds assume, because an
   * invalid lease does more harm than a wrong error bound.
   */
  readonly leaseRho: Ppm;
  /** The ring order. The default is ascending ids. */
  readonly ring?: readonly NodeId[];
  /** Adds a deliberate bug, which turns the algorithm into a mutant (`shared/algorithms/elections/mutant.ts`). */
  readonly plant?: (algorithm: never) => unknown;
}

/** How long a message may take to pass through all members. */
export const lapTimeOf = ({ answerWithin, hopWithin = answerWithin }: ElectionOptions, members: number): Duration =>
  (members * hopWithin + (members === 0 ? 0 : answerWithin - hopWithin)) as Duration;

/** Applies the configured mutant, if any, to the algorithm. */
export const applyMutant = <P>({ plant }: ElectionOptions, algorithm: P): P =>
  plant === undefined ? algorithm : (plant(algorithm as never) as P);

export const optionDefaults: ElectionOptions = {
  begins: 'auto',
  detector: detectorDefaults,
  listen: milliseconds(500),
  answerWithin: milliseconds(100),
  coordinatorWithin: milliseconds(300),
  lease: seconds(1),
  leaseMargin: milliseconds(10),
  leaseRho: ppm(500),
};
