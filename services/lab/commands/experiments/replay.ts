/** `lockstep replay` checks a recorded history again, and `lockstep diff` compares two histories. */
import { type Command, Option } from 'commander';
import type { HistoryFile } from '../../../../shared/formats/history.ts';
import { isNote } from '../../../../shared/history.ts';
import { checkReplay, type Replay, replayOf } from '../../../../shared/replay/replay.ts';
import { type Figures, figuresOf } from '../../../../shared/report/figures.ts';
import { formatRunReport } from '../../../../shared/report/report.ts';
import { formatComparison } from '../../../../shared/report/side-by-side.ts';
import type { Run } from '../../../../shared/scenario/scenario.ts';
import type { Duration } from '../../../../shared/time.ts';
import { exitCodes, usageFailure } from '../../failure.ts';
import { parseDurationOption } from '../../options.ts';
import { loadHistory } from '../../runner/history-file.ts';
import { loadScenario, parseScenarioArgument } from '../../runner/scenario-argument.ts';

interface Flags {
  readonly of?: string;
  readonly transcript?: boolean;
  readonly json?: boolean;
  readonly web?: boolean;
  readonly from?: Duration;
  readonly until?: Duration;
}

const scenarioOption = (): Option =>
  new Option('--of <scenario>', 'check it against this scenario (default: the configuration recorded in the history)').argParser(
    parseScenarioArgument,
  );

export function registerReplay(program: Command): void {
  program
    .command('replay <history>')
    .description('check the history file of an earlier run')
    .addHelpText(
      'before',
      '\nExamples:\n  npx lockstep run split-classic --history run.jsonl\n  npx lockstep replay run.jsonl\n  npx lockstep replay run.jsonl --of split-classic --transcript\n  npx lockstep replay run.jsonl --web --from 2s --until 4s\n',
    )
    .addOption(scenarioOption())
    .option('--transcript', 'print everything that happened, not only the findings')
    .option('--json', 'print one JSON object')
    .addOption(new Option('--web', 'show it in the web UI instead: print a URL, and serve it until Ctrl-C').conflicts(['of', 'transcript', 'json']))
    .option('--from <time>', 'with --web and --until: start the diagram at this time of the run (default: 0s)', parseDurationOption)
    .option('--until <time>', 'with --web: pause at this time of the run, and end the diagram there', parseDurationOption)
    .action(async (path: string, flags: Flags) => {
      const { of, transcript = false, json, web, from, until } = flags;
      if (web === true) return showInWebUi(path, flags);
      if (from !== undefined || until !== undefined) throw usageFailure('--from and --until apply only with --web');
      const { file } = loadHistory(path);
      const replay = replayAs(file, of);
      const result = checkReplay(replay);
      if (json === true) console.log(JSON.stringify({ events: file.events.length, ...result }));
      else console.log(formatRunReport(withNotes(replay.run, file), result, { withTranscript: transcript }).join('\n'));
      process.exitCode = result.held ? exitCodes.success : exitCodes.failed;
    });
  program
    .command('diff <history> <other>')
    .description('compare two recorded runs: messages, time without a leader, waits, verdicts')
    .addHelpText('before', '\nExamples:\n  npx lockstep diff before.jsonl after.jsonl\n')
    .addOption(scenarioOption())
    .option('--json', 'print one JSON object')
    .action((path: string, other: string, { of, json }: Flags) => {
      const runs = [path, other].map((historyPath): readonly [string, Figures] => {
        const replay = replayAs(loadHistory(historyPath).file, of);
        return [historyPath, figuresOf(replay.run, checkReplay(replay))];
      });
      console.log(json === true ? JSON.stringify(Object.fromEntries(runs)) : formatComparison(runs).join('\n'));
    });
}

async function showInWebUi(path: string, { from, until }: Flags): Promise<void> {
  if (from !== undefined && (until === undefined || from >= until)) throw usageFailure('--from needs a later --until');
  const history = { path, ...loadHistory(path) };
  const { serveHistory } = await import('../../runner/history-server.ts');
  const url = await serveHistory(history, until === undefined ? undefined : { fromUs: from ?? 0, untilUs: until });
  console.log(`Open this URL in your browser. Press Ctrl-C when you are done.\n${url}`);
}

const replayAs = (file: HistoryFile, of: string | undefined): Replay => replayOf(file, of === undefined ? undefined : loadScenario(of));

/**
 * Adds the events that the console itself recorded ("notes"), such as the results of commands. The transcript shows them, but the checkers ignore
 * them.
 */
function withNotes(run: Run, { events }: HistoryFile): Run {
  const notes = events.filter(({ kind }) => isNote(kind));
  return { ...run, history: [...run.history, ...notes].sort((a, b) => a.trueUs - b.trueUs) };
}
