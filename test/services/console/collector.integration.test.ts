/** The console's connections to the nodes, tested against a fake node. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { type WebSocket, WebSocketServer } from 'ws';
import { type Cluster, fingerprint, type Peer, parseCluster } from '../../../services/common/cluster.ts';
import { createAcceptor, runHandshake, SeenNonces } from '../../../services/common/net/handshake.ts';
import { loopbackHosts } from '../../../services/console/access/access.ts';
import { type Collector, startCollector } from '../../../services/console/collector.ts';
import { createApp } from '../../../services/console/server/http.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import { ppm } from '../../../shared/core/time.ts';
import { recordProcessFault } from '../../../shared/monitor/commands/process-commands.ts';
import { Monitor } from '../../../shared/monitor/monitor.ts';
import { sendRequest } from '../../helpers/integration/console/web-client.ts';
import { startTcpProxy } from '../../helpers/integration/tcp-proxy.ts';

const key = Buffer.alloc(32, 1);

let server: WebSocketServer;
let cluster: Cluster;
let monitor: Monitor;
let collector: Collector;
let incarnation: number;
const warnings: string[] = [];
/** The accepted connections in order, each with the frames that the fake node received on it. */
let connections: {
  readonly socket: WebSocket;
  readonly received: { readonly type: string; readonly [field: string]: unknown }[];
}[];

beforeEach(async () => {
  incarnation = 7;
  connections = [];
  warnings.length = 0;
  server = new WebSocketServer({ port: 0, host: '127.0.0.1', path: '/history' });
  await new Promise((resolve) => server.once('listening', resolve));
  const parsed = parseCluster(`1=kmc@127.0.0.1:${(server.address() as AddressInfo).port}`);
  if (!parsed.ok) expect.fail(parsed.errors.join());
  cluster = parsed.cluster;
  const seen = new SeenNonces();
  server.on('connection', (socket) => {
    const identity = { key, cluster: fingerprint(cluster), id: 1, incarnation };
    runHandshake(
      socket,
      createAcceptor(identity, (from, role) => from === 100 && role === 'console', seen),
      ({ ok }) => {
        if (!ok) return;
        const connection = { socket, received: [] as (typeof connections)[number]['received'] };
        socket.on('message', (data) => connection.received.push(JSON.parse(String(data))));
        connections.push(connection);
      },
    );
  });
  monitor = new Monitor(
    cluster.map(({ id, name, role }: Peer) => ({ id, name, role })),
    'processes',
    { rho: ppm(200) },
  );
});

afterEach(() => {
  collector.close();
  for (const socket of server.clients) socket.terminate();
  server.close();
});

/** The collector's listener for ticks. */
let tick: () => void;

const connectConsole = (withKey = key, hasTicks = true): void => {
  const timer = setInterval(() => hasTicks && tick(), 10);
  onTestFinished(() => clearInterval(timer));
  collector = startCollector(cluster, withKey, monitor, {
    nowUs: () => performance.now() * 1_000,
    bootId: 'b',
    usesHostClocks: false,
    wallUs: () => Date.now() * 1_000,
    random: () => 0,
    pingMs: 500,
    ticker: {
      onTick(listener) {
        tick = listener;
      },
    },
    warn: (_, message) => warnings.push(message),
  });
};
const expectFirstFrame = (index: number) => expect.poll(() => connections[index]?.received[0]);
const send = (index: number, frame: object): void => connections[index]?.socket.send(JSON.stringify(frame));
const hello = () => ({ type: 'hello', bootId: 'b', name: 'kmc', role: 'member', incarnation, trueUs: 1 });
const event = (seq: number) => ({
  seq,
  node: 1,
  incarnation,
  trueUs: seq,
  clockUs: 0,
  lamport: 1,
  vector: { 1: 1 },
  hybrid: { l: 0, c: 0 },
  kind: 'mutex.unwritten',
  request: seq,
});

describe('a connection to a node', () => {
  it('starts at the first event, and resumes after the last received event when it reconnects', async () => {
    connectConsole();
    await expectFirstFrame(0).toMatchObject({ type: 'resume', since: 0 });
    send(0, hello());
    send(0, { type: 'events', events: [event(1), event(2), event(3)] });
    await expect.poll(() => monitor.history.newest).toBe(3);
    connections[0]?.socket.terminate();
    await expect.poll(() => monitor.nodes[0]?.connected).toBe(false);
    await expectFirstFrame(1).toMatchObject({ type: 'resume', since: 3 });
  });

  it('starts at the first event again after the node restarts', async () => {
    connectConsole();
    await expectFirstFrame(0).toMatchObject({ type: 'resume', since: 0 });
    send(0, hello());
    send(0, { type: 'events', events: [event(1), event(2)] });
    await expect.poll(() => monitor.history.newest).toBe(2);
    incarnation = 8;
    connections[0]?.socket.terminate();
    await expectFirstFrame(1).toMatchObject({ type: 'resume', since: 0 });
    send(1, hello());
    send(1, { type: 'events', events: [event(1)] });
    await expect.poll(() => monitor.history.newest).toBe(3);
  });

  it('works when the data arrives in small pieces', async () => {
    const connection = await startTcpProxy((server.address() as AddressInfo).port, 500);
    onTestFinished(() => connection.close());
    cluster = cluster.map((peer) => ({ ...peer, port: connection.port }));
    connectConsole();
    await expect.poll(() => connections[0]?.received[0]).toBeDefined();
    send(0, hello());
    send(0, { type: 'events', events: Array.from({ length: 400 }, (_, i) => event(i + 1)) });
    await expect.poll(() => monitor.history.newest).toBe(400);
    expect([connections.length, warnings]).toEqual([1, []]);
  });

  it('accepts a limited number of events from a node that sends no watermark', async () => {
    const others = Array.from({ length: 7 }, (_, i) => ({
      ...(cluster[0] as Peer),
      id: nodeId(i + 2),
      name: `p${i + 2}`,
      port: 1,
    }));
    cluster = [...cluster, ...others];
    connectConsole();
    await expectFirstFrame(0).toBeDefined();
    send(0, hello());
    const status = (seq: number) => ({
      ...event(seq),
      kind: 'clock.status',
      request: undefined,
      status: 'synchronized',
      why: 'x'.repeat(250),
    });
    const batches = 36;
    for (let i = 0; i < batches; i++)
      send(0, { type: 'events', events: Array.from({ length: 250 }, (_, j) => status(250 * i + j + 1)) });
    await expect.poll(() => monitor.history.newest + (monitor.nodes[0]?.unreadable ?? 0)).toBe(250 * batches);
    expect(monitor.nodes[0]?.unreadable).toBeGreaterThan(500);
    expect(warnings).toEqual([expect.stringMatching(/too many events without reporting its time/)]);
    send(0, { type: 'upto', trueUs: 5, messages: {} });
    send(0, { type: 'events', events: [status(250 * batches + 1)] });
    const { newest } = monitor.history;
    await expect.poll(() => monitor.history.newest).toBe(newest + 1);
  });

  it('keeps the message counts if a watermark has none', async () => {
    connectConsole();
    await expectFirstFrame(0).toBeDefined();
    const messages = { 'bully.ok': { attempted: 2, delivered: 1, dropped: 1, unanswered: 0 } };
    for (const frame of [hello(), { type: 'upto', trueUs: 5, messages }, { type: 'upto', trueUs: 6 }]) send(0, frame);
    await expect.poll(() => monitor.nodes[0]?.watermark).toBe(6);
    expect(monitor.nodes[0]?.messages).toEqual(messages);
  });

  it('loses no frame if it closes between two ticks', async () => {
    connectConsole(key, false);
    await expectFirstFrame(0).toBeDefined();
    send(0, hello());
    send(0, { type: 'events', events: [event(1), event(2)] });
    connections[0]?.socket.close();
    await expectFirstFrame(1).toMatchObject({ type: 'resume', since: 2 });
    expect([monitor.history.newest, monitor.nodes[0]?.connected]).toEqual([2, false]);
  });

  it.each([
    ['a restart', hello],
    ['a kill', () => ({ type: 'down', forUs: 60e6 })],
  ])('does not let the report of %s replace a later fault', async (_, firstFrame) => {
    connectConsole(key, false);
    await expectFirstFrame(0).toBeDefined();
    const { socket } = connections[0] ?? expect.fail();
    send(0, firstFrame());
    // The pong shows that the console has read the frame.
    socket.ping();
    await once(socket, 'pong');
    recordProcessFault(monitor, 'kill', 'kmc', null);
    tick();
    expect(monitor.activeFaults.at(0)).toContainEqual(expect.objectContaining({ verb: 'kill', untilUs: null }));
  });

  it('gives a request for the history the events that wait for the next tick', async () => {
    connectConsole(key, false);
    await expectFirstFrame(0).toBeDefined();
    const { socket } = connections[0] ?? expect.fail();
    send(0, hello());
    send(0, { type: 'events', events: [event(1)] });
    socket.ping();
    await once(socket, 'pong');
    expect(monitor.history.newest).toBe(0);
    const access = {
      hosts: new Set(loopbackHosts),
      origins: new Set(),
      basePath: '',
      operatorToken: 'operator-operator',
    };
    const http = createApp(access, monitor, undefined, undefined, collector.handleWaitingFrames).listen(0, '127.0.0.1');
    onTestFinished(() => void http.close());
    await once(http, 'listening');
    expect(JSON.parse((await sendRequest(http.address().port, '/api/history')).text).events).toMatchObject([
      { request: 1 },
    ]);
  });

  it('does not collect a flood of frames until the next tick', async () => {
    connectConsole(key, false);
    await expectFirstFrame(0).toBeDefined();
    send(0, hello());
    for (let seq = 1; seq <= 2_000; seq++) send(0, { type: 'events', events: [event(seq)] });
    await expect.poll(() => monitor.history.newest).toBeGreaterThan(1_000);
  });

  it('survives malformed frames', async () => {
    connectConsole();
    await expectFirstFrame(0).toBeDefined();
    send(0, { type: 'events', events: [{ kind: 'no header' }] });
    send(0, { type: 'upto', trueUs: -1 });
    connections[0]?.socket.send('{');
    send(0, hello());
    send(0, { type: 'upto', trueUs: 5, messages: {} });
    await expect.poll(() => monitor.nodes[0]?.watermark).toBe(5);
    expect(warnings).toEqual([
      expect.stringMatching(/^ignored an unreadable event from kmc: no header, /),
      'rejected a malformed message from kmc',
    ]);
  });

  it('is not opened if the keys differ', async () => {
    connectConsole(Buffer.alloc(32, 2));
    await expect.poll(() => warnings[0]).toMatch(/^the handshake with kmc failed: /);
    expect(connections).toEqual([]);
    expect(monitor.nodes[0]?.connected).toBe(false);
  });
});

describe('a command for a node', () => {
  it('is answered by the node, without waiting for a tick', async () => {
    connectConsole(key, false);
    await expectFirstFrame(0).toBeDefined();
    const node = monitor.nodes[0] ?? expect.fail();
    const result = collector.sendCommand(node, 'drift', ['200ppm']);
    await expect
      .poll(() => connections[0]?.received[1])
      .toMatchObject({ type: 'command', verb: 'drift', args: ['200ppm'] });
    send(0, { type: 'result', id: connections[0]?.received[1]?.id, ok: false, error: 'too fast' });
    expect(await result).toEqual({ ok: false, error: 'too fast' });
  });

  it('fails if the node is down', async () => {
    connectConsole();
    expect(await collector.sendCommand(monitor.nodes[0] ?? expect.fail(), 'drift', [])).toEqual({
      ok: false,
      error: 'kmc is down',
      isUndelivered: true,
    });
  });
});

it('shows that a node refuses its wire version, until the node is replaced', async () => {
  const [accept] = server.listeners('connection');
  server.removeAllListeners('connection').on('connection', (socket) => socket.close(4406, 'version'));
  connectConsole();
  const shown = () => monitor.tick(performance.now() * 1_000).state.nodes[0].hasOtherVersion;
  await expect.poll(shown).toBe(true);
  server.removeAllListeners('connection').on('connection', accept);
  await expect.poll(shown).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining('Restart all nodes together')]);
});
