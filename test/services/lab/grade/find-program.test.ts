/** Which file is graded if a submission has programs for several tasks. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findProgram } from '../../../../services/lab/grade/find-program.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { writeFiles } from '../../../programs/messy-class.ts';

/** `listed` gives the assignment of each file, as saved work does. A program's text is its path. */
function grade(paths, { listed = undefined, wanted = 'ring.py', skeletons = [] } = {}) {
  const root = temporaryFolder();
  const programs = Object.entries(listed ?? {}).map(([file, assignment]) => ({ key: assignment, assignment, file }));
  const files = {
    ...Object.fromEntries(paths.map((path) => [path, path])),
    ...(listed && { 'lockstep-work.json': JSON.stringify({ format: 'lockstep-work', programs }) }),
  };
  writeFiles(root, files);
  const assignment = { name: 'ring', isFromFolder: false };
  const { cwd, remarks, doubt } = findProgram(
    root,
    Object.keys(files),
    { command: ['start', wanted] },
    skeletons,
    assignment,
  );
  return { used: cwd && readFileSync(join(cwd, wanted), 'utf8'), note: remarks.join('; '), doubt };
}

it.each([
  [['bully.py', 'ring.mjs'], {}, undefined, '-- node ring.mjs'],
  [['lab/myBully.py', 'lab/vector_clock.py', 'lab/token_ring.py', 'lab/ring.mts'], {}, undefined, '-- node ring.mts'],
  [['bully.mjs', 'ring.py'], { wanted: 'ring.mjs' }, undefined, '-- python3 ring.py'],
  [['bully.py', 'Ring.java'], {}, undefined, 'Ring.java needs another command'],
  [['lab.py', 'ring.mjs'], { listed: { 'lab.py': 'lab', 'ring.mjs': 'ring' } }, undefined, '-- node ring.mjs'],
  [['ring.py', 'ring.mjs'], { listed: { 'ring.py': 'lab', 'ring.mjs': 'ring' } }, undefined, '-- node ring.mjs'],
  [['main.py', 'bully.py', 'ring.mjs'], {}, 'main.py', '-- node ring.mjs'],
  [['ring.py', 'ring.mjs'], { skeletons: ['ring.py\n'] }, 'ring.py', '-- node ring.mjs'],
])('of %j, it uses no program of another task, and names the other command', (paths, options, used, command) =>
  expect(grade(paths, options)).toMatchObject({ used, note: expect.stringContaining(command) }),
);

it('has nothing to say about a program in both languages', () =>
  expect(grade(['ring.py', 'ring.mjs', 'bully.py'])).toEqual({ used: 'ring.py', note: '', doubt: undefined }));

it('takes the program of the assignment from saved work, whatever the command calls it', () =>
  expect(
    grade(['bully.py', 'ring.py'], { listed: { 'bully.py': 'bully', 'ring.py': 'ring' }, wanted: 'main.py' }),
  ).toMatchObject({ used: 'ring.py', doubt: undefined }));

it('doubts a program that was saved for another assignment, unless it has the name in the command', () => {
  expect(grade(['lab.py'], { listed: { 'lab.py': 'lab' } }).doubt).toContain('another task');
  expect(grade(['ring.py'], { listed: { 'ring.py': 'lab' } })).toEqual({ used: 'ring.py', note: '', doubt: undefined });
});

it('advises no other language if that file is only the skeleton', () =>
  expect(grade(['ring.mjs'], { skeletons: ['ring.mjs\n'] }).note).not.toContain('another command'));
