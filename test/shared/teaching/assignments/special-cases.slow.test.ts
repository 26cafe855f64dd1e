import { describe, expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { runTrial } from '../../../../shared/teaching/assignments/run-trial.ts';
import { shrinkFailure } from '../../../../shared/teaching/assignments/shrink.ts';
import { trialsOf } from '../../../../shared/teaching/assignments/stage-trials.ts';
import { builtInStages } from '../../../../shared/teaching/assignments/stages/built-in.ts';
import { findSpecialCase, specialCasesOf } from '../../../../shared/teaching/assignments/stages/special-cases.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { findFalseStatements } from '../../../programs/hint-oracle.ts';
import { aimedBugs, answeringHolder, specialTrialsOf, unusualPrograms } from '../../../programs/special-cases.ts';

const firstFailure = (trials, launch) =>
  trials
    .values()
    .map((trial) => runTrial({ ...trial, repeat: false }, launch).failure)
    .find(Boolean);

it.each(aimedBugs)('%s: %s fails the stage %s, also in a smaller run', (name, file, stageName, invariant) => {
  const assignment = loadAssignment(name);
  const stage = assignment.stages.find((each) => each.name === stageName);
  const launch = launchInProcess(`subtle-bugs/${file}`);
  const failure = firstFailure(trialsOf(assignment, stage, { firstSeed: 271_828_182 }), launch);
  const smaller = shrinkFailure(failure, launch);
  expect([failure.invariant, smaller.invariant]).toEqual([invariant, invariant]);
  expect(findFalseStatements(smaller)).toEqual([]);
});

it.each(unusualPrograms)('the special cases of %s accept %s', (name, _, path, ...edits) =>
  expect(firstFailure(specialTrialsOf(name), launchInProcess(path, ...edits))?.message).toBeUndefined(),
);

it('plays each case of a stage once, from any first seed', () => {
  for (const [source, { seeds }] of builtInStages)
    for (const firstSeed of [0, 1, 2, 999, 3_141_592_654]) {
      const rules = { source, invariants: [] };
      const played = Array.from({ length: seeds }, (_, i) => findSpecialCase({ rules, seed: firstSeed + i }) ?? []);
      expect(played.flat()).toHaveLength(specialCasesOf(rules).length);
      expect(new Set(played.flat())).toEqual(new Set(specialCasesOf(rules)));
    }
});

it('crashes a follower also if the program never corrects it', () => {
  const launch = launchInProcess(
    'solutions/cristian.mjs',
    ['this.server = leader', 'this.server = 1'],
    [', oneWay + margin', ''],
  );
  expect(firstFailure(specialTrialsOf('clock'), launch).message).toContain('after n1 crashed');
});

it('fails a client that no longer asks after it has been the server', () => {
  const launch = launchInProcess(
    'solutions/cristian.mjs',
    ['this.server = leader;', 'this.server = leader; this.hasServed ||= leader === this.id;'],
    ['this.setTimer(', 'if (!this.hasServed) this.setTimer('],
  );
  expect(firstFailure(specialTrialsOf('cristian'), launch).message).toContain('after n3 restarted');
});

it('names the old reading of a node that is down among the usual causes', () => {
  const failure = firstFailure(specialTrialsOf('berkeley'), launchInProcess('subtle-bugs/berkeley-old-readings.mjs'));
  expect(failure.advice[0].text).toContain('old reading of n1');
});

it.each([
  ['any node', 'false'],
  ['a lower node', 'peer > this.id'],
  ['a higher node', 'peer < this.id'],
  ['a node before its own first entry', 'this.seen[this.id] > 0'],
])('fails an idle holder that does not answer %s, with every first seed', (_, condition) => {
  const launch = launchInProcess(...answeringHolder(condition));
  for (const firstSeed of [1, 101, 402, 903]) {
    const failure = firstFailure(specialTrialsOf('mutex', firstSeed), launch);
    expect([failure.trial.stage, failure.invariant]).toEqual(['alone', 'mutex.progress']);
    expect(findFalseStatements(failure)).toEqual([]);
  }
});

describe("a lecturer's stage", () => {
  function failureOf(stage, path) {
    const text = `{ lockstep-assignment: 2, name: lab, workload: election, stages: [{ ${stage} }] }`;
    const { assignment } = readAssignmentFolder(new Map([['assignment.yaml', text]]));
    return firstFailure(trialsOf(assignment, assignment.stages[0]), launchInProcess(path));
  }

  it('has the special cases of the built-in stage that it names', () =>
    expect(failureOf('built-in: ring/leader-dies', 'subtle-bugs/ring-last-survivor.mjs').trial).toMatchObject({
      seed: 1,
      description: expect.stringContaining('only one node'),
    }));

  it('does not apply its limit on messages to them', () =>
    expect(
      failureOf('built-in: election/leader-dies, messages: 2n^2 + 2(n - 1)^2', 'solutions/ring.mjs'),
    ).toBeUndefined());

  it('does not ask the last node to lead if it demands a majority', () =>
    expect(
      failureOf('built-in: ring/leader-dies, check: [election.majority]', 'subtle-bugs/ring-last-survivor.mjs'),
    ).toBeUndefined());
});
