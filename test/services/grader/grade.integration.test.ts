/**
 * `grade`, and the options of `check` for graders, from end to end. test/services/grader/grade/messy-class.endurance.test.ts has a whole
 * class.
 */

import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { assignments } from '../../helpers/built-in-assignments.ts';
import { isRunning } from '../../helpers/integration/is-running.ts';
import { readTree } from '../../programs/messy-class.ts';
import { programOf, twoStages } from '../../programs/whole-submissions.ts';
import { createWorkspace as createFolder } from '../../programs/workspace.ts';
import { zip } from '../../programs/zip.ts';

const solution = programOf(2, 'ring.mjs', '');
const library = readFileSync(new URL('../../../services/starter/javascript/lockstep.mjs', import.meta.url), 'utf8');
const points = 6;
const createWorkspace = (files = {}) => createFolder({ 'lab.yaml': twoStages, ...files });
const quick = ['--seeds', '1', '--jobs', '1'];
const node = ['--', process.execPath, 'ring.mjs'];
/** Stops `check` after the first stage. */
const first = ['check', 'cristian', '--stage', assignments.cristian.stages[0].name, ...quick];

test('a messy export gets the score of its tidy copy, and every entry gets a row', async () => {
  const messy = zip({
    'lab1\\Ring (1).mjs': Buffer.from(`\uFEFF${solution}`, 'utf16le'),
    '__MACOSX/lab1/._ring.mjs': '',
  });
  const { folder, lockstep, read } = createWorkspace({
    'class/export.zip': zip({
      'tidy/ring.mjs': solution,
      'tidy/lockstep.mjs': library,
      'ngzoë_LATE_7_81_lab1.zip': messy,
      'empty/': '',
    }),
  });
  const before = readTree(join(folder, 'class'));
  const { code, out, err } = await lockstep(
    'grade',
    '--trust',
    'lab.yaml',
    'class/export.zip',
    ...quick,
    '--csv',
    'scores.csv',
    '--reports',
    'feedback',
    ...node,
  );
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(read('scores.csv').match(/^[^,]*,[^,]*/gm)).toEqual([
    'submission,score',
    'empty,0',
    `ngzoë_7,${points}`,
    `tidy,${points}`,
  ]);
  for (const text of [read('scores.csv'), read('feedback/ngzoë_7.txt')])
    expect(text).toContain('lab1.zip/lab1/Ring (1).mjs was used as ring.mjs');
  expect(out).toContain('To see the accents in Excel');
  expect(readTree(join(folder, 'class'))).toEqual(before);
});

test('a class shares the files beside its folders, and the library gets no row', async () => {
  const { lockstep } = createWorkspace({
    'class/amal/ring.mjs': `import '../given.mjs';\n${solution.replace('./lockstep', '../lockstep')}`,
    'class/given.mjs': '',
    'class/lockstep.mjs': library,
  });
  const { out, err } = await lockstep('grade', '--trust', 'lab.yaml', 'class', ...quick, ...node);
  expect(out.match(/^[^,]*,[^,]*/gm)).toEqual(['submission,score', `amal,${points}`, 'given,0']);
  expect(err).toBe('Read as a plain folder with 2 submissions.\n');
});

test('the scores and the reports go back to Moodle, and a submission without a row is named', async () => {
  const worksheet = 'Identifier,Full name,Status,Grade,Maximum Grade\nParticipant 7,Ana Gil,Submitted,,20.00\n';
  const { folder, lockstep, read } = createWorkspace({
    'class/Ana Gil_7_assignsubmission_file/ring.mjs': solution,
    'class/late/notes.txt': '',
    'class/grades.csv': worksheet,
  });
  const flags = ['--csv', 'scores.csv', '--reports', 'feedback', '--gradebook', 'class/grades.csv'];
  const { code, out, err } = await lockstep('grade', '--trust', 'lab.yaml', 'class', ...quick, ...flags, ...node);
  expect([code, err]).toEqual([1, 'late has no row of its own in class/grades.csv. Enter its score in Moodle.\n']);
  expect(out).toContain('Column "Grade" (20 points): 1 mark entered, 0 kept, 0 left empty.');
  expect(out).toMatch(/first class.grades-filled.csv .* then class.grades-feedback.zip/);
  expect([read('class/grades.csv'), read('class/grades-filled.csv')]).toEqual([
    worksheet,
    worksheet.replace(',,', ',20,'),
  ]);
  const reports = unzipSync(readFileSync(join(folder, 'class/grades-feedback.zip')));
  expect(Object.values(reports).map((report) => strFromU8(report))).toEqual([
    read('feedback/Ana Gil_7_assignsubmission_file.txt'),
  ]);
});

test('--replace enters a new score, but none for a program that could not start', async () => {
  const worksheet =
    'Identifier,Full name,Grade,Maximum grade\nParticipant 1,Ana,95,100\nParticipant 2,Bea,60,100\nParticipant 3,Chen,,100\n';
  const { lockstep, read } = createWorkspace({
    'class/Ana_1_assignsubmission_file/lab.rar': '',
    'class/Bea_2_assignsubmission_file/ring.mjs': solution,
    'class/Chen_3_assignsubmission_file/ring.mjs': "import 'left-pad';",
    'grades.csv': worksheet,
  });
  const { code, err } = await lockstep(
    'grade',
    '--trust',
    'lab.yaml',
    'class',
    ...quick,
    '--gradebook',
    'grades.csv',
    '--replace',
    ...node,
  );
  expect([code, read('grades-filled.csv')]).toEqual([1, worksheet.replace('60', '100')]);
  expect(err).toMatch(/Bea_2.* 60 .*replaced with 100.*Ana_1.*keeps the grade 95.*Chen_3.*stays empty/s);
});

test('with --trust, the note says why a program cannot start, and its report has only the error’s type and line', async () => {
  const tellsSeed = `import { readSync } from 'node:fs';
const input = Buffer.alloc(999);
throw new Error('my seed is ' + JSON.parse(input.subarray(0, readSync(0, input))).seed + '.');`;
  const { lockstep, read } = createWorkspace({
    'class/a.mjs': '\nlet = = 1;',
    'class/b.mjs': "import 'left-pad';",
    'class/c.mjs': tellsSeed,
  });
  const { code, out } = await lockstep(
    'grade',
    '--trust',
    'lab.yaml',
    'class',
    ...quick,
    '--seed',
    '987654321',
    '--reports',
    'feedback',
    ...node,
  );
  expect(code).toBe(0);
  const causes = {
    a: [
      'because of a syntax error in ring.mjs, line 2: SyntaxError',
      /0 of 6 points.*SyntaxError in ring.mjs, line 2: let = = 1;/s,
    ],
    b: ['the module left-pad is missing', /^lab: no mark, because .*not installed.*a module is missing/s],
    c: ['Error: my seed is 0.', /0 of 6 points.*Error in ring.mjs, line 3: throw/s],
  };
  for (const [name, [note, report]] of Object.entries(causes)) {
    expect(out.split('\n').find((row) => row.startsWith(`${name},0,`))).toContain(note);
    expect(read(`feedback/${name}.txt`)).toMatch(report);
    expect(read(`feedback/${name}.txt`)).not.toMatch(/987654321|my seed is \d|left-pad|more seeds|lockstep-grade-/);
  }
});

describe.skipIf(process.platform === 'win32')('with a shell', () => {
  test('a report with secret seeds quotes nothing that the program printed', async () => {
    const program = (reaction) => `read -r line; seed=\${line##*seed\\":}; seed=\${seed%%,*}
      answer() { echo '{"step":1,"do":[{"type":"log","text":"Lockstep warning: I saw '$seed'."}'$1']}'; }
      if [ $seed = 0 ]; then answer; else ${reaction}; fi; read -r line`;
    const { lockstep, read } = createWorkspace({
      'class/warns/node.sh': program('answer'),
      'class/imitates-shell/node.sh': program('echo I saw $seed.; exit 127'),
      'class/fails-at-once/node.sh': 'echo I saw 1.; exit 127',
      'class/wrong-action/node.sh': program(`answer ',{"type":"I saw '$seed'."}'`),
    });
    const { out } = await lockstep(
      'grade',
      '--trust',
      'lab.yaml',
      'class',
      ...quick,
      '--reports',
      'feedback',
      '--',
      'sh',
      'node.sh',
    );
    expect(out.match(/I saw [1-9]/g)).toHaveLength(3);
    for (const name of ['warns', 'imitates-shell', 'fails-at-once', 'wrong-action']) {
      expect(read(`feedback/${name}.txt`), name).toMatch(
        name === 'fails-at-once' ? /^lab: no mark/ : /^lab: 0 of 2 stages passed.*== two: /s,
      );
      expect(read(`feedback/${name}.txt`), name).not.toContain('I saw');
    }
  });

  test.each([true, false])(
    'the build runs once for each submission, in its copy (output in the report: %s)',
    async (reveals) => {
      const { folder, lockstep, read } = createWorkspace({
        'class/broken/build.sh': 'echo compiling; echo "a.c:3: error: no semicolon" >&2; exit 3',
        'class/works/build.sh': 'echo "warning: old style"; cp source.txt ring.mjs',
        'class/works/source.txt': solution,
        'class/works/lockstep.mjs': library,
      });
      const before = readTree(join(folder, 'class'));
      const build = `sh build.sh; code=$?; echo run >> '${folder}/runs'; exit $code`;
      const { out } = await lockstep(
        'grade',
        '--trust',
        'lab.yaml',
        'class',
        ...quick,
        '--build',
        build,
        ...(reveals ? ['--reveal'] : []),
        '--reports',
        'feedback',
        ...node,
      );
      expect(out).toMatch(
        /\nbroken,0,.*,the build failed with code 3: a\.c:3: error: no semicolon \(no mark\)\nworks,(\d+),\1,/,
      );
      const reports = read('feedback/broken.txt') + read('feedback/works.txt');
      expect(reports).toContain('No stage was run: the build failed');
      for (const printed of ['compiling', 'no semicolon', 'old style']) expect(reports.includes(printed)).toBe(reveals);
      expect([read('runs'), readTree(join(folder, 'class'))]).toEqual(['run\nrun\n', before]);
    },
  );

  test('check stops after a failed build, and repeats the build in the command that replays a failure', async () => {
    const { lockstep, read } = createWorkspace();
    const failed = await lockstep(...first, '--build', 'echo "<no>"; false', '--junit', 'junit.xml', '--', 'true');
    expect(failed).toMatchObject({
      code: 1,
      out: expect.stringContaining('Stopped: the build failed with code 1: <no>'),
    });
    expect(read('junit.xml')).toContain('<system-out>The output of the build:\n  &lt;no&gt;</system-out>');
    expect((await lockstep(...first, '--build', 'touch built', '--', 'true')).out).toContain(
      '--seeds 1 --build "touch built" -- true\n',
    );
  });

  test.each([
    ['build', ['--build', 'sh stuck.sh', '--', 'true']],
    ['program', ['--', 'sh', 'stuck.sh']],
  ])('the time limit of check ends a stuck %s, and the report says so', async (_, command) => {
    const { lockstep, read } = createWorkspace({ 'stuck.sh': 'sleep 600 & echo $$ $! >> pids; wait', pids: '' });
    const { code, out } = await lockstep(
      ...first,
      '--timeout',
      '1h',
      '--time-limit',
      '1s',
      '--gradescope',
      'results.json',
      ...command,
    );
    const reason = expect.stringContaining('the check reached its time limit of 1 s');
    expect([code, out, JSON.parse(read('results.json')).tests]).toMatchObject([
      1,
      reason,
      [{ score: 0, output: reason }],
    ]);
    await expect.poll(() => (read('pids').match(/\d+/g) ?? []).filter(isRunning)).toEqual([]);
  });

  test('grade writes nothing through the links that a program makes', async () => {
    const { folder, lockstep, read } = createWorkspace({
      'class/a/ring.mjs': solution,
      'mine/kept.txt': 'kept',
      'feedback/old.txt': '',
    });
    const makeLinks = `cd '${folder}'; ln -sf mine/kept.txt scores.csv; ln -sf ../mine/kept.txt feedback/a.txt`;
    await lockstep(
      'grade',
      '--trust',
      'lab.yaml',
      'class',
      ...quick,
      '--csv',
      'scores.csv',
      '--reports',
      'feedback',
      '--build',
      makeLinks,
      ...node,
    );
    expect([read('mine/kept.txt'), read('scores.csv'), read('feedback/a.txt')]).toEqual([
      'kept',
      expect.stringMatching(/\na,\d/),
      expect.stringMatching(/^lab: \d/),
    ]);
  });

  test('check writes nothing through the links that come with a submission', async () => {
    const outside = createWorkspace({ 'mine/kept.txt': 'kept' });
    const { folder, lockstep, read } = createWorkspace();
    symlinkSync(join(outside.folder, 'mine/kept.txt'), join(folder, 'results.json'));
    symlinkSync(join(outside.folder, 'mine'), join(folder, 'failures'));
    const { err } = await lockstep(...first, '--gradescope', 'results.json', '--', 'true');
    expect(err).toContain('failures is a link');
    expect([readdirSync(join(outside.folder, 'mine')), outside.read('mine/kept.txt')]).toEqual([['kept.txt'], 'kept']);
    expect(JSON.parse(read('results.json')).tests).toHaveLength(1);
  });
});
