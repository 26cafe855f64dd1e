/** Assignments from files and URLs in the Code view. */
import { signal } from '@preact/signals';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { openChosenFiles } from '../../../../../services/web/coursework/assignment/chosen-files.ts';
import { decodeAssignment, encodeAssignment } from '../../../../../services/web/coursework/assignment/url.ts';
import { writeArchive } from '../../../../../services/web/coursework/programs/archive.ts';
import { createDrafts } from '../../../../../services/web/coursework/programs/drafts.ts';
import { openPackaged, packagedNames } from '../../../../../services/web/coursework/programs/starter-files.ts';
import { createChoice } from '../../../../../services/web/views/code/assignment-choice.ts';
import { stream } from '../../../../../shared/core/random.ts';
import { compressForUrl, decompressFromUrl } from '../../../../../shared/formats/url-data.ts';
import { pageOn, storageOf } from '../../../../helpers/unit/storage.ts';
import { lecturersFolder } from '../../../../programs/lecturers-folder.ts';

const choose = (files, folder = 'lab/') =>
  new Map(Object.entries(files).map(([name, text]) => [folder + name, new Blob([text])]));
const open = async (files) => (await openChosenFiles(choose(files))).opened;
const stagesOf = ({ assignment }) => assignment.stages.map(({ name }) => name);
const withMain = (edit) => ({ ...lecturersFolder, 'assignment.yaml': edit(lecturersFolder['assignment.yaml']) });

describe('chosen files', () => {
  it('open as a folder, or without their folders and under any name', async () => {
    const { 'assignment.yaml': main, 'hidden/secret.yaml': secret, ...rest } = lecturersFolder;
    const flat = await openChosenFiles(choose({ ...rest, 'lab.yml': main, 'secret.yaml': secret }, ''));
    const warnings = [expect.stringMatching(/^lab.yml, line 5: .*do not get the picture/)];
    expect(flat.opened).toEqual({ ...(await open(lecturersFolder)), warnings });
    expect(stagesOf(flat.opened)).toEqual(['start', 'secret']);
  });

  it.each([
    [
      withMain((text) => text.replace('workload: election', 'workload: vote')),
      'lab/',
      /^assignment.yaml, line 3: .*mutex/,
    ],
    [{ 'assignment.yaml': lecturersFolder['assignment.yaml'] }, '', /cannot read task.md: you did not choose it/],
    [{ ...lecturersFolder, 'task.md': 'a'.repeat(1_100_000) }, 'lab/', /cannot read task.md: it is too large/],
    [{ 'task.md': '' }, 'lab/', /There is no assignment.yaml/],
    [{ 'a/assignment.yaml': '', 'b/assignment.yaml': '' }, 'lab/', /several assignments/],
  ])('are refused with the reason (%#)', async (files, folder, error) => {
    expect((await openChosenFiles(choose(files, folder))).error).toMatch(error);
  });
});

describe('the URL', () => {
  it('carries the assignment without its hidden parts, and saves texts under the same key', async () => {
    const opened = await open(lecturersFolder);
    const value = await encodeAssignment(opened);
    expect(await decompressFromUrl(value.slice(2), 1e6)).not.toMatch(/secret|hidden|solution/i);
    const { opened: shared } = await decodeAssignment(value);
    expect(shared.warnings).toEqual([]);
    expect(shared.assignment).toEqual({ ...opened.assignment, stages: opened.assignment.stages.slice(0, 1) });
    expect(shared.key).toBe(opened.key);
  });

  it('of version 1 opens', async () => {
    expect(
      stagesOf(
        (
          await decodeAssignment(
            '1.RcpBCsJADEDRq4TsR3Gbs8wmU2MJzWSkSZFSencRBbf__QMfahJIB3KEzt7F87JzNyS0MS2R8ix_IrhVd-5CYNyqv8a62OA7gZhMqcOrR_IsQdUBCnzfSF7zEwDappZFnaBtZvv1R3iebw',
          )
        ).opened,
      ),
    ).toEqual(['start']);
  });

  it('is refused wherever it is cut off', async () => {
    const value = await encodeAssignment(await open(lecturersFolder));
    for (const length of [1, 2, 3, 50, value.length - 4])
      expect((await decodeAssignment(value.slice(0, length))).error).toContain('cut off');
  });

  it.each([
    ['2.', '{}', 'format version 2'],
    ['1.', 'null', 'damaged'],
    ['1.', '{"files":{"assignment.yaml":7}}', 'damaged'],
    ['1.', '{"files":{"assignment.yaml":"name: a"}}', 'assignment.yaml, line 1'],
    ['1.', ' '.repeat(2_200_000), 'longer than 2,097,152'],
    [`1.${'A'.repeat(65_536)}`, '', 'longer than 65,536'],
  ])('is refused with the reason (%#)', async (start, json, error) => {
    expect((await decodeAssignment(start + (await compressForUrl(json)))).error).toContain(error);
  });
});

it('downloads the program, the library and the students’ copy as one file', async () => {
  const program = { main: { name: 'lab.py', text: '# ü' }, library: { name: 'lockstep.py', text: '' } };
  const files = unzipSync(await writeArchive(await open(lecturersFolder), program));
  expect(Object.keys(files).join(' ')).toBe(
    'lab.py lockstep.py assignment/assignment.yaml assignment/task.md assignment/lab.mjs',
  );
  expect(strFromU8(files['lab.py'])).toBe('# ü');
  expect(strFromU8(files['assignment/assignment.yaml'])).not.toContain('secret');
});

describe('the choice', () => {
  function visit(stored = new Map()) {
    const drafts = createDrafts(pageOn(storageOf(stored)).browser);
    const inUrl = signal(undefined);
    return { stored, inUrl, choice: createChoice(drafts, inUrl, openPackaged) };
  }

  it('saves the text of a built-in assignment under its name, and that of a namesake elsewhere', async () => {
    expect(packagedNames.map((name) => openPackaged(name).key)).toEqual(packagedNames);
    const bully = withMain((text) => text.replace('name: lab', 'name: bully'));
    const keys = [(await open(bully)).key, (await open({ ...bully, 'task.md': 'Another course' })).key, 'bully'];
    expect(new Set(keys).size).toBe(3);
  });

  it('keeps hidden stages in the page, and only the students’ copy for the next visit', async () => {
    const { choice, inUrl, stored } = visit();
    await choice.openFiles(choose(lecturersFolder));
    const { value } = inUrl;
    await choice.show('ring');
    await choice.show(value);
    expect(stagesOf(choice.shown.value.opened)).toEqual(['start', 'secret']);
    const next = visit(stored);
    await next.choice.show(undefined);
    expect(stagesOf(next.choice.shown.value.opened)).toEqual(['start']);
    expect(next.choice.entries.value).toEqual([{ name: 'lab', value }]);
  });

  it('opens an assignment that is too large for a URL, and does not store it', async () => {
    const random = stream(1, 'task');
    const task = Array.from({ length: 12_000 }, () => random().toString(36)).join(' ');
    const { choice, inUrl, stored } = visit();
    await choice.openFiles(choose({ ...lecturersFolder, 'task.md': task }));
    expect(choice.shown.value.opened.assignment.task).toBe(task);
    const next = visit(stored);
    await next.choice.show(inUrl.value);
    expect([next.choice.error.value, next.choice.shown.value.value]).toEqual([
      expect.stringContaining('again'),
      'bully',
    ]);
  });

  it('stays with its assignment after a mistake, and shows the latest of two requests', async () => {
    const { choice } = visit(new Map([['lockstep.code.opened', '[null, 3]']]));
    await Promise.all([choice.openFiles(choose(lecturersFolder)), choice.show('ring')]);
    await choice.show('1.x');
    expect([choice.shown.value.value, choice.error.value]).toEqual(['ring', expect.stringContaining('damaged')]);
  });
});
