/**
 * A small test cluster on loopback, with a key, free ports and state folders. Its nodes run in this process or in child
 * processes. `close` removes everything.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import pino from 'pino';
import { readConfig } from '../../../../services/common/config/node-config.ts';
import { privateFolder } from '../../../../services/launcher/run-file.ts';
import { type RunningNode, startNode } from '../../../../services/node/node.ts';
import { until } from '../../until.ts';

export const key = Buffer.alloc(32, 42);

/** Every child process logs to a full disk. That must not make it exit, or hang when it shuts down. */
const fullDisk = process.platform === 'linux' ? openSync('/dev/full', 'w') : 'ignore';

export type Env = Readonly<Record<string, string>>;

export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stderr: string;
}

/** A node in a process of its own. */
export interface Child {
  readonly process: ChildProcess;
  readonly ready: Promise<void>;
  readonly ended: Promise<Exit>;
}

/** Each of `nodes` is an id. A role other than member follows after a colon, as in `101:device`. */
export async function createLocalCluster(...nodes: readonly string[]): Promise<LocalCluster> {
  const ports = await freePorts(nodes.length);
  return new LocalCluster(
    nodes.map((node, i) => ({
      id: Number.parseInt(node, 10),
      role: node.split(':')[1] ?? 'member',
      port: ports[i] as number,
    })),
  );
}

export class LocalCluster {
  readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-world-'));
  readonly cluster: string;
  readonly #ports: ReadonlyMap<number, number>;
  readonly #running = new Set<RunningNode>();
  readonly #children = new Set<ChildProcess>();

  constructor(nodes: readonly { readonly id: number; readonly role: string; readonly port: number }[]) {
    this.#ports = new Map(nodes.map(({ id, port }) => [id, port]));
    this.cluster = nodes.map(({ id, role, port }) => `${id}=n${id}:${role}@127.0.0.1:${port}`).join(',');
    writeFileSync(join(this.folder, 'key'), key);
  }

  port(id: number): number {
    return this.#ports.get(id) as number;
  }

  url(id: number, path: string): string {
    return `http://127.0.0.1:${this.port(id)}${path}`;
  }

  env(id: number, env: Env = {}): Env {
    const state = join(this.folder, `state-${id}`);
    mkdirSync(state, { recursive: true });
    return {
      CLUSTER: this.cluster,
      NODE_ID: String(id),
      LISTEN_HOST: '127.0.0.1',
      KEY_FILE: join(this.folder, 'key'),
      STATE_DIR: state,
      SEED: '1',
      CLOCK_PERIOD_MS: '500',
      LINK_DELAY: 'uniform:1ms:3ms',
      ...env,
    };
  }

  /** Runs a node in this process. `portOf` makes it listen on the port of another node. */
  async start(id: number, env: Env = {}, portOf = id): Promise<RunningNode> {
    const read = readConfig(this.env(id, env));
    if (!read.ok) throw new Error(read.errors.join('\n'));
    const node = startNode(read.config, 'test', pino({ level: 'silent' }));
    this.#running.add(node);
    await new Promise<void>((resolve, reject) => {
      node.server.once('error', reject);
      node.server.listen(this.port(portOf), '127.0.0.1', resolve);
    });
    return node;
  }

  /** Runs a node in a child process, which inherits only PATH. */
  fork(env: Env): Child {
    const script = fileURLToPath(new URL('../../../../services/node/main.ts', import.meta.url));
    const compiled = { NODE_COMPILE_CACHE: join(privateFolder(), 'compiled') };
    const child = fork(script, [], {
      env: { PATH: process.env.PATH, ...compiled, ...env },
      execArgv: [],
      stdio: ['ignore', fullDisk, 'pipe', 'ipc'],
    });
    this.#children.add(child);
    let stderr = '';
    child.stderr?.on('data', (data) => {
      stderr += data;
    });
    // The exit and the end of stderr come in either order. The child emits no `close` after a disconnect.
    const stderrClosed = new Promise((resolve) => child.stderr?.once('close', resolve));
    const ended = new Promise<Exit>((resolve) => {
      child.once('exit', (code, signal) => void stderrClosed.then(() => resolve({ code, signal, stderr })));
    });
    const ready = new Promise<void>((resolve, reject) => {
      child.on('message', ({ type }) => type === 'ready' && resolve());
      void ended.then(({ code }) => reject(new Error(`exited with code ${code} before it was ready: ${stderr}`)));
    });
    ready.catch(() => undefined);
    return { process: child, ready, ended };
  }

  async stop(node: RunningNode): Promise<void> {
    this.#running.delete(node);
    await node.stop();
  }

  async close(): Promise<void> {
    for (const child of this.#children) child.kill('SIGKILL');
    await Promise.all([...this.#running].map((node) => node.stop()));
    rmSync(this.folder, { recursive: true, force: true });
  }

  async state(id: number): Promise<State> {
    return (await (await fetch(this.url(id, '/state'))).json()) as State;
  }

  /** The value of one series, as Prometheus would read it. */
  async metric(id: number, series: string): Promise<number> {
    const text = await (await fetch(this.url(id, '/metrics'))).text();
    const line = text.split('\n').find((l) => l.startsWith(`${series} `));
    return Number(line?.slice(series.length + 1));
  }
}

export interface State {
  readonly id: number;
  readonly leader: string | null;
  readonly term: string | null;
  readonly incarnation: number;
  readonly status: string;
  readonly clock: {
    readonly errorUs: number;
    readonly offsetFromLeaderUs: number | null;
    readonly trueOffsetFromLeaderUs: number | null;
    readonly boundUs: number | null;
  };
  readonly peers: readonly { readonly id: number; readonly up: boolean }[];
  readonly messages: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

export const waitUntilSynchronised = (cluster: LocalCluster, id: number): Promise<State> =>
  until(`node ${id} is synchronized`, async () => {
    const state = await cluster.state(id);
    return state.status === 'synchronized' && state.clock.trueOffsetFromLeaderUs !== null && state;
  });

async function freePorts(count: number): Promise<readonly number[]> {
  const servers = await Promise.all(
    Array.from({ length: count }, async () => {
      const server = createServer();
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
      return server;
    }),
  );
  const ports = servers.map((server) => (server.address() as { port: number }).port);
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}
