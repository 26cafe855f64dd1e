/**
 * Checks monotonicity: a node's corrected clock never goes backwards, except in a step (an immediate correction) that
 * the history records. A built-in algorithm may step only in a node's first corrections; a user's program always steps.
 */

import type { NodeId } from '../../core/protocol.ts';
import { amount, clause, type Text } from '../../core/text/clause.ts';
import { errorAt } from '../../runtime/oracle.ts';
import type { BrokenAssumption } from '../broken-assumptions.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { roundingUs, steppedCorrections } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import { type Correction, onCorrection, type SegmentsByNode } from './bound.ts';
import { summariseMonotonic, type Tally } from './tally.ts';

const isJumpForwards = ({ proof: [event] }: BrokenAssumption): boolean =>
  event?.kind === 'clock.fault' && event.fault === 'step' && event.by > 0;

export function monotonicChecker(
  segments: SegmentsByNode,
  observer: Observer,
): InvariantChecker & { readonly tally: () => Tally } {
  const findings = observer.createFindings('clock.monotonic', clockAssumptions.monotonic);
  /** By node: the number of its corrections in its latest incarnation. */
  const corrections = new Map<NodeId, { readonly count: number; readonly incarnation: number }>();
  /** By node: a step whose effect the next segment will show. */
  const applying = new Map<NodeId, Correction>();
  let segmentCount = 0;
  function recordCorrection(event: Correction): void {
    const { node, incarnation } = event;
    const before = corrections.get(node);
    corrections.set(node, { count: before?.incarnation === incarnation ? before.count + 1 : 1, incarnation });
    if (event.how === 'step') applying.set(node, event);
  }
  const tally = (): Tally => ({ checked: segmentCount, violations: findings.count });
  return {
    tally,
    on: {
      ...onCorrection(recordCorrection),
      'node.started': ({ node }) => corrections.delete(node),
      'clock.line': (segment) => {
        const { node } = segment;
        const before = segments.get(node);
        const step = applying.get(node);
        applying.delete(node);
        const back = before === undefined ? 0 : errorAt(before, segment.trueUs) - segment.errorUs;
        const reportViolation = (problem: Text): unknown =>
          findings.recordEvent(segment, 'out-of-order', clause`${observer.cluster.name(node)} ${problem}`, {
            of: [node],
            after: before,
            since: segment.trueUs,
            canDependOn: (broken) => !isJumpForwards(broken),
          });
        segmentCount += 1;
        if (segment.ratePpm < -1_000_000) reportViolation('runs backwards');
        if (back <= roundingUs || step?.kind === 'program.adjusted') return;
        if (step === undefined) reportViolation(clause`went back by ${amount(back)}`);
        else if ((corrections.get(node)?.count ?? 0) > steppedCorrections) {
          const late = clause`was set back by ${amount(back)} after its first ${steppedCorrections} corrections`;
          // The algorithm alone decides whether to step, so no broken assumption can explain this violation.
          findings.recordEvent(step, 'out-of-order', clause`${observer.cluster.name(node)} ${late}`, {
            of: [node],
            assumptions: [],
          });
        }
      },
    },
    verdicts: (at) => findings.verdicts(at, segmentCount, summariseMonotonic(tally())),
  };
}
