/** A correct program never fails. `SEEDS` sets the number of seeds for each program; the stages share them evenly. The test prints a table of what it played. */
import { availableParallelism } from 'node:os';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { createPool } from '../../services/lab/check/pool.ts';
import { checkStages } from '../../services/lab/check/stages.ts';
import { assignments, runTrial } from '../../shared/assignments/index.ts';
import { formatTable } from '../../shared/table.ts';
import { solutions } from '../programs/solutions.ts';
import { variants } from '../unit/shared/assignments/variants.ts';
import { launcher } from '../unit/shared/program/fake.ts';

const seeds = Number(process.env.SEEDS ?? 50);
if (!Number.isInteger(seeds) || seeds < 1) throw new Error(`SEEDS is ${process.env.SEEDS}, expected a whole number from 1`);
const timeout = 180_000 + seeds * 20_000;
/** The time for an answer is the only limit that depends on the machine, and it is not what this test checks. */
const answerMs = 60_000;
const rows = [['assignment', 'program', 'stages passed', 'seeds passed', 'seconds']];

async function expectPass(assignment, name, player) {
  const started = performance.now();
  const perStage = Math.ceil(seeds / assignment.stages.length);
  const results = [];
  for (const [i, stage] of assignment.stages.entries())
    results.push(
      ...(await checkStages({ assignment, stages: [stage], firstSeed: 1 + i * perStage, seeds: perStage, keepsGoing: true, shrinks: true }, player)),
    );
  const passed = results.filter(({ status }) => status === 'passed').length;
  const elapsed = ((performance.now() - started) / 1_000).toFixed(0);
  rows.push([assignment.name, name, `${passed} of ${results.length}`, `${passed * perStage}`, elapsed]);
  const describeFailure = ({ trial, message, output, trace }) => [`${trial.stage}, seed ${trial.seed}: ${message}`, output, ...trace].join('\n');
  expect(results.flatMap(({ failure }) => (failure === undefined ? [] : describeFailure(failure))).join('\n\n')).toBe('');
}

describe.each(Object.values(assignments))('$name', (assignment) => {
  it.each(solutions[assignment.name])('passes the solution $name', { timeout }, async ({ name, command, cwd }) => {
    const pool = createPool({ command, cwd, answerMs }, availableParallelism());
    onTestFinished(() => pool.close());
    await expectPass(assignment, name, pool);
  });

  it.each(Object.entries(variants[assignment.name]))('passes the variant: %s', { timeout }, async (name, create) => {
    const play = async (trial) => runTrial(trial, launcher(create)).failure;
    await expectPass(assignment, `in-process: ${name}`, { size: 1, play, shrink: async (failure) => failure });
  });
});

afterAll(() => {
  process.stdout.write(`\n${seeds} seeds for each program\n${formatTable(rows, { leftColumns: 2 }).join('\n')}\n`);
});
