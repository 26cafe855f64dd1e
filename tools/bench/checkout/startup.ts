/** Measures the wall time of short commands, started through npx as in the docs. */
import { setTimeout as sleep } from 'node:timers/promises';
import { cannotStart, exitCodes } from '../../../services/common/cli/failure.ts';
import { isWindows } from '../../../services/common/platform.ts';
import { startChild } from '../../../services/lab/runner/child.ts';
import { commandFailure, systemEnvironment } from './checkout.ts';
import type { Measuring } from './figures.ts';
import { withLocalCluster } from './local-cluster.ts';

export interface StartupPlan {
  readonly runs: number;
}

/** A cluster that has just started uses more CPU, which would slow `status`. */
const clusterWarmUpMs = 8_000;

export async function measureStartup(measuring: Measuring, { runs }: StartupPlan): Promise<void> {
  if (isWindows) throw cannotStart('on Windows, npx cannot be started without a shell');
  for (const command of ['--version', 'help', 'exercise berkeley']) await timeCommand(measuring, command, runs);
  await withLocalCluster(measuring, async ({ url }) => {
    await sleep(clusterWarmUpMs);
    await timeCommand(measuring, 'status', runs, url.port);
  });
}

async function timeCommand(
  { checkout, show, record }: Measuring,
  command: string,
  runs: number,
  consolePort = '',
): Promise<void> {
  show(command);
  const options = { cwd: checkout.folder, env: { ...systemEnvironment(), CONSOLE_PORT: consolePort } };
  for (let run = 0; run <= runs; run++) {
    // With `--offline`, npx never looks for the name in a registry.
    const result = await startChild('npx', ['--offline', 'lockstep', ...command.split(' ')], options).result;
    // `status` also exits with 1 if it shows an inconclusive verdict.
    const hasWorked = result.stdout !== '' && (result.code === exitCodes.success || result.code === exitCodes.failed);
    if (!hasWorked) throw commandFailure(checkout, command, result);
    // The first run fills the compile cache.
    if (run === 0) continue;
    record(command, 'ms', result.seconds * 1_000);
    const direct = await startChild(process.execPath, [checkout.entry, ...command.split(' ')], options).result;
    record(`${command}, without npx`, 'ms', direct.seconds * 1_000);
  }
}
