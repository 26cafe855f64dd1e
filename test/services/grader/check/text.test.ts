import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { formatLetteredSteps, formatUsualMistakes } from '../../../../services/grader/check/text.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { trialOf } from '../../../programs/trials.ts';

function failureOf(stage, ...edits) {
  const launch = launchInProcess('subtle-bugs/mutex-lease.mjs', ...edits);
  const failures = [1, 2, 3, 4].values().map((seed) => runTrial(trialOf('mutex', stage, seed), launch).failure);
  return failures.find(Boolean);
}

it('shows the late steps of a coordinator that stays free before the trace, and lists that mistake', () => {
  const failure = failureOf('crowd', [
    "if (m.type === 'release') this.holder = null;",
    "if (m.type === 'release') { this.holder = null; this.grant(); this.holder = null; return; }",
  ]);
  const letters = formatLetteredSteps(failure).flatMap((line) => / n\d +([A-Z]) /.exec(line)?.[1] ?? []);
  expect(letters).toEqual(['A', 'B', 'C', 'D']);
  expect(formatUsualMistakes(loadAssignment('mutex'), failure).join()).toContain('coordinator');
});

it('does not repeat steps that a short trace shows', () =>
  expect(formatLetteredSteps(failureOf('alone', ["this.send(1, 'request');", '']))).toEqual([]));
