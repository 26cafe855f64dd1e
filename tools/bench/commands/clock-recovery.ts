/** `npm run bench -- clock-recovery`: measures how soon the simulated clocks come together after a jump. */
import type { Command } from 'commander';
import { integerIn } from '../../../services/common/cli/options.ts';
import { packageFolder } from '../../../services/common/package.ts';
import { openCheckout } from '../checkout/checkout.ts';
import type { RecoveryFigure } from '../clock-recovery.ts';
import { runBenchmark } from './run-benchmark.ts';

interface Flags {
  readonly checkout?: string;
  readonly runs: number;
  readonly json?: boolean;
}

export function registerClockRecoveryBench(bench: Command): void {
  bench
    .command('clock-recovery')
    .description('measure the spread of the simulated clocks, and how soon they come together after a jump')
    .option('--runs <n>', 'runs per case, each with a different seed', integerIn(1, 1_000), 20)
    .option('--checkout <folder>', 'a checkout of Lockstep, with its dependencies installed (default: this one)')
    .option('--json', 'print one JSON object, and nothing else')
    .action(benchClockRecovery);
}

async function benchClockRecovery({ checkout = packageFolder, runs, json }: Flags): Promise<void> {
  const { folder, commit } = openCheckout(checkout);
  const { runRecoveryBench } = await import('../clock-recovery.ts');
  await runBenchmark<readonly RecoveryFigure[]>({
    json,
    empty: [],
    measure: (observer) => runRecoveryBench(folder, runs, observer),
    toJson: (cases) => ({ checkout: { folder, commit }, runs, cases }),
    toLines: (cases) => cases.map((figure) => `${figure.clock}, ${figure.name}: ${formatResult(figure)}`),
  });
}

function formatResult(figure: RecoveryFigure): string {
  if ('meanSpreadUs' in figure) return `mean spread ${figure.meanSpreadUs.toFixed(0)} µs`;
  return figure.longestSeconds === null ? 'apart at the end' : `at most ${figure.longestSeconds.toFixed(1)} s`;
}
