/**
 * How much a test of random clusters does: a few seeds, always the same, and then more of them for as long as it is given. Where one fails,
 * the command that plays it alone stands below what was wrong.
 */
import { relative } from 'node:path';
import { expect } from 'vitest';

/** How long each test may go on, in milliseconds; and the one seed that is to be seen again. Set by `test/swarm/run.ts`. */
const { SWARM_SHARE_MS, SWARM_SEED, SWARM_HOURS } = process.env;
export const isLong = SWARM_SHARE_MS !== undefined;
/** False with `--budget 0s`, which plays only the fixed seeds. */
export const hasBudget = Number(SWARM_SHARE_MS ?? 0) > 0;
/** How many cluster-hours at the lab's own pace are to be played at least, however long that takes. */
export const hoursAsked = Number(SWARM_HOURS ?? 0);

/**
 * Plays seed 1 and so on, `few` of them or, where it `goesOn`, more, as long as another one fits into the time. `play` throws where something
 * is not as it should be.
 */
export function swarm<T>(few: number, play: (seed: number) => T, goesOn = true): readonly T[] {
  if (SWARM_SEED !== undefined) return [play(Number(SWARM_SEED))];
  const began = performance.now();
  const played: T[] = [];
  const fits = (): boolean => ((performance.now() - began) * (played.length + 1)) / played.length < Number(SWARM_SHARE_MS ?? 0);
  for (let seed = 1; seed <= few || (goesOn && fits()); seed += 1) {
    try {
      played.push(play(seed));
    } catch (error) {
      if (error instanceof Error) error.message += `\n\nseed ${seed} alone: ${replay(seed)}\n`;
      throw error;
    }
  }
  return played;
}

/** What is said of all seeds together says nothing of a single one. */
export const isReplay = SWARM_SEED !== undefined;

/** A number of runs, sizes or entries: the larger one where each test has more than a second, as with the budget that nobody has cut. */
export const amount = (few: number, many: number): number => (Number(SWARM_SHARE_MS ?? 0) > 1_000 ? many : few);

function replay(seed: number): string {
  const { testPath = '', currentTestName = '' } = expect.getState();
  const name = currentTestName.replaceAll(/[^\w ]/g, '.').replaceAll(' . ', '.+');
  return `npm run test:swarm -- --seed ${seed} ${relative(process.cwd(), testPath)} -t '${name}'`;
}
