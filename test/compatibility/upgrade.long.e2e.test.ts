/**
 * Containers are restarted with their volumes kept: after an upgrade from each release to this checkout, and with fewer
 * members. `UPGRADE_FROM=oldest,newest` limits the releases; the list may also have versions, such as `0.5.0`.
 */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { variables } from '../../services/common/config/variables.ts';
import { fetchHistory, fetchState, sendCommand } from '../../services/lab/client/console-client.ts';
import { choosePorts } from '../../services/lab/launcher/ports.ts';
import { compareTokens, type Register, type Term } from '../../shared/core/protocol.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { eventually } from '../helpers/e2e/cluster.ts';
import { unexplainedViolations } from '../helpers/integration/history-checks.ts';
import { extractRelease } from '../helpers/released-source.ts';
import { type Release, releasesSince } from '../helpers/releases.ts';

const MINUTE = 60_000;
const FIVE = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const TEN = [...FIVE, 'p6', 'p7', 'p8', 'p9', 'p10'];
const OTHERS = ['mobile', 'ledger', 'console'];

const run = promisify(execFile);
const root = fileURLToPath(new URL('../..', import.meta.url));
const scratch = mkdtempSync(join(tmpdir(), 'lockstep-upgrade-'));
const project = `lockstep-upgrade-${process.pid}`;
const { console: port } = await choosePorts([], { base: 0, console: 0 });
const endpoint = { consoleUrl: `http://127.0.0.1:${port}`, token: randomUUID() };

/** A source tree with its Compose file, the tag of its image, and options for Compose. */
interface Build {
  readonly folder: string;
  readonly tag: string;
  readonly options?: readonly string[];
}

const all = releasesSince('0.1.0');
const findRelease = (name: string): Release => ({ oldest: all[0], newest: all.at(-1) })[name] ?? releasesSince(name)[0];
const chosen = process.env.UPGRADE_FROM?.match(/[^, ]+/g)?.map(findRelease) ?? all;
const releases = chosen.map((release) => ({
  ...release,
  folder: extractRelease(release.commit),
  tag: `upgrade-from-${release.commit}`,
}));
const current: Build = { folder: root, tag: `upgrade-${process.pid}` };
const ten: Build = { ...current, options: ['--profile', 'ten', '--env-file', 'ten.env'] };

/** Compose reads its settings from the environment, so those of the shell and of vitest (`MODE`) are left out. */
const settings = new Set([...Object.keys(variables), 'LOCKSTEP_BIND', 'VIEWER_TOKEN', 'ALLOWED_HOSTS', 'PUBLIC_URL']);
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !settings.has(name))),
  CONSOLE_PORT: String(port),
  OPERATOR_TOKEN: endpoint.token,
  // A slow pace, so that thirteen containers on two cores do not suspect each other.
  HEARTBEAT_MS: '2000',
  PING_MS: '10000',
  ELECTION_OK_MS: '2000',
  CLOCK_PERIOD_MS: '10000',
  MUTEX_THINK_MS: '3000',
};

async function compose({ folder, tag, options = [] }: Build, ...args: readonly string[]): Promise<string> {
  const command = ['compose', '--progress', 'quiet', '-p', project, ...options, ...args];
  return (await run('docker', command, { cwd: folder, env: { ...env, LOCKSTEP_VERSION: tag }, maxBuffer: 32 << 20 }))
    .stdout;
}

/** The image of a release is kept for the next run. */
async function startRelease(released: Build): Promise<void> {
  const { stdout } = await run('docker', ['image', 'ls', '--quiet', `lockstep/node:${released.tag}`]);
  if (stdout === '') await compose(released, 'build', '--quiet');
  await compose(released, 'up', '--detach', '--no-build', ...FIVE, ...OTHERS);
}

interface StateFile {
  readonly version?: number;
  readonly incarnation: number;
  readonly oscillator: object;
  readonly term: Term;
  readonly register: Register;
}

/**
 * Stops the cluster and returns its state files by service. The ledger stops first, so that no leader elected during
 * the shutdown writes.
 */
async function stopAndRead(build: Build, members: readonly string[]): Promise<(name: string) => StateFile> {
  await compose(build, 'stop', 'ledger');
  await compose(build, 'stop');
  const files = new Map<string, StateFile>();
  for (const name of [...members, 'mobile', 'ledger']) {
    const copy = join(scratch, `${name}.json`);
    const container = (await compose(build, 'ps', '--all', '--quiet', name)).trim();
    await run('docker', ['cp', `${container}:/var/lib/lockstep/node.json`, copy]);
    files.set(name, JSON.parse(readFileSync(copy, 'utf8')));
  }
  return (name) => files.get(name) ?? expect.fail(`no state file of ${name}`);
}

const waitFor = (what: string, condition: (state: StateView) => boolean) =>
  eventually(what, 3 * MINUTE, () => fetchState(endpoint), condition);

/** Waits until all of `members` follow the last of them, and the register has grown by five. */
async function waitForWrites(members: readonly string[]): Promise<StateView> {
  const leader = members.at(-1);
  const follow = ({ nodes }: StateView) =>
    members.every((name) => nodes.some((node) => node.name === name && node.up && node.leader === leader));
  const { ledger } = await waitFor(
    `all follow ${leader}`,
    (state) => follow(state) && typeof state.ledger?.value === 'number',
  );
  return waitFor(
    'five more writes are accepted',
    (state) => follow(state) && (state.ledger?.value ?? 0) >= (ledger?.value ?? 0) + 5,
  );
}

/** Switches to another lock and back, which raises the generation of the fencing tokens by two. */
async function switchLocks(members: readonly string[]): Promise<void> {
  for (const mutex of ['raymond', 'central-lease']) {
    expect(await sendCommand(endpoint, { id: randomUUID(), verb: 'switch', args: [`mutex=${mutex}`] })).toMatchObject({
      ok: true,
    });
    await waitFor(`the lock is ${mutex}`, ({ setup }) => setup?.mutex === mutex);
    await waitForWrites(members);
  }
}

/**
 * Starts the cluster on its volumes, and checks that the ledger continues from `register` and that the console reports
 * no bug.
 */
async function startFrom(register: Register, build: Build, members: readonly string[]): Promise<void> {
  await compose(build, 'up', '--detach', ...members, ...OTHERS);
  const { verdicts } = await waitForWrites(members);
  const history = await fetchHistory(endpoint);
  expect(history.find(({ kind }) => kind === 'ledger.recovered')).toMatchObject({ stored: true, ...register });
  const accepted = history.filter((event) => event.kind === 'ledger.accepted');
  expect(accepted[0]).toMatchObject({ part: 'open', value: register.value });
  expect(accepted.filter(({ stale }) => stale)).toEqual([]);
  expect(verdicts.map(({ rule }) => rule)).toContain('mutex.fencing');
  expect(unexplainedViolations(verdicts)).toEqual([]);
}

function expectProgress(before: (name: string) => StateFile, after: (name: string) => StateFile): void {
  for (const name of [...FIVE, 'mobile', 'ledger']) {
    expect(after(name), name).toMatchObject({
      format: 'lockstep-state',
      version: 3,
      oscillator: before(name).oscillator,
    });
    expect(after(name).incarnation, name).toBeGreaterThan(before(name).incarnation);
  }
  for (const name of FIVE) expect(after(name).term.number, `term of ${name}`).toBeGreaterThan(before(name).term.number);
  const [old, now] = [before('ledger').register, after('ledger').register];
  expect(now.value).toBeGreaterThan(old.value);
  const order =
    now.generation - old.generation ||
    compareTokens(now.highest ?? expect.fail('no token'), old.highest ?? expect.fail('no token'));
  expect(order, 'order of the highest fencing tokens').toBeGreaterThan(0);
}

beforeAll(async () => {
  await compose(current, 'build', '--quiet');
}, 15 * MINUTE);

afterEach(() => compose(ten, 'down', '--volumes', '--timeout', '2'), 3 * MINUTE);

afterAll(async () => {
  await run('docker', ['image', 'rm', '--force', `lockstep/node:${current.tag}`]);
  rmSync(scratch, { recursive: true, force: true });
}, 3 * MINUTE);

test.each(releases)(
  'terms, register and fencing tokens continue after an upgrade from release $version',
  async (released) => {
    await startRelease(released);
    await waitForWrites(FIVE);
    await switchLocks(FIVE);
    const before = await stopAndRead(released, FIVE);
    expect(before('ledger').version).toBe(released.stateVersion);
    expect(before('ledger').register.generation).toBeGreaterThanOrEqual(2);

    await startFrom(before('ledger').register, current, FIVE);
    expectProgress(before, await stopAndRead(current, FIVE));
  },
  10 * MINUTE,
);

test(
  'the ledger accepts writes after lock switches with ten members and a restart with five',
  async () => {
    await compose(ten, 'up', '--detach', ...TEN, ...OTHERS);
    await waitForWrites(TEN);
    await switchLocks(TEN);
    const before = await stopAndRead(ten, FIVE);
    expect(before('ledger').register.generation).toBeGreaterThanOrEqual(2);
    expect(before('ledger').register.highest?.term.node, 'issuer of the highest token').toBeGreaterThan(FIVE.length);
    await compose(ten, 'down');

    await startFrom(before('ledger').register, current, FIVE);
    expectProgress(before, await stopAndRead(current, FIVE));
  },
  10 * MINUTE,
);
