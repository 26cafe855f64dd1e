import { readFileSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { deflateSync, strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { parseProgramKey } from '../../../../../services/starter/program-key.ts';
import { decodeAssignment } from '../../../../../services/web/coursework/assignment/url.ts';
import { writeArchive } from '../../../../../services/web/coursework/programs/archive.ts';
import {
  openPackaged,
  packagedNames,
  starterProgram,
} from '../../../../../services/web/coursework/programs/starter-files.ts';
import { collectWork, storeWork, zipWork } from '../../../../../services/web/coursework/saved-work/stored-work.ts';
import { readWorkZip } from '../../../../../services/web/coursework/saved-work/zip-reader.ts';
import { writeWorkZip } from '../../../../../services/web/coursework/saved-work/zip-writer.ts';
import { releasedFiles, releasedPath } from '../../../../helpers/released-files.ts';
import { commitsSince } from '../../../../helpers/releases.ts';
import { browserOn } from '../../../../helpers/unit/saved-work.ts';
import { storageOf } from '../../../../helpers/unit/storage.ts';
import { zipRecords } from '../../../../programs/zip.ts';

const restFileName = 'lockstep-work.json';
const program = (key, fileName, isChosen, otherTexts = []) => ({
  ...parseProgramKey(key),
  key,
  text: `# ${key} é\n`,
  otherTexts,
  fileName,
  isChosen,
});
const work = {
  numbers: { 'task-1': { clocks: ' 1:00,\noops' } },
  programs: [
    program('bully.python', 'bully.py', true, ['# from another tab']),
    program('bully.javascript', 'bully.mjs', false),
    program('folder.My_lab.0123456789abcdef.python', 'bully.py', true),
  ],
  assignments: [{ name: 'My_lab', value: '1.abc' }],
};
const saved = await writeWorkZip(work);
const files = unzipSync(saved);
const read = (bytes) => readWorkZip(new Blob([bytes]));
const inFolder = (folder, all = files) =>
  Object.fromEntries(Object.entries(all).map(([name, bytes]) => [folder + name, bytes]));
const without = (name) => Object.fromEntries(Object.entries(files).filter(([other]) => other !== name));
const withRest = (change) =>
  zipSync({
    ...files,
    [restFileName]: strToU8(JSON.stringify({ ...JSON.parse(Buffer.from(files[restFileName])), ...change })),
  });
const withRecord = (name, change) =>
  zipRecords([
    { name, content: files[name] ?? 'x', ...change },
    ...Object.entries(without(name)).map(([other, content]) => ({ name: other, content })),
  ]);
const textsOf = ({ programs }) => Object.fromEntries(programs.map(({ key, text }) => [`lockstep.code.${key}`, text]));

it('has a file for each text', () =>
  expect(Object.keys(files)).toEqual([
    'bully.py',
    'lockstep.py',
    'other-texts/1-bully-py.txt',
    'bully.mjs',
    'lockstep.mjs',
    'more-programs/My_lab/bully.py',
    'more-programs/My_lab/lockstep.py',
    restFileName,
  ]));

/** The first file has 15 MiB of zeros after the end of its Deflate stream. */
function withPadding() {
  const text = files['bully.py'];
  const packed = Buffer.concat([deflateSync(text), Buffer.alloc(15 * 2 ** 20)]);
  const zip = Buffer.from(zipSync({ ...files, 'bully.py': [packed, { level: 0 }] }));
  const record = zip.indexOf('PK\x01\x02', packed.length);
  for (const method of [8, record + 10]) {
    zip.writeUInt16LE(8, method);
    zip.writeUInt32LE(crc32(text), method + 6);
    zip.writeUInt32LE(text.length, method + 14);
  }
  return zip;
}

it.each([
  ['as it was saved', saved],
  ['inside a folder', zipSync(inFolder('Lab 6/Zoë/'))],
  ['with backslashes', zipSync(inFolder('Lab\\'))],
  [
    'with the files that macOS adds',
    zipSync({ ...inFolder('Lab/'), ...inFolder('__MACOSX/Lab/._'), 'Lab/.DS_Store': strToU8('x') }),
  ],
  ['inside another zip file', zipSync({ 'Lab/a.zip': saved, '__MACOSX/Lab/._a.zip': strToU8('x') })],
  ['after Python has run', zipSync({ ...files, '__pycache__/lockstep.pyc': strToU8('x'), 'empty/': strToU8('') })],
  ['over an unpacked version 2', zipSync({ ...files, '.lockstep-work.json': strToU8('{}') })],
  ['after Notepad', zipSync({ ...files, 'bully.py': strToU8('\uFEFF# bully.python é\r\n') })],
])('opens whole %s', async (_, bytes) => expect(await read(bytes)).toEqual(work));

const emptyFiles = (count) =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`f${i}`, [new Uint8Array(), { level: 0 }]]));

it.each([
  ['an old version', zipSync({ ...files, 'old/bully.py': strToU8('old') }), ['old/bully.py']],
  ['a folder with an old version', zipSync({ ...inFolder('Lab/'), 'old/bully.py': strToU8('old') }), ['old/bully.py']],
  ['a large file', zipSync({ 'a.mp4': [new Uint8Array(2 ** 24 + 1), { level: 0 }], ...files }), ['a.mp4']],
  ['many files', zipSync({ ...emptyFiles(1001), ...files }), Object.keys(emptyFiles(1001))],
  ['a damaged file', withRecord('notes.txt', { checksum: 1 }), ['notes.txt']],
  [
    'a file, inside two zip files',
    zipSync({ 'A.ZIP': zipSync({ 'b.zip': saved, 'b.zip.txt': saved }) }),
    ['b.zip.txt'],
  ],
])('opens whole beside %s, and names the rest', async (_, bytes, paths) =>
  expect(await read(bytes)).toEqual({ ...work, problems: paths.map((path) => ({ kind: 'unknown', path })) }),
);

const unreadable = (path, cause) => ({ kind: 'unreadable', path, reason: expect.stringContaining(cause) });

it('opens whole beside a damaged zip file', async () =>
  expect(await read(zipSync({ 'a.zip': saved.slice(0, -30), 'b.zip': saved }))).toEqual({
    ...work,
    problems: [unreadable('a.zip', 'damaged')],
  }));

it.each([
  ['not a zip file', () => ''],
  ['not a zip file', () => '<!doctype html>'],
  ['damaged', () => saved.slice(0, -30)],
  ['no program', () => zipSync({ 'word/document.xml': strToU8('x') })],
  ['no program', () => zipSync({ 'bully.py': strToU8('import socket') })],
  ['several folders', () => zipSync({ ...inFolder('amal/'), ...inFolder('bea/') })],
  ['several zip files', () => zipSync({ 'a.zip': saved, 'b.zip': saved })],
  ['newer version', () => withRest({ version: 4 })],
  ['more than 10,000 files', () => zipSync(emptyFiles(10_001))],
])('refuses a file: %s', async (cause, make) =>
  expect(await read(make())).toEqual({ refusal: expect.stringContaining(cause) }),
);

const onlyListed = {
  format: 'lockstep-work',
  version: 2,
  tasks: {},
  programs: [{ key: 'ring.python', otherTexts: [] }],
};

it.each([
  [zipRecords([{ name: 'bully.py', content: 'import lockstep', size: 10 }]), unreadable('bully.py', 'damaged')],
  [zipSync({ '.lockstep-work.json': strToU8(JSON.stringify(onlyListed)) }), { kind: 'missing', path: 'ring.py' }],
  [zipSync({ [restFileName]: strToU8('{') }), { kind: 'damaged-list', path: restFileName }],
  [[1, 2, 3].reduce((zip) => zipSync({ 'a.zip': zip }), saved), unreadable('a.zip', 'no program')],
])('names the file at fault if there is no other work (%#)', async (bytes, problem) =>
  expect(await read(bytes)).toEqual({
    refusal: expect.stringContaining('no work'),
    problems: expect.arrayContaining([problem]),
  }),
);

it.each(packagedNames)('opens the download of Code for %s', async (name) => {
  const opened = openPackaged(name);
  for (const language of ['python', 'javascript']) {
    const starter = starterProgram(opened.assignment, language);
    expect(textsOf(await read(await writeArchive(opened, starter)))).toEqual({
      [`lockstep.code.${name}.${language}`]: starter.main.text,
    });
  }
});

describe('a file of a release has the programs that its browser had', () => {
  const bytesOf = (name) => readFileSync(releasedPath(name));

  it('the zip file of the lab sheet', async () => {
    const opened = await read(bytesOf('729c4230/lab-record/Lab programs - 007 - Amal Gil.zip'));
    expect(opened.programs).toHaveLength(4);
    expect(JSON.parse(bytesOf('729c4230/sheet-local-storage.json'))).toMatchObject(textsOf(opened));
  });

  const browserOf = (name) => browserOn(storageOf(new Map(Object.entries(JSON.parse(bytesOf(name))))));

  it.each(commitsSince('0.9.0'))('version 3 of %s has all the work', async (commit) => {
    const expected = await read(await zipWork(browserOf(`${commit}/sheet-local-storage.json`)));
    expect([expected.programs.length, Object.keys(expected.numbers).length]).toEqual([10, 8]);
    const home = browserOn(storageOf());
    storeWork(home, await read(bytesOf(`${commit}/lab-record/Lab programs - 007 - Amal Gil.zip`)), 'keep');
    const opened = await read(await zipWork(home));
    expect({ ...opened, programs: new Set(opened.programs) }).toEqual({
      ...expected,
      programs: new Set(expected.programs),
    });
  });

  it('version 2 has all the work, also when it is packed again', async () => {
    const zip = bytesOf('afb936a7/lab-record/Lab programs - 007 - Amal Gil.zip');
    const expected = await read(await zipWork(browserOf('afb936a7/sheet-local-storage.json')));
    expect([expected.programs.length, Object.keys(expected.numbers).length]).toEqual([6, 8]);
    expect(expected.programs.flatMap(({ otherTexts }) => otherTexts)).toEqual(['// Zoë’s text from another tab\n']);
    for (const bytes of [zip, zipSync(inFolder('Lab/', unzipSync(zip)))]) {
      const home = browserOn(storageOf());
      storeWork(home, await read(bytes), 'keep');
      expect(collectWork(home)).toEqual(expected);
    }
  });

  it.each(releasedFiles('*/*-local-storage.json'))('a zip file that is saved from %s', async (name) => {
    const stored = Object.entries(JSON.parse(bytesOf(name)));
    const programs = stored.filter(([key]) => parseProgramKey(key.replace('lockstep.code.', '')));
    expect(programs).not.toEqual([]);
    expect(textsOf(await read(await zipWork(browserOf(name))))).toEqual(Object.fromEntries(programs));
  });

  it.each([...releasedFiles('*/editor-download.zip'), ...releasedFiles('*/lab-record/*.zip')])(
    '%s has no problem',
    async (name) => expect(Object.keys(await read(bytesOf(name)))).toEqual(['numbers', 'programs', 'assignments']),
  );

  it.each(releasedFiles('*/editor-download.zip'))('%s', async (name) => {
    const opened = await read(bytesOf(name));
    expect(JSON.parse(bytesOf(name.replace('download.zip', 'local-storage.json')))).toMatchObject(textsOf(opened));
    expect((await decodeAssignment(opened.assignments[0].value)).opened.key).toBe(opened.programs[0].assignment);
  });
});

describe.each([
  ['bully.py', work.programs.with(0, { ...work.programs[0], text: undefined })],
  ['other-texts/1-bully-py.txt', work.programs.with(0, { ...work.programs[0], otherTexts: [] })],
  ['bully.mjs', work.programs.toSpliced(1, 1)],
])('opens the rest, and names %s', (path, programs) => {
  it('if it is missing', async () =>
    expect(await read(zipSync(without(path)))).toEqual({ ...work, programs, problems: [{ kind: 'missing', path }] }));

  it.each([
    ['damaged', { checksum: 1 }],
    ['damaged', { size: 3 }],
    ['password', { flags: 1 }],
    ['16 MiB', { size: 2 ** 24 + 1 }],
    ['not UTF-8', { content: Buffer.from([0x89, 0x50, 0, 0]) }],
  ])('with the cause "%s"', async (cause, change) =>
    expect(await read(withRecord(path, change))).toEqual({ ...work, programs, problems: [unreadable(path, cause)] }),
  );
});

it('does not unpack what follows the end of a file', async () =>
  expect((await read(withPadding())).problems).toEqual([unreadable('bully.py', 'damaged')]));

it.each(['bully.py', 'other-texts/1-bully-py.txt', restFileName])('opens %s in Windows-1252', async (path) => {
  const accents = (bytes) =>
    Buffer.from(bytes)
      .toString()
      .replace(/another|oops/, 'Zoë');
  const expected = await read(withRecord(path, { content: accents(files[path]) }));
  expect(await read(withRecord(path, { content: Buffer.from(accents(files[path]), 'latin1') }))).toEqual({
    ...expected,
    problems: [{ kind: 'not-utf8', path }],
  });
});

it('keeps the lines in UTF-8 of a program with a line in Windows-1252', async () => {
  const content = Buffer.concat([Buffer.from('\uFEFF# 1 µs\r\n'), Buffer.from('# B\xE9a\x92s \x80', 'latin1')]);
  expect((await read(withRecord('bully.py', { content }))).programs[0].text).toBe('# 1 µs\n# Béa’s €');
});

it('loses no text of the browser to a file that cannot be read', async () => {
  const home = browserOn(storageOf());
  storeWork(home, await read(saved), 'keep');
  const before = collectWork(home);
  for (const name of Object.keys(files)) {
    storeWork(home, await read(withRecord(name, { checksum: 1 })), 'keep');
    expect(textsOf(collectWork(home)), name).toEqual(textsOf(before));
    expect(collectWork(home).numbers, name).toEqual(before.numbers);
  }
});

it.each([
  [{ content: '{"format": "lockstep-w' }, { kind: 'damaged-list', path: restFileName }],
  [{ checksum: 1 }, unreadable(restFileName, 'damaged')],
])('opens the programs by their names if the list cannot be read (%#)', async (change, problem) => {
  const opened = await read(withRecord(restFileName, change));
  expect(textsOf(opened)).toEqual(textsOf({ programs: work.programs.slice(0, 2) }));
  expect(opened.problems).toEqual([
    problem,
    { kind: 'unknown', path: 'other-texts/1-bully-py.txt' },
    { kind: 'unknown', path: 'more-programs/My_lab/bully.py' },
  ]);
});

it.each([{ 'task-2': { clients: 1 } }, { 'task-99': { clocks: '1:00' } }])(
  'leaves out only the numbers %j',
  async (wrong) =>
    expect(await read(withRest({ tasks: { ...wrong, ...work.numbers } }))).toEqual({
      ...work,
      problems: [{ kind: 'damaged-list', path: restFileName }],
    }),
);

const entry = { key: 'bully.python', fileName: 'bully.py', file: 'bully.py', otherTexts: [] };

it.each([
  { format: 'other' },
  { version: 0 },
  { programs: {} },
  { programs: [null] },
  ...[
    { file: 1 },
    { fileName: 'a.py.exe' },
    { fileName: '../bully.py' },
    { key: 'passed.bully.python' },
    { otherTexts: ['a', 1] },
  ].map((wrong) => ({
    programs: [{ ...entry, ...wrong }],
  })),
])('calls a list with %j damaged, and still opens the program', async (change) => {
  const { programs, problems } = await read(withRest(change));
  expect(problems).toContainEqual({ kind: 'damaged-list', path: restFileName });
  expect(programs[0]).toMatchObject({ key: 'bully.python', text: work.programs[0].text });
  expect(['bully.py', undefined]).toContain(programs[0].fileName);
});

it('opens a program that the student has added to the zip file, with any line ending', async () => {
  const opened = await read(zipSync({ ...files, 'ring.py': strToU8('a\rb') }));
  expect(opened.programs).toEqual([...work.programs, { ...program('ring.python', 'ring.py', true), text: 'a\nb' }]);
});

it.each([
  [{ 'ring.py': 'import lockstep', 'bully.py': 'pass' }, 2],
  [{ 'ring.py': 'pass', 'lockstep.py': '' }, 1],
])('opens the loose files %j', async (texts, count) => {
  const zip = zipSync(Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, strToU8(text)])));
  expect(await read(zip)).toEqual({ numbers: {}, programs: Array(count).fill(expect.anything()), assignments: [] });
});

it('opens the numbers without any program, and a program without the numbers', async () => {
  const gone = { ...entry, key: 'ring.python', file: 'gone.py' };
  const onlyList = zipSync({ [restFileName]: files[restFileName] });
  expect(await read(onlyList)).toMatchObject({ numbers: work.numbers, programs: [] });
  expect((await read(withRest({ tasks: {}, programs: [entry, gone] }))).problems).toContainEqual({
    kind: 'missing',
    path: 'gone.py',
  });
});

it('names a mistake in the assignment of a download', async () =>
  expect((await read(zipSync({ 'assignment/assignment.yaml': strToU8('a: 1') }))).refusal).toMatch(
    /mistake \(.{9,}\)$/,
  ));

it('has the library that each program needs to run', () => {
  for (const path of ['python/lockstep.py', 'javascript/lockstep.mjs'])
    expect(Buffer.from(files[path.split('/')[1]]).toString()).toBe(readFileSync(`services/starter/${path}`, 'utf8'));
});

it('opens an added file as the program whose list entry has none', async () =>
  expect((await read(withRest({ programs: [{ ...entry, file: undefined }] }))).programs[0].text).toBe(
    work.programs[0].text,
  ));
