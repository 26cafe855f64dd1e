/**
 * Checks the rounds of Berkeley's algorithm: no round may move the group outside the range of its correct clocks.
 *
 * The correct clocks are a majority whose true offsets agree. Two clocks agree if they differ by at most the tolerance
 * gamma. A round may misread the clocks by up to the error that it reports. Only averaging rules that reject outliers
 * guarantee this invariant. The plain mean and the `historical` rule (that of BSD's `timed`) do not, and exist to
 * demonstrate the failure.
 *
 * The coordinator's list of the averaged clocks is not trusted. The history shows which clocks have been corrected, and
 * so must count. If a majority of them was read to agree, the result must be their time. If no two agree, the default
 * rule must take the mean of all. That mean, like the one of a cluster's first round, must lie within the range of all
 * the clocks, and tolerates no clock that is misreported.
 */

import { type Average, toleratedFaults } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import { boundMemory } from '../../algorithms/clocks/estimation/track.ts';
import type { Assumption } from '../../core/assumptions.ts';
import type { NodeId } from '../../core/protocol.ts';
import { amount, clause, type Text } from '../../core/text/clause.ts';
import { type Duration, longest, mean, minus, none, shortest, sum, type TrueTime } from '../../core/time.ts';
import type { EventOf } from '../../runtime/history.ts';
import { errorAt, pendingAt, targetErrorAt } from '../../runtime/oracle.ts';
import { type Hosts, hostClockUncertainty } from '../hosts.ts';
import { clockAssumptions } from '../invariant-assumptions.ts';
import type { InvariantChecker } from '../invariant-checker.ts';
import { handlingTime } from '../limits.ts';
import type { Observer } from '../observer/observer.ts';
import { onCorrection, type SegmentEvent, type SegmentsByNode } from './bound.ts';
import type { AverageSettings, CountedClocks } from './counted-clocks.ts';
import type { MinorityCheck } from './minority.ts';
import { summariseAverage, type Tally } from './tally.ts';

/** The assumptions that a clock must satisfy to count as correct. */
const correctClockAssumptions = ['honest-clocks', 'bounded-drift', 'continuous-clocks'] as const;
export const rulesWithoutOutlierCheck: readonly Average[] = ['mean', 'historical'];
/** The averaging rules that use the largest set of agreeing clocks. */
const majorityRules: readonly Average[] = ['gamma', 'historical'];

/** The offset of a clock whose reading is missing from the history. */
const unread = Number.POSITIVE_INFINITY as Duration;

interface CurrentRound {
  readonly round: number;
  /** The offsets that the coordinator has read. */
  readonly offsets: Map<NodeId, Duration>;
  /** The clocks that were corrected or started since the round began, so that their readings are out of date. */
  readonly disturbed: Set<NodeId>;
  /** The clocks that had a fault since it began. Each may have been read before or after its fault. */
  readonly changed: Set<NodeId>;
  /** The clocks that had been corrected when it began, and have not restarted since. */
  readonly corrected: Set<NodeId>;
}

export function averageChecker(
  segments: SegmentsByNode,
  hosts: Hosts,
  observer: Observer,
  { configured, gammaOf }: AverageSettings,
  countedClocks: CountedClocks,
  minority: MinorityCheck,
): InvariantChecker & { readonly tally: () => Tally } {
  const { cluster } = observer;
  const findings = observer.createFindings('berkeley.average', clockAssumptions.average);
  /** By coordinator: the maximum error of the readings in its current round. */
  const readingErrors = new Map<NodeId, Duration>();
  const currentRounds = new Map<NodeId, CurrentRound>();
  /** The nodes whose clocks have been corrected since their start, as far as the history shows. */
  const corrected = new Set<NodeId>();
  /** By coordinator: the peers that it has excluded as faulty. */
  const excluded = new Map<NodeId, Set<NodeId>>();
  /** By coordinator: the round that it has just finished, until its clock shows the result. */
  const finished = new Map<NodeId, EventOf<'berkeley.round-finished'>>();
  let rounds = 0;
  /** Rounds that took the median although another rule is configured. */
  let fallbacks = 0;

  /**
   * A coordinator's next round starts while its previous adjustments are in transit. It reads no clock until those
   * adjustments have arrived.
   */
  function handleAdjustment({ node, round }: EventOf<'berkeley.adjusted'>): void {
    corrected.add(node);
    const leader = cluster.follows.get(node)?.leader;
    for (const [coordinator, current] of currentRounds)
      if (round !== current.round - 1 || (leader ?? coordinator) !== coordinator) current.disturbed.add(node);
  }

  function forgetCorrections(node: NodeId): void {
    corrected.delete(node);
    for (const current of currentRounds.values()) current.corrected.delete(node);
  }

  /**
   * Says how the result contradicts the round's own readings, if it does. Unlike `counted-clocks.ts`, this also works for
   * a round without `counted`.
   */
  function findWrongChoice({ node, heard, averaged, average }: EventOf<'berkeley.round-finished'>): Text | undefined {
    const current = currentRounds.get(node);
    if (current?.offsets.size !== heard - 1) return undefined;
    const gamma = gammaOf(node);
    const width = (gamma + 2 * (readingErrors.get(node) ?? none)) as Duration;
    const clocks = [[node, none] as const, ...current.offsets].filter(([id]) => current.corrected.has(id));
    const offsets = clocks.map(([, offset]) => offset);
    const moved = offsets.filter((offset) => Math.abs(offset - average) > width + gamma);
    const agreeing = majorityOffsets(moved, width, heard);
    const overruled = clocks.filter(([, offset]) => agreeing.includes(offset)).map(([id]) => id);
    const mayBeLeftOut = (id: NodeId): boolean => excluded.get(node)?.has(id) === true;
    if (overruled.some((id) => !mayBeLeftOut(id) && (configured === 'gamma' || !averaged.includes(id))))
      return clause`moved ${cluster.formatNames(overruled)} away from the time on which they agreed, although they are a majority`;
    if (configured !== 'gamma' || heard < 3 || clocks.length < heard || clocks.some(([id]) => mayBeLeftOut(id)))
      return undefined;
    const isScattered = offsets.every((a, i) => offsets.slice(i + 1).every((b) => Math.abs(a - b) > width));
    return isScattered && Math.abs(average - mean(offsets)) > gamma
      ? clause`moved the group by ${amount(average, 'offset')}, although no two clocks agree and their mean is ${amount(mean(offsets), 'offset')}`
      : undefined;
  }

  function checkRound(event: EventOf<'berkeley.round-finished'>): void {
    const { node: coordinator, averaged, trueUs: at, average: moved, rule } = event;
    if (event.counted !== undefined) finished.set(coordinator, event);
    if (rule === 'median' && rule !== configured) fallbacks += 1;
    const mistake = countedClocks.findMistake(event, excluded.get(coordinator)) ?? minority.findMistake(event);
    const wrongChoice = findWrongChoice(event) ?? mistake;
    if (wrongChoice !== undefined) {
      rounds += 1;
      findings.recordEvent(
        event,
        'wrong-value',
        clause`a round of ${cluster.name(coordinator)} ${wrongChoice}`,
        mistake === undefined ? {} : { assumptions: [] },
      );
      return;
    }
    const tolerated = rule === 'mean' && rule !== configured ? 0 : toleratedBy(rule, averaged.length);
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
    const gamma = gammaOf(coordinator);
    // Without a majority within gamma, a round allows for the error of its readings, and may misread them as well.
    const isNarrow = rule !== 'gamma' || majorityOffsets(averaged.map(readingOf), gamma, event.heard).length > 0;
    const limit = isNarrow ? gamma : sum(gamma, readingError, readingError);
    const width = sum(limit, readingError, readingError);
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
    const reportViolation = (why: Text, isPulled = false): unknown =>
      findings.recordEvent(
        event,
        'wrong-value',
        clause`a round of ${cluster.name(coordinator)} moved the group by ${amount(moved, 'offset')}, ${why}`,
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
    if (agreeing.length === 0 && majorityRules.includes(rule)) {
      reportViolation('although no majority of the clocks agrees');
      return;
    }
    // If no honest majority agrees, no clock is more correct than another, so the range of all clocks bounds the
    // average.
    const correct =
      holdMajority(meeting(['honest-clocks'])) && offsets.length - agreeing.length <= tolerated ? agreeing : offsets;
    const low = shortest(...correct);
    const high = longest(...correct);
    if (moved >= low - readingError && moved <= high + readingError) return;
    // A faulty clock that is read within gamma of a correct one is accepted as correct, and can pull the mean by less
    // than gamma.
    const isAccepted = (id: NodeId): boolean => Math.abs(readingOf(id) - moved) < limit;
    const isPulled =
      majorityRules.includes(rule) &&
      faulty.some(isAccepted) &&
      moved >= low - readingError - limit &&
      moved <= high + readingError + limit;
    reportViolation(
      clause`but the correct clocks are in [${amount(low, 'offset')}, ${amount(high, 'offset')}], with a reading error of at most ${amount(readingError, 'offset')}`,
      isPulled,
    );
  }

  /** The other checks take the coordinator's target for the group's time, so its slew must be the round's result. */
  function checkOwnSlew(after: SegmentEvent, node: NodeId, at: TrueTime): void {
    const round = finished.get(node);
    const before = segments.get(node);
    finished.delete(node);
    if (round?.trueUs !== at || before === undefined || !corrected.has(node)) return;
    const hasStepped = Math.abs(after.errorUs - errorAt(before, at)) > handlingTime / 2;
    const slew = minus(after.pendingUs, pendingAt(before, at));
    if (hasStepped || Math.abs(slew - round.average) <= handlingTime) return;
    const description = clause`${cluster.name(node)} slewed its clock by ${amount(slew, 'offset')}, although its round gave ${amount(round.average, 'offset')}`;
    findings.recordEvent(after, 'wrong-value', description, { after: round, assumptions: [] });
  }

  const tally = (): Tally => ({ checked: rounds, violations: findings.count, fallbacks });

  return {
    tally,
    on: {
      'node.started': ({ node }) => {
        forgetCorrections(node);
        for (const { disturbed } of currentRounds.values()) disturbed.add(node);
      },
      ...onCorrection(({ node }) => corrected.add(node)),
      'berkeley.ignored': ({ node, reason }) => reason === 'panic' && forgetCorrections(node),
      'berkeley.excluded': ({ node, of }) => excluded.set(node, (excluded.get(node) ?? new Set<NodeId>()).add(of)),
      'berkeley.readmitted': ({ node, of }) => excluded.get(node)?.delete(of),
      'election.elected': ({ node }) => excluded.delete(node),
      'clock.fault': ({ node }) => {
        for (const { changed } of currentRounds.values()) changed.add(node);
      },
      'berkeley.adjusted': handleAdjustment,
      'berkeley.round-started': (event) => {
        readingErrors.set(event.node, none);
        if (event.round === 1) excluded.delete(event.node);
        currentRounds.set(event.node, {
          round: event.round,
          offsets: new Map(),
          disturbed: new Set(),
          changed: new Set(),
          corrected: new Set(corrected),
        });
      },
      'berkeley.sampled': ({ node, of, offset, error }) => {
        readingErrors.set(node, longest(readingErrors.get(node) ?? none, error));
        currentRounds.get(node)?.offsets.set(of, offset);
      },
      'berkeley.round-finished': checkRound,
      'clock.line': checkOwnSlew,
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
