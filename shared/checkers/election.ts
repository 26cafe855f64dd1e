/**
 * Judges the elections of a run, simulated or real, also where they are held in another way from some moment on: safety always,
 * agreement once everything has been quiet for a while. Events must come in the order of true time.
 *
 * Terms are kept in order whatever election is held. What else was found of an earlier one stays: the gravest decides.
 */

import { timeout } from '../detector/heartbeat.ts';
import { type ElectionConfig, electionDefaults } from '../elections/config.ts';
import { aboutElection, isElectionKind } from '../elections/index.ts';
import type { HistoryEvent } from '../history.ts';
import { type Duration, half, microseconds, minus, type TrueTime } from '../time.ts';
import { type Breach, forever } from './breaches.ts';
import { agreement } from './election/agreement.ts';
import { elections, type Held, type Setting } from './election/held.ts';
import { oneLeader } from './election/one-leader.ts';
import { oneLease } from './election/one-lease.ts';
import { rings } from './election/rings.ts';
import { ShapedLinks } from './election/shaped-links.ts';
import { suspicions } from './election/suspicions.ts';
import { terms } from './election/terms.ts';
import { Observer } from './observer.ts';
import { type Hears, type Rule, type Rules, telling, together } from './rule.ts';
import { joined, type Verdict, violated } from './verdict.ts';

export class ElectionJudge {
  readonly observer: Observer;
  readonly #terms: Rule;
  readonly #held: ReturnType<typeof elections> | undefined;
  readonly #configured: ElectionConfig;
  readonly #unrecorded: readonly Breach[];
  readonly #shaped: ShapedLinks;
  /** How elections are held, and the rules of that. */
  #config: ElectionConfig;
  #rules: Rules;
  #tell: Hears;
  #earlier: readonly Verdict[] = [];
  #wasSwitched = false;
  #now = 0 as TrueTime;

  /** With a `setting`, message counts are compared with the formulas. `unrecorded` is the result of `heartbeatFaults`. */
  constructor(config: ElectionConfig = electionDefaults, setting?: Setting, unrecorded: readonly Breach[] = []) {
    this.#unrecorded = unrecorded;
    this.observer = new Observer({
      // An election that took as long as it may is over.
      aftermath: (settleOf(config, 0) - 1) as Duration,
      longestDelay: half(config.answerWithin),
      // That heartbeats are late shows in suspicions.
      isAwaited: isElectionKind,
      drift: config.leaseRho,
    });
    for (const id of setting?.members ?? []) this.observer.cluster.members.add(id);
    this.#shaped = new ShapedLinks(config.detector, (id) => this.observer.cluster.name(id));
    this.#terms = terms(this.observer);
    this.#held = setting && elections(this.observer, setting, () => this.#config);
    this.#configured = config;
    this.#config = config;
    [this.#rules, this.#tell] = this.#rulesOf(config);
  }

  observe(event: HistoryEvent): void {
    this.#now = event.trueUs;
    // A process that starts, or is told of a change, follows nobody yet by what runs from now on: that is no fault of what ran until now.
    // Before the first change a start changes nothing, and verdicts, which compare every two members, are not asked for.
    this.#wasSwitched ||= event.kind === 'node.switched';
    const found =
      event.kind === 'node.switched' || (event.kind === 'node.started' && this.#wasSwitched) ? this.#rules.verdicts(event.trueUs) : undefined;
    this.#shaped.observe(event);
    this.#tell(event);
    if (found !== undefined) this.#exchange(this.observer.cluster.electing(this.#configured), found);
  }

  /** As of `at`, where nothing has happened since the last event. */
  verdicts(at?: TrueTime): readonly Verdict[] {
    const now = Math.max(at ?? this.#now, this.#now) as TrueTime;
    return joined([...this.#terms.verdicts(now), ...this.#rules.verdicts(now)], this.#earlier);
  }

  /** The last election that is over, as of `at`. */
  last(at: TrueTime): Held | undefined {
    return this.#held?.last(at);
  }

  #rulesOf(config: ElectionConfig): readonly [Rules, Hears] {
    const { observer } = this;
    const settle = (): Duration => settleOf(config, observer.cluster.members.size);
    const { anyLeads, safety } = aboutElection(config.algorithm, config.mode);
    // Where processes wait before they stand, nobody leads meanwhile, and two no longer than it takes to tell one of them to quit.
    const overlap = anyLeads === true ? () => settleOf(config, 0) : settle;
    const rules = together([
      config.mode === 'safe' ? oneLease(observer, safety) : oneLeader(observer, safety, overlap),
      agreement(config, observer, () => minus(settle(), settleOf(config, 0))),
      rings(observer),
      suspicions(observer, config.detector, this.#unrecorded, this.#shaped),
    ]);
    const held = this.#held === undefined ? [] : [this.#held.on];
    return [rules, telling([...observer.folds, this.#terms.on, ...held, ...rules.folds, observer.cluster.on])];
  }

  /** A process that hears of a later change runs what that says; all do before long. */
  #exchange(config: ElectionConfig, found: readonly Verdict[]): void {
    const { algorithm: before, mode: earlier } = this.#config;
    if (config.algorithm === before && config.mode === earlier) return;
    this.#earlier = joined([], [...this.#earlier, ...violated(found, earlier === 'safe' ? `${before}, safe` : before)]);
    this.#config = config;
    [this.#rules, this.#tell] = this.#rulesOf(config);
  }
}

/** The one election of a run in which nobody calls unless told to. */
export function called(history: readonly HistoryEvent[], config: ElectionConfig, equalDelays: boolean): Held | undefined {
  const judge = new ElectionJudge(config, { equalDelays, quiet: forever as number as Duration });
  for (const event of history) judge.observe(event);
  return judge.last(forever);
}

/**
 * How long an election takes to settle among so many: detection, where there is any, the election itself twice over, and in
 * the safe variant until old grants have run out.
 */
export function settleOf(config: ElectionConfig, members: number): Duration {
  const { algorithm, mode, begins, detector, coordinatorWithin, answerWithin, listen, lease } = config;
  const { laps } = aboutElection(algorithm, mode);
  const detection = begins === 'by-itself' ? timeout(detector) + detector.every + listen : 0;
  return microseconds(detection + answerWithin + 2 * coordinatorWithin + laps * members * answerWithin + (mode === 'safe' ? 2 * lease : 0));
}
