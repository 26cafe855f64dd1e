/** `lockstep run`: runs a scenario in one of the runtimes and checks it. The exit code reports the result. */

import { Argument, type Command, Option } from 'commander';
import { elapsed } from '../../../../shared/core/time.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import type { Scenario } from '../../../../shared/scenarios/scenario.ts';
import { exitCodeOfEndlessRun, exitCodes, Failure } from '../../../common/cli/failure.ts';
import { runLongTask } from '../../../common/cli/long-task.ts';
import { parseSeedOption, parseTimeoutOption } from '../../../common/cli/options.ts';
import { optimiseSparingly, withSmallHeap } from '../../../common/engine.ts';
import { fileKinds } from '../../../common/user-files/file-kinds.ts';
import { type Output, openOutput, printLines } from '../../../common/user-files/output.ts';
import { Spool } from '../../../common/user-files/spool.ts';
import { listProgramFiles } from '../../../grader/check/inputs.ts';
import { HistoryWriter } from '../../runner/history-writer.ts';
import { cutRun, formatPartialNotice } from '../../runner/partial.ts';
import { startPlayback } from '../../runner/play.ts';
import { RunReport } from '../../runner/run-report.ts';
import { type Runtime, runtimeNames, runtimePhrases } from '../../runner/runtime-names.ts';
import { loadScenario, parseScenarioArgument } from '../../runner/scenario-argument.ts';
import { applyProgramFlags, type ProgramFlags } from '../../runner/with-program.ts';

interface Flags extends ProgramFlags {
  readonly on: Runtime;
  readonly seed?: number;
  readonly transcript?: boolean;
  readonly stamps?: boolean;
  readonly history?: string;
  readonly json?: boolean;
}

const examples = `
Examples:
  npx lockstep run cristian-devices --transcript
  npx lockstep run berkeley-four --on processes
  npx lockstep run my-scenario.yaml
  npx lockstep run lab-sheet-average --stamps
  npx lockstep run member-returns --on docker --history history.jsonl --json
  npx lockstep run split-classic --election program --program "python3 bully.py"
`;

export function registerRun(program: Command): void {
  program
    .command('run')
    .description('run a built-in scenario or a scenario file, and check its invariants')
    .addHelpText('before', examples)
    .addArgument(
      new Argument('<scenario>', 'a name from `lockstep scenarios`, or a YAML or JSON file').argParser(
        parseScenarioArgument,
      ),
    )
    .addOption(new Option('--on <runtime>', 'where the nodes run').choices(runtimeNames).default('simulator'))
    .option(
      '--seed <n>',
      "random seed; in the simulator, the same seed gives identical output (default: the scenario's seed)",
      parseSeedOption,
    )
    .option('--transcript', 'print every event, clock and verdict, instead of a summary')
    .option('--stamps', 'print the transcript with the logical timestamps of each line: Lamport, vector, hybrid')
    .option('--history <file>', 'write the events to this file, one JSON object per line')
    .option('--json', 'print one JSON object')
    .option('--program <command>', 'the command that starts your own program; it runs once for each member')
    .addOption(
      new Option('--clock <algorithm>', "replace the scenario's clock algorithm with your program").choices([
        'program',
      ]),
    )
    .addOption(
      new Option('--election <algorithm>', "replace the scenario's election with your program").choices(['program']),
    )
    .addOption(new Option('--mutex <algorithm>', "replace the scenario's lock with your program").choices(['program']))
    .option('--timeout <duration>', 'real time for each answer of the program (default: 2s)', parseTimeoutOption)
    .action(async (name: string, flags: Flags, command: Command) => {
      optimiseSparingly();
      await withSmallHeap(() => {
        const loaded = loadScenario(name);
        const scenario = applyProgramFlags(loaded, flags);
        const inputs = [
          ...(scenarios.includes(loaded) ? [] : [name]),
          ...listProgramFiles({ command: flags.program ?? '' }),
        ];
        const output =
          flags.history === undefined ? undefined : openOutput(flags.history, fileKinds.history, { inputs });
        return runAndReport(scenario, output, flags);
      });
      if (command.getOptionValueSource('on') === 'default' && process.env.npm_lifecycle_event === 'lab')
        console.error(formatNpmHint(name));
    });
}

async function runAndReport(scenario: Scenario, output: Output | undefined, flags: Flags): Promise<void> {
  const { on, seed = scenario.seed, json = false, stamps = false } = flags;
  const withTranscript = !json && (flags.transcript === true || stamps);
  const program = flags.program === undefined ? undefined : { command: flags.program, answerMs: flags.timeout };
  const writer = output && new HistoryWriter(output, scenario);
  const printed = new Spool();
  const onPrinted = (line: string): void => {
    if (withTranscript) printed.write(`${printed.size === 0 ? '\nThe program printed:\n' : ''}${line}\n`);
  };
  let report: RunReport | undefined;
  let events = 0;
  try {
    const { result, interruptedAfter, endless, declinedSwitches, writeError, lines } = await runLongTask(
      { json, defersInterrupts: program !== undefined },
      async (task) => {
        const playback = await startPlayback(
          scenario,
          { on, seed, program, vectors: stamps || writer !== undefined, onPrinted },
          task,
        );
        const started = new RunReport(playback.run, { withTranscript, stamps });
        report = started;
        const { interruptedAfter, endless, declinedSwitches, programError } = await playback.play((event) => {
          events += 1;
          started.observe(event);
          writer?.observe(event);
        });
        task.handleInterrupts();
        const endedAfter = endless === undefined ? interruptedAfter : elapsed(playback.run.from, endless.at);
        const isWhole = endedAfter === undefined;
        const run = isWhole ? playback.run : cutRun(playback.run, endedAfter);
        const result = started.result(run, isWhole);
        const ending = endless === undefined ? 'interrupted' : 'stopped';
        const writeError = isWhole
          ? writer?.save(run, result, { runtime: on, seed }, task)
          : writer && `${flags.history} was not written, because the run was ${ending}`;
        if (programError !== undefined)
          throw new Failure([programError, ...(writeError === undefined ? [] : [writeError])].join('\n'));
        const lines = json ? [] : started.lines(run, result, declinedSwitches);
        return { result, interruptedAfter, endless, declinedSwitches, writeError, lines };
      },
    );
    // The process exits at once if the reader closes the pipe, so the exit code is set before printing.
    process.exitCode = result.held && writeError === undefined ? exitCodes.success : exitCodes.failed;
    if (interruptedAfter !== undefined) process.exitCode = exitCodes.interrupted;
    if (endless !== undefined) process.exitCode = exitCodeOfEndlessRun(endless);
    const notice = interruptedAfter === undefined ? [] : [formatPartialNotice(interruptedAfter, scenario.span)];
    const isPartial = interruptedAfter !== undefined || endless !== undefined;
    if (json)
      console.log(
        JSON.stringify({
          scenario: scenario.name,
          world: on,
          seed,
          events,
          ...result,
          expectations: result.expectations,
          ...(declinedSwitches.length > 0 && {
            declinedSwitches: declinedSwitches.map(({ at, why }) => ({ atUs: at, why })),
          }),
          ...(isPartial && { partial: true }),
        }),
      );
    else
      await printLines(
        notice,
        [`Ran ${runtimePhrases[on]}, seed ${seed}`, ...(withTranscript ? [''] : [])],
        lines,
        printed.lines(),
      );
    if (scenario.isLogical)
      console.error('These verdicts are about the physical clocks. Only `check` tests the timestamps.');
    if (endless !== undefined) console.error(endless.message);
    if (writeError !== undefined) console.error(writeError);
  } finally {
    for (const resource of [report, writer, printed]) resource?.close();
  }
}

/**
 * npm treats `--on` as an abbreviation of its own `--only`, and removes it. So Lockstep cannot tell whether the user
 * typed `--on`.
 */
const formatNpmHint = (name: string): string =>
  `(If you wrote --on, npm took it as its own option. Use: npx lockstep run ${name} --on processes)`;
