/**
 * A node's single port. It serves health, readiness, metrics and state over HTTP, and WebSockets for peers and the console.
 *
 * No browser should connect here, so every WebSocket upgrade with an `Origin` header is rejected.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import express, { type Express } from 'express';
import helmet from 'helmet';
import { type WebSocket, WebSocketServer } from 'ws';
import type { HostCheck } from './host-header.ts';
import { markAuthenticated, openPort, type Port } from './port.ts';
import { socketLimits } from './socket-limits.ts';

/** The data behind the HTTP routes. */
export interface RouteSources {
  /** The conditions for readiness that are not met yet; empty once the program is ready. */
  missing(): readonly string[];
  /** Extra fields for the body of `/readyz`. */
  readiness?(): object;
  /** Extra fields for the body of an error response. */
  readonly errorFields?: object;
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

/** Called with each new WebSocket and the IP address of its other end. The handler must call `admit` once that end has authenticated. */
export type SocketHandler = (path: SocketPath, socket: WebSocket, admit: () => void, address: string) => void;

/**
 * The limit on connections that have not authenticated. Peers, consoles and Prometheus are few and send their requests without delay, so a low limit
 * is enough.
 */
const maxUnauthenticated = 64;

export function serve(isKnownHost: HostCheck, sources: RouteSources, paths: readonly SocketPath[], onSocket: SocketHandler): Port {
  const port = openPort(createRoutes(isKnownHost, sources), maxUnauthenticated);
  const sockets = new WebSocketServer({ noServer: true, clientTracking: false, ...socketLimits });
  sockets.on('wsClientError', (_, socket) => socket.destroy());
  port.server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', () => socket.destroy());
    const path = paths.find((one) => one === request.url?.split('?')[0]);
    if (path === undefined) return rejectUpgrade(socket, '404 Not Found');
    if (request.headers.origin !== undefined || !isKnownHost(request.headers.host)) return rejectUpgrade(socket, '403 Forbidden');
    sockets.handleUpgrade(request, socket, head, (opened) => {
      opened.on('error', () => undefined);
      onSocket(path, opened, () => markAuthenticated(socket), request.socket.remoteAddress ?? '');
    });
  });
  return port;
}

function rejectUpgrade(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
}

/** The routes that every program serves on its internal, unpublished port. */
export function createRoutes(isKnownHost: HostCheck, { missing, readiness, errorFields, state, metrics, targets }: RouteSources): Express {
  const app = express();
  app.disable('x-powered-by');
  app.disable('etag');
  app.use(
    helmet({
      contentSecurityPolicy: { useDefaults: false, directives: { defaultSrc: ["'none'"], frameAncestors: ["'none'"] } },
      strictTransportSecurity: false,
    }),
  );
  app.use((request, response, next) => {
    if (isKnownHost(request.headers.host)) next();
    else response.status(403).json({ ...errorFields, error: 'the Host header is not a name of this cluster' });
  });
  app.get('/healthz', (_, response) => {
    response.json({ ok: true });
  });
  app.get('/readyz', (_, response) => {
    const unmet = missing();
    response.status(unmet.length === 0 ? 200 : 503).json({ ready: unmet.length === 0, missing: unmet, ...readiness?.() });
  });
  if (state !== undefined)
    app.get('/state', (_, response) => {
      response.json(state());
    });
  if (metrics !== undefined)
    app.get('/metrics', async (_, response) => {
      response.set('Content-Type', metrics.contentType).send(await metrics.text());
    });
  if (targets !== undefined)
    app.get('/targets', (request, response) => {
      response.json(targets(request.headers.host));
    });
  app.use((_, response) => {
    response.status(404).json({ ...errorFields, error: 'not found' });
  });
  return app;
}
