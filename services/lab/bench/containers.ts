/**
 * Runs a benchmark's cluster in containers. It uses Lockstep's normal Compose file and image, but a separate Compose
 * project name.
 */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bootId } from '../../common/clock.ts';
import { removePath } from '../../common/held-files.ts';
import { dockerFolder } from '../../common/package.ts';
import { fetchState } from '../client/console-client.ts';
import { controlContainer, listContainers } from '../client/containers.ts';
import { runDocker } from '../client/docker.ts';
import { formatClusterVariable } from '../compose/compose-file.ts';
import { cannotStart } from '../failure.ts';
import type { LabNode } from '../launcher/cluster.ts';
import { findFreePort, loopback } from '../launcher/ports.ts';
import type { RealCluster } from '../runner/runtimes.ts';
import { createTemporaryProject } from './compose-project.ts';
import { pollUntil } from './subject.ts';

/**
 * Starts `nodes` and a console, each with `env`, and resolves when the console answers. `label` distinguishes the
 * clusters of this process.
 */
export async function startContainers(
  label: string,
  nodes: readonly LabNode[],
  env: Readonly<Record<string, string>>,
): Promise<RealCluster> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const override = join(folder, 'override.json');
  const token = randomBytes(16).toString('hex');
  const port = await findFreePort();
  const environment = { ...env, CLUSTER: formatClusterVariable(nodes), WAIT_FOR_PROMETHEUS: 'off' };
  const services = {
    ...Object.fromEntries(nodes.map(({ name }) => [name, { environment }])),
    console: { environment: { ...environment, OPERATOR_TOKEN: token } },
  };
  writeFileSync(override, JSON.stringify({ services }));
  const project = `lockstep-bench-${process.pid}-${label}`;
  const composeEnv = { ...process.env, CONSOLE_PORT: `${port}`, LOCKSTEP_BIND: loopback, PUBLIC_URL: '' };
  const { compose, remove: removeProject } = createTemporaryProject({
    name: project,
    folder: dockerFolder,
    options: ['-f', override],
    env: composeEnv,
  });
  const removeFolder = (): void => removePath(folder);
  process.once('exit', removeFolder);

  await compose('up', '--detach', '--build', ...Object.keys(services));
  const projectContainers = listContainers().filter((container) => container.project === project);
  const containerOf = (name: string) => projectContainers.find(({ service }) => service === name);

  // This process reads the start time of a measurement and a node reads the end time. Both need the same monotonic
  // clock, so they must run on one kernel.
  const kernel = runDocker(['exec', containerOf('console')?.id ?? '', 'cat', '/proc/sys/kernel/random/boot_id']);
  if (!kernel.ok) throw cannotStart(`the console's container is not running: ${kernel.output.trim()}`);
  if (kernel.output.trim() !== bootId())
    throw cannotStart(
      "--on docker needs a Docker engine on this machine's own kernel; this one runs in a virtual machine or on another host",
    );

  const endpoint = { consoleUrl: `http://${loopback}:${port}`, token };
  await pollUntil('waiting for the console', () => fetchState(endpoint).catch(() => undefined), 200);
  return {
    console: endpoint,
    async control(command, name) {
      const container = containerOf(name);
      return container === undefined
        ? { ok: false, error: `there is no container for ${name}` }
        : controlContainer(container, command);
    },
    async stop() {
      removeProject();
      process.off('exit', removeFolder);
      removeFolder();
    },
  };
}
