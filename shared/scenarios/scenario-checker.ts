/**
 * Checks the invariants and the expectations of a scenario event by event, so that memory does not grow with the length
 * of the run. The results equal those of `checkRun` for the whole history.
 *
 * The history is retained only for code that takes a whole `Run`: a lab sheet, or an expectation without a fold. Only
 * built-in scenarios have such code.
 */
import { RunChecker } from '../checkers/run-checker.ts';
import type { Verdict } from '../checkers/verdict.ts';
import type { NodeId } from '../core/protocol.ts';
import type { TrueTime } from '../core/time.ts';
import type { HistoryEvent } from '../runtime/history.ts';
import type { ClockAt } from '../runtime/oracle.ts';
import {
  type CheckResult,
  checkedClusterOf,
  clocksOf,
  compareWithExpectations,
  type ExpectationFold,
  endOf,
  type RunContext,
  type RunStart,
} from './scenario.ts';

export class ScenarioChecker {
  readonly #checker: RunChecker;
  /** In the order of the scenario's expectations. */
  readonly #folds: readonly (ExpectationFold | undefined)[];
  readonly #history: HistoryEvent[] | undefined;

  /** The caller passes each event to `checker` only through `observe`. */
  constructor(run: RunStart, checker = new RunChecker(checkedClusterOf(run))) {
    const { expectations, labSheet } = run.scenario;
    this.#checker = checker;
    this.#folds = expectations.map(({ fold }) => fold?.());
    this.#history = labSheet !== undefined || this.#folds.includes(undefined) ? [] : undefined;
  }

  observe(event: HistoryEvent): void {
    this.#checker.observe(event);
    for (const fold of this.#folds) fold?.observe?.(event);
    this.#history?.push(event);
  }

  /** Call this after the last event. */
  verdicts(run: RunContext): readonly Verdict[] {
    return this.#checker.finalVerdicts(endOf(run));
  }

  /** Compares the verdicts and the events with what the scenario expects. */
  compare(run: RunContext, verdicts: readonly Verdict[]): CheckResult {
    const expectations = run.scenario.expectations.map((expectation, i) => ({ ...expectation, ...this.#folds[i] }));
    return compareWithExpectations(
      { ...run, scenario: { ...run.scenario, expectations }, history: this.#history ?? [] },
      verdicts,
    );
  }

  /** The clock of every running node. By default, `at` is the time of the last event. */
  clocks(run: RunContext, at?: TrueTime): ReadonlyMap<NodeId, ClockAt> {
    return clocksOf(run.scenario, this.#checker, at);
  }

  labSheet(run: RunContext): readonly string[] | undefined {
    return run.scenario.labSheet?.({ ...run, history: this.#history ?? [] });
  }
}
