/** `lockstep simulate`: runs a parametrised experiment many times in the simulator, and prints its measurements. */

import { type Command, Option } from 'commander';
import type { Average } from '../../../../shared/algorithms/clocks/berkeley/averaging-rules.ts';
import type { Estimator } from '../../../../shared/algorithms/clocks/cristian/estimators.ts';
import { describeExactly } from '../../../../shared/core/text/duration.ts';
import { type Duration, milliseconds, none, ppm } from '../../../../shared/core/time.ts';
import { type Delay, uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { locksWithTopology } from '../../../../shared/runtime/node/catalogue.ts';
import type { ClockAlgorithmName } from '../../../../shared/runtime/node/node.ts';
import { choices } from '../../../../shared/runtime/wire/wire.ts';
import { estimateClockSteps } from '../../../../shared/simulation/simulator/experiment-size.ts';
import { combineClockBatches, type MeasuredClocks } from '../../../../shared/simulation/simulator/measure-clocks.ts';
import { exitCodes, Failure } from '../../../common/cli/failure.ts';
import {
  integerIn,
  numberIn,
  parseDelayOption,
  parseDurationOption,
  parseIdsOption,
  parseSeedOption,
  parseSpanOption,
  unusedOptionWarnings,
} from '../../../common/cli/options.ts';
import { createJobsOption } from '../../../common/threads/threads.ts';
import { type ElectionFlags, simulateElection } from './simulate-election.ts';
import { type MutexFlags, simulateMutex } from './simulate-mutex.ts';
import { type RunFlags, simulateRuns } from './simulate-runs.ts';

interface ClockFlags extends RunFlags {
  readonly clock: ClockAlgorithmName;
  readonly nodes?: number;
  readonly delay?: Delay;
  readonly loss: number;
  readonly drift: number;
  readonly offset?: Duration;
  readonly samples: number;
  readonly accept?: Duration;
  readonly attempts?: number;
  readonly minDelay?: Duration;
  readonly gamma?: Duration;
  readonly liars: number;
  readonly transactions: number;
  readonly wait: boolean;
  readonly estimator: Estimator;
  readonly average: Average;
  readonly for?: Duration;
}

type Flags = Omit<ClockFlags, 'clock'> & ElectionFlags & MutexFlags & { readonly clock?: ClockAlgorithmName };

const averages = ['mean', 'gamma', 'median', 'trimmed', 'historical'] satisfies readonly Average[];

const examples = `
Examples:
  npx lockstep simulate --clock cristian --delay uniform:5ms:25ms --samples 8 --runs 10000
  npx lockstep simulate --clock berkeley --nodes 5 --offset 500ms --drift 50 --for 60s
  npx lockstep simulate --clock cristian --estimator intersection --seed 7 --json
  npx lockstep simulate --election bully --nodes 10 --down 10 --initiators 5
  npx lockstep simulate --election chang-roberts --nodes 8 --initiators "1,2,3,4,5,6,7,8"
  npx lockstep simulate --mutex ricart-agrawala --nodes 4 --entries 1000
  npx lockstep simulate --mutex raymond --tree star --nodes 9 --think 2s
`;

export function registerSimulate(program: Command): void {
  program
    .command('simulate')
    .description('measure a clock, election or lock algorithm in the simulator')
    .addHelpText('before', examples)
    .addOption(
      new Option('--clock <algorithm>', 'measure a clock synchronisation algorithm')
        .choices(['cristian', 'berkeley'])
        .conflicts(['election', 'mutex']),
    )
    .addOption(
      new Option('--election <name>', 'measure an election algorithm').choices(choices.election).conflicts('mutex'),
    )
    .addOption(new Option('--mutex <name>', 'measure a mutual exclusion algorithm').choices(choices.mutex))
    .option(
      '--nodes <n>',
      'number of members; the highest id leads (default: 2 for cristian, 5 for berkeley and locks, 10 for elections)',
      integerIn(1, 1_000),
    )
    .addOption(
      new Option('--mode <mode>', 'classic is the textbook election; safe needs a majority')
        .choices(['classic', 'safe'])
        .default('classic'),
    )
    .option('--down <ids>', 'members that have crashed (default: none)', parseIdsOption)
    .option(
      '--initiators <ids>',
      'members that start an election at time zero (default: the running member with the lowest id)',
      parseIdsOption,
    )
    .option(
      '--delay <distribution>',
      'one-way delay of each message (default: uniform:5ms:25ms, for elections constant:10ms)',
      parseDelayOption,
    )
    .option('--loss <p>', 'fraction of messages that are lost', numberIn(0, 1), 0)
    .option('--drift <ppm>', 'clock drift; its sign alternates from node to node', numberIn(0, 10_000), 0)
    .option(
      '--offset <duration>',
      'maximum initial offset of a clock from true time (default: none)',
      parseDurationOption,
    )
    .option('--samples <k>', "exchanges per reading in Cristian's algorithm", integerIn(1, 1_000), 8)
    .addOption(
      new Option('--estimator <name>', 'how the offset is estimated from the samples')
        .choices(['single', 'min-rtt', 'intersection'])
        .default('min-rtt'),
    )
    .addOption(
      new Option('--average <method>', "averaging method of Berkeley's algorithm").choices(averages).default('gamma'),
    )
    .option('--accept <round-trip>', 'retry samples with a longer round trip than this', parseDurationOption)
    .option(
      '--attempts <n>',
      'maximum exchanges per reading (default: as many as samples, or 200 with --accept)',
      integerIn(1, 10_000),
    )
    .option('--min-delay <duration>', 'assumed minimum one-way delay (default: none)', parseDurationOption)
    .option(
      '--gamma <duration>',
      'clocks that differ by more than this are not averaged together (default: 20ms)',
      parseDurationOption,
    )
    .option('--liars <n>', 'number of members that report a wrong time; they have the lowest ids', integerIn(0, 63), 0)
    .option(
      '--transactions <n>',
      'end the last run with this many sequential transactions, each timestamped by its node',
      integerIn(0, 100_000),
      0,
    )
    .option('--no-wait', 'skip commit wait: transactions do not wait until their timestamp is certainly in the past')
    .option('--entries <n>', 'total critical sections per run', integerIn(1, 1_000_000), 200)
    .option(
      '--think <duration>',
      "mean time from a member's exit to its next request (default: none, so every member requests again at once)",
      parseDurationOption,
    )
    .addOption(
      new Option('--section <duration>', 'how long a critical section takes')
        .argParser(parseDurationOption)
        .default(milliseconds(20), '20ms'),
    )
    .addOption(
      new Option('--tree <shape>', "shape of the tree in Raymond's lock")
        .choices(['star', 'binary', 'line'])
        .default('binary'),
    )
    .addOption(
      new Option('--quorums <how>', "construction of the quorums in Maekawa's lock")
        .choices(['grid', 'plane'])
        .default('grid'),
    )
    .option(
      '--no-yields',
      "in Maekawa's lock, an arbiter (voter) never asks for its vote back, so a deadlock is possible",
    )
    .addOption(
      new Option(
        '--links <kind>',
        'perfect links resend lost messages and keep their order; fair-loss links do neither',
      )
        .choices(['perfect', 'fair-loss'])
        .default('perfect'),
    )
    .addOption(
      new Option(
        '--on-crash <how>',
        "wait for a crashed member's permission (block), or continue once it is suspected (suspect)",
      )
        .choices(['block', 'suspect'])
        .default('block'),
    )
    .option('--for <duration>', 'how long each run lasts (default: one reading, or 60s of rounds)', parseSpanOption)
    .option(
      '--runs <n>',
      'number of runs, each with its own seed; the messages of all runs are added up; for an election or a lock, most verdicts describe only the worst run',
      integerIn(1, 1_000_000),
      1,
    )
    .option('--seed <n>', 'random seed; the same seed gives identical output', parseSeedOption, 1)
    .addOption(createJobsOption())
    .option('--json', 'print one JSON object')
    .action(({ clock, ...flags }: Flags, command: Command) => {
      for (const line of unusedOptionWarnings(command, [clock, flags.election, flags.mutex], optionScopes))
        console.error(line);
      return runExperiment(clock, flags);
    });
}

const elections: readonly string[] = choices.election;
const locks: readonly string[] = choices.mutex;
const clocks: readonly string[] = ['cristian', 'berkeley'];

/** The options that apply only to some algorithms. */
const optionScopes: Readonly<Record<string, readonly string[]>> = {
  mode: elections,
  down: [...elections, ...locks],
  initiators: elections,
  drift: clocks,
  offset: clocks,
  samples: ['cristian'],
  estimator: ['cristian'],
  average: ['berkeley'],
  accept: ['cristian'],
  attempts: ['cristian'],
  minDelay: clocks,
  gamma: ['berkeley'],
  liars: clocks,
  transactions: clocks,
  wait: clocks,
  entries: locks,
  think: locks,
  section: locks,
  tree: locksWithTopology('tree'),
  quorums: locksWithTopology('quorums'),
  yields: locksWithTopology('quorums'),
  links: locks,
  onCrash: locks,
  for: [...clocks, ...elections],
};

function runExperiment(clock: ClockAlgorithmName | undefined, flags: Omit<Flags, 'clock'>): Promise<void> {
  if (clock !== undefined) return simulateClock({ ...flags, clock });
  if (flags.mutex !== undefined) return simulateMutex(flags);
  if (flags.election !== undefined) return simulateElection(flags);
  throw new Failure('choose what to measure: --clock, --election or --mutex', exitCodes.usage);
}

async function simulateClock(flags: ClockFlags): Promise<void> {
  const nodes = flags.nodes ?? (flags.clock === 'cristian' ? 2 : 5);
  if (nodes < 2)
    throw new Failure('--nodes must be at least 2: one clock alone needs no synchronisation', exitCodes.usage);
  if (flags.liars >= nodes)
    throw new Failure(`--liars must be less than the number of nodes (${nodes})`, exitCodes.usage);
  const experiment = {
    ...flags,
    delay: flags.delay ?? uniformDelay(milliseconds(5), milliseconds(25)),
    nodes,
    attempts: flags.attempts ?? (flags.accept === undefined ? flags.samples : 200),
    acceptWithin: flags.accept,
    leastDelay: flags.minDelay ?? none,
    gamma: flags.gamma ?? milliseconds(20),
    drift: ppm(flags.drift),
    offset: flags.offset ?? none,
    span: flags.for,
  };
  const measured = await simulateRuns({ kind: 'clock', experiment, steps: estimateClockSteps(experiment) }, flags, {
    sizeOptions: '--runs, --nodes or --for',
    combine: (batches) => combineClockBatches(experiment, batches),
    format: formatResult,
  });
  const done = measured?.commits?.transactions ?? flags.transactions;
  if (done < flags.transactions) {
    console.error(
      `only ${done} of ${flags.transactions} transactions ran, because no node had an error bound: lower --loss or raise --accept`,
    );
    process.exitCode = exitCodes.failed;
  }
}

function formatResult({
  seed: runSeed,
  leader,
  messages,
  delivered,
  clock,
  commits,
  verdicts,
}: MeasuredClocks): readonly string[] {
  return [
    `seed ${runSeed}, leader ${leader ?? 'none'}, ${delivered} messages delivered`,
    ...Object.entries(messages).map(
      ([kind, m]) =>
        `  ${kind.padEnd(18)} ${m.attempted} attempted, ${m.delivered} delivered, ${m.dropped} dropped, ${m.unanswered} unanswered`,
    ),
    `readings  ${clock.contained} of ${clock.samples} contained the true offset`,
    `bound     mean ${describeExactly(clock.boundMeanUs)}`,
    `error     rms ${describeExactly(clock.errorRmsUs)}, largest ${describeExactly(clock.errorMaxUs)}`,
    `spread    at most ${describeExactly(clock.spreadUs)} at the end of a run`,
    ...(commits === undefined
      ? []
      : [
          `commits   ${commits.inversions} of ${commits.transactions} out of order; waited ${describeExactly(commits.waitedUs)}, twice the bound is ${describeExactly(commits.twiceBoundUs)}`,
        ]),
    ...verdicts.map((v) => `${v.verdict.padEnd(9)} ${v.rule}: ${v.detail}`),
  ];
}
