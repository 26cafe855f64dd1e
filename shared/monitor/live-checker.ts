/**
 * Checks the running cluster with the same checkers that check recorded runs. They get the events of all nodes in order
 * of true time (`shared/monitor/nodes/event-merger.ts`).
 *
 * The console cannot always observe the cluster exactly: events may be lost, hosts may have separate clocks, and the
 * console itself may stall. Each such problem is reported to the checkers as a broken assumption.
 *
 * A snapshot is the state of the whole cluster at one instant.
 */

import type { ClockChecker } from '../checkers/clock/clock.ts';
import type { Observer } from '../checkers/observer/observer.ts';
import { type CheckedCluster, RunChecker } from '../checkers/run-checker.ts';
import { ShownViolations } from '../checkers/standing.ts';
import type { Verdict } from '../checkers/verdict.ts';
import type { Assumption } from '../core/assumptions.ts';
import { isSilent, type NodeState, type SilentState } from '../core/node-state.ts';
import type { NodeId } from '../core/protocol.ts';
import { describeDuration } from '../core/text/duration.ts';
import { type Duration, later, type TrueTime } from '../core/time.ts';
import type { HistoryEvent } from '../runtime/history.ts';
import { EventMerger } from './nodes/event-merger.ts';
import type { NodeRecord } from './nodes/node-record.ts';
import type { HelloFrame } from './nodes/types.ts';
import { trueTimeScopeOf } from './snapshot.ts';

const forever = Number.POSITIVE_INFINITY as TrueTime;
/** After a stall, the console waits this long for the nodes that disconnected in the meantime. */
const catchUpTimeoutUs = 5_000_000;

export class LiveChecker {
  /** Their results describe the time `at`. */
  readonly checks: RunChecker;
  readonly #clocks: ClockChecker;
  readonly #merger: EventMerger;
  readonly #shown = new ShownViolations();
  /** The nodes that were up in the last snapshot. */
  #up: ReadonlySet<NodeId> = new Set();
  /** When the console's last stall ended; `undefined` once it has caught up. */
  #stallEndedAt: TrueTime | undefined;
  #severalHosts = false;
  /** Each node's last silence. The checks reach it later than the snapshots do. */
  readonly #silences = new Map<NodeId, SilentState>();
  /** For an ordered source: the time up to which it has delivered every event. */
  #orderedUpTo: TrueTime | undefined;

  /**
   * An ordered source, such as the simulator, delivers the events of all nodes in order and loses none. They need no
   * merging and no guesses.
   */
  constructor(
    cluster: CheckedCluster & Required<Pick<CheckedCluster, 'clocks' | 'mutex'>>,
    nodes: readonly NodeRecord[],
    isOrdered: boolean,
  ) {
    this.#orderedUpTo = isOrdered ? (0 as TrueTime) : undefined;
    const members = nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
    this.checks = new RunChecker({
      ...cluster,
      isFromConsole: !isOrdered || !cluster.faults?.isComplete,
      counting: { equalDelays: false, members },
    });
    this.#clocks = this.checks.clocks as ClockChecker;
    for (const observer of this.checks.observers) observer.isWatched = true;
    for (const { id, name } of nodes) this.checks.cluster.setName(id, name);
    this.#merger = new EventMerger(nodes, {
      onEvent: (event) => this.checks.observe(event),
      onLateBeginning: (at) =>
        this.#reportBrokenAssumption('awake-observer', [], 'the console started after the cluster', 0 as TrueTime, at),
      // Each node gets its own report, because a checker accepts a report as the cause of a violation only if the
      // violation involves every node of the report.
      onMissed: ({ id }, assumption, why, from, until) => {
        this.#clocks.bound.forget(id);
        this.#reportBrokenAssumption(assumption, [id], why, from, until);
      },
      onSilent: ({ id }, since) => this.checks.silences?.setState(id, this.#silences.get(id) ?? 'unreachable', since),
      onSilenceEnded: ({ id }, at) => this.checks.silences?.setState(id, 'running', at),
    });
  }

  /**
   * The reasons why a saved copy of this history cannot prove a bug: events were lost, or the nodes run on several
   * hosts.
   */
  get caveats(): readonly string[] {
    const { observers } = this.checks;
    const describeFirst = (assumption: Assumption): readonly string[] =>
      observers
        .flatMap(({ brokenAssumptions }) => brokenAssumptions.findFirst(assumption)?.description.toString() ?? [])
        .slice(0, 1);
    return [...describeFirst('complete-history'), ...describeFirst('common-time')];
  }

  addHello(node: NodeRecord, hello: HelloFrame): void {
    this.#merger.addHello(node, hello);
  }

  addEvent(event: HistoryEvent): void {
    if (this.#orderedUpTo === undefined) this.#merger.addEvent(event);
    else this.checks.observe(event);
  }

  recordState(node: NodeId, state: NodeState): void {
    if (isSilent(state)) this.#silences.set(node, state);
  }

  /** The time up to which the events have been checked. */
  get at(): TrueTime {
    return this.#orderedUpTo ?? this.#merger.at;
  }

  /** The verdicts at the time `at`, for the screens. */
  verdicts(): readonly Verdict[] {
    return this.checks.verdicts(this.at).map((verdict) => this.#shown.addTo(verdict));
  }

  /** The console stalled for `gapUs`. Missing events from that time say nothing about the cluster. */
  handleStall(gapUs: number): void {
    const { at } = this.#merger;
    this.#stallEndedAt = later(at, gapUs as Duration);
    this.#reportBrokenAssumption(
      'awake-observer',
      [],
      `the console stalled for ${describeDuration(gapUs)}`,
      at,
      forever,
    );
  }

  /**
   * Checks all events up to the snapshot time `at`. `up` holds the nodes that are up in that snapshot, which was taken
   * at `nowUs`.
   */
  checkUpTo(nodes: readonly NodeRecord[], at: TrueTime, up: ReadonlySet<NodeId>, nowUs: number): void {
    if (this.#orderedUpTo !== undefined) {
      this.#orderedUpTo = Math.min(nowUs, this.checks.until) as TrueTime;
      return;
    }
    this.#trackHosts(nodes, at);
    if (this.#stallEndedAt !== undefined && !this.#hasCaughtUp(nodes, at, up)) return;
    this.#merger.advanceTo(at, up);
    this.#up = up;
  }

  /** The checks begin when the members have sent their earlier events, or have been awaited for long enough. */
  get beganAt(): number | undefined {
    return this.#orderedUpTo === undefined ? this.#merger.beganAt : 0;
  }

  /** Whether the console has caught up after a stall: every node that was up is up again, or the wait has timed out. */
  #hasCaughtUp(nodes: readonly NodeRecord[], at: TrueTime, up: ReadonlySet<NodeId>): boolean {
    const since = this.#stallEndedAt ?? at;
    const areAllBack = nodes.every(({ id }) => !this.#up.has(id) || up.has(id));
    if (!areAllBack && at - since < catchUpTimeoutUs) return false;
    for (const { brokenAssumptions } of this.checks.observers) brokenAssumptions.end('awake-observer', [], at);
    this.#stallEndedAt = undefined;
    return true;
  }

  #trackHosts(nodes: readonly NodeRecord[], at: TrueTime): void {
    for (const { id, bootId, host } of nodes)
      if (bootId !== undefined)
        this.#clocks.hosts.setHost(id, {
          host: bootId,
          within: (host?.maximumUs ?? Number.POSITIVE_INFINITY) as Duration,
        });
    const several = trueTimeScopeOf(nodes) === 'several-hosts';
    if (several === this.#severalHosts) return;
    this.#severalHosts = several;
    // The clock checker allows for the hosts' clock errors. The other checkers need the order of events, which is
    // unknown across hosts.
    for (const observer of this.checks.observers.filter((one) => one !== this.#clocks.observer)) {
      const why = 'the nodes run on several hosts, so the order of their events is not known exactly';
      if (several) observer.recordExternal('common-time', [], why, 0 as TrueTime, forever);
      else observer.brokenAssumptions.end('common-time', [], at);
    }
  }

  #reportBrokenAssumption(...report: Parameters<Observer['recordExternal']>): void {
    for (const observer of this.checks.observers) observer.recordExternal(...report);
  }
}
