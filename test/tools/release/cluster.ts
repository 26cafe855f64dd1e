/** The files that a running cluster writes: the state of each kind of node, and a history. */
import { randomUUID } from 'node:crypto';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatCommand } from '../../../services/common/program/command.ts';
import { type ConsoleEndpoint, fetchState, sendCommand } from '../../../services/lab/client/console-client.ts';
import { clusterOf } from '../../../services/lab/launcher/cluster.ts';
import { type LaunchSettings, stateDirIn } from '../../../services/lab/launcher/environment.ts';
import { type Launcher, launch } from '../../../services/lab/launcher/launcher.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { inTemporaryFolder, run } from '../../helpers/interface/cli.ts';
import { until } from '../../helpers/until.ts';
import type { RecordFolder } from './folder.ts';

/** Few clock readings keep the history small, and long timeouts keep a busy machine from starting elections. */
const env = {
  BERKELEY_PROBES: '1',
  TUNING: '{"cristian":{"samples":1}}',
  CLOCK_PERIOD_MS: '5000',
  SETTLE_MS: '500',
  MUTEX_THINK_MS: 'off',
  HEARTBEAT_MS: '1000',
  PING_MS: '3000',
  ELECTION_OK_MIN_MS: '600',
};

const storingProgram = `from lockstep import Node, run
class Stores(Node):
    def on_init(self):
        self.store([4, self.id])
        self.follow(max(self.nodes))
run(Stores)
`;

export async function recordCluster(folder: RecordFolder): Promise<void> {
  await withMembers(3, {}, async (cluster) => {
    await recordHistory(folder, cluster);
    await waitFor(cluster, 'a corrected rate', ({ nodes }) =>
      nodes.some(({ name, clock }) => name === 'mobile' && clock.frequencyPpm),
    );
    for (const [kind, node] of Object.entries({ member: 'tapmi', device: 'mobile', ledger: 'ledger' }))
      folder.write(`state-${kind}.json`, await stopAndReadState(cluster, node));
  });
  await inTemporaryFolder(async (place: string) => {
    cpSync(folder.path('programs/python'), place, { recursive: true });
    writeFileSync(join(place, 'stores.py'), storingProgram);
    const program = formatCommand(['python3', join(place, 'stores.py')]);
    await withMembers(2, { election: 'program', program }, async (cluster) =>
      folder.write('state-member-program.json', await stopAndReadState(cluster, 'mit')),
    );
  });
}

async function recordHistory(folder: RecordFolder, cluster: Launcher): Promise<void> {
  const waitUntilSynchronised = (): Promise<unknown> =>
    waitFor(cluster, 'kmc to be synchronised', ({ nodes: [kmc] }) => kmc.clock.status === 'synchronized');
  await waitUntilSynchronised();
  await send(cluster, 'enter', 'mit');
  await waitFor(cluster, 'a write to the ledger', ({ ledger }) => ledger?.value > 0);
  await send(cluster, 'step', 'kmc', '25min');
  // The status `disrupted` lasts for one round at most, so a busy machine can miss it. The history keeps the step.
  await until('the step to be undone', async () => isStepUndone(await exportHistory(folder, cluster)), 120_000, 2_000);
  await waitUntilSynchronised();
  await exportHistory(folder, cluster);
}

async function exportHistory(folder: RecordFolder, cluster: Launcher): Promise<readonly string[]> {
  const name = 'history-live-stepped-clock.jsonl';
  rmSync(folder.path(name), { force: true });
  const words = ['export', '--jsonl', '--to', folder.path(name)];
  const { code, err } = await run(words, { CONSOLE_PORT: new URL(cluster.consoleUrl).port });
  if (code !== 0) throw new Error(err);
  return folder.lines(name);
}

function isStepUndone(lines: readonly string[]): boolean {
  const events = lines.map((line) => JSON.parse(line));
  const step = events.find(({ kind }) => kind === 'clock.fault');
  const latest = step && events.findLast(({ node }) => node === step.node);
  return latest !== undefined && Math.abs(latest.clockUs - latest.trueUs) < step.by / 2;
}

async function stopAndReadState(cluster: Launcher, node: string): Promise<string> {
  await send(cluster, 'stop', node);
  const text = readFileSync(join(stateDirIn(cluster.workspace.folder, node), 'node.json'), 'utf8');
  // With the real boot id, a test would read the file differently on this machine.
  return text.replace(/(?<="bootId":")[^"]+/, '00000000-0000-0000-0000-000000000000');
}

async function withMembers(
  count: number,
  settings: LaunchSettings,
  use: (cluster: Launcher) => Promise<void>,
): Promise<void> {
  const cluster = await launch({ ...settings, env, seed: 1, nodes: clusterOf(count), ports: { base: 0, console: 0 } });
  const highest = cluster.nodes[count - 1].name;
  try {
    await waitFor(cluster, 'a leader', ({ nodes }) =>
      nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader === highest)),
    );
    await use(cluster);
  } finally {
    await cluster.stop(true);
  }
}

const endpointOf = ({ consoleUrl, workspace }: Launcher): ConsoleEndpoint => ({ consoleUrl, token: workspace.token });

const waitFor = (cluster: Launcher, what: string, isMet: (state: StateView) => boolean): Promise<unknown> =>
  until(what, async () => isMet(await fetchState(endpointOf(cluster))), 120_000, 200);

async function send(cluster: Launcher, verb: string, ...args: readonly string[]): Promise<void> {
  const { ok, error } = await sendCommand(endpointOf(cluster), { id: randomUUID(), verb, args });
  if (!ok) throw new Error(`${verb} failed: ${error}`);
}
