/**
 * The highlights that the console has sent. Earlier ones are retained too, so that each instant has its own last
 * election.
 */
import type {
  ChangeView,
  ConvergenceView,
  CrashView,
  ElectionSteps,
  Highlights,
} from '../../../../shared/monitor/frames/highlights.ts';

const maxRetained = 100;

export class Timeline<T extends { readonly fromUs: number }> {
  #items: readonly T[] = [];

  /**
   * A highlight is sent again whenever it grows. The new one replaces all that began no earlier. `null` comes from a
   * console that knows none, so the last one here may no longer be the last.
   */
  add(item: T | null | undefined): void {
    if (item === null) this.clear();
    else if (item !== undefined)
      this.#items = [...this.#items.filter(({ fromUs }) => fromUs < item.fromUs).slice(-maxRetained), item];
  }

  /** Returns the last one that began by `atUs`. It may include what happens after `atUs`. */
  at(atUs: number): T | undefined {
    return this.#items.findLast(({ fromUs }) => fromUs <= atUs);
  }

  /** As `at`, for a time in which the page may have missed some. Only the newest is sure to have had no successor. */
  newestAt(atUs: number): T | undefined {
    const newest = this.#items.at(-1);
    return newest !== undefined && newest.fromUs <= atUs ? newest : undefined;
  }

  clear(): void {
    this.#items = [];
  }
}

export class HighlightHistory {
  readonly convergences = new Timeline<ConvergenceView>();
  readonly elections = new Timeline<ElectionSteps>();
  readonly changes = new Timeline<ChangeView>();
  readonly crashes = new Timeline<CrashView>();
  timeoutUs: Highlights['timeoutUs'] = null;
  overdue: Highlights['overdue'] = [];

  addFrame({
    convergence,
    election,
    change,
    crash,
    timeoutUs = this.timeoutUs,
    overdue = this.overdue,
  }: Partial<Highlights>): void {
    this.convergences.add(convergence);
    this.elections.add(election);
    this.changes.add(change);
    this.crashes.add(crash);
    this.timeoutUs = timeoutUs;
    this.overdue = overdue;
  }

  clear(): void {
    for (const timeline of [this.convergences, this.elections, this.changes, this.crashes]) timeline.clear();
  }
}
