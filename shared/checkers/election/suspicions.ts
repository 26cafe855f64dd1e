/**
 * The properties of the failure detector (Chandra and Toueg 1996, section 2.2). Strong completeness: once the cluster
 * has been calm for a while, every running node suspects every crashed node. Accuracy: a running node is suspected only
 * if a fault or a delay has held up its heartbeats, and not for longer.
 */

import type { DetectorConfig } from '../../algorithms/failure-detector/heartbeat.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause, type Text } from '../../core/text/clause.ts';
import type { TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { BrokenAssumption } from '../broken-assumptions.ts';
import type { Violation } from '../findings.ts';
import { detectorAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { maxSilentIntervals } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';

/** A node's opinion is wrong if it suspects a running peer, or does not suspect a crashed one. */
interface WrongOpinion {
  readonly node: NodeId;
  readonly peer: NodeId;
}

export function detectorInvariant(observer: Observer, { every, missed }: DetectorConfig): InvariantChecker {
  const { cluster, faults, calm, brokenAssumptions } = observer;
  const findings = observer.createFindings('detector.suspicions', detectorAssumptions);
  const limit = 2 * (Math.max(maxSilentIntervals, missed + 1) * every + faults.maxDelay);
  let falseSuspicionAt = 0;
  /** When an opinion last became wrong: by a start, a stop or a false suspicion. */
  function lastWrongAt(): number {
    const { start, stop } = [...cluster.state.processes.values()].at(-1) ?? {};
    return Math.max((stop ?? start)?.trueUs ?? 0, falseSuspicionAt);
  }
  /** Outside the simulator some faults are unknown, so any change, such as a lost message, may be a sign of one. */
  const isDue = (at: TrueTime): boolean =>
    at -
      Math.max(faults.isComplete ? lastWrongAt() : calm.lastChangeAt, calm.waitsEnd + (faults.waits?.toConnect ?? 0)) >
    limit;

  function findWrongOpinions(): readonly WrongOpinion[] {
    const { live, members, up } = cluster;
    const isWrong = (node: NodeId, peer: NodeId): boolean =>
      (cluster.detectorStateOf(node).get(peer) === 'suspected') === up.has(peer);
    return [...members].flatMap((peer) =>
      live.flatMap((node) => (node !== peer && isWrong(node, peer) ? [{ node, peer }] : [])),
    );
  }

  /** Describes the opinions about the peer of the first one. */
  function describe(opinions: readonly WrongOpinion[], { peer }: WrongOpinion): Text {
    const observers = cluster.formatNames(opinions.flatMap((one) => (one.peer === peer ? [one.node] : [])));
    return cluster.up.has(peer)
      ? clause`${cluster.name(peer)} is up but is suspected by ${observers}`
      : clause`${cluster.name(peer)} is down but is not suspected by ${observers}`;
  }

  /** The last heartbeats of a crashed peer may be held back, and an election message may still name it. */
  const causeOf = ({ node, peer }: WrongOpinion, at: TrueTime): BrokenAssumption | undefined => {
    const period = { since: (at - limit) as TrueTime, at };
    const fault = cluster.up.has(peer)
      ? faults.findSilenceCause(period, peer, node)
      : faults.findDisturbance(period, cluster.ids, observer.limits.isNeeded ?? (() => true));
    return fault ?? brokenAssumptions.findExplanation(['no-long-pause', 'no-loss', 'bounded-delay'], period);
  };

  function findViolations(at: TrueTime): readonly Violation[] {
    if (!isDue(at)) return [];
    const unexplained = findWrongOpinions().filter((opinion) => causeOf(opinion, at) === undefined);
    return unexplained.slice(0, 1).map((first) => ({
      at,
      since: (at - limit) as TrueTime,
      kind: 'late',
      assumptions: [],
      description: clause`${describe(unexplained, first)} after more than ${amount(limit)}`,
      proof: [],
    }));
  }

  /** Records the opinions that are overdue before this event can correct them. */
  function check({ trueUs }: HistoryEvent): void {
    for (const violation of findViolations((trueUs - 1) as TrueTime)) findings.record(violation);
  }

  return {
    on: {
      compareState: (event) => cluster.next.up !== cluster.up && check(event),
      'heartbeat.trusted': check,
      'heartbeat.suspected': (event, node, at) => {
        check(event);
        if (!cluster.up.has(event.peer)) return;
        falseSuspicionAt = at;
        if (!faults.isComplete || faults.findSuspicionCause(event) !== undefined) return;
        const description = clause`${cluster.name(node)} suspected ${cluster.name(event.peer)}, although nothing held up its heartbeats`;
        findings.recordEvent(event, 'wrong-value', description, { assumptions: [] });
      },
    },
    verdicts(at) {
      const wrong = findWrongOpinions();
      const [first] = wrong;
      const pairs = cluster.live.length * (cluster.members.size - 1);
      if (first === undefined)
        return findings.verdicts(
          at,
          pairs,
          findings.ifNoViolation('every crashed node is suspected, and no running node is'),
          [],
        );
      if (!isDue(at))
        return findings.verdicts(
          at,
          0,
          findings.ifNoViolation('the cluster has not been calm for long enough to check this'),
        );
      const violations = findViolations(at);
      return [
        findings.verdict(at, violations.length > 0 ? '' : describe(wrong, first), violations, causeOf(first, at)),
      ];
    },
  };
}
