/** Random work is saved, graded and opened, with the stores of a browser in memory. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { arrangeCopy } from '../../../../../services/grader/find-program/arrange.ts';
import { openSubmissions } from '../../../../../services/grader/submissions/submissions.ts';
import {
  openPackaged,
  packagedNames,
  starterProgram,
} from '../../../../../services/web/coursework/programs/starter-files.ts';
import { listPrograms } from '../../../../../services/web/coursework/saved-work/programs.ts';
import {
  collectWork,
  compareWork,
  listWork,
  storeWork,
  zipWork,
} from '../../../../../services/web/coursework/saved-work/stored-work.ts';
import { readWorkZip } from '../../../../../services/web/coursework/saved-work/zip-reader.ts';
import { sheetTasks } from '../../../../../shared/teaching/exercises/examples.ts';
import { temporaryFolder } from '../../../../helpers/run-command.ts';
import { browserOn, lecturersAssignment, writeInEditor } from '../../../../helpers/unit/saved-work.ts';
import { storageOf } from '../../../../helpers/unit/storage.ts';

const folders = [
  await lecturersAssignment('time-lab'),
  await lecturersAssignment('ring'),
  await lecturersAssignment('lab-2', 'ring.py'),
  await lecturersAssignment('lab-3', 'Main.py'),
  await lecturersAssignment('lab-4', 'main.py'),
];
const anyAssignment = fc.oneof(
  fc.constantFrom(...packagedNames.map(openPackaged)),
  fc.constantFrom(...['ring', 'bully'].map(openPackaged)),
  fc.constantFrom(...folders),
);
const anyWork = fc.record({
  programs: fc.uniqueArray(
    fc.record({
      opened: anyAssignment,
      language: fc.constantFrom('python', 'javascript'),
      isSkeleton: fc.constantFrom(false, false, false, true),
      otherCount: fc.constantFrom(0, 0, 1, 2),
    }),
    { selector: ({ opened, language }) => opened.key + language, minLength: 1, maxLength: 7 },
  ),
  tasks: fc.subarray([...sheetTasks]),
});

/** Each text and each number has `owner` in it. */
function doWork({ programs, tasks }, owner, local = storageOf()) {
  const browser = browserOn(local);
  const written = programs.map(({ opened, language, isSkeleton, otherCount }) => {
    const { name, text: skeleton } = starterProgram(opened.assignment, language).main;
    const key = `${opened.key}.${language}`;
    const textOf = (n) => `# ${owner} é ${key} ${n}\nrun(lockstep)\n`;
    const text = isSkeleton ? undefined : textOf(0);
    const others = Array.from({ length: otherCount }, (_, i) => textOf(i + 1));
    writeInEditor(browser, opened, language, text ?? skeleton.replace('\n', '\n  \n'));
    for (const other of others) browser.drafts.addOtherText(key, other);
    return { opened, language, key, name, text, others };
  });
  for (const task of tasks)
    browser.remembered.remember(task, { [Object.keys(task.input)[0]]: `${owner} ${task.task}` }, task.input);
  return { browser, written };
}

const read = (bytes) => readWorkZip(new Blob([bytes]));
const textsIn = ({ drafts }, key) => [drafts.read(key), ...drafts.otherTextsOf(key).map(({ text }) => text)];
const textsOf = ({ text, others }) => [text ?? [], others].flat();
const check = (numRuns, ...args) => fc.assert(fc.property(...args), { numRuns });

it('each program is a file, which grade finds', () =>
  check(20, anyWork, async (work) => {
    const { browser, written } = doWork(work, 'AMAL');
    const zip = await zipWork(browser);
    const files = Object.entries(unzipSync(zip)).map(([path, bytes]) => [path, strFromU8(bytes)]);
    expect(files.filter(([path]) => /(?:^|\/)\./.test(path))).toEqual([]);
    expect(new Set(files.map(([path]) => path.toLowerCase())).size).toBe(files.length);
    const pathsOf = (text) => files.filter((file) => file[1] === text).map(([path]) => `/${path}`);
    const programs = written.filter(({ text }) => text !== undefined);
    expect(files.filter(([path]) => /(?<!lockstep)\.(?:py|mjs)$/.test(path))).toHaveLength(programs.length);
    for (const other of written.flatMap(({ others }) => others))
      expect(pathsOf(other)).toEqual([expect.stringMatching(/\.txt$/)]);

    const folder = temporaryFolder();
    writeFileSync(join(folder, 'Amal.zip'), zip);
    for (const [i, { opened, name, text }] of programs.entries()) {
      expect(pathsOf(text).map((path) => path.split('/').at(-1))).toEqual([name]);
      const { submissions } = await openSubmissions(join(folder, 'Amal.zip'), { wanted: name });
      expect(submissions.map((each) => each.name)).toEqual(['Amal']);
      const root = join(folder, `${i}`);
      for (const [path, content] of files) {
        mkdirSync(dirname(join(root, path)), { recursive: true });
        writeFileSync(join(root, path), content);
      }
      const paths = files.map(([path]) => path);
      const { listing } = arrangeCopy(root, paths, { command: ['start', name] }, [], opened.assignment.name);
      expect(listing.candidates.map(({ path, task }) => [`/${path}`, task])).toContainEqual([pathsOf(text)[0], 'own']);
    }
  }));

it('an empty browser gets the same work, also after it was packed again', () =>
  check(30, anyWork, fc.constantFrom(undefined, '', 'Lab programs/'), async (work, folder) => {
    const { browser, written } = doWork(work, 'AMAL');
    const zip = await zipWork(browser);
    const files = Object.entries(unzipSync(zip)).map(([path, bytes]) => [folder + path, bytes]);
    const opened = await read(folder === undefined ? zip : zipSync(Object.fromEntries(files)));
    const home = browserOn(storageOf());
    storeWork(home, opened, 'keep');
    expect(collectWork(home)).toEqual(collectWork(browser));
    expect(home.remembered.state.value).toEqual(browser.remembered.state.value);
    for (const { key, text, others, opened } of written) {
      expect(textsIn(home, key).toSorted()).toEqual([text, ...others].toSorted());
      const last = written.findLast((each) => each.opened === opened && each.text !== undefined);
      expect(listPrograms(home.drafts, opened.key)[0]?.text).toBe(last?.text);
    }
    const { replaced, conflicts, extra } = compareWork(collectWork(home), opened);
    expect([replaced, conflicts, listWork(extra)]).toEqual([[], [], []]);
  }));

it('keeping both loses no text and no numbers', () =>
  check(50, anyWork, anyWork, fc.boolean(), async (inFile, inBrowser, isFull) => {
    const amal = doWork(inFile, 'AMAL');
    const local = storageOf();
    const bea = doWork(inBrowser, 'BEA', local);
    const opened = await read(await zipWork(amal.browser));
    const { replaced, conflicts, extra } = compareWork(collectWork(bea.browser), opened);
    expect([...replaced, ...extra.programs].map(({ key }) => key).toSorted()).toEqual(
      bea.written.flatMap((each) => (textsOf(each).length > 0 ? each.key : [])).toSorted(),
    );
    const before = bea.browser.remembered.state.value.numbers;
    local.isFull = isFull;
    expect(storeWork(bea.browser, opened, 'keep')).toEqual(conflicts);

    const after = bea.browser.remembered.state.value.numbers;
    expect(after).toEqual({ ...opened.numbers, ...before });
    expect(conflicts.map(({ task }) => task)).toEqual(Object.keys(before).filter((task) => task in opened.numbers));
    for (const each of amal.written) {
      expect(textsIn(bea.browser, each.key)).toEqual(expect.arrayContaining(textsOf(each)));
      if (each.text !== undefined) expect(bea.browser.drafts.read(each.key)).toBe(each.text);
    }
    for (const each of bea.written)
      expect(textsIn(browserOn(local), each.key)).toEqual(expect.arrayContaining(textsOf(each)));
  }));

const withNumbers = (numbers) => ({ numbers, programs: [], assignments: [] });

it('replaces the numbers of only those tasks that the student has chosen', () => {
  const [first, second] = sheetTasks;
  const { browser } = doWork({ programs: [], tasks: [first, second] }, 'BEA');
  const inFile = withNumbers({ [first.task]: { clients: 'A=1s' }, [second.task]: { clocks: '1, 2' } });
  expect(storeWork(browser, inFile, 'keep', [first])).toEqual([second]);
  expect([first, second].map(browser.remembered.inputOf)).toEqual([{ clients: 'A=1s' }, { clocks: 'BEA example-2' }]);
});

it('keeping both leaves the numbers of a later release in the storage', () => {
  const later = JSON.stringify({ format: 'lockstep-sheet', version: 2 });
  const local = storageOf(new Map([['lockstep.sheet', later]]));
  const browser = browserOn(local);
  storeWork(browser, withNumbers({ 'task-1': { clocks: '1, 2' } }), 'keep');
  expect(local.getItem('lockstep.sheet')).toBe(later);
  expect(browser.remembered.state.value.numbers).toEqual({ 'task-1': { clocks: '1, 2' } });
});

it('removing first leaves nothing of the earlier work', () =>
  check(30, anyWork, anyWork, fc.boolean(), async (inFile, inBrowser, isFull) => {
    const amal = doWork(inFile, 'AMAL');
    const [local, session] = [storageOf(), storageOf(new Map([['lockstep.signature', 'BEA']]))];
    doWork(inBrowser, 'BEA', local);
    const browser = browserOn(local, session);
    local.isFull = isFull;
    storeWork(browser, await read(await zipWork(amal.browser)), 'remove');
    expect(JSON.stringify([...local.items, ...session.items])).not.toContain('BEA');
    expect(collectWork(browser)).toEqual(collectWork(amal.browser));
  }));

it('opens a program as it was edited, and keeps each text once however often it is opened', async () => {
  const browser = browserOn(storageOf());
  const [ring, lab] = [openPackaged('ring'), folders[2]];
  writeInEditor(browser, ring, 'python', 'ring');
  writeInEditor(browser, lab, 'python', 'lab');
  const files = unzipSync(await zipWork(browser));
  const edited = { ...files, 'ring.py': strToU8('ring 2\r\n'), 'more-programs/lab-2/ring.py': strToU8('lab 2') };
  for (const each of [edited, files, edited]) storeWork(browser, await read(zipSync(each)), 'keep');
  expect([ring, lab].map(({ key }) => textsIn(browser, `${key}.python`))).toEqual([
    ['ring 2\n', 'ring'],
    ['lab 2', 'lab'],
  ]);
});

it('finds the file name and the skeleton of an assignment for which an earlier release stored neither', async () => {
  const local = storageOf();
  writeInEditor(browserOn(local), folders[3], 'python', 'mine');
  writeInEditor(browserOn(local), folders[4], 'python', `${folders[4].assignment.skeletons[0].text}\n`);
  for (const key of local.items.keys()) if (/\.(?:file|skeleton)\./.test(key)) local.items.delete(key);
  expect(Object.keys(unzipSync(await zipWork(browserOn(local))))).toEqual([
    'Main.py',
    'lockstep.py',
    'lockstep-work.json',
  ]);
});

it('puts the version of an assignment that was changed last at the top, also after the work has moved', async () => {
  const versions = await Promise.all(['one', 'two'].map((task) => lecturersAssignment('lab', 'lab.py', task)));
  for (const [older, newer] of [versions, versions.toReversed()]) {
    const [browser, home] = [browserOn(storageOf()), browserOn(storageOf())];
    writeInEditor(browser, older, 'python', 'older');
    writeInEditor(browser, newer, 'python', 'newer');
    storeWork(home, await read(await zipWork(browser)), 'keep');
    const files = unzipSync(await zipWork(home));
    expect([files['lab.py'], files['more-programs/lab/lab.py']].map((each) => strFromU8(each))).toEqual([
      'newer',
      'older',
    ]);
  }
});

it.each([
  [{ nodes: '', down: ' ', initiator: '' }, 'file'],
  [{ nodes: '6', down: '', initiator: '2' }, 'file'],
  [{ nodes: '10', down: '', initiator: '5' }, 'file'],
  [{ nodes: '7', down: '', initiator: '2' }, 'browser'],
  [{ nodes: '10', down: '10', initiator: '2' }, 'browser'],
])('keeping both with %j in the browser takes the numbers of the %s', (typed, winner) => {
  const task = sheetTasks.find((each) => each.task === 'task-3');
  const inFile = { nodes: '6', down: '6', initiator: '2' };
  const browser = browserOn(storageOf());
  browser.remembered.remember(task, typed, task.input);
  storeWork(browser, withNumbers({ [task.task]: inFile }), 'keep');
  expect(browser.remembered.inputOf(task)).toEqual(winner === 'file' ? inFile : typed);
});
