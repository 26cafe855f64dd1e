/** A student's work on its way from the editor into the zip file, and back. */
import { strFromU8, unzipSync, zipSync } from 'fflate';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { codeViewOf } from '../../helpers/browser/code-view.ts';
import { fieldOf, press } from '../../helpers/browser/exercises.ts';
import { dropFile, rowOf, saveFile } from '../../helpers/browser/lab-record.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { lecturersFolder } from '../../programs/lecturers-folder.ts';
import { zipRecords } from '../../programs/zip.ts';

let [site, browser] = [];
beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

it('saves, removes and opens the work', async () => {
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(() => page.close());
  const code = codeViewOf(page);
  const stored = () => page.evaluate(() => JSON.stringify(localStorage));
  async function write(assignment, text) {
    await showView(page, 'Code');
    await code.choose(assignment, 'Python');
    await page.getByLabel(`${assignment.replace('-', '_')}.py`).waitFor();
    await code.write(text);
  }
  await page.goto(`${site.url}#view=exercises`);
  await rowOf(page, 'Task 1').getByRole('link', { name: 'Task 1' }).click();
  await fieldOf(page, 'Clocks').fill('1:00, 1:10');
  await page.getByRole('link', { name: 'All exercises' }).click();
  await write('vector-clock', 'VECTOR');
  await write('ring', 'OLDER');
  await code.choose('ring', 'JavaScript');
  await page.getByLabel('ring.mjs').press('Enter');
  await showView(page, 'Exercises');
  const zip = await saveFile(page, 'Save my work');
  const files = unzipSync(zip.bytes);
  expect(Object.keys(files).toSorted()).toEqual(['lockstep-work.json', 'lockstep.py', 'ring.py', 'vector_clock.py']);
  expect(strFromU8(files['ring.py'])).toBe('OLDER');

  await press(page, 'Remove my work');
  await press(page, 'Remove');
  expect(await stored()).not.toMatch(/VECTOR|OLDER|1:10/);
  await page.locator('.sheet input[type=file]').setInputFiles({ name: zip.name, mimeType: '', buffer: zip.bytes });
  await page.getByText('Opened ring.py, vector_clock.py and the numbers of Task 1.').waitFor();
  expect(await rowOf(page, 'Task 1').textContent()).toContain('1:00, 1:10');

  await rowOf(page, 'Task 1').getByRole('link', { name: 'Task 1' }).click();
  await fieldOf(page, 'Clocks').fill('2:00, 2:20');
  await dropFile(page, zip);
  await page.getByRole('dialog').getByRole('button', { name: 'Open' }).click();
  await page.getByText('You keep this browser’s numbers for Task 1.').waitFor();
  expect(await stored()).toContain('2:20');

  await write('ring', 'NEWER');
  await dropFile(page, zip);
  await page.getByRole('dialog').waitFor();
  expect(await seriousViolationsOn(page)).toEqual([]);
  await page.getByLabel('Replace the browser’s numbers for Task 1').check();
  await press(page, 'Open');
  expect(await stored()).toContain('1:10');
  await showView(page, 'Code');
  await code.editor.getByText('OLDER').waitFor();
  const beforeLooking = await stored();
  await press(page, 'Show the other version');
  await page.getByRole('dialog').getByText('NEWER').waitFor();
  await press(page, 'Cancel');
  await page.locator('.other-texts dialog').waitFor({ state: 'detached' });
  expect(await stored()).toBe(beforeLooking);
  await press(page, 'Show the other version');
  await press(page, 'Swap: make this my program');
  await code.editor.getByText('NEWER').waitFor();

  await showView(page, 'Overview');
  await dropFile(page, zip);
  await page.getByLabel('Remove the work in this browser first').check();
  await press(page, 'Remove and open');
  await page.getByText(/^Opened ring.py/).waitFor();
  expect((await stored()).match(/VECTOR|OLDER|NEWER|1:10/g).toSorted()).toEqual(['1:10', 'OLDER', 'VECTOR']);

  const missing = page.getByText('Missing from the zip file');
  expect(await missing.count()).toBe(0);
  const { 'ring.py': _, ...rest } = files;
  await press(page, 'Remove my work');
  await press(page, 'Remove');
  await dropFile(page, { ...zip, bytes: Buffer.from(zipSync(rest)) });
  await page.getByText(/^Opened vector_clock.py/).waitFor();
  expect(await missing.textContent()).toContain('ring.py');

  const bytes = zipRecords([
    { name: 'ring.py', content: Buffer.from('# Béa\x92s', 'latin1') },
    { name: 'vector_clock.py', content: 'OTHER', checksum: 1 },
    { name: 'lockstep-work.json', content: Buffer.from(files['lockstep-work.json']) },
    { name: 'notes.txt', checksum: 1 },
  ]);
  await dropFile(page, { ...zip, bytes });
  await page.getByRole('dialog').getByText('vector_clock.py was not opened, because it is damaged.').waitFor();
  await page.getByRole('dialog').getByRole('button', { name: 'Open' }).click();
  await page.getByText(/^Opened ring.py/).waitFor();
  expect(await page.getByRole('alert').textContent()).toMatch(/UTF-8: ring\.py.*vector_clock\.py.*notes\.txt/);
  expect((await stored()).match(/VECTOR|OTHER|Béa’s/g).toSorted()).toEqual(['Béa’s', 'VECTOR']);
  expect(errors).toEqual([]);
});

it('gives each dropped program to its assignment, asks about the others, and names what it does not open', async () => {
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 657 } });
  onTestFinished(() => page.close());
  const code = codeViewOf(page);
  const fileOf = (name, text = name) => ({ name, bytes: Buffer.from(text) });
  const stored = (key) => page.evaluate((name) => localStorage.getItem(`lockstep.code.${name}`), key);
  await page.goto(`${site.url}#view=code`);
  await code.write('MINE');
  await dropFile(page, ...['ring.py', 'bully.py', 'second.mjs', 'notes.pdf'].map((name) => fileOf(name)));
  await page.getByRole('dialog').getByText('notes.pdf was not opened').waitFor();
  expect(await seriousViolationsOn(page)).toEqual([]);
  await press(page, 'Replace');
  expect(await stored('bully.python')).toBe('MINE');
  await page.getByLabel('second.mjs').selectOption('cristian');
  await press(page, 'Replace');
  await code.editor.getByText('bully.py').waitFor();
  expect([await stored('ring.python'), await stored('cristian.javascript')]).toEqual(['ring.py', 'second.mjs']);
  await press(page, 'Show the other version');
  await page.getByRole('dialog').getByText('MINE').waitFor();
  await press(page, 'Cancel');

  const folder = Object.entries(lecturersFolder).map(([path, text]) => fileOf(path.split('/').at(-1), text));
  await dropFile(page, ...folder, fileOf('vector_clock.py'));
  await page.getByLabel('solution.py').selectOption('Do not open this file');
  expect(await page.getByRole('dialog').getByRole('combobox').count()).toBe(2);
  await press(page, 'Replace');
  await code.editor.getByText('vector_clock.py').waitFor();

  await dropFile(page, fileOf('ring.py'), fileOf('work.zip'));
  await page.getByRole('dialog', { name: 'ring.py was not opened' }).waitFor();
  expect(errors).toEqual([]);
});
