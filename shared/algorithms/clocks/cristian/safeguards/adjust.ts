/** The client's state after a reading: a new error bound, or the reason for a failure. */

import type { Effect, NodeId, Step } from '../../../../core/protocol.ts';
import { assumeSlewOver } from '../../leader-slew.ts';
import { acceptSample, markDisrupted, recordCorrection, statusChange } from '../../sync-state.ts';
import type { ConfigWithMethod } from '../method.ts';
import type { Config, Cristian, Event, State } from '../types.ts';
import type { AcceptedReading, Contradiction } from './reading.ts';

/** A client that is on probation corrects its clock, but reports no error bound yet. */
export function recordReading(
  config: Config,
  state: State,
  { errorBound, sample, line, steady }: AcceptedReading,
): State {
  const { sync, track } = state;
  const isOnProbation = track !== undefined && track.probation > 0;
  const corrected = isOnProbation
    ? recordCorrection(sync, errorBound)
    : acceptSample(sync, assumeSlewOver(config, errorBound), sample);
  return { ...state, sync: corrected, track: track && { ...track, line, steady } };
}

/** Fails the reading and withdraws the error bound, which the failure has disproved. */
export function withdrawBound(
  state: State,
  reason: 'panic' | 'contradiction',
  of: NodeId,
  { why, sample }: Omit<Contradiction, 'kind'>,
): Step<Cristian> {
  const sync = markDisrupted(state.sync, why, sample);
  const { effects } = failReading(state, reason, of);
  return { state: { ...state, sync }, effects: [...effects, ...statusChange(state.sync, sync)] };
}

export const failReading = (
  state: State,
  reason: Extract<Event, { kind: 'cristian.failed' }>['reason'],
  of: NodeId,
): Step<Cristian> => ({
  state,
  effects: [
    { kind: 'clear-timer', timer: 'cristian.attempt' },
    { kind: 'emit', event: { kind: 'cristian.failed', reason, of } },
  ],
});

/** A first fitted reading knows no rate yet, and a spread one takes a period. So with large drifts no period may pass between them. */
export function beginSpreading(
  { method, retryAfter }: ConfigWithMethod,
  before: State,
  after: State,
): readonly Effect<Cristian>[] {
  const isFirst = method.requestSpacing(before) === undefined && method.requestSpacing(after) !== undefined;
  return isFirst && retryAfter !== undefined
    ? [{ kind: 'set-timer', timer: 'cristian.reading', after: retryAfter }]
    : [];
}
