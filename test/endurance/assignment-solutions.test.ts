/**
 * A correct program never fails, on the public seeds or on others. `SEEDS` sets the number of other seeds for each
 * program; the stages share them evenly. The test prints a table of what it played.
 */
import { availableParallelism } from 'node:os';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { createPool } from '../../services/lab/check/pool.ts';
import { checkStages, countPassed } from '../../services/lab/check/stages.ts';
import { assignments, runTrial } from '../../shared/assignments/index.ts';
import { formatTable } from '../../shared/table.ts';
import { copySolution, releasedSolutions } from '../programs/released.ts';
import { solutions } from '../programs/solutions.ts';
import { answerMs, correctSubmissions, hasJava, prepareSubmission } from '../programs/submissions.ts';
import { variants } from '../unit/shared/assignments/variants.ts';
import { launcher } from '../unit/shared/program/fake.ts';

const seeds = Number(process.env.SEEDS ?? 200);
if (!Number.isInteger(seeds) || seeds < 1)
  throw new Error(`SEEDS is ${process.env.SEEDS}, expected a whole number from 1`);
const timeout = 180_000 + seeds * 20_000;
const rows = [['assignment', 'program', 'public stages passed', 'other seeds passed', 'seconds']];

async function expectPass(assignment, name, player) {
  const started = performance.now();
  const perStage = Math.ceil(seeds / assignment.stages.length);
  const plan = { assignment, keepsGoing: true, shrinks: true };
  const publicResults = await checkStages(
    { ...plan, stages: assignment.stages, firstSeed: 1, seeds: undefined },
    player,
  );
  const results = [];
  for (const [i, stage] of assignment.stages.entries())
    results.push(
      ...(await checkStages({ ...plan, stages: [stage], firstSeed: 1_001 + i * perStage, seeds: perStage }, player)),
    );
  const passed = countPassed(results);
  const elapsed = ((performance.now() - started) / 1_000).toFixed(0);
  rows.push([
    assignment.name,
    name,
    `${countPassed(publicResults)} of ${results.length}`,
    `${passed * perStage}`,
    elapsed,
  ]);
  const describeFailure = ({ trial, message, output, trace }) =>
    [`${trial.stage}, seed ${trial.seed}: ${message}`, output, ...trace].join('\n');
  expect(
    [...publicResults, ...results]
      .flatMap(({ failure }) => (failure === undefined ? [] : describeFailure(failure)))
      .join('\n\n'),
  ).toBe('');
}

describe.each(Object.values(assignments))('$name', (assignment) => {
  async function expectProgramToPass({ name, command, cwd }) {
    const pool = createPool({ command, cwd, answerMs }, availableParallelism());
    onTestFinished(() => pool.close());
    await expectPass(assignment, name, pool);
  }

  it.each(solutions[assignment.name])('passes the solution $name', { timeout }, expectProgramToPass);

  for (const [, name] of correctSubmissions.filter(([own]) => own === assignment.name))
    it.skipIf(name.endsWith('.java') && !hasJava)(`passes the submission ${name}`, { timeout }, () =>
      expectProgramToPass(prepareSubmission(name)),
    );

  for (const solution of releasedSolutions.filter((released) => released.assignment === assignment.name))
    it(`passes the solution of ${solution.version} in ${solution.language}`, { timeout }, () =>
      expectProgramToPass({
        name: `${solution.version}: ${solution.command}`,
        command: solution.command.split(' '),
        cwd: copySolution(solution),
      }),
    );

  it.each(Object.entries(variants[assignment.name]))('passes the variant: %s', { timeout }, async (name, create) => {
    const play = async (trial) => runTrial(trial, launcher(create)).failure;
    await expectPass(assignment, `in-process: ${name}`, { size: 1, play, shrink: async (failure) => failure });
  });
});

afterAll(() => {
  process.stdout.write(`\n${seeds} seeds for each program\n${formatTable(rows, { leftColumns: 2 }).join('\n')}\n`);
});
