/** The words beside the table of drifts: how fast the clocks would drift away, and what keeps them together. */

import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { formatPerMinute, formatPpm, formatTimeSpan } from '../../../../shared/monitor/sentences/format.ts';
import { haveCommonRate } from '../../data/analysis/clock-rates.ts';

/** What one correction of an algorithm is called. */
export const correctionNameOf = (algorithm: string): string =>
  ({ berkeley: 'round', cristian: 'exchange', marzullo: 'reading' })[algorithm] ?? 'adjustment';

export const describeDrift = (ppm: number): string =>
  ppm === 0 ? 'none' : `${ppm > 0 ? 'gains' : 'loses'} ${formatPerMinute(ppm)} a\u00a0minute`;

export const describeRateCorrection = (ppm: number): string =>
  ppm === 0 ? 'none' : `${ppm > 0 ? '+' : '−'}${formatPerMinute(ppm)} a\u00a0minute`;

/** A title about the clock that drifts fastest. */
export function describeFastestDrift({ nodes }: Pick<StateView, 'nodes'>): string {
  const [fastest] = nodes
    .flatMap(({ name, role, clock: { driftPpm } }) =>
      role === 'ledger' || driftPpm === null ? [] : { name, driftPpm: Math.round(driftPpm) },
    )
    .sort((a, b) => Math.abs(b.driftPpm) - Math.abs(a.driftPpm));
  if (fastest === undefined) return 'The drift is unknown';
  const { name, driftPpm } = fastest;
  if (driftPpm === 0) return 'These clocks do not drift';
  return `Without corrections, ${name} would ${driftPpm > 0 ? 'gain' : 'lose'} ${formatTimeSpan(3_600 * driftPpm)} in an hour`;
}

/** Says what the common rate of the clocks is compared with. The mean is that of the table's rounded numbers. */
function describeReference(state: Pick<StateView, 'nodes'>, algorithm: string): string {
  const [leader, rival] = leadersOf(state);
  if (leader === undefined || rival !== undefined) return '';
  if (algorithm === 'cristian')
    return Math.round(leader.clock.frequencyPpm ?? 0) === 0
      ? `All follow ${leader.name}’s rate.`
      : `When ${leader.name} became the time server, it kept the clocks’ rate.`;
  const drifts = state.nodes.flatMap(({ role, clock }) => (role === 'member' ? (clock.driftPpm ?? []) : []));
  const meanPpm = drifts.reduce((sum, ppm) => sum + Math.round(ppm), 0) / drifts.length;
  return algorithm === 'berkeley' ? `The mean drift of the ${drifts.length} members is ${formatPpm(meanPpm)}.` : '';
}

/** The rates are the sums of the table's rounded numbers. */
function describeCommonRate(state: Pick<StateView, 'nodes'>, algorithm: string): string {
  const rates = state.nodes.flatMap(({ role, clock: { driftPpm, frequencyPpm } }) =>
    role === 'ledger' || driftPpm === null || frequencyPpm === undefined
      ? []
      : Math.round(driftPpm) + Math.round(frequencyPpm),
  );
  const range = [...new Set([Math.min(...rates), Math.max(...rates)])].map(formatPpm).join(' to ');
  return `The nodes have learned their rates. After rate correction, the drift is ${range}. ${describeReference(state, algorithm)}`.trimEnd();
}

/** Says how much the `recent` corrections, those of the last `spanUs`, moved the clocks, and then why, if the rates show that. */
export function explainCorrections(
  state: Pick<StateView, 'nodes'>,
  algorithm: string,
  recent: readonly { readonly sizeUs: number }[],
  spanUs: number,
): readonly string[] {
  const name = correctionNameOf(algorithm);
  const span = `In the last ${formatTimeSpan(spanUs)}`;
  const isCommon = haveCommonRate(state);
  if (recent.length === 0) {
    if (isCommon === undefined) return [`The ${name}s at this time are unknown.`];
    const fact =
      leadersOf(state).length === 0 ? `There is no leader, so no ${name}s.` : `${span}, there was no ${name}.`;
    return isCommon ? [fact, 'Each clock keeps its last rate correction, so they drift apart only slowly.'] : [fact];
  }
  const largestUs = 10 * Math.max(1, Math.ceil(Math.max(...recent.map(({ sizeUs }) => sizeUs)) / 10));
  const fact = `${span}, no ${name} moved a clock by more than ${formatTimeSpan(largestUs)}.`;
  if (isCommon === undefined || state.nodes.every(({ clock }) => !clock.driftPpm)) return [fact];
  return [
    fact,
    isCommon
      ? describeCommonRate(state, algorithm)
      : `The clocks run at different rates, so each ${name} must correct the new drift and the last measurement error.`,
  ];
}
