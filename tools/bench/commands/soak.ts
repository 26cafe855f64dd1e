/** `npm run bench -- soak`: measures the memory and disk use of a cluster over time. */
import type { Command } from 'commander';
import { integerIn } from '../../../services/common/cli/options.ts';
import type { SoakPlan } from '../soak.ts';

export function registerSoakBench(bench: Command): void {
  bench
    .command('soak')
    .description('measure the memory and disk use of a cluster with many viewers, once a minute')
    .option('--minutes <n>', 'length of the run', integerIn(0, 10_000), 10)
    .option('--members <n>', 'number of members', integerIn(1, 50), 5)
    .option('--viewers <n>', 'number of viewers, of which one never reads its socket', integerIn(0, 1_000), 50)
    .option('--busy', 'let all members request the critical section continuously')
    .action(async (plan: SoakPlan) => {
      const { runSoakBench } = await import('../soak.ts');
      await runSoakBench(plan);
    });
}
