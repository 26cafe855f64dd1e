/**
 * The node's one port: health, readiness, metrics and state for a client that asks, WebSockets for peers and the console.
 *
 * None of it is meant for a browser, so that an upgrade which names an origin is refused, whichever it names.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import express, { type Express } from 'express';
import helmet from 'helmet';
import { type WebSocket, WebSocketServer } from 'ws';
import type { Cluster } from '../cluster.ts';
import { type Knows, namesOf } from './names.ts';
import { openPort, type Port, prove } from './port.ts';
import { socketLimits } from './socket-limits.ts';

/** What the routes answer. */
export interface Answers {
  /** What is missing until this program is ready; nothing once it is. */
  missing(): readonly string[];
  /** Extra fields for the body of `/readyz`. */
  readiness?(): object;
  /** Extra fields for the body of an error response. */
  readonly errorFields?: object;
  /** Only a node has one here. */
  state?(): unknown;
  readonly metrics?: Scrape;
  /** Whom Prometheus is to scrape: its HTTP service discovery. */
  readonly targets?: readonly Target[];
}

export interface Target {
  readonly targets: readonly [address: string];
  readonly labels: Readonly<Record<'node' | 'role', string>>;
}

/** What Prometheus reads. */
export interface Scrape {
  readonly contentType: string;
  text(): Promise<string>;
}

export type Path = '/peer' | '/history';

/** Told of a socket that was opened; `admit` is to be called once its other end has proven who it is. */
export type Joined = (path: Path, socket: WebSocket, admit: () => void) => void;

/** Peers, consoles and Prometheus are few, and say at once what they want. */
const strangers = 64;

export function serve(cluster: Cluster, answers: Answers, paths: readonly Path[], joined: Joined): Port {
  const knows = namesOf(cluster);
  const port = openPort(routes(knows, answers), strangers);
  const sockets = new WebSocketServer({ noServer: true, clientTracking: false, ...socketLimits });
  sockets.on('wsClientError', (_, socket) => socket.destroy());
  port.server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', () => socket.destroy());
    const path = paths.find((one) => one === request.url?.split('?')[0]);
    if (path === undefined) return refuse(socket, '404 Not Found');
    if (request.headers.origin !== undefined || !knows(request.headers.host)) return refuse(socket, '403 Forbidden');
    sockets.handleUpgrade(request, socket, head, (opened) => {
      opened.on('error', () => undefined);
      joined(path, opened, () => prove(socket));
    });
  });
  return port;
}

function refuse(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
}

/** What every program answers on the port that is never published. */
export function routes(knows: Knows, { missing, readiness, errorFields, state, metrics, targets }: Answers): Express {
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
    if (knows(request.headers.host)) next();
    else response.status(403).json({ ...errorFields, error: 'this name is none of the cluster' });
  });
  app.get('/healthz', (_, response) => {
    response.json({ ok: true });
  });
  app.get('/readyz', (_, response) => {
    const lacks = missing();
    response.status(lacks.length === 0 ? 200 : 503).json({ ready: lacks.length === 0, missing: lacks, ...readiness?.() });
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
    app.get('/targets', (_, response) => {
      response.json(targets);
    });
  app.use((_, response) => {
    response.status(404).json({ ...errorFields, error: 'not found' });
  });
  return app;
}
