/** Each Python program gets the same results with forks as with ordinary starts. A day plays eight, unless `SEEDS` is set. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { createPool } from '../../../../services/grader/check/pool.ts';
import { checkStages } from '../../../../services/grader/check/stages.ts';
import { howToRepeat, shareOfDay } from '../../../../tools/suites/long/date.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { applyEdits, bugs } from '../../../programs/bugs.ts';
import { writeFiles } from '../../../programs/messy-class.ts';
import { hasPython } from '../../../programs/released.ts';
import { python, solutions } from '../../../programs/solutions.ts';
import { answerMs, correctSubmissions, subtleBugs, wrongSubmissions } from '../../../programs/submissions.ts';

const files = [
  ...Object.entries(solutions).flatMap(([assignment, all]) => all.map(({ name }) => [assignment, name])),
  ...correctSubmissions,
  ...wrongSubmissions,
  ...subtleBugs,
  ['token-ring', 'should-pass/token_ring_rest.py'],
  ['token-ring', 'should-not-score/token_ring_no_ring.py'],
  ['bully', 'should-not-score/bully_roll_call.py'],
  ['chang-roberts', 'should-not-score/chang_roberts_no_ids.py'],
].filter(([, name]) => name.endsWith('.py'));

const programs = [
  ...files.map(([assignment, name]) => [assignment, name, readFileSync(`test/programs/${name}`, 'utf8')]),
  ...bugs.map((bug) => [bug.assignment, bug.name, applyEdits(bug)]),
];

const chosen = process.env.SEEDS === undefined ? shareOfDay(programs, 8) : programs;

it.runIf(hasPython).each(chosen)('%s: %s', { timeout: 900_000 }, async (name, _, source) => {
  const [assignment, cwd] = [loadAssignment(name), temporaryFolder()];
  writeFiles(cwd, { 'mine.py': source, 'lockstep.py': readFileSync('services/starter/python/lockstep.py', 'utf8') });
  // After a failure, no stage uses forks.
  const plan = {
    assignment,
    stages: assignment.stages,
    firstSeed: 1,
    seeds: Number(process.env.SEEDS ?? 1),
    keepsGoing: false,
    shrinks: false,
  };
  async function check(...args: readonly string[]) {
    const pool = createPool({ command: [python, ...args], cwd, answerMs }, 1);
    const results = await checkStages(plan, pool).finally(pool.close);
    return results.map(({ status, failure }) => [status, failure?.trial.seed, failure?.invariant]);
  }
  // A command with an option for Python is never forked.
  expect(await check('mine.py'), howToRepeat).toEqual(await check('-S', 'mine.py'));
});
