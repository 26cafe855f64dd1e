/** The benchmarks that measure a checkout through its command line. */
import { type Command, Option } from 'commander';
import { integerIn } from '../../../services/common/cli/options.ts';
import { packageFolder } from '../../../services/common/package.ts';
import { openCheckout } from '../checkout/checkout.ts';
import { measureCommands } from '../checkout/commands.ts';
import { measureCores } from '../checkout/cores.ts';
import { addSample, type Figure, formatFigures, type Measuring } from '../checkout/figures.ts';
import { type IdlePlan, measureIdle } from '../checkout/idle.ts';
import { measureIdleProcesses } from '../checkout/idle-processes.ts';
import { measureMemory } from '../checkout/long-runs.ts';
import { measureStartup } from '../checkout/startup.ts';
import { formatMachine } from './machine.ts';
import { runBenchmark } from './run-benchmark.ts';

interface Flags {
  readonly checkout?: string;
  readonly json?: boolean;
}

type Measure<Plan> = (measuring: Measuring, plan: Plan) => Promise<void>;

export function registerCheckoutBenches(bench: Command): void {
  addBench(bench, 'idle', 'the CPU use of an idle cluster', (measuring, plan: IdlePlan) =>
    plan.on === 'docker' ? measureIdle(measuring, plan) : measureIdleProcesses(measuring, plan),
  )
    .addOption(new Option('--on <runtime>', 'where the nodes run').choices(['docker', 'processes']).default('docker'))
    .addOption(new Option('--browser', 'also measure Chromium with the Overview open').implies({ on: 'processes' }))
    .option('--samples <n>', 'number of samples', integerIn(1, 100), 2)
    .option('--seconds <n>', 'length of a sample; each health check runs once in 30 s', integerIn(1, 3_600), 30)
    .option('--settle <seconds>', 'time before the first sample, in which Node compiles code', integerIn(0, 600), 20);
  addBench(bench, 'startup', 'the wall time of short commands, with and without npx', measureStartup).option(
    '--runs <n>',
    'runs per command',
    integerIn(1, 100),
    5,
  );
  addBench(bench, 'commands', 'the wall time of commands on small and large inputs', measureCommands)
    .option('--runs <n>', 'runs per command and size', integerIn(1, 100), 3)
    .option('--only <text>', 'only the commands whose name contains this');
  addBench(bench, 'memory', 'the peak memory of a simulated run, its replay and its report', measureMemory).option(
    '--seconds <n>',
    'simulated time; a second run is ten times as long',
    integerIn(6, 6_000),
    600,
  );
  addBench(bench, 'cores', 'the wall time of mutants, compare and simulate, on all cores and on one', measureCores)
    .option('--runs <n>', 'runs per command and number of cores', integerIn(1, 100), 2)
    .option('--quick', 'use the smallest sizes, only to test that the measurement works');
}

function addBench<Plan>(bench: Command, name: string, subject: string, measure: Measure<Plan>): Command {
  const examples = `
Examples:
  npm run bench -- ${name}
  npm run bench -- ${name} --checkout ../before
  npm run -s bench -- ${name} --json
`;
  return bench
    .command(name)
    .description(`measure ${subject}`)
    .addHelpText('before', examples)
    .option('--checkout <folder>', 'a checkout of Lockstep, with its dependencies installed (default: this one)')
    .option('--json', 'print one JSON object, and nothing else')
    .action((flags: Flags & Plan) => benchCheckout(subject, measure, flags));
}

async function benchCheckout<Plan>(subject: string, measure: Measure<Plan>, flags: Flags & Plan): Promise<void> {
  const { checkout: path = packageFolder, json, ...plan } = flags;
  const checkout = openCheckout(path);
  const { folder, commit } = checkout;
  await runBenchmark<readonly Figure[]>({
    json,
    empty: [],
    async measure({ show, update }) {
      let figures: readonly Figure[] = [];
      function record(name: string, unit: string, sample: number): void {
        figures = addSample(figures, name, unit, sample);
        update(figures);
      }
      await measure({ checkout, show, record }, flags);
      return figures;
    },
    toJson: (figures) => ({ checkout: { folder, commit }, ...plan, figures }),
    toLines: (figures) => [
      `Measured: ${subject}`,
      `${commit === null ? folder : `${folder}, commit ${commit}`}; ${formatMachine()}`,
      '',
      ...formatFigures(figures),
    ],
  });
}
