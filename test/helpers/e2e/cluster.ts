/**
 * A cluster of containers for one test run. It has its own project name, ports and image tag, so that it disturbs no
 * other cluster. A watcher polls the console's state several times a second for the whole run, so that tests can check
 * every error bound.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { variables } from '../../../services/common/config/variables.ts';
import type { NodeView, StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { until } from '../until.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const run = promisify(execFile);

export interface Cluster {
  readonly console: string;
  readonly prometheus: string;
  readonly grafana: string;
  /** The Compose project, which is the prefix of its network names. */
  readonly project: string;
  /** The image of the nodes, with a tag that only this cluster uses. */
  readonly image: string;
  /** Runs `docker compose` on this project, and returns its output. */
  compose(...args: readonly string[]): Promise<string>;
  /** Like `compose`, with additional variables. */
  composeWith(more: Readonly<Record<string, string>>, ...args: readonly string[]): Promise<string>;
  /** Starts `docker compose` on this project, and does not wait for its end. */
  spawnCompose(...args: readonly string[]): ChildProcess;
  docker(...args: readonly string[]): Promise<string>;
}

/**
 * `settings` are variables of the Compose file. Logs are JSON unless they set LOG_FORMAT; an empty value selects the
 * file's default.
 */
export async function cluster(settings: Readonly<Record<string, string>> = {}): Promise<Cluster> {
  const [CONSOLE_PORT, PROMETHEUS_PORT, GRAFANA_PORT] = await freePorts(3);
  const version = `e2e-${process.pid}`;
  const name = `lockstep-${version}`;
  const env = {
    ...cleanEnvironment(),
    LOG_FORMAT: 'json',
    ...settings,
    LOCKSTEP_VERSION: version,
    CONSOLE_PORT: String(CONSOLE_PORT),
    PROMETHEUS_PORT: String(PROMETHEUS_PORT),
    GRAFANA_PORT: String(GRAFANA_PORT),
  };
  const runDocker = (more: Readonly<Record<string, string>>) => async (args: readonly string[]) =>
    (await run('docker', args, { cwd: root, env: { ...env, ...more }, maxBuffer: 32 << 20 })).stdout;
  const docker = (...args: readonly string[]) => runDocker({})(args);
  return {
    console: `http://127.0.0.1:${CONSOLE_PORT}`,
    prometheus: `http://127.0.0.1:${PROMETHEUS_PORT}`,
    grafana: `http://127.0.0.1:${GRAFANA_PORT}`,
    project: name,
    image: `lockstep/${settings.PROGRAM_COMMAND === undefined ? 'node' : 'python'}:${version}`,
    compose: (...args) => docker('compose', '--progress', 'quiet', '-p', name, ...args),
    composeWith: (more, ...args) => runDocker(more)(['compose', '--progress', 'quiet', '-p', name, ...args]),
    spawnCompose: (...args) =>
      spawn('docker', ['compose', '-p', name, ...args], { cwd: root, env, stdio: ['ignore', 'pipe', 'ignore'] }),
    docker,
  };
}

/**
 * The environment without the variables that the Compose file reads. The shell may set them, and Vitest sets its own
 * MODE.
 */
export function cleanEnvironment(): NodeJS.ProcessEnv {
  const settings = new Set([
    ...Object.keys(variables),
    'LOCKSTEP_BIND',
    'OPERATOR_TOKEN',
    'VIEWER_TOKEN',
    'ALLOWED_HOSTS',
  ]);
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !settings.has(name)));
}

export async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as { port: number }).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

export async function json<T>(url: string): Promise<T> {
  const response = await fetch(url, { signal: AbortSignal.timeout(30_000) });
  if (!response.ok) throw new Error(`${url} answered ${response.status}`);
  return (await response.json()) as T;
}

/** Gives the console a command, as a button of the web UI does. Throws if it fails. */
export async function pressButton(here: Cluster, verb: string, ...args: readonly string[]): Promise<void> {
  const [, token] = /#token=([0-9a-f]{32})/.exec(await here.compose('logs', '--no-log-prefix', 'console')) ?? [];
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const body = JSON.stringify({ id: randomUUID(), verb, args });
  const response = await fetch(`${here.console}/api/commands`, { method: 'POST', headers, body });
  const { ok, error } = (await response.json()) as { readonly ok: boolean; readonly error?: string };
  if (!ok) throw new Error(`${verb} failed: ${error}`);
}

/** The lines at level error or above: in Lockstep's JSON, or in the logfmt of Prometheus and Grafana. */
export const errorsIn = (log: string): string[] =>
  log.split('\n').filter((line) => /\blevel(?:=|":")(?:error|fatal|crit)/i.test(line));

/** Grafana writes its log to a file, and not to the terminal. */
const readGrafanaLog = (here: Cluster): Promise<string> =>
  here.compose('exec', '-T', 'grafana', 'find', '/var/log/grafana', '-type', 'f', '-exec', 'cat', '{}', '+');

/** The errors of all services. */
export const loggedErrors = async (here: Cluster): Promise<string[]> =>
  [await here.compose('logs', '--no-color'), await readGrafanaLog(here)].flatMap(errorsIn);

/** Like `untilAnswer`, but it also tries again after an error, because a container may still be starting. */
export async function eventually<T>(
  what: string,
  withinMs: number,
  ask: () => T | Promise<T>,
  satisfies: (answer: T) => boolean,
  everyMs = 100,
): Promise<T> {
  let last: unknown;
  const met = async (): Promise<boolean> => {
    try {
      last = await ask();
      return Boolean(satisfies(last as T));
    } catch (error) {
      last = error instanceof Error ? error.message : error;
      return false;
    }
  };
  await until(() => `${what}; last seen: ${JSON.stringify(last)}`, met, withinMs, everyMs);
  return last as T;
}

export interface Watch {
  /** The newest state. */
  latest(): StateView;
  /** Every answer so far, oldest first. */
  readonly answers: readonly StateView[];
  stop(): Promise<void>;
}

function watch(url: string): Watch {
  const answers: StateView[] = [];
  let watching = true;
  const loop = (async () => {
    while (watching) {
      // There is no answer until the console listens, or while it is busy.
      await json<StateView>(`${url}/api/state`).then(
        (state) => answers.push(state),
        () => undefined,
      );
      await pause(150);
    }
  })();
  return {
    answers,
    latest() {
      const last = answers.at(-1);
      if (last === undefined) throw new Error('the console has not answered yet');
      return last;
    },
    async stop() {
      watching = false;
      await loop;
    },
  };
}

export interface Running {
  readonly here: Cluster;
  readonly observed: Watch;
  /** The value of `performance.now()` just before `docker compose up`. */
  readonly began: number;
  /** Removes the containers, volumes and image. */
  end(): Promise<void>;
}

export const report = (line: string): void => console.info(`e2e: ${line}`);
export const since = (start: number): string => `${((performance.now() - start) / 1_000).toFixed(1)} s`;

/**
 * Waits until every container of the cluster is healthy, and the job that writes the key has succeeded. `up --wait`
 * would give up as soon as a container is marked unhealthy, which a slow start is enough for.
 */
async function waitUntilHealthy(here: Cluster): Promise<void> {
  const list = async () =>
    (await here.compose('ps', '--all', '--format', '{{.Service}} {{.State}} {{.ExitCode}} {{.Health}}'))
      .trim()
      .split('\n');
  const isReady = (line: string): boolean => /^(?:key exited 0|\S+ running 0 healthy)/.test(line);
  await eventually('all containers are healthy', 240_000, list, (lines) => lines.every(isReady), 1_000);
}

/**
 * Builds the image, starts the given services (default: all), and waits until they are healthy. On failure, removes the
 * cluster and throws an error with its last log lines.
 */
export async function start(
  settings: Readonly<Record<string, string>> = {},
  ...services: readonly string[]
): Promise<Running> {
  const here = await cluster(settings);
  const built = performance.now();
  await here.compose('build', '--quiet');
  report(`image built in ${since(built)}`);
  const observed = watch(here.console);
  const end = async (): Promise<void> => {
    await observed.stop();
    await here.compose('down', '--volumes', '--timeout', '2');
    await here.docker('image', 'rm', here.image);
  };
  const began = performance.now();
  try {
    await here.compose('up', '--detach', '--no-build', ...services);
    await waitUntilHealthy(here);
  } catch (error) {
    const logs = await here.compose('logs', '--no-color', '--tail', '5');
    await end();
    throw new Error(`the cluster did not start; its last log lines:\n${logs}`, { cause: error });
  }
  report(`up, all healthy after ${since(began)}`);
  return { here, observed, began, end };
}

interface Connected {
  readonly NetworkSettings: { readonly Networks: Readonly<Record<string, { readonly IPAddress: string }>> };
}

/**
 * Disconnects the containers from their network, and reconnects them after `meanwhile`. The one with the highest
 * address goes first and gets the lowest free address, so two containers swap addresses.
 */
export async function whileDisconnected(
  here: Cluster,
  names: readonly string[],
  meanwhile: () => Promise<unknown>,
): Promise<void> {
  const network = `${here.project}_cluster`;
  const cutOff = await Promise.all(
    names.map(async (name) => ({ name, container: (await here.compose('ps', '--all', '--quiet', name)).trim() })),
  );
  const addresses = async (): Promise<string[]> => {
    const inspected: Connected[] = JSON.parse(
      await here.docker('inspect', ...cutOff.map(({ container }) => container)),
    );
    return inspected.map(({ NetworkSettings }) => NetworkSettings.Networks[network]?.IPAddress ?? '');
  };
  const before = await addresses();
  const last = (i: number): number => Number(before[i]?.split('.').at(-1));
  for (const { container } of cutOff) await here.docker('network', 'disconnect', network, container);
  await meanwhile();
  for (const [, { container }] of [...cutOff.entries()].sort(([a], [b]) => last(b) - last(a)))
    await here.docker('network', 'connect', network, container);
  if (names.length > 1 && (await addresses()).join() === before.join())
    throw new Error(`${names.join(' and ')} have kept their addresses`);
}

/** Returns a node's error bound and the actual error of its offset, if both are known. */
export function errorBoundOf({ name, clock }: NodeView): { name: string; gapUs: number; boundUs: number } | undefined {
  const { offsetFromLeaderUs, trueOffsetFromLeaderUs, boundUs } = clock;
  if (offsetFromLeaderUs === null || trueOffsetFromLeaderUs === null || boundUs === null) return undefined;
  return { name, gapUs: Math.abs(offsetFromLeaderUs - trueOffsetFromLeaderUs), boundUs };
}

export const hasCorrectBound = (node: NodeView): boolean => {
  const bound = errorBoundOf(node);
  return bound !== undefined && bound.gapUs <= bound.boundUs;
};

export const named = (state: StateView, name: string): NodeView => {
  const node = state.nodes.find((each) => each.name === name);
  if (node === undefined) throw new Error(`the console knows no ${name}`);
  return node;
};

/** The nodes that synchronise a clock: all except the ledger. */
export const clockNodes = ({ nodes }: StateView): readonly NodeView[] => nodes.filter(({ role }) => role !== 'ledger');

/** True if all nodes are up and synchronised, and the spread is at most twice the largest error bound. */
export function inStep(state: StateView, except: readonly string[] = []): boolean {
  const { spreadUs } = state;
  const rest = clockNodes(state).filter(({ name }) => !except.includes(name));
  const bounds = rest.map((node) =>
    node.up && node.clock.status === 'synchronized' && hasCorrectBound(node)
      ? (node.clock.boundUs ?? Number.NaN)
      : Number.NaN,
  );
  return spreadUs !== null && spreadUs <= 2 * Math.max(...bounds);
}
