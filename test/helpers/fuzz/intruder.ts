/**
 * A fake node that has the cluster key and replaces one real node. It sends every kind of message, with one field at a
 * time at its limits. It dials and accepts connections as that node would, and sends the console an equally false
 * history.
 */
import { createServer, type Server } from 'node:http';
import { WebSocket, WebSocketServer } from 'ws';
import {
  type Cluster,
  consoleId,
  fingerprint,
  needsConnection,
  type Peer,
  rolesOf,
} from '../../../services/common/cluster.ts';
import {
  createAcceptor,
  createDialler,
  type Identity,
  runHandshake,
  SeenNonces,
} from '../../../services/common/net/handshake.ts';
import { Traitor } from './traitor.ts';

/** A peer's rate limit in frames per second, minus a margin for its pings. */
const perSecond = 450;
const intervalMs = 20;
/**
 * The fraction of malformed frames. It is small because three of them end the connection, and most frames should be
 * processed.
 */
const malformed = 0.002;

export class Intruder {
  /** The number of frames and events written to a socket. */
  sent = 0;
  readonly #self: Peer;
  readonly #cluster: Cluster;
  readonly #identity: Identity;
  readonly #traitor: Traitor;
  readonly #seen = new SeenNonces();
  readonly #sockets = new Set<WebSocket>();
  readonly #server: Server;
  #stopped = false;

  static async create(cluster: Cluster, id: number, key: Uint8Array, seed: number): Promise<Intruder> {
    const self = cluster.find((peer) => peer.id === id);
    if (self === undefined) throw new Error(`${id} is not in the cluster`);
    const identity = { key, cluster: fingerprint(cluster), id, incarnation: Date.now() * 1_000 };
    const context = { cluster: rolesOf(cluster), from: identity };
    return new Intruder(cluster, self, identity, await Traitor.create(context, seed, Date.now() * 1_000, malformed));
  }

  private constructor(cluster: Cluster, self: Peer, identity: Identity, traitor: Traitor) {
    this.#self = self;
    this.#cluster = cluster;
    this.#identity = identity;
    this.#traitor = traitor;
    const sockets = new WebSocketServer({ noServer: true });
    this.#server = createServer().on('upgrade', (request, socket, head) => {
      socket.on('error', () => socket.destroy());
      sockets.handleUpgrade(request, socket, head, (ws) => this.#accept(ws, request.url === '/history'));
    });
  }

  /** Listens on the node's port, and dials the peers that the node would dial. */
  async start(): Promise<void> {
    await new Promise<void>((resolve, reject) =>
      this.#server.once('error', reject).listen(this.#self.port, this.#self.host, resolve),
    );
    for (const peer of this.#cluster)
      if (needsConnection(this.#self, peer) && peer.id > this.#self.id) this.#dial(peer);
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    for (const socket of this.#sockets) socket.terminate();
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #dial({ id, host, port }: Peer): void {
    if (this.#stopped) return;
    const socket = this.#track(new WebSocket(`ws://${host}:${port}/peer`));
    socket.once('close', () => setTimeout(() => this.#dial({ id, host, port } as Peer), 200));
    runHandshake(socket, createDialler(this.#identity, id, 'peer'), (outcome) => {
      if (outcome.ok) this.#sendMessages(socket);
    });
  }

  #accept(socket: WebSocket, history: boolean): void {
    this.#track(socket);
    runHandshake(
      socket,
      createAcceptor(
        this.#identity,
        (from, role) => (role === 'console' ? from === consoleId : from < this.#self.id),
        this.#seen,
      ),
      (outcome) => {
        if (!outcome.ok) return;
        if (history) this.#sendHistory(socket);
        else this.#sendMessages(socket);
      },
    );
  }

  #track(socket: WebSocket): WebSocket {
    this.#sockets.add(socket);
    socket.on('error', () => socket.terminate());
    socket.once('close', () => this.#sockets.delete(socket));
    return socket;
  }

  /** Sends frames to a node while the connection is open, and answers its pings. */
  #sendMessages(socket: WebSocket): void {
    socket.on('message', (data) => String(data) === '{"type":"ping"}' && socket.send('{"type":"pong"}'));
    this.#repeat(socket, (perSecond * intervalMs) / 1_000, () => this.#frame());
  }

  #repeat(socket: WebSocket, times: number, text: () => string): void {
    const timer = setInterval(() => {
      for (let i = 0; i < times && socket.readyState === socket.OPEN; i += 1) {
        socket.send(text());
        this.sent += 1;
      }
    }, intervalMs);
    socket.once('close', () => clearInterval(timer));
  }

  #frame(): string {
    const now = Number(process.hrtime.bigint() / 1_000n);
    const message = this.#traitor.message();
    const stamp = {
      lamport: this.#traitor.number(),
      vector: { [this.#self.id]: this.#traitor.number() },
      hybrid: { l: now, c: 0 },
    };
    return JSON.stringify({
      type: 'message',
      seq: this.sent,
      stamp,
      message,
      departed: this.#traitor.number(),
      oracle: { sentUs: now },
    });
  }

  /** Sends a history of this node: a hello, events of every kind, and watermarks. */
  #sendHistory(socket: WebSocket): void {
    const { name, role } = this.#self;
    const { incarnation } = this.#identity;
    const now = (): number => Number(process.hrtime.bigint() / 1_000n);
    socket.send(JSON.stringify({ type: 'hello', bootId: 'intruder', name, role, incarnation, trueUs: now() }));
    let seq = 0;
    this.#repeat(socket, 4, () => {
      seq += 1;
      if (seq % 50 === 0) {
        const trueUs = seq % 100 === 0 ? now() : this.#traitor.number();
        return JSON.stringify({
          type: 'upto',
          trueUs,
          messages: { 'bully.election': { attempted: this.#traitor.number() } },
        });
      }
      const header = {
        node: this.#self.id,
        incarnation,
        seq,
        trueUs: now(),
        clockUs: now(),
        lamport: seq,
        vector: {},
        hybrid: { l: now(), c: 0 },
      };
      return JSON.stringify({ type: 'events', events: [this.#traitor.event(header)] });
    });
  }
}
