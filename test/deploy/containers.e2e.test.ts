/**
 * The cluster as a user starts it, with `docker compose up`: real containers and real kills. The tests share one
 * cluster and depend on their order, because starting it is slow.
 */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { startChromium } from '../helpers/browser/chromium.ts';
import { readLeaders, readVerdicts } from '../helpers/browser/past.ts';
import {
  type Cluster,
  clockNodes,
  errorBoundOf,
  eventually,
  hasCorrectBound,
  inStep,
  json,
  loggedErrors,
  named,
  pressButton,
  type Running,
  report,
  since,
  start,
  type Watch,
  whileDisconnected,
} from '../helpers/e2e/cluster.ts';
import { Owner } from '../helpers/e2e/owner.ts';
import { deviations } from '../helpers/unit/posture.ts';

const NODES = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop'];
const SECOND = 1_000;
/** A limit against hanging, for each condition that a test waits for. */
const DEADLINE = 90 * SECOND;
const US_PER_SECOND = 1_000_000;

let here: Cluster;
let observed: Watch;
let end: Running['end'] | undefined;

let upAt = 0;

beforeAll(async () => {
  ({ here, observed, end, began: upAt } = await start());
}, 600 * SECOND);

afterAll(() => end?.(), 120 * SECOND);

describe('the clocks', () => {
  test('synchronise', async () => {
    const state = await eventually(
      'all in step',
      DEADLINE,
      () => observed.latest(),
      (latest) => inStep(latest),
    );
    report(
      `in step ${since(upAt)} after up: spread ${state.spreadUs} us, bounds ${state.nodes.map(({ clock }) => clock.boundUs).join(', ')} us`,
    );
    expect(state).toMatchObject({ world: 'docker', leader: 'master', truth: 'one-host' });
    expect(clockNodes(state).map(({ name }) => name)).toEqual(NODES);
    expect(state.nodes.filter(({ role, up }) => role === 'ledger' && up)).toHaveLength(1);
  });
});

describe('Prometheus', () => {
  interface Answer {
    readonly status: string;
    readonly data: { readonly result: readonly { readonly metric: Record<string, string> }[] };
  }
  const query = (expr: string) => json<Answer>(`${here.prometheus}/api/v1/query?query=${encodeURIComponent(expr)}`);
  const nodesOf = ({ data }: Answer) => data.result.map(({ metric }) => metric.node ?? '').sort();

  test('scrapes every node, the ledger and the console', async () => {
    await eventually(
      'all targets up',
      DEADLINE,
      () => query('up{job="lockstep"} == 1'),
      (answer) => answer.data.result.length === NODES.length + 2,
    );
    // The last scrape may be older than the first synchronisation of a node.
    for (const series of [
      'lockstep_clock_error_seconds',
      'lockstep_clock_offset_from_leader_seconds',
      'lockstep_clock_true_offset_from_leader_seconds',
      'lockstep_clock_offset_bound_seconds',
    ])
      await expect.poll(async () => nodesOf(await query(series)), { message: series }).toEqual([...NODES].sort());
    await expect.poll(async () => nodesOf(await query('lockstep_clock_spread_seconds'))).toEqual(['console']);
  });
});

test('no container has logged an error since the first start', async () =>
  expect(await loggedErrors(here)).toEqual([]));

describe('the service `lockstep`', () => {
  const lockstep = async (...args: readonly string[]) =>
    JSON.parse(await here.compose('run', '--rm', '-T', 'lockstep', ...args, '--json'));

  test('gives a command to the cluster, with the token of the console', async () => {
    expect(await lockstep('enter', 'kmc')).toMatchObject({ ok: true, world: 'docker' });
  });
});

describe('a container', () => {
  test('logs as text unless LOG_FORMAT is set', async () => {
    const output = await here.composeWith({ LOG_FORMAT: '' }, 'run', '--rm', '--no-deps', '-T', 'key');
    expect(output).toMatch(/^\d\d:\d\d:\d\d\.\d{3} INFO {2}key: kept the existing cluster key/m);
  });

  test('is declared with the required security settings, after all variables are substituted', async () => {
    expect(
      deviations(JSON.parse(await here.composeWith({ NO_NEW_PRIVILEGES: 'true' }, 'config', '--format', 'json'))),
    ).toEqual([]);
  });

  test('is run with those settings by the engine', async () => {
    const ids = (await here.compose('ps', '--quiet')).trim().split('\n');
    const containers: Inspected[] = JSON.parse(await here.docker('inspect', ...ids));
    expect(containers).toHaveLength(NODES.length + 4);
    for (const { Name, Config, HostConfig } of containers) {
      expect(HostConfig, Name).toMatchObject({
        ReadonlyRootfs: true,
        Privileged: false,
        CapAdd: null,
        CapDrop: ['ALL'],
      });
      expect(HostConfig.SecurityOpt, Name).toEqual(['no-new-privileges:false']);
      expect(Config.User, Name).not.toMatch(/^(|0|root)(:.*)?$/);
      expect(HostConfig.Binds?.join() ?? '', Name).not.toContain('docker.sock');
      for (const bindings of Object.values(HostConfig.PortBindings ?? {}))
        for (const { HostIp } of bindings) expect(HostIp, Name).toBe('127.0.0.1');
    }
  });

  test('prints commands that need no Node on the host', async () => {
    const output = await here.compose('run', '--rm', '-T', 'lockstep', 'exercise');
    expect(output).toContain('docker compose run --rm lockstep exercise bully');
    expect(output).not.toContain('npx');
  });

  test('has no setuid or setgid file', async () => {
    const find = ['find', '/', '-xdev', '-type', 'f', '-perm', '/6000'];
    expect(await here.docker('run', '--rm', '--network=none', '--user=root', here.image, ...find)).toBe('');
  });

  test('cannot gain privileges at all with NO_NEW_PRIVILEGES=true', async () => {
    const run = ['run', '--rm', '--no-deps', '-T', 'key', 'cat', '/proc/self/status'];
    expect(await here.composeWith({ NO_NEW_PRIVILEGES: 'true' }, ...run)).toMatch(/^NoNewPrivs:\s+1$/m);
  });

  test('runs as an ordinary user, cannot write its own files, and has no package manager', async () => {
    const probe = `
      const { writeFileSync, existsSync, statSync } = require('node:fs');
      let written; try { writeFileSync('/app/x', ''); written = true } catch (error) { written = error.code }
      const key = statSync('/run/lockstep/cluster.key');
      console.log(JSON.stringify({ uid: process.getuid(), written, npm: existsSync('/usr/local/bin/npm'),
        dev: existsSync('/app/node_modules/vitest'), key: [key.size, (key.mode & 0o777).toString(8)] }))`;
    const seen = JSON.parse(await here.compose('exec', '-T', 'kmc', 'node', '-e', probe));
    expect(seen).toEqual({ uid: 1000, written: 'EROFS', npm: false, dev: false, key: [32, '400'] });
  });
});

describe('a killed member', () => {
  let incarnation = 0;

  test('is shown as down, and the others stay synchronised', async () => {
    incarnation = named(observed.latest(), 'mit').incarnation ?? 0;
    const killed = performance.now();
    await here.compose('kill', 'mit');
    await eventually(
      'mit is down',
      DEADLINE,
      () => named(observed.latest(), 'mit').up,
      (isUp) => !isUp,
    );
    report(`mit seen down ${since(killed)} after the kill`);
    const first = observed.answers.length - 1;
    const atUs = () => named(observed.latest(), 'kmc').clock.clockUs ?? 0;
    const downUs = atUs();
    await eventually('ten seconds on the clocks', DEADLINE, atUs, (now) => now - downUs >= 10 * US_PER_SECOND);
    await eventually('the others in step', DEADLINE, observed.latest, (latest) => inStep(latest, ['mit']));
    const meanwhile = observed.answers.slice(first);
    const others = meanwhile.flatMap((state) => clockNodes(state).filter(({ name }) => name !== 'mit'));
    expect(meanwhile.length).toBeGreaterThan(10);
    expect(meanwhile.filter((state) => named(state, 'mit').up)).toEqual([]);
    expect(others.filter(({ up, clock }) => !up || clock.status !== 'synchronized')).toEqual([]);
  });

  test('is synchronised within 15 seconds after its process is up', async () => {
    const started = performance.now();
    await here.compose('start', 'mit');
    report(`the engine took ${since(started)} to start mit`);
    await eventually('mit is up', DEADLINE, observed.latest, (state) => named(state, 'mit').up);
    const node = await eventually(
      'mit is back within its bound',
      15 * SECOND,
      () => named(observed.latest(), 'mit'),
      (mit) => mit.up && mit.clock.status === 'synchronized' && hasCorrectBound(mit),
    );
    report(`mit within its bound ${since(started)} after its start: ${JSON.stringify(errorBoundOf(node))}`);
    expect(node.incarnation).toBeGreaterThan(incarnation);
  });
});

test('a reloaded page shows the same past as one that watched, also after a restart of the console', async () => {
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const owner = await Owner.of({ here, observed });
  onTestFinished(() => owner.close());
  const [watcher, reloaded] = [await browser.newPage(), await browser.newPage()];
  for (const page of [watcher, reloaded]) await page.goto(here.console);
  const read = async (page) => ({ ...(await readLeaders(page)), ...(await readVerdicts(page)) });
  /** Reloads one page, and returns what both show once the last lines of "What happened" match. */
  const compare = async (happened: RegExp) => {
    await reloaded.reload();
    const [, shown] = await eventually(
      `both pages show ${happened}`,
      DEADLINE,
      () => Promise.all([read(watcher), read(reloaded)]),
      (both) =>
        happened.test(both[1].incidents.join('\n')) &&
        new Set(both.map(({ twoLeadersS, ...past }) => JSON.stringify(past))).size === 1,
    );
    return shown;
  };
  const follow = (leaders: string) =>
    eventually(
      `the members follow ${leaders}`,
      DEADLINE,
      observed.latest,
      ({ nodes }) => nodes.flatMap(({ role, leader }) => (role === 'member' ? [leader] : [])).join() === leaders,
    );

  await here.compose('kill', 'master');
  await follow('sols,sols,sols,sols,');
  await compare(/master crashed.*sols became the leader/s);
  await owner.watch(4);
  await here.compose('start', 'master');
  await follow('master,master,master,master,master');
  const afterStart = await compare(/master restarted.*master became the leader/s);
  expect(afterStart.bars).toEqual(
    expect.arrayContaining(['sols', 'master'].map((name) => expect.stringContaining(name))),
  );
  expect(afterStart.twoLeadersS).toBeLessThan(2);

  await owner.press('partition', 'kmc,mit,tapmi/sols,master');
  await follow('tapmi,tapmi,tapmi,master,master');
  await owner.watch(3);
  const split = /The network was partitioned.*tapmi became the leader/s;
  expect((await compare(split)).twoLeadersS).toBeGreaterThan(2);

  await here.compose('restart', 'console');
  await owner.expectAgreement();
  const afterRestart = await compare(split);
  expect(afterRestart.twoLeadersS).toBeGreaterThan(2);
  // Only the stored run tells of master's first process.
  expect(afterRestart.incidents.join()).toContain('master crashed');
  await owner.press('heal');
  await follow('master,master,master,master,master');
  await eventually('all are in step', DEADLINE, observed.latest, (state) => inStep(state));
});

describe('the console, without access to the engine', () => {
  const sendCommand = (verb: string, ...args: readonly string[]) => pressButton(here, verb, ...args);

  test('pauses a member for five seconds', async () => {
    const first = observed.answers.length;
    await sendCommand('pause', 'kmc', '5s');
    const isPaused = (state) => !named(state, 'kmc').up && state.faults.length === 1;
    await eventually('kmc is down', DEADLINE, observed.latest, () => observed.answers.slice(first).some(isPaused));
    await eventually(
      'kmc goes on',
      DEADLINE,
      observed.latest,
      (state) => named(state, 'kmc').up && state.faults.length === 0,
    );
    const stalls = [...(await here.compose('logs', '--no-log-prefix', 'kmc')).matchAll(/"forUs":(\d+)/g)].map(
      ([, us]) => Number(us),
    );
    report(
      `in a pause of 5 s, kmc reported a stall of ${Math.max(...stalls) / US_PER_SECOND} s, which may be up to 0.1 s too short`,
    );
    expect(Math.max(...stalls)).toBeGreaterThanOrEqual(4.9 * US_PER_SECOND);
  });

  test('kills the leader, which stays down when its container restarts, until it receives restart', async () => {
    await sendCommand('kill', 'master');
    await eventually('sols leads', DEADLINE, observed.latest, ({ leader }) => leader === 'sols');
    const down = ', and stays down';
    await eventually(
      'it is started again',
      DEADLINE,
      () => here.compose('logs', '--no-log-prefix', 'master'),
      (log) => log.includes(down),
    );
    expect(observed.latest()).toMatchObject({ leader: 'sols', faults: [{ verb: 'kill', args: ['master'] }] });
    await sendCommand('restart', 'master');
    await eventually(
      'master leads, and all are in step',
      DEADLINE,
      observed.latest,
      (state) => state.leader === 'master' && inStep(state),
    );
  });

  test('partitions the network: each side has a leader, the verdict names the cut, and healing leaves one leader', async () => {
    const followed = ({ nodes }: ReturnType<Watch['latest']>): string =>
      nodes.flatMap(({ role, leader }) => (role === 'member' ? [leader] : [])).join();
    const split = performance.now();
    await sendCommand('partition', 'kmc,mit/tapmi,sols,master');
    await eventually(
      'two lead',
      DEADLINE,
      observed.latest,
      (state) => followed(state) === 'mit,mit,master,master,master',
    );
    report(`two lead ${since(split)} after the network was split`);
    const oneLeaderVerdict = ({ verdicts }: ReturnType<Watch['latest']>) =>
      verdicts.find(({ rule }) => rule === 'election.one-leader');
    await eventually('the verdict names the cut', DEADLINE, observed.latest, (state) => {
      const found = oneLeaderVerdict(state);
      return found?.verdict === 'expected-violation' && found.detail.includes('was cut');
    });
    const healed = performance.now();
    await sendCommand('heal');
    await eventually(
      'all follow master',
      DEADLINE,
      observed.latest,
      (state) => followed(state) === 'master,master,master,master,master',
    );
    report(`one leads ${since(healed)} after it was healed`);
    await eventually('all are in step', DEADLINE, observed.latest, (state) => inStep(state));
  });
});

describe('two members that were disconnected from the network', () => {
  const cutOff = ['kmc', 'sols'];
  const areUp = (): boolean[] => cutOff.map((name) => named(observed.latest(), name).up);

  test('reconnect at their new addresses and synchronise, and the highest member leads', async () => {
    let again = 0;
    await whileDisconnected(here, cutOff, async () => {
      await eventually('both are down', DEADLINE, areUp, (up) => !up.includes(true));
      const atUs = () => named(observed.latest(), 'mit').clock.clockUs ?? 0;
      const cutUs = atUs();
      // Longer than one end needs to give up the connection, so that the other end is left with a half-open one.
      await eventually('ten seconds on the clocks', DEADLINE, atUs, (now) => now - cutUs >= 10 * US_PER_SECOND);
      again = performance.now();
    });
    await eventually('both are up again', DEADLINE, areUp, (up) => !up.includes(false));
    report(`seen again ${since(again)} after their network was back`);
    // sols was its own leader while it was alone, and may lead the cluster until master takes over.
    await eventually(
      'all in step again, with the highest',
      DEADLINE,
      observed.latest,
      (latest) => inStep(latest) && latest.leader === 'master',
    );
  });
});

test('every error bound in every state was correct', () => {
  const bounds = observed.answers.flatMap(({ nodes }) => nodes.flatMap((node) => errorBoundOf(node) ?? []));
  report(`${bounds.length} claims in ${observed.answers.length} answers`);
  expect(bounds.length).toBeGreaterThan(50 * NODES.length);
  expect(bounds.filter(({ gapUs, boundUs }) => gapUs > boundUs)).toEqual([]);
});

interface Inspected {
  readonly Name: string;
  readonly Config: { readonly User: string };
  readonly HostConfig: {
    readonly SecurityOpt: readonly string[];
    readonly Binds: readonly string[] | null;
    readonly PortBindings: Readonly<Record<string, readonly { readonly HostIp: string }[]>> | null;
  };
}
