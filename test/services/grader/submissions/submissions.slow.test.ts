/** From the export of a learning platform to the folder in which the command runs. No program is started. */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { quoteArgument } from '../../../../services/common/program/command.ts';
import { arrangeCopy } from '../../../../services/grader/find-program/arrange.ts';
import { type Commands, findWantedFile, resolveOuterPaths } from '../../../../services/grader/find-program/commands.ts';
import { type CopyLimits, copyLimits, copySubmission } from '../../../../services/grader/submissions/copy.ts';
import { openSubmissions } from '../../../../services/grader/submissions/submissions.ts';
import { hasSymbolicLinks } from '../../../helpers/platform.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import {
  createClass,
  type Files,
  library,
  messes,
  oldAccent,
  readTree,
  tidy,
  writeFiles,
  zipFiles,
} from '../../../programs/messy-class.ts';
import { zip, zipRecords } from '../../../programs/zip.ts';

const python: Commands = { command: ['python3', 'bully.py'] };
const programOf = (student: number): string => `from lockstep import run\nrun(${student})\n`;
const source = programOf(0);
const skeleton = 'from lockstep import run\nrun(Skeleton)\n';

function asFolder(files: Files): string {
  const folder = realpathSync(temporaryFolder());
  writeFiles(folder, files);
  return folder;
}

const asFile = (bytes: Buffer): string => join(asFolder({ 'class.zip': bytes }), 'class.zip');

async function prepare(path: string, commands = python, limits: Partial<CopyLimits> = {}, layout?: 'entries') {
  const { submissions } = await openSubmissions(path, { wanted: findWantedFile(commands), layout });
  const prepared = [];
  for (const submission of submissions) {
    const parent = temporaryFolder();
    const root = join(parent, 'copy');
    mkdirSync(root);
    const copy = await copySubmission(submission, root, new AbortController().signal, { ...copyLimits, ...limits });
    const {
      cwd = '',
      problem,
      remarks,
    } = { cwd: undefined, problem: undefined, ...arrangeCopy(root, copy.files, commands, [skeleton]) };
    const note = [problem ?? [], submission.remarks, copy.remarks, remarks].flat().join('; ');
    prepared.push({
      name: submission.name,
      parent,
      root,
      cwd,
      note,
      read: (name: string) => readFileSync(join(cwd, name), 'utf8'),
    });
  }
  return prepared;
}

const prepareOne = async (files: Files, commands = python, limits: Partial<CopyLimits> = {}) =>
  (await prepare(asFolder(files), commands, limits, 'entries'))[0];
const notesOf = async (path: string) => (await prepare(path)).map(({ name, note }) => [name, note]);

describe.runIf(process.platform === 'linux')('a class with every kind of mess', () => {
  const { messy } = createClass(programOf);
  const inFolder = Object.fromEntries(
    Object.entries(messy).map(([name, content]) => [`assignment_1_export/${name}`, content]),
  );

  test.each([
    ['a folder', () => asFolder(messy)],
    ['a zip file', () => asFile(zipFiles(messy))],
    [
      'a zip file with an outer folder',
      () => asFile(zipFiles({ ...inFolder, '__MACOSX/assignment_1_export/._s100': '' })),
    ],
  ])('in %s gives each student their own program and a library', async (_, create) => {
    const path = create();
    const readOriginal = () => (path.endsWith('.zip') ? readFileSync(path) : readTree(path));
    const before = readOriginal();
    const prepared = await prepare(path);
    expect(prepared).toHaveLength(30);
    for (const [index, kind] of Object.keys(messes).entries()) {
      const { read, note } = prepared.find(({ name }) => name.includes(`${100 + index}`));
      expect(read('bully.py').replaceAll('\r', ''), `${kind}: ${note}`).toContain(programOf(index));
      expect(read('lockstep.py'), kind).toContain('class Node:');
    }
    expect(readOriginal()).toEqual(before);
  });

  test('has a name and a note for each student', async () => {
    const notes = await notesOf(asFolder(messy));
    // Only a zip file has a code page for a name that is not UTF-8.
    expect(await notesOf(asFile(zipFiles(messy)))).toEqual(
      notes.map(([name, note]) => [name.replace('Jos%E9', 'José'), note]),
    );
    expect(notes.map((row) => row.join(': ').trim()).join('\n')).toMatchInlineSnapshot(`
      "Ana Gil_122_assignsubmission_file_:
      Ana Gil_123_assignsubmission_file: Ana Gil_123_assignsubmission_onlinetext is part of this submission; lab6.zip/lab6/bully.py was used as bully.py
      Jos%E9 121:
      Zoë Ng_124_assignsubmission_file:
      anon_aB128: the missing library lockstep.py was added
      gilana_125:
      gilana_126: Canvas marks the submission as late; bully-2.py was renamed to bully.py; lockstep-1.py was renamed to lockstep.py
      ngzoë_127: Lab 6.zip/Lab 6/bully.py was used as bully.py
      s100:
      s101: lab6/src/bully.py was used as bully.py
      s102: Bully (1).py was used as bully.py; lockstep (1).py was used as the library
      s103: bully.py.txt was used as bully.py; the missing library lockstep.py was added
      s104: main.py was used as bully.py; the missing library lockstep.py was added
      s105: lab6/bully.py was used as bully.py; not used: lab6/old/bully.py
      s106: the missing library lockstep.py was added
      s107:
      s108: s108.py was used as bully.py; the missing library lockstep.py was added
      s109: s109.ZIP/bully.py was used as bully.py
      s110: s110.zip/Übung/bully.py was used as bully.py
      s111: s111.zip/élection/src/bully.py was used as bully.py
      s112: s112.zip/final/lab6.zip/lab6/bully.py was used as bully.py
      s113: lab6.zip/bully.py was used as bully.py
      s114: logs.zip cannot be unpacked: it is damaged, or it is not a zip file
      s115: lab/lab6.py was used as bully.py; the missing library lockstep.py was added
      s116: src/lab6.py was used as bully.py; the missing library lockstep.py was added
      s117: src/lab6.py was used as bully.py; the missing library lockstep.py was added
      s118:
      s119:
      s120: bully.py is not UTF-8, so some letters were read as _. Save it with the encoding UTF-8
      submission_129: submitted by Ana Gil 007; lab6/bully.py was used as bully.py"
    `);
  });

  test('keeps apart two names that differ only in a stray byte', async () => {
    const prepared = await prepare(asFolder({ ...tidy('a', 'Jos%E9/'), ...tidy('b', `Jos${oldAccent}/`) }));
    expect(prepared.map(({ name, read }) => [name, read('bully.py')])).toEqual([
      ['Jos%E9', 'a'],
      ['Jos%E9 (2)', 'b'],
    ]);
  });
});

describe('the list of submissions', () => {
  const namesOf = async (path: string) => (await prepare(path)).map(({ name }) => name);

  test('has every entry but hidden ones, those of the system and the outputs', async () => {
    const ignored = { '.git/a': '', '__MACOSX/a': '', 'Thumbs.db': '', 'scores.csv': '', 'feedback/a.txt': '' };
    const folder = asFolder({ ...ignored, 'amal/': '', 'amal.zip': '', 'bea.py': '', 'bea.pdf': '', 'chen.rar': '' });
    if (hasSymbolicLinks) symlinkSync('loop', join(folder, 'loop'));
    else writeFileSync(join(folder, 'loop'), '');
    const { submissions } = await openSubmissions(folder, {
      ignored: [join(folder, 'scores.csv'), join(folder, 'feedback')],
    });
    expect(submissions.map(({ name }) => name)).toEqual(['amal', 'amal.zip', 'bea', 'chen', 'loop']);
  });

  test('does not join the files of two students that look like those of Canvas', async () => {
    expect(await namesOf(asFolder({ 'lab_6_2027_amal.py': '', 'lab_6_2027_bea.py': '' }))).toEqual([
      'lab_6_2027_amal',
      'lab_6_2027_bea',
    ]);
  });

  test('takes a single folder as one student, unless it is in a zip file and is not from Moodle', async () => {
    expect(await namesOf(asFolder(tidy(source, 'amal/lab6/')))).toEqual(['amal']);
    expect(await namesOf(asFile(zip(tidy(source, 'class/amal/'))))).toEqual(['amal']);
    expect(await namesOf(asFile(zip(tidy(source, 'A_1_assignsubmission_file/lab6/'))))).toEqual([
      'A_1_assignsubmission_file',
    ]);
  });

  test('has a student whom Gradescope lists without files', async () => {
    const metadata = 'submission_1:\n  :submitters:\n  - :name: A\n  - :name: B\n    :sid: 007\n';
    expect(await notesOf(asFolder({ 'submission_metadata.yml': metadata }))).toEqual([
      ['submission_1', 'there is no file bully.py; submitted by A and B 007; the submission has no files'],
    ]);
  });

  test('has the students of a Gradescope export whose list ends a YAML document after each', async () => {
    const metadata = [1, 2].map((id) => `submission_${id}:\n  :submitters:\n  - :name: S${id}\n...\n`).join('');
    expect(await notesOf(asFolder({ 'submission_metadata.yml': metadata }))).toEqual([
      ['submission_1', expect.stringContaining('submitted by S1')],
      ['submission_2', expect.stringContaining('submitted by S2')],
    ]);
  });

  test("says that Gradescope's list is nested too deeply", async () => {
    const files = { 'submission_metadata.yml': `\n${'['.repeat(100)}`, 'submission_1/bully.py': '' };
    const { notices } = await openSubmissions(asFolder(files));
    expect(notices).toContainEqual(expect.stringMatching(/submission_metadata.yml .*line 2: .* nested too deeply/));
  });

  test('has the last attempt of a student in Blackboard, with the original names', async () => {
    const attempt = (day, files) =>
      Object.entries({ '.txt': '', ...files }).map(([end, text]) => [
        `Lab 3_a_roe_attempt_2026-03-0${day}-10-15-00${end}`,
        text,
      ]);
    const files = [
      ...attempt(1, { '_bully.py': 'old' }),
      ...attempt(2, { '_bully.py': 'new', '_my_tools.py': 'tools' }),
    ];
    const prepared = await prepare(asFolder(Object.fromEntries(files)));
    expect(prepared.map(({ name, note, read }) => [name, note, read('bully.py'), read('my_tools.py')])).toEqual([
      ['Lab 3_a_roe', 'the last of 2 attempts was graded', 'new', 'tools'],
    ]);
  });

  test("has the groups of Canvas, and removes the UUID of a file's eighth upload", async () => {
    const uuid = '8f14e45f-ceea-467f-a0e6-2f1b1c0a9d3e';
    const names = ['team_2_31_901_bully.py', 'team_2_31_902_tools.py', '7_32_903_bully.py', 'roe_33_904_bully.py'];
    const files = [...names, `roe_33_905_tools-${uuid}.py`].map((name) => [name, name]);
    const prepared = await prepare(asFolder(Object.fromEntries(files)));
    expect(prepared.map(({ name, cwd }) => [name, readdirSync(cwd).toSorted()])).toEqual([
      ['7_32', ['bully.py']],
      ['roe_33', ['bully.py', 'tools.py']],
      ['team_2_31', ['bully.py', 'tools.py']],
    ]);
  });

  test('keeps apart the names of a zip file in a code page, and says that they may look wrong', async () => {
    // These are 十河 and 十川 in Shift JIS. The second byte of each is a backslash.
    const names = ['8f5c89cd', '8f5c90ec'].map((hex) => Buffer.from(hex, 'hex'));
    const path = asFile(zipRecords(names.map((name) => ({ name: Buffer.concat([name, Buffer.from('/bully.py')]) }))));
    const { submissions, notices } = await openSubmissions(path);
    expect([submissions.length, notices[1]]).toEqual([
      2,
      expect.stringContaining('unpack it on the computer that made it'),
    ]);
  });

  test.each([
    [() => join(asFolder({ 'a.tar.gz': '' }), 'a.tar.gz'), 'only zip files are unpacked'],
    [() => asFolder({}), 'has no submissions'],
    [() => asFile(zip({})), 'has no submissions'],
    [() => asFile(Buffer.from('<html>')), 'class.zip cannot be read: it is damaged, or it is not a zip file'],
    [() => join(asFolder({}), 'missing'), 'missing cannot be read: no such file or directory'],
  ])('cannot be read from the wrong input %#', (create, message) =>
    expect(openSubmissions(create())).rejects.toThrow(message),
  );
});

test.each<[string, Files, string]>([
  ['an empty folder', { 'a/': '' }, 'there is no file bully.py; the submission has no files'],
  [
    'another archive',
    { 'a.rar': 'Rar!' },
    'there is no file bully.py; the submission has a.rar; only zip files are unpacked',
  ],
  ['a notebook', { 'a/bully.ipynb': '{}' }, 'export bully.ipynb as a script'],
  [
    'two folders',
    { ...tidy('1', 'a/v1/'), ...tidy('2', 'a/v2/') },
    'several files could be bully.py: v1/bully.py, v2/bully.py',
  ],
  [
    'two downloads',
    { 'a/Bully (1).py': '1', 'a/Bully (2).py': '2' },
    'several files could be bully.py: Bully (1).py, Bully (2).py',
  ],
  [
    'two own names',
    { 'a/new.py': programOf(1), 'a/newer.py': programOf(2) },
    'several files could be bully.py: new.py, newer.py',
  ],
  [
    'half a zip file',
    { 'a.zip': zip(tidy(source)).subarray(0, 99) },
    'a.zip cannot be unpacked: it is damaged, or it is not a zip file',
  ],
  [
    'a wrong checksum',
    { 'a.zip': zipRecords([{ name: 'bully.py', content: source, checksum: 1 }]) },
    'because it is damaged: a.zip/bully.py',
  ],
  [
    'a wrong size',
    { 'a.zip': zipRecords([{ name: 'bully.py', content: source, size: 1 }]) },
    'because it is damaged: a.zip/bully.py',
  ],
  [
    'a password',
    { 'a.zip': zipRecords([{ name: 'bully.py', content: source, flags: 1 }]) },
    'because it is encrypted with a password: a.zip/bully.py',
  ],
])('a submission with %s is not run, and its note says why', async (_, files, note) => {
  expect(await prepareOne(files)).toMatchObject({ cwd: '', note: expect.stringContaining(note) });
});

test.each<[string, Files]>([
  ['beside the folder of the assignment', { 'mine.py': source, 'lab/assignment.yaml': '', 'lab/bully.py': 'run(Old)' }],
  ['beside the skeleton', { 'mine/bully.py': source, 'given/bully.py': skeleton.replaceAll('\n', '\r\n') }],
  ['in the folder of the assignment', { 'bully.py': skeleton, 'lab/assignment.yaml': '', 'lab/bully.py': source }],
  ['saved as text', { 'bully.txt': source }],
])('a solution %s is graded, also from a zip file with a line break after its end', async (_, files) => {
  const { read } = await prepareOne({ 'a.zip': Buffer.concat([zip(files), Buffer.from('\r\n')]) });
  expect([read('bully.py'), read('lockstep.py')]).toEqual([source, library]);
});

test.each(['bully.py', 'A.java', 'a.c', 'a.mjs'])('the stray bytes of %s become underscores', async (name) => {
  const { read, note } = await prepareOne({
    'a/bully.py': source,
    [`a/${name}`]: Buffer.from('año = 1 # é\n', 'latin1'),
  });
  expect([read(name), note]).toEqual(['a_o = 1 # _\n', expect.stringContaining(`${name} is not UTF-8`)]);
});

describe('the copy', () => {
  test('has no path outside its folder, and no link from a zip file', async () => {
    const outside = asFolder({});
    const records = [
      { name: '../../up.txt' },
      { name: 'lab\\..\\..\\..\\up.txt' },
      { name: join(outside, 'absolute.txt') },
      { name: 'link', content: outside, mode: 0o120777 },
      { name: 'link/through.txt' },
      { name: 'bully.py' },
    ];
    const { parent, root, note } = await prepareOne({ 'a.zip': zipRecords(records) });
    expect([readdirSync(outside), readdirSync(parent), readdirSync(root)]).toEqual([
      [],
      ['copy'],
      ['.unpacked', 'a.zip'],
    ]);
    expect(note).toMatch(
      /because its path contains \.\.: a\.zip\/up\.txt, a\.zip\/lab\/up\.txt; left out, because it is a link: a\.zip\/link;/,
    );
  });

  test('of one student is not affected by the bad entry of another one', async () => {
    const path = asFile(zipRecords([{ name: 'a/bully.py', checksum: 1 }, { name: '../b.py' }, { name: 'c/bully.py' }]));
    expect(await notesOf(path)).toEqual([
      ['a', expect.stringContaining('it is damaged')],
      ['b', expect.stringContaining('its path contains ..')],
      ['c', ''],
    ]);
  });

  test('keeps both files of one name', async () => {
    const twice = zipRecords(['1', '2'].map((content) => ({ name: 'bully.py', content })));
    expect((await prepareOne({ 'a.zip': twice })).note).toBe(
      'a.zip/bully.py was used as bully.py; not used: a.zip/bully (2).py',
    );
  });

  test.each<[Partial<CopyLimits>, Files, string]>([
    [
      { bytes: 1e5 },
      { 'a/a.zip': zip({ 'zeros.txt': Buffer.alloc(2e5) }) },
      'a submission may have at most 0.1 MB: a.zip/zeros.txt',
    ],
    [
      { entries: 5 },
      { 'a/.venv/a': '', 'a/.venv/b': '', 'a/.venv/c': '' },
      'a submission may have at most 5 files and folders: .venv',
    ],
    [
      { zipDepth: 2 },
      { 'a/1.zip': zip({ '2.zip': zip({ '3.zip': zip({ a: '' }) }) }) },
      '1.zip/2.zip/3.zip cannot be unpacked: it is inside 2 other',
    ],
  ])('stays within %j, and still has the program', async (limits, files, remark) => {
    const { note, read } = await prepareOne({ ...files, 'a/src/bully.py': source }, python, limits);
    expect([note, read('bully.py')]).toEqual([expect.stringContaining(remark), source]);
  });

  test.skipIf(process.platform === 'win32')('has no link that leads back to the originals', async () => {
    const folder = asFolder({ 'class/a/bully.py': source, 'class/a/lib/a': '', 'shared/lockstep.py': library });
    const links = {
      'lockstep.py': '../../shared/lockstep.py',
      lib64: join(folder, 'class/a/lib'),
      all: '../..',
      self: '.',
    };
    for (const [name, target] of Object.entries(links)) symlinkSync(target, join(folder, 'class/a', name));
    const [{ root, note }] = await prepare(join(folder, 'class'));
    writeFileSync(join(root, 'lockstep.py'), 'changed');
    expect(readFileSync(join(folder, 'shared/lockstep.py'), 'utf8')).toBe(library);
    expect([
      readlinkSync(join(root, 'lib64')),
      readlinkSync(join(root, 'self')),
      existsSync(join(root, 'all')),
    ]).toEqual(['lib', '.', false]);
    expect(note).toBe(
      'left out, because it is a link to a folder outside the submission: all; left out, because it is a link to a file outside the submission: lockstep.py; the missing library lockstep.py was added',
    );
  });
});

test.each<[Commands, readonly string[], string, string]>([
  [{ command: 'cd src && python3 bully.py' }, ['src/bully.py'], '', 'src/bully.py'],
  [{ command: ['sh', '-c', 'exec python3 "my bully.py"'] }, ['lab/my bully.py'], 'lab', 'my bully.py'],
  [{ command: ['python3', 'src/bully.py'] }, ['lab/src/Bully.py'], 'lab', 'src/bully.py'],
  [{ command: ['python3', 'src/bully.py'] }, ['bully.py', 'helper.py'], '../copy-moved', 'src/helper.py'],
  [{ command: ['python3', '-m', 'bully.main'] }, ['lab/bully/main.py'], 'lab', 'bully/main.py'],
  [python, ['bully.py', 'helper(2).py'], '', 'helper.py'],
  [{ command: ['./bully'] }, ['lab/bully', 'lab/bully.c'], 'lab', 'bully'],
  [
    { command: ['java', 'Bully'], build: 'javac Bully.java' },
    ['lab/Bully (1).java', 'lab/Node.java'],
    'lab',
    'Bully.java',
  ],
  [
    { command: ['java', 'Bully'], build: 'javac *.java' },
    ['src/Bully (1).java', 'src/util/Json.java'],
    'src',
    'Bully.java',
  ],
  [{ command: ['./bully'], build: 'make' }, ['lab/makefile', 'lab/src/bully.c'], 'lab', 'Makefile'],
  [
    { command: ['./bully'], build: 'cargo build' },
    ['lab/Cargo.toml', 'lab/src/main.rs', 'report.pdf'],
    'lab',
    'Cargo.toml',
  ],
  [{ command: ['node', 'bully.mjs'], build: 'tsc bully.mts' }, ['lab/bully.mts'], 'lab', 'lockstep.d.mts'],
])('%j finds its files among %j', async (commands, names, folder, file) => {
  const { root, cwd } = await prepareOne(
    Object.fromEntries(names.map((name) => [`a/${name}`, `${name} uses lockstep`])),
    commands,
  );
  expect([relative(root, cwd), existsSync(join(cwd, file))]).toEqual([folder && join(folder), true]);
});

test('a Python file that declares its encoding is not converted, and a Java file loses its byte order mark', async () => {
  const declared = Buffer.from('# -*- coding: latin-1 -*-\n# é\n', 'latin1');
  const { cwd, read } = await prepareOne({ 'a/bully.py': declared, 'a/A.java': '\uFEFFclass A {}' });
  expect([readFileSync(join(cwd, 'bully.py')), read('A.java')]).toEqual([declared, 'class A {}']);
});

test('a path that leaves the submission means a file beside the original', () => {
  const folder = asFolder({ 'class/a/': '', 'start.sh': '' });
  const [student, script] = [join(folder, 'class/a'), join(folder, 'start.sh')];
  expect(resolveOuterPaths(['sh', '../../start.sh'], student)).toEqual(['sh', script]);
  expect(resolveOuterPaths('cd src && sh ../../start.sh ../bully.py', student)).toBe(
    `cd src && sh ${quoteArgument(script)} ../bully.py`,
  );
});
