/** What a user reads during `docker compose up`. */
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { shareOfDay } from '../../tools/suites/long/date.ts';
import { cluster, eventually, json } from '../helpers/e2e/cluster.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

const members = ['kmc', 'mit', 'tapmi', 'sols', 'master'];
const services = [...members, 'mobile', 'laptop', 'ledger', 'console', 'prometheus', 'grafana', 'key'];
const here = await cluster({ LOG_FORMAT: '' });

beforeAll(() => here.compose('build', '--quiet'), 600_000);
afterAll(() => here.docker('image', 'rm', here.image));

/** Returns a `docker compose` whose containers all run on these cores. */
function composeOn(cpuset) {
  const file = join(temporaryFolder(), 'compose.yml');
  writeFileSync(file, JSON.stringify({ services: Object.fromEntries(services.map((name) => [name, { cpuset }])) }));
  onTestFinished(() => here.compose('down', '--volumes', '--timeout', '2'));
  return (...args) => here.composeWith({ COMPOSE_FILE: ['docker-compose.yml', file].join(delimiter) }, ...args);
}

const upWithoutMaster = (compose) =>
  compose('up', '--detach', '--no-build', ...services.filter((name) => name !== 'master'));

/**
 * Runs `up`, and returns the log up to the time at which the members' clocks have met. Whether a node was too busy to run
 * depends on the machine, so `warnings` leaves that out.
 */
async function watchStart(up, count = members.length) {
  const since = new Date().toISOString();
  await up();
  const readClocks = async () =>
    (await json(`${here.console}/api/state`)).nodes.flatMap(({ role, up, clock }) =>
      role === 'member' && up && clock.errorUs !== null ? [clock.errorUs / 1_000] : [],
    );
  const waitForSpread = (what, isSpread) => {
    const matches = (errors) => errors.length === count && isSpread(Math.max(...errors) - Math.min(...errors));
    return eventually(what, 120_000, readClocks, matches, 1_000);
  };
  await waitForSpread('the clocks are apart', (ms) => ms > 900);
  await waitForSpread('the clocks have met', (ms) => ms < 100);
  const readLog = () => here.compose('logs', '--no-color', '--no-log-prefix', '--since', since);
  const isComplete = (log) => count < members.length || log.includes('Ready:');
  const lines = (await eventually('the cluster is ready', 60_000, readLog, isComplete, 1_000)).split('\n');
  const having = (pattern) => lines.filter((line) => pattern.test(line));
  const warnings = having(/ (?:WARN|ERROR|FATAL) |level=(?:warn|error)/i);
  return { having, warnings: warnings.filter((line) => !line.includes('too busy to run')) };
}

test('starts calmly on one core, and again with master 8 s late', { timeout: 600_000 }, async () => {
  const compose = composeOn('0');
  const starts = {
    first: () => compose('up', '--detach', '--no-build'),
    async second() {
      await upWithoutMaster(compose);
      // This delay is the fault that the test injects.
      await delay(8_000);
      await compose('up', '--detach', '--no-build', '--no-deps', 'master');
    },
  };
  for (const [which, up] of Object.entries(starts)) {
    const { having, warnings } = await watchStart(up);
    expect.soft(having(/is now the leader/), which).toEqual([expect.stringContaining('master:')]);
    expect.soft(having(/leaders|no winner|took 0\.00 ms/), which).toEqual([]);
    expect.soft(warnings, which).toEqual([]);
    expect.soft(having(/round 1: the mean is .* \/ 5 = /), which).toHaveLength(1);
    await compose('stop');
  }
});

test('has one election and rejects no write, whatever was killed before the start', { timeout: 900_000 }, async () => {
  const compose = composeOn('0,1');
  const waitForState = (what, holds) => eventually(what, 60_000, () => json(`${here.console}/api/state`), holds, 250);
  await watchStart(() => compose('up', '--detach', '--no-build'));
  const leaders = members.toReversed();
  for (const kills of [...shareOfDay([1, 2, 4]), 5]) {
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
    await waitForState('the clocks have met', ({ spreadUs }) => spreadUs !== null && spreadUs < 100_000);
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
