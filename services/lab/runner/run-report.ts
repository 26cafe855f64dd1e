/**
 * Checks the events of a run as they arrive, and prints the report of `run` and `replay`. That is a summary, or
 * the full report, whose transcript waits in a spool until the run has ended.
 */

import { RunChecker } from '../../../shared/checkers/run-checker.ts';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import { elapsed, type TrueTime } from '../../../shared/core/time.ts';
import { createLineFormatter } from '../../../shared/formats/transcript.ts';
import { createCheckedFilter } from '../../../shared/histories/replay/inferred-events.ts';
import { isElectionActivity, resultWithoutExpectations } from '../../../shared/histories/replay/replay.ts';
import { RunJournal } from '../../../shared/monitor/journal/run-journal.ts';
import { type HistoryEvent, isCommandNote, isMessageEvent } from '../../../shared/runtime/history.ts';
import {
  type CheckResult,
  checkedClusterOf,
  endOf,
  namesOf,
  type RunContext,
  type RunStart,
} from '../../../shared/scenarios/scenario.ts';
import { ScenarioChecker } from '../../../shared/scenarios/scenario-checker.ts';
import { type ReportOptions, reportLines } from '../../../shared/simulation/report/report.ts';
import type { DeclinedSwitch } from '../../../shared/simulation/simulator/run-scenario.ts';
import { coloured, outputColumns } from '../../common/cli/text.ts';
import { Spool } from '../../common/user-files/spool.ts';
import { isAboutClocks } from './clock-lines.ts';
import { EventLines } from './event-lines.ts';
import { formatRunSummary } from './run-summary.ts';
import { styleOf } from './story.ts';

const routineClockKinds: ReadonlySet<string> = new Set<HistoryEvent['kind']>([
  'clock.line',
  'clock.fitted',
  'cristian.sampled',
  'cristian.read',
  'cristian.compared',
  'marzullo.sampled',
  'marzullo.selected',
  'berkeley.round-started',
  'berkeley.round-finished',
  'berkeley.sampled',
  'berkeley.adjusted',
]);

export class RunReport {
  readonly #checker: ScenarioChecker;
  readonly #transcript: { readonly format: (event: HistoryEvent) => string; readonly spool: Spool } | undefined;
  readonly #journal: RunJournal;
  readonly #events: EventLines;
  readonly #from: TrueTime;
  readonly #isAboutClocks: boolean;
  readonly #refusedSwitches: DeclinedSwitch[] = [];
  readonly #isChecked = createCheckedFilter();
  #hasExpectations = true;
  #lastUs: TrueTime | undefined;
  #lastElectionActivity: HistoryEvent | undefined;

  constructor(run: RunStart, { withTranscript, stamps = false }: ReportOptions) {
    const checker = new RunChecker({ ...checkedClusterOf(run), hasJournal: true });
    this.#checker = new ScenarioChecker(run, checker);
    this.#from = run.from;
    this.#isAboutClocks = isAboutClocks(run.scenario);
    this.#journal = new RunJournal(run, checker);
    this.#events = new EventLines(run, styleOf(run.scenario), this.#journal.stateOf);
    this.#transcript = withTranscript
      ? { format: createLineFormatter(namesOf(run.scenario), run.from, { stamps }), spool: new Spool() }
      : undefined;
  }

  observe(event: HistoryEvent): void {
    this.#lastUs = event.trueUs;
    this.#transcript?.spool.write(`${this.#transcript.format(event)}\n`);
    if (isElectionActivity(event)) this.#lastElectionActivity = event;
    if (isMessageEvent(event.kind)) {
      this.#journal.observeWithoutPicture(event);
      this.#checker.observe(event);
    } else if (isCommandNote(event.kind)) this.#journal.observe(event);
    else if (this.#isChecked(event)) this.#checkAndTell(event);
  }

  #checkAndTell(event: HistoryEvent): void {
    if (this.#isInHeadlines(event.kind)) this.#journal.observe(event);
    else this.#journal.observeWithoutPicture(event);
    this.#checker.observe(event);
    this.#events.observe(event);
    if (event.kind === 'node.unswitched')
      this.#refusedSwitches.push({ at: elapsed(this.#from, event.trueUs), why: event.why });
  }

  /** Call this once, after the last event. */
  result(run: RunContext, hasExpectations: boolean, qualify = (verdicts: readonly Verdict[]) => verdicts): CheckResult {
    this.#hasExpectations = hasExpectations;
    this.#journal.finish(endOf(run));
    const verdicts = qualify(this.#checker.verdicts(run));
    return hasExpectations
      ? this.#checker.compare(run, verdicts)
      : resultWithoutExpectations(run, verdicts, this.#lastElectionActivity);
  }

  /** The history has only the switches that a node refused. `run` also knows those that reached no node. */
  lines(
    given: RunContext,
    result: CheckResult,
    declinedSwitches: readonly DeclinedSwitch[] = this.#refusedSwitches,
  ): Iterable<string> {
    const run = this.#hasExpectations ? given : { ...given, scenario: { ...given.scenario, expectedVerdicts: {} } };
    if (this.#transcript === undefined) {
      // A slew continues after the last event, and the verdicts describe the end of the span.
      const clocks = this.#checker.clocks(run, Math.max(this.#lastUs ?? 0, endOf(run)) as TrueTime);
      const parts = { journal: this.#journal, events: this.#events, clocks, declinedSwitches };
      return formatRunSummary(run, result, parts, { columns: outputColumns(), paint: coloured });
    }
    const clocks = this.#checker.clocks(run, this.#lastUs);
    const labSheet = this.#checker.labSheet(run);
    return reportLines(run, result, { transcript: this.#transcript.spool.lines(), clocks, labSheet, declinedSwitches });
  }

  /** Routine clock events are frequent, and only the headline of a convergence needs them. */
  #isInHeadlines(kind: string): boolean {
    return this.#isAboutClocks || !routineClockKinds.has(kind);
  }

  close(): void {
    this.#transcript?.spool.close();
  }
}
