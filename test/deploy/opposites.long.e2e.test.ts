/** Each of Docker's ways to take a node away is undone by its opposite, and the console says what is true meanwhile. */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { eventually, named, pressButton, type Running, start, whileDisconnected } from '../helpers/e2e/cluster.ts';

const deadlineMs = 120_000;
const names = ['master', 'mobile', 'ledger'];

let running: Running;
const untilState = (what: string, satisfies) => eventually(what, deadlineMs, running.observed.latest, satisfies);
const untilAllAre = (state: string) =>
  untilState(`${names} are ${state}`, (now) => names.every((name) => named(now, name).state === state));
const untilWhole = () =>
  untilState(
    'all nodes run, and master leads',
    ({ leader, nodes }) => leader === 'master' && nodes.every(({ up }) => up),
  );

beforeAll(async () => {
  running = await start();
  await untilWhole();
});
afterAll(() => running?.end());

test.each([
  ['kill', 'start', 'down'],
  ['stop', 'start', 'down'],
  ['pause', 'unpause', 'unreachable'],
])('%s is undone by %s', async (verb, opposite, state) => {
  await running.here.compose(verb, ...names);
  await untilAllAre(state);
  await running.here.compose(opposite, ...names);
  await untilWhole();
});

test('network disconnect is undone by network connect', async () => {
  await whileDisconnected(running.here, names, () => untilAllAre('unreachable'));
  await untilWhole();
});

test('restart undoes a kill from the web UI, also right after it', async () => {
  const before = named(running.observed.latest(), 'sols').incarnation;
  await pressButton(running.here, 'kill', 'sols');
  await running.here.compose('restart', 'sols');
  await untilState('sols runs again', (now) => named(now, 'sols').incarnation > before);
});

test('a container that is missing from CLUSTER waits, and the console names it', async () => {
  const { here } = running;
  onTestFinished(() => here.compose('rm', '--stop', '--force', 'p6'));
  await here.compose('up', '--detach', '--no-build', '--no-deps', 'p6');
  await untilState('the console knows of node 6', ({ unlistedId }) => unlistedId === 6);
  expect(await here.compose('logs', 'p6')).not.toContain('and starts again');
  expect(await here.compose('logs', 'console')).toContain('Node 6 has a container');
});
