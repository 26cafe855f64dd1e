/** The words above the chart of the clocks: the measured spread, and the textbook's bound. */

import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { formatTimeSpan, unbroken } from '../../../../shared/monitor/sentences/format.ts';
import type { Agreement } from '../../../../shared/runtime/clock-agreement.ts';
import { describeAgreement } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { hasLargeDrifts } from '../../data/analysis/clock-rates.ts';
import { type LastMinute, measureSpread } from '../../data/analysis/last-minute.ts';

type State = Pick<StateView, 'nodes' | 'setup' | 'clockLimits'>;

/** A peak can lie between two samples, so large teeth get no decimals. */
const roundSpread = (us: number): number => (us < 10_000 ? us : 1_000 * Math.ceil(us / 1_000));

export function describeSpread(state: State, agreement: Agreement, minute: LastMinute): string {
  if (agreement.kind === 'agree' && state.setup?.sync === 'off')
    return describeAgreement({ ...agreement, kind: 'stopped' }, formatTimeSpan);
  const spreadUs = agreement.kind === 'agree' ? measureSpread(minute, state.clockLimits) : undefined;
  if (spreadUs === undefined) return describeAgreement(agreement, formatTimeSpan);
  return `The members agree within ${formatTimeSpan(roundSpread(spreadUs))}`;
}

/**
 * 2ρT, with the numbers from which a student computes it. `hasPeriod` says whether the clocks are corrected once in each
 * period, which that bound assumes.
 */
export function describeBound(state: State, hasPeriod: boolean): string {
  const isLarge = hasLargeDrifts(state);
  if (!hasPeriod || state.setup?.sync === 'off')
    return isLarge ? 'The drifts are about 100 times a real quartz’s.' : '';
  const { rhoPpm, periodUs, driftUs } = state.clockLimits;
  const bound = unbroken(`2ρT = ${formatTimeSpan(driftUs)}`);
  const period = unbroken(`T = ${periodUs / 1e6} s`);
  const rho = unbroken(`ρ = ${rhoPpm / 1e6}`);
  const comparison = isLarge ? ' (about 100 times a quartz’s)' : '';
  return `${bound}, and reading errors add to it. Period ${period}, maximum drift ${rho}${comparison}.`;
}
