/** Looks up the mutants of a lock by name. */
import type { MutexAlgorithm } from '../../../shared/locks/config.ts';
import { lockMutants, planting } from '../../../shared/locks/mutants.ts';
import type { Plant } from '../../../shared/locks/options.ts';

export const bugsOf = (lock: MutexAlgorithm): readonly string[] => lockMutants[lock].map(({ name }) => name);

/** Returns `undefined` if the lock has no such mutant. */
export function plantOf(lock: MutexAlgorithm, name: string): Plant | undefined {
  const bug = lockMutants[lock].find((mutant) => mutant.name === name);
  return bug && planting(lock, bug);
}
