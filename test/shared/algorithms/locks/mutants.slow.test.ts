/**
 * Clusters with a mutant lock that violates mutual exclusion, under random loss, partitions, crashes, pauses and
 * switches. The faults must never explain an overlap that the mutant caused.
 */
import { describe, expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { withFirstMutant } from '../../../helpers/sim/lock-mutants.ts';
import { FaultyLockRun } from '../../../helpers/swarm/lock-run.ts';

describe.each(lockNames)('%s with a bug', (lock) => {
  it('gets the verdict bug whenever critical sections overlap', () => {
    const cluster = new FaultyLockRun({
      seed: 1,
      lock,
      election: 'bully',
      mode: 'safe',
      loss: 0.03,
      plant: withFirstMutant,
    });
    cluster.run();
    expect(cluster.overlaps).toBeGreaterThan(0);
    expect(
      cluster.verdicts().find(({ rule }) => rule === 'mutex.exclusion')?.verdict,
      cluster.faultLog.join(', '),
    ).toBe('bug');
  });
});
