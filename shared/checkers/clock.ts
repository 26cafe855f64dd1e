/** Judges the clocks of a run, simulated or real, by the oracle's lines. Events must come in the order of true time. */
import type { Average } from '../clocks/agreement.ts';
import { defaults as berkeleyDefaults } from '../clocks/berkeley/vocabulary.ts';
import type { HistoryEvent } from '../history.ts';
import { type Duration, microseconds, none, type Ppm, seconds, type TrueTime } from '../time.ts';
import { average, unguarded } from './clock/average.ts';
import { bounds } from './clock/bound.ts';
import { monotonic } from './clock/monotonic.ts';
import { type ProgressLimits, progress } from './clock/progress.ts';
import { Hosts } from './hosts.ts';
import { Observer } from './observer.ts';
import { type Hears, type Rules, telling, together } from './rule.ts';
import type { Verdict } from './verdict.ts';

/** What the algorithms of a run assume of its clocks and links. */
export interface Assumed {
  readonly rho: Ppm;
  /** No frame takes less. */
  readonly leastDelay?: Duration;
  readonly average?: Average;
  /** Berkeley's tolerance: clocks within it of each other belong together. */
  readonly gamma?: Duration;
  /** From one reading to the next; two seconds, where nothing is said. */
  readonly period?: Duration;
  /** Without these, `clock.progress` is not checked. */
  readonly progress?: ProgressLimits;
}

/** So many periods do readings last that were taken of a clock which something was wrong with. */
const readingsLast = 10;

/** Judges the clocks of one history or of several, event by event, each in the order of true time. */
export class ClockJudge {
  readonly observer: Observer;
  /** Where the processes run; on one host, unless it is told otherwise. */
  readonly hosts = new Hosts();
  readonly bound: ReturnType<typeof bounds>;
  readonly #rules: Rules;
  readonly #tell: Hears;
  #now = 0 as TrueTime;

  constructor({ rho, leastDelay = none, average: rule = 'gamma', gamma = berkeleyDefaults.gamma, period = seconds(2), progress: limits }: Assumed) {
    const { hosts } = this;
    const observer = new Observer({
      aftermath: microseconds(readingsLast * period),
      drift: rho,
      leastDelay,
      apart: (from, to) => hosts.apart(from, to),
      without: unguarded.includes(rule) ? { 'guarded-average': `the rule ${rule} has no guard` } : {},
    });
    this.observer = observer;
    this.bound = bounds(observer, hosts);
    const { lines } = this.bound;
    this.#rules = together([
      monotonic(lines, observer),
      ...(limits === undefined ? [] : [progress(lines, observer, limits)]),
      average(lines, hosts, observer, { configured: rule, gamma }),
    ]);
    this.#tell = telling([...observer.folds, ...this.#rules.folds, this.bound.on, observer.cluster.on]);
  }

  observe(event: HistoryEvent): void {
    this.#now = event.trueUs;
    this.#tell(event);
  }

  verdicts(at: TrueTime = this.#now): readonly Verdict[] {
    return [...this.bound.verdicts(at), ...this.#rules.verdicts(at)];
  }
}
