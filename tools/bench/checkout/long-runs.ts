/** Measures the peak memory of `run`, `replay` and `export --report` for a simulated span, and for a span that is ten times as long. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cannotStart } from '../../../services/common/cli/failure.ts';
import { isLinux } from '../../../services/common/platform.ts';
import { withTemporaryFolder } from '../../../services/common/user-files/temporary-folder.ts';
import { measurePeakMegabytes } from '../memory.ts';
import { startNode, waitForSuccess } from './checkout.ts';
import type { Measuring } from './figures.ts';

export interface MemoryPlan {
  /** The shorter span. */
  readonly seconds: number;
}

/** Every release reads version 1 of the scenario format. */
const scenarioFile = (seconds: number): string =>
  `lockstep: 1\nname: long\nnodes: 5\nelection: bully\nmutex: ricart-agrawala\nspan: ${seconds}s\n`;

export async function measureMemory(measuring: Measuring, { seconds }: MemoryPlan): Promise<void> {
  if (!isLinux) throw cannotStart('the memory of a process can be read only on Linux');
  for (const span of [seconds, 10 * seconds])
    await withTemporaryFolder('bench', (folder) => runAndReplay(measuring, span, folder));
}

async function runAndReplay({ checkout, show, record }: Measuring, seconds: number, folder: string): Promise<void> {
  const scenario = join(folder, 'long.yaml');
  const history = join(folder, 'long.jsonl');
  writeFileSync(scenario, scenarioFile(seconds));
  const commands = {
    run: ['run', scenario, '--json'],
    'run --history': ['run', scenario, '--history', history, '--json'],
    replay: ['replay', history, '--json'],
    'export --report': ['export', history, '--report', '--to', join(folder, 'report.html')],
  };
  for (const [command, args] of Object.entries(commands)) {
    const name = `${command}, ${seconds} s`;
    show(name);
    const child = startNode(checkout, [checkout.entry, ...args]);
    const megabytes = await measurePeakMegabytes(child.pid, 'VmHWM', waitForSuccess(checkout, command, child));
    if (megabytes !== null) record(name, 'MB', megabytes);
  }
}
