/** Lists the trials of a stage. */
import type { Assignment, Stage, Trial } from './types.ts';

/** A scenario file holds a seed of 32 bits. */
const seedCount = 2 ** 32;

/**
 * The trials of a stage, one for each of `seeds` consecutive seeds from `firstSeed`. By default, the stage gives the
 * number of seeds, and the first seed is 1. The first trial is played twice, to check that the program is
 * deterministic.
 */
export const trialsOf = (
  assignment: Assignment,
  stage: Stage,
  {
    firstSeed = 1,
    seeds = stage.seeds,
  }: { readonly firstSeed?: number | undefined; readonly seeds?: number | undefined } = {},
): readonly Trial[] =>
  Array.from({ length: seeds }, (_, i) => ({
    assignment: assignment.name,
    stage: stage.name,
    description: stage.description,
    rules: stage.rules,
    isFirstStage: stage.name === assignment.stages[0]?.name,
    seed: (firstSeed + i) % seedCount,
    repeat: i === 0,
  }));
