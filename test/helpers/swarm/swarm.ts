/**
 * Decides how much a randomised test runs: a few fixed seeds, and then more seeds until its time is used up. If a seed
 * fails, the error message ends with the command that runs only that seed.
 */
import { relative } from 'node:path';
import { expect } from 'vitest';
import { firstSeedOfDay } from '../../tools/long/date.ts';

/**
 * The time for each test in milliseconds, the single seed to replay, and the cluster-hours to run. Set by
 * `test/tools/swarm.ts`.
 */
const { SWARM_SHARE_MS, SWARM_SEED, SWARM_HOURS } = process.env;
export const isLong = SWARM_SHARE_MS !== undefined;
/** False with `--budget 0s`, which runs only the fixed seeds. */
export const hasBudget = Number(SWARM_SHARE_MS ?? 0) > 0;
/** The minimum number of cluster-hours to run at the default pace, however long that takes. */
export const hoursAsked = Number(SWARM_HOURS ?? 0);

/**
 * Runs seeds 1 to `minSeeds`. While another seed fits into the time, it continues with further seeds:
 * - `of-the-day` are new every day. They suit a property that must hold for every seed.
 * - `next` follow `minSeeds`. They suit a test that relies on what nearly every seed happens to do.
 *
 * `runSeed` throws if its check fails.
 */
export function swarm<T>(
  minSeeds: number,
  runSeed: (seed: number) => T,
  furtherSeeds: 'of-the-day' | 'next' | 'none' = 'next',
): readonly T[] {
  if (SWARM_SEED !== undefined) return [runSeed(Number(SWARM_SEED))];
  const began = performance.now();
  const results: T[] = [];
  const fits = (): boolean =>
    ((performance.now() - began) * (results.length + 1)) / results.length < Number(SWARM_SHARE_MS ?? 0);
  // The fixed seeds may use up the time, and a day must still try a new seed.
  const minRuns = furtherSeeds === 'of-the-day' && hasBudget ? minSeeds + 1 : minSeeds;
  for (let run = 1; run <= minRuns || (furtherSeeds !== 'none' && fits()); run += 1) {
    const seed = run > minSeeds && furtherSeeds === 'of-the-day' ? firstSeedOfDay + run : run;
    try {
      results.push(runSeed(seed));
    } catch (error) {
      if (error instanceof Error) error.message += `\n\nto run only seed ${seed}: ${replayCommand(seed)}\n`;
      throw error;
    }
  }
  return results;
}

/** True if only one seed runs. Assertions about totals over all seeds do not apply then. */
export const isReplay = SWARM_SEED !== undefined;

/**
 * Chooses a number of runs, nodes or entries: `many` if each test has more than a second, as with the default budget.
 */
export const amount = (few: number, many: number): number => (Number(SWARM_SHARE_MS ?? 0) > 1_000 ? many : few);

function replayCommand(seed: number): string {
  const { testPath = '', currentTestName = '' } = expect.getState();
  const name = currentTestName.replaceAll(/[^\w ]/g, '.').replaceAll(' . ', '.+');
  return `npm run test:swarm -- --seed ${seed} ${relative(process.cwd(), testPath)} -t '${name}'`;
}
