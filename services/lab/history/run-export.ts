/** Writes the report or the offsets of a run, from a history file, a stored run or the console's journal. */

import { readFileSync, statSync } from 'node:fs';
import { pluralise } from '../../../shared/core/text/plural.ts';
import { createCheckedFilter } from '../../../shared/histories/replay/inferred-events.ts';
import type { ClusterJournal, RunSummary } from '../../../shared/monitor/frames/stored-runs.ts';
import { firstSetupOf, RunJournal } from '../../../shared/monitor/journal/run-journal.ts';
import { describeMissing } from '../../../shared/monitor/sentences/gaps.ts';
import { describeRun, runStartFormat } from '../../../shared/monitor/sentences/run-summary.ts';
import { type HistoryEvent, isCommandNote } from '../../../shared/runtime/history.ts';
import { endOf } from '../../../shared/scenarios/scenario.ts';
import { writeRecord } from '../../../shared/teaching/exercises/record.ts';
import { writeOffsets } from '../../../shared/teaching/report/offsets.ts';
import { writeRunReport } from '../../../shared/teaching/report/report.ts';
import { captureRun, type ReportedRun } from '../../../shared/teaching/report/run.ts';
import { Failure, usageFailure } from '../../common/cli/failure.ts';
import type { LongTask } from '../../common/cli/long-task.ts';
import { isLaterVersion, maxFileBytes, parseRunFile, toClusterJournal, versionOf } from '../../console/runs/format.ts';
import { type ConsoleEndpoint, fetchState } from '../client/console-client.ts';
import { fetchEarlierRuns, fetchJournal } from '../client/journal-client.ts';
import { type ClusterFlags, openCluster } from '../client/open.ts';
import { forEachEvent, type HistoryStream, withHistoryStream } from './history-stream.ts';
import { planStream } from './replay-stream.ts';

export interface RunFlags extends ClusterFlags {
  /** 1 is the run before the present one. */
  readonly previous?: number | undefined;
}

const reportedRunOf = ({ journal, ...cluster }: ClusterJournal): ReportedRun => captureRun(journal, cluster);

const describeEarlierRun = (run: RunSummary): string =>
  describeRun(run, new Date(run.startedUs / 1e3).toLocaleString('en-GB', runStartFormat));

async function findEarlierRun(endpoint: ConsoleEndpoint, previous: number): Promise<string> {
  const runs = await fetchEarlierRuns(endpoint);
  if (runs.length === 0) throw new Failure('the console has no earlier run');
  const run = runs[previous - 1];
  if (run === undefined) {
    const lines = runs.map((one, i) => `${`${i + 1}`.padStart(4)}  ${describeEarlierRun(one)}`);
    throw new Failure([`the console has only ${pluralise(runs.length, 'earlier run')}:`, ...lines].join('\n'));
  }
  // A script may take any text on standard error as a warning.
  if (process.stderr.isTTY) console.error(`Run: ${describeEarlierRun(run)}`);
  return run.id;
}

async function fetchRun({ previous, ...flags }: RunFlags): Promise<ReportedRun> {
  const { console: endpoint } = await openCluster(flags);
  // This refuses a console of another release.
  await fetchState(endpoint);
  const run = await fetchJournal(
    endpoint,
    previous === undefined ? undefined : await findEarlierRun(endpoint, previous),
  );
  if (previous === undefined && run.journal.curve.samples.length === 0)
    throw new Failure('the console has not received any event yet. Try again in a moment.');
  return reportedRunOf(run);
}

/** Returns `undefined` if the file is not one of the console's stored runs. */
function readStoredRun(path: string): ReportedRun | undefined {
  let text = '';
  try {
    const stats = statSync(path);
    if (stats.isFile() && stats.size <= maxFileBytes) text = readFileSync(path, 'utf8');
  } catch {
    // The reader of histories says why.
  }
  const version = versionOf(text);
  if (version === undefined) return undefined;
  if (isLaterVersion(version))
    throw usageFailure(`${path} is from a later version of Lockstep. Open it with that version.`);
  const file = parseRunFile(text);
  if (file === undefined) throw usageFailure(`${path} is a stored run, but it is too damaged to be read`);
  return reportedRunOf(toClusterJournal(file));
}

async function readHistoryRun(history: HistoryStream, task: LongTask): Promise<ReportedRun> {
  const { run, starts } = planStream(history, undefined);
  const writer = new RunJournal(run);
  const withStop = history.survey.incarnations.createStopInserter();
  const isChecked = createCheckedFilter();
  /** The events of the current instant wait for its commands, which may be their cause. */
  const waiting: HistoryEvent[] = [];
  const unwrittenStarts = [...starts];
  function writeWaiting(): void {
    if (waiting.length > 0)
      for (const event of [...unwrittenStarts.splice(0), ...waiting.splice(0)]) writer.observe(event);
  }
  await forEachEvent(history, task, 'Exporting', (event) => {
    if (event.trueUs !== waiting[0]?.trueUs) writeWaiting();
    if (isCommandNote(event.kind)) writer.observe(event);
    waiting.push(...withStop(event).filter(isChecked));
  });
  writeWaiting();
  const { scenario } = run;
  const cluster = { nodes: scenario.nodes, setup: firstSetupOf(scenario), hasFixedLeader: !scenario.election };
  const missing = describeMissing({ ...history.header, events: history.survey.outline() });
  return captureRun(writer.finish(endOf(run)), { ...cluster, missing });
}

const readRun = async (path: string): Promise<ReportedRun> =>
  readStoredRun(path) ?? withHistoryStream(path, {}, readHistoryRun);

/** Without a `path`, the run is that of the running cluster. */
export async function exportRun(
  format: 'report' | 'offsets',
  path: string | undefined,
  flags: RunFlags,
): Promise<string> {
  const run = path === undefined ? await fetchRun(flags) : await readRun(path);
  return format === 'report' ? writeRecord([writeRunReport(run)]) : writeOffsets(run);
}
