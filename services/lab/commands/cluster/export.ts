/** `lockstep export`: writes a history for another program, from a history file or from the running cluster. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { Duration } from '../../../../shared/core/time.ts';
import {
  type Excerpt,
  type ExportedNode,
  eventsInSpan,
  isExported,
  type StartExportFold,
} from '../../../../shared/histories/exports/excerpt.ts';
import {
  type ExportFormat,
  type ExportFormatName,
  exportFormatNames,
  exportFormats,
} from '../../../../shared/histories/exports/formats.ts';
import { MessageFilter } from '../../../../shared/histories/exports/message-filter.ts';
import { type HistoryHeader, inTimeOrder, writeHistorySpan } from '../../../../shared/histories/file/history.ts';
import { nodesIn } from '../../../../shared/histories/replay/guess.ts';
import { checkedEntries } from '../../../../shared/histories/replay/inferred-events.ts';
import { type HistoryEvent, isNote } from '../../../../shared/runtime/history.ts';
import { Failure, usageFailure } from '../../../common/cli/failure.ts';
import { type LongTask, runLongTask } from '../../../common/cli/long-task.ts';
import { integerIn, parseDurationOption } from '../../../common/cli/options.ts';
import { fileKinds } from '../../../common/user-files/file-kinds.ts';
import { openOutput, printLines, refuseToOverwrite } from '../../../common/user-files/output.ts';
import { Spool } from '../../../common/user-files/spool.ts';
import { fetchHistory, fetchRunInfo, fetchState } from '../../client/console-client.ts';
import { addClusterOptions, type ClusterFlags, openCluster } from '../../client/open.ts';
import { loadHistory } from '../../history/history-file.ts';
import {
  forEachEvent,
  type HistoryStream,
  pauseOrThrow,
  progressOf,
  withHistoryStream,
} from '../../history/history-stream.ts';
import { exportRun, type RunFlags } from '../../history/run-export.ts';
import { commonSpan, withCommands } from '../../runner/collected-history.ts';

/** These formats always have the whole run. */
const wholeFormats = {
  report: 'the report of the run, as an HTML page to print',
  offsets: "each clock's offset over time, as CSV",
  jsonl: 'the history itself, one JSON object per line',
} as const;
const wholeNames = Object.keys(wholeFormats) as (keyof typeof wholeFormats)[];
type FormatName = ExportFormatName | keyof typeof wholeFormats;
type EventFormatName = Exclude<FormatName, 'report' | 'offsets'>;
const formatNames: readonly FormatName[] = [...wholeNames, ...exportFormatNames];
const isWhole = (name: FormatName): name is keyof typeof wholeFormats => name in wholeFormats;

interface Flags extends RunFlags, Readonly<Partial<Record<FormatName, boolean>>> {
  readonly from?: Duration;
  readonly until?: Duration;
  readonly messages?: MessageFilter;
  readonly to?: string;
}

interface Source {
  /** Ordered by true time, and never empty. For a file that is streamed, only its outline. */
  readonly events: readonly HistoryEvent[];
  readonly nodes: readonly ExportedNode[];
  /** The end of the run, which can be later than its last event. */
  readonly endUs: number | undefined;
}

const examples = `
Examples:
  npx lockstep export --report --to report.html           the running cluster
  npx lockstep export --report --previous --to old.html   its run before this one
  npx lockstep export --shiviz --to run.log
  npx lockstep export --jsonl --to history.jsonl
  npx lockstep run member-returns --history history.jsonl
  npx lockstep export history.jsonl --csv --to events.csv
  npx lockstep export history.jsonl --svg --from 2s --until 4s --to diagram.svg
  npx lockstep export history.jsonl --svg --messages election --to election.svg

To view a ShiViz log, open https://bestchai.bitbucket.io/shiviz/ and upload it.
`;

export function registerExport(program: Command): void {
  const exportCommand = program
    .command('export')
    .description('write a report, the offsets, or a history as JSONL, CSV, a ShiViz or TSViz log, or a diagram')
    .addHelpText('before', examples)
    .argument(
      '[history]',
      'a history file, or - for standard input (default: what the console of the running cluster has kept)',
    );
  for (const name of formatNames) {
    const description = isWhole(name) ? wholeFormats[name] : exportFormats[name].description;
    exportCommand.addOption(
      new Option(`--${name}`, description).conflicts(formatNames.filter((other) => other !== name)),
    );
  }
  exportCommand
    .addOption(
      new Option('--from <time>', 'start this long after the first event (default: 0s)')
        .argParser(parseDurationOption)
        .conflicts(wholeNames),
    )
    .addOption(
      new Option('--until <time>', 'end this long after the first event (default: at the end)')
        .argParser(parseDurationOption)
        .conflicts(wholeNames),
    )
    .addOption(
      new Option(
        '--messages <kinds>',
        'keep only these messages, comma-separated: clock, election, lock, ledger, an algorithm such as bully, or a kind such as bully.ok (default: all)',
      )
        .argParser(parseMessageFilter)
        .conflicts(wholeNames),
    )
    .addOption(
      new Option(
        '--previous [count]',
        'with --report or --offsets: the run before this one, or the one that many runs back',
      )
        .preset('1')
        .argParser(integerIn(1, 1_000))
        .conflicts(['jsonl', ...exportFormatNames]),
    );
  addClusterOptions(exportCommand)
    .option('--to <file>', 'write to this file (default: standard output)')
    .action(async (path: string | undefined, flags: Flags, command: Command) => {
      const format = formatNames.find((name) => flags[name] === true);
      if (format === undefined)
        return command.error(`choose a format: ${formatNames.map((name) => `--${name}`).join(', ')}`);
      if (path !== undefined && flags.previous !== undefined)
        return command.error('--previous is for the running cluster, so it cannot be used with a file');
      const inputs = path === undefined ? [] : [path === '-' ? 0 : path];
      const kind = fileKinds[format === 'jsonl' ? 'history' : format];
      const output = flags.to === undefined ? undefined : openOutput(flags.to, kind, { inputs });
      if (output === undefined) for (const input of inputs) refuseToOverwrite(input, 1);
      const text = new Spool();
      try {
        const writeLine = (line: string): void => text.write(`${line}\n`);
        let warning: Warning;
        if (format === 'report' || format === 'offsets') text.write(await exportRun(format, path, flags));
        else if (path === undefined) warning = await exportCluster(format, flags, writeLine);
        else warning = await exportFile(path, format, flags, writeLine);
        if (flags.messages !== undefined) refuseUnusedWords(flags.messages);
        if (output === undefined) await printLines(text.lines());
        else await runLongTask({}, async (task) => output.write([text], task));
        // A script may take any text on standard error as a warning.
        if (flags.to !== undefined && process.stderr.isTTY) console.error(`Wrote ${flags.to}.`);
        if (warning !== undefined) console.error(`${warning} Use --from and --until.`);
      } finally {
        text.close();
      }
    });
}

function parseMessageFilter(text: string, earlier: MessageFilter | undefined): MessageFilter {
  const words = text.split(',').map((word) => word.trim());
  if (words.includes('')) throw new InvalidArgumentError('Give kinds of message, such as election or bully.ok.');
  // No message has been filtered yet, so all earlier words are unused.
  return new MessageFilter([...(earlier?.unusedWords ?? []), ...words]);
}

/** A misspelt kind would silently give a diagram without its arrows. */
function refuseUnusedWords({ unusedWords: [word], seenNames }: MessageFilter): void {
  if (word === undefined) return;
  throw usageFailure(
    `--messages: the exported span has no ${word} message. It has ${seenNames.join(', ') || 'no messages'}.`,
  );
}

type WriteLine = (line: string) => void;
/** The warning of an `ExportResult`. */
type Warning = string | undefined;

async function exportCluster(format: EventFormatName, flags: Flags, writeLine: WriteLine): Promise<Warning> {
  const source = await loadFromConsole(flags);
  if (format !== 'jsonl') return exportFromMemory(source, exportFormats[format], flags, writeLine);
  writeLine(source.jsonl());
  return undefined;
}

async function exportFile(path: string, name: EventFormatName, flags: Flags, writeLine: WriteLine): Promise<Warning> {
  if (name === 'jsonl') return withHistoryStream(path, {}, (history, task) => copyLines(history, task, writeLine));
  const format: ExportFormat = exportFormats[name];
  const { fold } = format;
  if (fold !== undefined)
    return withHistoryStream(path, {}, (history, task) => exportStream(history, task, fold, flags, writeLine));
  const { file } = loadHistory(path);
  return exportFromMemory(sourceOf(file, inTimeOrder(file.events)), format, flags, writeLine);
}

function exportFromMemory(source: Source, format: ExportFormat, flags: Flags, writeLine: WriteLine): Warning {
  const excerpt = excerptOf(source, flags);
  if (eventsInSpan(excerpt).length === 0 && !hasSeenMessages(flags)) throw emptySpanFailure(source);
  const { text, warning } = format.write(excerpt);
  writeLine(text);
  return warning;
}

async function exportStream(
  history: HistoryStream,
  task: LongTask,
  start: StartExportFold,
  flags: Flags,
  writeLine: WriteLine,
): Promise<Warning> {
  const source = sourceOf(history.header, history.survey.outline());
  const excerpt = excerptOf(source, flags);
  const fold = start(source.nodes, writeLine);
  let isEmpty = true;
  await forEachEvent(history, task, 'Exporting', (event) => {
    if (!isExported(event, excerpt)) return;
    isEmpty = false;
    fold.observe(event);
  });
  if (isEmpty && !hasSeenMessages(flags)) throw emptySpanFailure(source);
  return fold.finish();
}

/**
 * A file that is exported as JSONL keeps its format version and its lines. It cannot be converted to a newer version,
 * which requires fields that an older file lacks.
 */
async function copyLines({ source, remaining }: HistoryStream, task: LongTask, writeLine: WriteLine): Promise<Warning> {
  let characters = 0;
  const pause = (): Promise<void> =>
    pauseOrThrow(task, `Exporting ${source.name}`, progressOf(remaining, characters / source.size));
  for (const line of source.lines()) {
    if (line.trim() !== '') writeLine(line.trim());
    characters += line.length + 1;
    if (task.shouldPause()) await pause();
  }
  await pause();
  return undefined;
}

const sourceOf = ({ run }: HistoryHeader, events: readonly HistoryEvent[]): Source => ({
  events,
  nodes: run?.config.nodes ?? nodesIn(events),
  endUs: run?.untilUs,
});

const lengthOf = ({ events, endUs = 0 }: Source): number =>
  Math.max(endUs, events.at(-1)?.trueUs ?? 0) - (events[0]?.trueUs ?? 0);

/** A span whose events were all filtered out is not empty. */
const hasSeenMessages = ({ messages }: Flags): boolean => messages !== undefined && messages.seenNames.length > 0;

const emptySpanFailure = (source: Source): Failure =>
  usageFailure(`there is no event between --from and --until. The history is ${lengthOf(source) / 1e6}s long.`);

function excerptOf(source: Source, { from, until, messages }: Flags): Excerpt {
  const { events, nodes } = source;
  const firstUs = events[0]?.trueUs ?? 0;
  const lengthUs = lengthOf(source);
  if (from !== undefined && until !== undefined && from >= until)
    throw usageFailure('--from must be earlier than --until');
  return {
    events,
    nodes,
    fromUs: firstUs + (from ?? 0),
    untilUs: firstUs + Math.min(until ?? lengthUs, lengthUs),
    keepsMessage: messages?.keeps,
  };
}

async function loadFromConsole(flags: ClusterFlags): Promise<Source & { jsonl(): string }> {
  const { console: endpoint } = await openCluster(flags);
  const { nodes } = await fetchState(endpoint);
  const { run, completeUntilUs: untilUs } = await fetchRunInfo(endpoint);
  // Events after `untilUs` are left out, because only some nodes have delivered theirs. If one node's exit from the
  // critical section were missing, the next node's entry would look like a violation of mutual exclusion.
  const events = inTimeOrder((await fetchHistory(endpoint)).filter(({ trueUs }) => trueUs <= untilUs));
  if (events.every(({ kind }) => isNote(kind)))
    throw new Failure('the console has not received any event yet. Try again in a moment.');
  const jsonl = (): string => {
    const span = withCommands(commonSpan(checkedEntries(events), nodes, run.switches), events);
    return writeHistorySpan({ header: { run }, events: span, untilUs }).trimEnd();
  };
  return { events, nodes, endUs: untilUs, jsonl };
}
