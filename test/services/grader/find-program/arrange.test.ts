/** Which file is graded if a submission has programs for several tasks. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { arrangeCopy } from '../../../../services/grader/find-program/arrange.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { drawWork, markOf } from '../../../programs/drafts-and-solutions.ts';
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
  const { cwd, remarks, listing } = arrangeCopy(
    root,
    Object.keys(files),
    { command: ['start', wanted] },
    skeletons,
    'ring',
  );
  return {
    used: cwd && readFileSync(join(cwd, wanted), 'utf8'),
    note: remarks.join('; '),
    task: listing.candidates[0]?.task,
  };
}

it.each([
  [['bully.py', 'ring.mjs'], {}, undefined, 'ring.mjs is in another language'],
  [
    ['lab/myBully.py', 'lab/vector_clock.py', 'lab/token_ring.py', 'lab/ring.mts'],
    {},
    undefined,
    'ring.mts is in another language',
  ],
  [['bully.mjs', 'ring.py'], { wanted: 'ring.mjs' }, undefined, 'ring.py is in another language'],
  [['bully.py', 'Ring.java'], {}, undefined, 'Ring.java is in another language'],
  [['main.py', 'bully.py', 'ring.mjs'], {}, 'main.py', 'ring.mjs is in another language'],
  [['ring.py', 'ring.mjs'], { skeletons: ['ring.py\n'] }, 'ring.py', 'ring.mjs is in another language'],
])(
  'of %j, it uses no program of another task, and names the one in another language',
  (paths, options, used, command) =>
    expect(grade(paths, options)).toMatchObject({ used, note: expect.stringContaining(command) }),
);

it("finds the task's name in another spelling", () =>
  expect(grade(['VectorClock.py', 'lamport_clock.py'], { wanted: 'vector_clock.py' }).used).toBe('VectorClock.py'));

it('has nothing to say about a program in both languages', () =>
  expect(grade(['ring.py', 'ring.mjs', 'bully.py'])).toEqual({ used: 'ring.py', note: '', task: 'own' }));

it('takes the program of the assignment from saved work, whatever the command calls it', () =>
  expect(
    grade(['bully.py', 'ring.py'], { listed: { 'bully.py': 'bully', 'ring.py': 'ring' }, wanted: 'main.py' }),
  ).toMatchObject({ used: 'ring.py', task: 'own' }));

it('doubts a program that was saved for another assignment, unless it has the name in the command', () => {
  expect(grade(['lab.py'], { listed: { 'lab.py': 'lab' } }).task).toBe('doubtful');
  expect(grade(['ring.py'], { listed: { 'ring.py': 'lab' } })).toEqual({ used: 'ring.py', note: '', task: 'own' });
});

it('advises no other language if that file is only the skeleton', () =>
  expect(grade(['ring.mjs'], { skeletons: ['ring.mjs\n'] }).note).not.toContain('another command'));

it.each(['lab.py', 'ring.py'])('doubts %s of another task, if the own program is in another language', (file) =>
  expect(grade([file, 'ring.mjs'], { listed: { [file]: 'lab', 'ring.mjs': 'ring' } })).toEqual({
    used: file,
    note: expect.stringContaining('ring.mjs is in another language'),
    task: 'other',
  }),
);

it('runs the best program of random saved work, and no text twice', () => {
  for (let seed = 1; seed <= 60; seed++) {
    const { files, wanted, deserved } = drawWork(seed);
    function arrange(next = undefined) {
      const root = temporaryFolder();
      writeFiles(root, files);
      return arrangeCopy(root, Object.keys(files), { command: ['start', wanted] }, [], 'ring', next);
    }
    const { listing } = arrange();
    const texts = listing.candidates.map(({ path }) =>
      readFileSync(join(arrange({ path, listing }).cwd, wanted), 'utf8'),
    );
    expect(Math.max(0, ...texts.map(markOf)), `seed ${seed}`).toBeGreaterThanOrEqual(deserved);
    expect(texts).toEqual([...new Set(texts)]);
  }
});

it('checks eight saved programs at most, and names the others', () => {
  const paths = [...'abcdefghi'].map((folder) => `${folder}/lab.py`);
  const listed = Object.fromEntries(paths.map((path) => [path, 'ring']));
  expect(grade(paths, { listed })).toEqual({
    used: 'a/lab.py',
    task: 'own',
    note: expect.stringMatching(/not used: i\/lab.py$/),
  });
});

it('takes the one of two files with the right name that was not saved for another task', () => {
  const paths = ['a/ring.py', 'b/ring.py'];
  expect([grade(paths).used, grade(paths, { listed: { 'a/ring.py': 'lab' } }).used]).toEqual([undefined, 'b/ring.py']);
});

const program = 'from lockstep import run\nrun(Other)\n';

const likely = { isLikely: true, canRun: true };
const onlyNamed = { isLikely: false, canRun: false };

it.each([
  ['ring_v2.py', program, [likely]],
  ['myRingfinal.py', program, [likely]],
  ['old/Ring (2).py', 'anything', [likely]],
  ['ring.txt', program, [likely]],
  ['ring.rar', '', [{ isLikely: true, canRun: false }]],
  ['ring.ipynb', JSON.stringify([program]), [{ isLikely: true, canRun: false }]],
  ['leader_election.py', 'import lockstep as ls\nif True: ls.run(A)', [likely]],
  ['string.py', program, [likely]],
  ['test.py', program, [likely]],
  ['christian.py', program, [likely]],
  ['solution.mjs', program, [{ ...likely, hasOtherLanguage: true }]],
  ['lab.rar', '', [onlyNamed]],
  ['lab.ipynb', JSON.stringify([program]), [onlyNamed]],
  ['test_ring.py', 'child.stdin', [onlyNamed]],
  ['start_all.py', 'import lockstep, subprocess', [{ isLikely: true, canRun: false }]],
  ['my_bully.py', program, []],
  ['christians.py', program, []],
  ['copy.py', 'import lockstep\r\nfrom net import send\r\n', []],
  ['lockstep.py', program, []],
  ['start.py', 'run( Skeleton )', []],
  ['net.py', 'sys.stdin', []],
  ['plot_ring.py', 'print(1)', []],
  ['ring.txt', 'npx lockstep check ring', []],
])('beside ring.py, %s with %j is listed as %j', (path, text, alternatives) => {
  const root = temporaryFolder();
  const files = { 'ring.py': 'import lockstep\nfrom net import send\n', [path]: text };
  writeFiles(root, files);
  const { listing } = arrangeCopy(
    root,
    Object.keys(files),
    { command: ['start', 'ring.py'] },
    ['run(Skeleton)'],
    'ring',
  );
  expect(listing.alternatives).toMatchObject(alternatives);
});
