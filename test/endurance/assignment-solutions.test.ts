/**
 * A correct program gets full marks with the public seeds, and from each of 20 other first seeds. `SEEDS` sets that
 * number. The first seeds are consecutive, so their runs overlap, and each run is played once. The test prints a table
 * of what it played.
 */
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { loadAssignment } from '../../services/lab/check/assignment.ts';
import { createPool } from '../../services/lab/check/pool.ts';
import { checkStages, countPassed } from '../../services/lab/check/stages.ts';
import { assignments, runTrial } from '../../shared/assignments/index.ts';
import { formatTable } from '../../shared/table.ts';
import { launchInProcess } from '../programs/examples.ts';
import { copySolution, releasedSolutions } from '../programs/released.ts';
import { solutions } from '../programs/solutions.ts';
import { answerMs, correctSubmissions, hasJava, prepareSubmission } from '../programs/submissions.ts';
import { variants } from '../unit/shared/assignments/variants.ts';
import { launcher } from '../unit/shared/program/fake.ts';

const seeds = Number(process.env.SEEDS ?? 20);
if (!Number.isInteger(seeds) || seeds < 1)
  throw new Error(`SEEDS is ${process.env.SEEDS}, expected a whole number from 1`);
const timeout = 180_000 + seeds * 120_000;
const rows = [['assignment', 'program', 'public stages passed', 'other stages passed', 'seconds']];

async function expectPass(assignment, name, player) {
  const started = performance.now();
  const plan = { assignment, keepsGoing: true, shrinks: true };
  const publicResults = await checkStages(
    { ...plan, stages: assignment.stages, firstSeed: 1, seeds: undefined },
    player,
  );
  const results = [];
  for (const stage of assignment.stages)
    results.push(
      ...(await checkStages({ ...plan, stages: [stage], firstSeed: 1_001, seeds: stage.seeds + seeds - 1 }, player)),
    );
  const elapsed = ((performance.now() - started) / 1_000).toFixed(0);
  const [publicScore, score] = [publicResults, results].map((each) => `${countPassed(each)} of ${each.length}`);
  rows.push([assignment.name, name, publicScore, score, elapsed]);
  const describeFailure = ({ trial, message, output, trace }) =>
    [`${trial.stage}, seed ${trial.seed}: ${message}`, output, ...trace].join('\n');
  expect(
    [...publicResults, ...results]
      .flatMap(({ failure }) => (failure === undefined ? [] : describeFailure(failure)))
      .join('\n\n'),
  ).toBe('');
}

async function expectProgramToPass(assignment, { name, command, cwd }) {
  const pool = createPool({ command, cwd, answerMs }, availableParallelism());
  onTestFinished(() => pool.close());
  await expectPass(assignment, name, pool);
}

function expectToPassInProcess(assignment, name, launch) {
  const play = async (trial) => runTrial(trial, launch).failure;
  return expectPass(assignment, `in-process: ${name}`, { size: 1, play, shrink: async (failure) => failure });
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
  process.stdout.write(
    `\n${seeds} first seeds for each program\n${formatTable(rows, { leftColumns: 2 }).join('\n')}\n`,
  );
});
