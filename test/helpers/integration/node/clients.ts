/**
 * Test clients of a node: a peer that can complete the handshake and then misbehave, and a console that collects
 * events.
 */
import { WebSocket } from 'ws';
import { consoleId, fingerprint, parseCluster } from '../../../../services/common/cluster.ts';
import {
  type ConnectionRole,
  createDialler,
  type HandshakeOutcome,
  type Identity,
  runHandshake,
} from '../../../../services/common/net/handshake.ts';
import type { HistoryEvent, MessageCount } from '../../../../shared/runtime/history.ts';
import { key, type LocalCluster } from './local-cluster.ts';

export interface TestClient {
  readonly socket: WebSocket;
  readonly frames: string[];
  readonly closed: Promise<{ readonly code: number; readonly reason: string }>;
}

/** Opens a WebSocket and sends nothing. */
export async function connect(
  cluster: LocalCluster,
  to: number,
  path: string,
  headers: Readonly<Record<string, string>> = {},
): Promise<TestClient> {
  const socket = new WebSocket(`ws://127.0.0.1:${cluster.port(to)}${path}`, { perMessageDeflate: false, headers });
  const frames: string[] = [];
  socket.on('error', () => undefined);
  const closed = new Promise<{ code: number; reason: string }>((resolve) =>
    socket.on('close', (code, reason) => resolve({ code, reason: String(reason) })),
  );
  socket.on('message', (data) => frames.push(String(data)));
  await new Promise<void>((resolve, reject) => {
    socket.once('open', resolve);
    socket.once('unexpected-response', (_, response) => reject(new Error(`status ${response.statusCode}`)));
    socket.once('error', reject);
  });
  return { socket, frames, closed };
}

export const identityOf = (cluster: LocalCluster, id: number, change: Partial<Identity> = {}): Identity => {
  const parsed = parseCluster(cluster.cluster);
  if (!parsed.ok) throw new Error(parsed.errors.join('\n'));
  return { key, cluster: fingerprint(parsed.cluster), id, incarnation: Date.now() * 1_000, ...change };
};

export async function authenticate(
  cluster: LocalCluster,
  from: Identity,
  to: number,
  as: ConnectionRole = 'peer',
): Promise<TestClient & { readonly outcome: HandshakeOutcome }> {
  const client = await connect(cluster, to, as === 'peer' ? '/peer' : '/history');
  const outcome = await new Promise<HandshakeOutcome>((resolve) =>
    runHandshake(client.socket, createDialler(from, to, as), resolve),
  );
  return { ...client, outcome };
}

/** A test console. It holds the frames that it received, in order. */
export interface Watcher extends TestClient {
  readonly hello: Readonly<Record<string, unknown>>[];
  readonly events: HistoryEvent[];
  readonly upto: { readonly trueUs: number; readonly messages: Readonly<Record<string, MessageCount>> }[];
  readonly results: Readonly<Record<string, unknown>>[];
  /** Events that are older than a watermark that arrived before them. */
  readonly late: HistoryEvent[];
}

export async function watch(cluster: LocalCluster, id: number, since = 0): Promise<Watcher> {
  const client = await authenticate(cluster, identityOf(cluster, consoleId), id, 'console');
  if (!client.outcome.ok) throw new Error(client.outcome.detail);
  const watcher: Watcher = { ...client, hello: [], events: [], upto: [], results: [], late: [] };
  client.socket.on('message', (data) => {
    const frame = JSON.parse(String(data));
    if (frame.type === 'hello') watcher.hello.push(frame);
    // A frame has only the counts that changed.
    if (frame.type === 'upto')
      watcher.upto.push({ ...frame, messages: { ...watcher.upto.at(-1)?.messages, ...frame.messages } });
    if (frame.type === 'result') watcher.results.push(frame);
    if (frame.type !== 'events') return;
    watcher.events.push(...frame.events);
    const watermark = watcher.upto.at(-1)?.trueUs ?? Number.NEGATIVE_INFINITY;
    watcher.late.push(...frame.events.filter((event: HistoryEvent) => event.trueUs < watermark));
  });
  client.socket.send(JSON.stringify({ type: 'resume', since }));
  return watcher;
}
