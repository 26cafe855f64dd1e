/**
 * Chooses the ports of a local cluster: the console's port, and a base port. Each node listens on the base port plus
 * its id.
 *
 * All ports are tested before any process starts, so that a cluster never starts only in part. The error for an
 * unavailable port gives the reason. It also suggests a port that was tested and works.
 */

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { cannotStart, reasonOf, usageFailure } from '../common/cli/failure.ts';
import { consoleId } from '../common/cluster.ts';

export const loopback = '127.0.0.1';
export const defaultPortBase = 4_100;
export const defaultConsolePort = 8_080;
const maxPort = 65_535;

/** The ports that docker-compose.yml publishes, by the variable that changes each. */
const composePorts = {
  CONSOLE_PORT: { name: 'the console', port: defaultConsolePort },
  GRAFANA_PORT: { name: 'Grafana', port: 3_000 },
  PROMETHEUS_PORT: { name: 'Prometheus', port: 9_090 },
} as const;

export interface Ports {
  /**
   * A node listens on this port plus its id, on TCP and on UDP (for NTP). The console serves its metrics on this port
   * plus its own id.
   */
  readonly base: number;
  readonly console: number;
}

type ComposeVariable = keyof typeof composePorts;
type Variable = ComposeVariable | 'LOCKSTEP_PORT_BASE';

/** Returns the port in the variable (0 means any free port), or `undefined` if it is unset or empty. */
export function readPortVariable(env: NodeJS.ProcessEnv, variable: Variable): number | undefined {
  const text = env[variable]?.trim();
  if (!text) return undefined;
  if (!/^\d{1,5}$/.test(text) || Number(text) > maxPort)
    throw usageFailure(`${variable}=${text.slice(0, 80)} is invalid: expected a port from 0 to ${maxPort}`);
  return Number(text);
}

export const readComposePort = (env: NodeJS.ProcessEnv, variable: ComposeVariable): number =>
  readPortVariable(env, variable) ?? composePorts[variable].port;

interface PortOwner {
  readonly id: number;
  readonly name: string;
}

/**
 * Chooses the ports for these nodes; 0 picks free ports. If a port is unavailable, the error message begins with
 * `hints`.
 */
export async function choosePorts(
  nodes: readonly PortOwner[],
  wanted: Ports,
  hints: readonly string[] = [],
): Promise<Ports> {
  const problems = await findPortProblems(nodes, wanted);
  if (problems.length > 0) throw cannotStart([...hints, ...problems].join('\n'));
  const base = wanted.base === 0 ? await findFreeBase(nodes) : wanted.base;
  return { base, console: wanted.console === 0 ? await findFreePort() : wanted.console };
}

/** Returns the reasons why these ports are unavailable. Each reason suggests a setting that works. */
export async function findPortProblems(
  nodes: readonly PortOwner[],
  { base, console }: Ports,
): Promise<readonly string[]> {
  const owners = portOwners(nodes);
  const last = owners.reduce((a, b) => (a.id > b.id ? a : b));
  if (base + last.id > maxPort)
    return [
      `LOCKSTEP_PORT_BASE=${base} is too high, since ${last.name} would listen on ${base + last.id}: set it to at most ${maxPort - last.id}`,
    ];
  const probes =
    base === 0
      ? []
      : await Promise.all(
          owners.map(async ({ id, name }) => ({ name, port: base + id, reason: await probeNodePort(base + id) })),
        );
  const [node] = probes.filter(({ reason }) => reason !== undefined);
  const owner = base === 0 ? undefined : owners.find(({ id }) => base + id === console);
  async function probeConsolePort(): Promise<string | undefined> {
    if (console === 0) return undefined;
    if (owner !== undefined) return `is needed for ${owner.name} (LOCKSTEP_PORT_BASE plus ${owner.id})`;
    return probeTcpPort(console);
  }
  const reason = await probeConsolePort();
  return [
    ...(node === undefined
      ? []
      : [
          `port ${node.port} (${node.name}) ${node.reason}: run npx lockstep up --port-base ${await findFreeBase(nodes, base)}`,
        ]),
    ...(reason === undefined
      ? []
      : [
          `port ${console} (the console) ${reason}: run npx lockstep up --console-port ${await findFreePortAfter(console, base, owners)}`,
        ]),
  ];
}

/**
 * Returns the reasons why Compose cannot publish its ports, each with a setting that works. `published` has the ports of
 * the cluster's own containers.
 */
export async function findComposePortProblems(
  env: NodeJS.ProcessEnv,
  published: readonly number[],
): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const [variable, { name }] of Object.entries(composePorts)) {
    const port = readComposePort(env, variable as ComposeVariable);
    const reason = port === 0 || published.includes(port) ? undefined : await probeTcpPort(port);
    if (reason === undefined) continue;
    const setting = `${variable}=${await findFreePortAfter(port, 0, [])}`;
    problems.push(`port ${port} (${name}) ${reason}: for docker compose up, write ${setting} into the file .env`);
  }
  return problems;
}

const portOwners = (nodes: readonly PortOwner[]): readonly PortOwner[] => [
  ...nodes,
  { id: consoleId, name: "the console's metrics" },
];

/** A node needs its port number on TCP, and on UDP for NTP clients. */
const probeNodePort = async (port: number): Promise<string | undefined> =>
  (await probeTcpPort(port)) ?? (await probeUdpPort(port));

/** Opens a TCP port and closes it again. Resolves to its number. */
async function tryPort(port: number): Promise<number> {
  const server = createServer().listen({ port, host: loopback, exclusive: true });
  await once(server, 'listening');
  const address = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return address.port;
}

export const findFreePort = (): Promise<number> => tryPort(0);

/**
 * Returns the first free port after `port` that no node needs. If `port` is below 1024, the search starts at the
 * default console port, because most users may not open such low ports.
 */
async function findFreePortAfter(port: number, base: number, owners: readonly PortOwner[]): Promise<number> {
  for (let next = port < 1_024 ? defaultConsolePort : port + 1; next <= maxPort; next += 1)
    if (!owners.some(({ id }) => base + id === next) && (await probeTcpPort(next)) === undefined) return next;
  return 0;
}

/**
 * Returns a base port at which every node can listen: close to `near` if it is given, or else random. All ports are
 * below the ephemeral range, so the operating system does not give one to another program before the node opens it.
 */
async function findFreeBase(nodes: readonly PortOwner[], near?: number): Promise<number> {
  const ids = portOwners(nodes).map(({ id }) => id);
  const span = Math.max(...ids) + 1;
  const first = near === undefined || near < 1_024 ? defaultPortBase : near;
  for (let attempt = 1; attempt <= 200; attempt += 1) {
    const base = near === undefined ? 10_000 + 128 * Math.floor(Math.random() * 160) : first + 200 * attempt;
    if (base + span > 32_000) break;
    const errors = await Promise.all(ids.map((id) => probeNodePort(base + id)));
    if (errors.every((reason) => reason === undefined)) return base;
  }
  if (near === undefined) throw cannotStart('there are not enough free ports: choose them with up --port-base');
  return 0;
}

/** Returns why the port cannot be opened, or `undefined` if it can. */
const probeTcpPort = (port: number): Promise<string | undefined> =>
  tryPort(port).then(() => undefined, describeListenError);

function probeUdpPort(port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', (error) => {
      socket.close();
      resolve(describeListenError(error));
    });
    socket.bind({ port, address: loopback, exclusive: true }, () => socket.close(() => resolve(undefined)));
  });
}

function describeListenError(error: NodeJS.ErrnoException): string {
  if (error.code === 'EADDRINUSE') return 'is in use';
  if (error.code !== 'EACCES') return `cannot be opened (${reasonOf(error)})`;
  // Windows has no privileged ports, but Hyper-V reserves whole blocks.
  return process.platform === 'win32'
    ? 'is reserved by Windows or by another program'
    : 'cannot be opened by this user (permission denied)';
}
