/** `npm run bench -- page`: measures the web UI in Chromium. */
import { Argument, type Command } from 'commander';
import { integerIn } from '../../../services/common/cli/options.ts';
import { type PageMeasurement, pageMeasurements } from '../page-measurements.ts';

export function registerPageBench(bench: Command): void {
  bench
    .command('page')
    .description('measure the CPU time, memory and latency of the web UI in Chromium')
    .addArgument(
      new Argument('[measurements...]', 'what to measure; without a name, everything').choices(pageMeasurements),
    )
    .option('--trials <n>', 'trials per latency', integerIn(1, 1_000), 20)
    .action(async (chosen: readonly PageMeasurement[], { trials }: { readonly trials: number }) => {
      const { runPageBench } = await import('../page.ts');
      await runPageBench(chosen.length === 0 ? pageMeasurements : chosen, trials);
    });
}
