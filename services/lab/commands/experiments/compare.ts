/** `lockstep compare`: simulates the same cluster with the same faults under several election or lock algorithms. */

import { type Command, Option } from 'commander';
import type { Algorithm } from '../../../../shared/algorithms/elections/config.ts';
import type { MutexAlgorithm } from '../../../../shared/algorithms/locks/config.ts';
import { describeExactly } from '../../../../shared/core/text/duration.ts';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { nemesisKinds } from '../../../../shared/runtime/faults/nemesis.ts';
import { familyOfMessage } from '../../../../shared/runtime/node/catalogue.ts';
import { choices } from '../../../../shared/runtime/wire/wire.ts';
import type { Scenario } from '../../../../shared/scenarios/scenario.ts';
import {
  type ComparisonSettings,
  comparisonDefaults,
  createComparisonScenario,
  recoveryTime,
  startUpTime,
} from '../../../../shared/simulation/report/comparison.ts';
import type { Figures } from '../../../../shared/simulation/report/figures.ts';
import { formatComparison } from '../../../../shared/simulation/report/side-by-side.ts';
import { exitCodes, usageFailure } from '../../../common/cli/failure.ts';
import { runLongTask } from '../../../common/cli/long-task.ts';
import { integerIn, listOf, parseSeedOption, parseSpanOption } from '../../../common/cli/options.ts';
import { chooseThreadCount, createJobsOption, type JobsFlag, jobsOf } from '../../../common/threads/threads.ts';
import { clusterOf } from '../../../launcher/cluster.ts';
import { job } from '../../parallel/compare-job.ts';
import { runJob } from '../../parallel/run-job.ts';

interface Flags extends JobsFlag, ComparisonSettings {
  readonly election?: readonly Algorithm[];
  readonly mutex?: readonly MutexAlgorithm[];
  readonly nodes: number;
  readonly json?: boolean;
}

const examples = `
Examples:
  npx lockstep compare --election "bully,ring,chang-roberts,hirschberg-sinclair"
  npx lockstep compare --mutex "maekawa,raymond" --kinds "crash,pause" --seed 7
  npx lockstep compare --election "bully,ring" --nodes 9 --for 2min --json
`;
/** Heartbeats and lock messages, roughly. */
const stepsPerLinkAndSecond = 12;

export function registerCompare(program: Command): void {
  program
    .command('compare')
    .description('compare election or lock algorithms under the same faults')
    .addHelpText('before', examples)
    .addOption(
      new Option('--election <names>', 'comma-separated election algorithms')
        .argParser(listOf(choices.election))
        .conflicts('mutex'),
    )
    .addOption(
      new Option('--mutex <names>', 'comma-separated mutual exclusion algorithms').argParser(listOf(choices.mutex)),
    )
    .option('--kinds <names>', `comma-separated kinds of fault: ${nemesisKinds.join(', ')}`, listOf(nemesisKinds))
    .option('--nodes <n>', 'number of members', integerIn(2, 20), 5)
    .addOption(
      new Option('--for <time>', 'how long each run lasts')
        .argParser(parseSpanOption)
        .default(comparisonDefaults.for, '60s'),
    )
    .option('--seed <n>', 'random seed; the same seed gives the same faults', parseSeedOption, comparisonDefaults.seed)
    .addOption(createJobsOption())
    .option('--json', 'print one JSON object')
    .action(async (flags: Flags) => {
      const { election, mutex, json } = flags;
      if (flags.for <= startUpTime + recoveryTime)
        throw usageFailure(
          `--for: give more than ${(startUpTime + recoveryTime) / 1e6}s, so that there is time for faults`,
        );
      const names = election ?? mutex;
      if (names === undefined)
        throw usageFailure('choose what to compare: --election "bully,ring" or --mutex "maekawa,raymond"');
      const base = createComparisonScenario(clusterOf(flags.nodes), flags);
      if (base.timeline.length === 0)
        throw usageFailure(
          `seed ${flags.seed} draws no fault in a run of ${flags.for / 1e6}s, whose first ${startUpTime / 1e6}s and last ${recoveryTime / 1e6}s are kept free of faults: give a longer --for or another --seed`,
        );
      const runs = await runAlgorithms(base, names, flags);
      const isPartial = runs.length < names.length;
      const family = election === undefined ? 'lock' : 'election';
      const hasMessage = (kind: string): boolean => familyOfMessage(kind) === family;
      const lines = [
        ...(isPartial
          ? [`Partial result: interrupted after ${runs.length} of ${pluralise(names.length, 'algorithm')}.`]
          : []),
        `${pluralise(base.timeline.length, 'fault')} in ${describeExactly(flags.for)}, seed ${flags.seed}, the same for every algorithm`,
        ...(runs.length === 0 ? [] : ['', ...formatComparison(runs, { family, hasMessage })]),
      ];
      console.log(
        json === true
          ? JSON.stringify({ seed: flags.seed, runs: Object.fromEntries(runs), ...(isPartial && { partial: true }) })
          : lines.join('\n'),
      );
      const hasBug = runs.some(([, { verdicts }]) => Object.values(verdicts).includes('bug'));
      process.exitCode = isPartial ? exitCodes.interrupted : hasBug ? exitCodes.failed : exitCodes.success;
    });
}

/** After Ctrl-C, returns the runs that have finished. */
async function runAlgorithms(
  base: Scenario,
  names: readonly string[],
  flags: Flags,
): Promise<readonly (readonly [string, Figures])[]> {
  const scenarios = names.map(
    (name): Scenario =>
      flags.election === undefined
        ? { ...base, mutex: { ...base.mutex, algorithm: name as MutexAlgorithm } }
        : { ...base, election: { algorithm: name as Algorithm } },
  );
  const steps = names.length * flags.nodes ** 2 * (flags.for / 1e6) * stepsPerLinkAndSecond;
  const runs: (readonly [string, Figures])[] = [];
  await runLongTask(flags, (task) =>
    runJob(job, scenarios, {
      threads: chooseThreadCount({ parts: names.length, steps }, jobsOf(flags)),
      task,
      describe: () => `Comparing ${pluralise(names.length, 'algorithm')}`,
      onResult: (figures, part) => runs.push([names[part] as string, figures]),
    }),
  );
  return runs;
}
