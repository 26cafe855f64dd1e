/** For each lock, a mutant that violates mutual exclusion with or without faults. */

import type { MutexAlgorithm } from '../../../shared/algorithms/locks/config.ts';
import { lockMutants, mutateLock } from '../../../shared/algorithms/locks/mutants.ts';
import type { LockMutator } from '../../../shared/algorithms/locks/options.ts';

/** Applies the first mutant of each lock, including a lock that the cluster switches to. */
export const withFirstMutant: LockMutator = (name, algorithm) => {
  const [bug] = lockMutants[name as MutexAlgorithm];
  return bug === undefined ? algorithm : mutateLock(name as MutexAlgorithm, bug)(name, algorithm);
};
