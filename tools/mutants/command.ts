/**
 * `npm run mutants`: mutation testing. Simulates a cluster with and without each deliberate bug, and reports the
 * invariant that catches the bug.
 */
import type { Command } from 'commander';
import { exitCodes, Failure } from '../../services/common/cli/failure.ts';
import { runLongTask } from '../../services/common/cli/long-task.ts';
import { chooseThreadCount, createJobsOption, type JobsFlag, jobsOf } from '../../services/common/threads/threads.ts';
import { runJob } from '../../services/lab/parallel/run-job.ts';
import type { Verdict } from '../../shared/checkers/verdict.ts';
import { pluralise } from '../../shared/core/text/plural.ts';
import { mutants } from './index.ts';
import { job, type MutantRun, planMutantRuns } from './job.ts';
import { type MutantResult, toMutantResult } from './mutant.ts';

interface Flags extends JobsFlag {
  readonly of?: string;
  readonly json?: boolean;
}

/** The mean over all mutants and baselines. */
const stepsPerRun = 8_000;

const examples = `
Examples:
  npm run mutants
  npm run mutants -- --of ricart-agrawala
  npm run -s mutants -- --json
`;

export function registerMutants(program: Command): void {
  const parts = [...new Set(mutants.map(({ name }) => partOf(name)))];
  program
    .description('simulate clusters with deliberate bugs (mutants), and verify that the checkers catch each one')
    .addHelpText('before', examples)
    .option('--of <part>', `run only the mutants of one part: ${parts.join(', ')}`)
    .addOption(createJobsOption())
    .option('--json', 'print one JSON object')
    .action(async (flags: Flags) => {
      const { of, json = false } = flags;
      if (of !== undefined && !parts.includes(of))
        throw new Failure(`there is no part ${of}: use one of ${parts.join(', ')}`, exitCodes.usage);
      const names = mutants.map(({ name }) => name).filter((name) => of === undefined || partOf(name) === of);
      const trials = await runMutants(names, flags);
      const isPartial = trials.length < names.length;
      const caught = trials.filter(({ isCaught }) => isCaught).length;
      const alarms = trials.flatMap((result) => result.alarms).length;
      const summary = [
        ...(isPartial
          ? [`Partial result: interrupted after ${trials.length} of ${pluralise(names.length, 'mutant')}.`]
          : []),
        `${caught} of ${trials.length} mutants were caught by the expected invariant; false alarms without a mutant: ${alarms}`,
      ];
      if (json)
        console.log(
          JSON.stringify({
            planted: trials.length,
            caught,
            alarms,
            mutants: trials,
            ...(isPartial && { partial: true }),
          }),
        );
      else console.log(`\n${summary.join('\n')}`);
      process.exitCode = isPartial
        ? exitCodes.interrupted
        : caught === trials.length
          ? exitCodes.success
          : exitCodes.failed;
    });
}

/** Prints each result as soon as all earlier ones are known. After Ctrl-C, returns the results so far. */
function runMutants(names: readonly string[], flags: Flags): Promise<readonly MutantResult[]> {
  const runs = planMutantRuns(names);
  const bugsByPart: (readonly Verdict[])[] = [];
  const trials: MutantResult[] = [];
  return runLongTask(flags, async (task) => {
    await runJob(job, names, {
      threads: chooseThreadCount({ parts: runs.length, steps: runs.length * stepsPerRun }, jobsOf(flags)),
      task,
      describe: () => `${trials.length} of ${pluralise(names.length, 'mutant')}`,
      onResult(bugs, part) {
        const { mutant, baselinePart } = runs[part] as MutantRun;
        bugsByPart[part] = bugs;
        if (baselinePart === undefined) return;
        const trial = toMutantResult(mutant, bugs, bugsByPart[baselinePart] as readonly Verdict[]);
        trials.push(trial);
        if (flags.json !== true) task.print(formatTrial(trial));
      },
    });
    return trials;
  });
}

const partOf = (name: string): string => name.split('/')[0] ?? name;

function formatTrial({ name, says: description, rule: invariant, caughtBy, alarms, isCaught }: MutantResult): string {
  const found = caughtBy.find((verdict) => verdict.rule === invariant);
  return [
    `${isCaught ? 'caught' : 'MISSED'}  ${name}: ${description}`,
    ...(found === undefined ? [] : [`        ${invariant}: ${found.detail}`]),
    ...alarms.map((alarm) => `        false alarm without the mutant: ${alarm.rule}: ${alarm.detail}`),
  ].join('\n');
}
