/** Does the lab sheet and chapter 5 in the web UI, as a student does. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { exercises } from '../../../shared/teaching/exercises/index.ts';
import { layOutRecord, tag } from '../../../shared/teaching/exercises/record.ts';
import { nameFile, signatureLabels, writeBlanks } from '../../../shared/teaching/exercises/signature.ts';
import { applyMethods } from '../docs/chapters.ts';
import { lockstep, temporaryFolder } from '../run-command.ts';
import { formatWorkedLines, removeDates } from '../worked-lines.ts';
import { codeViewOf } from './code-view.ts';
import { showView } from './navigation.ts';

export const student = { Name: 'Zoë <img src=x> $&', Number: '180905', Date: '1 June' };

export const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
export const fieldOf = (page, name) => page.getByRole('textbox', { name, exact: true });
export const answerOn = (page) => page.locator('.exercise-answer[aria-busy="false"]').textContent();

export async function sign(page) {
  for (const [key, label] of signatureLabels) await fieldOf(page, label).fill(student[key]);
}

async function save(page, button) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFileSync(await file.path(), 'utf8');
}

export async function saveReport(page) {
  await press(page, 'Report');
  await sign(page);
  const report = await save(page, 'Save');
  await press(page, 'Close');
  return report;
}

/** The command's report, as the web UI titles and signs it for the task `number`. */
export async function reportOfCommand(number, name, ...words) {
  const path = join(temporaryFolder(), 'report.html');
  await lockstep('exercise', name, '--report', path, ...words);
  const report = readFileSync(path, 'utf8').replace('<h1>', `$&${number}: `);
  const title = nameFile(`${number}: ${exercises[name].title}`, student);
  return report
    .replace(/<title>.*?<\/title>/, () => tag('title', title))
    .replace(writeBlanks({}), () => writeBlanks(student))
    .replace(layOutRecord([]).pageStyle, () => layOutRecord([], student).pageStyle);
}

/** For each task: what the student types, the same question as a command, and its answer. */
export const sheetTasks = [
  ['Example 1', { Clients: 'PC = +3 s' }, 'cristian --clients PC=+3s', /^PC adjusts its clock by -[23]\.\d+ s/],
  ['Example 2', { Clocks: '4:00, 4:30' }, 'berkeley --clocks 4:00,4:30', /^Every clock ends at 4:15/],
  [
    'Task 1',
    { Clocks: 'MASTER=1:00\nKMC=1:10\nMIT=1:20,\nTAPMI=1:30\nSOLS=0:50\n' },
    'berkeley --clocks MASTER=1:00,KMC=1:10,MIT=1:20,TAPMI=1:30,SOLS=0:50',
    /^Every clock ends at 1:10/,
  ],
  ['Task 2', { Clients: 'MOBILE=-2s, LAPTOP=5s' }, 'cristian --clients MOBILE=-2s,LAPTOP=5s', /LAPTOP by -[45]\./],
  [
    'Task 3a',
    { Processes: '7', Crashed: '6, 7', 'Starts the election': '3' },
    'bully --nodes 7 --down 6,7 --initiator 3',
    /^Process 5 wins.10 messages/,
  ],
  [
    'Task 3b',
    { Processes: '6', Crashed: '5', 'Starts the election': '4' },
    'bully --nodes 6 --down 5 --initiator 4',
    /^Process 6 wins/,
  ],
  [
    'Task 4a',
    { Processes: '5', Crashed: '5', 'Starts the election': '2' },
    'ring --nodes 5 --down 5 --initiator 2',
    /^Process 4 wins.8 messages/,
  ],
  ['Task 4b', { Crashed: '7, 8' }, 'ring --nodes 8 --down 7,8 --initiator 5', /^Process 6 wins.12 messages/],
];

export async function doLabSheet(page, url) {
  await page.goto(url);
  for (const [task, typed, command, answer] of sheetTasks) {
    await showView(page, 'Exercises');
    await page.getByRole('link', { name: task }).click();
    expect(await answerOn(page)).toContain('Arithmetic');
    for (const [label, text] of Object.entries(typed)) await fieldOf(page, label).fill(text);
    const shown = await answerOn(page);
    expect(shown).toMatch(answer);
    const { lines, working } = JSON.parse((await lockstep('exercise', ...command.split(' '), '--json')).out);
    for (const line of [...formatWorkedLines({ lines: removeDates(lines) }), ...working]) expect(shown).toContain(line);
    expect(await saveReport(page)).toBe(await reportOfCommand(task, ...command.split(' ')));
    expect(page.url()).not.toContain(student.Number);
  }
}

/** The report has the numbers of Task 3a, with which process 9 wins. */
export async function doChapterFive(chapter, url) {
  await chapter.goto(`${url}docs/5-write-your-own.html`);
  const texts = await chapter.locator('#get-the-skeleton ~ pre').allTextContents();
  const blocks = texts.filter((text) => text.includes('def on_message'));
  const link = chapter.locator('#get-the-skeleton ~ a', { hasText: 'Open it in Code' });
  const [page] = await Promise.all([chapter.waitForEvent('popup'), link.click()]);
  const view = codeViewOf(page);
  let program = '';
  for (const [i, result] of ['election.highest', 'election.agreement', 'passed all'].entries()) {
    program = applyMethods(program, `${blocks[i]}\n`);
    await view.write(program);
    expect(await view.check()).toContain(result);
  }
  const report = await saveReport(page);
  for (const part of ['def on_elect', 'As expected: process 9', '6 of 6 stages passed', student.Number])
    expect(report).toContain(part);
  await press(page, 'Report');
  expect(await save(page, 'Save bully.py')).toBe(program);
  await page.close();
}
