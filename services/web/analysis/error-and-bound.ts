/**
 * Explains why a clock's error can exceed its error bound while nothing is wrong. The error is measured from true time, but the bound is measured
 * from the leader's clock.
 */
import type { NodeView } from '../../console/protocol/live-frames.ts';
import { formatSigned } from '../text/format.ts';

/** Returns `undefined` unless the error is larger than the bound and the bound holds. */
export function explainErrorAndBound(node: NodeView | undefined): string | undefined {
  if (!node?.up) return undefined;
  const { errorUs, boundUs, offsetUs, trueOffsetUs } = node.clock;
  if (errorUs === null || boundUs === null || offsetUs === null || trueOffsetUs === null) return undefined;
  if (Math.abs(errorUs) <= boundUs || Math.abs(offsetUs - trueOffsetUs) > boundUs) return undefined;
  if (Math.abs(offsetUs) > boundUs)
    return `The bound holds: the node estimates its offset to the leader as ${formatSigned(offsetUs)}, and is still correcting it. The bound applies to that estimate.`;
  return `The bound holds: it is measured from the leader’s clock, which itself has an error of ${formatSigned(errorUs + trueOffsetUs)}.`;
}
