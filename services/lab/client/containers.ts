/**
 * Lists and controls the containers of the Compose projects on this machine. Docker reports each container's folder,
 * project, service and published port.
 */
import type { ProcessCommandName } from '../../../shared/monitor/commands/process-commands.ts';
import type { Result } from '../../../shared/monitor/commands/results.ts';
import { runDocker, runDockerAsync } from './docker.ts';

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

export const composeLabel = 'com.docker.compose';

export function listContainers(timeoutMs?: number): readonly Container[] {
  const listed = runDocker(['ps', '--all', '--quiet', '--filter', `label=${composeLabel}.project`], {}, timeoutMs);
  const ids = listed.ok ? listed.output.split('\n').filter((id) => id !== '') : [];
  if (ids.length === 0) return [];
  const { ok, output } = runDocker(['inspect', '--type', 'container', ...ids], {}, timeoutMs);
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

export async function controlContainer(
  { id, service, image }: Container,
  command: ProcessCommandName,
): Promise<Result> {
  const firstResult = await runDockerAsync([dockerCommands[command], id]);
  // A node's state is in a volume, which remains after its container stops. A temporary container without a network
  // empties the volume.
  const wipeArgs = [
    'run',
    '--rm',
    '--network',
    'none',
    '--volumes-from',
    id,
    image,
    'find',
    '/var/lib/lockstep',
    '-mindepth',
    '1',
    '-delete',
  ];
  // The console pauses a node by telling it to wait for a helper process. Killing that process resumes the node.
  const resumeArgs = ['exec', id, 'sh', '-c', 'kill $(cat /tmp/paused)'];
  const isDown = firstResult.ok || /is not running/i.test(firstResult.output);
  const followUpArgs = command === 'wipe' ? isDown && wipeArgs : command === 'resume' && !firstResult.ok && resumeArgs;
  const lastResult = followUpArgs === false ? firstResult : await runDockerAsync(followUpArgs);
  // If both ways to resume fail, report the error of `docker unpause`. The error of the second way only says that a
  // file is missing.
  const { ok, output } = command === 'resume' && !lastResult.ok ? firstResult : lastResult;
  return ok
    ? { ok }
    : {
        ok,
        error:
          output.trim().split('\n').at(-1)?.replaceAll(id, service) ||
          `docker ${dockerCommands[command]} failed for ${service}`,
      };
}

/** Returns the operator token from the console's environment, or else from its log at its last start. */
export function readOperatorToken({ id, env }: Container): string | undefined {
  if (env.OPERATOR_TOKEN) return env.OPERATOR_TOKEN;
  const { output } = runDocker(['logs', id]);
  return [...output.matchAll(/#token=([\w-]{16,128})/g)].at(-1)?.[1];
}
