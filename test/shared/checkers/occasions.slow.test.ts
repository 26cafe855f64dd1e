/** A verdict gives a measured time, and its time and its cause belong to the same violation. */
import { expect, it } from 'vitest';
import { compareAnswers } from '../../helpers/swarm/answers.ts';
import { connectStore } from '../../helpers/swarm/page.ts';
import { WatchedCluster } from '../../helpers/swarm/watched-cluster.ts';

function startCluster() {
  const cluster = new WatchedCluster(1, { mutex: undefined });
  for (const { id } of cluster.nodes) cluster.after(0, () => cluster.start(id));
  cluster.after(0, () => cluster.startConsole());
  return cluster;
}
const verdictOn = ({ monitor }, name) => monitor.snapshot.state.verdicts.find(({ rule }) => rule === name);

it('says how long two nodes led, and how often', () => {
  const cluster = startCluster();
  for (const [from, until] of [
    [3, 10],
    [13, 23],
  ]) {
    cluster.after(from, () =>
      cluster.split([
        [1, 2, 3],
        [4, 5],
      ]),
    );
    cluster.after(until, () => cluster.heal());
  }
  const { finding } = verdictOn(cluster.run(25), 'election.one-leader');
  const { trueUs } = cluster.truth
    .get('3/1')
    .findLast(({ kind, leader }) => kind === 'election.elected' && leader === 3);
  expect(finding).toMatch(/ 2 times/);
  expect(Number(/both led for (\S+) s/.exec(finding)[1])).toBeCloseTo(23 - trueUs / 1e6, 0);
});

it('names the later of two jumps, with its own time', () => {
  const cluster = startCluster();
  cluster.after(12, () => cluster.step(1, 800_000));
  cluster.after(25, () => cluster.step(2, 700_000));
  const { cause, atUs } = verdictOn(cluster.run(35), 'clock.bound');
  expect([cause.description, Math.floor(atUs / 1e6)]).toEqual(['the clock of mit jumped by 700 ms', 25]);
});

it('gives the same verdicts in a history that is saved during a pause of the leader', () => {
  const cluster = startCluster();
  const store = connectStore(cluster);
  cluster.after(3, () => cluster.pause(5));
  expect(verdictOn(cluster.run(11), 'election.one-leader').ongoing).toBeDefined();
  compareAnswers(cluster, store);
});

it('counts the messages that a paused leader gets afterwards as late', () => {
  const cluster = startCluster();
  cluster.after(3, () => cluster.pause(5));
  cluster.after(6, () => cluster.resume(5));
  expect(cluster.run(5.5).monitor.snapshot.state.nodes.find(({ id }) => id === 5).state).toBe('unreachable');
  const { snapshot, journal } = cluster.run(4).monitor;
  const { winners, late, delivered, messages } = snapshot.state.elections.last;
  expect(winners).toEqual(['master']);
  expect(late).toBeGreaterThan(0);
  expect(journal.lastAt('election').messages).toHaveLength(delivered);
  for (const counts of Object.values(messages)) expect(counts.delivered).toBe(counts.attempted);
});

it('names the winner of an election that was paused while it waited for OK', () => {
  const cluster = startCluster();
  for (const id of [1, 2, 3, 5]) cluster.after(3, () => cluster.kill(id));
  cluster.run(3);
  while (!cluster.truth.get('4/1').some(({ kind, trueUs }) => kind === 'election.started' && trueUs > 3e6))
    cluster.run(0.02);
  // A node reports its events ten times a second, and waits 400 ms for OK.
  cluster.run(0.15);
  cluster.after(0, () => cluster.pause(4));
  cluster.after(4, () => cluster.resume(4));
  const { leader, elections } = cluster.run(12).monitor.snapshot.state;
  expect([leader, elections.last.winners]).toEqual(['sols', ['sols']]);
});
