/** `lockstep export`: writes a history for another program, from a history file or from the running cluster. */
import { type Command, Option } from 'commander';
import { type Excerpt, type ExportedNode, type ExportResult, eventsInSpan, nodeEvents } from '../../../../shared/exports/excerpt.ts';
import { type ExportFormatName, exportFormatNames, exportFormats } from '../../../../shared/exports/formats.ts';
import { headerOf, inTimeOrder, writeHistorySpan } from '../../../../shared/formats/history.ts';
import { type HistoryEvent, isNote } from '../../../../shared/history.ts';
import { nodesIn } from '../../../../shared/replay/guess.ts';
import type { Duration } from '../../../../shared/time.ts';
import { fetchHistory, fetchRunInfo, fetchState } from '../../client/console-client.ts';
import { type ClusterFlags, openCluster } from '../../client/open.ts';
import { Failure, usageFailure } from '../../failure.ts';
import { parseDurationOption } from '../../options.ts';
import { openOutput, refuseToOverwrite } from '../../output.ts';
import { commonSpan } from '../../runner/collected-history.ts';
import { loadHistory } from '../../runner/history-file.ts';
import { addClusterOptions } from '../live.ts';

type FormatName = ExportFormatName | 'jsonl';
const formatNames: readonly FormatName[] = ['jsonl', ...exportFormatNames];

interface Flags extends ClusterFlags, Readonly<Partial<Record<FormatName, boolean>>> {
  readonly from?: Duration;
  readonly until?: Duration;
  readonly to?: string;
}

interface Source {
  /** Ordered by true time, and never empty. */
  readonly events: readonly HistoryEvent[];
  readonly nodes: readonly ExportedNode[];
  /** The end of the run, which can be later than its last event. */
  readonly endUs: number | undefined;
  readonly jsonl: () => string;
}

const examples = `
Examples:
  npx lockstep export --shiviz > run.log                  the running cluster
  npx lockstep export --jsonl > history.jsonl
  npx lockstep run member-returns --history history.jsonl
  npx lockstep export history.jsonl --csv --to events.csv
  npx lockstep export history.jsonl --svg --from 2s --until 4s --to diagram.svg

To view a ShiViz log, open https://bestchai.bitbucket.io/shiviz/ and upload it.
`;

export function registerExport(program: Command): void {
  const exportCommand = program
    .command('export')
    .description('write a history as JSONL, CSV, a ShiViz or TSViz log, or a diagram')
    .addHelpText('before', examples)
    .argument('[history]', 'a history file, or - for standard input (default: the events that the console of the running cluster retains)');
  for (const name of formatNames) {
    const description = name === 'jsonl' ? 'the history itself, one JSON object per line' : exportFormats[name].description;
    exportCommand.addOption(new Option(`--${name}`, description).conflicts(formatNames.filter((other) => other !== name)));
  }
  exportCommand
    .addOption(new Option('--from <time>', 'start this long after the first event (default: 0s)').argParser(parseDurationOption).conflicts('jsonl'))
    .addOption(
      new Option('--until <time>', 'end this long after the first event (default: at the end)').argParser(parseDurationOption).conflicts('jsonl'),
    );
  addClusterOptions(exportCommand)
    .option('--to <file>', 'write to this file (default: standard output)')
    .action(async (path: string | undefined, flags: Flags, command: Command) => {
      const format = formatNames.find((name) => flags[name] === true);
      if (format === undefined) return command.error(`choose a format: ${formatNames.map((name) => `--${name}`).join(', ')}`);
      if (path !== undefined) refuseToOverwrite(path === '-' ? 0 : path, flags.to ?? 1);
      const source = path === undefined ? await loadFromConsole(flags) : loadFromFile(path);
      const { text, warning }: ExportResult = format === 'jsonl' ? { text: source.jsonl() } : exportFormats[format].write(excerptOf(source, flags));
      if (flags.to === undefined) process.stdout.write(`${text}\n`);
      else {
        const error = openOutput(flags.to).write(`${text}\n`);
        if (error !== undefined) throw new Failure(error);
      }
      if (warning !== undefined) console.error(`${warning} Use --from and --until.`);
    });
}

function excerptOf({ events, nodes, endUs = 0 }: Source, { from, until }: Flags): Excerpt {
  const firstUs = events[0]?.trueUs ?? 0;
  const lengthUs = Math.max(endUs, events.at(-1)?.trueUs ?? 0) - firstUs;
  if (from !== undefined && until !== undefined && from >= until) throw usageFailure('--from must be earlier than --until');
  const excerpt = { events, nodes, fromUs: firstUs + (from ?? 0), untilUs: firstUs + Math.min(until ?? lengthUs, lengthUs) };
  if (eventsInSpan(excerpt).length === 0) throw usageFailure(`there is no event between --from and --until. The history is ${lengthUs / 1e6}s long.`);
  return excerpt;
}

async function loadFromConsole(flags: ClusterFlags): Promise<Source> {
  const { console: endpoint } = await openCluster(flags);
  const { nodes } = await fetchState(endpoint);
  // A console of release 0.1.0 reports neither `run` nor `completeUntilUs`.
  const { run, completeUntilUs } = await fetchRunInfo(endpoint);
  const untilUs = completeUntilUs ?? Number.POSITIVE_INFINITY;
  // Events after `untilUs` are left out, because only some nodes have delivered theirs. If one node's exit from the critical section were missing,
  // the next node's entry would look like a violation of mutual exclusion.
  const events = inTimeOrder((await fetchHistory(endpoint)).filter(({ trueUs }) => trueUs <= untilUs));
  if (events.every(({ kind }) => isNote(kind))) throw new Failure('the console has not received any event yet. Try again in a moment.');
  const jsonl = (): string =>
    writeHistorySpan({ header: headerOf(run), events: commonSpan(nodeEvents(events), nodes, run?.switches), untilUs }).trimEnd();
  return { events, nodes, endUs: completeUntilUs, jsonl };
}

/**
 * A file that is exported as JSONL keeps its format version and its lines. It cannot be converted to a newer version, which requires fields that an
 * older file lacks.
 */
function loadFromFile(path: string): Source {
  const { file, text } = loadHistory(path);
  const events = inTimeOrder(file.events);
  const jsonl = (): string =>
    text
      .split('\n')
      .flatMap((line) => line.trim() || [])
      .join('\n');
  return { events, nodes: file.run?.config.nodes ?? nodesIn(events), endUs: file.run?.untilUs, jsonl };
}
