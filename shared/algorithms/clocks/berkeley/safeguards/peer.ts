/** A peer's records of a round, and its error bound. */

import type { NodeId, Reading, Step } from '../../../../core/protocol.ts';
import {
  type ClockTime,
  type Duration,
  elapsed,
  maxDriftOver,
  minus,
  ppm,
  type RawTime,
  sum,
} from '../../../../core/time.ts';
import { beyondPanicLimit } from '../../correction.ts';
import { assumeSlewOver } from '../../leader-slew.ts';
import {
  acceptSample,
  findContradiction,
  isNewer,
  markDisrupted,
  maxRelativeDrift,
  recordCorrection,
  type SyncState,
  statusChange,
  targetOf,
  withLeader,
} from '../../sync-state.ts';
import type { Adjust, Poll, Report } from '../messages.ts';
import type { Berkeley, Config, State } from '../types.ts';
import { reportedStatusOf, statusOf } from './eligibility.ts';
import { ignoreMessage } from './guards.ts';

/** Records the round and the term of a poll, so that the peer accepts only the adjustment of that round. */
export function notePoll(state: State, from: NodeId, { term, round }: Poll): State {
  const isNewTerm = isNewer(state.sync, term);
  const sync = isNewTerm ? withLeader(state.sync, from, term, state.member.self) : state.sync;
  const last = isNewTerm ? undefined : state.reported;
  return { ...state, sync, reported: last?.round === round ? last : { round, adjusted: false } };
}

/** The report of `clock`, in answer to a poll that left at `origin`. */
export function buildReport(
  config: Config,
  { member, sync }: State,
  { term, round, probe }: Poll,
  clock: ClockTime,
  origin: RawTime,
  now: Reading,
): Report {
  const report: Report = {
    kind: 'berkeley.report',
    term,
    round,
    probe,
    incarnation: member.incarnation,
    origin,
    arrived: now.raw,
    clock,
    corrected: (clock - now.raw) as Duration,
    frequency: now.frequency,
    inStep: sync.corrected?.in ?? null,
  };
  const status = statusOf(sync);
  return reportedStatusOf(config, report) === status ? report : { ...report, status };
}

/** The peer's state after it has applied an adjustment. */
export const recordAdjustment = (config: Config, state: State, adjust: Adjust, now: Reading): State => ({
  ...state,
  sync: updateErrorBound(config, state.sync, adjust, now),
  reported: { round: adjust.round, adjusted: true },
});

/**
 * A correction beyond the panic limit is too large to apply. It still proves that this clock or the coordinator's is
 * wrong, so this node stops reporting an error bound.
 */
export function refuseAdjustment(state: State, from: NodeId): Step<Berkeley> {
  const sync = { ...markDisrupted(state.sync, beyondPanicLimit), corrected: undefined, isRefusing: true };
  return {
    state: { ...state, sync },
    effects: [...ignoreMessage(state, 'panic', from).effects, ...statusChange(state.sync, sync)],
  };
}

/**
 * Derives the error bound from the coordinator's reading at `asOf`, unless that reading contradicts the previous one.
 */
function updateErrorBound(config: Config, sync: SyncState, adjust: Adjust, now: Reading): SyncState {
  const { rho } = config;
  const { round, by, asOf: at, corrected, pending, limit } = adjust;
  // Between the coordinator's reading and the arrival of the adjustment, this clock still ran at its old frequency.
  // That adds to the error.
  const frequencyError = maxDriftOver(elapsed(at, now.raw), ppm(Math.abs(adjust.frequency - now.frequency)));
  const error = sum(adjust.error, frequencyError);
  const growth = ppm(maxRelativeDrift(rho) + limit);
  const target = sum((targetOf(now) - now.raw) as Duration, by);
  const sample = {
    at,
    correction: target,
    pending,
    error,
    growth,
    free: minus(target, corrected),
    apart: maxRelativeDrift(rho),
  };
  const why = findContradiction(sync, sample, now);
  if (why !== undefined) return recordCorrection(markDisrupted(sync, why, sample), { error, asOf: at }, round);
  const steady =
    adjust.steady === null ? undefined : { ...adjust.steady, error: sum(adjust.steady.error, frequencyError) };
  const bound = assumeSlewOver(config, { leaderPending: pending, error, asOf: at, growth, steady });
  return acceptSample(sync, bound, sample, round);
}
