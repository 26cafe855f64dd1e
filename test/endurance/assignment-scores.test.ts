/** Python programs get the scores that they deserve. The long part `assignments` plays many more seeds. */
import { describe, expect, it } from 'vitest';
import { loadAssignment } from '../../services/lab/check/assignment.ts';
import { assignments, runTrial, trialsOf } from '../../shared/assignments/index.ts';
import { hasPython } from '../programs/released.ts';
import {
  answerMs,
  correctSubmissions,
  failuresOf,
  launchSubmission,
  subtleBugs,
  wrongSubmissions,
} from '../programs/submissions.ts';

describe.skipIf(!hasPython)('a submission', () => {
  it.each(correctSubmissions.filter(([, name]) => name.endsWith('.py')))('passes %s: %s', (assignment, name) => {
    expect(failuresOf(assignment, launchSubmission(name), { seeds: 1 }).map(({ message }) => message)).toEqual([]);
  });

  it.each(wrongSubmissions)('as %s, %s gets %d points and violates %s', (assignment, name, points, invariant) => {
    const failures = failuresOf(assignment, launchSubmission(name));
    expect(assignments[assignment].stages.length - failures.length).toBe(points);
    expect(failures.map((failure) => failure.invariant)).toContain(invariant);
  });

  // The last two keep every rule that is checked, as docs/reference/assignments.md says.
  it.each([
    ['token-ring', 'should-not-score/token_ring_no_ring.py', 0],
    ['bully', 'should-not-score/bully_roll_call.py', 6],
    ['chang-roberts', 'should-not-score/chang_roberts_no_ids.py', 10],
  ])('as %s, %s gets %d points', (name, path, points) => {
    const [assignment, launch] = [loadAssignment(name), launchSubmission(path)];
    const passed = assignment.stages.filter((stage) =>
      trialsOf(assignment, stage).every((trial) => runTrial(trial, launch, { answerMs }).failure === undefined),
    );
    expect(passed.reduce((total, stage) => total + stage.points, 0)).toBe(points);
  });

  it.each(subtleBugs)('as %s, %s fails the stage %s', (assignment, name, stage, invariant) => {
    const launch = launchSubmission(name);
    for (const firstSeed of [1, 68])
      expect(failuresOf(assignment, launch, { stage, firstSeed })).toMatchObject([{ invariant }]);
  });
});
