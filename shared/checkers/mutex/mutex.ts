/**
 * Checks the mutual exclusion invariants of a simulated or real run, for any lock and across lock switches. Events must
 * arrive in true-time order.
 *
 * Mutual exclusion and the ledger's invariants apply across all locks. Every other invariant belongs to one lock, and
 * its check restarts when the next lock opens, which means that all nodes have left the previous lock. Violations under
 * earlier locks are retained, and the most severe one decides the verdict.
 */
import { isClockKind } from '../../algorithms/clocks/index.ts';
import { detectorDefaults } from '../../algorithms/failure-detector/heartbeat.ts';
import { type MutexAlgorithm, type MutexConfig, mutexDefaults } from '../../algorithms/locks/config.ts';
import { isKindOfLock, isLease } from '../../algorithms/locks/index.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, maxDriftOver, minus, type TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { Dispatcher } from '../dispatcher.ts';
import type { Findings } from '../findings.ts';
import { lastingAssumptionsOf } from '../invariant-assumptions.ts';
import {
  callAll,
  combineCheckers,
  type EventKind,
  type Handler,
  type InvariantGroup,
  routeTo,
} from '../invariant-checker.ts';
import { Observer } from '../observer/observer.ts';
import { mergeVerdicts, type Verdict, verdictOf } from '../verdict.ts';
import { trackActiveLocks } from './active-locks.ts';
import { checkExclusion, type ExclusionChecker } from './exclusion.ts';
import { checkFencing } from './fencing.ts';
import { createLockCheckers, type LockCheckers } from './lock-checkers.ts';
import { checkOtherWait } from './progress.ts';
import { recoveryTimeOf } from './run.ts';
import { checkLedgerValue } from './value.ts';

export interface MutexCheckerConfig extends Partial<MutexConfig> {
  /** Whether the ledger refuses stale writes. Defaults to true. */
  readonly fencing?: boolean;
}

export class MutexChecker {
  readonly observer: Observer;
  readonly #config: MutexConfig;
  readonly #heartbeat: Duration;
  readonly #exclusion: ExclusionChecker;
  /** The violations of progress that belong to no single lock. */
  readonly #progress: Findings;
  readonly #fencing: ReturnType<typeof checkFencing>;
  /** The checkers that continue across lock switches. */
  readonly #permanent: InvariantGroup;
  readonly #activeLocks: ReturnType<typeof trackActiveLocks>;
  readonly #dispatcher: Dispatcher;
  #current: LockCheckers | undefined;
  #previous: LockCheckers | undefined;
  #earlier: readonly Verdict[] = [];
  /** The verdicts of the permanent checkers at the last switch, each with the lock under which it was violated. */
  #atSwitch: readonly Verdict[] = [];

  /**
   * `config` is the initial lock, or undefined if no lock runs at first. `heartbeat` is the heartbeat interval.
   * Checkers that share a `dispatcher` all receive the events that any of them is given.
   */
  constructor(
    config: MutexCheckerConfig | undefined,
    heartbeat: Duration = detectorDefaults.every,
    dispatcher: Dispatcher = new Dispatcher(),
    defaults: MutexConfig = mutexDefaults,
  ) {
    this.#dispatcher = dispatcher;
    const { fencing: isFenced = true, ...lock } = config ?? {};
    this.#heartbeat = heartbeat;
    this.#config = { ...defaults, ...lock };
    const { generation, algorithm, leaseRho, leaseMargin, lease, yields, links } = this.#config;
    this.#activeLocks = trackActiveLocks(
      { generation, mutex: config === undefined ? null : algorithm },
      dispatcher.cluster,
    );
    this.observer = new Observer(
      {
        aftermath: recoveryTimeOf(dispatcher.faults.maxDelay),
        part: 'mutex',
        isNeeded: (kind) => !isClockKind(kind),
        lastingFor: (invariant) =>
          lastingAssumptionsOf({ algorithm: this.#activeLocks.checked().mutex ?? algorithm, links }, invariant),
        drift: leaseRho,
        countsRestartSuspicion: true,
        lease: minus(lease, maxDriftOver(lease, leaseRho)),
        maxDelayOf: (kind) => (isLease(kind) ? leaseMargin : undefined),
        isFairLoss:
          links === 'fair-loss'
            ? (kind) => isKindOfLock(this.#activeLocks.checked().mutex ?? algorithm, kind)
            : undefined,
        disabledSafeguards: {
          ...(isFenced ? {} : { fencing: 'fencing is off' }),
          ...(yields ? {} : { inquiry: 'the arbiters do not send INQUIRE' }),
        },
      },
      dispatcher,
    );
    const algorithmOf = (node: NodeId): MutexAlgorithm => this.#activeLocks.lockOf(node) ?? algorithm;
    this.#exclusion = checkExclusion(this.#config, this.observer, algorithmOf, () => this.#current?.tokens);
    this.#progress = this.observer.createFindings('mutex.progress', []);
    this.#fencing = checkFencing(this.observer, this.#progress);
    this.#permanent = combineCheckers([
      this.#exclusion,
      this.#fencing,
      checkLedgerValue(this.observer, this.#exclusion.causeOf),
    ]);
    this.#current = this.#createLockCheckers();
    const routeToPermanent = routeTo([...this.observer.handlers, ...this.#permanent.handlers]);
    dispatcher.subscribe({
      observer: this.observer,
      route: (kind, messageKind) => [
        ...routeToPermanent(kind, messageKind),
        ...this.#routeToCurrentLock(kind, messageKind),
      ],
      afterSetup: (event) => this.#activeLocks.changes(event) && this.#switchLock(event),
    });
  }

  get entries(): number {
    return this.#exclusion.figures.entries;
  }
  get overlaps(): number {
    return this.#exclusion.figures.overlaps;
  }
  /** How often other nodes entered while a node was waiting, under the current lock. */
  get bypass(): { readonly largest: number; readonly mean: number } {
    return this.#current?.bypass() ?? { largest: 0, mean: 0 };
  }
  /**
   * The messages delivered for entries into the critical section. An entry is left out if a fault or another change in
   * the cluster affected it.
   */
  get cost(): { readonly entries: number; readonly messages: number } {
    return this.#current?.cost() ?? { entries: 0, messages: 0 };
  }

  observe(event: HistoryEvent): void {
    this.#dispatcher.observe(event);
  }

  /**
   * The verdicts at time `at`, assuming no events since the last one. Empty if no node ever requested the critical
   * section.
   */
  verdicts(at?: TrueTime): readonly Verdict[] {
    const { observer } = this;
    const now = Math.max(at ?? this.#dispatcher.now, this.#dispatcher.now) as TrueTime;
    const context = { config: this.#config, heartbeat: this.#heartbeat, at: now };
    const waits = this.#activeLocks.uncheckedWaits().flatMap((wait) => checkOtherWait(observer, wait, context));
    const ongoing = [...this.#fencing.endlessRefusal(), ...waits];
    const stalled = this.#progress.count + ongoing.length === 0 ? [] : [this.#progress.verdict(now, '', ongoing)];
    if (observer.cluster.requested.size === 0) return stalled;
    const current = [...this.#permanentVerdicts(now), ...(this.#current?.verdicts(now) ?? [])];
    const earlier = [...this.#earlier, ...(this.#previous?.pastViolations(now) ?? [])];
    // `mergeVerdicts` takes the present from the last verdict on an invariant in its first argument.
    const past = current.filter(({ rule, isViolated }) => isViolated && rule === 'mutex.progress');
    return ongoing.length > 0
      ? mergeVerdicts([...current, ...stalled], [...past, ...earlier])
      : mergeVerdicts(current, [...stalled, ...earlier]);
  }

  /** A violation from before a switch names the lock of that time, so that the present one is not blamed. */
  #permanentVerdicts(at: TrueTime): readonly Verdict[] {
    return this.#permanent.verdicts(at).map((found) => {
      const under = this.#atSwitch.find(({ rule, atUs }) => rule === found.rule && atUs === found.atUs)?.under;
      return under === undefined || under === this.#current?.algorithm ? found : verdictOf({ ...found, under });
    });
  }

  #routeToCurrentLock(kind: EventKind, messageKind: string | undefined): readonly Handler[] {
    const handlers = this.#current?.route(kind, messageKind) ?? [];
    const isRelevant = this.#activeLocks.filterFor(kind, messageKind);
    return isRelevant === undefined
      ? handlers
      : [(event, node, at) => isRelevant(event, node) && callAll(handlers, event, node, at)];
  }

  /** Creates the checkers for the current lock. Undefined if no lock runs. */
  #createLockCheckers(): LockCheckers | undefined {
    const lock = this.#activeLocks.checked();
    const { mutex: algorithm, generation } = lock;
    if (algorithm === null) return undefined;
    this.#exclusion.open(algorithm);
    return createLockCheckers({ ...this.#config, algorithm, generation }, this.observer, this.#heartbeat, (node) =>
      this.#activeLocks.isRunBy(node, lock),
    );
  }

  #switchLock({ kind, trueUs: at }: HistoryEvent): void {
    this.#earlier = mergeVerdicts([], [...this.#earlier, ...(this.#previous?.pastViolations(at) ?? [])]);
    this.#atSwitch = this.#permanentVerdicts(at)
      .filter(({ isViolated }) => isViolated)
      .map((found) => ({ ...found, under: found.under ?? this.#current?.algorithm }));
    this.#previous = this.#current;
    this.#previous?.close(at);
    this.#current = this.#createLockCheckers();
    if (kind !== 'node.opened') this.#current?.resume();
    this.#dispatcher.reroute();
  }
}
