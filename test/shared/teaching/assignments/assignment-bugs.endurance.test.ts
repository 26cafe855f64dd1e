/**
 * Every bug in test/programs/bugs.ts fails with the default number of seeds, under its invariant. Grading uses secret
 * seeds, so this holds for five first seeds. A bug may escape from a rare first seed, so these are fixed, and each day
 * plays one of them. `FIRST_SEEDS=5,600` chooses others. It also plays the subtle bugs from all their first seeds, and
 * every wrong submission instead of the day's three.
 */

import { rmSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { howToRepeat, shareOfDay } from '../../../../tools/suites/long/date.ts';
import { assignments } from '../../../helpers/built-in-assignments.ts';
import { bugs, writeBug } from '../../../programs/bugs.ts';
import {
  answerMs,
  failuresOf,
  forkProgram,
  forkSubmission,
  launchProgram,
  subtleBugs,
  wrongSubmissions,
} from '../../../programs/submissions.ts';

const chosenSeeds = process.env.FIRST_SEEDS?.split(',').map(Number);
const firstSeeds = chosenSeeds ?? shareOfDay([1, 68, 1_000, 271_828_182, 3_141_592_654]);
const howToRepeatSeed = (firstSeed) => `to repeat this run, set FIRST_SEEDS=${firstSeed}`;

function findFirstFailure(assignment, firstSeed, launch, isRepeated) {
  const trials = assignment.stages.flatMap((stage) => trialsOf(assignment, stage, { firstSeed }));
  return trials
    .values()
    .map((trial) => runTrial({ ...trial, repeat: trial.repeat && isRepeated }, launch, { answerMs }).failure)
    .find((failure) => failure !== undefined);
}

vi.setConfig({ testTimeout: 900_000 });

it.each(bugs.map((bug) => [bug.assignment, bug.name, bug.invariant, bug]))(
  '%s: a program that %s violates %s',
  (name, _, invariant, bug) => {
    const program = writeBug(bug);
    onTestFinished(() => rmSync(program.cwd, { recursive: true }));
    // Forks share their memory addresses, and do not say why a program ended.
    const needsStarts = ['program.determinism', 'program.protocol'].includes(invariant);
    const launch = needsStarts ? launchProgram(program) : forkProgram(program);
    for (const firstSeed of firstSeeds) {
      const failure = findFirstFailure(assignments[name], firstSeed, launch, invariant === 'program.determinism');
      expect(failure?.invariant, `${failure?.message}; ${howToRepeatSeed(firstSeed)}`).toBe(invariant);
    }
  },
);

it.each(subtleBugs)('%s: %s fails the stage %s from every first seed', (assignment, name, stage, invariant) => {
  const launch = forkSubmission(name);
  const allSeeds = Array.from({ length: 50 }, (_, i) => 1 + 67 * i);
  const seeds = chosenSeeds === undefined ? shareOfDay(allSeeds, 5) : allSeeds;
  expect(
    seeds.filter((firstSeed) => failuresOf(assignment, launch, { stage, firstSeed })[0]?.invariant !== invariant),
    howToRepeat,
  ).toEqual([]);
});

const submissions = chosenSeeds === undefined ? shareOfDay(wrongSubmissions, 3) : wrongSubmissions;

it.each(submissions)('%s: %s gets at most %d points', (assignment, name, points) => {
  const launch = forkSubmission(name);
  // assignment-scores.endurance.test.ts checks the exact score for the first seed 1.
  for (const firstSeed of firstSeeds.filter((seed) => seed !== 1)) {
    const score = assignments[assignment].stages.length - failuresOf(assignment, launch, { firstSeed }).length;
    expect(score, howToRepeatSeed(firstSeed)).toBeLessThanOrEqual(points);
  }
});
