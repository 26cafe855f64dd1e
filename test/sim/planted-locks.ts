/** A bug for each lock that lets two in at once, whatever happens to the cluster. */

import type { MutexAlgorithm } from '../../shared/locks/config.ts';
import { lockMutants, mutateLock } from '../../shared/locks/mutants.ts';
import type { LockMutator } from '../../shared/locks/options.ts';

/** Plants the first bug of each lock, also where another lock is switched on. */
export const planted: LockMutator = (name, paper) => {
  const [bug] = lockMutants[name as MutexAlgorithm];
  return bug === undefined ? paper : mutateLock(name as MutexAlgorithm, bug)(name, paper);
};
