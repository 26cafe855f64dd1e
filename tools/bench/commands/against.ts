/**
 * `lockstep bench against`: makes the same measurements on this checkout and on another one, and prints their ratios.
 */
import type { Command } from 'commander';
import { cannotStart, exitCodes } from '../../../services/common/cli/failure.ts';
import { integerIn, listOf } from '../../../services/common/cli/options.ts';
import { isInstalled, packageFolder } from '../../../services/common/package.ts';
import { failover, locks, simulator } from '../against/benchmarks.ts';
import { type Checkout, openCheckout } from '../against/checkout.ts';
import { cores } from '../against/cores.ts';
import { formatMeasurement, type MeasurementResult } from '../against/figures.ts';
import { idle } from '../against/idle.ts';
import { longRuns } from '../against/long-runs.ts';
import type { Measurement } from '../against/measurement.ts';
import { type ComparisonPlan, compareCheckouts } from '../against/measurement.ts';
import { startup } from '../against/startup.ts';
import { formatMachine } from './machine.ts';
import { runBenchmark } from './run-benchmark.ts';

/** The measurements of `lockstep bench against`, in the order in which they run. */
const measurements: Readonly<Record<string, Measurement>> = {
  idle,
  startup,
  memory: longRuns,
  simulator,
  cores,
  locks,
  failover,
};

const examples = `
Examples:
  git worktree add ../before HEAD~10 && (cd ../before && npm ci)
  npx lockstep bench against ../before
  npx lockstep bench against ../before --only "startup,simulator" --rounds 5
  npx lockstep bench against ../before --quick --json
`;

interface Flags {
  readonly only?: readonly string[];
  readonly rounds?: number;
  readonly quick?: boolean;
  readonly json?: boolean;
}

export function registerAgainstBench(bench: Command): void {
  const names = Object.keys(measurements);
  bench
    .command('against')
    .description(
      'compare the CPU use, speed and memory of this checkout with those of another; all measurements take 15 to 20 minutes',
    )
    .addHelpText('before', examples)
    .argument('<folder>', 'another checkout of Lockstep, with its dependencies installed')
    .option('--only <names>', `measurements, separated by commas: ${names.join(', ')} (default: all)`, listOf(names))
    .option(
      '--rounds <n>',
      'samples of each figure and checkout (default: 1 to 5, depending on the measurement)',
      integerIn(1, 100),
    )
    .option('--quick', 'use the smallest sizes, only to test that the measurements work')
    .option('--json', 'print one JSON object, and nothing else')
    .action(benchAgainst);
}

async function benchAgainst(folder: string, { only, rounds, quick = false, json }: Flags): Promise<void> {
  if (isInstalled)
    throw cannotStart(
      'bench against compares two checkouts, and this is an installed package: run it in a clone of the repository',
    );
  const checkouts = { other: openCheckout(folder), this: openCheckout(packageFolder) };
  const plan = {
    checkouts,
    measurements: Object.entries(measurements).filter(([name]) => only?.includes(name) ?? true),
    rounds,
    quick,
  };
  const describe = ({ folder: path, commit }: Checkout): object => ({ folder: path, commit });
  const results = await runBenchmark<readonly MeasurementResult[]>({
    json,
    empty: [],
    measure: (observer) => compareCheckouts(plan, observer),
    toJson: (measured) => ({
      ...(hasFailed(measured) && { ok: false }),
      this: describe(checkouts.this),
      other: describe(checkouts.other),
      quick,
      measurements: measured,
    }),
    toLines: (measured) => formatReport(plan, measured),
  });
  if (hasFailed(results)) process.exitCode = exitCodes.failed;
}

const hasFailed = (results: readonly MeasurementResult[]): boolean => results.some(({ status }) => status === 'failed');

function formatReport({ checkouts, quick }: ComparisonPlan, results: readonly MeasurementResult[]): readonly string[] {
  const describe = ({ folder, commit }: Checkout): string => (commit === null ? folder : `${folder}, commit ${commit}`);
  return [
    `this:  ${describe(checkouts.this)}`,
    `other: ${describe(checkouts.other)}`,
    `Medians; each ratio is this checkout's figure divided by the other's. ${formatMachine()}`,
    ...(quick ? ['With --quick, the sizes are too small for reliable figures.'] : []),
    ...results.flatMap((result) => ['', ...formatMeasurement(result)]),
  ];
}
