/**
 * Which ports a cluster on loopback takes: the base plus each node's id, and the control room's own.
 *
 * They are tried before anything is started, because a cluster of which half could not listen is worse than none. What is said
 * of a port that cannot be had is why, and a value of the variable that was tried and works.
 */
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';
import { consoleId } from '../../common/cluster.ts';
import { cannotStart, misused, reasonOf } from '../failure.ts';

export const loopback = '127.0.0.1';
export const defaultPortBase = 4_100;
export const defaultConsolePort = 8_080;
const highest = 65_535;

export interface Ports {
  /** A node listens on this plus its id, on UDP for NTP clients too, and the console's metrics on this plus the console's. */
  readonly base: number;
  readonly console: number;
}

type Variable = 'CONSOLE_PORT' | 'LOCKSTEP_PORT_BASE';

/** What the variable says, 0 for any free port; `undefined` where it is not set, or empty. */
export function portIn(env: NodeJS.ProcessEnv, variable: Variable): number | undefined {
  const text = env[variable]?.trim();
  if (!text) return undefined;
  if (!/^\d{1,5}$/.test(text) || Number(text) > highest)
    throw misused(`${variable}=${text.slice(0, 80)} is refused: allowed is a port, 0 to ${highest}`);
  return Number(text);
}

interface Named {
  readonly id: number;
  readonly name: string;
}

/** Ports for these nodes; 0 asks for free ones. Where they cannot be had, `why` is said first. */
export async function choosePorts(nodes: readonly Named[], wanted: Ports, why: readonly string[] = []): Promise<Ports> {
  const trouble = await troubleWith(nodes, wanted);
  if (trouble.length > 0) throw cannotStart([...why, ...trouble].join('\n'));
  const base = wanted.base === 0 ? await freeBase(nodes) : wanted.base;
  return { base, console: wanted.console === 0 ? await anyFree() : wanted.console };
}

/** Why these ports cannot be had, each reason with what to set instead. */
export async function troubleWith(nodes: readonly Named[], { base, console }: Ports): Promise<readonly string[]> {
  const takers = takersOf(nodes);
  const last = takers.reduce((a, b) => (a.id > b.id ? a : b));
  if (base + last.id > highest)
    return [`LOCKSTEP_PORT_BASE=${base} is too high, since ${last.name} would listen on ${base + last.id}: set it to at most ${highest - last.id}`];
  const refused =
    base === 0 ? [] : await Promise.all(takers.map(async ({ id, name }) => ({ name, port: base + id, why: await refusalOfNode(base + id) })));
  const [node] = refused.filter(({ why }) => why !== undefined);
  const owner = base === 0 ? undefined : takers.find(({ id }) => base + id === console);
  const why = console === 0 ? undefined : owner === undefined ? await refusal(console) : `is ${owner.name}'s, LOCKSTEP_PORT_BASE plus ${owner.id}`;
  return [
    ...(node === undefined ? [] : [`port ${node.port} (${node.name}) ${node.why}: set LOCKSTEP_PORT_BASE=${await freeBase(nodes, base)}`]),
    ...(why === undefined ? [] : [`port ${console} (the control room) ${why}: set CONSOLE_PORT=${await freeAfter(console, base, takers)}`]),
  ];
}

const takersOf = (nodes: readonly Named[]): readonly Named[] => [...nodes, { id: consoleId, name: "the console's metrics" }];

/** A node's port is one of TCP, and one of UDP of the same number for NTP clients. */
const refusalOfNode = async (port: number): Promise<string | undefined> => (await refusal(port)) ?? (await refusalOnUdp(port));

export const anyFree = (): Promise<number> =>
  new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', reject);
    server.listen({ port: 0, host: loopback }, () => {
      const address = server.address();
      server.close(() => resolve(typeof address === 'object' && address !== null ? address.port : defaultConsolePort));
    });
  });

/** The first that is free behind this one, and no node's; below 1024 most users may open none. */
async function freeAfter(port: number, base: number, takers: readonly Named[]): Promise<number> {
  for (let next = port < 1_024 ? defaultConsolePort : port + 1; next <= highest; next += 1)
    if (!takers.some(({ id }) => base + id === next) && (await refusal(next)) === undefined) return next;
  return 0;
}

/**
 * A base with which every node can listen: one near `near`, or else anywhere. All lie below the range from which systems hand out
 * ports by themselves, so that none is taken between trying it and using it.
 */
async function freeBase(nodes: readonly Named[], near?: number): Promise<number> {
  const ids = takersOf(nodes).map(({ id }) => id);
  const span = Math.max(...ids) + 1;
  const first = near === undefined || near < 1_024 ? defaultPortBase : near;
  for (let attempt = 1; attempt <= 200; attempt += 1) {
    const base = near === undefined ? 10_000 + 128 * Math.floor(Math.random() * 160) : first + 200 * attempt;
    if (base + span > 32_000) break;
    const refusals = await Promise.all(ids.map((id) => refusalOfNode(base + id)));
    if (refusals.every((why) => why === undefined)) return base;
  }
  if (near === undefined) throw cannotStart('there are not enough free ports: set LOCKSTEP_PORT_BASE');
  return 0;
}

/** Why nobody can listen there; `undefined` where it works. */
function refusal(port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error) => resolve(worded(error)));
    server.listen({ port, host: loopback, exclusive: true }, () => server.close(() => resolve(undefined)));
  });
}

function refusalOnUdp(port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', (error) => {
      socket.close();
      resolve(worded(error));
    });
    socket.bind({ port, address: loopback, exclusive: true }, () => socket.close(() => resolve(undefined)));
  });
}

function worded(error: NodeJS.ErrnoException): string {
  if (error.code === 'EADDRINUSE') return 'is in use';
  return error.code === 'EACCES' ? 'is not for this user (permission denied)' : `cannot be had (${reasonOf(error)})`;
}
