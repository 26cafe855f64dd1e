/**
 * The package `timesync`, with which web pages keep time, under the same measurement: clients that ask a server over a WebSocket each, through
 * the same delays. Both sides read one clock, so that whatever a client finds out is its error.
 *
 * Nothing here needs it but this bench, so it is measured where somebody has installed it.
 */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { WebSocket, WebSocketServer } from 'ws';
import { stream } from '../../../shared/random.ts';
import { Alarms } from '../../common/alarm.ts';
import { loopback } from '../launcher/ports.ts';
import { punctual, type Way } from './relay.ts';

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
export interface Package {
  create(options: Options): Client;
}

export const howToInstall = 'npm install --no-save timesync@1.0.11 promise@8.3.0';
const name = 'timesync';
/** `undefined` where it is not installed. */
export const timesyncPackage = (): Promise<Package | undefined> => import(name).catch(() => undefined);

export interface Timesync {
  /** How far each client is off by now, in microseconds. */
  errors(): readonly number[];
  stop(): void;
}

const clients = 3;

/** `way` is none where clients ask the server directly. Each asks once a second, and averages five answers. */
export async function timesync({ create }: Package, way: Way | undefined, seed: number): Promise<Timesync> {
  const alarms = new Alarms();
  const [there, home] = [stream(seed, 'timesync', 'out'), stream(seed, 'timesync', 'back')];
  const after = punctual(alarms);
  const now = (): number => performance.now();
  const server = new WebSocketServer({ host: loopback, port: 0 });
  await once(server, 'listening');
  server.on('connection', (socket) =>
    socket.on('message', (data) => {
      const answer = JSON.stringify({ jsonrpc: '2.0', id: JSON.parse(data.toString()).id, result: now() });
      after(way?.back, home, () => socket.send(answer));
    }),
  );

  let isOver = false;
  const all: Client[] = [];
  for (let i = 0; i < clients; i++) {
    const socket = new WebSocket(`ws://${loopback}:${(server.address() as AddressInfo).port}`);
    await once(socket, 'open');
    const client = create({ server: name, interval: null, now });
    client.send = async (_, data) => after(way?.out, there, () => socket.send(JSON.stringify(data)));
    socket.on('message', (data) => client.receive(name, JSON.parse(data.toString())));
    const again = (): unknown => (isOver ? undefined : client.sync().then(again));
    again();
    all.push(client);
  }

  return {
    errors: () => all.map(({ offset }) => offset * 1_000),
    stop() {
      isOver = true;
      alarms.stop();
      for (const socket of server.clients) socket.terminate();
      server.close();
    },
  };
}
