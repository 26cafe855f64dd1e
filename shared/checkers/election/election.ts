/**
 * Checks the elections of a simulated or real run: safety at all times, and agreement once the cluster has been quiet
 * for a while. Events must arrive in the order of true time.
 *
 * The algorithm may be switched during the run. The invariants about terms and leases are checked across all
 * algorithms. Violations under an earlier algorithm are retained, and the worst verdict wins.
 */

import { type ElectionConfig, electionDefaults } from '../../algorithms/elections/config.ts';
import { waitsOf } from '../../algorithms/elections/descriptor.ts';
import { electionDescriptorOf, isElectionKind, isForwardedKind } from '../../algorithms/elections/index.ts';
import { lapTimeOf } from '../../algorithms/elections/options.ts';
import { detectorTimeout } from '../../algorithms/failure-detector/heartbeat.ts';
import { type Duration, half, microseconds, shortest, type TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { Dispatcher } from '../dispatcher.ts';
import { combineCheckers, type InvariantGroup, type Route, routeTo } from '../invariant-checker.ts';
import { Observer } from '../observer/observer.ts';
import { mergeVerdicts, pastViolations, type Verdict } from '../verdict.ts';
import { agreement } from './agreement.ts';
import type { CountedSeries } from './counts.ts';
import { oneLeader } from './one-leader.ts';
import { oneLease } from './one-lease.ts';
import { ringInvariants } from './rings.ts';
import { detectorInvariant } from './suspicions.ts';
import { termInvariants } from './terms.ts';
import { type FinishedElection, type RecentElection, type Setting, trackElections } from './tracker.ts';

export class ElectionChecker {
  readonly observer: Observer;
  /** The checkers that continue across switches. */
  readonly #permanent: InvariantGroup;
  readonly #elections: ReturnType<typeof trackElections> | undefined;
  readonly #dispatcher: Dispatcher;
  /** The current election configuration and its invariants. */
  #config: ElectionConfig;
  #invariants: InvariantGroup;
  #route: Route;
  #earlierVerdicts: readonly Verdict[] = [];
  #wasSwitched = false;
  /** The verdicts just before the current event, if that event may change the algorithm. */
  #verdictsBefore: readonly Verdict[] | undefined;

  /**
   * With a `setting`, the message counts of an election are compared with its algorithm's formula. Checkers that share
   * a `dispatcher` all receive the events that any of them is given.
   */
  constructor(
    config: ElectionConfig = electionDefaults,
    setting?: Setting,
    dispatcher: Dispatcher = new Dispatcher(undefined, config.detector),
  ) {
    this.#dispatcher = dispatcher;
    this.observer = new Observer(
      {
        // A fault's effects end after the longest time that an election may take.
        aftermath: (settlingTimeOf(config, 0) - 1) as Duration,
        // Only election messages are checked for lateness. A late heartbeat appears in the history as a suspicion
        // instead.
        maxDelayOf: (kind) =>
          isElectionKind(kind) ? maxDelayOf(config, kind, dispatcher.cluster.members.size) : undefined,
        part: 'election',
        drift: config.leaseRho,
        isNeeded: (kind) => isElectionKind(kind) || kind === 'heartbeat.beat',
      },
      dispatcher,
    );
    for (const id of setting?.members ?? []) this.observer.cluster.members.add(id);
    this.#permanent = combineCheckers([
      termInvariants(this.observer),
      oneLease(this.observer, config),
      detectorInvariant(this.observer, config.detector),
    ]);
    this.#elections = setting && trackElections(this.observer, setting, () => this.#config);
    this.#config = config;
    [this.#invariants, this.#route] = this.#invariantsOf(config);
    dispatcher.subscribe({
      observer: this.observer,
      route: (kind, messageKind) => this.#route(kind, messageKind),
      beforeSetup: (event) => this.#takeVerdictsBefore(event),
      afterSetup: () =>
        this.#verdictsBefore && this.#switchTo(dispatcher.cluster.electionConfig(config), this.#verdictsBefore),
    });
  }

  observe(event: HistoryEvent): void {
    this.#dispatcher.observe(event);
  }

  /** The verdicts at time `at`, assuming that nothing has happened since the last event. */
  verdicts(at?: TrueTime): readonly Verdict[] {
    const now = Math.max(at ?? this.#dispatcher.now, this.#dispatcher.now) as TrueTime;
    return mergeVerdicts([...this.#permanent.verdicts(now), ...this.#invariants.verdicts(now)], this.#earlierVerdicts);
  }

  /** The last election that has finished by `at`. */
  last(at: TrueTime): FinishedElection | undefined {
    return this.#elections?.last(at);
  }

  /** The message counts of all elections of a run that has ended at `end`. */
  series(end: TrueTime): CountedSeries | undefined {
    return this.#elections?.series(end);
  }

  /** The elections that have ended since the last call, and then the newest. */
  takeRecent(at: TrueTime): readonly RecentElection[] {
    return this.#elections?.takeRecent(at) ?? [];
  }

  #invariantsOf(config: ElectionConfig): readonly [InvariantGroup, Route] {
    const { observer } = this;
    const settle = (): Duration => settlingTimeOf(config, observer.cluster.members.size);
    const { anyLeads, safety } = electionDescriptorOf(config.algorithm, config.mode);
    // In `timed`, any node may lead, and a node waits for a random time before it becomes a candidate. There is no
    // leader during that wait, so the wait does not count here. Two leaders last only until one of them receives QUIT.
    const overlap = anyLeads === true ? () => settlingTimeOf(config, 0) : settle;
    const invariants = combineCheckers([
      ...(config.mode === 'safe' ? [] : [oneLeader(observer, safety, overlap)]),
      agreement(config, observer, settle, this.#dispatcher.now),
      ringInvariants(observer),
    ]);
    const tracker = this.#elections === undefined ? [] : [this.#elections.on];
    return [
      invariants,
      routeTo([...observer.handlers, ...this.#permanent.handlers, ...tracker, ...invariants.handlers]),
    ];
  }

  /**
   * A node that has just started or switched has no leader yet under the new algorithm. That must not count against the
   * old algorithm, so the verdicts are taken before the event is handled. Before the first switch, a start cannot
   * change the algorithm. The verdicts are then skipped, because they compare all pairs of members and are slow.
   */
  #takeVerdictsBefore({ kind, trueUs }: HistoryEvent): void {
    this.#wasSwitched ||= kind === 'node.switched';
    this.#verdictsBefore = this.#wasSwitched && kind !== 'node.opened' ? this.#invariants.verdicts(trueUs) : undefined;
  }

  /** Changes the invariants when a node switches to another election algorithm or mode. The other nodes follow soon. */
  #switchTo(config: ElectionConfig, found: readonly Verdict[]): void {
    const { algorithm: before, mode: earlier } = this.#config;
    if (config.algorithm === before && config.mode === earlier) return;
    this.#earlierVerdicts = mergeVerdicts(
      [],
      [...this.#earlierVerdicts, ...pastViolations(found, earlier === 'safe' ? `${before}, safe` : before)],
    );
    this.#config = config;
    [this.#invariants, this.#route] = this.#invariantsOf(config);
    this.#dispatcher.reroute();
  }
}

/** An answer must arrive within its timeout. On a ring, each hop also has only its share of the time for a lap. */
function maxDelayOf(config: ElectionConfig, kind: string, members: number): Duration {
  const oneWay = half(config.answerWithin);
  return isForwardedKind(kind) && members > 0
    ? shortest(oneWay, microseconds(lapTimeOf(config, members) / members))
    : oneWay;
}

/**
 * How long an election takes to settle among `members` nodes. This is the time to detect a failure (if elections start
 * automatically), plus the time that the algorithm declares.
 */
export function settlingTimeOf(config: ElectionConfig, members: number): Duration {
  const { algorithm, mode, begins, detector, listen } = config;
  const detection = begins === 'auto' ? detectorTimeout(detector) + detector.every + listen : 0;
  return microseconds(detection + waitsOf(electionDescriptorOf(algorithm, mode), config, members).election);
}
