/** Does the whole lab sheet in the web UI, as a student does, and compares what is handed in with the commands. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, onTestFinished } from 'vitest';
import { lockstep, temporaryFolder } from '../run-command.ts';
import { openPage, startChromium } from './chromium.ts';
import { bullyInJavaScript, codeViewOf } from './code-view.ts';
import { fieldOf, press, sheetTasks, sign, student } from './exercises.ts';

const read = (path) =>
  readFileSync(`test/programs/${path}`, 'utf8').replace(/'[^']*\/lockstep\.mjs'/, "'./lockstep.mjs'");
const printing = (name, handler, value) =>
  read(`solutions/${name}.mjs`).replace(new RegExp(String.raw`${handler}\(.*\) {`), `$&\n    console.log(${value});`);

/** Each prints something. The Bully program ignores a crash of the leader, so it fails some stages. */
export const programs = {
  cristian: { file: 'cristian.mjs', text: printing('cristian', 'onMessage', "type, 'at', this.clock") },
  berkeley: { file: 'berkeley.mjs', text: printing('berkeley', 'onMessage', "'my clock shows', this.clock") },
  bully: {
    file: 'bully.py',
    text: read('hints/bully_without_on_elect.py').replace(/def on_suspect.*\n.*\n {4}/, 'def on_elect(self):\n'),
  },
  ring: { file: 'ring.mjs', text: printing('ring', 'onMessage', "'<img src=x>', message.visited.join()") },
};

export const rowOf = (page, task) => page.locator('.sheet li', { hasText: task });

/** Goes from a task to its program, writes it, and goes back. Returns the result of `whileThere`. */
export async function writeProgram(page, task, { file, text }, whileThere = undefined) {
  await rowOf(page, task).getByRole('link', { name: task }).click();
  await page.locator('.exercise > header .program-link a').click();
  const view = codeViewOf(page);
  await page.getByLabel('Language').selectOption(file.endsWith('.py') ? 'Python' : 'JavaScript');
  await view.write(text);
  const result = await whileThere?.();
  await page.getByRole('link', { name: `${task} of the lab sheet` }).click();
  await page.getByRole('heading', { name: `${task}:` }).waitFor();
  await page.getByRole('link', { name: 'All exercises' }).click();
  return result;
}

export async function saveFile(page, button) {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

export const dropFile = (page, ...files) =>
  page.evaluate(
    (dropped) => {
      const dataTransfer = new DataTransfer();
      for (const [name, numbers] of dropped) dataTransfer.items.add(new File([new Uint8Array(numbers)], name));
      document
        .querySelector('main')
        .dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    files.map(({ name, bytes }) => [name, [...bytes]]),
  );

export const textOf = (html) =>
  html.replaceAll(/<[^>]*>/g, '').replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(code));

/** The text of each task, by its number. */
export const splitRecord = (html) =>
  Object.fromEntries(
    [...html.matchAll(/<article>\n<h1>([^:<]*).*?<\/article>/gs)].map(([article, number]) => [number, textOf(article)]),
  );

export async function handInLabRecord(url) {
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(400_000);
  await page.goto(`${url}#view=exercises`);
  for (const [task, typed] of sheetTasks) {
    await rowOf(page, task).getByRole('link', { name: task }).click();
    for (const [label, text] of Object.entries(typed)) await fieldOf(page, label).fill(text);
    await page.getByRole('link', { name: 'All exercises' }).click();
  }
  // The record takes the program that was changed last, although this one would pass.
  await writeProgram(page, 'Task 3a', { file: 'bully.mjs', text: bullyInJavaScript }, codeViewOf(page).check);
  const marks = {};
  for (const [task, name] of Object.entries({
    'Example 1': 'cristian',
    'Task 1': 'berkeley',
    'Task 3b': 'bully',
    'Task 4a': 'ring',
  }))
    marks[name] = await writeProgram(page, task, programs[name], async () => {
      await press(page, 'Report');
      await sign(page);
      const outcome = await page.getByText(/of \d+ stages passed/).textContent();
      expect(outcome).toContain(task);
      await press(page, 'Close');
      return /(\d+) of (\d+) stages/.exec(outcome).slice(1).map(Number);
    });
  expect(Object.values(marks).map(([passed, all]) => passed === all)).toEqual([true, true, false, true]);

  await page.reload();
  await rowOf(page, 'Task 4b').waitFor();
  expect(await page.locator('.program-link').allTextContents()).toEqual([
    ...['cristian', 'berkeley', 'berkeley', 'cristian'].map((name) => `${name}.mjs passes`),
    ...['Check bully.py', 'ring.mjs passes'].flatMap((text) => [text, text]),
  ]);
  await press(page, 'Lab record');
  const record = await saveFile(page, 'Save');
  await press(page, 'Close');
  const zip = await saveFile(page, 'Save my work');
  expect(page.url()).not.toContain(student.Number);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain(student.Number);
  expect(errors).toEqual([]);

  const html = record.bytes.toString();
  expect(record.name).toBe('Lab record - 180905 - Zoë img src x.html');
  expect(html.split('<body>')[1].split(student.Number)).toHaveLength(2);
  expect(html).not.toMatch(
    /<img|synchroniztion|2021-06-01|To count from 0|The processes are|Correct:|is correct|lockstep exercise/,
  );
  expect(html.match(/npx lockstep check/g)).toHaveLength(4);

  const [folder, submissions] = [temporaryFolder(), temporaryFolder()];
  for (const [name, bytes] of Object.entries(unzipSync(zip.bytes))) writeFileSync(join(folder, name), strFromU8(bytes));
  const starterOf = (file) => (file.endsWith('.py') ? 'python3' : 'node');
  const tasks = splitRecord(html);
  expect(Object.keys(tasks)).toEqual(sheetTasks.map(([task]) => task));
  for (const [task, , command] of sheetTasks) {
    const words = ['exercise', ...command.split(' '), '--json'];
    const { file, text } = programs[words[1]];
    const own = JSON.parse((await lockstep(...words, '--', starterOf(file), join(folder, file))).out);
    expect(own.printed, task).not.toEqual([]);
    const [, output] = /\nOutput of \S+\n(.*?)\n(?:Only the|Steps of the program)/s.exec(tasks[task]);
    const linePattern = ['cristian', 'berkeley'].includes(words[1]) ? /^after \d+\.\d{3} s +(.*)/ : /(.*)/;
    const printed = output.split('\n').map((line) => linePattern.exec(line)?.[1]);
    expect(printed, task).toEqual(own.printed);
    const { working } = JSON.parse((await lockstep(...words)).out);
    for (const part of [own.summary.join('\n'), working.join('\n')]) expect(tasks[task]).toContain(part);
    expect(textOf(html).split(text.trimEnd()), file).toHaveLength(2);
    expect(tasks[task].includes('different round trips'), task).toBe(words[1] === 'cristian');
  }

  mkdirSync(join(submissions, 'class'));
  const path = join(submissions, 'class', zip.name);
  writeFileSync(path, zip.bytes);
  for (const [name, { file }] of Object.entries(programs)) {
    const given = name === 'ring' ? path : join(submissions, 'class');
    const { out } = await lockstep(
      'grade',
      name,
      given,
      '--trust',
      '--seed',
      '1',
      '--json',
      '--',
      starterOf(file),
      file,
    );
    expect(
      JSON.parse(out).submissions.map(({ score, maxScore }) => [score, maxScore]),
      name,
    ).toEqual([marks[name]]);
  }
  return { html, path };
}
