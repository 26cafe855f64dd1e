/** What an owner does to the cluster in containers. The variables STEPS and OWNER_SEED change the random sequence. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stream } from '../../shared/core/random.ts';
import { report, start } from '../helpers/e2e/cluster.ts';
import { Owner } from '../helpers/e2e/owner.ts';

const { STEPS = 20, OWNER_SEED = 1 } = process.env;
const random = stream(Number(OWNER_SEED), 'owner');
const pick = (list) => list[Math.floor(random() * list.length)];

let running;
let owner;
beforeAll(async () => {
  running = await start();
  owner = await Owner.of(running);
}, 600_000);
afterAll(async () => {
  owner?.close();
  await running?.end();
}, 120_000);

/** A service that is not running is brought back more often than a running one is hit, so most of the cluster runs. */
async function useDocker(except) {
  const containers = Object.entries(await owner.containers()).filter(([service]) => service !== except);
  const broken = containers.filter(([, state]) => state !== 'running');
  const favourites = containers.filter(([service]) => service === 'master' || service === 'console');
  const [service, state] = pick(random() < 0.25 * broken.length ? broken : [...containers, ...favourites]);
  const verbs = {
    running: ['kill', 'stop', 'pause', 'restart'],
    paused: ['unpause', 'unpause', 'kill', 'restart'],
    exited: ['start', 'start', 'restart'],
  };
  await owner.docker(pick(verbs[state]), service);
}

async function useWebUi() {
  const [{ nodes, leader, faults }, containers] = [await owner.state(), await owner.containers()];
  const reachable = nodes.filter(({ name }) => containers[name] === 'running');
  const [up, killed] = [true, false].map((isUp) => reachable.filter((n) => n.up === isUp).map(({ name }) => name));
  const members = nodes.filter(({ role }) => role === 'member').map(({ name }) => name);
  const side = [...new Set([pick(members), pick(members)])];
  const partition = ['partition', `${side}/${members.filter((name) => !side.includes(name))}`];
  const command = pick([
    ...[leader, pick(up)].flatMap((name) => (name == null ? [] : [['kill', name]])),
    ...[...killed, ...killed, pick(up)].flatMap((name) => (name === undefined ? [] : [['restart', name]])),
    ['scramble'],
    ...(faults.some(({ verb }) => verb === 'partition') ? [['heal'], ['heal']] : [partition]),
  ]);
  const answer = await owner.press(...command);
  // The page turns this button off while it cannot work.
  if (!/there is no leader|too few nodes/.test(answer.error))
    expect(answer, command.join(' ')).toMatchObject({ ok: true });
}

async function expectFreeMemory() {
  const used = await owner.memory();
  report(`memory in % of the limit: ${used.map(({ service, percent }) => `${service} ${percent}`).join(', ')}`);
  expect(used.filter(({ percent }) => percent > 200 / 3)).toEqual([]);
}

test('tells the truth through three rounds of Kill the leader and Restart', async () => {
  await owner.expectRecovery();
  for (let round = 0; round < 3; round += 1) await owner.killAndRestartLeader();
  await owner.expectRecovery();
});

test('a console that restarts keeps its token, and finds the partition', async () => {
  await owner.expectRecovery();
  await owner.press('partition', 'kmc,mit/tapmi,sols,master');
  await owner.docker('restart', 'console');
  await owner.expectAgreement();
  await expect.poll(async () => (await owner.state()).faults).toMatchObject([{ verb: 'partition' }]);
  await owner.watch(10);
  await expectFreeMemory();
  await owner.expectRecovery();
});

test(`${STEPS} random steps with the seed ${OWNER_SEED}`, { timeout: 0 }, async () => {
  const first = owner.story.length;
  while (owner.story.length - first < STEPS) {
    await (random() < 0.6 ? useDocker() : useWebUi());
    const { console: state } = await owner.containers();
    if (state !== 'running') {
      // The console must also find out what happened without it.
      await useDocker('console');
      await owner.docker(state === 'paused' ? 'unpause' : 'start', 'console');
    }
    await owner.expectAgreement();
    await owner.watch(pick([0, 1, 3, 9]));
  }
  report(owner.story.slice(first).join('; '));
  await owner.expectRecovery();
  await expectFreeMemory();
  const { verdicts } = await owner.state();
  report(
    verdicts
      .map(({ rule, verdict, detail }) => (verdict === 'holds' ? '' : `${rule} ${verdict}: ${detail}\n`))
      .join(''),
  );
});
