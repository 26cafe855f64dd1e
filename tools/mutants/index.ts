/** All mutants that `npm run mutants` runs. */
import { algorithmMutants } from './algorithms.ts';
import { hazardMutants } from './hazards.ts';
import { infrastructureMutants } from './infrastructure.ts';
import type { Mutant } from './mutant.ts';
import { timingMutants } from './timing.ts';

export const mutants: readonly Mutant[] = [
  ...algorithmMutants,
  ...hazardMutants,
  ...infrastructureMutants,
  ...timingMutants,
];
