/** Measures the wall time of short commands, started through npx as in the docs. */
import { setTimeout as sleep } from 'node:timers/promises';
import { cannotStart, exitCodes } from '../../../services/common/cli/failure.ts';
import { isWindows } from '../../../services/common/platform.ts';
import { waitForResult } from '../../../services/lab/client/wait.ts';
import { type Child, startChild } from '../../../services/lab/runner/child.ts';
import { parseJson } from '../../../shared/core/json.ts';
import { type Checkout, commandFailure, startNode, systemEnvironment } from './checkout.ts';
import type { Measuring } from './figures.ts';

export interface StartupPlan {
  readonly runs: number;
}

/** A cluster that has just started uses more CPU, which would slow `status`. */
const clusterWarmUpMs = 8_000;

export async function measureStartup(measuring: Measuring, { runs }: StartupPlan): Promise<void> {
  if (isWindows) throw cannotStart('on Windows, npx cannot be started without a shell');
  const { checkout, show } = measuring;
  for (const command of ['--version', 'help']) await timeCommand(measuring, command, runs);
  show('starting a cluster');
  // Otherwise `up` might build the web UI during the measurement. `status` does not need the web UI, so a failed build
  // is ignored.
  await startChild('npm', ['run', '--silent', 'build:page'], { cwd: checkout.folder, env: systemEnvironment() }).result;
  const cluster = startNode(checkout, [checkout.entry, 'up', '--json', '--port-base', '0', '--console-port', '0']);
  try {
    const port = await waitForConsolePort(checkout, cluster);
    await sleep(clusterWarmUpMs);
    await timeCommand(measuring, 'status', runs, port);
  } finally {
    cluster.stop();
    await cluster.result;
  }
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
    const result = await startChild('npx', ['--offline', 'lockstep', command], options).result;
    // `status` also exits with 1 if it shows an inconclusive verdict.
    const hasWorked = result.stdout !== '' && (result.code === exitCodes.success || result.code === exitCodes.failed);
    if (!hasWorked) throw commandFailure(checkout, command, result);
    // The first run fills the compile cache.
    if (run > 0) record(command, 'ms', result.seconds * 1_000);
  }
}

async function waitForConsolePort(checkout: Checkout, cluster: Child): Promise<string> {
  let failure: Error | undefined;
  void cluster.result.then((result) => {
    failure = commandFailure(checkout, 'up', result);
  });
  const readConsoleUrl = async (): Promise<string | undefined> => {
    if (failure !== undefined) throw failure;
    return (parseJson(cluster.stdout()) as { readonly consoleUrl?: string } | undefined)?.consoleUrl;
  };
  return new URL(await waitForResult(60_000, `the cluster of ${checkout.folder} did not start`, readConsoleUrl)).port;
}
