/** Measures the wall time of short commands, started through npx as in the docs. */

import { setTimeout as sleep } from 'node:timers/promises';
import { exitCodes } from '../../../services/common/cli/failure.ts';
import { isWindows } from '../../../services/common/platform.ts';
import { waitForResult } from '../../../services/lab/client/wait.ts';
import { type Child, startChild } from '../../../services/lab/runner/child.ts';
import { parseJson } from '../../../shared/core/json.ts';
import { type Checkout, type CommandOptions, commandFailure, startCommand, systemEnvironment } from './checkout.ts';
import type { Side } from './figures.ts';
import type { Measurement, MeasurementContext, Turn } from './measurement.ts';

/** A cluster that has just started uses more CPU, which would slow `status`. */
const clusterWarmUpMs = 8_000;

export const startup: Measurement = {
  title: 'wall time of short commands',
  rounds: 5,
  findObstacle: () => (isWindows ? 'on Windows, npx cannot be started without a shell' : undefined),
  async measure(context) {
    for (const command of ['--version', 'help']) await timeCommand(context, command, {});
    const clusters: Child[] = [];
    try {
      const ports: Partial<Record<Side, string>> = {};
      for (const { side, checkout, show } of context.turns(1)) {
        show('starting a cluster');
        ports[side] = await startCluster(checkout, clusters);
      }
      if (!context.quick) await sleep(clusterWarmUpMs);
      await timeCommand(context, 'status', ports);
    } finally {
      for (const cluster of clusters) cluster.stop();
      await Promise.all(clusters.map(({ result }) => result));
    }
  },
};

async function timeCommand(
  { turns }: MeasurementContext,
  command: string,
  consolePorts: Partial<Record<Side, string>>,
): Promise<void> {
  const name = `${command}, through npx`;
  const time = ({ side, checkout, show }: Turn): Promise<number> => {
    show(name);
    // With `--offline`, npx never looks for the name in a registry.
    return timeOnce(checkout, command, {
      launcher: ['npx', '--offline', 'lockstep'],
      env: { CONSOLE_PORT: consolePorts[side] ?? '' },
    });
  };
  // The first run fills the compile cache.
  for (const turn of turns(1)) await time(turn);
  for (const turn of turns()) turn.record(name, 'ms', await time(turn));
}

async function timeOnce(checkout: Checkout, command: string, options: CommandOptions): Promise<number> {
  const result = await startCommand(checkout, [command], options).result;
  // `status` also exits with 1 if it shows an inconclusive verdict.
  const hasWorked = result.stdout !== '' && (result.code === exitCodes.success || result.code === exitCodes.failed);
  if (!hasWorked) throw commandFailure(checkout, [command], result);
  return result.seconds * 1_000;
}

/** Starts `lockstep up` on free ports, adds it to `clusters`, and returns the console's port. */
async function startCluster(checkout: Checkout, clusters: Child[]): Promise<string> {
  // Otherwise `up` might build the web UI during the measurement. `status` does not need the web UI, so a failed build
  // is ignored.
  await startChild('npm', ['run', '--silent', 'build:page'], { cwd: checkout.folder, env: systemEnvironment() }).result;
  const args = ['up', '--json', '--port-base', '0', '--console-port', '0'];
  const cluster = startCommand(checkout, args);
  clusters.push(cluster);
  let failure: Error | undefined;
  void cluster.result.then((result) => {
    failure = commandFailure(checkout, args, result);
  });
  const readConsoleUrl = async (): Promise<string | undefined> => {
    if (failure !== undefined) throw failure;
    return (parseJson(cluster.stdout()) as { readonly consoleUrl?: string } | undefined)?.consoleUrl;
  };
  return new URL(await waitForResult(60_000, `the cluster of ${checkout.folder} did not start`, readConsoleUrl)).port;
}
