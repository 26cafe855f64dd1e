/** `lockstep run`: a named scenario, played in one of the worlds and judged. The exit code is the judgement. */

import { Argument, type Command, Option } from 'commander';
import { writeHistory } from '../../../../shared/formats/history.ts';
import { fileTooLarge, lineCountError, maxHistoryBytes } from '../../../../shared/formats/limits.ts';
import { scenarioRunRecord } from '../../../../shared/formats/run-record.ts';
import { report } from '../../../../shared/report/report.ts';
import { scenarios } from '../../../../shared/scenario/catalog/index.ts';
import { type Judgement, judge, type Run } from '../../../../shared/scenario/scenario.ts';
import { version } from '../../../common/package.ts';
import { exitCodes } from '../../failure.ts';
import { exitWhenInterrupted } from '../../interrupts.ts';
import { seed } from '../../options.ts';
import { type Output, openOutput, refuseToOverwrite } from '../../output.ts';
import { scenarioArgument, scenarioNamed } from '../../runner/named.ts';
import { playWithinLimits } from '../../runner/simulated.ts';
import { perform } from '../../runner/stage.ts';

interface Flags {
  readonly on: 'simulator' | 'processes' | 'docker';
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
`;

export function registerRun(program: Command): void {
  program
    .command('run')
    .description('play a scenario, named or from a file, and judge it')
    .addHelpText('before', examples)
    .addArgument(new Argument('<scenario>', 'its name, see `scenarios`, or a YAML or JSON file').argParser(scenarioArgument))
    .addOption(new Option('--on <world>', 'where it is played').choices(['simulator', 'processes', 'docker']).default('simulator'))
    .option('--seed <n>', 'same seed, same bytes, in the simulator (default: the scenario has its own)', seed)
    .option('--transcript', 'print everything that happened, not only the findings')
    .option('--stamps', 'the transcript, and the logical time of each line: Lamport, vector, hybrid')
    .option('--history <file>', 'write the events there, one JSON object a line')
    .option('--json', 'print one JSON object')
    .action(async (name: string, flags: Flags, command: Command) => {
      const scenario = scenarioNamed(name);
      if (flags.history !== undefined && !scenarios.includes(scenario)) refuseToOverwrite(name, flags.history);
      const output = flags.history === undefined ? undefined : openOutput(flags.history);
      const used = flags.seed ?? scenario.seed;
      if (flags.on !== 'simulator') exitWhenInterrupted();
      const run = flags.on === 'simulator' ? playWithinLimits(scenario, used) : await perform(scenario, flags.on, used);
      const judgement = judge(run);
      const unwritten = output && saveHistory(output, historyText(run, judgement, flags.on, used));
      const detail = { course: flags.transcript === true || flags.stamps === true, stamps: flags.stamps === true };
      if (flags.json === true) console.log(json(run, judgement, flags.on, used));
      else console.log([`Played ${places[flags.on]}, seed ${used}`, '', ...report(run, judgement, detail)].join('\n'));
      if (unwritten !== undefined) console.error(unwritten);
      if (command.getOptionValueSource('on') === 'default' && process.env.npm_lifecycle_event === 'lab') console.error(swallowed(name));
      process.exitCode = judgement.held && unwritten === undefined ? exitCodes.held : exitCodes.failed;
    });
}

const places: Readonly<Record<Flags['on'], string>> = { simulator: 'in the simulator', processes: 'by real processes', docker: 'in containers' };

/** npm takes `--on` for a short form of its own `--only`, and leaves no trace of it. */
const swallowed = (name: string): string => `(If you wrote --on, npm kept it for itself: npx lockstep run ${name} --on processes)`;

/** A history beyond the limits is written all the same, because other programs can read it. Returns the error, if there is one. */
function saveHistory(output: Output, text: string): string | undefined {
  const excess = Buffer.byteLength(text) > maxHistoryBytes ? fileTooLarge('it') : lineCountError(text, 'it');
  if (excess !== undefined) console.error(`Lockstep cannot open this history again: ${excess}`);
  return output.write(text);
}

const historyText = (run: Run, judgement: Judgement, runtime: Flags['on'], used: number): string =>
  writeHistory({ version: 3, run: scenarioRunRecord(run, judgement, { release: version, runtime, seed: used }) }, run.history);

const json = ({ scenario, history }: Run, judgement: Judgement, world: Flags['on'], used: number): string =>
  JSON.stringify({ scenario: scenario.name, world, seed: used, events: history.length, ...judgement });
