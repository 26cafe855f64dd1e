/**
 * Checks the rounds of Berkeley's algorithm: no round may move the group outside the range of its correct clocks.
 *
 * The correct clocks are a majority whose true offsets agree. Two clocks agree if they differ by at most the tolerance
 * gamma. A round may misread the clocks by up to the error that it reports. Only averaging rules that reject outliers
 * guarantee this invariant. The plain mean and the `historical` rule (that of BSD's `timed`) do not, and exist to
 * demonstrate the failure.
 *
 * A round may leave clocks out of its average. But it must not leave out and move a majority of correct clocks that are
 * in sync with each other.
 *
 * A cluster's first round may take the plain mean whatever the configured rule. No clock has been corrected yet, so
 * each counts as correct wherever it is. The mean must lie within the range of them all, and tolerates no clock that is
 * misreported.
 */

import { type Average, toleratedFaults } from '../../clocks/agreement.ts';
import { boundMemory } from '../../clocks/estimation/track.ts';
import type { EventOf, HistoryEvent } from '../../history.ts';
import type { Assumption } from '../../model/assumptions.ts';
import { clockAt, targetErrorAt } from '../../oracle.ts';
import type { NodeId } from '../../protocol.ts';
import {
  type Duration,
  formatOffset,
  longest,
  magnitude,
  minus,
  none,
  shortest,
  sum,
  type TrueTime,
} from '../../time.ts';
import { forever } from '../broken-assumptions.ts';
import { type Hosts, hostClockUncertainty } from '../hosts.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { Observer } from '../observer.ts';
import type { SegmentEvent, SegmentsByNode } from './bound.ts';
import { summariseAverage, type Tally } from './tally.ts';

/** The assumptions that a clock must satisfy to count as correct. */
const correctClockAssumptions = ['honest-clocks', 'bounded-drift', 'continuous-clocks'] as const;
export const rulesWithoutOutlierCheck: readonly Average[] = ['mean', 'historical'];
/** The averaging rules that use the largest set of agreeing clocks. */
const majorityRules: readonly Average[] = ['gamma', 'historical'];

/** The offset of a clock whose reading is missing from the history. */
const unread = Number.POSITIVE_INFINITY as Duration;

interface Settings {
  readonly configured: Average;
  readonly gamma: Duration;
}

interface CurrentRound {
  readonly round: number;
  /** The offsets that the coordinator has read. */
  readonly offsets: Map<NodeId, Duration>;
  /** The clocks that were corrected, started or stopped since the round began, so that their readings are out of date. */
  readonly disturbed: Set<NodeId>;
  /** The clocks that had a fault since it began. Each may have been read before or after its fault. */
  readonly changed: Set<NodeId>;
  /** The clocks that were in sync when it began. */
  readonly inSync: readonly NodeId[];
}

export function averageChecker(
  segments: SegmentsByNode,
  hosts: Hosts,
  observer: Observer,
  { configured, gamma }: Settings,
): InvariantChecker & { readonly tally: () => Tally } {
  const { cluster } = observer;
  const findings = observer.createFindings('berkeley.average', clockAssumptions.average);
  /** By coordinator: the maximum error of the readings in its current round. */
  const readingErrors = new Map<NodeId, Duration>();
  const currentRounds = new Map<NodeId, CurrentRound>();
  /**
   * By follower: its latest segment with an error bound. That bound, as it grows, shows for how long the clock stays in
   * sync without a leader.
   */
  const lastBounded = new Map<NodeId, SegmentEvent>();
  /** By node: the sum of its corrections since its start, as far as the history shows them. */
  const corrections = new Map<NodeId, Duration>();
  let rounds = 0;
  /** Rounds that took the median although another rule is configured. */
  let fallbacks = 0;

  function disturb({ node }: HistoryEvent): void {
    for (const { disturbed } of currentRounds.values()) disturbed.add(node);
  }

  /**
   * A coordinator's next round starts while its previous adjustments are in transit. It reads no clock until those
   * adjustments have arrived.
   */
  function handleAdjustment({ node, round, by }: EventOf<'berkeley.adjusted'>): void {
    corrections.set(node, sum(corrections.get(node) ?? none, by));
    const leader = cluster.follows.get(node)?.leader;
    for (const [coordinator, current] of currentRounds)
      if (round !== current.round - 1 || (leader ?? coordinator) !== coordinator) current.disturbed.add(node);
  }

  function isInSync(node: NodeId, at: TrueTime): boolean {
    const segment = lastBounded.get(node);
    return segment !== undefined && (clockAt(segment, undefined, at).boundUs ?? forever) <= gamma;
  }

  /**
   * A majority of the clocks that the round has read, if they are in sync and agree, but were moved by more than
   * `width` without all having a vote.
   */
  function findOverruled(
    { node, averaged, average, trueUs: at }: EventOf<'berkeley.round-finished'>,
    width: Duration,
  ): readonly NodeId[] {
    const current = currentRounds.get(node);
    const read = [...(current?.offsets ?? [])];
    const moved = read.filter(
      ([id, offset]) =>
        current?.inSync.includes(id) &&
        isInSync(id, at) &&
        !current.disturbed.has(id) &&
        !current.changed.has(id) &&
        Math.abs(offset - average) > width,
    );
    const agreeing = majorityOffsets(
      moved.map(([, offset]) => offset),
      gamma,
      read.length + 1,
    );
    const majority = moved.filter(([, offset]) => agreeing.includes(offset)).map(([id]) => id);
    return majority.every((id) => averaged.includes(id)) ? [] : majority;
  }

  function checkRound(event: EventOf<'berkeley.round-finished'>): void {
    const { node: coordinator, averaged, trueUs: at, average: moved, rule } = event;
    if (rule === 'median' && rule !== configured) fallbacks += 1;
    // A coordinator cannot recognise a correction of at most gamma: see `showsCorrection`.
    const isFirstMean =
      rule === 'mean' && rule !== configured && averaged.every((id) => magnitude(corrections.get(id) ?? none) <= gamma);
    const tolerated = isFirstMean ? 0 : toleratedBy(rule, averaged.length);
    const own = segments.get(coordinator);
    const averagedSegments = averaged.flatMap((id) => segments.get(id) ?? []);
    const current = currentRounds.get(coordinator);
    const isDisturbed = [coordinator, ...averaged].some((id) => current?.disturbed.has(id));
    if (own === undefined || averagedSegments.length < averaged.length || isDisturbed) return;
    rounds += 1;
    const readingOf = (id: NodeId): Duration => (id === coordinator ? none : (current?.offsets.get(id) ?? unread));
    // A clock that changed during the round has no single true offset, so it counts as it was read.
    const offsetOf = (segment: SegmentEvent): Duration =>
      current?.changed.has(segment.node) || current?.changed.has(coordinator)
        ? readingOf(segment.node)
        : minus(targetErrorAt(segment, at), targetErrorAt(own, at));
    const offsets = averagedSegments.map(offsetOf);
    // Comparing clocks across hosts adds uncertainty. That uncertainty is subtracted from the reading error, and any
    // violation is then marked as unsure.
    const hostUncertainty = longest(none, ...averaged.map((id) => hosts.uncertaintyBetween(coordinator, id)));
    const readingError = minus(readingErrors.get(coordinator) ?? none, hostUncertainty);
    const width = sum(gamma, readingError, readingError);
    const agreeing = majorityOffsets(offsets, width);
    // A jump or a lie that goes unnoticed affects the readings for as long as they are remembered.
    const since = (at - boundMemory) as TrueTime;
    const isMisread = (segment: SegmentEvent): boolean =>
      Math.abs(readingOf(segment.node) - offsetOf(segment)) > readingError;
    // A fault explains nothing if its clock was read correctly and still agrees with the majority.
    const meeting = (assumptions: readonly Assumption[]): readonly SegmentEvent[] =>
      averagedSegments.filter(
        (segment) =>
          (!isMisread(segment) && agreeing.includes(offsetOf(segment))) ||
          observer.brokenAssumptions.findExplanation(assumptions, { since, at, of: [segment.node] }) === undefined,
      );
    const holdMajority = (clocks: readonly SegmentEvent[]): boolean =>
      majorityOffsets(clocks.map(offsetOf), width, offsets.length).length > 0;
    const sound = meeting(correctClockAssumptions);
    const faulty = averaged.filter((id) => !sound.some(({ node }) => node === id));
    const isTolerable = faulty.length <= tolerated && holdMajority(sound);
    const reportViolation = (why: string, isPulled = false): unknown =>
      findings.recordEvent(
        event,
        `a round of ${cluster.name(coordinator)} moved the group by ${formatOffset(moved)}, ${why}`,
        {
          // The coordinator reads all peers against its own raw clock.
          since,
          assumptions: averagedSegments.some(isMisread)
            ? [...clockAssumptions.average, 'bounded-drift', 'continuous-clocks']
            : clockAssumptions.average,
          about: [coordinator],
          // A rule tolerates clocks that lie, freeze, drift or jump only if they are few, and a majority of the
          // averaged clocks is correct and agrees.
          or: isPulled || !isTolerable ? { at, since, assumptions: correctClockAssumptions, about: faulty } : undefined,
          ...(hostUncertainty === none ? {} : { unsure: hostClockUncertainty(averaged, at, hostUncertainty) }),
        },
      );
    const overruled = current?.changed.has(coordinator) ? [] : findOverruled(event, width);
    if (overruled.length > 0) {
      const description = `a round of ${cluster.name(coordinator)} moved ${cluster.formatNames(overruled)} away from the time on which they agreed`;
      findings.recordEvent(event, `${description}, although they are a majority`, {
        assumptions: [...clockAssumptions.average, ...correctClockAssumptions],
        about: overruled,
      });
      return;
    }
    if (agreeing.length === 0 && majorityRules.includes(rule)) {
      reportViolation('although no majority of the clocks agrees');
      return;
    }
    // If no honest majority agrees, no clock is more correct than another, so the range of all clocks bounds the
    // average.
    const correct =
      holdMajority(meeting(['honest-clocks'])) && offsets.length - agreeing.length <= tolerated ? agreeing : offsets;
    const [low, high] = [shortest(...correct), longest(...correct)];
    if (moved >= low - readingError && moved <= high + readingError) return;
    // A faulty clock that is read within gamma of a correct one is accepted as correct, and can pull the mean by less
    // than gamma.
    const isAccepted = (id: NodeId): boolean => Math.abs(readingOf(id) - moved) < gamma;
    const isPulled =
      majorityRules.includes(rule) &&
      faulty.some(isAccepted) &&
      moved >= low - readingError - gamma &&
      moved <= high + readingError + gamma;
    reportViolation(
      `but the correct clocks are in [${formatOffset(low)}, ${formatOffset(high)}], with a reading error of at most ${formatOffset(readingError)}`,
      isPulled,
    );
  }

  const tally = (): Tally => ({ checked: rounds, violations: findings.count, fallbacks });

  return {
    tally,
    on: {
      'node.started': (event) => {
        corrections.delete(event.node);
        lastBounded.delete(event.node);
        disturb(event);
      },
      'node.switched': ({ node }) => lastBounded.delete(node),
      'clock.line': (segment, node) => {
        if (segment.leader === node || segment.status === 'disrupted') lastBounded.delete(node);
        else if (segment.boundUs !== null) lastBounded.set(node, segment);
      },
      'node.stopped': disturb,
      'clock.fault': ({ node }) => {
        for (const { changed } of currentRounds.values()) changed.add(node);
      },
      'berkeley.adjusted': handleAdjustment,
      'berkeley.round-started': (event) => {
        readingErrors.set(event.node, none);
        const inSync = [...lastBounded.keys()].filter((id) => isInSync(id, event.trueUs));
        currentRounds.set(event.node, {
          round: event.round,
          offsets: new Map(),
          disturbed: new Set(),
          changed: new Set(),
          inSync,
        });
      },
      'berkeley.sampled': ({ node, of, offset, error }) => {
        readingErrors.set(node, longest(readingErrors.get(node) ?? none, error));
        currentRounds.get(node)?.offsets.set(of, offset);
      },
      'berkeley.round-finished': checkRound,
    },
    verdicts: (at) => (rounds === 0 ? [] : [findings.verdict(at, summariseAverage(tally(), configured))]),
  };
}

/**
 * The offsets in any group that spans at most `width` and has more than half of the `total` clocks. A round may use any
 * such group.
 */
function majorityOffsets(offsets: readonly Duration[], width: Duration, total = offsets.length): readonly Duration[] {
  const within = (low: Duration, o: Duration): boolean => o >= low && o - low <= width;
  const lows = offsets.filter((low) => offsets.filter((o) => within(low, o)).length * 2 > total);
  return offsets.filter((o) => lows.some((low) => within(low, o)));
}

/**
 * The number of faulty clocks among `n` that the rule tolerates. The trimmed mean tolerates as many as it drops at each
 * end, and the other rules tolerate any minority.
 */
const toleratedBy = (rule: Average, n: number): number =>
  rule === 'trimmed' ? toleratedFaults : Math.floor((n - 1) / 2);
