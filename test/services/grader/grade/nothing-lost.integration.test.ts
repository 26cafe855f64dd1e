/** `grade` loses neither the lecturer's edits, nor earlier marks, nor the submissions that it has finished. */
import { appendFileSync, existsSync, mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { waitForExit } from '../../../helpers/integration/lab/command-line.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { writeFiles } from '../../../programs/messy-class.ts';
import { programOf } from '../../../programs/whole-submissions.ts';
import { createWorkspace } from '../../../programs/workspace.ts';

const lab = `lockstep-assignment: 1
name: ring
workload: election
stages: [{ name: two, points: 3, seeds: 1, scenario: { nodes: 2 }, check: [election.agreement] }]
`;
const worksheet = 'Identifier,Full name,Grade,Maximum grade,Comments\nParticipant 1,Ana,,10,\nParticipant 2,Bea,,10,\n';
const [ana, bea] = ['Ana_1_assignsubmission_file', 'Bea_2_assignsubmission_file'];

/** Each program notes its name in the file `started`. Bea's first does what `beaDoes` says. */
function createClass(beaDoes = '') {
  const cache = temporaryFolder();
  const workspace = createWorkspace({ 'ring.yaml': lab, 'grades.csv': worksheet }, { XDG_CACHE_HOME: cache });
  const at = (name) => join(workspace.folder, name);
  const programFor = (name, first = '') => `import * as fs from 'node:fs';
const at = (name) => ${JSON.stringify(workspace.folder)} + '/' + name;
fs.appendFileSync(at('started'), '${name} ');
${first}
${programOf(2, 'ring.mjs', name)}`;
  writeFiles(at('class'), { [`${ana}/ring.mjs`]: programFor('ana'), [`${bea}/ring.mjs`]: programFor('bea', beaDoes) });
  const outputs = ['--csv', 'scores.csv', '--reports', 'feedback', '--gradebook', 'grades.csv'];
  const words = ['grade', 'ring.yaml', 'class', '--trust', '--jobs', '1', '--timeout', '1min', ...outputs];
  function takeStarted() {
    const names = [...new Set(workspace.read('started').match(/\w+/g))];
    writeFiles(workspace.folder, { started: '' });
    return names;
  }
  return {
    ...workspace,
    at,
    cache,
    takeStarted,
    grade: (...more) => workspace.lockstep(...words, ...more),
    startGrade: () => workspace.start(...words),
    listKept: () => [...readdirSync(at('.')), ...readdirSync(at('feedback'))].filter((name) => name.includes('-old')),
    readSeeds: () => [...new Set(workspace.read('scores.csv').match(/(?<=,3,)\d{2,}(?=,)/g))],
  };
}

test('a second run has a new seed, keeps nothing that it need not, and keeps each edited file', async () => {
  const { at, grade, read, listKept, readSeeds, takeStarted } = createClass();
  await grade();
  const first = readSeeds();
  takeStarted();
  await grade();
  expect([listKept(), takeStarted()]).toEqual([[], ['ana', 'bea']]);
  expect(readSeeds()).not.toEqual(first);

  const edited = {
    'scores.csv': `${read('scores.csv')}checked by hand\n`,
    'grades-filled.csv': read('grades-filled.csv').replace('10,\n', '10,Good report\n'),
    'grades-feedback.zip': 'my own',
    [`feedback/${bea}.txt`]: `${read(`feedback/${bea}.txt`)}See me about line 12.\n`,
  };
  writeFiles(at('.'), edited);
  const { code, out } = await grade();
  expect([code, out]).toEqual([0, expect.stringMatching(/kept .*-old/)]);
  for (const [name, text] of Object.entries(edited)) expect(read(name.replace('.', '-old.'))).toBe(text);
});

test('the files with marks that a run lacks are kept', async () => {
  const { at, grade, read } = createClass();
  await grade();
  const names = ['scores.csv', 'grades-filled.csv', `feedback/${ana}.txt`];
  const before = names.map(read);
  rmSync(at(`class/${ana}/ring.mjs`));
  const { out } = await grade();
  expect(names.map((name) => read(name.replace('.', '-old.')))).toEqual(before);
  expect(out).toMatch(
    /marks that this run does not have.*scores-old\.csv, grades-filled-old\.csv, grades-feedback-old\.zip/,
  );
  expect(existsSync(at(`feedback/${bea}-old.txt`))).toBe(false);
});

test('after a kill, the same command checks only what is missing, with the same seed', async () => {
  const waits =
    "if (!fs.existsSync(at('go'))) { fs.writeFileSync(at('waits'), ''); fs.readSync(0, Buffer.alloc(999)); for (;;); }";
  const { at, cache, grade, startGrade, read, readSeeds, takeStarted } = createClass(waits);
  const child = startGrade();
  const exit = waitForExit(child);
  await expect.poll(() => existsSync(at('waits'))).toBe(true);
  child.kill('SIGKILL');
  await exit;
  expect([read(`feedback/${ana}.txt`), takeStarted()]).toEqual([
    expect.stringContaining('3 of 3 points'),
    ['ana', 'bea'],
  ]);
  const stored = join(cache, 'lockstep/grade');
  const file = join(stored, readdirSync(stored)[0]);
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o077).toBe(0);
  // A full disk can leave half a line.
  appendFileSync(file, '\n{"firstSeed":1');

  writeFiles(at('.'), { go: '' });
  expect(await grade()).toMatchObject({ code: 0, out: expect.stringContaining('1 of 2 submissions') });
  expect([takeStarted(), readSeeds(), readdirSync(stored)]).toEqual([['bea'], [expect.any(String)], []]);
  expect(read('grades-filled.csv')).toBe(worksheet.replaceAll(',,', ',10,'));
});

test('a locked file costs no other file, and the next run checks only what has changed', async () => {
  // A folder stands in for a file that Excel has locked.
  const locks = "if (!fs.existsSync(at('go'))) fs.mkdirSync(at('grades-filled.csv'), { recursive: true });";
  const { at, grade, read, readSeeds, takeStarted } = createClass(locks);
  const { code, err } = await grade();
  expect([code, err]).toEqual([1, expect.stringMatching(/grades-filled\.csv cannot be written.*same command again/s)]);
  expect(readdirSync(at('feedback'))).toEqual([`${ana}.txt`, `${bea}.txt`]);
  const seeds = readSeeds();
  takeStarted();

  rmSync(at('grades-filled.csv'), { recursive: true });
  mkdirSync(at('go'));
  appendFileSync(at(`class/${ana}/ring.mjs`), '// changed\n');
  expect((await grade()).code).toBe(0);
  expect([takeStarted(), readSeeds()]).toEqual([['ana'], seeds]);
  expect(read('grades-filled.csv')).toBe(worksheet.replaceAll(',,', ',10,'));
});
