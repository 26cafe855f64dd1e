/** The environment variables of the console: defaults, and all errors reported together. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readConfig } from '../../../services/console/config.ts';
import { Dispatcher } from '../../../shared/checkers/dispatcher.ts';
import { writeHistory } from '../../../shared/histories/file/history.ts';
import { replayOf } from '../../../shared/histories/replay/replay.ts';
import { clockAssumptionsOf } from '../../../shared/scenarios/scenario.ts';
import { releasedFiles, releasedPath } from '../../helpers/released-files.ts';
import { parseHistory } from '../../helpers/released-history.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-test-'));
afterAll(() => rmSync(folder, { recursive: true }));
const KEY_FILE = join(folder, 'key');
writeFileSync(KEY_FILE, Buffer.alloc(32));
const CLUSTER = '1=kmc@kmc:4100,101=mobile:device@mobile:4100';

it('has defaults for everything except the cluster and its key', () => {
  const read = readConfig({ CLUSTER, KEY_FILE, OPERATOR_TOKEN: '' });
  if (!read.ok) expect.fail(read.errors.join());
  expect(read.config).toMatchObject({
    listenHost: '0.0.0.0',
    consolePort: 8080,
    metricsPort: 4100,
    runtime: 'docker',
    clocks: { rho: 200 },
    publicUrl: 'http://127.0.0.1:8080',
  });
  expect(read.config.access.operatorToken).toMatch(/^[0-9a-f]{32}$/);
  expect([...read.config.access.hosts]).toEqual(['localhost', '127.0.0.1', '[::1]']);
});

it('passes the clock period to the checkers', () =>
  expect(readConfig({ CLUSTER, KEY_FILE, CLOCK_PERIOD_MS: '60000' })).toMatchObject({
    ok: true,
    config: { clocks: { period: 60_000_000 } },
  }));

it('makes a new token for each start without a token file', () => {
  const tokens = [1, 2]
    .map(() => readConfig({ CLUSTER, KEY_FILE }))
    .map((read) => (read.ok ? read.config.access.operatorToken : ''));
  expect(tokens[0]).not.toBe(tokens[1]);
});

it('keeps the token of its file, unless that is damaged or another is set', () => {
  const TOKEN_FILE = join(folder, 'token');
  const tokenWith = (text, more) => {
    writeFileSync(TOKEN_FILE, text);
    return configWith({ TOKEN_FILE, ...more }).access.operatorToken;
  };
  expect(tokenWith('the-earlier-token\n')).toBe('the-earlier-token');
  expect(tokenWith('the-earlier-token\n', { OPERATOR_TOKEN: 'the-configured-token' })).toBe('the-configured-token');
  expect(tokenWith('the-ear')).toMatch(/^[0-9a-f]{32}$/);
});

it.each(releasedFiles('*/console-token'))('keeps the token in %s', (name) => {
  const TOKEN_FILE = releasedPath(name);
  expect(`${configWith({ TOKEN_FILE }).access.operatorToken}\n`).toBe(readFileSync(TOKEN_FILE, 'utf8'));
});

it('allows the configured host names', () => {
  const read = readConfig({
    CLUSTER,
    KEY_FILE,
    ALLOWED_HOSTS: 'Lab-PC.local,10.0.0.7',
    PUBLIC_URL: 'http://classroom:9000',
  });
  if (!read.ok) expect.fail(read.errors.join());
  expect([...read.config.access.hosts].slice(3)).toEqual(['classroom', 'lab-pc.local', '10.0.0.7']);
  expect([...read.config.access.origins]).toEqual([
    'http://classroom:9000',
    'https://lab-pc.local',
    'https://10.0.0.7',
  ]);
});

it.each([
  ['http://classroom:9000', ''],
  ['https://hub.example/user/ada/lab/', '/user/ada/lab'],
])('finds in %s the base path "%s"', (PUBLIC_URL, basePath) =>
  expect(readConfig({ CLUSTER, KEY_FILE, PUBLIC_URL })).toMatchObject({ ok: true, config: { access: { basePath } } }),
);

it('reports all errors together, and hides tokens', () => {
  const read = readConfig({
    CLUSTER: '1=kmc',
    KEY_FILE: join(folder, 'none'),
    CONSOLE_PORT: '99999',
    RUNTIME: 'mars',
    RHO_PPM: '-1',
    OPERATOR_TOKEN: 'too short',
  });
  if (read.ok) expect.fail('was accepted');
  expect(read.errors).toHaveLength(6);
  const message = read.errors.join('\n');
  for (const part of [
    'CONSOLE_PORT=99999 is invalid: expected a port, 1 to 65535',
    'RUNTIME=mars',
    'RHO_PPM=-1',
    'OPERATOR_TOKEN=...',
    'CLUSTER entry "1=kmc"',
    'KEY_FILE=',
  ])
    expect(message).toContain(part);
  expect(message).not.toContain('too short');
});

function configWith(env) {
  const read = readConfig({ CLUSTER: '1=kmc@kmc:4100,2=mit@mit:4100', KEY_FILE, ...env });
  return read.ok ? read.config : expect.fail(read.errors.join());
}

/** The scenario that `replay` builds from a history that was exported under this configuration. */
function replayed({ recorded }) {
  const run = {
    release: '0.2.0',
    runtime: 'docker',
    config: recorded,
    switches: [],
    caveats: [],
    fromUs: 0,
    untilUs: 1,
  };
  const header = {
    seq: 1,
    node: 1,
    incarnation: 1,
    trueUs: 0,
    clockUs: 0,
    lamport: 1,
    vector: {},
    hybrid: { l: 0, c: 0 },
  };
  return replayOf(
    parseHistory(writeHistory({ run }, [{ ...header, kind: 'node.started', name: 'kmc', role: 'member' }])),
  ).run.scenario;
}

it('records the real SETTLE_MS, and allows the first correction no further delay', () => {
  const config = configWith({ SETTLE_MS: '3000' });
  expect(config.recorded).toMatchObject({ berkeley: { settle: 3e6 }, cristian: { settle: 3e6 } });
  const setup = { heldFor: 0, berkeley: { settle: 3e6 }, cristian: { settle: 3e6 } };
  expect(config.clocks.setup).toMatchObject(setup);
  expect(clockAssumptionsOf(replayed(config)).setup).toMatchObject(setup);
});

it('allows for the wait for Prometheus that a history of 0.15.0 records', () => {
  const config = configWith({});
  const old = { ...config, recorded: { ...config.recorded, prometheusWait: 60e6 } };
  expect(clockAssumptionsOf(replayed(old)).setup.heldFor).toBe(60e6);
});

it('ignores WAIT_FOR_PROMETHEUS of 0.15.0', () =>
  expect(configWith({ WAIT_FOR_PROMETHEUS: 'http://prometheus:9090' }).recorded).toEqual(configWith({}).recorded));

it.each([
  [{}, []],
  [{ LINK_LOSS: '0.5' }, [{ assumption: 'no-loss', of: [] }]],
  [
    { LINKS: 'duplicate all 0.5; lose KMC:2 1 5s' },
    [{ assumption: 'no-loss', of: [1, 2], until: Number.POSITIVE_INFINITY }],
  ],
])('knows how %j affects heartbeats', (env, expected) =>
  expect(
    [new Dispatcher(configWith(env).faults).faults.findSilenceCause({ since: 9e6, at: 9e6 }, 1, 2) ?? []].flat(),
  ).toMatchObject(expected),
);

it('records LINKS for replay', () =>
  expect(replayed(configWith({ LINKS: 'lose kmc:mit 1' })).links).toMatchObject([
    { verb: 'lose', links: { from: ['kmc'], to: ['mit'] } },
  ]));

it('reads the runtime', () =>
  expect(readConfig({ CLUSTER, KEY_FILE, RUNTIME: 'processes' })).toMatchObject({ config: { runtime: 'processes' } }));

it.each([
  [{}, undefined, 'http://127.0.0.1:3000'],
  [{ SWARM_STACK: 'lab' }, { name: 'swarm', stack: 'lab' }, null],
  [{ KUBERNETES_NAMESPACE: 'lab' }, { name: 'kubernetes', namespace: 'lab', pods: { kmc: 'node-0' } }, null],
  [{ KUBERNETES_NAMESPACE: 'lab', RUNTIME: 'processes' }, undefined, null],
])('reads the orchestrator from %o, and links to Grafana only under Compose', (env, orchestrator, grafanaUrl) =>
  expect(readConfig({ CLUSTER: '1=kmc@node-0.nodes:4100', KEY_FILE, ...env })).toMatchObject({
    ok: true,
    config: { orchestrator, grafanaUrl },
  }),
);
