/**
 * The runs of `npm run mutants` as a job. Each part is the run of one mutant or of one baseline, and its result is the
 * run's `bug` verdicts.
 */
import { isDeepStrictEqual } from 'node:util';
import type { JobDefinition } from '../../services/lab/parallel/job.ts';
import type { Verdict } from '../../shared/checkers/verdict.ts';
import { mutants } from './index.ts';
import { findAlarms, findBugs, type Mutant } from './mutant.ts';

/**
 * For the run of a mutant, `baselinePart` is the earlier part that runs its baseline. For the run of a baseline, it is
 * `undefined`.
 */
export interface MutantRun {
  readonly mutant: Mutant;
  readonly baselinePart: number | undefined;
}

/** Many mutants have the same baseline, which runs only once. */
export function planMutantRuns(names: readonly string[]): readonly MutantRun[] {
  const runs: MutantRun[] = [];
  for (const mutant of mutants.filter(({ name }) => names.includes(name))) {
    const earlier = runs.findIndex(
      (run) => run.baselinePart === undefined && isDeepStrictEqual(run.mutant.baseline, mutant.baseline),
    );
    const baselinePart = earlier >= 0 ? earlier : runs.push({ mutant, baselinePart: undefined }) - 1;
    runs.push({ mutant, baselinePart });
  }
  return runs;
}

/** The input is the names of the mutants. */
export const job: JobDefinition<readonly string[], readonly Verdict[]> = {
  url: import.meta.url,
  create(names) {
    const runs = planMutantRuns(names);
    return {
      parts: runs.length,
      // A run is short, so it is one slice, and it finishes even after an interrupt.
      *run(part) {
        yield 0;
        const { mutant, baselinePart } = runs[part] as MutantRun;
        return baselinePart === undefined ? findAlarms(mutant) : findBugs(mutant);
      },
    };
  },
};
