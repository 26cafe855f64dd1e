/**
 * Random submissions, from their files to the decision. A program is not started here: its first line states its points.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { gradeSubmission } from '../../../../services/grader/grade/grade-submission.ts';
import { toGradescope } from '../../../../services/grader/grade/gradescope.ts';
import { noteOf } from '../../../../services/grader/grade/scores.ts';
import { openSubmissions } from '../../../../services/grader/submissions/submissions.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { writeFiles } from '../../../programs/messy-class.ts';
import { drawSideFiles, drawSubmission, programOf } from '../../../programs/whole-submissions.ts';

async function checker({ plan: { stages }, program: { cwd, command } }, _signal, report) {
  const comment = command.at(-1).endsWith('.py') ? '#' : '//';
  const text = readFileSync(join(cwd, command.at(-1)), 'utf8');
  const [, points] = new RegExp(`^${comment} (\\d) points`).exec(text) ?? [];
  const startOutput = points === undefined ? 'SyntaxError' : undefined;
  const results = stages.map((stage, i) => ({
    stage,
    seeds: 1,
    status: i < points ? 'passed' : 'failed',
    startOutput,
  }));
  report({ results, ...(!text.includes('too slow') && { outcome: 'checked' }) });
}

const plan = { assignment: { name: 'ring' }, stages: ['two', 'three'].map((name) => ({ name, points: 1, seeds: 1 })) };
const skeleton = programOf(0, 'ring.py', 'skeleton');
const options = {
  checker,
  timeLimitMs: 60_000,
  interrupted: new AbortController().signal,
  looseFiles: [],
  skeletons: [skeleton],
};
const seeds = Array.from({ length: Number(process.env.SEEDS ?? 200) }, (_, i) => i + 1);

async function gradeFiles(
  files,
  wanted = 'ring.py',
  executable = wanted.endsWith('.py') ? 'python3' : 'node',
  name = 'ring',
) {
  const folder = temporaryFolder();
  writeFiles(folder, files);
  const { submissions } = await openSubmissions(folder, { wanted, layout: 'single' });
  return gradeSubmission(submissions[0], {
    ...options,
    plan: { ...plan, assignment: { name } },
    program: { command: [executable, wanted].flat() },
  });
}

async function grade(...given) {
  const graded = await gradeFiles(...given);
  const score = graded.results.filter(({ status }) => status === 'passed').length;
  return { score, mark: graded.whyNoMark === undefined ? score : 'none', note: noteOf(graded) };
}

it('a correct program among drafts gets full marks, or no mark and a note that names it', async () => {
  let full = 0;
  for (const seed of seeds) {
    const { files, path } = drawSubmission(seed, [2, 0, 1].slice(0, 1 + (seed % 3)));
    const graded = await grade(files, seed % 5 === 0 ? 'ring.mjs' : 'ring.py');
    if (graded.mark === 2) full += 1;
    else expect(graded, `seed ${seed}`).toMatchObject({ mark: 'none', note: expect.stringContaining(path) });
  }
  expect(full).toBeGreaterThan(seeds.length / 3);
});

it('a single program with the name of the task gets its mark, also a low one', async () => {
  for (const seed of seeds) {
    const { files, path } = drawSubmission(seed, [seed % 2]);
    const [, extension] = /ring(?: \(\d\))?\.(py|mjs)/.exec(path.toLowerCase()) ?? [];
    if (extension !== undefined)
      expect(await grade(files, `ring.${extension}`), `seed ${seed}`).toMatchObject({ mark: seed % 2 });
  }
});

it('a partly right program keeps its mark beside other labs, reports and old copies', async () => {
  for (const seed of seeds) {
    const points = seed % 2;
    const files = { 'ring.py': programOf(points, 'ring.py', 'own'), ...drawSideFiles(seed, points) };
    const isUnread = 'screenshots.rar' in files || 'run.ipynb' in files;
    expect(await grade(files), `seed ${seed}`).toMatchObject({ mark: points === 0 && isUnread ? 'none' : points });
  }
});

const programs = (points, ...names) => Object.fromEntries(names.map((name) => [name, programOf(points, name, name)]));
const eightFiles = (start) => programs(0, ...[...'abcdefgh'].map((letter) => `${start}_${letter}.py`));

it.each([
  [{ 'screenshots.rar': '' }, 1, /not checked: screenshots\.rar/],
  [{ 'ring_final.rar': '' }, 'none', /ring_final\.rar.*did not run/],
  [programs(2, 'q1.py'), 'none', /q1\.py has 2\/2/],
  [{ 'q1.py': programOf(0, 'q1.py', 'too slow') }, 'none', /q1\.py could be/],
  [{ 'q1.py': `${programOf(2, 'q1.py', 'q1')}import subprocess` }, 'none', /q1\.py could be/],
  [{ 'demo.py': 'print(input())' }, 1, /not checked: demo\.py/],
  [{ 'ring_v2.py': programOf(0, 'ring_v2.py', 'too slow') }, 'none', /ring_v2\.py could be/],
  [eightFiles('lab'), 'none', /lab_h\.py could be/],
  [eightFiles('ring'), 'none', /; ring_h\.py could be/],
  [{ ...eightFiles('lab'), ...programs(2, 'ring_v2.py') }, 'none', /ring_v2\.py has 2\/2/],
])('a doubt needs evidence of a better program: %#', async (files, mark, note) =>
  expect(await grade({ ...programs(1, 'ring.py'), ...files })).toEqual({
    score: 1,
    mark,
    note: expect.stringMatching(note),
  }),
);

it('Gradescope gets the points that were earned before the time limit', async () => {
  const graded = await gradeFiles({ 'ring.py': programOf(1, 'ring.py', 'too slow') });
  expect(toGradescope(graded, { assignment: 'ring', ...graded })).toMatchObject({
    score: 1,
    output: expect.stringMatching(/submit again.*time limit/s),
  });
});

it('an untouched skeleton gets no 0 beside an archive', async () =>
  expect(await grade({ 'ring.py': skeleton, 'lab.rar': '' })).toMatchObject({ mark: 'none' }));

it.each([
  ['Lab7.tar.gz', ''],
  ['lab.ipynb', '["from lockstep import run"]'],
])('a skeleton with the name of its student gets no 0 beside %s, but other scores are entered', async (name, text) => {
  expect(await grade({ 'ring.py': `${skeleton}# Ana Gil`, [name]: text })).toMatchObject({ score: 0, mark: 'none' });
  expect(await grade({ ...programs(1, 'ring.py'), [name]: text })).toMatchObject({ mark: 1 });
});

it.each([
  ['ring.py', 'ring.mjs', ['sandbox']],
  ['ring.py', 'ring.mjs', ['python3', '-I']],
  ['ring.mjs', 'ring.py', ['node', '--permission']],
])('beside %s, %s does not run without the restrictions of %j', async (wanted, other, start) => {
  const { note } = await grade({ ...programs(1, wanted), ...programs(2, other) }, wanted, start);
  expect(note).toContain(`${other} could be the program, but did not run`);
});

it('a file that imports the library and was not run leaves the mark open, whatever its name', async () => {
  const files = { ...programs(1, 'ring.py'), ...programs(2, 'solution.mjs') };
  expect(await grade(files, 'ring.py', ['python3', '-B'])).toEqual({
    score: 1,
    mark: 'none',
    note: expect.stringContaining('solution.mjs could be the program, but did not run'),
  });
});

it.each(['python3 -u', 'py -3', 'py -3.14'])('%s restricts nothing, so the other language runs', async (start) => {
  const files = { ...programs(1, 'ring.py'), ...programs(0, 'ring.mjs') };
  expect(await grade(files, 'ring.py', start.split(' '))).toMatchObject({ mark: 1 });
  const { note } = await grade({ ...files, ...programs(2, 'ring.mjs') }, 'ring.py', start.split(' '));
  expect(note).toContain('ring.mjs has 2/2');
});

it.each([
  ['lamport_clock.py', 'vector-clock', 'vector_clock.py', false],
  ['ricart_agrawala.py', 'bully', 'main.py', false],
  ['bully.py', 'election', 'election.py', true],
  ['token_ring.py', 'ring', 'ring.py', true],
  ['ring_amal.py', 'lab', 'ring_election.py', true],
])('a low score of only %s, for %s with %s, is certain: %s', async (file, name, wanted, isCertain) => {
  const { whyNoMark } = await gradeFiles(programs(0, file), wanted, 'python3', name);
  expect(whyNoMark).toEqual(isCertain ? undefined : expect.stringContaining('may be for another task'));
});

it.each(['import x ', '\n', ' '])('a large side file that repeats %j changes no mark', async (text) => {
  const large = ''.padEnd(1.9e6, text);
  const files = { ...programs(1, 'ring.py'), 'run.ipynb': large, 'ring_data.py': large };
  expect(await grade(files)).toMatchObject({ mark: 1 });
});

/** Saved work in `work/`. Each program is its file, its assignment and its points. */
const savedWork = (...programs) => ({
  ...Object.fromEntries(programs.map(([file, , points]) => [`work/${file}`, programOf(points, file, file)])),
  'work/lockstep-work.json': JSON.stringify({
    format: 'lockstep-work',
    programs: programs.map(([file, assignment]) => ({ file, assignment })),
  }),
});

it.each([
  [{ ...savedWork(['ring.py', 'ring', 0]), 'ring (1).py': '# 2 points' }, 2, 2, /ring \(1\)\.py has 2/],
  [
    savedWork(['ring.mjs', 'ring', 2], ['cristian.py', 'cristian', 1]),
    0,
    'none',
    /^(?!.*was used).*ring\.mjs is in another language.*no mark/,
  ],
  [savedWork(['lab.py', 'ring', 0], ['ring.py', 'other', 1]), 0, 'none', /ring\.py may be the better.*no mark/],
  [savedWork(['lab.py', 'ring', 1], ['ring.py', 'other', 1]), 1, 1, /lab\.py was used/],
  [savedWork(['lab.py', 'ring', 0], ['ring.py', 'other', 2]), 2, 2, /ring\.py was used/],
  [savedWork(['ring.py', 'ring', 1], ['ring.mjs', 'ring', 2]), 1, 'none', /ring\.mjs has 2\/2.*no mark/],
  [savedWork(['ring.py', 'ring', 1], ['ring.mjs', 'ring', 0]), 1, 1, /ring\.py was used/],
])('saved work %# has the score, the mark and the note that the manual gives', async (files, score, mark, note) =>
  expect(await grade(files)).toEqual({ score, mark, note: expect.stringMatching(note) }),
);
