/**
 * Decides how much a randomised test runs: a few fixed seeds, and then more seeds until its time is used up. If a seed
 * fails, the error message ends with the command that runs only that seed.
 */
import { relative } from 'node:path';
import { expect } from 'vitest';
import { firstSeedOfDay, shareOfDay } from '../../../tools/suites/long/date.ts';

/** Set by `tools/suites/swarm.ts`. The share is each test's time for further seeds. */
const { SWARM_SHARE_MS, SWARM_SEED } = process.env;
/** False with `--budget 0s`, which runs only the fixed seeds, at the small sizes. */
export const hasBudget = Number(SWARM_SHARE_MS ?? 0) > 0;

/** The last of the seeds that take turns. */
const lastKnownSeed = 200;

type FurtherSeeds = 'of-the-day' | 'next' | 'in-turn' | 'none';

/**
 * Runs seeds 1 to `minSeeds`. If there is a budget, it continues with further seeds:
 * - `of-the-day` are new every day. They suit a property that must hold for every seed.
 * - `next` follow `minSeeds`. They suit a test that relies on what nearly every seed happens to do.
 * - `in-turn` suit such a test if it is slow. Each day takes `minFurther` of the seeds up to `lastKnownSeed`.
 *
 * The first two go on while another seed fits into the test's time. A slow test would get almost none, so `minFurther`
 * of them run however long they take. `runSeed` throws if its check fails.
 */
export function swarm<T>(
  minSeeds: number,
  runSeed: (seed: number) => T,
  furtherSeeds?: FurtherSeeds,
  minFurther?: number,
): readonly T[] {
  return Array.from(chooseSeeds(minSeeds, furtherSeeds, minFurther), (seed) => {
    try {
      return runSeed(seed);
    } catch (error) {
      throw nameSeed(error, seed);
    }
  });
}

/** Like `swarm`, for an asynchronous check. The seeds run one after another. */
export function asyncSwarm<T>(
  minSeeds: number,
  runSeed: (seed: number) => Promise<T>,
  furtherSeeds?: FurtherSeeds,
  minFurther?: number,
): Promise<readonly T[]> {
  return Array.fromAsync(chooseSeeds(minSeeds, furtherSeeds, minFurther), (seed) =>
    runSeed(seed).catch((error: unknown) => {
      throw nameSeed(error, seed);
    }),
  );
}

/** Measures the time that the seeds take, so the caller must run each before it asks for the next. */
function* chooseSeeds(
  minSeeds: number,
  furtherSeeds: FurtherSeeds = 'next',
  minFurther: number = furtherSeeds === 'of-the-day' ? 1 : 0,
): Generator<number> {
  if (SWARM_SEED !== undefined) return yield Number(SWARM_SEED);
  const beganMs = performance.now();
  for (let seed = 1; seed <= minSeeds; seed += 1) yield seed;
  if (!hasBudget || furtherSeeds === 'none') return;
  if (furtherSeeds === 'in-turn') {
    const known = Array.from({ length: lastKnownSeed - minSeeds }, (_, i) => minSeeds + i + 1);
    return yield* shareOfDay(known, minFurther);
  }

  const deadlineMs = performance.now() + Number(SWARM_SHARE_MS);
  let count = minSeeds;
  const meanMs = (): number => (performance.now() - beganMs) / count;
  const offset = furtherSeeds === 'of-the-day' ? firstSeedOfDay : 0;
  for (; count < minSeeds + minFurther || performance.now() + meanMs() < deadlineMs; count += 1)
    yield offset + count + 1;
}

function nameSeed(error: unknown, seed: number): unknown {
  if (error instanceof Error && !isReplay) error.message += `\n\nto run only seed ${seed}: ${replayCommand(seed)}\n`;
  return error;
}

/** True if only one seed runs. Assertions about totals over all seeds do not apply then. */
export const isReplay = SWARM_SEED !== undefined;

/** Chooses a size or a tolerance: the large or tight one if there is a budget. */
export const amount = (usual: number, large: number): number => (hasBudget ? large : usual);

function replayCommand(seed: number): string {
  const { testPath = '', currentTestName = '' } = expect.getState();
  const name = currentTestName.replaceAll(/[^\w ]/g, '.').replaceAll(' . ', '.+');
  return `npm run test:swarm -- --seed ${seed} ${relative(process.cwd(), testPath)} -t '${name}'`;
}
