/**
 * Independent NTP clients read a node's clock, and must find the same error as the oracle. A minimal client always
 * runs, and chrony runs if it is installed.
 */
import { spawn } from 'node:child_process';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { env } from 'node:process';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import {
  createLocalCluster,
  type Env,
  type LocalCluster,
  waitUntilSynchronised,
} from '../../helpers/integration/node/local-cluster.ts';
import { until } from '../../helpers/until.ts';

let cluster: LocalCluster;
const sockets: Socket[] = [];
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.close();
  await cluster.close();
});

/** Starts a node whose NTP port has the same number as its TCP port. */
async function startNode(id: number, own: Env = {}): Promise<void> {
  await cluster.fork(cluster.env(id, { NTP_PORT: String(cluster.port(id)), ...own })).ready;
}

/**
 * Returns the wall clock at `performance.now() = 0`, in seconds. `Date` rounds down to milliseconds, so the largest
 * estimate is the most accurate.
 */
function wallZero(): number {
  const end = performance.now() + 20;
  let zero = 0;
  while (performance.now() < end) zero = Math.max(zero, Date.now() / 1e3 - performance.now() / 1e3);
  return zero;
}

const since1900 = 2_208_988_800;
const clientRequest = Buffer.alloc(48);
clientRequest[0] = 0x23;

async function ask(id: number, request: Buffer = clientRequest): Promise<Buffer> {
  const socket = createSocket('udp4');
  sockets.push(socket);
  const answered = once(socket, 'message', { signal: AbortSignal.timeout(60_000) });
  socket.send(request, cluster.port(id), '127.0.0.1');
  return (await answered)[0] as Buffer;
}

/** Measures the error of a node's clock, and its uncertainty, which is half the round trip. Both are in seconds. */
async function read(id: number): Promise<{ readonly error: number; readonly within: number }> {
  const readings = [];
  // Measured again for each reading, because the host may be adjusting its clock.
  const zero = wallZero();
  const wall = (): number => zero + performance.now() / 1e3;
  for (let i = 0; i < 8; i++) {
    const sent = wall();
    const answer = await ask(id);
    const received = wall();
    const [arrived, left] = [32, 40].map(
      (at) => answer.readUInt32BE(at) + answer.readUInt32BE(at + 4) / 2 ** 32 - since1900,
    ) as [number, number];
    readings.push({
      error: (arrived - sent + (left - received)) / 2,
      within: (received - sent - (left - arrived)) / 2,
    });
  }
  return readings.reduce((best, reading) => (reading.within < best.within ? reading : best));
}

const errorOf = async (id: number): Promise<number> => (await cluster.state(id)).clock.errorUs / 1e6;

/** chronyd is often outside the PATH of an ordinary user. */
const path = `${env.PATH}:/usr/sbin:/usr/local/sbin:/opt/homebrew/sbin`;

/**
 * Returns the output of chronyd when it queries a node without setting any clock, or `undefined` if it is not
 * installed.
 */
async function chronyd(id: number): Promise<string | undefined> {
  const server = `server 127.0.0.1 port ${cluster.port(id)} iburst`;
  const child = spawn('chronyd', ['-Q', '-t', '30', server], {
    env: { ...env, PATH: path },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
  }
  return new Promise((resolve) => {
    child.once('error', () => resolve(undefined));
    child.once('close', () => resolve(output));
  });
}

/**
 * The possible error of reading the host's wall clock in milliseconds, in either process. It is added to half a round
 * trip.
 */
const tolerance = 0.001;
/** The tolerance for chronyd, which does not print the lengths of its round trips. */
const aFewMs = 0.01;

describe("a node's clock", () => {
  it.for([1.234, -0.75])('is read by any client: wrong by %d s', async (error) => {
    cluster = await createLocalCluster('1');
    await startNode(1, { OFFSET_MS: String(error * 1e3) });
    await waitUntilSynchronised(cluster, 1);
    expect(await errorOf(1)).toBe(error);
    const seen = await read(1);
    expect(Math.abs(seen.error - error)).toBeLessThan(seen.within + tolerance);
  });

  it.for([1.234, -0.75])('is read by chronyd: wrong by %d s', async (error, { skip }) => {
    cluster = await createLocalCluster('1');
    await startNode(1, { OFFSET_MS: String(error * 1e3) });
    await waitUntilSynchronised(cluster, 1);
    const found = await chronyd(1);
    if (found === undefined) return skip('chronyd is not installed: apt-get install chrony');
    const [, wrongBy] = /System clock wrong by (-?\d+\.\d+) seconds/.exec(found) ?? expect.fail(found);
    expect(Math.abs(Number(wrongBy) - error)).toBeLessThan(aFewMs);
  });

  it('is read with its true error while it follows a leader, and is within its reported distance of that leader', async ({
    skip,
  }) => {
    cluster = await createLocalCluster('1', '2');
    await startNode(2, { OFFSET_MS: '400', DRIFT_PPM: '50' });
    await startNode(1, { OFFSET_MS: '-300', DRIFT_PPM: '-80' });
    await until('node 1 has slewed to the leader', async () => {
      const { status, clock } = await cluster.state(1);
      return (
        status === 'synchronized' && clock.offsetFromLeaderUs !== null && Math.abs(clock.offsetFromLeaderUs) < 3_000
      );
    });
    const before = await errorOf(1);
    const [own, leaders, answer] = [await read(1), await read(2), await ask(1)];
    const moved = Math.abs((await errorOf(1)) - before);
    expect(Math.abs(own.error - before)).toBeLessThan(own.within + moved + tolerance);

    expect([...answer.subarray(0, 2), ...answer.subarray(12, 16)]).toEqual([0x24, 2, 0, 0, 0, 2]);
    const distance = answer.readUInt32BE(4) / 2 ** 17 + answer.readUInt32BE(8) / 2 ** 16;
    expect(distance).toBeGreaterThan(0);
    expect(Math.abs(leaders.error - own.error)).toBeLessThan(
      distance + own.within + leaders.within + moved + tolerance,
    );
    expect([...(await ask(2)).subarray(0, 16)]).toEqual([
      0x24,
      1,
      0,
      0xed,
      ...Array(8).fill(0),
      ...Buffer.from('LOCL'),
    ]);

    const found = await chronyd(1);
    if (found === undefined) return skip('chronyd is not installed: apt-get install chrony');
    const [, wrongBy] = /System clock wrong by (-?\d+\.\d+) seconds/.exec(found) ?? expect.fail(found);
    const after = await errorOf(1);
    expect(Math.abs(Number(wrongBy) - (before + after) / 2)).toBeLessThan(Math.abs(after - before) + aFewMs);
  });

  it('sets the alarm flag while it has no leader', async () => {
    cluster = await createLocalCluster('1', '2');
    await startNode(1);
    const answer = await ask(1);
    expect([...answer.subarray(0, 2), answer.toString('ascii', 12, 16)]).toEqual([0xe4, 0, 'INIT']);
    expect(answer.subarray(16, 24)).toEqual(Buffer.alloc(8));
  });
});

describe('the NTP port', () => {
  const requests = (result: string): Promise<number> =>
    cluster.metric(1, `lockstep_ntp_requests_total{result="${result}"}`);

  it('ignores arbitrary bytes, and keeps answering', async () => {
    cluster = await createLocalCluster('1');
    await startNode(1);
    const socket = createSocket('udp4');
    sockets.push(socket);
    const answers: Buffer[] = [];
    socket.on('message', (bytes) => answers.push(bytes));
    // Leaves out valid client requests: mode 3, and version 1, which had no mode.
    const junk = fc.uint8Array({ maxLength: 1_400 }).filter(([first = 0]) => (first & 7) !== 3 && (first & 0x3f) !== 8);
    for (const bytes of await fc.sample(junk, { numRuns: 500 })) socket.send(bytes, cluster.port(1), '127.0.0.1');
    await until('they are counted', async () => (await requests('ignored')) > 100);
    expect((await ask(1, Buffer.concat([clientRequest, Buffer.alloc(1_000)]))).length).toBe(48);
    expect(answers).toEqual([]);
  });

  it('rate-limits an address, sends it a RATE warning, and answers again later', async () => {
    cluster = await createLocalCluster('1');
    await startNode(1);
    const socket = createSocket('udp4');
    sockets.push(socket);
    let answers = 0;
    const warnings: Buffer[] = [];
    socket.on('message', (bytes) => {
      if (bytes.toString('ascii', 12, 16) === 'RATE') warnings.push(bytes);
      else answers += 1;
    });
    const began = performance.now();
    for (let i = 0; i < 200; i++) socket.send(clientRequest, cluster.port(1), '127.0.0.1');
    await until(
      'the limit is reached',
      async () => (await requests('limited')) > 0 && (await requests('answered')) + (await requests('limited')) > 150,
    );
    expect(await requests('answered')).toBeLessThanOrEqual(50 + 20 * ((performance.now() - began) / 1e3));
    await until('its answers are here', async () => answers === (await requests('answered')));
    await until('a warning arrives', () => warnings.length > 0);
    expect(warnings.length).toBeLessThanOrEqual(1 + (performance.now() - began) / 1e3);
    expect([...(warnings[0] as Buffer).subarray(0, 2), warnings[0]?.length]).toEqual([0xe4, 0, 48]);
    await until('it is answered again', () => {
      socket.send(clientRequest, cluster.port(1), '127.0.0.1');
      return answers > 60;
    });
  });

  it('reports that it is in use, and is closed by default', async () => {
    cluster = await createLocalCluster('1', '2');
    const taken = createSocket('udp4');
    sockets.push(taken);
    await new Promise<void>((resolve) => taken.bind(cluster.port(1), '127.0.0.1', resolve));
    const { code, stderr } = await cluster.fork(cluster.env(1, { NTP_PORT: String(cluster.port(1)) })).ended;
    expect([code, stderr]).toEqual([
      78,
      `NTP_PORT=${cluster.port(1)} is in use: set it to another UDP port, or to off\n`,
    ]);
    await cluster.fork(cluster.env(1)).ready;
    expect(await cluster.state(1)).toMatchObject({ ntpPort: null });
  });
});
