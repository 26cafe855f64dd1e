/**
 * Every lock with every election, in whole clusters under random faults. No checker finds a bug, and every member
 * enters after the faults end. A failure lists the injected faults.
 */

import { describe, expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { algorithmsWithModes } from '../../../helpers/sim/election-cluster.ts';
import { findLockProblems } from '../../../helpers/swarm/lock-run.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

describe.each(algorithmsWithModes)('with the election %s (%s)', (election, mode) => {
  it.each(lockNames)('%s recovers from random faults', (lock) => {
    swarm(1, (seed) => expect(findLockProblems({ seed, lock, election, mode })).toEqual([]), 'of-the-day');
  });
});
