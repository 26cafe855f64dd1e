/** The words above the chart of the clocks: the measured spread, beside the textbook's bound. */

import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { formatTimeSpan, unbroken } from '../../../../shared/monitor/sentences/format.ts';
import type { Agreement } from '../../../../shared/runtime/clock-agreement.ts';
import { describeAgreement } from '../../../../shared/runtime/sentences/clock-agreement.ts';
import { hasLargeDrifts } from '../../data/analysis/clock-rates.ts';
import { type LastMinute, measureSpread } from '../../data/analysis/last-minute.ts';

type State = Pick<StateView, 'nodes' | 'setup' | 'clockLimits'>;

/** A peak can lie between two samples, so large teeth get no decimals. */
const roundSpread = (us: number): number => (us < 10_000 ? us : 1_000 * Math.ceil(us / 1_000));

/** `hasPeriod` says whether the clocks are corrected once in each period, which the textbook's bound assumes. */
export function describeSpread(state: State, agreement: Agreement, minute: LastMinute, hasPeriod: boolean): string {
  if (agreement.kind === 'agree' && state.setup?.sync === 'off')
    return describeAgreement({ ...agreement, kind: 'stopped' }, formatTimeSpan);
  const spreadUs = agreement.kind === 'agree' ? measureSpread(minute, state.clockLimits) : undefined;
  if (spreadUs === undefined) return describeAgreement(agreement, formatTimeSpan);
  const measured = `The members agree within ${formatTimeSpan(roundSpread(spreadUs))}`;
  return hasPeriod ? `${measured}; ${unbroken(`2ρT = ${formatTimeSpan(state.clockLimits.driftUs)}`)}` : measured;
}

/** The numbers from which a student computes 2ρT. */
export function describeBound(state: State, hasPeriod: boolean): string {
  const { rhoPpm, periodUs } = state.clockLimits;
  const rho = unbroken(`ρ = ${rhoPpm / 1e6}`);
  const period = unbroken(`T = ${periodUs / 1e6} s`);
  return [
    state.setup?.sync !== 'off' && hasPeriod && `Maximum drift ${rho}, period ${period}.`,
    hasLargeDrifts(state) && 'The drifts are about 100 times a real quartz’s.',
  ]
    .filter(Boolean)
    .join(' ');
}
