/**
 * One leader: two nodes never both believe that they lead for longer than an election takes to settle. Plain Bully
 * guarantees this only without faults; under faults, two leaders are expected.
 */

import type { Assumption } from '../../core/assumptions.ts';
import { compareTerms } from '../../core/protocol.ts';
import { amount, clause } from '../../core/text/clause.ts';
import { formatTimes, pluralise } from '../../core/text/plural.ts';
import { type Duration, elapsed, later, longest, none, type TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { Violation } from '../findings.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer/observer.ts';

export function oneLeader(observer: Observer, safety: readonly Assumption[], settle: () => Duration): InvariantChecker {
  const { cluster } = observer;
  const findings = observer.createFindings('election.one-leader', safety);
  // A leader stays leader when the election algorithm is switched.
  const leaderships = new Map([...cluster.follows].filter(([node, { leader }]) => node === leader));
  /** The longest time for which two nodes led at once. */
  let maxOverlap = none;
  /** The number of periods with several leaders that were violations. */
  let occasions = 0;
  /** Whether `occasions` includes the present period. */
  let isCounted = false;

  /** Among several leaders, the two oldest have overlapped the longest. */
  function overlapAt(at: TrueTime): { readonly longest: Duration; readonly violations: readonly Violation[] } {
    const [first, second] = [...leaderships.values()].toSorted((a, b) => a.trueUs - b.trueUs);
    if (first === undefined || second === undefined) return { longest: maxOverlap, violations: [] };
    const overlap = elapsed(second.trueUs, at);
    const times = occasions + (isCounted ? 0 : 1);
    const often = times > 1 ? `; this invariant was violated ${formatTimes(times)} in all` : '';
    const description = clause`${cluster.formatLeader(first)} and ${cluster.formatLeader(second)} both led for ${amount(overlap)}${often}`;
    const when = { at, since: second.trueUs };
    // A fault between the two leaders is the better cause. On a ring, any other fault can be the cause too.
    const violation: Violation = {
      ...when,
      of: [first.node, second.node],
      or: when,
      beganAt: later(second.trueUs, settle()),
      suspicion: [second.node, first.node],
      calm: 'trusted',
      kind: 'conflict',
      description,
      proof: [first, second],
    };
    return { longest: longest(maxOverlap, overlap), violations: overlap > settle() ? [violation] : [] };
  }

  /** Ends a node's leadership, after checking its overlap with others up to now. */
  function end(event: HistoryEvent): void {
    const { node, trueUs } = event;
    if (!leaderships.has(node)) return;
    const overlap = overlapAt((trueUs - 1) as TrueTime);
    maxOverlap = overlapAt(trueUs).longest;
    // The search for a cause prefers the nodes at the end of a proof.
    for (const violation of overlap.violations) findings.record({ ...violation, proof: [event, ...violation.proof] });
    if (overlap.violations.length > 0 && !isCounted) {
      occasions += 1;
      isCounted = true;
    }
    leaderships.delete(node);
    if (leaderships.size < 2) isCounted = false;
  }

  return {
    on: {
      compareState: (event, node) => !cluster.next.follows.has(node) && end(event),
      'election.elected': (event) => {
        const { node, leader, term } = event;
        const leadership = leaderships.get(node);
        // A leader that announces the same term again continues its leadership.
        if (leader === node && leadership !== undefined && compareTerms(leadership.term, term) === 0) return;
        end(event);
        if (leader !== node || !cluster.members.has(node)) return;
        leaderships.set(node, event);
      },
    },
    verdicts(at) {
      const { longest: overlap, violations } = overlapAt(at);
      const outcome =
        overlap > 0
          ? clause`, and two nodes led at once for ${amount(overlap)}, which is no longer than an election takes`
          : ', and only one node led at a time';
      const { size } = cluster.ledTerms;
      const summary = clause`${pluralise(size, 'term')} had a leader${violations.length === 0 ? findings.ifNoViolation(outcome) : ''}`;
      return findings.verdicts(at, size, summary, violations);
    },
  };
}
