/** Looks up the mutants of a lock by name. */
import type { MutexAlgorithm } from '../../../shared/locks/config.ts';
import { lockMutants, mutateLock } from '../../../shared/locks/mutants.ts';
import type { LockMutator } from '../../../shared/locks/options.ts';

export const mutantNamesOf = (lock: MutexAlgorithm): readonly string[] => lockMutants[lock].map(({ name }) => name);

/** Returns `undefined` if the lock has no such mutant. */
export function findLockMutation(lock: MutexAlgorithm, name: string): LockMutator | undefined {
  const bug = lockMutants[lock].find((mutant) => mutant.name === name);
  return bug && mutateLock(lock, bug);
}
