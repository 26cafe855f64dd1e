/** Explains why a clock's error can exceed its error bound while nothing is wrong. */
import type { NodeView } from '../../console/protocol/live-frames.ts';
import { formatErrorBound, formatSigned, formatTimeSpan } from '../text/format.ts';

/** Returns `undefined` unless the error is larger than the bound and the bound holds. */
export function explainErrorAndBound(node: NodeView | undefined): string | undefined {
  if (!node?.up) return undefined;
  const { errorUs, boundUs, offsetUs, trueOffsetUs } = node.clock;
  if (errorUs === null || boundUs === null || offsetUs === null || trueOffsetUs === null) return undefined;
  if (Math.abs(errorUs) <= boundUs || Math.abs(offsetUs - trueOffsetUs) > boundUs) return undefined;
  const start = `An error of ${formatSigned(errorUs)} does not break the bound of ${formatErrorBound(boundUs)}.`;
  if (node.leader === node.name) return `${start} The bound refers to the leader’s clock, and ${node.name} is the leader. No node knows true time.`;
  const leaderErrorUs = errorUs + trueOffsetUs;
  const side = leaderErrorUs < 0 ? 'behind' : 'ahead of';
  return `${start} The bound refers to the leader’s clock, which is itself ${formatTimeSpan(Math.abs(leaderErrorUs))} ${side} true time.`;
}
