/** All views of a cluster give the same answers, whatever happens to its nodes. */
import { expect, it } from 'vitest';
import { stream } from '../../../shared/core/random.ts';
import { compareAnswers } from '../../helpers/swarm/answers.ts';
import { nodesOf, ownerFaults, withDrifts } from '../../helpers/swarm/owner-faults.ts';
import { compareRounds, connectStore } from '../../helpers/swarm/page.ts';
import { swarm } from '../../helpers/swarm/swarm.ts';
import { WatchedCluster } from '../../helpers/swarm/watched-cluster.ts';

function playAndCompare(seed, members = 5) {
  const random = stream(seed, 'answers');
  const pick = (list) => list[Math.floor(random() * list.length)];
  const cluster = new WatchedCluster(seed, { nodes: nodesOf(members) });
  const store = connectStore(cluster);
  cluster.defersLinkFaults = true;
  const ids = cluster.nodes.map(({ id }) => id);
  const story = [];
  for (const id of ids) cluster.after(0.3 * random(), () => cluster.start(id));
  cluster.after(0.3 * random(), () => cluster.startConsole());
  cluster.run(3);
  for (let left = 1 + Math.floor(4 * random()); left > 0; left -= 1) {
    const [[name, inject], id] = [pick(Object.entries(ownerFaults)), pick([...ids, ...Array(4).fill(members)])];
    const lasts = pick([1, 4, 12]) * random();
    story.push(`${cluster.sim.now() / 1e6} s: ${name}, node ${id}, ${lasts.toFixed(3)} s`);
    cluster.after(0, () => inject(cluster, id, lasts, pick));
    cluster.run(pick([1, 4, 9]) * random());
    if (left === 1 || random() < 0.3)
      compareAnswers(cluster, store, `at ${cluster.sim.now() / 1e6} s, after:\n${story.join('\n')}\n`);
  }
}

// A missed incarnation, a crash while a pause holds the snapshots back, and a history saved during a pause.
it.each([23, 67, 132, 143, 286, 431])('the answers agree for seed %i', (seed) => playAndCompare(seed));

it('two leaders are named while another invariant is violated', () => playAndCompare(169, 4));

it('a poll that a paused node reports late was not sent during the pause of its sender', () => playAndCompare(38));

it.each([3, 5, 10, 20])('the Clocks view shows what each round of %i members recorded', (members) => {
  const cluster = new WatchedCluster(1, { ...withDrifts(members, 'real'), mutex: undefined });
  const store = connectStore(cluster);
  for (const { id } of cluster.nodes) cluster.after(0, () => cluster.start(id));
  cluster.after(0, () => cluster.startConsole());
  // Either of these two clocks agrees with the rest, but not both.
  cluster.after(9.3, () => cluster.step(1, 19_000));
  cluster.after(9.3, () => cluster.step(2, -8_000));
  expect(compareRounds(cluster.run(14), store, '')).toBeGreaterThan(4);
});

it('the views, status and the replay of a saved history give the same answers', { timeout: 0 }, () => {
  // A large cluster is slow to simulate, so only every fourth run can have more than six members.
  const membersOf = (seed) => 3 + (seed % 4 === 0 ? ((7 * seed) / 4) % 18 : seed % 4);
  swarm(Number(process.env.SEEDS ?? 20), (seed) => playAndCompare(seed, membersOf(seed)), 'in-turn', 20);
});
