/**
 * Lists and controls the containers of the Compose projects on this machine. Docker reports each container's folder,
 * project, service and published port.
 */
import type { ProcessCommandName } from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import { type DockerResult, runDocker, runDockerAsync } from '../../common/docker/docker.ts';

export interface Container {
  readonly id: string;
  readonly project: string;
  /** The folder in which `docker compose up` ran, or the folder of the first Compose file. */
  readonly folder: string;
  readonly service: string;
  readonly image: string;
  readonly env: Readonly<Record<string, string>>;
  /** The container's published port on this machine. */
  readonly port: number | undefined;
}

interface Binding {
  readonly HostPort: string;
}

/** The fields of the output of `docker inspect` that are used here. */
interface Inspected {
  readonly Id: string;
  readonly Config: {
    readonly Image: string;
    readonly Labels: Readonly<Record<string, string>>;
    readonly Env: readonly string[] | null;
  };
  readonly HostConfig: { readonly PortBindings: Readonly<Record<string, readonly Binding[] | null>> | null };
  readonly NetworkSettings: { readonly Ports: Readonly<Record<string, readonly Binding[] | null>> | null };
}

const composeLabel = 'com.docker.compose';

export function listContainers(timeoutMs?: number): readonly Container[] {
  const listed = runDocker(['ps', '--all', '--quiet', '--filter', `label=${composeLabel}.project`], timeoutMs);
  const ids = listed.ok ? listed.output.split('\n').filter((id) => id !== '') : [];
  if (ids.length === 0) return [];
  const { ok, output } = runDocker(['inspect', '--type', 'container', ...ids], timeoutMs);
  return ok ? parseContainers(output) : [];
}

/** Parses the output of `docker inspect`. */
export const parseContainers = (inspected: string): readonly Container[] =>
  (JSON.parse(inspected) as readonly Inspected[]).map(({ Id, Config, HostConfig, NetworkSettings }) => ({
    id: Id,
    project: Config.Labels[`${composeLabel}.project`] ?? '',
    folder: Config.Labels[`${composeLabel}.project.working_dir`] ?? '',
    service: Config.Labels[`${composeLabel}.service`] ?? '',
    image: Config.Image,
    env: Object.fromEntries(
      (Config.Env ?? []).map((entry) => [entry.slice(0, entry.indexOf('=')), entry.slice(entry.indexOf('=') + 1)]),
    ),
    // A stopped container has no published port, so fall back to the configured one.
    port: firstHostPort(NetworkSettings.Ports) ?? firstHostPort(HostConfig.PortBindings),
  }));

const firstHostPort = (ports: Readonly<Record<string, readonly Binding[] | null>> | null): number | undefined =>
  Object.values(ports ?? {})
    .flatMap((bindings) => bindings ?? [])
    .map(({ HostPort }) => Number(HostPort))
    .find((port) => port > 0);

const dockerCommands: Readonly<Record<ProcessCommandName, string>> = {
  kill: 'kill',
  wipe: 'kill',
  stop: 'stop',
  restart: 'restart',
  pause: 'pause',
  resume: 'unpause',
};

/** A node's state is in a volume, which remains after its container stops. A temporary container empties the volume. */
function emptyVolume({ id, image }: Container): Promise<DockerResult> {
  const removal = ['find', '/var/lib/lockstep', '-mindepth', '1', '-delete'];
  return runDockerAsync(['run', '--rm', '--network', 'none', '--volumes-from', id, image, ...removal]);
}

/** The console pauses a node by telling it to wait for a helper process. Killing that process resumes the node. */
const endConsolePause = ({ id }: Container): Promise<DockerResult> =>
  runDockerAsync(['exec', id, 'sh', '-c', 'kill $(cat /tmp/paused)']);

async function runCommand(container: Container, command: ProcessCommandName): Promise<DockerResult> {
  const result = await runDockerAsync([dockerCommands[command], container.id]);
  if (command === 'wipe' && (result.ok || /is not running/i.test(result.output))) return emptyVolume(container);
  if (command === 'resume' && !result.ok) {
    const resumed = await endConsolePause(container);
    // The error of the second way only says that a file is missing.
    if (resumed.ok) return resumed;
  }
  return result;
}

/** `containers` are those of one project. */
export async function controlService(
  containers: readonly Container[],
  service: string,
  command: ProcessCommandName,
): Promise<Result> {
  const container = containers.find((each) => each.service === service);
  if (container === undefined) return { ok: false, error: `there is no container for ${service}` };
  const { ok, output } = await runCommand(container, command);
  if (ok) return { ok };
  const lastLine = output.trim().split('\n').at(-1)?.replaceAll(container.id, container.service);
  return { ok, error: lastLine || `docker ${dockerCommands[command]} failed for ${container.service}` };
}

/** Returns the operator token from the console's environment, or else from its log at its last start. */
export function readOperatorToken({ id, env }: Container): string | undefined {
  if (env.OPERATOR_TOKEN) return env.OPERATOR_TOKEN;
  const { output } = runDocker(['logs', id]);
  return [...output.matchAll(/#token=([\w-]{16,128})/g)].at(-1)?.[1];
}
