/**
 * Holdover in Berkeley's algorithm. In holdover, clocks keep their time and rate after a change of leader, until the
 * new measurements are good enough. A new coordinator assumes that the clocks of its peers still agree with each other.
 */
import { compareTerms, type Reading } from '../../../../core/protocol.ts';
import { type Duration, magnitude, none, type Ppm } from '../../../../core/time.ts';
import type { FittedLine } from '../../disciplines/descriptor.ts';
import {
  type ClockEstimate,
  type Evidence,
  evidenceOf,
  holdoverOf,
  keepsTime,
  medianEstimate,
  ownEstimate,
  remoteEstimate,
} from '../../holdover.ts';
import type { Round, SyncState } from '../../sync-state.ts';
import { averageOffsets, median } from '../averaging-rules.ts';
import type { Config, State } from '../types.ts';
import type { CoordinatorHoldover, TrackedPeer } from './types.ts';

/** Returns `undefined` unless this node is the new coordinator. */
export function beginHoldover(config: Config, sync: SyncState, now: Reading): CoordinatorHoldover | undefined {
  const since = keepsTime(config.policy, now.frequency) ? sync.corrected?.in : undefined;
  const own = holdoverOf(sync, { period: config.period, perPeriod: config.probes }, now);
  return sync.leading ? { began: now.raw, own: own && since && { ...own, since } } : undefined;
}

/** The clock that the group had under the previous coordinator. */
export interface GroupClock {
  readonly group: ClockEstimate;
  readonly evidence: Evidence;
  /** True if the coordinator was not part of the group, and knows its time only by reading the peers. */
  readonly adopted: boolean;
}

/**
 * A clock may miss this many rounds and still count as part of the group. Rounds are missed because an adjustment may
 * be lost, and because a coordinator that fails during a round has adjusted only some peers.
 */
const missedRounds = 3;

const isBehind = (own: Round, other: Round): boolean =>
  (compareTerms(other.term, own.term) || other.round - own.round - missedRounds) > 0;

/**
 * Returns `undefined` if no peer is in holdover. `measured` lists the peers that replied in this round, each with the
 * line that was fitted to the readings of its clock.
 */
export function groupClock(
  { period, probes }: Config,
  { holdover }: State,
  measured: readonly { readonly peer: TrackedPeer; readonly line: FittedLine }[],
  now: Reading,
): GroupClock | undefined {
  const held = measured.flatMap(({ peer, line }) => (peer.held === undefined ? [] : [{ ...peer.held, line }]));
  if (holdover === undefined || held.length === 0) return undefined;
  const { own, began } = holdover;
  if (own !== undefined && !held.some(({ since }) => isBehind(own.since, since)))
    return { group: ownEstimate(own.clock), evidence: own.evidence, adopted: false };
  const estimates = held.map(({ clock, line }) => remoteEstimate(clock, line));
  // Peers do not report for how long the previous coordinator measured them, so the longest time is assumed. If the
  // time was short, the new readings will contradict the predicted group clock, and get more weight than it.
  const evidence = evidenceOf({ period, perPeriod: probes }, Number.POSITIVE_INFINITY, began);
  return { group: medianEstimate(estimates, now.raw), evidence, adopted: true };
}

/**
 * The group keeps its rate until most peers have been read this often, which takes 26 s by default. That is shorter than
 * the rest of the holdover, because the previous coordinator may have had only seconds to measure the rate.
 */
const exchangesForRate = 64;

/** The group's rate under the previous coordinator, or `undefined` if the new one can compute its own. */
export function heldRate(held: GroupClock | undefined, peers: readonly TrackedPeer[]): Ppm | undefined {
  const wellKnown = peers.filter(({ track }) => track.exchanges.length >= exchangesForRate);
  return 2 * wellKnown.length > peers.length ? undefined : held?.group.rate;
}

/**
 * A coordinator that is still adopting the group's time votes for that time, so that the error of its own clock does
 * not move the group. Most of its peers must agree for that: a vote halfway between a correct and a faulty clock could
 * give the faulty one a majority.
 */
export function groupOffset({ gamma }: Config, peerOffsets: readonly Duration[]): Duration {
  const isAgreed = averageOffsets('gamma', peerOffsets, gamma).kind === 'agreed';
  return isAgreed && magnitude(median(peerOffsets)) <= gamma ? median(peerOffsets) : none;
}
