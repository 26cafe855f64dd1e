/** Programs with one ordinary mistake fail the stages that they should, and no hint states what its run does not show. */

import { expect, it } from 'vitest';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { assignments } from '../../../helpers/built-in-assignments.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { findFalseStatements } from '../../../programs/hint-oracle.ts';
import { mistakes } from '../../../programs/mistakes.ts';
import { failuresOf } from '../../../programs/submissions.ts';

it.each(mistakes)('$assignment: a program that $name', { timeout: 900_000 }, ({ assignment, edits, failed, says }) => {
  const launch = launchInProcess(`solutions/${assignment}.mjs`, ...edits);
  const failures = failuresOf(assignment, launch);
  const stages = failed === 'all' ? assignments[assignment].stages.map(({ name }) => name) : failed.split(' ');
  expect(failures.map(({ trial }) => trial.stage)).toEqual(stages);
  expect(failures[0].hint).toMatch(says);
  for (const failure of [...failures, shrinkFailure(failures[0], launch)]) {
    expect(findFalseStatements(failure), `${failure.trial.stage}: ${failure.message}`).toEqual([]);
    expect(failure.secret.hint ?? '').not.toMatch(/"|=|only \d/);
  }
});
