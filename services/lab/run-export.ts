/** Writes the report or the offsets of a run, from a history file or from the console's journal. */

import { Journal } from '../../shared/monitor/journal/journal.ts';
import { firstSetupOf, RunJournal } from '../../shared/monitor/journal/run-journal.ts';
import { describeMissing } from '../../shared/monitor/sentences/gaps.ts';
import { isCommandNote } from '../../shared/runtime/history.ts';
import { replayOf } from '../../shared/simulation/replay/replay.ts';
import { endOf } from '../../shared/simulation/scenario/scenario.ts';
import { writeRecord } from '../../shared/teaching/exercises/record.ts';
import { writeOffsets } from '../../shared/teaching/report/offsets.ts';
import { writeRunReport } from '../../shared/teaching/report/report.ts';
import { captureRun, type ReportedRun } from '../../shared/teaching/report/run.ts';
import { fetchJournal, fetchState } from './client/console-client.ts';
import { type ClusterFlags, openCluster } from './client/open.ts';
import { Failure } from './failure.ts';
import { loadHistory } from './runner/history-file.ts';

async function fetchRun(flags: ClusterFlags): Promise<ReportedRun> {
  const { console: endpoint } = await openCluster(flags);
  const { nodes, world: runtime, setup } = await fetchState(endpoint);
  const { wallUs, wallJumps, ...contents } = await fetchJournal(endpoint);
  if (contents.curve.samples.length === 0)
    throw new Failure('the console has not received any event yet. Try again in a moment.');
  const journal = new Journal();
  journal.add(contents);
  return captureRun(journal, { nodes, runtime, wall: { wallUs, wallJumps }, setup });
}

async function readRun(path: string): Promise<ReportedRun> {
  const { file } = loadHistory(path);
  const { run } = replayOf(file);
  const commands = file.events.filter(({ kind }) => isCommandNote(kind));
  const writer = new RunJournal(run);
  for (const event of [...commands, ...run.history].sort((a, b) => a.trueUs - b.trueUs)) writer.observe(event);
  const { scenario } = run;
  const cluster = { nodes: scenario.nodes, setup: firstSetupOf(scenario), hasFixedLeader: !scenario.election };
  return captureRun(writer.finish(endOf(run)), { ...cluster, missing: describeMissing(file) });
}

/** Without a `path`, the run is that of the running cluster. */
export async function exportRun(
  format: 'report' | 'offsets',
  path: string | undefined,
  flags: ClusterFlags,
): Promise<string> {
  const run = await (path === undefined ? fetchRun(flags) : readRun(path));
  return format === 'report' ? writeRecord([writeRunReport(run)]) : writeOffsets(run);
}
