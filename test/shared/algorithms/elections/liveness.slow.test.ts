/** Elections end with a leader when several start at once, and when a high node can send but not receive. */

import { describe, expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { constantDelay } from '../../../../shared/runtime/faults/delay.ts';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { ElectionCluster } from '../../../helpers/sim/election-cluster.ts';
import { measureElection } from '../../../helpers/sim/measure.ts';

it.each([
  { seed: 13, runs: 1 },
  { seed: 1, runs: 200 },
])('a postponed timed election starts although the crashed leader is still followed (seed $seed)', (draws) => {
  const cluster = {
    nodes: 5,
    down: [5],
    initiators: [1, 2, 3, 4],
    delay: constantDelay(milliseconds(10)),
    loss: 0,
    span: undefined,
  };
  const { leader, verdicts } = measureElection({ algorithm: 'timed', mode: 'classic', ...cluster, ...draws });
  expect(leader).not.toBeNull();
  expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
});

describe('safe mode without a majority', () => {
  const expectNoLeaderAndNoBug = (verdicts) => {
    const byRule = Object.fromEntries(verdicts.map((verdict) => [verdict.rule, verdict]));
    expect(byRule['election.agreement']).toMatchObject({
      verdict: 'holds',
      detail: 'only a minority is up, and there is no leader',
    });
    expect(byRule['election.counts']).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('no candidate can win'),
    });
    expect(verdicts.filter(isFailure)).toEqual([]);
  };

  it.each([
    { nodes: 2, down: [1], initiators: [2] },
    { nodes: 5, down: [1, 2, 5], initiators: [3] },
  ])('is no bug if $down of $nodes members never start', (cluster) => {
    const links = { delay: constantDelay(milliseconds(10)), loss: 0 };
    expectNoLeaderAndNoBug(
      measureElection({ algorithm: 'bully', mode: 'safe', ...cluster, ...links, span: undefined, runs: 1, seed: 1 })
        .verdicts,
    );
  });

  it('is no bug if a member crashes before an election is called', () => {
    const election = { algorithm: 'bully', mode: 'safe', begins: 'manual' };
    const { scenario } = readScenario({
      lockstep: 2,
      name: 'minority',
      nodes: ['a', 'b'],
      election,
      span: '9s',
      timeline: ['0s kill b', '4s elect a'],
    });
    expectNoLeaderAndNoBug(verdictsOf(runScenario(scenario)));
  });
});

describe.each([1, 2, 3])('safe mode, seed %i', (seed) => {
  const cut = (cluster: ElectionCluster, from: readonly number[], to: readonly number[]): void =>
    cluster.sim.applyLinkFault({ verb: 'partition', sides: [from.map(nodeId), to.map(nodeId)], oneWay: true });

  it.each([
    { name: 'the leader receives nothing', from: [1, 2, 3, 4], deaf: [5], successor: 4 },
    { name: 'the leader receives only from the second highest', from: [1, 2, 3], deaf: [5], successor: 4 },
    { name: 'the leader receives only from the lowest', from: [2, 3, 4], deaf: [5], successor: 4 },
    { name: 'the two highest receive only from each other', from: [1, 2, 3], deaf: [4, 5], successor: 3 },
  ])('the majority elects $successor when $name', ({ from, deaf, successor }) => {
    const cluster = new ElectionCluster({ seed, size: 5, election: { mode: 'safe' } }).run(seconds(4));
    expect(cluster.leaders()).toEqual([5]);
    cut(cluster, from, deaf);
    cluster.run(seconds(8));
    expect(cluster.leaders()).toEqual([successor]);
    expect([1, 2, 3].map((id) => cluster.leaderOf(id))).toEqual([successor, successor, successor]);

    const elected = cluster.events('election.elected').length;
    expect(cluster.run(seconds(15)).events('election.elected')).toHaveLength(elected);

    cluster.sim.applyLinkFault({ verb: 'heal' });
    cluster.run(seconds(8));
    expect(cluster.ids.map((id) => cluster.leaderOf(id))).toEqual([5, 5, 5, 5, 5]);
    expect(cluster.verdict('election.one-lease').verdict).toBe('holds');
    expect(cluster.failures()).toEqual([]);
  });
});
