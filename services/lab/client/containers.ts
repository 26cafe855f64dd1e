/**
 * The containers of Compose projects on this machine, as Docker itself tells of them: which folder started them, which project
 * and service they are, and where they are published.
 */
import type { OutsideVerb, Result } from '../../console/control/outside.ts';
import { docker, dockerMeanwhile } from './docker.ts';

export interface Container {
  readonly id: string;
  readonly project: string;
  /** The folder in which `docker compose up` was typed, or that of the first Compose file. */
  readonly folder: string;
  readonly service: string;
  readonly image: string;
  readonly env: Readonly<Record<string, string>>;
  /** The port of this machine on which the container is reached. */
  readonly port: number | undefined;
}

interface Binding {
  readonly HostPort: string;
}

/** What is read of the answer to `docker inspect`. */
interface Inspected {
  readonly Id: string;
  readonly Config: { readonly Image: string; readonly Labels: Readonly<Record<string, string>>; readonly Env: readonly string[] | null };
  readonly HostConfig: { readonly PortBindings: Readonly<Record<string, readonly Binding[] | null>> | null };
  readonly NetworkSettings: { readonly Ports: Readonly<Record<string, readonly Binding[] | null>> | null };
}

const label = 'com.docker.compose';

export function containers(): readonly Container[] {
  const listed = docker(['ps', '--all', '--quiet', '--filter', `label=${label}.project`]);
  const ids = listed.ok ? listed.output.split('\n').filter((id) => id !== '') : [];
  if (ids.length === 0) return [];
  const { ok, output } = docker(['inspect', '--type', 'container', ...ids]);
  return ok ? containersIn(output) : [];
}

/** Reads the answer of `docker inspect`. */
export const containersIn = (inspected: string): readonly Container[] =>
  (JSON.parse(inspected) as readonly Inspected[]).map(({ Id, Config, HostConfig, NetworkSettings }) => ({
    id: Id,
    project: Config.Labels[`${label}.project`] ?? '',
    folder: Config.Labels[`${label}.project.working_dir`] ?? '',
    service: Config.Labels[`${label}.service`] ?? '',
    image: Config.Image,
    env: Object.fromEntries((Config.Env ?? []).map((entry) => [entry.slice(0, entry.indexOf('=')), entry.slice(entry.indexOf('=') + 1)])),
    // One that does not run has no port, but is meant to have one.
    port: portIn(NetworkSettings.Ports) ?? portIn(HostConfig.PortBindings),
  }));

const portIn = (ports: Readonly<Record<string, readonly Binding[] | null>> | null): number | undefined =>
  Object.values(ports ?? {})
    .flatMap((bindings) => bindings ?? [])
    .map(({ HostPort }) => Number(HostPort))
    .find((port) => port > 0);

const inDocker: Readonly<Record<OutsideVerb, string>> = {
  kill: 'kill',
  wipe: 'kill',
  stop: 'stop',
  restart: 'restart',
  pause: 'pause',
  resume: 'unpause',
};

export async function actOn({ id, service, image }: Container, verb: OutsideVerb): Promise<Result> {
  const acted = await dockerMeanwhile([inDocker[verb], id]);
  // What a node keeps lies in a volume, which outlives its container: another one, without a network, empties it.
  const emptied = ['run', '--rm', '--network', 'none', '--volumes-from', id, image, 'find', '/var/lib/lockstep', '-mindepth', '1', '-delete'];
  // One that was paused by its control room stands still by itself, until this ends (`node/own-process.ts`).
  const resumed = ['exec', id, 'sh', '-c', 'kill $(cat /tmp/paused)'];
  const isDown = acted.ok || /is not running/i.test(acted.output);
  const more = verb === 'wipe' ? isDown && emptied : verb === 'resume' && !acted.ok && resumed;
  const last = more === false ? acted : await dockerMeanwhile(more);
  // Where neither way lets it go on, the engine knows why; the shell only finds no file.
  const { ok, output } = verb === 'resume' && !last.ok ? acted : last;
  return ok ? { ok } : { ok, error: output.trim().split('\n').at(-1)?.replaceAll(id, service) || `docker ${inDocker[verb]} failed for ${service}` };
}

/** The operator token: what the console was given, or else what it printed at its last start. */
export function tokenOf({ id, env }: Container): string | undefined {
  if (env.OPERATOR_TOKEN) return env.OPERATOR_TOKEN;
  const { output } = docker(['logs', id]);
  return [...output.matchAll(/#token=([\w-]{16,128})/g)].at(-1)?.[1];
}
