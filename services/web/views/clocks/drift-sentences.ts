/** The words for clocks at rest: how fast they would drift away, and what keeps them together. */

import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import { cancelsDrift } from '../../data/analysis/clocks-at-rest.ts';
import type { KnownState } from '../../data/history/partial-state.ts';
import { formatPerMinute, formatTimeSpan } from '../../text/format.ts';
import { type Correction, recentUs } from './corrections.ts';

/** What one correction of an algorithm is called. */
export const correctionNameOf = (algorithm: string): string =>
  ({ berkeley: 'round', cristian: 'exchange', marzullo: 'reading' })[algorithm] ?? 'adjustment';

export const describeDrift = (ppm: number): string =>
  ppm === 0 ? 'none' : `${ppm > 0 ? 'gains' : 'loses'} ${formatPerMinute(ppm)} a\u00a0minute`;

export const describeRateCorrection = (ppm: number): string =>
  ppm === 0 ? 'none' : `${ppm > 0 ? '+' : '−'}${formatPerMinute(ppm)} a\u00a0minute`;

/** A title about the clock that drifts fastest. */
export function describeFastestDrift({ nodes }: Pick<KnownState, 'nodes'>): string {
  const [fastest] = nodes
    .flatMap(({ name, role, clock: { driftPpm } }) =>
      role === 'ledger' || driftPpm === null ? [] : { name, driftPpm: Math.round(driftPpm) },
    )
    .sort((a, b) => Math.abs(b.driftPpm) - Math.abs(a.driftPpm));
  if (fastest === undefined) return 'The drift is not known';
  const { name, driftPpm } = fastest;
  if (driftPpm === 0) return 'These clocks do not drift';
  return `Without corrections, ${name} would ${driftPpm > 0 ? 'gain' : 'lose'} ${formatTimeSpan(3_600 * driftPpm)} in an hour`;
}

/** Says how much the `recent` corrections moved the clocks, and then why, if the rates show that. */
export function explainRest(
  state: Pick<KnownState, 'nodes'>,
  algorithm: string,
  recent: readonly Pick<Correction, 'sizeUs'>[],
): readonly string[] {
  const name = correctionNameOf(algorithm);
  const span = `In the last ${formatTimeSpan(recentUs)}`;
  const isCancelled = cancelsDrift(state);
  if (recent.length === 0) {
    if (isCancelled === undefined) return [`The ${name}s of this time are not known.`];
    const fact =
      leadersOf(state).length === 0 ? `There is no leader, and so no ${name}.` : `${span}, there was no ${name}.`;
    return isCancelled ? [fact, 'Each clock keeps its last rate correction, so they move apart only slowly.'] : [fact];
  }
  const largestUs = 10 * Math.max(1, Math.ceil(Math.max(...recent.map(({ sizeUs }) => sizeUs)) / 10));
  const fact = `${span}, no ${name} moved a clock by more than ${formatTimeSpan(largestUs)}.`;
  if (isCancelled === undefined || state.nodes.every(({ clock }) => !clock.driftPpm)) return [fact];
  return [
    fact,
    isCancelled
      ? 'That is enough, because the nodes have learned their rates: drift plus rate correction is about the same for each clock.'
      : `The clocks run at different rates. So each ${name} must undo the drift since the last one, and that one’s measuring error.`,
  ];
}
