import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/lab/check/assignment.ts';
import { furtherRunsOf } from '../../../../shared/teaching/assignments/stages/further-runs.ts';
import { assignmentNames, exampleNames } from '../../../../shared/teaching/assignments/types.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { unusualPrograms, warnedPrograms, warningsOf } from '../../../programs/further-runs.ts';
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
