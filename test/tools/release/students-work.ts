/** Does a student's work in the web UI, and records the browser's storage and the saved files. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { sheetTasks } from '../../../shared/teaching/exercises/examples.ts';
import { codeViewOf } from '../../helpers/browser/code-view.ts';
import { answerOn, fieldOf, press } from '../../helpers/browser/exercises.ts';
import { saveFile, writeProgram } from '../../helpers/browser/lab-record.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { readReleased } from '../../helpers/released-files.ts';
import { askCommand } from './exercises.ts';
import type { RecordFolder } from './folder.ts';

/** The page must also remember an empty field, and the mistake in Task 4b. */
const sheetNumbers = {
  'Example 1': { Clients: 'PC = +3 s' },
  'Example 2': { Clocks: '1 -> 4:00, 2 -> 4:30' },
  'Task 1': { Clocks: 'MASTER=1:00\nKMC=1:10\nMIT=1:20,\nTAPMI=1:30\nSOLS=9:50\n', Limit: '1 h' },
  'Task 2': {
    Clients: 'MOBILE\t10:00:05\nLAPTOP\t09:59:58',
    'Round trips': '20 and 40 ms',
    'Server time (Ts)': '10:00:00',
  },
  'Task 3a': { Processes: '0-4', Crashed: '3, 4', 'Starts the election': '1', 'Recovers afterwards': '4' },
  'Task 3b': { Processes: 'A to F', Crashed: 'F, E after OK', 'Starts the election': 'B' },
  'Task 4a': { Processes: '', 'Order of the ring': '3, 5, 0, 1, 4', Crashed: 'none', 'Starts the election': 'all' },
  'Task 4b': { Crashed: '7, 9' },
};

/** The file's name is taken by a program of the sheet, is the lecturer's own, or is the default. */
const lecturersPrograms = [
  { assignment: 'copy-of-berkeley', file: 'berkeley.mjs', solution: 'berkeley.mjs' },
  { assignment: 'stamp-lab', file: 'Stamps.mjs', solution: 'lamport-clock.mjs' },
  { assignment: 'time-lab', file: 'time-lab.mjs', solution: 'lamport-clock.mjs' },
];

const readSolution = (file: string): string =>
  readFileSync(`test/programs/solutions/${file}`, 'utf8').replace(/'[^']*\/lockstep\.mjs'/, "'./lockstep.mjs'");

export async function recordEditor(folder: RecordFolder, page: Page): Promise<void> {
  await codeViewOf(page).choose('vector-clock', 'JavaScript');
  await write(page, 'vector-clock.mjs', folder.read('programs/javascript/vector-clock.mjs'));
  await check(page);
  await openAssignment(folder, page, 'time-lab');
  await write(page, 'time-lab.mjs', readSolution('lamport-clock.mjs'));
  await check(page);
  folder.write('editor-download.zip', (await saveFile(page, 'Download')).bytes);
  folder.writeJson('editor-local-storage.json', await readStorage(page));
}

export async function recordSheet(folder: RecordFolder, page: Page): Promise<void> {
  // The removal of another student's work leaves a key in the storage.
  await press(page, 'Remove my work');
  await press(page, 'Remove');
  await typeNumbers(page);
  await writeSheetPrograms(page);
  await writeOtherPrograms(folder, page);
  await showView(page, 'Exercises');
  const { name, bytes } = await saveFile(page, 'Save my work');
  folder.write(`lab-record/${name}`, bytes);
  const stored = await readStorage(page);
  folder.writeJson('sheet-local-storage.json', stored);

  const { tasks } = JSON.parse(stored['lockstep.sheet']);
  const rows: object[] = [];
  for (const [i, { task, exercise }] of sheetTasks.entries()) {
    const shown = await page.locator('.sheet li').nth(i).locator('a').allTextContents();
    rows.push({ task, shown, ...(await askCommand({ exercise, input: tasks[task] })) });
  }
  folder.writeJsonLines('lab-record/tasks.jsonl', rows);
}

async function typeNumbers(page: Page): Promise<void> {
  for (const [task, fields] of Object.entries(sheetNumbers)) {
    await page.getByRole('link', { name: task }).click();
    await page.locator('.exercise-fields').evaluate((form) => form.querySelector('details')?.setAttribute('open', ''));
    for (const [label, text] of Object.entries(fields)) await fieldOf(page, label).fill(text);
    await answerOn(page);
    if (task === 'Example 1') await signReport(page);
    await page.getByRole('link', { name: 'All exercises' }).click();
  }
}

/** The name and the number become part of the zip file's name. */
async function signReport(page: Page): Promise<void> {
  await press(page, 'Report');
  await fieldOf(page, 'Name').fill('Amal Gil');
  await fieldOf(page, 'Number').fill('007');
  await saveFile(page, 'Save');
  await press(page, 'Close');
}

/** One program is checked, one has both languages, and one has a second text. */
async function writeSheetPrograms(page: Page): Promise<void> {
  const solved = (file: string): object => ({ file, text: readSolution(file) });
  await writeProgram(page, 'Task 2', solved('cristian.mjs'), () => check(page));
  await writeProgram(page, 'Task 1', solved('berkeley.mjs'));
  await writeProgram(page, 'Task 3a', solved('bully.mjs'));
  await writeProgram(page, 'Task 3a', { file: 'bully.py', text: readReleased('6ff4177/programs/python/bully.py') });
  await writeProgram(page, 'Task 4a', { file: 'ring.mjs', text: '// To do\n' }, async () => {
    // A page is not told of its own writes, so this is like a change in another tab that it has missed.
    await page.evaluate(() =>
      localStorage.setItem('lockstep.code.ring.javascript', '// Zoë’s text from another tab\n'),
    );
    await write(page, 'ring.mjs', readSolution('ring.mjs'));
  });
}

async function writeOtherPrograms(folder: RecordFolder, page: Page): Promise<void> {
  await showView(page, 'Code');
  await codeViewOf(page).choose('vector-clock', 'Python');
  await write(page, 'vector_clock.py', readSolution('vector_clock.py'));
  await page.evaluate(() => localStorage.setItem('lockstep.code.other.mutex.python.1', '# An idea for the lock\n'));
  await page.getByLabel('Language').selectOption('JavaScript');
  for (const { assignment, file, solution } of lecturersPrograms) {
    await openAssignment(folder, page, assignment);
    await write(page, file, `${readSolution(solution)}// For ${assignment}\n`);
  }
}

export async function openAssignment(folder: RecordFolder, page: Page, name: string): Promise<void> {
  await press(page, 'Open an assignment');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Folder')]);
  await chooser.setFiles(folder.path(`assignments/${name}`));
}

async function write(page: Page, file: string, text: string): Promise<void> {
  await page.getByRole('textbox', { name: file }).waitFor();
  await codeViewOf(page).write(text);
}

async function check(page: Page): Promise<void> {
  const result = await codeViewOf(page).check();
  if (!result.includes('passed all')) throw new Error(`A correct program got this result: ${result}`);
}

/** The keys are sorted, so that equal storage gives an equal file. */
const readStorage = async (page: Page): Promise<Record<string, string>> =>
  Object.fromEntries(await page.evaluate(() => Object.entries(localStorage).toSorted()));
