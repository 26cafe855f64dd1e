import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/lab/check/assignment.ts';
import { furtherRunsOf } from '../../../../shared/teaching/assignments/stages/further-runs.ts';
import { assignmentNames, exampleNames } from '../../../../shared/teaching/assignments/types.ts';
import { launchInProcess } from '../../../programs/examples.ts';
import { unusualPrograms, warnedPrograms, warningsOf } from '../../../programs/further-runs.ts';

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
