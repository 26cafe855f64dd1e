import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/lab/check/assignment.ts';
import { furtherRunsOf, selectFurtherRuns } from '../../../../shared/teaching/assignments/stages/further-runs.ts';
import { assignmentNames, exampleNames } from '../../../../shared/teaching/assignments/types.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { answeringHolder, unusualPrograms, warnedPrograms, warningsOf } from '../../../programs/further-runs.ts';
import { findFalseStatements } from '../../../programs/hint-oracle.ts';

it.each(warnedPrograms)('%s warns about %s in the run %s', (name, file, run) =>
  expect(warningsOf(name, launchInProcess(`should-warn/${file}`)).map(({ trial }) => trial.stage)).toEqual([run]),
);

it.each([...unusualPrograms, ...exampleNames.map((name) => [name, 'its solution', `examples/${name}.mjs`])])(
  '%s does not warn about %s',
  (name, _, path, ...edits) =>
    expect(warningsOf(name, launchInProcess(path, ...edits)).map(({ message }) => message)).toEqual([]),
);

it.each([...assignmentNames, ...exampleNames])('--stage can tell the further runs of %s from its stages', (name) => {
  const assignment = loadAssignment(name);
  const names = [...assignment.stages, ...furtherRunsOf(assignment)].map((stage) => stage.name);
  expect(names).toEqual([...new Set(names)]);
});

it('crashes a follower also if the program never corrects it', () => {
  const launch = launchInProcess(
    'solutions/cristian.mjs',
    ['this.server = leader', 'this.server = 1'],
    [', oneWay + margin', ''],
  );
  expect(warningsOf('clock', launch)[0].message).toContain('after n1 crashed');
});

it('warns about a client that no longer asks after it has been the server', () => {
  const launch = launchInProcess(
    'solutions/cristian.mjs',
    ['this.server = leader;', 'this.server = leader; this.hasServed ||= leader === this.id;'],
    ['this.setTimer(', 'if (!this.hasServed) this.setTimer('],
  );
  expect(warningsOf('cristian', launch)[0].message).toContain('after n3 restarted');
});

it('names the old reading of a node that is down among the usual causes', () => {
  const [failure] = warningsOf('berkeley', launchInProcess('should-warn/berkeley-old-readings.mjs'));
  expect(failure.advice[0].text).toContain('old reading of n1');
  expect(findFalseStatements(failure)).toEqual([]);
});

it.each([
  ['any node', 'false'],
  ['a lower node', 'peer > this.id'],
  ['a higher node', 'peer < this.id'],
  ['a node before its own first entry', 'this.seen[this.id] > 0'],
])('warns about an idle holder that does not answer %s, with every first seed', (_, condition) => {
  const launch = launchInProcess(...answeringHolder(condition));
  for (const firstSeed of [1, 101, 402, 903]) {
    const [failure] = warningsOf('mutex', launch, firstSeed);
    expect([failure.trial.stage, failure.invariant]).toEqual(['lone-request', 'mutex.progress']);
    expect(findFalseStatements(failure)).toEqual([]);
  }
});

it.each([
  ['mutex', false, 'mutex.progress', ['lone-request']],
  ['ricart-agrawala', false, 'program.protocol', ['lone-request']],
  ['token-ring', true, 'ring.neighbours', ['lone-request']],
  ['mutex', true, 'mutex.progress', []],
  ['mutex', true, 'program.protocol', []],
  ['bully', false, 'election.highest', []],
])('after a failure of %s (in its first stage: %s) at %s, plays %j', (name, isFirstStage, invariant, names) => {
  const runs = selectFurtherRuns(furtherRunsOf(loadAssignment(name)), { invariant, trial: { isFirstStage } });
  expect(runs.map((run) => run.name)).toEqual(names);
});
