/**
 * The report of a run whose whole history is in memory. `lockstep run` prints the same lines while it streams the
 * history.
 */

import { formatTranscript } from '../../shared/formats/transcript.ts';
import { type CheckResult, finalClocks, namesOf, type Run } from '../../shared/scenarios/scenario.ts';
import { type ReportOptions, reportLines } from '../../shared/simulation/report/report.ts';

export function formatRunReport(
  run: Run,
  result: CheckResult,
  { withTranscript, stamps = false }: ReportOptions,
): readonly string[] {
  const { scenario, history, from } = run;
  const transcript = withTranscript ? formatTranscript(history, namesOf(scenario), from, { stamps }) : undefined;
  return [...reportLines(run, result, { transcript, clocks: finalClocks(run), labSheet: scenario.labSheet?.(run) })];
}
