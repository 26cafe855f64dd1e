/** Looks up the mutants of a lock by name. */
import type { BuiltInLock } from '../../algorithms/locks/index.ts';
import { lockMutants, mutateLock } from '../../algorithms/locks/mutants.ts';
import type { LockMutator } from '../../algorithms/locks/options.ts';

export const mutantNamesOf = (lock: BuiltInLock): readonly string[] => lockMutants[lock].map(({ name }) => name);

/** Returns `undefined` if the lock has no such mutant. */
export function findLockMutation(lock: BuiltInLock, name: string): LockMutator | undefined {
  const bug = lockMutants[lock].find((mutant) => mutant.name === name);
  return bug && mutateLock(lock, bug);
}
