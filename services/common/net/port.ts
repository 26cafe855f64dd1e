/**
 * A port that speaks HTTP and cannot be closed to others by a client that opens connections and says nothing.
 *
 * A limit on all connections would do just that: who holds them all has locked everybody out. So a client that comes is let in, and only of
 * those that have proven nothing yet so many may be open. Beyond that the one that came first is cut off, of the address that has
 * most of them: a client of another address loses nothing, and one of the same address has the time in which all of the others come.
 *
 * Nor by a client that asks and does not read: of a thousand requests that come in one packet each would be answered, and all answers but the
 * first wait in memory. So a connection may ask only so much before it has had an answer.
 */
import { createServer, type RequestListener, type Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';

export interface Port {
  readonly server: Server;
  /** Cuts off a client that is still connected. */
  cutOff(): void;
}

const limits = {
  headersTimeout: 5_000,
  requestTimeout: 10_000,
  /** By default the two above are looked at every half a minute. */
  connectionsCheckingInterval: 1_000,
  maxHeaderSize: 8 * 1024,
  // A server may ignore what it is asked to speak instead (RFC 9110, section 7.8), as when curl offers HTTP/2.
  shouldUpgradeCallback: ({ headers }: { readonly headers: { readonly upgrade?: string | undefined } }) =>
    headers.upgrade?.toLowerCase() === 'websocket',
};
/** An answer that is on its way for longer reaches nobody; the longest that one is worked on is the restart of a node. */
const silenceMs = 30_000;

/** Browsers and scrapers wait for each answer; some programs ask a little ahead. */
const mostAhead = 4;

/** An event of the socket, so that the code that finds out need not know on which port it came. */
const proven = 'proven';

/** Its other end has shown that it holds a key or a token: the connection does not count among those that have not. */
export const prove = (socket: Duplex): void => void socket.emit(proven);

/** `strangers`: how many connections may be open that have proven nothing. */
export function openPort(handle: RequestListener, strangers: number): Port {
  const asked = new WeakMap<Socket, number>();
  const server = createServer(limits, (request, response) => {
    const { socket } = request;
    const unanswered = (asked.get(socket) ?? 0) + 1;
    if (unanswered > mostAhead) return void socket.destroy();
    asked.set(socket, unanswered);
    response.once('close', () => asked.set(socket, (asked.get(socket) ?? 1) - 1));
    handle(request, response);
  });
  server.setTimeout(silenceMs);
  const connections = new Set<Socket>();
  const unproven = new Crowd(strangers);
  server.on('connection', (socket) => {
    connections.add(socket);
    socket.once('close', () => connections.delete(socket));
    unproven.join(socket);
    socket.once(proven, () => unproven.leave(socket));
  });
  // A client that sends no HTTP, or leaves in the middle of it, is no reason to end.
  server.on('clientError', (_, socket) => socket.destroy());
  return {
    server,
    cutOff() {
      for (const socket of connections) socket.destroy();
    },
  };
}

/** So many sockets and no more: one that comes beyond that has another cut off. */
export class Crowd {
  readonly #sockets = new Set<Socket>();
  readonly #most: number;

  constructor(most: number) {
    this.#most = most;
  }

  join(socket: Socket): void {
    this.#sockets.add(socket);
    socket.once('close', () => this.leave(socket));
    if (this.#sockets.size > this.#most) mostOfOne(this.#sockets)?.destroy();
  }

  leave(socket: Socket): void {
    this.#sockets.delete(socket);
  }
}

/** The first that came, of the address from which most did. */
function mostOfOne(sockets: ReadonlySet<Socket>): Socket | undefined {
  const byAddress = Map.groupBy(sockets, ({ remoteAddress }) => remoteAddress);
  const [most] = [...byAddress.values()].sort((a, b) => b.length - a.length);
  return most?.[0];
}
