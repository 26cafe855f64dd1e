/** The containers of the newest release are upgraded to this checkout, and keep their volumes. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { variables } from '../../services/common/config/variables.ts';
import { fetchHistory, fetchUncheckedState, sendCommand } from '../../services/lab/client/console-client.ts';
import { choosePorts } from '../../services/launcher/ports.ts';
import { compareTokens, type Register, type Term } from '../../shared/core/protocol.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { eventually } from '../helpers/e2e/cluster.ts';
import { unexplainedViolations } from '../helpers/integration/history-checks.ts';
import { extractRelease } from '../helpers/released-source.ts';
import { newestRelease } from '../helpers/releases.ts';

const MINUTE = 60_000;
const MEMBERS = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const OTHERS = ['mobile', 'ledger', 'console'];

const run = promisify(execFile);
const root = fileURLToPath(new URL('../..', import.meta.url));
const scratch = mkdtempSync(join(tmpdir(), 'lockstep-upgrade-'));
const project = `lockstep-upgrade-${process.pid}`;
const { console: port } = await choosePorts([], { base: 0, console: 0 });
const endpoint = { consoleUrl: `http://127.0.0.1:${port}`, token: randomUUID() };

/** A source tree with its Compose file, and the tag of its image. */
interface Build {
  readonly folder: string;
  readonly tag: string;
}

const released: Build = { folder: extractRelease(newestRelease.commit), tag: `upgrade-from-${newestRelease.commit}` };
const current: Build = { folder: root, tag: `upgrade-${process.pid}` };

/** Compose reads its settings from the environment, so those of the shell and of vitest (`MODE`) are left out. */
const settings = new Set([...Object.keys(variables), 'LOCKSTEP_BIND', 'VIEWER_TOKEN', 'ALLOWED_HOSTS', 'PUBLIC_URL']);
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !settings.has(name))),
  CONSOLE_PORT: String(port),
  OPERATOR_TOKEN: endpoint.token,
  // A node keeps its oscillator only while its drift stays the same. This is the changelog's upgrade step.
  DRIFTS: 'real',
  // Long timeouts keep a busy machine from starting elections.
  HEARTBEAT_MS: '1000',
  PING_MS: '10000',
  ELECTION_OK_MS: '2000',
  MUTEX_THINK_MS: '1000',
};

async function compose({ folder, tag }: Build, ...args: readonly string[]): Promise<string> {
  const command = ['compose', '--progress', 'quiet', '-p', project, ...args];
  return (await run('docker', command, { cwd: folder, env: { ...env, LOCKSTEP_VERSION: tag }, maxBuffer: 32 << 20 }))
    .stdout;
}

const start = (build: Build): Promise<string> => compose(build, 'up', '--detach', '--no-build', ...MEMBERS, ...OTHERS);

interface StateFile {
  readonly incarnation: number;
  readonly oscillator: object;
  readonly term: Term;
  readonly register: Register;
}

/**
 * Stops the cluster and returns its state files by service. The ledger stops first, so that no leader elected during
 * the shutdown writes.
 */
async function stopAndRead(build: Build): Promise<(name: string) => StateFile> {
  await compose(build, 'stop', 'ledger');
  await compose(build, 'stop');
  const files = new Map<string, StateFile>();
  for (const name of [...MEMBERS, 'mobile', 'ledger']) {
    const copy = join(scratch, `${name}.json`);
    const container = (await compose(build, 'ps', '--all', '--quiet', name)).trim();
    await run('docker', ['cp', `${container}:/var/lib/lockstep/node.json`, copy]);
    files.set(name, JSON.parse(readFileSync(copy, 'utf8')));
  }
  return (name) => files.get(name) ?? expect.fail(`no state file of ${name}`);
}

const waitFor = (what: string, condition: (state: StateView) => boolean) =>
  eventually(what, 3 * MINUTE, () => fetchUncheckedState(endpoint), condition);

/** Waits until all members follow the last of them, and the register has grown by five. */
async function waitForWrites(): Promise<StateView> {
  const leader = MEMBERS.at(-1);
  const follow = ({ nodes }: StateView) =>
    MEMBERS.every((name) => nodes.some((node) => node.name === name && node.up && node.leader === leader));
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
async function switchLocks(): Promise<void> {
  for (const mutex of ['raymond', 'central-lease']) {
    expect(await sendCommand(endpoint, { id: randomUUID(), verb: 'switch', args: [`mutex=${mutex}`] })).toMatchObject({
      ok: true,
    });
    await waitFor(`the lock is ${mutex}`, ({ setup }) => setup?.mutex === mutex);
    await waitForWrites();
  }
}

/** Checks that the ledger continues from `register`, and that the console reports no bug. */
async function expectWritesFrom(register: Register): Promise<void> {
  const { verdicts } = await waitForWrites();
  const history = await fetchHistory(endpoint);
  expect(history.find(({ kind }) => kind === 'ledger.recovered')).toMatchObject({ stored: true, ...register });
  const accepted = history.filter((event) => event.kind === 'ledger.accepted');
  expect(accepted[0]).toMatchObject({ part: 'open', value: register.value });
  expect(accepted.filter(({ stale }) => stale)).toEqual([]);
  expect(verdicts.map(({ rule }) => rule)).toContain('mutex.fencing');
  expect(unexplainedViolations(verdicts)).toEqual([]);
}

function expectProgress(before: (name: string) => StateFile, after: (name: string) => StateFile): void {
  for (const name of [...MEMBERS, 'mobile', 'ledger']) {
    expect(after(name), name).toMatchObject({
      format: 'lockstep-state',
      oscillator: before(name).oscillator,
    });
    expect(after(name).incarnation, name).toBeGreaterThan(before(name).incarnation);
  }
  for (const name of MEMBERS)
    expect(after(name).term.number, `term of ${name}`).toBeGreaterThan(before(name).term.number);
  const [old, now] = [before('ledger').register, after('ledger').register];
  expect(now.value).toBeGreaterThan(old.value);
  const order =
    now.generation - old.generation ||
    compareTokens(now.highest ?? expect.fail('no token'), old.highest ?? expect.fail('no token'));
  expect(order, 'order of the highest fencing tokens').toBeGreaterThan(0);
}

beforeAll(async () => {
  // The image of the release is kept for the next run.
  const { stdout } = await run('docker', ['image', 'ls', '--quiet', `lockstep/node:${released.tag}`]);
  if (stdout === '') await compose(released, 'build', '--quiet');
  await compose(current, 'build', '--quiet');
}, 15 * MINUTE);

afterAll(async () => {
  await compose(current, 'down', '--volumes', '--timeout', '2');
  await run('docker', ['image', 'rm', '--force', `lockstep/node:${current.tag}`]);
  rmSync(scratch, { recursive: true, force: true });
}, 3 * MINUTE);

test(
  `terms, register and fencing tokens continue after an upgrade from ${newestRelease.version}`,
  async () => {
    await start(released);
    await waitForWrites();
    await switchLocks();
    const before = await stopAndRead(released);
    expect(before('ledger').register.generation).toBeGreaterThanOrEqual(2);

    await start(current);
    await expectWritesFrom(before('ledger').register);
    expectProgress(before, await stopAndRead(current));
  },
  10 * MINUTE,
);
