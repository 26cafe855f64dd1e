/**
 * A correct program gets full marks. By default, each stage plays one of its public seeds, in turn, and one seed of the
 * day. Only Python can be forked, so a process in another language plays the seed of the day alone.
 *
 * `SEEDS=20` plays all public seeds, and the whole check from each of 20 first seeds of the day. These are consecutive, so
 * their runs overlap, and each run is played once. The test prints a table of what it played.
 */

import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { createPool } from '../../../../services/grader/check/pool.ts';
import { formatTable } from '../../../../shared/core/text/table.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { firstSeedOfDay, howToRepeat, shareOfDay } from '../../../../tools/suites/long/date.ts';
import { assignments } from '../../../helpers/built-in-assignments.ts';
import { launcher } from '../../../helpers/unit/fake.ts';
import { variants } from '../../../helpers/unit/variants.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { copySolution, releasedSolutions } from '../../../programs/released.ts';
import { solutions } from '../../../programs/solutions.ts';
import { answerMs, correctSubmissions, hasJava, prepareSubmission } from '../../../programs/submissions.ts';

const firstSeeds = process.env.SEEDS === undefined ? undefined : Number(process.env.SEEDS);
if (firstSeeds !== undefined && (!Number.isInteger(firstSeeds) || firstSeeds < 1))
  throw new Error(`SEEDS is ${process.env.SEEDS}, expected a whole number from 1`);
const timeout = 900_000 + (firstSeeds ?? 0) * 120_000;
const rows = [['assignment', 'program', 'runs passed', 'seconds']];

function chooseTrials(assignment, stage, startsSlowly) {
  const publicTrials = trialsOf(assignment, stage);
  const trialsOfDay = (seeds) => trialsOf(assignment, stage, { firstSeed: firstSeedOfDay, seeds });
  if (firstSeeds !== undefined) return [...publicTrials, ...trialsOfDay(stage.seeds + firstSeeds - 1)];
  const ofDay = trialsOfDay(1).map((trial) => ({ ...trial, repeat: false }));
  // The first public trial is played twice when it is its turn, which checks that the program is deterministic.
  return startsSlowly ? ofDay : [...shareOfDay(publicTrials), ...ofDay];
}

async function expectPass(assignment, name, player, startsSlowly = false) {
  const started = performance.now();
  const trials = assignment.stages.flatMap((stage) => chooseTrials(assignment, stage, startsSlowly));
  const failures = (await Promise.all(trials.map((trial) => player.play(trial)))).filter(Boolean);
  const elapsed = ((performance.now() - started) / 1_000).toFixed(0);
  rows.push([assignment.name, name, `${trials.length - failures.length} of ${trials.length}`, elapsed]);
  if (failures.length === 0) return;
  const { message, output, trace } = await player.shrink(failures[0]);
  const runs = failures.map(({ trial }) => `--stage ${trial.stage} --seed ${trial.seed} --seeds 1`);
  expect.fail(
    [message, output, ...trace, 'the runs that failed, as options of check:', ...runs, howToRepeat].join('\n'),
  );
}

async function expectProgramToPass(assignment, { name, ...program }) {
  // Each thread needs a second to start, which only pays off with many seeds.
  const pool = createPool({ ...program, answerMs }, firstSeeds === undefined ? 1 : availableParallelism());
  onTestFinished(() => pool.close());
  await expectPass(assignment, name, pool, !program.command.at(-1).endsWith('.py'));
}

function expectToPassInProcess(assignment, name, launch) {
  const play = async (trial) => runTrial(trial, launch).failure;
  return expectPass(assignment, `in-process: ${name}`, { play, shrink: async (failure) => failure });
}

describe.each(Object.values(assignments))('$name', (assignment) => {
  it.each(solutions[assignment.name])('passes the solution $name', { timeout }, (solution) =>
    expectProgramToPass(assignment, solution),
  );

  for (const [, name] of correctSubmissions.filter(([own]) => own === assignment.name))
    it.skipIf(name.endsWith('.java') && !hasJava)(`passes the submission ${name}`, { timeout }, () =>
      name.endsWith('.mjs')
        ? expectToPassInProcess(assignment, name, launchInProcess(name))
        : expectProgramToPass(assignment, prepareSubmission(name)),
    );

  it.each(Object.entries(variants[assignment.name]))('passes the variant: %s', { timeout }, (name, create) =>
    expectToPassInProcess(assignment, name, launcher(create)),
  );
});

it.each(releasedSolutions)('the released solution of $version in $language passes', { timeout }, (solution) => {
  const { version, assignment, command } = solution;
  const cwd = copySolution(solution);
  return expectProgramToPass(loadAssignment(assignment.includes('/') ? join(cwd, assignment) : assignment), {
    name: `${version}: ${command}`,
    command: command.split(' '),
    cwd,
  });
});

afterAll(() => {
  process.stdout.write(`\n${formatTable(rows, { leftColumns: 2 }).join('\n')}\n`);
});
