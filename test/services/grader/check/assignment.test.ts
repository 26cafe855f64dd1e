/** Assignments on disk: the printed folder of a built-in one, the students' copy, and files outside a folder. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadAssignment } from '../../../../services/grader/check/assignment.ts';
import { assignmentNames } from '../../../../shared/teaching/assignments/types.ts';
import { hasSymbolicLinks } from '../../../helpers/platform.ts';
import { lockstep, temporaryFolder } from '../../../helpers/run-command.ts';

it.each(assignmentNames)('reads the printed folder of %s as the same assignment', async (name) => {
  const folder = temporaryFolder();
  expect((await lockstep('new', name, folder, '--copy-for', 'lecturer')).code).toBe(0);
  expect(loadAssignment(folder)).toEqual(loadAssignment(name));
});

it('gives students no hidden stage, in the copy or in the task', async () => {
  const [copy, work] = [temporaryFolder(), temporaryFolder()];
  expect((await lockstep('new', 'majority-election', copy, '--copy-for', 'students')).out).toContain('1 hidden stage');
  await lockstep('new', 'majority-election', work);
  for (const folder of [copy, work]) {
    const text = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
    expect(text.join()).toContain('stored-vote');
    expect(text.join()).not.toMatch(/random-faults|nemesis/);
  }
  expect(await lockstep('new', 'bully', copy, '--copy-for', 'students')).toMatchObject({
    code: 2,
    err: expect.stringContaining('is not empty'),
  });
});

it.runIf(hasSymbolicLinks)('follows a link only inside the folder, and reads only regular files', () => {
  const [folder, outside] = [temporaryFolder(), temporaryFolder()];
  for (const each of [folder, outside]) writeFileSync(join(each, 'task.md'), 'The task.');
  symlinkSync('task.md', join(folder, 'inside.md'));
  symlinkSync(join(outside, 'task.md'), join(folder, 'outside.md'));
  symlinkSync(outside, join(folder, 'more'));
  mkdirSync(join(folder, 'folder.md'));
  function load(task) {
    const text = `lockstep-assignment: 1\nname: lab\nworkload: mutex\ntask: ${task}\nstages: [built-in: mutex/alone]`;
    writeFileSync(join(folder, 'lab.yaml'), text);
    return loadAssignment(join(folder, 'lab.yaml'));
  }
  expect(load('inside.md').task).toBe('The task.');
  for (const task of ['outside.md', 'more/task.md'])
    expect(() => load(task)).toThrow(`${join(folder, 'lab.yaml')}, line 4: task: cannot read ${task}: it is a link`);
  expect(() => load('folder.md')).toThrow('not a regular file');
});
