/** Checks a history file in bounded memory, with the same result as `checkReplay`. */

import { isSilent, notedState } from '../../../shared/core/node-state.ts';
import { type Duration, elapsed, longest, none } from '../../../shared/core/time.ts';
import { planReplay, qualifyVerdicts, type ReplayPlan } from '../../../shared/histories/replay/replay.ts';
import { type HistoryEvent, isNote } from '../../../shared/runtime/history.ts';
import type { CheckResult, RunContext, Scenario } from '../../../shared/scenarios/scenario.ts';
import type { LongTask } from '../../common/cli/long-task.ts';
import { cutRun } from '../runner/partial.ts';
import { RunReport } from '../runner/run-report.ts';
import { type HistoryStream, progressOf } from './history-stream.ts';

export interface StreamedReplay {
  /** After Ctrl-C, only the part that was checked. */
  readonly run: RunContext;
  readonly result: CheckResult;
  /** The caller closes it. */
  readonly report: RunReport;
  /** The number of the file's events that were checked. */
  readonly eventCount: number;
  /** Present after Ctrl-C. */
  readonly interruptedAfter: Duration | undefined;
}

export const planStream = ({ header, survey }: HistoryStream, given: Scenario | undefined): ReplayPlan =>
  planReplay(header, survey.outline(), given);

interface ReplayOptions {
  readonly withTranscript?: boolean;
  /** Receives the nodes' events, with the inferred ones. */
  readonly observe?: (event: HistoryEvent) => void;
}

export async function checkStream(
  history: HistoryStream,
  plan: ReplayPlan,
  task: LongTask,
  { withTranscript = false, observe }: ReplayOptions,
): Promise<StreamedReplay> {
  const outline = history.survey.outline();
  const report = new RunReport(plan.run, { withTranscript });
  const withStop = history.survey.incarnations.createStopInserter();
  /** The notes of the current instant. The transcript shows them after its other events. */
  const notes: HistoryEvent[] = [];
  let eventCount = 0;
  let now = outline[0]?.trueUs ?? plan.run.from;
  let interruptedAfter: Duration | undefined;

  function check(events: readonly HistoryEvent[]): void {
    for (const event of events) {
      report.observe(event);
      if (!isNote(event.kind)) observe?.(event);
    }
  }

  let starts = plan.starts;
  for (const event of history.events()) {
    if (event.trueUs > now) check(notes.splice(0));
    if (event.trueUs > now && task.shouldPause()) {
      task.show(`Checking ${history.source.name}`, progressOf(history.remaining, eventCount / history.eventCount));
      await task.pause();
      if (task.signal.aborted) {
        interruptedAfter = longest(none, elapsed(plan.run.from, now));
        break;
      }
    }
    now = event.trueUs;
    eventCount += 1;
    if (isNote(event.kind) && !isSilent(notedState(event))) {
      notes.push(event);
      check(withStop(event).slice(1));
    } else {
      check(starts.length === 0 ? withStop(event) : [...starts, ...withStop(event)]);
      starts = [];
    }
  }
  check(notes);
  const run = interruptedAfter === undefined ? plan.run : cutRun(plan.run, interruptedAfter);
  const result = report.result(run, plan.hasExpectations && interruptedAfter === undefined, (verdicts) =>
    qualifyVerdicts(verdicts, plan),
  );
  return { run, result, report, eventCount, interruptedAfter };
}
