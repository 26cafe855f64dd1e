/** A node refuses and counts invalid input, and its clock stays synchronised meanwhile. */
import { connect as connectTcp } from 'node:net';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { TokenBucket } from '../../../services/node/mesh/rate-limit.ts';
import { wireVersion } from '../../../shared/runtime/wire/version.ts';
import { sendRequest } from '../../helpers/integration/console/web-client.ts';
import { authenticate, connect, identityOf, type TestClient } from '../../helpers/integration/node/clients.ts';
import {
  createLocalCluster,
  type LocalCluster,
  waitUntilSynchronised,
} from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

// The test acts as node 1. Node 2 receives the invalid input, and node 3 is the leader.
const victim = 2;
let cluster: LocalCluster;
beforeAll(async () => {
  cluster = await createLocalCluster('1', '2', '3');
  await cluster.start(victim, { OFFSET_MS: '200' });
  await cluster.start(3);
  await waitUntilSynchronised(cluster, victim);
  initialSeries = await fetchSeries();
  expect(initialSeries.length).toBeGreaterThan(100);
});
afterAll(() => cluster.close());
afterEach(async () => expect(await fetchSeries(), 'invalid input creates no metric series').toEqual(initialSeries));

/** Returns the names of the victim's Lockstep series, without their values. */
const fetchSeries = async (): Promise<readonly string[]> =>
  [...(await (await fetch(cluster.url(victim, '/metrics'))).text()).matchAll(/^(lockstep_\S+) /gm)]
    .map(([, series = '']) => series)
    .sort();
let initialSeries: readonly string[] = [];

const rejected = (reason: string): Promise<number> =>
  cluster.metric(victim, `lockstep_frames_rejected_total{reason="${reason}"}`);
const authFailed = (reason: string): Promise<number> =>
  cluster.metric(victim, `lockstep_peer_auth_failures_total{reason="${reason}"}`);

/** Checks that the leader still corrects the victim's clock. */
async function expectStillSynchronised(): Promise<void> {
  const reports = async (): Promise<number> =>
    (await cluster.state(victim)).messages['berkeley.report']?.delivered ?? 0;
  const before = await reports();
  await until('the victim reports to another round', async () => (await reports()) > before);
  expect((await cluster.state(victim)).status).toBe('synchronized');
}

async function connectPeer(): Promise<TestClient> {
  const joined = await authenticate(cluster, identityOf(cluster, 1), victim);
  expect(joined.outcome.ok).toBe(true);
  return joined;
}

/**
 * Stops the clock of every rate limiter in this process until the test ends, so that a flood is a flood however slowly
 * it arrives.
 */
function freezeRateLimiters(): void {
  const { tryTake } = TokenBucket.prototype;
  const frozenAt = new WeakMap();
  const spy = vi.spyOn(TokenBucket.prototype, 'tryTake').mockImplementation(function (now) {
    if (!frozenAt.has(this)) frozenAt.set(this, now);
    return tryTake.call(this, frozenAt.get(this));
  });
  onTestFinished(() => spy.mockRestore());
}

const message = (change: object): string =>
  JSON.stringify({
    type: 'message',
    seq: 1,
    stamp: { lamport: 1, vector: { 1: 1 }, hybrid: { l: 0, c: 0 } },
    message: { kind: 'cristian.request', attempt: 1, incarnation: 1 },
    departed: 1,
    oracle: { sentUs: 1 },
    ...change,
  });
const deep = `${'{"a":'.repeat(10_000)}1${'}'.repeat(10_000)}`;

describe('an authenticated peer', () => {
  it.each([
    ['not JSON', 'nonsense'],
    ['an array', '[]'],
    ['a number', '1'],
    ['binary data', Buffer.from(message({}))],
    ['deep nesting', deep],
    ['a message with an unknown field', message({ colour: 'blue' })],
    ['__proto__', message({}).replace('{', '{"__proto__":{"polluted":true},')],
    ['__proto__ as a key of the vector clock', message({}).replace('{"1":1}', '{"__proto__":1}')],
    ['a number that overflows', message({}).replace('"sentUs":1', '"sentUs":1e999')],
    ['a fraction', message({}).replace('"sentUs":1', '"sentUs":1.5')],
    [
      'the name of a property that every object has',
      message({ message: { kind: 'cristian.request', attempt: 'constructor' } }),
    ],
  ])('is disconnected after three malformed frames: %s', async (_, frame) => {
    const before = await rejected('malformed');
    const { socket, closed } = await connectPeer();
    for (let i = 0; i < 5; i++) socket.send(frame);
    expect((await closed).code).toBe(1008);
    expect((await rejected('malformed')) - before).toBe(3);
    expect(Object.prototype).not.toHaveProperty('polluted');
    await expectStillSynchronised();
  });

  it.each([
    ['a frame that is too large', 1009, ({ socket }: TestClient) => socket.send('x'.repeat(70_000))],
    [
      'two hundred tiny fragments',
      1008,
      ({ socket }: TestClient) => {
        for (let i = 0; i < 200; i++) socket.send('x', { fin: false });
      },
    ],
  ])('is refused with %s', async (_, code, send) => {
    const before = await rejected('overflow');
    const joined = await connectPeer();
    send(joined);
    expect((await joined.closed).code).toBe(code);
    expect((await rejected('overflow')) - before).toBe(1);
    await expectStillSynchronised();
  });

  it('is refused with invalid UTF-8', async () => {
    const before = await rejected('malformed');
    const { socket, closed } = await connectPeer();
    socket.send(Buffer.from([0xff, 0xfe]), { binary: false });
    expect((await closed).code).toBe(1007);
    expect((await rejected('malformed')) - before).toBe(1);
  });

  it('is refused once it floods', async () => {
    freezeRateLimiters();
    const before = await rejected('rate');
    const { socket, closed } = await connectPeer();
    for (let i = 0; i < 3_000; i++) socket.send(message({}));
    expect((await closed).code).toBe(1008);
    expect((await rejected('rate')) - before).toBe(1);
    await expectStillSynchronised();
  });

  it('cannot reset its rate limit by reconnecting', async () => {
    freezeRateLimiters();
    const first = await connectPeer();
    for (let i = 0; i < 3_000; i++) first.socket.send(message({}));
    await first.closed;
    const second = await connectPeer();
    for (let i = 0; i < 900; i++) second.socket.send(message({}));
    second.socket.close(1000);
    expect((await second.closed).code).toBe(1008);
  });

  it('is replaced by a later incarnation, but not by an earlier one', async () => {
    const first = await connectPeer();
    const second = await connectPeer();
    expect((await first.closed).code).toBe(1001);
    const { closed } = await authenticate(cluster, identityOf(cluster, 1, { incarnation: 1 }), victim);
    expect((await closed).code).toBe(4409);
    // A later incarnation that no longer answers does not block an earlier one for long.
    second.socket.pause();
    expect((await (await authenticate(cluster, identityOf(cluster, 1, { incarnation: 1 }), victim)).closed).code).toBe(
      1001,
    );
    second.socket.resume();
    second.socket.terminate();
  });
});

describe('a dialler', () => {
  it.each([
    ['with another key', 'bad_proof', { key: Buffer.alloc(32) }, 1, 'peer'],
    ['of another cluster', 'cluster', { cluster: 'another' }, 1, 'peer'],
    ['with an unknown id', 'peer', {}, 77, 'peer'],
    ['that the node should dial itself', 'peer', {}, 3, 'peer'],
    ['that uses the id of the node itself', 'peer', {}, victim, 'peer'],
    ['that claims to be the console', 'peer', {}, 1, 'console'],
  ] as const)('%s is refused', async (_, reason, change, id, as) => {
    const identity = identityOf(cluster, id, change);
    if (reason === 'bad_proof') {
      // The dialler cannot verify the victim's proof, but sends a proof of its own anyway.
      const { socket, closed } = await connect(cluster, victim, '/peer');
      const before = await authFailed(reason);
      socket.send(
        JSON.stringify({
          type: 'hello',
          role: 'peer',
          versions: { least: wireVersion, most: wireVersion },
          cluster: identity.cluster,
          from: 1,
          to: victim,
          incarnation: 1,
          nonce: 'ab'.repeat(32),
        }),
      );
      socket.send(JSON.stringify({ type: 'proof', proof: 'cd'.repeat(32) }));
      expect(await closed).toEqual({ code: 4401, reason });
      expect((await authFailed(reason)) - before).toBe(1);
      return;
    }
    const before = await authFailed(reason);
    const { closed } = await authenticate(cluster, identity, victim, as);
    expect(await closed).toEqual({ code: 4401, reason });
    expect((await authFailed(reason)) - before).toBe(1);
  });

  it('with another wire version is refused with that reason', async () => {
    const { socket, closed } = await connect(cluster, victim, '/peer');
    socket.send(
      JSON.stringify({
        type: 'hello',
        role: 'peer',
        versions: { least: 7, most: 9 },
        cluster: 'c',
        from: 1,
        to: victim,
        incarnation: 1,
        nonce: '00'.repeat(32),
      }),
    );
    expect(await closed).toEqual({ code: 4406, reason: 'version' });
  });

  it.each(['/peer', '/history'])('that sends a frame before the handshake is refused on %s', async (path) => {
    const before = await authFailed('malformed');
    const { socket, frames, closed } = await connect(cluster, victim, path);
    socket.send(path === '/peer' ? message({}) : JSON.stringify({ type: 'resume', since: 0 }));
    expect((await closed).code).toBe(4401);
    expect(frames).toEqual([]);
    expect((await authFailed('malformed')) - before).toBe(1);
  });

  it('that sends nothing is refused after a timeout', async () => {
    const before = await authFailed('timeout');
    const { closed } = await connect(cluster, victim, '/peer');
    expect((await closed).code).toBe(4401);
    expect((await authFailed('timeout')) - before).toBe(1);
  });

  it.each([
    ['/peer', 'from a web page', { origin: 'http://127.0.0.1' }, 403],
    ['/elsewhere', '(an unknown path)', {}, 404],
    ['/peer/', '(a trailing slash)', {}, 404],
  ])('of %s %s is refused', (path, _, headers, status) =>
    expect(connect(cluster, victim, path, headers)).rejects.toThrow(`status ${status}`),
  );

  it.each([
    ['send nothing', ''],
    ['never finish their request', 'GET /healthz HTTP/1.1\r\nHost: localhost\r\n'],
  ])('can connect beside three hundred connections that %s', async (_, partialRequest) => {
    const idleSockets = Array.from({ length: 300 }, () =>
      connectTcp(cluster.port(victim), '127.0.0.1').on('error', () => undefined),
    );
    onTestFinished(() => {
      for (const socket of idleSockets) socket.destroy();
    });
    await Promise.all(
      idleSockets.map((socket) => new Promise((resolve) => socket.write(partialRequest || '\r\n', resolve))),
    );
    const { outcome, socket } = await authenticate(cluster, identityOf(cluster, 1), victim);
    expect(outcome.ok).toBe(true);
    expect((await fetch(cluster.url(victim, '/healthz'))).status).toBe(200);
    expect(socket.readyState).toBe(socket.OPEN);
    socket.terminate();
  });

  it('that does not use HTTP is disconnected, and the node continues', async () => {
    const socket = connectTcp(cluster.port(victim), '127.0.0.1');
    socket.on('error', () => undefined);
    const closed = new Promise((resolve) => socket.once('close', resolve));
    socket.write('\u0000\u0001 nonsense\r\n\r\n');
    await closed;
    await expectStillSynchronised();
  });
});

describe('the routes', () => {
  it("accept only the cluster's names and IP addresses as Host", async () => {
    const port = cluster.port(victim);
    const statusFor = async (host: string) => (await sendRequest(port, '/state', { headers: { host } })).status;
    for (const host of [`localhost:${port}`, `127.0.0.1:${port}`, '[::1]', 'n2', 'N3:4100', '10.1.2.3'])
      expect(await statusFor(host), host).toBe(200);
    for (const host of ['evil.example', `evil.example:${port}`, 'localhost.evil.example'])
      expect(await statusFor(host), host).toBe(403);
    await expect(connect(cluster, victim, '/history', { host: 'evil.example' })).rejects.toThrow('status 403');
  });

  it('answer in HTTP/1.1 if a client offers an upgrade to HTTP/2', async () => {
    const headers = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': '' };
    expect(await sendRequest(cluster.port(victim), '/healthz', { headers })).toMatchObject({
      status: 200,
      text: '{"ok":true}',
    });
  });

  it.each([
    ['/healthz', 200, { ok: true }],
    ['/readyz', 200, { ready: true, missing: [] }],
    ['/elsewhere', 404, { error: 'not found' }],
    ['/peer', 404, { error: 'not found' }],
  ])('%s answers %i', async (path, status, body) => {
    const response = await fetch(cluster.url(victim, path));
    expect(response.status).toBe(status);
    expect(await response.json()).toEqual(body);
    expect(response.headers.get('x-powered-by')).toBeNull();
    expect(response.headers.get('content-security-policy')).toContain("default-src 'none'");
  });

  it('report why a node is not ready', async () => {
    const alone = await createLocalCluster('1', '2', '3');
    await alone.start(1);
    const response = await fetch(alone.url(1, '/readyz'));
    expect(response.status).toBe(503);
    expect(await response.json()).toEqual({
      ready: false,
      missing: [expect.stringContaining('1 of 3'), expect.stringContaining('unknown')],
    });
    await alone.close();
  });
});
