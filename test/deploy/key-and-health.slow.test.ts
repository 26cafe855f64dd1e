/** Tests the programs that only containers run, as real processes: the key, the scrape targets and the health check. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { hasFileModes } from '../helpers/platform.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

interface Run {
  readonly code: number;
  readonly out: string;
  readonly error: string;
}

async function run(program: string, file: string, env: Record<string, string>, ...args: string[]): Promise<Run> {
  const child = spawn(program, [`services/node/${file}`, ...args], {
    env: { PATH: process.env.PATH ?? '', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let out = '';
  let error = '';
  child.stdout.on('data', (chunk) => {
    out += chunk;
  });
  child.stderr.on('data', (chunk) => {
    error += chunk;
  });
  const [code] = await once(child, 'close');
  return { code, out, error };
}

describe('the scrape targets', () => {
  const write = (CLUSTER: string, file: string) => run(process.execPath, 'targets.ts', { CLUSTER }, file);

  test('are the nodes of CLUSTER, and replace those of an earlier start', async () => {
    const folder = temporaryFolder();
    const file = join(folder, 'targets.json');
    writeFileSync(file, '[{"targets":["old:4100"]}]');
    expect(await write('7=phone:device@[::1]:4200, 1=a@node-0.nodes:4100', file)).toEqual({
      code: 0,
      out: '',
      error: '',
    });
    expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual([
      { targets: ['node-0.nodes:4100'], labels: { node: 'a', role: 'member' } },
      { targets: ['[::1]:4200'], labels: { node: 'phone', role: 'device' } },
    ]);
    expect(readdirSync(folder)).toEqual(['targets.json']);
  });

  test('are not written if CLUSTER is invalid', async () => {
    const folder = temporaryFolder();
    const error = 'CLUSTER id 1 is used by more than one node\n';
    expect(await write('1=a@a:1,1=b@b:1', join(folder, 'targets.json'))).toEqual({ code: 78, out: '', error });
    expect(readdirSync(folder)).toEqual([]);
  });

  test('name the file that cannot be written', async () => {
    const file = join(temporaryFolder(), 'missing', 'targets.json');
    expect(await write('1=a@a:1', file)).toMatchObject({ code: 78, error: expect.stringContaining(file) });
  });
});

describe('the key', () => {
  const directory = mkdtempSync(join(tmpdir(), 'lockstep-key-'));
  const file = join(directory, 'cluster.key');
  const makeKey = (KEY_FILE: string) => run(process.execPath, 'key.ts', { KEY_FILE });
  const write = () => makeKey(file);
  afterEach(() => rmSync(file, { force: true }));
  afterAll(() => rmSync(directory, { recursive: true }));

  test('is 32 bytes that only its owner may read', async () => {
    expect((await write()).code).toBe(0);
    expect(readFileSync(file)).toHaveLength(32);
    if (hasFileModes) expect(statSync(file).mode & 0o777).toBe(0o400);
  });

  test('is kept if it exists', async () => {
    await write();
    const key = readFileSync(file);
    expect((await write()).out).toContain('kept');
    expect(readFileSync(file)).toEqual(key);
  });

  test('replaces an invalid file, and differs each time', async () => {
    writeFileSync(file, 'too short', { mode: 0o400 });
    expect((await write()).out).toContain('written');
    const first = readFileSync(file);
    rmSync(file, { force: true });
    await write();
    expect(first).toHaveLength(32);
    expect(readFileSync(file)).not.toEqual(first);
  });

  test('logs JSON unless LOG_FORMAT is text', async () => {
    expect(JSON.parse((await write()).out)).toMatchObject({ level: 'info', node: 'key', file, key: 'written' });
    const { out } = await run(process.execPath, 'key.ts', { KEY_FILE: file, LOG_FORMAT: 'text' });
    expect(out.slice('00:00:00.000 '.length)).toBe(`INFO  key: kept the existing cluster key in ${file}\n`);
  });

  test('is not written if LOG_FORMAT is invalid', async () => {
    const ended = await run(process.execPath, 'key.ts', { KEY_FILE: file, LOG_FORMAT: 'xml' });
    expect(ended).toEqual({ code: 78, out: '', error: 'LOG_FORMAT=xml is invalid: expected text or json\n' });
    expect(existsSync(file)).toBe(false);
  });

  test('fails if its folder is missing', async () => {
    expect((await makeKey(join(directory, 'missing', 'cluster.key'))).code).not.toBe(0);
  });
});

// The script is for containers, and Windows has no bash.
describe.skipIf(process.platform === 'win32')('the health check', () => {
  let TMPDIR = '';
  beforeEach(() => {
    TMPDIR = mkdtempSync(join(tmpdir(), 'lockstep-health-'));
  });
  afterEach(() => rmSync(TMPDIR, { recursive: true }));
  const check = (env: Record<string, string>) => run('bash', 'health.sh', { TMPDIR, ...env });

  async function serve(answer: RequestListener): Promise<number> {
    const server: Server = createServer(answer).listen(0, '127.0.0.1');
    await once(server, 'listening');
    onTestFinished(() => {
      server.closeAllConnections();
      server.close();
    });
    return (server.address() as AddressInfo).port;
  }
  const healthz: (status: number) => RequestListener = (status) => (request, response) =>
    response.writeHead(request.url === '/healthz' ? status : 404).end();

  test('finds a node by its own entry in CLUSTER', async () => {
    const port = await serve(healthz(200));
    const cluster = `1=kmc@kmc:1,11=p11@p11:1,101=mobile:device@mobile:${port}`;
    expect(await check({ CLUSTER: cluster, NODE_ID: '1' })).toMatchObject({ code: 1 });
    expect(await check({ CLUSTER: cluster, NODE_ID: '101' })).toMatchObject({ code: 0, error: '' });
  });

  test('finds the console by the port of its metrics', async () => {
    expect(await check({ CLUSTER: '1=kmc@kmc:1', METRICS_PORT: String(await serve(healthz(200))) })).toMatchObject({
      code: 0,
    });
  });

  test('reports an unhealthy status code', async () => {
    const port = String(await serve(healthz(503)));
    expect(await check({ METRICS_PORT: port })).toMatchObject({ code: 1, error: expect.stringContaining('503') });
  });

  test('waits before the next request after a success, but not after a failure', async () => {
    const METRICS_PORT = String(await serve(healthz(200)));
    const HEALTH_EVERY = '0.4';
    const took = async (env: Record<string, string>): Promise<number> => {
      const began = performance.now();
      await check({ HEALTH_EVERY, ...env });
      return performance.now() - began;
    };
    await took({ METRICS_PORT });
    expect(existsSync(join(TMPDIR, 'answered'))).toBe(true);
    expect(await took({ METRICS_PORT })).toBeGreaterThan(400);
    await took({ METRICS_PORT: '1' });
    expect(existsSync(join(TMPDIR, 'answered'))).toBe(false);
  });

  test('times out if the server accepts the request and never replies', async () => {
    const port = String(await serve(() => undefined));
    expect(await check({ METRICS_PORT: port, HEALTH_WITHIN: '0.2' })).toMatchObject({
      code: 1,
      error: expect.stringContaining('no answer'),
    });
  });
});
