/**
 * Judges the critical sections of a run, simulated or real, whichever lock guards them, also where it is switched. Events must
 * come in the order of true time.
 *
 * Sections exclude each other whatever lock each of them is in, and there is one register. Every other rule is about one lock,
 * and is judged anew from the moment at which the next one opens; by then everybody has left the one before. What was
 * found of earlier ones stays: the gravest decides.
 */
import { detectorDefaults } from '../detector/heartbeat.ts';
import type { HistoryEvent } from '../history.ts';
import { type MutexAlgorithm, type MutexConfig, mutexDefaults } from '../locks/config.ts';
import { isLease, isSpokenBy } from '../locks/index.ts';
import type { NodeId } from '../protocol.ts';
import { atMost, type Duration, minus, type TrueTime } from '../time.ts';
import { type Exclusion, exclusion } from './mutex/exclusion.ts';
import { fencing } from './mutex/fencing.ts';
import { type LockRules, lockRules } from './mutex/lock-rules.ts';
import { recoveryTime } from './mutex/run.ts';
import { running } from './mutex/running.ts';
import { ledgerValue } from './mutex/value.ts';
import { Observer } from './observer.ts';
import { type Fold, type Hears, type Rules, telling, together } from './rule.ts';
import { joined, type Verdict } from './verdict.ts';

export interface JudgedMutex extends Partial<MutexConfig> {
  /** Whether the ledger refuses stale writes, as it does by default. */
  readonly fencing?: boolean;
}

export class MutexJudge {
  readonly observer: Observer;
  readonly #config: MutexConfig;
  readonly #heartbeat: Duration;
  readonly #exclusion: Exclusion;
  /** Those that outlast a lock. */
  readonly #lasting: Rules;
  readonly #running: ReturnType<typeof running>;
  readonly #tell: Hears;
  #rules: LockRules | undefined;
  #previous: LockRules | undefined;
  #earlier: readonly Verdict[] = [];
  #now = 0 as TrueTime;

  /** How the section is guarded at first, `undefined` where nobody takes it; and how long it is from one heartbeat to the next. */
  constructor(config: JudgedMutex | undefined, heartbeat: Duration = detectorDefaults.every) {
    const { fencing: isFenced = true, ...lock } = config ?? {};
    this.#heartbeat = heartbeat;
    this.#config = { ...mutexDefaults, ...lock };
    const { generation, algorithm, leaseRho, leaseMargin, lease, yields, links } = this.#config;
    this.#running = running({ generation, mutex: config === undefined ? null : algorithm });
    this.observer = new Observer({
      aftermath: recoveryTime,
      drift: leaseRho,
      untilHeard: true,
      lease: minus(lease, atMost(lease, leaseRho)),
      longestDelay: leaseMargin,
      isAwaited: isLease,
      unaided: links === 'fair-loss' ? (kind) => isSpokenBy(this.#running.judged().mutex ?? algorithm, kind) : undefined,
      without: {
        ...(isFenced ? {} : { fencing: 'fencing is off' }),
        ...(yields ? {} : { inquiry: 'arbiters do not ask their grants back' }),
      },
    });
    const runs = (node: NodeId): MutexAlgorithm => this.#running.lockOf(node) ?? algorithm;
    this.#exclusion = exclusion(this.#config, this.observer, runs, () => this.#rules?.tokens);
    this.#lasting = together([this.#exclusion, fencing(this.observer), ledgerValue(this.observer, this.#exclusion.causeOf)]);
    this.#rules = this.#rulesOfLock();
    const { folds, cluster } = this.observer;
    const judged: Fold = { each: (event) => this.#running.isJudged(event) && this.#rules?.observe(event) };
    this.#tell = telling([...folds, ...this.#lasting.folds, judged, cluster.on]);
  }

  /** How many entries there were, and how many of them found somebody else inside. */
  get entries(): number {
    return this.#exclusion.figures.entries;
  }
  get overlaps(): number {
    return this.#exclusion.figures.overlaps;
  }
  /** How often others entered while one waited, under the lock that runs. */
  get bypass(): { readonly largest: number; readonly mean: number } {
    return this.#rules?.bypass() ?? { largest: 0, mean: 0 };
  }
  /** Messages delivered for those entries that nothing disturbed. */
  get cost(): { readonly entries: number; readonly messages: number } {
    return this.#rules?.cost() ?? { entries: 0, messages: 0 };
  }

  observe(event: HistoryEvent): void {
    this.#now = event.trueUs;
    if (this.#running.opens(event)) this.#open(event.trueUs);
    this.#tell(event);
    if (event.kind === 'node.started' && this.observer.cluster.change === undefined && this.#running.beginsAnew()) this.#open(event.trueUs);
  }

  /** As of `at`, where nothing has happened since the last event; nothing to say where nobody ever wanted to enter. */
  verdicts(at?: TrueTime): readonly Verdict[] {
    if (this.observer.cluster.requested.size === 0) return [];
    const now = Math.max(at ?? this.#now, this.#now) as TrueTime;
    const current = [...this.#lasting.verdicts(now), ...(this.#rules?.verdicts(now) ?? [])];
    return joined(current, [...this.#earlier, ...(this.#previous?.violated(now) ?? [])]);
  }

  /** Those of the lock that is judged from now on; none where nobody takes the critical section. */
  #rulesOfLock(): LockRules | undefined {
    const lock = this.#running.judged();
    const { mutex: algorithm, generation } = lock;
    if (algorithm === null) return undefined;
    this.#exclusion.open(algorithm);
    return lockRules({ ...this.#config, algorithm, generation }, this.observer, this.#heartbeat, (node) => this.#running.isRunBy(node, lock));
  }

  #open(at: TrueTime): void {
    this.#earlier = joined([], [...this.#earlier, ...(this.#previous?.violated(at) ?? [])]);
    this.#previous = this.#rules;
    this.#previous?.close(at);
    this.#rules = this.#rulesOfLock();
  }
}
