/** What `grade` guarantees without Docker. test/deploy/grading.long.e2e.test.ts tests the containers. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { waitForExit } from '../../../helpers/integration/lab/command-line.ts';
import { readTree, writeFiles } from '../../../programs/messy-class.ts';
import { programOf, twoStages } from '../../../programs/whole-submissions.ts';
import { createWorkspace } from '../../../programs/workspace.ts';

const correct = programOf(2, 'ring.mjs', '');
const files = ['--csv', 'out/scores.csv', '--reports', 'out/feedback'];
const node = ['--', process.execPath, 'ring.mjs'];

function createClass(programs: Record<string, string>, variables = {}) {
  const workspace = createWorkspace({ 'lab.yaml': twoStages }, variables);
  writeFiles(join(workspace.folder, 'class'), programs);
  const words = ['grade', 'lab.yaml', 'class', '--layout', 'entries', '--jobs', '1'];
  return {
    ...workspace,
    grade: (...more) => workspace.lockstep(...words, ...more),
    startGrade: (...more) => workspace.start(...words, ...more),
  };
}

test('without Docker, nothing is graded, and the message names both ways on', async () => {
  const marksRun = "import('node:fs').then((fs) => fs.writeFileSync(process.argv[2], ''));";
  const { folder, grade } = createClass({ 'amal/ring.mjs': marksRun }, { PATH: '' });
  const { code, err } = await grade(...files, ...node, join(folder, 'has-run'));
  expect([code, err]).toEqual([78, expect.stringMatching(/not installed.*Start Docker.*--trust/s)]);
  expect(['out', 'has-run'].filter((name) => existsSync(join(folder, name)))).toEqual([]);
});

test("a trusted program gets none of the lecturer's variables, and does not find the scores", async () => {
  const looks = `import { existsSync } from 'node:fs';
if (process.env.COURSE_KEY || process.env.PWD || existsSync(process.argv[2])) process.exit(7);\n${correct}`;
  const { folder, grade, read } = createClass({ 'amal/ring.mjs': looks, 'bea/ring.mjs': looks }, { COURSE_KEY: 'k' });
  await grade('--trust', ...files, ...node, join(folder, 'out/scores.csv'));
  expect(read('out/scores.csv').match(/^\w+,\d+/gm)).toEqual(['amal,6', 'bea,6']);
});

test('one late answer costs no point, and an endless loop fails', async () => {
  const before = (statement) =>
    `import { existsSync, writeFileSync } from 'node:fs';\n${correct.replace('onInit() {', `$& ${statement}`)}`;
  const { grade } = createClass({
    'late/ring.mjs': before("if (this.id === 2 && !existsSync('once')) { writeFileSync('once', ''); for (;;); }"),
    'loops/ring.mjs': before('if (this.id === 3) for (;;);'),
  });
  const { out } = await grade('--trust', '--timeout', '200ms', '--json', ...node);
  expect(JSON.parse(out).submissions).toMatchObject([
    { submission: 'late', score: 6 },
    { submission: 'loops', score: 3, whyNoMark: null, note: expect.stringContaining('endless loop') },
  ]);
});

describe('the files of an earlier run', () => {
  const earlier = {
    'out/scores.csv': 'submission,score,max_score,two,three,first_seed,note\namal,5,6,3,3,1,by hand\n',
    'out/feedback/amal.txt': 'lab: 2 of 2 stages passed, 6 of 6 points.\nWell done.\n',
  };

  test.each([
    ['a misspelt command', ['--', 'ndoe', 'ring.mjs']],
    ['a misspelt option', ['--', process.execPath, '--improt', 'ring.mjs']],
    ['a misspelt build', ['--build', 'mkae', ...node]],
  ])('survive %s', async (_, command) => {
    const { folder, grade } = createClass({ 'amal/ring.mjs': correct, 'bea/ring.mjs': correct });
    writeFiles(folder, earlier);
    const before = readTree(join(folder, 'out'));
    const { code, err } = await grade('--trust', ...files, ...command);
    expect([code, err]).toEqual([2, expect.stringContaining('no file was written')]);
    expect(readTree(join(folder, 'out'))).toEqual(before);
  });

  test.skipIf(process.platform === 'win32')('survive Ctrl-C', async () => {
    const waits = "import('node:fs').then((fs) => fs.writeFileSync(process.argv[2], '')); setInterval(() => {}, 1e3);";
    const { folder, startGrade, read } = createClass({ 'amal/ring.mjs': correct, 'bea/ring.mjs': waits });
    writeFiles(folder, earlier);
    const child = startGrade('--trust', ...files, ...node, join(folder, 'has-run'));
    const exit = waitForExit(child);
    await expect.poll(() => readdirSync(folder)).toContain('has-run');
    child.kill('SIGINT');
    expect((await exit).code).toBe(130);
    expect(Object.keys(earlier).map(read)).toEqual(Object.values(earlier));
  });

  test('are replaced by the next run, also after a spreadsheet has saved the scores', async () => {
    const { folder, grade, read } = createClass({ 'amal/ring.mjs': correct });
    writeFiles(folder, { ...earlier, 'out/scores.csv': '\uFEFF"submission";"score";"max_score";"two"\r\n' });
    for (const run of ['first', 'second']) expect((await grade('--trust', ...files, ...node)).code, run).toBe(0);
    expect([read('out/scores.csv'), read('out/feedback/amal.txt')]).toEqual([
      expect.stringContaining('amal,6,6'),
      expect.not.stringContaining('Well done'),
    ]);
  });
});

test("the lecturer's own file with the name of a report is not replaced", async () => {
  const { folder, grade } = createClass({ 'amal/ring.mjs': correct });
  writeFiles(folder, { 'out/feedback/amal.txt': 'Well done.' });
  const before = readTree(folder);
  const { code, err } = await grade('--trust', ...files, ...node);
  expect([code, err]).toEqual([2, expect.stringContaining('amal.txt exists')]);
  expect(readTree(folder)).toEqual(before);
});
