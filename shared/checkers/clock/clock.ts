/**
 * Checks the clocks of a simulated or real run against their true values. The history records these as clock segments.
 * Events must arrive in order of true time.
 */

import type { Average } from '../../algorithms/clocks/berkeley/averaging-rules.ts';
import { defaults as berkeleyDefaults } from '../../algorithms/clocks/berkeley/types.ts';
import { isClockKind } from '../../algorithms/clocks/index.ts';
import { isElectionKind } from '../../algorithms/elections/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, longest, microseconds, none, type Ppm, seconds, type TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { withPeriod } from '../../runtime/node/clock-settings.ts';
import { Dispatcher } from '../dispatcher.ts';
import { Hosts } from '../hosts.ts';
import { combineCheckers, type InvariantGroup, routeTo } from '../invariant-checker.ts';
import { aftermathPeriods } from '../limits.ts';
import { Observer } from '../observer/observer.ts';
import type { Verdict } from '../verdict.ts';
import { averageChecker, rulesWithoutOutlierCheck } from './average.ts';
import { boundChecker } from './bound.ts';
import { convergenceCheckers } from './convergence.ts';
import { type ClockSetup, trackWaits } from './correction-waits.ts';
import { trackCountedClocks } from './counted-clocks.ts';
import { trackMinorityRounds } from './minority.ts';
import { monotonicChecker } from './monotonic.ts';
import { progressChecker } from './progress.ts';
import { RunningSettings } from './running-settings.ts';
import type { Tallies } from './tally.ts';

/** The assumptions that a run's algorithms make about its clocks and links. */
export interface ClockAssumptions {
  readonly rho: Ppm;
  /** The minimum delay of a message. */
  readonly leastDelay?: Duration;
  readonly average?: Average;
  /** Berkeley's tolerance: clocks within gamma of each other agree. */
  readonly gamma?: Duration;
  /** The time between readings. Default: two seconds. */
  readonly period?: Duration;
  /** Without this, `clock.progress` and `clock.convergence` are not checked. */
  readonly setup?: ClockSetup;
}

/**
 * Checks the clock invariants event by event, for one history or several. Each history must be in order of true time.
 */
export class ClockChecker {
  readonly observer: Observer;
  /** The host of each node. By default, all nodes are on one host. */
  readonly hosts = new Hosts();
  readonly bound: ReturnType<typeof boundChecker>;
  /** The counts behind the verdicts so far. */
  readonly tallies: () => Tallies;
  readonly #invariants: InvariantGroup;
  readonly #dispatcher: Dispatcher;

  /** Checkers that share a `dispatcher` all receive the events that any of them is given. */
  constructor(
    {
      rho,
      leastDelay = none,
      average: rule = 'gamma',
      gamma = berkeleyDefaults.gamma,
      period = seconds(2),
      setup,
    }: ClockAssumptions,
    dispatcher: Dispatcher = new Dispatcher(),
  ) {
    const { hosts } = this;
    const { cluster } = dispatcher;
    const running = new RunningSettings(cluster);
    const gammaOf = (coordinator: NodeId): Duration =>
      setup === undefined ? gamma : withPeriod(setup, cluster.switchOf(coordinator)?.period).berkeley.gamma;
    const observer = new Observer(
      {
        get aftermath(): Duration {
          return microseconds(aftermathPeriods * longest(period, running.longestPeriod));
        },
        part: 'clock',
        areFaultsLocal: true,
        isNeeded: (kind) => isClockKind(kind) || isElectionKind(kind) || kind === 'heartbeat.beat',
        drift: rho,
        minDelay: leastDelay,
        timeUncertainty: (from, to) => hosts.uncertaintyBetween(from, to),
        disabledSafeguards: rulesWithoutOutlierCheck.includes(rule)
          ? { 'guarded-average': `the averaging rule ${rule} does not reject outliers` }
          : {},
      },
      dispatcher,
    );
    this.observer = observer;
    this.bound = boundChecker(observer, hosts);
    const { segments } = this.bound;
    const monotonic = monotonicChecker(segments, observer);
    const waits = setup && trackWaits(segments, observer, setup, running);
    const liveness = waits
      ? [progressChecker(observer, waits), ...convergenceCheckers(segments, hosts, observer, waits, gammaOf)]
      : [];
    const countedClocks = trackCountedClocks(observer, { configured: rule, gammaOf });
    const minority = trackMinorityRounds(segments, observer, gammaOf, countedClocks);
    const average = averageChecker(segments, hosts, observer, { configured: rule, gammaOf }, countedClocks, minority);
    this.#invariants = combineCheckers([monotonic, ...liveness, average]);
    this.tallies = () => ({
      'clock.bound': this.bound.tallyOf('clock.bound'),
      'clock.steady': this.bound.tallyOf('clock.steady'),
      'clock.monotonic': monotonic.tally(),
      'berkeley.average': average.tally(),
    });
    this.#dispatcher = dispatcher;
    dispatcher.subscribe({
      observer,
      route: routeTo([
        running.on,
        ...observer.handlers,
        ...this.#invariants.handlers,
        ...(waits?.handlers ?? []),
        countedClocks.on,
        minority.on,
        this.bound.on,
      ]),
    });
  }

  observe(event: HistoryEvent): void {
    this.#dispatcher.observe(event);
  }

  /**
   * A bound is checked at the ends of its segments. With `until`, the current segments count as ending at that time.
   */
  verdicts(at: TrueTime = this.#dispatcher.now, until?: TrueTime): readonly Verdict[] {
    return [...this.bound.verdicts(at, until), ...this.#invariants.verdicts(at)];
  }
}
