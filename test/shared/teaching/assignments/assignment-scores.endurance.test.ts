/** Programs with another algorithm than their assignment asks for get these exact scores with the public seeds. */

import { describe, expect, it, vi } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { assignments } from '../../../helpers/built-in-assignments.ts';
import { hasPython } from '../../../programs/released.ts';
import { answerMs, failuresOf, forkSubmission, wrongSubmissions } from '../../../programs/submissions.ts';

vi.setConfig({ testTimeout: 900_000 });

describe.skipIf(!hasPython)('a submission', () => {
  it.each(wrongSubmissions)('as %s, %s gets %d points and violates %s', (assignment, name, points, invariant) => {
    const failures = failuresOf(assignment, forkSubmission(name));
    expect(assignments[assignment].stages.length - failures.length).toBe(points);
    expect(failures.map((failure) => failure.invariant)).toContain(invariant);
  });

  // No check sees that the last two use another algorithm. The roll call only misses a leader that returns during it.
  it.each([
    ['token-ring', 'should-not-score/token_ring_no_ring.py', 0],
    ['bully', 'should-not-score/bully_roll_call.py', 5],
    ['chang-roberts', 'should-not-score/chang_roberts_no_ids.py', 10],
  ])('as %s, %s gets %d points', (name, path, points) => {
    const [assignment, launch] = [loadAssignment(name), forkSubmission(path)];
    const passed = assignment.stages.filter((stage) =>
      trialsOf(assignment, stage).every(
        (trial) => runTrial({ ...trial, repeat: false }, launch, { answerMs }).failure === undefined,
      ),
    );
    expect(passed.reduce((total, stage) => total + stage.points, 0)).toBe(points);
  });
});
