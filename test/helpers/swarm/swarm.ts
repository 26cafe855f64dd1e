/**
 * Decides how much a randomised test runs: a few fixed seeds, and then more seeds until its time is used up. If a seed
 * fails, the error message ends with the command that runs only that seed.
 */
import { relative } from 'node:path';
import { expect } from 'vitest';
import { firstSeedOfDay } from '../../tools/long/date.ts';

/** Set by `test/tools/swarm.ts`. The share is each test's time for further seeds. */
const { SWARM_SHARE_MS, SWARM_SEED, SWARM_HOURS, SWARM_FULL } = process.env;
/** True with `--full`, which chooses large sizes and tight tolerances, however long they take. */
export const isFull = SWARM_FULL === 'true';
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
  const beganMs = performance.now();
  const results = Array.from({ length: minSeeds }, (_, i) => runOrNameSeed(runSeed, i + 1));
  if (!hasBudget || furtherSeeds === 'none') return results;

  const deadlineMs = performance.now() + Number(SWARM_SHARE_MS);
  const meanMs = (): number => (performance.now() - beganMs) / results.length;
  const offset = furtherSeeds === 'of-the-day' ? firstSeedOfDay : 0;
  const runNext = () => results.push(runOrNameSeed(runSeed, offset + results.length + 1));
  // One seed may take longer than the share, and a day must still try a new one.
  if (furtherSeeds === 'of-the-day') runNext();
  while (performance.now() + meanMs() < deadlineMs) runNext();
  return results;
}

function runOrNameSeed<T>(runSeed: (seed: number) => T, seed: number): T {
  try {
    return runSeed(seed);
  } catch (error) {
    if (error instanceof Error) error.message += `\n\nto run only seed ${seed}: ${replayCommand(seed)}\n`;
    throw error;
  }
}

/** True if only one seed runs. Assertions about totals over all seeds do not apply then. */
export const isReplay = SWARM_SEED !== undefined;

/** Chooses a size or a tolerance. */
export const amount = (usual: number, full: number): number => (isFull ? full : usual);

function replayCommand(seed: number): string {
  const { testPath = '', currentTestName = '' } = expect.getState();
  const name = currentTestName.replaceAll(/[^\w ]/g, '.').replaceAll(' . ', '.+');
  return `npm run test:swarm -- ${isFull ? '--full ' : ''}--seed ${seed} ${relative(process.cwd(), testPath)} -t '${name}'`;
}
