/** What a user reads during `docker compose up`. `ROUNDS` repeats each pair of a first and a second start. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { cluster, eventually, json, report } from '../helpers/e2e/cluster.ts';
import { releasesSince } from '../helpers/releases.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

const rounds = Number(process.env.ROUNDS ?? 1);
const members = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const services = [...members, 'mobile', 'laptop', 'ledger', 'console', 'prometheus', 'grafana', 'key'];
const here = await cluster({ LOG_FORMAT: '' });

beforeAll(() => here.compose('build', '--quiet'), 600_000);
afterAll(() => here.docker('image', 'rm', here.image));

/** Returns `docker compose` for the files `before`, followed by a file with this text. */
function composeWithFile(text, before = ['docker-compose.yml']) {
  const file = join(temporaryFolder(), 'compose.yml');
  writeFileSync(file, text);
  onTestFinished(() => here.compose('down', '--volumes', '--timeout', '2'));
  return (...args) => here.composeWith({ COMPOSE_FILE: [...before, file].join(delimiter) }, ...args);
}
const composeOn = (cpuset) =>
  composeWithFile(JSON.stringify({ services: Object.fromEntries(services.map((name) => [name, { cpuset }])) }));

const upWithoutMaster = (compose) =>
  compose('up', '--detach', '--no-build', ...services.filter((name) => name !== 'master'));

/** Runs `up`, and returns the log and the mean error of the members' clocks before and after they have met. */
async function watchStart(up, count = members.length) {
  const since = new Date().toISOString();
  await up();
  const readClocks = async () =>
    (await json(`${here.console}/api/state`)).nodes.flatMap(({ role, up, clock }) =>
      role === 'member' && up && clock.errorUs !== null ? [clock.errorUs / 1_000] : [],
    );
  const meanWhen = async (what, isSpread) => {
    const matches = (errors) => errors.length === count && isSpread(Math.max(...errors) - Math.min(...errors));
    return (await eventually(what, 120_000, readClocks, matches, 1_000)).reduce((a, b) => a + b) / count;
  };
  const beforeMs = await meanWhen('the clocks are apart', (ms) => ms > 900);
  const afterMs = await meanWhen('the clocks have met', (ms) => ms < 10);
  const readLog = () => here.compose('logs', '--no-color', '--no-log-prefix', '--since', since);
  const isComplete = (log) => count < members.length || log.includes('Ready:');
  const lines = (await eventually('the cluster is ready', 60_000, readLog, isComplete, 1_000)).split('\n');
  const having = (pattern) => lines.filter((line) => pattern.test(line));
  return { beforeMs, afterMs, having, warnings: having(/ (?:WARN|ERROR|FATAL) |level=(?:warn|error)/i) };
}

const cases = [
  { name: 'on two cores', cpuset: '0,1', maxStalls: 0 },
  { name: 'on one core', cpuset: '0', maxStalls: 2 },
].flatMap((one) => [one, { ...one, name: `${one.name}, with master 8 s late`, lateMs: 8_000 }]);

test.each(cases)('starts calmly $name', { timeout: rounds * 600_000 }, async ({ name, cpuset, maxStalls, lateMs }) => {
  const compose = composeOn(cpuset);
  async function up() {
    if (lateMs === undefined) return compose('up', '--detach', '--no-build');
    await upWithoutMaster(compose);
    // This delay is the fault that the test injects.
    await delay(lateMs);
    return compose('up', '--detach', '--no-build', '--no-deps', 'master');
  }
  for (let round = 0; round < rounds; round++)
    for (const [which, end] of Object.entries({ first: ['stop'], second: ['down', '--volumes'] })) {
      const { beforeMs, afterMs, having, warnings } = await watchStart(up);
      report(
        `${which} start ${name}: ${warnings.length} warnings, ${(afterMs - beforeMs).toFixed(1)} ms from the mean`,
      );
      expect.soft(having(/is now the leader/)).toEqual([expect.stringContaining('master:')]);
      expect.soft(having(/leaders|no winner|took 0\.00 ms/)).toEqual([]);
      expect.soft(warnings.filter((line) => !line.includes('too busy to run'))).toEqual([]);
      expect.soft(warnings.length, warnings.join('\n')).toBeLessThanOrEqual(maxStalls);
      expect.soft(having(/round 1: the mean is .* \/ 5 = /)).toHaveLength(1);
      expect.soft(Math.abs(afterMs - beforeMs)).toBeLessThan(10);
      await compose(...end);
    }
});

test('has one election and rejects no write, whatever was killed before the start', { timeout: 900_000 }, async () => {
  const compose = composeOn('0,1');
  const waitForState = (what, holds) => eventually(what, 60_000, () => json(`${here.console}/api/state`), holds, 250);
  await watchStart(() => compose('up', '--detach', '--no-build'));
  const leaders = members.toReversed();
  for (const kills of [1, 2, 4, 5]) {
    for (const [i, name] of leaders.slice(0, kills).entries()) {
      await compose('kill', name);
      await waitForState(`${name} is replaced`, ({ leader }) => leader === (leaders[i + 1] ?? null));
    }
    // After five kills, the other containers stay up, as they do for the button Restart all.
    if (kills < 5) await compose('down');
    const since = new Date().toISOString();
    await (kills < 5 ? compose('up', '--detach', '--no-build') : compose('start', ...members));
    const readLog = () => here.compose('logs', '--no-color', '--no-log-prefix', '--since', since);
    await eventually('the first round', 60_000, readLog, (log) => /master: first clock correction/.test(log), 1_000);
    await waitForState('the clocks have met', ({ spreadUs }) => spreadUs !== null && spreadUs < 10_000);
    await compose('run', '--rm', '-T', 'lockstep', 'enter', 'kmc');
    const log = await readLog();
    expect
      .soft(log.match(/\w+: (?:starts an election|is now the leader)/g), `${kills} kills`)
      .toEqual(['master: starts an election', 'master: is now the leader']);
    expect.soft(log, `${kills} kills`).not.toMatch(/rejected/);
    expect.soft(log, `${kills} kills`).toMatch(/the mean is .* \/ 5 = /);
  }
});

test('starts without a missing member, and says so once', async () => {
  const { having, warnings } = await watchStart(() => upWithoutMaster(composeOn('0,1')), 4);
  expect(warnings).toEqual([expect.stringContaining('waited for master')]);
  expect(having(/is now the leader/)).toEqual([expect.stringContaining('sols:')]);
  const { verdicts } = await json(`${here.console}/api/state`);
  expect(verdicts.filter(({ verdict }) => verdict === 'bug' || verdict === 'inconclusive')).toEqual([]);
});

test.each(releasesSince('0.3.0'))(
  'runs the Compose file of $version with the image of this checkout',
  async ({ commit }) => {
    const compose = composeWithFile(execFileSync('git', ['show', `${commit}:docker-compose.yml`]), []);
    const { having } = await watchStart(() => compose('up', '--detach', '--no-build'));
    expect(having(/starts without it/)).toEqual([]);
    const status = await compose('run', '--rm', '-T', 'lockstep', 'status', '--json');
    expect(JSON.parse(status)).toMatchObject({ leader: 'master' });
  },
);
