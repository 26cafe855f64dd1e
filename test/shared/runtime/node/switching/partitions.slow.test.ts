/**
 * A switch is requested during a partition. After it heals, all members run the same algorithms and follow one leader.
 */

import { describe, expect, it } from 'vitest';
import type { Algorithm, Mode } from '../../../../../shared/algorithms/elections/config.ts';
import { nodeId } from '../../../../../shared/core/protocol.ts';
import { seconds } from '../../../../../shared/core/time.ts';
import { rulesOfFault } from '../../../../../shared/runtime/faults/types.ts';
import type { Choice, MemberState } from '../../../../../shared/runtime/node/node.ts';
import { algorithms, ElectionCluster, links } from '../../../../helpers/sim/election-cluster.ts';

const highest = nodeId(5);

/** A cluster that is partitioned from second 5 to second 12. */
function partitionedCluster(
  side: readonly number[],
  election: { readonly algorithm: Algorithm; readonly mode?: Mode },
  seed = 1,
): ElectionCluster {
  const cluster = new ElectionCluster({ seed, size: 5, election });
  const sides = [side.map(nodeId), cluster.ids.filter((id) => !side.includes(id))];
  return cluster
    .at(seconds(5), () => cluster.sim.setLinkRules([...rulesOfFault({ verb: 'partition', sides }), ...links]))
    .at(seconds(12), () => cluster.sim.setLinkRules(links));
}

const switchAt = (cluster: ElectionCluster, at: number, of: number, choice: Partial<Choice>): ElectionCluster =>
  cluster.at(seconds(at), () => cluster.requestSwitch(of, choice));

const setups = (cluster: ElectionCluster) => cluster.ids.map((id) => (cluster.process(id).state as MemberState).setup);
const expectAgreement = (cluster: ElectionCluster): void => {
  expect(setups(cluster)).toEqual(cluster.ids.map(() => setups(cluster)[4]));
  expect(cluster.ids.map((id) => cluster.leaderOf(id))).toEqual(cluster.ids.map(() => highest));
};

describe('a switch of the election algorithm while one member is cut off', () => {
  const pairs = algorithms.flatMap((from) => algorithms.filter((to) => to !== from).map((to) => [from, to] as const));
  it.each(pairs)('ends with one leader and one setup after the partition heals (%s, then %s)', (from, to) => {
    for (const isolated of [1, 4])
      expectAgreement(
        switchAt(partitionedCluster([isolated], { algorithm: from }), 8, 5, { election: to, mode: 'classic' }).run(
          seconds(30),
        ),
      );
  });
  it.each([
    ['classic', 'safe'],
    ['safe', 'classic'],
  ] as const)('ends with one leader and one setup after a switch from %s to %s mode', (from, to) => {
    expectAgreement(
      switchAt(partitionedCluster([1], { algorithm: 'bully', mode: from }), 8, 5, { mode: to }).run(seconds(40)),
    );
  });
});

describe('two leaders of a partition', () => {
  it('switch different algorithms: the setup with the higher number wins as a whole, including its clock algorithm', () => {
    const cluster = partitionedCluster([1, 2], { algorithm: 'bully' });
    switchAt(switchAt(switchAt(cluster, 8, 5, { election: 'ring' }), 8, 2, { clock: 'cristian' }), 9, 2, {
      mode: 'safe',
    }).run(seconds(35));
    expectAgreement(cluster);
    expect(setups(cluster)[0]).toMatchObject({ number: 2, election: 'bully', mode: 'safe', clock: 'cristian' });
    const read = cluster.ids.filter((id) => cluster.events('cristian.read', id).some((e) => e.trueUs > seconds(28)));
    expect(read).toEqual(cluster.ids.filter((id) => id !== highest));
  });
  it('give different setups the same number: the setup with the higher term wins', () => {
    for (const seed of [1, 2, 3, 4, 5]) {
      const cluster = partitionedCluster([1, 2], { algorithm: 'bully' }, seed);
      expectAgreement(
        switchAt(switchAt(cluster, 8, 5, { election: 'ring' }), 8, 2, { election: 'chang-roberts' }).run(seconds(35)),
      );
      expect(setups(cluster)[0]).toMatchObject({ number: 1, election: 'chang-roberts' });
    }
  });
});

describe('the switch protocol', () => {
  it('sends no messages while all setups are equal', () => {
    const cluster = switchAt(partitionedCluster([1], { algorithm: 'bully' }), 8, 5, { election: 'ring' });
    const sent: string[] = [];
    const { transmit } = cluster.sim;
    cluster.sim.transmit = (envelope, at, sender) => {
      const { from, to, message } = envelope;
      if (message.kind.startsWith('node.switch')) sent.push(`${from} to ${to}`);
      transmit.call(cluster.sim, envelope, at, sender);
    };
    cluster.run(seconds(14));
    sent.length = 0;
    cluster.run(seconds(30));
    expect(sent).toEqual([]);
  });
});
