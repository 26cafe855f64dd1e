/** The console as a separate program, as in a container: it monitors running nodes and has no launcher. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { consoleEnvironment } from '../../../services/launcher/environment.ts';
import { type Launcher, launch } from '../../../services/launcher/launcher.ts';
import { choosePorts } from '../../../services/launcher/ports.ts';
import { privateFolder } from '../../../services/launcher/run-file.ts';
import { sendRequest } from '../../helpers/integration/console/web-client.ts';

const script = fileURLToPath(new URL('../../../services/console/main.ts', import.meta.url));
const NODE_COMPILE_CACHE = join(privateFolder(), 'compiled');
const nodes = clusterOf(1);

let launcher: Launcher;
beforeAll(async () => {
  launcher = await launch({ nodes, ports: { base: 0, console: 0 }, env: { MODE: 'classic', LOG_LEVEL: 'warn' } });
});
afterAll(() => launcher.stop());

function startConsole(env: Readonly<Record<string, string>>) {
  const child = spawn(process.execPath, [script], {
    env: { NODE_COMPILE_CACHE, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let err = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    err += text;
  });
  const lines: string[] = [];
  const reader = createInterface(child.stdout).on('line', (line) => lines.push(line));
  const finished = new Promise<{ readonly code: number | null; readonly err: string }>((resolve) =>
    child.once('close', (code) => resolve({ code, err })),
  );
  return {
    lines,
    finished,
    stop: () => child.kill('SIGTERM'),
    waitForLine: (pattern: RegExp) =>
      new Promise<string>((resolve) => reader.on('line', (line) => pattern.test(line) && resolve(line))),
  };
}

async function secondConsoleSettings(): Promise<{
  readonly env: Readonly<Record<string, string>>;
  readonly console: number;
  readonly metrics: number;
}> {
  const own = await choosePorts([], { base: 0, console: 0 });
  const env = {
    ...consoleEnvironment(nodes, {}, launcher.workspace),
    RUNTIME: 'docker',
    CONSOLE_PORT: `${own.console}`,
    METRICS_PORT: `${own.base + 100}`,
  };
  return { env, console: own.console, metrics: own.base + 100 };
}

describe('the console', () => {
  it('reports once that all nodes are up, and prints its URLs', async () => {
    const { env, console } = await secondConsoleSettings();
    const program = startConsole({ ...env, PUBLIC_URL: 'http://classroom:9000', OPERATOR_TOKEN: 'token-token-token' });
    const last = await program.waitForLine(/Try:/);
    const report = program.lines.filter((line) => line !== '' && !line.startsWith('{'));
    expect(report).toEqual([
      '  Ready: all nodes are up, and their clocks are synchronised.',
      '  Web UI        http://classroom:9000/#token=token-token-token',
      '  Grafana       http://127.0.0.1:3000     Prometheus  http://127.0.0.1:9090',
      '  Leader kmc (term 1)   spread not known yet',
      last,
    ]);
    expect(last).toBe('  Open a second terminal. Try:  docker compose kill kmc');

    const headers = { authorization: 'Bearer token-token-token', 'content-type': 'application/json' };
    const response = await sendRequest(console, '/api/commands', {
      method: 'POST',
      headers,
      body: '{"id":"a","verb":"stop","args":["kmc"]}',
    });
    expect(response).toMatchObject({
      status: 200,
      text: '{"ok":false,"error":"run: docker compose stop kmc","shellCommand":"docker compose stop kmc"}',
    });

    program.stop();
    expect((await program.finished).code).toBe(0);
    expect(program.lines.filter((line) => /Leader/.test(line))).toHaveLength(1);
  });

  it('on Kubernetes, suggests kubectl, links to no Grafana, and lists targets that resolve in the namespace of the caller', async () => {
    const { env, console, metrics } = await secondConsoleSettings();
    const CLUSTER = env.CLUSTER.replaceAll('127.0.0.1', 'localhost');
    const program = startConsole({ ...env, CLUSTER, KUBERNETES_NAMESPACE: 'lab', OPERATOR_TOKEN: 'token-token-token' });
    expect(await program.waitForLine(/Try:/)).toMatch(
      /Try: {2}kubectl -n lab exec localhost -- \/etc\/lockstep\/control.sh kill$/,
    );
    expect(program.lines.join('\n')).not.toMatch(/Grafana|Prometheus|compose/);
    const headers = { authorization: 'Bearer token-token-token', 'content-type': 'application/json' };
    const response = await sendRequest(console, '/api/commands', {
      method: 'POST',
      headers,
      body: '{"id":"a","verb":"stop","args":["kmc"]}',
    });
    expect(JSON.parse(response.text).error).toBe('run: kubectl -n lab exec localhost -- /etc/lockstep/control.sh stop');
    for (const suffix of ['', '.lab', '.lab.svc', '.lab.svc.cluster.local']) {
      const [first] = JSON.parse(
        (await sendRequest(metrics, '/targets', { headers: { host: `console${suffix}:4100` } })).text,
      );
      expect(first).toEqual({
        targets: [`localhost${suffix}:${/:(\d+)/.exec(CLUSTER)?.[1]}`],
        labels: { node: 'kmc', role: 'member' },
      });
    }
  });

  it('logs JSON in the same format as a node, or text if LOG_FORMAT is text', async () => {
    const line = await startConsole((await secondConsoleSettings()).env).waitForLine(/the leader is kmc/);
    expect(JSON.parse(line)).toMatchObject({
      level: 'info',
      time: expect.stringMatching(/^\d{4}-.+Z$/),
      node: 'console',
      leader: 'kmc',
    });
    const text = await startConsole({ ...(await secondConsoleSettings()).env, LOG_FORMAT: 'text' }).waitForLine(
      /the leader is kmc/,
    );
    expect(text).toMatch(/^\d\d:\d\d:\d\d\.\d{3} INFO {2}console: the leader is kmc/);
  });

  it('is ready once a node reports, and exports the metrics of the registry', async () => {
    const { env, metrics } = await secondConsoleSettings();
    const program = startConsole(env);
    await program.waitForLine(/started, monitoring/);
    expect(await sendRequest(metrics, '/healthz')).toMatchObject({ status: 200, text: '{"ok":true}' });
    await expect.poll(async () => (await sendRequest(metrics, '/readyz')).status).toBe(200);
    const readiness = async () => JSON.parse((await sendRequest(metrics, '/readyz')).text);
    await expect.poll(readiness, { timeout: 30_000 }).toEqual({ ready: true, missing: [] });
    for (const path of ['/healthz', '/metrics']) {
      expect(await sendRequest(metrics, path, { method: 'HEAD' })).toMatchObject({ status: 200, text: '' });
      expect((await sendRequest(metrics, `${path}?probe=1`)).status).toBe(200);
    }
    expect((await sendRequest(metrics, '/metrics', { headers: { host: 'evil.example' } })).status).toBe(403);
    const { text, headers } = await sendRequest(metrics, '/metrics');
    expect(headers['content-type']).toContain('text/plain');
    // A verdict needs the first events of the nodes.
    for (const line of [
      'lockstep_clock_spread_seconds Nan',
      'lockstep_console_viewers 0',
      'lockstep_rule_verdict{rule="clock.bound",verdict="holds"} 1',
      'lockstep_rule_verdict{rule="clock.monotonic",verdict="bug"} 0',
      'lockstep_rule_violations_total{rule="clock.bound",verdict="bug"} 0',
    ])
      await expect.poll(async () => (await sendRequest(metrics, '/metrics')).text).toContain(line);
    expect(text).toMatch(/^lockstep_build_info\{version="[\d.]+",wire="\d+",node_version="26\.[\d.]+"\} 1$/m);
    const unknown = await sendRequest(metrics, '/api/state');
    expect([unknown.status, JSON.parse(unknown.text)]).toEqual([404, { error: 'not found' }]);
  });

  it('is not ready while no node is up, and reports how many it expects', async () => {
    const { env, metrics } = await secondConsoleSettings();
    const absent = await choosePorts(nodes, { base: 0, console: 0 });
    const { CLUSTER } = consoleEnvironment(nodes, {}, { ...launcher.workspace, ports: absent });
    await startConsole({ ...env, CLUSTER }).waitForLine(/started, monitoring/);
    const { status, text } = await sendRequest(metrics, '/readyz');
    expect([status, JSON.parse(text)]).toEqual([
      503,
      { ready: false, missing: [`a node: none of the ${nodes.length} nodes is reporting`] },
    ]);
  });

  it('does not start with an invalid environment, and lists every error', async () => {
    const { env } = await secondConsoleSettings();
    const { code, err } = await startConsole({
      ...env,
      CLUSTER: 'kmc',
      RHO_PPM: 'some',
      KEY_FILE: '/nowhere/key',
      LOG_FORMAT: 'xml',
    }).finished;
    expect(code).toBe(78);
    expect(err.trim().split('\n')).toHaveLength(4);
    expect(err).toContain('LOG_FORMAT=xml is invalid: expected text or json');
  });

  it('does not start on a port that is in use', async () => {
    const { env } = await secondConsoleSettings();
    const { code, err } = await startConsole({ ...env, CONSOLE_PORT: `${launcher.ports.console}` }).finished;
    expect([code, err]).toEqual([
      78,
      `console: port ${launcher.ports.console} is in use: set CONSOLE_PORT=${launcher.ports.console + 1}\n`,
    ]);
  });
});
