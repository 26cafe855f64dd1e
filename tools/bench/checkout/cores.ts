/**
 * Measures the wall time of the commands that use all cores, and checks that their output does not depend on the number
 * of cores.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../../../services/common/cli/failure.ts';
import { type Checkout, startNode, waitForSuccess } from './checkout.ts';
import type { Measuring } from './figures.ts';

export interface CoresPlan {
  readonly runs: number;
  readonly quick?: boolean;
}

const workloads = [
  { name: 'mutants', full: [], quick: ['--of', 'ledger'] },
  {
    name: 'compare',
    full: ['--election', 'bully,ring,chang-roberts,hirschberg-sinclair', '--for', '20min'],
    quick: ['--election', 'bully,ring'],
  },
  {
    name: 'simulate',
    full: ['--mutex', 'ricart-agrawala', '--runs', '1000'],
    quick: ['--mutex', 'ricart-agrawala', '--runs', '2'],
  },
] as const;

const variants = { 'all cores': [], 'one core': ['--jobs', '1'] } as const;

/** Before 0.16.0, `mutants` was a command of `lockstep`. */
function findCommand({ folder, entry }: Checkout, name: string): readonly string[] {
  const tool = join(folder, 'tools', name, 'main.ts');
  return existsSync(tool) ? [tool] : [entry, name];
}

export async function measureCores({ checkout, show, record }: Measuring, { runs, quick }: CoresPlan): Promise<void> {
  for (const workload of workloads) {
    const { name } = workload;
    const args = [...findCommand(checkout, name), ...(quick ? workload.quick : workload.full)];
    const outputs = new Set<string>();
    for (let run = 1; run <= runs; run++) {
      for (const [cores, jobs] of Object.entries(variants)) {
        show(`${name}, ${cores}`);
        const { seconds, stdout } = await waitForSuccess(checkout, name, startNode(checkout, [...args, ...jobs]));
        record(`${name}, ${cores}`, 's', seconds);
        outputs.add(stdout);
      }
    }
    if (outputs.size > 1)
      throw new Failure(`${name} did not print the same bytes in every run, on one core and on all cores`);
  }
}
