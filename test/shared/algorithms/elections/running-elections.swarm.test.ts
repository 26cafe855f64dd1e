/**
 * Compares elections of a running cluster with the closed forms, over links with random delays: on command, after a
 * crash, and when the highest node returns.
 */

import { describe, expect, it } from 'vitest';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { electionNames } from '../../../../shared/algorithms/elections/index.ts';
import { ElectionChecker } from '../../../../shared/checkers/election/election.ts';
import type { FinishedElection } from '../../../../shared/checkers/election/tracker.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { seconds } from '../../../../shared/core/time.ts';
import { algorithms, ElectionCluster } from '../../../helpers/sim/election-cluster.ts';
import { bugPattern, electionCostVerdicts } from '../../../helpers/sim/election-cost.ts';
import { isReplay, swarm } from '../../../helpers/swarm/swarm.ts';

describe.each([...algorithms.map((algorithm) => [algorithm, 'classic'] as const), ['bully', 'safe'] as const])(
  '%s, %s',
  (algorithm, mode) => {
    function lastElection(seed: number, schedule: (cluster: ElectionCluster) => void): FinishedElection {
      const cluster = new ElectionCluster({ seed, size: 5, election: { algorithm, mode } });
      schedule(cluster);
      cluster.run(seconds(28));
      const elections = new ElectionChecker(
        { ...electionDefaults, algorithm, mode },
        { equalDelays: false, members: cluster.ids },
      );
      for (const event of cluster.history) elections.observe(event);
      return elections.last(cluster.sim.now()) ?? expect.fail('no election finished');
    }

    it.each([1, 3, 5])('an election that node %i starts on command matches the closed form', (initiator) => {
      swarm(3, (seed) => {
        const found = lastElection(seed, (cluster) => cluster.at(seconds(8), () => cluster.startElection(initiator)));
        expect(found.verdict).toMatchObject({ verdict: 'holds' });
        expect(found).toMatchObject({
          members: [1, 2, 3, 4, 5],
          crashed: [],
          initiators: [initiator],
          term: { node: 5 },
        });
        expect(found.began).toBe(seconds(8));
      });
    });

    it('an election after the leader crashes matches the closed form, or the verdict says why not', () => {
      const found = swarm(8, (seed) => {
        const { crashed, term, initiators, verdict } = lastElection(seed, (cluster) =>
          cluster.at(seconds(8.1), () => cluster.process(5).crash()),
        );
        expect(crashed).toEqual([5]);
        expect(term?.node).toBe(4);
        expect(initiators).not.toContain(5);
        if (verdict.verdict !== 'holds')
          expect([isFailure(verdict), verdict.cause?.description]).toEqual([false, explanation]);
        if (algorithm === 'bully' && mode === 'classic') expect(verdict.verdict).toBe('holds');
        return verdict.verdict;
      });
      if (!isReplay) expect(found).toContain('holds');
    });

    it('the highest node starts an election when it returns', () => {
      const { crashed, initiators, term, verdict } = lastElection(1, (cluster) => {
        cluster.at(seconds(6), () => cluster.process(5).crash());
        cluster.at(seconds(14), () => cluster.process(5).start());
      });
      expect({ crashed, initiators, term }).toMatchObject({
        crashed: [],
        initiators: [5],
        term: { node: 5, incarnation: 2 },
      });
      // On a ring, a node that still suspects it skips it. In safe mode, votes for another node have not expired yet.
      if (verdict.verdict !== 'holds')
        expect([isFailure(verdict), verdict.cause?.description]).toEqual([false, explanation]);
      if (algorithm === 'bully' && mode === 'classic')
        expect(verdict).toMatchObject({
          verdict: 'holds',
          detail: '4 messages were delivered, and the formula predicts 4',
        });
    });
  },
);

const explanation: unknown = expect.stringMatching(
  /^(?:votes were refused|elections overlapped|a node started more than one election|p\d suspected p\d, which was running|p5 was up, but was believed to be down)$/,
);

it.each(electionNames)('under a nemesis, no %s election has an unexplained message cost', (algorithm) => {
  swarm(
    4,
    (seed) => expect(electionCostVerdicts(algorithm, seed).filter((cost) => bugPattern.test(cost))).toEqual([]),
    'of-the-day',
  );
});
