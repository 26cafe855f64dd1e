/** What the console says about the clocks is true, whatever happens to them. */
import { expect, it } from 'vitest';
import { stream } from '../../../shared/core/random.ts';
import { watchClockAnswers } from '../../helpers/swarm/clock-answers.ts';
import { ownerFaults, withDrifts } from '../../helpers/swarm/owner-faults.ts';
import { connectStore } from '../../helpers/swarm/page.ts';
import { isReplay, swarm } from '../../helpers/swarm/swarm.ts';
import { WatchedCluster } from '../../helpers/swarm/watched-cluster.ts';

const withSign = (pick, sizesUs) => pick([1, -1]) * pick(sizesUs);
const clockFaults = {
  'jump beyond the panic limit': (cluster, id, _, pick) =>
    cluster.step(id, withSign(pick, [1_010e6, 1_500e6, 3_600e6])),
  'jump within the panic limit': (cluster, id, _, pick) => cluster.step(id, withSign(pick, [15_000, 3e6, 60e6, 990e6])),
  freeze(cluster, id, lasts) {
    cluster.injectClockFault(id, { fault: 'freeze' });
    cluster.after(2 * lasts, () => cluster.injectClockFault(id, { fault: 'thaw' }));
  },
  strobe(cluster, id, lasts, pick) {
    cluster.injectClockFault(id, { fault: 'strobe', by: withSign(pick, [30_000, 200_000, 5e6]) });
    cluster.after(2 * lasts, () => cluster.injectClockFault(id, { fault: 'steady' }));
  },
  'lone leader'(cluster, _id, lasts, pick) {
    const members = cluster.nodes.filter(({ role }) => role === 'member').map(({ id }) => id);
    for (const id of members) cluster.kill(id);
    cluster.after(1, () => cluster.start(pick(members)));
    cluster.after(8 + lasts, () => cluster.start(pick(members)));
  },
};

/** Returns the kinds of answer that the views gave. */
function playAndAskAboutClocks(seed) {
  const random = stream(seed, 'clocks');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const [members, clock] = [pick([2, 3, 4, 5, 5]), pick(['berkeley', 'berkeley', 'cristian'])];
  const drifts = seed % 2 === 0 ? 'large' : 'real';
  const cluster = new WatchedCluster(seed, { ...withDrifts(members, drifts), clock, mutex: undefined });
  const store = connectStore(cluster);
  const ids = cluster.nodes.map(({ id }) => id);
  const [story, faultsUs] = [[`${members} members, ${clock}, ${drifts} drifts`], []];
  const { ask, finish } = watchClockAnswers(cluster, store, faultsUs, () => `after:\n${story.join('\n')}\n`);
  const [updateStore, after] = [cluster.onTick, cluster.after.bind(cluster)];
  cluster.onTick = () => {
    updateStore();
    ask();
  };
  // Every fault begins and ends in such an action.
  cluster.after = (seconds, action) => {
    faultsUs.push(cluster.sim.now() + Math.round(seconds * 1e6));
    after(seconds, action);
  };
  for (const id of ids) cluster.after(0.3 * random(), () => cluster.start(id));
  cluster.after(0.3 * random(), () => cluster.startConsole());
  cluster.run(pick([3, 10, 10]));
  for (let left = 1 + Math.floor(3 * random()); left > 0; left -= 1) {
    const [name, inject] = pick(Object.entries(random() < 0.65 ? clockFaults : ownerFaults));
    const [id, lasts] = [pick([...ids, members, members]), pick([1, 4, 12]) * random()];
    story.push(`${cluster.sim.now() / 1e6} s: ${name}, node ${id}, ${lasts.toFixed(3)} s`);
    cluster.after(0, () => inject(cluster, id, lasts, pick));
    cluster.run(pick([1, 6, 20]) * random());
  }
  cluster.run(20);
  return finish();
}

it('the page, status and the log say what is true of the clocks', { timeout: 0 }, () => {
  const answers = swarm(Number(process.env.SEEDS ?? 20), playAndAskAboutClocks, 'in-turn', 20);
  const kinds = ['agree', 'alone', 'apart', 'converging', 'frozen', 'jumping', 'refuses'];
  if (!isReplay) expect([...new Set(answers.flat())]).toEqual(expect.arrayContaining(kinds));
});
