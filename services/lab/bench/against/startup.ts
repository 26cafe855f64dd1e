/** Measures the wall time of short commands. */
import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseJson } from '../../../../shared/formats/json.ts';
import { exitCodes } from '../../failure.ts';
import { type Child, startChild } from '../child.ts';
import { pollUntil } from '../subject.ts';
import { type Checkout, type CommandOptions, commandFailure, startCommand, systemEnvironment } from './checkout.ts';
import type { Side } from './figures.ts';
import type { Measurement, MeasurementContext, Turn } from './measurement.ts';

/** A cluster that has just started uses more CPU, which would slow `status`. */
const clusterWarmUpMs = 8_000;

export const startup: Measurement = {
  title: 'wall time of short commands',
  rounds: 5,
  async measure(context) {
    const launchers = [thisNode, ...findOlderNode(), ...(process.platform === 'win32' ? [] : [npx])];
    for (const command of ['--version', 'help']) await timeCommand(context, command, launchers, {});
    const clusters: Child[] = [];
    try {
      const ports: Partial<Record<Side, string>> = {};
      for (const { side, checkout, show } of context.turns(1)) {
        show('starting a cluster');
        ports[side] = await startCluster(checkout, clusters);
      }
      if (!context.quick) await sleep(clusterWarmUpMs);
      await timeCommand(context, 'status', launchers, ports);
    } finally {
      for (const cluster of clusters) cluster.stop();
      await Promise.all(clusters.map(({ result }) => result));
    }
  },
};

/** A way to start `lockstep`. */
interface Launcher {
  /** Added to the name of the figure. */
  readonly label: string;
  command(checkout: Checkout): readonly [string, ...string[]];
}

const thisNode: Launcher = { label: '', command: ({ entry }) => [process.execPath, entry] };
/** With `--offline`, npx never looks for the name in a registry. On Windows, npx cannot be started without a shell. */
const npx: Launcher = { label: ', through npx', command: () => ['npx', '--offline', 'lockstep'] };

/** Returns the Node of the user's shell if it is older than this one. Under such a Node, the entry file starts a second, newer Node. */
function findOlderNode(): readonly Launcher[] {
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => !folder.includes('node_modules'));
  for (const node of folders.map((folder) => join(folder, 'node'))) {
    const { status, stdout } = spawnSync(node, ['--version'], { encoding: 'utf8' });
    if (status !== 0) continue;
    const major = Number.parseInt(stdout.slice(1), 10);
    return major < Number.parseInt(process.versions.node, 10) ? [{ label: `, started by Node ${major}`, command: ({ entry }) => [node, entry] }] : [];
  }
  return [];
}

async function timeCommand(
  { turns }: MeasurementContext,
  command: string,
  launchers: readonly Launcher[],
  consolePorts: Partial<Record<Side, string>>,
): Promise<void> {
  for (const launcher of launchers) {
    const name = `${command}${launcher.label}`;
    const time = ({ side, checkout, show }: Turn): Promise<number> => {
      show(name);
      return timeOnce(checkout, command, { launcher: launcher.command(checkout), env: { CONSOLE_PORT: consolePorts[side] ?? '' } });
    };
    // The first run fills the compile cache.
    for (const turn of turns(1)) await time(turn);
    for (const turn of turns()) turn.record(name, 'ms', await time(turn));
  }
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
  // Otherwise `up` might build the web UI during the measurement. `status` does not need the web UI, so a failed build is ignored.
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
  return new URL(await pollUntil(`waiting for the cluster of ${checkout.folder}`, readConsoleUrl, 100)).port;
}
