/**
 * Every bug in test/programs/bugs.ts fails with the default number of seeds, under its invariant. Grading uses secret seeds, so this holds for several
 * first seeds. `FIRST_SEEDS=5,600` chooses others.
 */
import { rmSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { createProgramLauncher } from '../../services/common/program/launcher.ts';
import { assignments, runTrial, trialsOf } from '../../shared/assignments/index.ts';
import { bugs, writeBug } from '../programs/bugs.ts';

const firstSeeds = (process.env.FIRST_SEEDS ?? '1,3141592654').split(',').map(Number);

function findFirstFailure(assignment, firstSeed, launch) {
  const trials = assignment.stages.flatMap((stage) => trialsOf(assignment, stage, { firstSeed }));
  return trials
    .values()
    .map((trial) => runTrial(trial, launch).failure)
    .find((failure) => failure !== undefined);
}

it.each(bugs.map((bug) => [bug.assignment, bug.name, bug.invariant, bug]))('%s: a program that %s violates %s', (name, _, invariant, bug) => {
  const { command, cwd } = writeBug(bug);
  const { launch, close } = createProgramLauncher(command, { cwd });
  onTestFinished(() => {
    close();
    rmSync(cwd, { recursive: true });
  });
  for (const firstSeed of firstSeeds) {
    const failure = findFirstFailure(assignments[name], firstSeed, launch);
    expect(failure?.invariant, `first seed ${firstSeed}: ${failure?.message}`).toBe(invariant);
  }
});
