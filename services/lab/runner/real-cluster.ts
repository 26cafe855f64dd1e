/** Starts a temporary cluster for a scenario or a benchmark: as processes on loopback, or in containers. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ProcessCommandName } from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import { removePath } from '../../common/held-files.ts';
import { dockerFolder } from '../../common/package.ts';
import type { Environment } from '../../launcher/environment.ts';
import { type LaunchOptions, launch } from '../../launcher/launcher.ts';
import { findFreePort, loopback } from '../../launcher/ports.ts';
import type { ConsoleEndpoint } from '../client/console-client.ts';
import { type Container, controlService, listContainers } from '../client/containers.ts';
import { createTemporaryProject } from './compose-project.ts';

export interface RealCluster {
  readonly console: ConsoleEndpoint;
  control(command: ProcessCommandName, node: string): Promise<Result>;
  stop(): Promise<void>;
}

export async function startProcesses(options: Omit<LaunchOptions, 'ports'>): Promise<RealCluster> {
  const launcher = await launch({ ...options, ports: { base: 0, console: 0 } });
  return {
    console: { consoleUrl: launcher.consoleUrl, token: launcher.workspace.token },
    control: (command, node) => launcher.control(command, node),
    stop: () => launcher.stop(),
  };
}

interface ContainerSetup {
  readonly project: string;
  /** The services to start, each with the variables that replace those of the Compose file. One is `console`. */
  readonly services: Readonly<Record<string, Environment>>;
  /** The variables of a user's program. */
  readonly program?: Environment;
  /** Ends the start early. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Uses Lockstep's own Compose file and image, under another project name. `control` takes the name of a service. If the
 * start fails, the containers are removed when this process exits.
 */
export async function startContainers({
  project,
  services,
  program,
  signal,
}: ContainerSetup): Promise<RealCluster & { readonly containers: readonly Container[] }> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-compose-'));
  const override = join(folder, 'override.json');
  const token = randomBytes(16).toString('hex');
  const port = await findFreePort();
  const withToken = { ...services, console: { ...services.console, OPERATOR_TOKEN: token } };
  const entries = Object.entries(withToken).map(([name, environment]) => [name, { environment }]);
  writeFileSync(override, JSON.stringify({ services: Object.fromEntries(entries) }));
  const variables = { CONSOLE_PORT: `${port}`, LOCKSTEP_BIND: loopback, PUBLIC_URL: '' };
  const programFile = program?.PROGRAM_COMMAND ? ['-f', 'docker-compose.program.yml'] : [];
  const { compose, remove } = createTemporaryProject({
    name: project,
    folder: dockerFolder,
    // Without the profile, `down` would not stop the members from the sixth on.
    options: [...programFile, '-f', override, '--profile', 'ten'],
    env: { ...process.env, ...variables, ...program },
    signal,
  });
  const removeFolder = (): void => removePath(folder);
  process.once('exit', removeFolder);
  await compose('up', '--detach', '--build', ...Object.keys(services));
  const containers = listContainers().filter((container) => container.project === project);
  return {
    console: { consoleUrl: `http://${loopback}:${port}`, token },
    containers,
    control: (command, service) => controlService(containers, service, command),
    async stop() {
      remove();
      process.off('exit', removeFolder);
      removeFolder();
    },
  };
}
