/** `lockstep replay` checks a recorded history again, and `lockstep diff` compares two histories. */
import { type Command, Option } from 'commander';
import type { Duration } from '../../../../shared/core/time.ts';
import type { Scenario } from '../../../../shared/scenarios/scenario.ts';
import { type Figures, FiguresFold } from '../../../../shared/simulation/report/figures.ts';
import { formatComparison } from '../../../../shared/simulation/report/side-by-side.ts';
import { exitCodes, usageFailure } from '../../../common/cli/failure.ts';
import { parseDurationOption } from '../../../common/cli/options.ts';
import { printLines } from '../../../common/user-files/output.ts';
import { loadHistory } from '../../history/history-file.ts';
import { withHistoryStream } from '../../history/history-stream.ts';
import { checkStream, planStream } from '../../history/replay-stream.ts';
import { formatPartialNotice, interruptedEarly } from '../../runner/partial.ts';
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
  new Option(
    '--of <scenario>',
    'check it against this scenario (default: the configuration recorded in the history)',
  ).argParser(parseScenarioArgument);

export function registerReplay(program: Command): void {
  program
    .command('replay <history>')
    .description('check the history file of an earlier run')
    .addHelpText(
      'before',
      '\nExamples:\n  npx lockstep run split-classic --history run.jsonl\n  npx lockstep replay run.jsonl\n  npx lockstep replay run.jsonl --of split-classic --transcript\n  npx lockstep replay run.jsonl --web --from 2s --until 4s\n',
    )
    .addOption(scenarioOption())
    .option('--transcript', 'print every event, clock and verdict, instead of a summary')
    .option('--json', 'print one JSON object')
    .addOption(
      new Option('--web', 'show it in the web UI instead: print a URL, and serve it until Ctrl-C').conflicts([
        'of',
        'transcript',
        'json',
      ]),
    )
    .option(
      '--from <time>',
      'with --web and --until: start the diagram at this time of the run (default: 0s)',
      parseDurationOption,
    )
    .option(
      '--until <time>',
      'with --web: pause at this time of the run, and end the diagram there',
      parseDurationOption,
    )
    .action(async (path: string, flags: Flags) => {
      const { web, from, until } = flags;
      if (web === true) return showInWebUi(path, flags);
      if (from !== undefined || until !== undefined) throw usageFailure('--from and --until apply only with --web');
      await replay(path, flags);
    });
  program
    .command('diff <history> <other>')
    .description('compare two recorded runs: messages, time without a leader, waits, verdicts')
    .addHelpText('before', '\nExamples:\n  npx lockstep diff before.jsonl after.jsonl\n')
    .addOption(scenarioOption())
    .option('--json', 'print one JSON object')
    .action(async (path: string, other: string, flags: Flags) => {
      const runs: (readonly [string, Figures])[] = [];
      for (const each of [path, other]) runs.push([each, await measure(each, flags)]);
      console.log(flags.json === true ? JSON.stringify(Object.fromEntries(runs)) : formatComparison(runs).join('\n'));
    });
}

const givenScenario = ({ of }: Flags): Scenario | undefined => (of === undefined ? undefined : loadScenario(of));

async function replay(path: string, flags: Flags): Promise<void> {
  const { json = false, transcript = false } = flags;
  const { plan, run, result, report, eventCount, interruptedAfter } = await withHistoryStream(
    path,
    flags,
    async (history, task) => {
      const plan = planStream(history, givenScenario(flags));
      return { plan, ...(await checkStream(history, plan, task, { withTranscript: transcript && !json })) };
    },
  );
  // The process exits at once if the reader closes the pipe, so the exit code is set before printing.
  process.exitCode = result.held ? exitCodes.success : exitCodes.failed;
  if (interruptedAfter !== undefined) process.exitCode = exitCodes.interrupted;
  const notice = interruptedAfter === undefined ? [] : [formatPartialNotice(interruptedAfter, plan.run.scenario.span)];
  try {
    if (json)
      console.log(JSON.stringify({ events: eventCount, ...result, ...(notice.length > 0 && { partial: true }) }));
    else await printLines(notice, report.lines(run, result));
  } finally {
    report.close();
  }
}

const measure = (path: string, flags: Flags): Promise<Figures> =>
  withHistoryStream(path, flags, async (history, task) => {
    const plan = planStream(history, givenScenario(flags));
    const fold = new FiguresFold(plan.run);
    const { result, interruptedAfter } = await checkStream(history, plan, task, {
      observe: (event) => fold.observe(event),
    });
    // A part of a history cannot be compared with a whole one.
    if (interruptedAfter !== undefined) throw interruptedEarly();
    return fold.figures(result);
  });

async function showInWebUi(path: string, { from, until }: Flags): Promise<void> {
  if (from !== undefined && (until === undefined || from >= until)) throw usageFailure('--from needs a later --until');
  const history = { path, ...loadHistory(path) };
  const { serveHistory } = await import('../../history/history-server.ts');
  const url = await serveHistory(history, until === undefined ? undefined : { fromUs: from ?? 0, untilUs: until });
  console.log(`Open this URL in your browser. Press Ctrl-C when you are done.\n${url}`);
}
