/**
 * Runs the npm package `timesync`, a clock synchroniser for web pages, for the clock benchmark. Each client queries a
 * server over its own WebSocket, with the link delays that Lockstep and chronyd also get. Client and server read the
 * same clock, so the true offset is zero, and any offset that a client estimates is its error.
 *
 * Only this benchmark uses the package, so it is not a dependency and is measured only if it is installed.
 */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { WebSocket, WebSocketServer } from 'ws';
import { Alarms } from '../../services/common/alarm.ts';
import { loopback } from '../../services/launcher/ports.ts';
import { stream } from '../../shared/core/random.ts';
import { createPreciseDelay, type LinkDelays } from './relay.ts';

interface Options {
  readonly server: string;
  readonly interval: null;
  readonly now: () => number;
}
interface Client {
  /** In milliseconds. */
  readonly offset: number;
  send: (to: string, data: unknown) => Promise<void>;
  receive(from: string, data: unknown): void;
  sync(): Promise<void>;
}
export interface TimesyncPackage {
  create(options: Options): Client;
}

export const timesyncInstallCommand = 'npm install --no-save timesync@1.0.11 promise@8.3.0';
const name = 'timesync';
/** Resolves to `undefined` if the package is not installed. */
export const loadTimesync = (): Promise<TimesyncPackage | undefined> => import(name).catch(() => undefined);

export interface Timesync {
  /** Returns each client's current error in microseconds. */
  errors(): readonly number[];
  stop(): void;
}

const clientCount = 3;

/**
 * If `delays` is `undefined`, no delay is added. Each client sends one request per second and averages five replies.
 */
export async function startTimesync(
  { create }: TimesyncPackage,
  delays: LinkDelays | undefined,
  seed: number,
): Promise<Timesync> {
  const alarms = new Alarms();
  const outRandom = stream(seed, 'timesync', 'out');
  const backRandom = stream(seed, 'timesync', 'back');
  const runAfter = createPreciseDelay(alarms);
  const now = (): number => performance.now();
  const server = new WebSocketServer({ host: loopback, port: 0 });
  await once(server, 'listening');
  server.on('connection', (socket) =>
    socket.on('message', (data) => {
      const answer = JSON.stringify({ jsonrpc: '2.0', id: JSON.parse(data.toString()).id, result: now() });
      runAfter(delays?.back, backRandom, () => socket.send(answer));
    }),
  );

  let isStopped = false;
  const clients: Client[] = [];
  for (let i = 0; i < clientCount; i++) {
    const socket = new WebSocket(`ws://${loopback}:${(server.address() as AddressInfo).port}`);
    await once(socket, 'open');
    const client = create({ server: name, interval: null, now });
    client.send = async (_, data) => runAfter(delays?.out, outRandom, () => socket.send(JSON.stringify(data)));
    socket.on('message', (data) => client.receive(name, JSON.parse(data.toString())));
    const syncAgain = (): unknown => (isStopped ? undefined : client.sync().then(syncAgain));
    syncAgain();
    clients.push(client);
  }

  return {
    errors: () => clients.map(({ offset }) => offset * 1_000),
    stop() {
      isStopped = true;
      alarms.stop();
      for (const socket of server.clients) socket.terminate();
      server.close();
    },
  };
}
