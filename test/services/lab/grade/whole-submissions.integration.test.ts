/**
 * Random submissions, from their files to the decision. A program is not started here: its first line states its points.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { gradeSubmission } from '../../../../services/lab/grade/grade-submission.ts';
import { noteOf } from '../../../../services/lab/grade/scores.ts';
import { openSubmissions } from '../../../../services/lab/grade/submissions.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { writeFiles } from '../../../programs/messy-class.ts';
import { drawSubmission } from '../../../programs/whole-submissions.ts';

vi.mock('../../../../services/lab/check/run-check.ts', () => ({
  async runCheck({ stages }, { cwd, command }, { onStage }) {
    const comment = command[1].endsWith('.py') ? '#' : '//';
    const [, points] = new RegExp(`^${comment} (\\d) points`).exec(readFileSync(join(cwd, command[1]), 'utf8')) ?? [];
    const startOutput = points === undefined ? 'SyntaxError' : undefined;
    onStage(
      undefined,
      stages.map((stage, i) => ({ stage, seeds: 1, status: i < points ? 'passed' : 'failed', startOutput })),
    );
    return true;
  },
}));

const plan = { assignment: { name: 'ring' }, stages: ['two', 'three'].map((name) => ({ name, points: 1, seeds: 1 })) };
const options = { timeLimitMs: 60_000, interrupted: new AbortController().signal, looseFiles: [], skeletons: [] };
const seeds = Array.from({ length: Number(process.env.SEEDS ?? 200) }, (_, i) => i + 1);

async function grade(files, wanted = 'ring.py') {
  const folder = temporaryFolder();
  writeFiles(folder, files);
  const { submissions, close } = await openSubmissions(folder, { wanted, layout: 'single' });
  const graded = await gradeSubmission(submissions[0], plan, { command: ['start', wanted] }, options).finally(close);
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

/** Saved work in `work/`. Each program is its file, its assignment and its points. */
const savedWork = (...programs) => ({
  ...Object.fromEntries(programs.map(([file, , points]) => [`work/${file}`, `# ${points} points, ${file}`])),
  'work/lockstep-work.json': JSON.stringify({
    format: 'lockstep-work',
    programs: programs.map(([file, assignment]) => ({ file, assignment })),
  }),
});

it.each([
  [{ ...savedWork(['ring.py', 'ring', 0]), 'ring (1).py': '# 2 points' }, 2, 2, /ring \(1\)\.py has 2/],
  [savedWork(['ring.mjs', 'ring', 2], ['cristian.py', 'cristian', 1]), 0, 'none', /-- node ring\.mjs.*no mark/],
  [savedWork(['lab.py', 'ring', 0], ['ring.py', 'other', 1]), 0, 'none', /ring\.py may be the better.*no mark/],
  [savedWork(['lab.py', 'ring', 1], ['ring.py', 'other', 1]), 1, 1, /lab\.py was used/],
  [savedWork(['lab.py', 'ring', 0], ['ring.py', 'other', 2]), 2, 2, /ring\.py was used/],
  [savedWork(['ring.py', 'ring', 1], ['ring.mjs', 'ring', 2]), 1, 'none', /-- node ring\.mjs.*no mark/],
])('saved work %# has the score, the mark and the note that the manual gives', async (files, score, mark, note) =>
  expect(await grade(files)).toEqual({ score, mark, note: expect.stringMatching(note) }),
);
