/** The lab record on the site. */
import { resolve } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { bullyInJavaScript, codeViewOf } from '../../helpers/browser/code-view.ts';
import { answerOn, fieldOf, press, sign, student } from '../../helpers/browser/exercises.ts';
import { startLab } from '../../helpers/browser/lab.ts';
import {
  dropFile,
  handInLabRecord,
  programs,
  rowOf,
  saveFile,
  splitRecord,
  textOf,
  writeProgram,
} from '../../helpers/browser/lab-record.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { readReleased, releasedPath } from '../../helpers/released-files.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

let [site, browser] = [];
beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

/** `stored` is what the browser has remembered. */
async function openSheet(stored) {
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(200_000);
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  if (stored !== undefined) await page.addInitScript((items) => void Object.assign(localStorage, items), stored);
  await page.goto(`${site.url}#view=exercises`);
  return page;
}

const showList = (page) => page.getByRole('link', { name: 'All exercises' }).click();
async function type(page, task, label, text) {
  await rowOf(page, task).getByRole('link', { name: task }).click();
  await fieldOf(page, label).fill(text);
  await showList(page);
}
const storedOn = (page) => page.evaluate(() => localStorage.getItem('lockstep.sheet'));

const openZip = (page, file) => page.locator('.sheet input[type=file]').setInputFiles(file);

async function openLive() {
  const lab = await startLab('--nodes', '3');
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(200_000);
  onTestFinished(() => Promise.all([page.close(), lab.stop()]));
  return { lab, page, errors };
}

it('hands in the lab record and its programs, which give the same record on a live cluster', {
  timeout: 1_200_000,
}, async () => {
  const { html, path } = await handInLabRecord(site.url);
  const { lab, page, errors } = await openLive();
  await page.goto(`${lab.url}&view=exercises`);
  await openZip(page, path);
  await page.getByText(/^Opened .*bully.mjs, bully.py/).waitFor();
  expect(await page.locator('.program-link.passes').count()).toBe(0);
  await press(page, 'Lab record');
  await sign(page);
  expect((await saveFile(page, 'Save')).bytes.toString()).toBe(html);
  const named = page.getByRole('region', { name: 'Programs' }).locator('b');
  expect(await named.allTextContents()).toEqual(Object.values(programs).map(({ file }) => file));
  await press(page, 'Take bully.mjs instead');
  expect((await saveFile(page, 'Save')).bytes.toString().match(/Program: bully\.\w+/g)).toEqual(['Program: bully.mjs']);
  expect(errors).toEqual([]);
});

it('checks only the programs whose last check in Code has not reached every stage', async () => {
  const page = await openSheet();
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    globalThis.checked = [];
    Worker.prototype.postMessage = function (request) {
      if (request.program !== undefined && request.question === undefined) checked.push(request.program.main.name);
      postMessage.call(this, request);
    };
  });
  const { check } = codeViewOf(page);
  const failing = { file: 'ring.mjs', text: programs.ring.text.replaceAll('this.follow(', 'void (') };
  await writeProgram(page, 'Task 2', programs.cristian, check);
  await writeProgram(page, 'Task 4a', failing, check);
  await writeProgram(page, 'Task 1', programs.berkeley);
  await press(page, 'Lab record');
  await sign(page);
  const record = textOf((await saveFile(page, 'Save')).bytes.toString());
  expect(await page.evaluate('checked')).toEqual(['cristian.mjs', 'ring.mjs', 'berkeley.mjs', 'ring.mjs']);
  expect(record).toMatch(/cristian: (\d) of \1 stages passed/);
});

it('works without storage, and without its cluster it saves the work but no record', async () => {
  const { lab, page, errors } = await openLive();
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage'])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Access is denied', 'SecurityError');
        },
      });
  });
  await page.goto(lab.url);
  await page
    .getByRole('button', { name: /Scramble/ })
    .first()
    .waitFor();
  await expect.poll(() => page.url()).not.toContain(lab.token);
  await showView(page, 'Exercises');
  const warning = page.getByRole('alert').getByText('does not save');
  await warning.waitFor();
  await type(page, 'Task 1', 'Clocks', '1:00, 1:10');
  await writeProgram(page, 'Task 2', programs.cristian, () => warning.waitFor());
  await rowOf(page, 'Task 1').getByRole('link', { name: 'Task 1' }).click();
  expect(await answerOn(page)).toContain('ends at 1:05');
  await showList(page);
  expect(errors).toEqual([]);

  await lab.stop();
  await press(page, 'Lab record');
  await page.getByText(/could not be loaded. Lockstep is not responding/).waitFor();
  expect(await page.getByRole('button', { name: 'Save without a name' }).isDisabled()).toBe(true);
  await press(page, 'Close');
  const { name, bytes } = await saveFile(page, 'Save my work');
  const home = await openSheet();
  await openZip(home, { name, mimeType: 'application/zip', buffer: bytes });
  await home.getByText('Opened cristian.mjs and the numbers of Task 1.').waitFor();
});

/** The releases had other words for a program that has not passed. */
const shownBy = (commit) =>
  readReleased(`${commit}/lab-record/tasks.jsonl`)
    .match(/.+/g)
    .flatMap((line) => JSON.parse(line).shown)
    .map((text) => text.replace(/(.*) has not passed yet/, 'Check $1'));
const shownOn = (page) => page.locator('.sheet li a').allTextContents();

async function expectLecturersProgram(page) {
  await showView(page, 'Code');
  await codeViewOf(page).choose({ label: 'time-lab' }, 'JavaScript');
  await codeViewOf(page).editor.getByText('Every receipt is an event').waitFor();
}

// The download of 0.14.0 differs from the browser's program, which then stays as its other text.
it.each([
  ['0.7.0', '729c4230', 0],
  ['0.14.0', '9ab0245d', 1],
])('shows what %s left in the browser, and a refused file changes nothing', async (_, commit, replacedCount) => {
  const stored = JSON.parse(readReleased(`${commit}/sheet-local-storage.json`));
  const page = await openSheet(stored);
  await expect.poll(() => shownOn(page)).toEqual(shownBy(commit));
  await saveFile(page, 'Save my work');
  const before = await page.evaluate(() => ({ ...localStorage }));
  await openZip(page, releasedPath(`${commit}/gradebook/moodle-feedback.zip`));
  await page.getByRole('alert').getByText('was not opened').waitFor();
  expect(await page.evaluate(() => ({ ...localStorage }))).toEqual(before);

  await openZip(page, releasedPath(`${commit}/editor-download.zip`));
  await page.getByRole('dialog').waitFor();
  expect(await seriousViolationsOn(page)).toEqual([]);
  await press(page, 'Open');
  const after = await page.evaluate(() => ({ ...localStorage }));
  const replaced = Object.keys(stored).filter((key) => after[key] !== stored[key]);
  expect(replaced).toHaveLength(replacedCount);
  for (const key of replaced)
    expect(Object.entries(after)).toContainEqual([expect.stringContaining('.other.folder.time-lab.'), stored[key]]);
  await expectLecturersProgram(page);
});

it('opens the programs of a zip file of version 1', async () => {
  const page = await openSheet();
  await openZip(page, releasedPath('729c4230/lab-record/Lab programs - 007 - Amal Gil.zip'));
  await page.getByText(/^Opened /).waitFor();
  const opened = await page.evaluate(() => ({ ...localStorage }));
  const programs = Object.entries(opened).filter(([key]) =>
    /^lockstep\.code\.[\w-]+\.(?:python|javascript)$/.test(key),
  );
  expect(programs).toHaveLength(4);
  expect(JSON.parse(readReleased('729c4230/sheet-local-storage.json'))).toMatchObject(Object.fromEntries(programs));
});

it.each([
  [2, 'afb936a7'],
  [3, '9ab0245d'],
])('opens a zip file of version %i whole', async (_, commit) => {
  const page = await openSheet();
  await openZip(page, releasedPath(`${commit}/lab-record/Lab programs - 007 - Amal Gil.zip`));
  const unchecked = shownBy(commit).map((text) => text.replace(/(.*) passes/, 'Check $1'));
  await expect.poll(() => shownOn(page)).toEqual(unchecked);
  await expectLecturersProgram(page);
  await codeViewOf(page).choose('ring', 'JavaScript');
  await press(page, 'Show the other version');
  await page.getByRole('dialog').getByText('Zoë’s text from another tab').waitFor();
});

it.each([
  ['0.8.0', 'afb936a7'],
  ['0.14.0', '9ab0245d'],
])('shows the programs that the editor of %s stored', async (_, commit) => {
  const page = await openSheet(JSON.parse(readReleased(`${commit}/editor-local-storage.json`)));
  await expectLecturersProgram(page);
  await codeViewOf(page).choose('vector-clock', 'JavaScript');
  await codeViewOf(page).editor.getByText('A vector clock as a list').waitFor();
});

it('takes the language that was chosen, changed or checked last', async () => {
  const page = await openSheet({ 'lockstep.code.ring.python': 'pass', 'lockstep.code.ring.javascript': '// mine' });
  const link = rowOf(page, 'Task 4a').locator('.program-link a');
  const chooseElsewhere = () => page.evaluate(() => localStorage.setItem('lockstep.code.language.ring', 'python'));
  const view = codeViewOf(page);
  await link.click();
  for (const act of [() => view.choose('ring', 'JavaScript'), () => view.editor.press('x'), view.check]) {
    await chooseElsewhere();
    await act();
    await showView(page, 'Exercises');
    expect(await link.textContent()).toBe('Check ring.mjs');
    await link.click();
  }
});

it('says what to do with a dropped file that it does not open', async () => {
  const page = await openSheet();
  const expectAdvice = async (advice) => {
    await page.getByRole('dialog', { name: 'was not opened' }).getByText(advice).waitFor();
    await press(page, 'Close');
  };
  await page.locator('.sheet').waitFor();
  for (const [name, advice] of [
    ['ring.py', 'drop the file there'],
    ['lockstep-work.json', 'compress its folder'],
    ['record.pdf', 'Save my work'],
  ]) {
    await dropFile(page, { name, bytes: [] });
    await expectAdvice(advice);
  }
  const session = await page.context().newCDPSession(page);
  async function drag(path) {
    const data = { items: [], files: [path], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'])
      await session.send('Input.dispatchDragEvent', { type, x: 400, y: 300, data });
  }
  await drag(temporaryFolder());
  await expectAdvice('It is a folder');
  await showView(page, 'Code');
  await codeViewOf(page).editor.waitFor();
  await drag(temporaryFolder());
  await expectAdvice('It is a folder');
  await drag(resolve('test/programs/solutions/ring.mjs'));
  await press(page, 'Replace');
  await codeViewOf(page).editor.getByText('The ring election with a list').waitFor();
  expect(await page.getByRole('dialog').count()).toBe(0);
  await dropFile(page, { name: 'broken.jsonl', bytes: [120] });
  await page.getByRole('alert').getByText('broken.jsonl').waitFor();
});

it('spoils only the task of a wrong, endless or missing program, or of a mistake', { timeout: 600_000 }, async () => {
  const page = await openSheet();
  await type(page, 'Example 1', 'Clients', '<img src=x>=soon');
  await type(page, 'Task 3b', 'Processes', '9');
  await rowOf(page, 'Task 2').getByRole('link', { name: 'Task 2' }).click();
  await page.getByText('More fields').click();
  await fieldOf(page, 'Clients').fill('MOBILE=10:00:05');
  await fieldOf(page, 'Server time (Ts)').fill('10:00:00');
  await fieldOf(page, 'Round trips').fill('40 ms');
  await showList(page);
  await writeProgram(page, 'Task 2', { file: 'cristian.mjs', text: '</pre><img src=x><style>' });
  const endless = 'onElect() { while (this.peers.length === 9);';
  await writeProgram(page, 'Task 3a', { file: 'bully.mjs', text: bullyInJavaScript.replace('onElect() {', endless) });
  await writeProgram(page, 'Task 4a', {
    file: 'ring.mjs',
    text: programs.ring.text.replace('onSuspect(peer) {', '$& for (;;);').replace('Math.max', 'Math.min'),
  });

  await press(page, 'Lab record');
  await press(page, 'Close');
  await press(page, 'Lab record');
  const html = (await saveFile(page, 'Save without a name')).bytes.toString();
  expect(html).not.toContain('<img');
  const tasks = splitRecord(html);
  expect(tasks['Example 1']).toMatch(/<img src=x>=soon.*a mistake in “Clients”/s);
  expect(textOf(html)).toContain('Program: cristian.mjs\n</pre><img src=x><style>');
  expect(tasks['Example 1']).not.toContain('Worked answer');
  expect(tasks['Task 1']).toMatch(/Lockstep worked this answer out. No program.*ends at 3:05/s);
  expect(tasks['Task 2']).toMatch(/Failed: .*10:00:00.020/s);
  expect(tasks['Task 3a']).toMatch(/Failed: .*endless loop.*Process 9 wins/s);
  expect(textOf(html)).toMatch(/cristian\.mjs.*0 of \d stages.*bully\.mjs.*6 of 6 stages.*Example 1/s);
  expect(tasks['Task 3b']).toMatch(/As expected: process 8.*Process 8 wins/s);
  for (const task of ['Task 4a', 'Task 4b']) expect(tasks[task]).toMatch(/(?:Failed|Wrong): .*Worked answer.*wins/s);

  await fieldOf(page, 'Name').fill(student.Name);
  await page.evaluate(() => (window.print = () => dispatchEvent(new Event('beforeprint'))));
  await press(page, 'Print or PDF');
  expect(await page.title()).toBe('Lab record - Zoë img src x');
  expect(await page.locator('img').count()).toBe(0);
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator('#printed h1:visible').count()).toBe(9);
  expect(await page.locator('#app').isVisible()).toBe(false);
  await page.emulateMedia({ media: 'screen' });
  await press(page, 'Close');
  await expect.poll(() => page.locator('#printed').count()).toBe(0);
  expect(await page.title()).not.toContain('Zoë');
});

it('keeps the numbers of the sheet when a URL brings others, and removes them', async () => {
  const page = await openSheet();
  await type(page, 'Task 1', 'Clocks', '1:00, 1:10');
  expect(await seriousViolationsOn(page)).toEqual([]);
  const stored = await storedOn(page);
  await page.goto(`${site.url}#view=exercises&exercise=berkeley&task=task-1&clocks=5:00,5:20`);
  await expect.poll(() => answerOn(page)).toContain('ends at 5:10');
  await fieldOf(page, 'Clocks').fill('5:00, 5:40');
  expect(await answerOn(page)).toContain('ends at 5:20');
  expect(await storedOn(page)).toBe(stored);

  await page.getByRole('link', { name: 'Open my numbers' }).click();
  await expect.poll(() => answerOn(page)).toContain('ends at 1:05');
  await press(page, 'Report');
  await page.goBack();
  await expect.poll(() => page.getByRole('dialog').count()).toBe(0);
  await page.locator('.other-numbers').getByText('1:00, 1:10').waitFor();
  await press(page, 'Replace them with the numbers below');
  await showList(page);
  expect(await rowOf(page, 'Task 1').textContent()).toContain('5:00, 5:40');

  await press(page, 'Remove my work');
  await press(page, 'Remove');
  await rowOf(page, 'Task 1').getByText('KMC=3:15').waitFor();
  expect(await storedOn(page)).toBeNull();
});

it('says that stored numbers are of a later version, and leaves them', async () => {
  const later = '{"format":"lockstep-sheet","version":2}';
  const page = await openSheet({ 'lockstep.sheet': later });
  await type(page, 'Task 1', 'Clocks', '1:00, 1:10');
  expect(await page.getByRole('alert').textContent()).toContain('newer version');
  expect(await storedOn(page)).toBe(later);
});

it('does not blame the site or the program if one download of Python fails', async () => {
  const { page } = await openPage(browser, {});
  onTestFinished(() => page.close());
  await page.context().route('**/python_stdlib.zip', (route) => route.abort());
  await page.goto(`${site.url}#view=code`);
  await press(page, 'Report');
  await page
    .getByRole('dialog')
    .getByText(/Python could not be downloaded.*The server is back/)
    .waitFor();
  expect(await page.getByRole('button', { name: 'Save without a name' }).isDisabled()).toBe(true);
});
