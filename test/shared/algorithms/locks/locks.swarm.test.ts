/**
 * Every lock with every election, in whole clusters under random faults. No checker finds a bug, and every member
 * enters after the faults end. A failure lists the injected faults.
 */
import { describe, expect, it } from 'vitest';
import { lockNames } from '../../../../shared/algorithms/locks/index.ts';
import { findLockProblems } from '../../../helpers/swarm/lock-run.ts';
import { swarm } from '../../../helpers/swarm/swarm.ts';

const elections = [
  ['bully', 'classic'],
  ['bully', 'safe'],
  ['ring', 'classic'],
  ['chang-roberts', 'classic'],
  ['hirschberg-sinclair', 'classic'],
] as const;

describe.each(elections)('with the election %s (%s)', (election, mode) => {
  it.each(lockNames)('%s recovers from random faults', (lock) => {
    swarm(1, (seed) => expect(findLockProblems({ seed, lock, election, mode })).toEqual([]), 'of-the-day');
  });
});
