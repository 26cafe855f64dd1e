/**
 * One leader: two nodes never both believe that they lead for longer than an election takes to settle. Plain Bully guarantees this only without
 * faults; under faults, two leaders are expected.
 */

import type { HistoryEvent } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import { compareTerms } from '../../protocol.ts';
import { type Duration, elapsed, longest, none, type TrueTime } from '../../time.ts';
import { formatMs } from '../broken-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer.ts';
import { pluralise } from '../plural.ts';

export function oneLeader(observer: Observer, safety: readonly Assumption[], settle: () => Duration): InvariantChecker {
  const { cluster } = observer;
  const findings = observer.createFindings('election.one-leader', safety);
  // A leader stays leader when the election algorithm is switched.
  const leaderships = new Map([...cluster.follows].filter(([node, { leader }]) => node === leader));
  /** The longest time for which two nodes led at once. */
  let maxOverlap = none;

  function checkOverlap(at: TrueTime): void {
    // Among several leaders, the two oldest have overlapped the longest.
    const [first, second] = [...leaderships.values()].toSorted((a, b) => a.trueUs - b.trueUs);
    if (first === undefined || second === undefined) return;
    maxOverlap = longest(maxOverlap, elapsed(second.trueUs, at));
    if (elapsed(second.trueUs, at) <= settle()) return;
    // The text omits the actual overlap, which may still grow, so each pair of leaderships is reported once.
    const says = `${cluster.formatLeader(first)} and ${cluster.formatLeader(second)} both led for more than ${formatMs(settle())}`;
    const when = { at, since: second.trueUs };
    // Look first for a fault between the two leaders, then for any other fault, which matters on a ring.
    findings.record({ ...when, of: [first.node, second.node], or: when, description: says, proof: [first, second] });
  }
  /** Ends a node's leadership, after checking its overlap with others up to now. */
  function end({ node, trueUs }: HistoryEvent): void {
    if (leaderships.has(node)) checkOverlap(trueUs);
    leaderships.delete(node);
  }

  return {
    on: {
      'node.started': end,
      'node.stopped': end,
      'election.stepped-down': end,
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
      checkOverlap(at);
      const summary =
        maxOverlap > 0
          ? `, and two nodes led at once for ${formatMs(maxOverlap)}, which is no longer than an election takes`
          : ', and only one node led at a time';
      return findings.verdicts(
        at,
        cluster.ledTerms.size,
        `${pluralise(cluster.ledTerms.size, 'term')} had a leader${findings.ifNoViolation(summary)}`,
      );
    },
  };
}
