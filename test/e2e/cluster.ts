/**
 * A cluster of containers for one run of the suite: its own project name, its own ports and its own image tag, so that
 * it disturbs no cluster that somebody is looking at. And a watch on it, which asks the console for its state several
 * times a second from the first to the last moment and judges every claim in every answer.
 */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { variables } from '../../services/common/config/variables.ts';
import type { NodeView, StateView } from '../../services/console/protocol/live-frames.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const run = promisify(execFile);

export interface Cluster {
  readonly console: string;
  readonly prometheus: string;
  readonly grafana: string;
  /** Of Compose: its networks begin with it. */
  readonly project: string;
  /** What the nodes run, of which this cluster has one of its own. */
  readonly image: string;
  /** `docker compose ...` on this project; what it prints. */
  compose(...args: readonly string[]): Promise<string>;
  /** The same with other settings. */
  composeWith(more: Readonly<Record<string, string>>, ...args: readonly string[]): Promise<string>;
  docker(...args: readonly string[]): Promise<string>;
}

/** `settings` are variables of the Compose file. Logs are JSON unless they set LOG_FORMAT; an empty value selects the file's default. */
async function cluster(settings: Readonly<Record<string, string>> = {}): Promise<Cluster> {
  const [CONSOLE_PORT, PROMETHEUS_PORT, GRAFANA_PORT] = await freePorts(3);
  const version = `e2e-${process.pid}`;
  const name = `lockstep-${version}`;
  const env = {
    ...surroundings(),
    LOG_FORMAT: 'json',
    ...settings,
    LOCKSTEP_VERSION: version,
    CONSOLE_PORT: String(CONSOLE_PORT),
    PROMETHEUS_PORT: String(PROMETHEUS_PORT),
    GRAFANA_PORT: String(GRAFANA_PORT),
  };
  const asked = (more: Readonly<Record<string, string>>) => async (args: readonly string[]) =>
    (await run('docker', args, { cwd: root, env: { ...env, ...more }, maxBuffer: 32 << 20 })).stdout;
  const docker = (...args: readonly string[]) => asked({})(args);
  return {
    console: `http://127.0.0.1:${CONSOLE_PORT}`,
    prometheus: `http://127.0.0.1:${PROMETHEUS_PORT}`,
    grafana: `http://127.0.0.1:${GRAFANA_PORT}`,
    project: name,
    image: `lockstep/node:${version}`,
    compose: (...args) => docker('compose', '--progress', 'quiet', '-p', name, ...args),
    composeWith: (more, ...args) => asked(more)(['compose', '--progress', 'quiet', '-p', name, ...args]),
    docker,
  };
}

/**
 * What a shell happens to set must not reach the cluster under test: the Compose file takes its settings from there, and
 * vitest itself sets a MODE.
 */
function surroundings(): NodeJS.ProcessEnv {
  const settings = new Set([...Object.keys(variables), 'LOCKSTEP_BIND', 'OPERATOR_TOKEN', 'VIEWER_TOKEN', 'ALLOWED_HOSTS']);
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !settings.has(name)));
}

async function freePorts(count: number): Promise<number[]> {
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

/** Asks until the answer satisfies, or says at the deadline what was seen last. */
export async function eventually<T>(
  what: string,
  withinMs: number,
  ask: () => T | Promise<T>,
  satisfies: (answer: T) => boolean,
  everyMs = 100,
): Promise<T> {
  const deadline = performance.now() + withinMs;
  let last: unknown = 'nothing';
  for (;;) {
    try {
      const answer = await ask();
      if (satisfies(answer)) return answer;
      last = answer;
    } catch (error) {
      last = error instanceof Error ? error.message : error;
    }
    if (performance.now() > deadline) throw new Error(`not within ${withinMs} ms: ${what}; last seen: ${JSON.stringify(last)}`);
    await pause(everyMs);
  }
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
      // Until the console listens, and while it is busy, there is simply no answer to judge.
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
  /** When the engine was told to start it, by `performance.now()`. */
  readonly began: number;
  /** Takes it down, with all that it has written. */
  end(): Promise<void>;
}

export const report = (line: string): void => console.info(`e2e: ${line}`);
export const since = (start: number): string => `${((performance.now() - start) / 1_000).toFixed(1)} s`;

/**
 * Waits until every container of the cluster is healthy, and the job that writes the key has succeeded. `up --wait` would give up as soon
 * as a container is marked unhealthy, which a slow start is enough for.
 */
export async function waitUntilHealthy(here: Cluster): Promise<void> {
  const list = async () => (await here.compose('ps', '--all', '--format', '{{.Service}} {{.State}} {{.ExitCode}} {{.Health}}')).trim().split('\n');
  const isReady = (line: string): boolean => /^(?:key exited 0|\S+ running 0 healthy)/.test(line);
  await eventually('all containers are healthy', 240_000, list, (lines) => lines.every(isReady), 1_000);
}

/** Builds the image and starts these services, or all, until they are healthy. Where that fails nothing of it stays, and its last words are told. */
export async function start(settings: Readonly<Record<string, string>> = {}, ...services: readonly string[]): Promise<Running> {
  const hasPrometheus = services.length === 0 || services.includes('prometheus');
  const here = await cluster(hasPrometheus ? settings : { WAIT_FOR_PROMETHEUS: 'off', ...settings });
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
    const words = await here.compose('logs', '--no-color', '--tail', '5');
    await end();
    throw new Error(`the cluster does not start; its last words:\n${words}`, { cause: error });
  }
  report(`up, all healthy after ${since(began)}`);
  return { here, observed, began, end };
}

interface Connected {
  readonly NetworkSettings: { readonly Networks: Readonly<Record<string, { readonly IPAddress: string }>> };
}

/**
 * Takes these off their network, and puts them back once `meanwhile` is over, the one with the highest address first: it is given the lowest
 * that is free, so that two of them change places.
 */
export async function apart(here: Cluster, names: readonly string[], meanwhile: () => Promise<unknown>): Promise<void> {
  const network = `${here.project}_cluster`;
  const cutOff = await Promise.all(names.map(async (name) => ({ name, container: (await here.compose('ps', '--all', '--quiet', name)).trim() })));
  const addresses = async (): Promise<string[]> => {
    const inspected: Connected[] = JSON.parse(await here.docker('inspect', ...cutOff.map(({ container }) => container)));
    return inspected.map(({ NetworkSettings }) => NetworkSettings.Networks[network]?.IPAddress ?? '');
  };
  const before = await addresses();
  const last = (i: number): number => Number(before[i]?.split('.').at(-1));
  for (const { container } of cutOff) await here.docker('network', 'disconnect', network, container);
  await meanwhile();
  for (const [, { name, container }] of [...cutOff.entries()].sort(([a], [b]) => last(b) - last(a)))
    await here.docker('network', 'connect', '--alias', name, network, container);
  if (names.length > 1 && (await addresses()).join() === before.join()) throw new Error(`${names.join(' and ')} have kept their addresses`);
}

/** A node's claim, where it makes one and the oracle can judge it. */
export function claim({ name, clock }: NodeView): { name: string; gapUs: number; boundUs: number } | undefined {
  const { offsetUs, trueOffsetUs, boundUs } = clock;
  if (offsetUs === null || trueOffsetUs === null || boundUs === null) return undefined;
  return { name, gapUs: Math.abs(offsetUs - trueOffsetUs), boundUs };
}

export const isTrue = (node: NodeView): boolean => {
  const made = claim(node);
  return made !== undefined && made.gapUs <= made.boundUs;
};

export const named = (state: StateView, name: string): NodeView => {
  const node = state.nodes.find((each) => each.name === name);
  if (node === undefined) throw new Error(`the console knows no ${name}`);
  return node;
};

/** Those that have a clock to keep: the ledger is no client of anybody's. */
export const timed = ({ nodes }: StateView): readonly NodeView[] => nodes.filter(({ role }) => role !== 'ledger');

/** All of them up and synchronized, and no two members further apart than twice what the least certain of them claims. */
export function inStep(state: StateView, except: readonly string[] = []): boolean {
  const { spreadUs } = state;
  const rest = timed(state).filter(({ name }) => !except.includes(name));
  const bounds = rest.map((node) =>
    node.up && node.clock.status === 'synchronized' && isTrue(node) ? (node.clock.boundUs ?? Number.NaN) : Number.NaN,
  );
  return spreadUs !== null && spreadUs <= 2 * Math.max(...bounds);
}
