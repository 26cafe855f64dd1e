/**
 * A node's single port. It serves health, readiness, metrics and state over HTTP, and WebSockets for peers and the
 * console.
 *
 * No browser should connect here, so every WebSocket upgrade with an `Origin` header is rejected.
 */
import type { IncomingMessage, RequestListener } from 'node:http';
import type { Duplex } from 'node:stream';
import helmet from 'helmet';
import { type WebSocket, WebSocketServer } from 'ws';
import type { HostCheck } from './host-header.ts';
import { markAuthenticated, openPort, type Port } from './port.ts';
import { socketLimits } from './socket-limits.ts';

/** The data behind the HTTP routes. */
export interface RouteSources {
  /** The conditions for readiness that are not met yet; empty once the program is ready. */
  missing(): readonly string[];
  /** The body of `/state`, which only a node serves. */
  state?(): unknown;
  readonly metrics?: Scrape;
  /** The scrape targets, for Prometheus's HTTP service discovery. `host` is the request's Host header. */
  targets?(host: string | undefined): readonly Target[];
}

export interface Target {
  readonly targets: readonly [address: string];
  readonly labels: Readonly<Record<'node' | 'role', string>>;
}

/** The response to a Prometheus scrape. */
export interface Scrape {
  readonly contentType: string;
  text(): Promise<string>;
}

export type SocketPath = '/peer' | '/history' | '/addresses';

/**
 * Called with each new WebSocket and the IP address of its other end. The handler must call `admit` once that end has
 * authenticated.
 */
export type SocketHandler = (path: SocketPath, socket: WebSocket, admit: () => void, address: string) => void;

/**
 * The limit on connections that have not authenticated. Peers, consoles and Prometheus are few and send their requests
 * without delay, so a low limit is enough.
 */
const maxUnauthenticated = 64;

export function serve(
  isKnownHost: HostCheck,
  sources: RouteSources,
  paths: readonly SocketPath[],
  onSocket: SocketHandler,
): Port {
  const port = openPort(createRoutes(isKnownHost, sources), maxUnauthenticated);
  const sockets = new WebSocketServer({ noServer: true, clientTracking: false, ...socketLimits });
  sockets.on('wsClientError', (_, socket) => socket.destroy());
  port.server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', () => socket.destroy());
    const path = paths.find((one) => one === request.url?.split('?')[0]);
    if (path === undefined) return rejectUpgrade(socket, '404 Not Found');
    if (request.headers.origin !== undefined || !isKnownHost(request.headers.host))
      return rejectUpgrade(socket, '403 Forbidden');
    sockets.handleUpgrade(request, socket, head, (opened) => {
      opened.on('error', () => undefined);
      onSocket(path, opened, () => markAuthenticated(socket), request.socket.remoteAddress ?? '');
    });
  });
  return port;
}

export function rejectUpgrade(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
}

/**
 * The routes that every program serves on its internal, unpublished port. They use no web framework: Prometheus calls
 * them every second, and a node would load the framework for nothing else.
 */
export function createRoutes(
  isKnownHost: HostCheck,
  { missing, state, metrics, targets }: RouteSources,
): RequestListener {
  const ready = (): Answer => {
    const unmet = missing();
    return json({ ready: unmet.length === 0, missing: unmet }, unmet.length === 0 ? 200 : 503);
  };
  const routes = new Map<string | undefined, Route | undefined>([
    ['/healthz', () => json({ ok: true })],
    ['/readyz', ready],
    ['/state', state && (() => json(state()))],
    ['/metrics', metrics && (async () => ({ status: 200, type: metrics.contentType, body: await metrics.text() }))],
    ['/targets', targets && ((host) => json(targets(host)))],
  ]);

  function answer({ method, url = '', headers: { host } }: IncomingMessage): ReturnType<Route> {
    if (!isKnownHost(host)) return failure(403, 'the Host header is not a name of this cluster');
    const route =
      method === 'GET' || method === 'HEAD' ? routes.get(URL.parse(url, 'http://node')?.pathname) : undefined;
    return route === undefined ? failure(404, 'not found') : route(host);
  }

  return async (request, response) => {
    let result: Answer;
    try {
      result = await answer(request);
    } catch (error) {
      result = failure(500, `internal error: ${error instanceof Error ? error.message : error}`);
    }
    securityHeaders(request, response, () => undefined);
    const length = Buffer.byteLength(result.body);
    response.writeHead(result.status, { 'Content-Type': result.type, 'Content-Length': length }).end(result.body);
  };
}

interface Answer {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

/** `host` is the request's Host header. */
type Route = (host: string | undefined) => Answer | Promise<Answer>;

const json = (value: unknown, status = 200): Answer => ({
  status,
  type: 'application/json; charset=utf-8',
  body: JSON.stringify(value),
});

const failure = (status: number, error: string): Answer => json({ error }, status);

const securityHeaders = helmet({
  contentSecurityPolicy: { useDefaults: false, directives: { defaultSrc: ["'none'"], frameAncestors: ["'none'"] } },
  strictTransportSecurity: false,
});
