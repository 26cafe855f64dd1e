/** All mutants that `lockstep mutants` runs. */
import { algorithmMutants } from './algorithms.ts';
import { hazardMutants } from './hazards.ts';
import type { Mutant } from './mutant.ts';
import { infrastructureMutants } from './surroundings.ts';

export const mutants: readonly Mutant[] = [...algorithmMutants, ...hazardMutants, ...infrastructureMutants];
