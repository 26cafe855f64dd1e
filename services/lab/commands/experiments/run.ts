/** `lockstep run`: runs a scenario in one of the runtimes and checks it. The exit code reports the result. */

import { Argument, type Command, Option } from 'commander';
import { writeHistory } from '../../../../shared/formats/history.ts';
import { fileTooLarge, lineCountError, maxHistoryBytes } from '../../../../shared/formats/limits.ts';
import { scenarioRunRecord } from '../../../../shared/formats/run-record.ts';
import { formatRunReport } from '../../../../shared/report/report.ts';
import { scenarios } from '../../../../shared/scenario/catalog/index.ts';
import { type CheckResult, checkRun, type Run, type Scenario } from '../../../../shared/scenario/scenario.ts';
import { version } from '../../../common/package.ts';
import { exitCodes, Failure } from '../../failure.ts';
import { exitWhenInterrupted } from '../../interrupts.ts';
import { parseSeedOption, parseTimeoutOption } from '../../options.ts';
import { type Output, openOutput, refuseToOverwrite } from '../../output.ts';
import { runInRealTime } from '../../runner/real-time.ts';
import { type Runtime, runtimeNames, runtimePhrases } from '../../runner/runtime-names.ts';
import { loadScenario, parseScenarioArgument } from '../../runner/scenario-argument.ts';
import { simulateWithinLimits } from '../../runner/simulated.ts';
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
    .addArgument(new Argument('<scenario>', 'a name from `lockstep scenarios`, or a YAML or JSON file').argParser(parseScenarioArgument))
    .addOption(new Option('--on <runtime>', 'where the nodes run').choices(runtimeNames).default('simulator'))
    .option('--seed <n>', "random seed; in the simulator, the same seed gives identical output (default: the scenario's seed)", parseSeedOption)
    .option('--transcript', 'print everything that happened, not only the findings')
    .option('--stamps', 'print the transcript with the logical timestamps of each line: Lamport, vector, hybrid')
    .option('--history <file>', 'write the events to this file, one JSON object per line')
    .option('--json', 'print one JSON object')
    .option('--program <command>', 'the command that starts your own program; it runs once for each member')
    .addOption(new Option('--clock <algorithm>', "replace the scenario's clock algorithm with your program").choices(['program']))
    .addOption(new Option('--election <algorithm>', "replace the scenario's election with your program").choices(['program']))
    .addOption(new Option('--mutex <algorithm>', "replace the scenario's lock with your program").choices(['program']))
    .option('--timeout <duration>', 'real time for each answer of the program (default: 2s)', parseTimeoutOption)
    .action(async (name: string, flags: Flags, command: Command) => {
      const loaded = loadScenario(name);
      const scenario = applyProgramFlags(loaded, flags);
      if (flags.history !== undefined && !scenarios.includes(loaded)) refuseToOverwrite(name, flags.history);
      const output = flags.history === undefined ? undefined : openOutput(flags.history);
      const runSeed = flags.seed ?? scenario.seed;
      if (flags.on !== 'simulator') exitWhenInterrupted();
      const { run, printed = [], programError } = await play(scenario, runSeed, flags);
      const result = checkRun(run);
      const writeError = output && saveHistory(output, formatHistory(run, result, flags.on, runSeed));
      if (programError !== undefined) throw new Failure([programError, ...(writeError === undefined ? [] : [writeError])].join('\n'));
      const detail = { withTranscript: flags.transcript === true || flags.stamps === true, stamps: flags.stamps === true };
      if (flags.json === true) console.log(formatJson(run, result, flags.on, runSeed));
      else
        console.log(
          [
            `Ran ${runtimePhrases[flags.on]}, seed ${runSeed}`,
            '',
            ...formatRunReport(run, result, detail),
            ...(detail.withTranscript ? printed : []),
          ].join('\n'),
        );
      if (writeError !== undefined) console.error(writeError);
      if (command.getOptionValueSource('on') === 'default' && process.env.npm_lifecycle_event === 'lab') console.error(formatNpmHint(name));
      process.exitCode = result.held && writeError === undefined ? exitCodes.success : exitCodes.failed;
    });
}

interface Played {
  readonly run: Run;
  /** What a user's program printed. */
  readonly printed?: readonly string[];
  /** Present if a user's program broke the protocol, which ended the run. */
  readonly programError?: string | undefined;
}

async function play(scenario: Scenario, seed: number, { on, program, timeout }: Flags): Promise<Played> {
  if (on !== 'simulator')
    return { run: await runInRealTime(scenario, on, seed, program === undefined ? undefined : { command: program, answerMs: timeout }) };
  if (program === undefined) return { run: simulateWithinLimits(scenario, seed) };
  const { formatPrinted, simulateWithProgram } = await import('../../runner/simulated-program.ts');
  const played = simulateWithProgram(scenario, seed, program, timeout);
  const { run, error } = played;
  return { run, printed: formatPrinted(played), programError: error && `${error.message}\n${error.output}`.trimEnd() };
}

/** npm treats `--on` as an abbreviation of its own `--only`, and removes it. So Lockstep cannot tell whether the user typed `--on`. */
const formatNpmHint = (name: string): string => `(If you wrote --on, npm took it as its own option. Use: npx lockstep run ${name} --on processes)`;

/**
 * A history that is too large for Lockstep to read is still written, because other programs can read it. Returns the error message if the write
 * fails.
 */
function saveHistory(output: Output, text: string): string | undefined {
  const excess = Buffer.byteLength(text) > maxHistoryBytes ? fileTooLarge('it') : lineCountError(text, 'it');
  if (excess !== undefined) console.error(`Lockstep cannot open this history again: ${excess}`);
  return output.write(text);
}

const formatHistory = (run: Run, result: CheckResult, runtime: Flags['on'], runSeed: number): string =>
  writeHistory({ version: 3, run: scenarioRunRecord(run, result, { release: version, runtime, seed: runSeed }) }, run.history);

const formatJson = ({ scenario, history }: Run, result: CheckResult, runtime: Flags['on'], runSeed: number): string =>
  JSON.stringify({ scenario: scenario.name, world: runtime, seed: runSeed, events: history.length, ...result });
