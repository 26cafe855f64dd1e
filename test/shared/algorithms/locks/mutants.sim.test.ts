/**
 * Clusters with a mutant lock that violates mutual exclusion, under random loss, partitions, crashes, pauses and
 * switches. The faults must never explain an overlap that the mutant caused.
 */
import { describe, expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { withFirstMutant } from '../../../helpers/sim/lock-mutants.ts';
import { FaultyLockRun, type LockRunSetup } from '../../../helpers/swarm/lock-run.ts';

const elections = [
  ['bully', 'classic'],
  ['bully', 'safe'],
  ['ring', 'classic'],
  ['chang-roberts', 'classic'],
  ['hirschberg-sinclair', 'classic'],
] as const;

describe.each(lockNames)('%s with a bug', (lock) => {
  it('gets the verdict bug whenever critical sections overlap', () => {
    const setups = [1].map((seed): LockRunSetup => {
      const [election, mode] = elections[seed % elections.length] ?? elections[0];
      return { seed, lock, election, mode, loss: 0.03, plant: withFirstMutant };
    });
    const results = setups.map((story) => {
      const cluster = new FaultyLockRun(story);
      cluster.run();
      const verdict = cluster.verdicts().find(({ rule }) => rule === 'mutex.exclusion');
      return {
        overlaps: cluster.overlaps > 0,
        verdict: verdict?.verdict,
        story: `seed ${story.seed}: ${cluster.faultLog.join(', ')}`,
      };
    });
    expect(results.some(({ overlaps }) => overlaps)).toBe(true);
    expect(results.filter(({ overlaps, verdict }) => overlaps && verdict !== 'bug')).toEqual([]);
  });
});
