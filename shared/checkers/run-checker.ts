/**
 * The only place that creates checkers: a cluster's configuration and its events go in, and the verdicts come out.
 * `run`, `simulate`, `replay`, the console and the browser all use it. Events must arrive in the order of true time.
 */

import { type ElectionConfig, fixedLeaderConfig } from '../algorithms/elections/config.ts';
import { detectorDefaults } from '../algorithms/failure-detector/heartbeat.ts';
import { mutexDefaults } from '../algorithms/locks/config.ts';
import { notedState } from '../core/node-state.ts';
import { type Duration, none, type TrueTime } from '../core/time.ts';
import type { PlannedEntry } from '../runtime/faults/intervals.ts';
import { type HistoryEvent, isNote } from '../runtime/history.ts';
import { leaseDriftOf } from '../runtime/node/clock-settings.ts';
import { forever } from './broken-assumptions.ts';
import { type ClockAssumptions, ClockChecker } from './clock/clock.ts';
import type { Cluster } from './cluster.ts';
import { Dispatcher } from './dispatcher.ts';
import { verdictOnSeries } from './election/counts.ts';
import { ElectionChecker } from './election/election.ts';
import type { FinishedElection, Setting } from './election/tracker.ts';
import type { FaultPlan } from './faults.ts';
import { MutexChecker, type MutexCheckerConfig } from './mutex/mutex.ts';
import type { Observer } from './observer/observer.ts';
import { Silences } from './silences.ts';
import { switchAgreement } from './switch.ts';
import type { Verdict } from './verdict.ts';

/** A family of algorithms that is omitted is not checked. */
export interface CheckedCluster {
  readonly clocks?: ClockAssumptions | undefined;
  readonly election?: ElectionConfig | undefined;
  /** `null` if the cluster starts without a lock. A switch may give it one. */
  readonly mutex?: MutexCheckerConfig | null | undefined;
  readonly faults?: FaultPlan | undefined;
  /** With this, the messages of each election are counted: see `ElectionChecker.last`. */
  readonly counting?: Setting | undefined;
  /** Whether the elections are tracked for a journal, even if no verdict counts their messages. */
  readonly hasJournal?: boolean;
  /** Whether a console has collected the events, and has noted which nodes did not report. */
  readonly isFromConsole?: boolean;
  /** The checks end here, as the console's did, because later events of some node may be missing. */
  readonly checkedUntil?: TrueTime | undefined;
}

/** A crash or a silence has the time of the node's last report, but begins just after it. */
const isAfter = (event: HistoryEvent, at: TrueTime): boolean =>
  event.trueUs > at ||
  (event.trueUs === at && (isNote(event.kind) || (event.kind === 'node.stopped' && event.how === 'crashed')));

export class RunChecker {
  readonly clocks: ClockChecker | undefined;
  readonly elections: ElectionChecker | undefined;
  readonly mutex: MutexChecker | undefined;
  /** One for each family that is checked. */
  readonly observers: readonly Observer[];
  readonly silences: Silences | undefined;
  readonly until: TrueTime;
  readonly #switches: ReturnType<typeof switchAgreement> | undefined;
  readonly #dispatcher: Dispatcher;
  readonly #isCounting: boolean;

  constructor(cluster: CheckedCluster) {
    const { clocks, election, mutex, faults, counting, hasJournal, isFromConsole, checkedUntil = forever } = cluster;
    const tracking = counting ?? (hasJournal ? { equalDelays: false } : undefined);
    this.#isCounting = counting !== undefined;
    const detector = election?.detector ?? detectorDefaults;
    const dispatcher = new Dispatcher(faults, detector);
    this.#dispatcher = dispatcher;
    this.until = checkedUntil;
    this.clocks = clocks && new ClockChecker(clocks, dispatcher);
    this.elections = election && new ElectionChecker(election, tracking, dispatcher);
    const lockDefaults = { ...mutexDefaults, ...(clocks?.setup && leaseDriftOf(clocks.setup)) };
    this.mutex =
      mutex === undefined ? undefined : new MutexChecker(mutex ?? undefined, detector.every, dispatcher, lockDefaults);
    this.observers = [this.clocks, this.elections, this.mutex].flatMap((checker) => checker?.observer ?? []);
    // A console's history ends where it was saved, and its run goes on.
    for (const observer of this.observers) observer.isWatched = isFromConsole === true;
    this.silences = isFromConsole
      ? new Silences(this.cluster, this.observers, (node) => this.clocks?.bound.forget(node))
      : undefined;
    const observer = (this.elections ?? this.clocks)?.observer;
    const hasHeartbeats = detector.every < fixedLeaderConfig.detector.every;
    this.#switches = observer && switchAgreement(observer, hasHeartbeats ? detector.every : none);
  }

  get cluster(): Cluster {
    return this.#dispatcher.cluster;
  }

  /** The time of the latest event. */
  get now(): TrueTime {
    return this.#dispatcher.now;
  }

  observe(event: HistoryEvent): void {
    if (this.silences !== undefined && isAfter(event, this.until)) return;
    const state = this.silences && notedState(event);
    if (state !== undefined) this.silences?.setState(event.node, state, event.trueUs);
    else {
      this.silences?.observe(event);
      this.#dispatcher.observe(event);
    }
  }

  /** Adds entries to the timeline of the fault plan. */
  schedule(entries: readonly PlannedEntry[]): void {
    this.#dispatcher.faults.schedule(entries);
  }

  /** The verdicts at `at`, if nothing has happened since the latest event. Asking changes no later verdict. */
  verdicts(at: TrueTime = this.now): readonly Verdict[] {
    return this.#verdicts(at, at);
  }

  /**
   * The verdicts of a run that has ended. They include the message counts of its elections, if those are counted.
   */
  finalVerdicts(end: TrueTime): readonly Verdict[] {
    const series = this.#isCounting ? this.elections?.series(end) : undefined;
    return [
      ...this.#verdicts(Math.min(end, this.until) as TrueTime, this.now),
      ...(series === undefined ? [] : [verdictOnSeries(series)]),
    ];
  }

  /** `clocksUntil` is the time up to which the rates of the clocks are known. */
  #verdicts(at: TrueTime, clocksUntil: TrueTime): readonly Verdict[] {
    return [
      this.clocks?.verdicts(at, clocksUntil),
      this.elections?.verdicts(at),
      this.#switches?.verdicts(at),
      this.mutex?.verdicts(at),
    ].flatMap((verdicts) => verdicts ?? []);
  }
}

/** The single election of a run in which elections start only on command. */
export function manualElectionOf(
  history: readonly HistoryEvent[],
  election: ElectionConfig,
  equalDelays: boolean,
): FinishedElection | undefined {
  const checker = new RunChecker({ election, counting: { equalDelays, quiet: forever as number as Duration } });
  for (const event of history) checker.observe(event);
  return checker.elections?.last(forever);
}
