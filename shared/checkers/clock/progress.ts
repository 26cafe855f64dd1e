/**
 * Checks the liveness of clock synchronisation: every running follower is corrected within a few periods.
 *
 * A follower that misses this deadline is overdue. That is a bug if the cluster was calm in that time, and nothing else
 * was in the way. Otherwise the invariant is at risk until the next correction. If no follower was ever corrected, the
 * run has not tested the algorithm, and the invariant counts as violated even with a broken assumption.
 */

import { defaults as marzulloDefaults } from '../../clocks/marzullo/marzullo.ts';
import type { EventOf, HistoryEvent } from '../../history.ts';
import type { NodeConfig } from '../../node.ts';
import type { NodeId } from '../../protocol.ts';
import { type Duration, half, later, longest, microseconds, shortest, type TrueTime } from '../../time.ts';
import type { Violation } from '../findings.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer.ts';
import { formatTimes } from '../plural.ts';
import { describeCause, joinSentences, type Verdict, verdictKindOf } from '../verdict.ts';
import type { SegmentsByNode } from './bound.ts';
import { type Obstacle, trackObstacles } from './obstacles.ts';
import { type ClockSettings, trackRefusals } from './refusals.ts';

export interface ProgressLimits {
  /** The wait before the first reading. */
  readonly settle: Duration;
  /** The maximum time from the start of one reading or round to the next. */
  readonly period: Duration;
  /** The longest one-way delay that the timeouts allow for. */
  readonly longestDelay: Duration;
  /** The settings against which a refusal is tested. */
  readonly settings: ClockSettings;
}

/**
 * Members and devices run different algorithms at the same time, and either algorithm can be replaced during a run. So
 * each limit takes the value, among all algorithms, that reports the fewest violations.
 */
export function progressLimitsOf(config: Pick<NodeConfig, 'cristian' | 'berkeley' | 'marzullo'>): ProgressLimits {
  const { cristian, berkeley, marzullo = marzulloDefaults } = config;
  return {
    settle: longest(cristian.settle, berkeley.settle, marzullo.settle),
    period: longest(
      cristian.period,
      microseconds(cristian.attempts * cristian.answerWithin),
      berkeley.period,
      berkeley.gather,
      marzullo.period,
    ),
    longestDelay: half(
      shortest(
        cristian.answerWithin,
        cristian.acceptWithin,
        cristian.period,
        berkeley.gather,
        berkeley.period,
        marzullo.gather,
      ),
    ),
    settings: { cristian, berkeley },
  };
}

/** A follower is overdue after this many periods without a correction. */
const overduePeriods = 5;

export function progressChecker(
  segments: SegmentsByNode,
  observer: Observer,
  limits: ProgressLimits,
): InvariantChecker {
  const { cluster } = observer;
  // `trackObstacles` checks the assumptions, and only for a follower that is overdue.
  const findings = observer.createFindings('clock.progress', []);
  const window = microseconds(overduePeriods * limits.period);
  const refusals = trackRefusals(segments, observer, limits.settings);
  const tracker = trackObstacles(segments, observer, limits, refusals);
  /** For each running member or device: the event of its start or of its last correction. */
  const latest = new Map<NodeId, HistoryEvent>();
  /** The events in `latest` for which a bug was already reported. */
  const reported = new WeakSet<HistoryEvent>();
  /** When the next correction of each node in `latest` is due, by id. */
  const deadlines: number[] = [];
  let corrections = 0;

  /** The console forgets the clock of a silent node before it knows why the node is silent. */
  const isLeader = (node: NodeId): boolean => (segments.get(node) ?? cluster.follows.get(node))?.leader === node;
  const isOverdue = (node: NodeId, at: TrueTime): boolean => at > (deadlines[node] ?? at) && !isLeader(node);
  const describe = ({ node, trueUs }: HistoryEvent, at: TrueTime): string =>
    `${cluster.name(node)} was not corrected for ${((at - trueUs) / 1e6).toFixed(1)} s`;

  const findObstacle = ({ node }: HistoryEvent, at: TrueTime): Obstacle | undefined =>
    tracker.find(node, (at - window) as TrueTime, at);

  /** A disturbance of other nodes is no obstacle, but it leaves the bug unproved. */
  function violationOf(last: HistoryEvent, at: TrueTime): Violation {
    const since = later((at - window) as TrueTime, observer.limits.aftermath);
    return { at, since, of: [last.node], calm: 'led', description: describe(last, at), proof: [last] };
  }

  function startWait(last: HistoryEvent, node: NodeId, deadline: number): void {
    latest.set(node, last);
    deadlines[node] = deadline;
  }

  function recordCorrection(
    event: EventOf<'berkeley.adjusted' | 'cristian.read' | 'marzullo.selected' | 'program.adjusted'>,
    node: NodeId,
    at: TrueTime,
  ): void {
    if (!isLeader(node)) corrections += 1;
    startWait(event, node, at + window);
  }

  function verdicts(at: TrueTime): readonly Verdict[] {
    const overdue = [...latest.values()]
      .filter(({ node }) => isOverdue(node, at))
      .map((last) => ({ last, obstacle: findObstacle(last, at) }));
    const ongoing = overdue.flatMap(({ last, obstacle }) => (obstacle === undefined ? [violationOf(last, at)] : []));
    const summary = `followers were corrected ${formatTimes(corrections)}`;
    const outcome = overdue.length === 0 ? findings.ifNoViolation(', and no correction is overdue') : '';
    const found = findings.verdicts(at, corrections, summary + outcome, ongoing);
    const [first] = overdue;
    if (first?.obstacle === undefined || found.some(({ verdict }) => verdict !== 'holds')) return found;
    const detail = joinSentences(
      describe(first.last, at),
      ...describeCause('expected-violation', first.obstacle),
      `In all, ${summary}`,
    );
    return [
      {
        rule: 'clock.progress',
        verdict: verdictKindOf(corrections === 0, first.obstacle.assumption),
        isViolated: corrections === 0,
        finding: describe(first.last, at),
        detail,
      },
    ];
  }

  return {
    on: {
      ...refusals.on,
      ...tracker.on,
      'message.received': (event, node, at) => {
        refusals.on['message.received']?.(event, node, at);
        tracker.on['message.received'](event, node);
      },
      each: (_, node, at) => {
        const last = isOverdue(node, at) ? latest.get(node) : undefined;
        if (
          last !== undefined &&
          !reported.has(last) &&
          findObstacle(last, at) === undefined &&
          findings.record(violationOf(last, at)) === 'bug'
        )
          reported.add(last);
        tracker.noteActivity(node, at);
      },
      'node.started': (event, node, at) =>
        event.role !== 'ledger' && startWait(event, node, at + limits.settle + window),
      'node.stopped': ({ node }) => latest.delete(node),
      'berkeley.adjusted': recordCorrection,
      'cristian.read': recordCorrection,
      'marzullo.selected': recordCorrection,
      'program.adjusted': recordCorrection,
    },
    verdicts,
  };
}
