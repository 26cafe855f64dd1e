/**
 * The result of a check depends on the seeds alone, and not on the number of threads or the order in which they finish.
 */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkStages } from '../../../../services/grader/check/stages.ts';
import { assignments } from '../../../helpers/built-in-assignments.ts';

const { bully } = assignments;
const [first, second, third] = bully.stages;
const plan = {
  assignment: bully,
  stages: [first, second, third],
  firstSeed: 11,
  seeds: 8,
  keepsGoing: false,
  shrinks: true,
};
const playerOf = (size, play) => ({ size, play, shrink: async (failure) => ({ ...failure, isShrunk: true }) });

test('the lowest failing seed is reported, in whatever order the trials finish', async () => {
  const failingSeeds = fc.uniqueArray(fc.integer({ min: 11, max: 18 }), { minLength: 1 });
  const property = fc.property(
    fc.scheduler(),
    fc.integer({ min: 1, max: 10 }),
    failingSeeds,
    async (scheduler, size, failing) => {
      const play = scheduler.scheduleFunction(async (trial) =>
        trial.stage === second.name && failing.includes(trial.seed) ? { trial } : undefined,
      );
      const results = await scheduler.waitFor(checkStages(plan, playerOf(size, play)));
      expect(results.map(({ status }) => status)).toEqual(['passed', 'failed', 'not-run']);
      expect(results[1].failure).toMatchObject({ trial: { seed: Math.min(...failing) }, isShrunk: true });
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 40 });
});

test('a check for a report plays every stage, and reports after each', async () => {
  const played = [];
  const reported = [];
  const play = async (trial) => {
    played.push(trial.stage);
    return trial.stage === first.name ? { trial } : undefined;
  };
  await checkStages({ ...plan, keepsGoing: true }, playerOf(2, play), {
    onStage: (_, all) => reported.push(all.map(({ status }) => status).join()),
  });
  expect(reported).toEqual(['failed,not-run,not-run', 'failed,passed,not-run', 'failed,passed,passed']);
  expect(plan.stages.map(({ name }) => played.filter((stage) => stage === name).length)).toEqual([2, 8, 8]);
});

test('an error in a trial ends the check', async () => {
  const play = () => Promise.reject(new Error('cannot be started'));
  await expect(checkStages(plan, playerOf(3, play))).rejects.toThrow('cannot be started');
});
