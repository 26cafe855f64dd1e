/**
 * Whose clock may count in a round. The rule is the same for the coordinator and its peers.
 *
 * A node that has just started does not know the group's time, and one that refuses its adjustment has left the group.
 * So only corrected clocks count. If there are none, the uncorrected ones do, and refusing ones come last.
 */
import { magnitude, none } from '../../../../core/time.ts';
import type { SyncState } from '../../sync-state.ts';
import type { Report } from '../messages.ts';
import type { Measurement } from '../method.ts';
import type { Config, CorrectionStatus, Gathering, State, Voter } from '../types.ts';

export function statusOf({ isRefusing, updates, corrected }: SyncState): CorrectionStatus {
  if (isRefusing) return 'refusing';
  return updates === 0 && corrected === undefined ? 'uncorrected' : 'corrected';
}

/**
 * A report has `status` only if its other fields would mislead. The digests of stored runs depend on that. A small sum
 * of corrections proves nothing: a node restores its frequency correction when it starts.
 */
export const reportedStatusOf = ({ gamma }: Config, { status, inStep, corrected }: Report): CorrectionStatus =>
  status ?? (inStep !== null || magnitude(corrected) > gamma ? 'corrected' : 'uncorrected');

export const hasCorrectedPeer = ({ statuses }: Gathering): boolean => [...statuses.values()].includes('corrected');

export interface EligibleClocks {
  readonly status: CorrectionStatus;
  readonly clocks: readonly Voter[];
}

export function selectEligible(
  { member, sync, gathering }: State,
  { readings, ownOffset }: Measurement,
): EligibleClocks {
  const present = [statusOf(sync), ...readings.map(({ of }) => gathering?.statuses.get(of))];
  const status = (['corrected', 'uncorrected'] as const).find((one) => present.includes(one)) ?? 'refusing';
  const others = readings.filter(({ of }) => gathering?.statuses.get(of) === status);
  if (statusOf(sync) !== status) return { status, clocks: others };
  const offset = status === 'corrected' ? ownOffset(others.map((other) => other.offset)) : none;
  return { status, clocks: [{ of: member.self, offset }, ...others] };
}
