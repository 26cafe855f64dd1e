/** The report of the Code view. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { bullyInJavaScript, codeViewOf } from '../../helpers/browser/code-view.ts';
import { doChapterFive, reportOfCommand, saveReport } from '../../helpers/browser/exercises.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';
import { oldClockPrograms, spreadOfPrintedTimes } from '../../programs/old-clock.ts';

let [site, browser, page, errors] = [];
beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
  ({ page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } }));
  page.context().setDefaultTimeout(120_000);
});
afterEach(() => expect(errors.splice(0)).toEqual([]));
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

async function write(assignment, language, text) {
  await page.goto(`${site.url}#view=code`);
  const view = codeViewOf(page);
  await view.choose(assignment, language);
  if (text !== undefined) await view.write(text);
  return view;
}

it('leads through chapter 5 to its report', () => doChapterFive(page, site.url));

it.each([
  ['skeleton', undefined],
  ['solution', bullyInJavaScript],
])('equals the report of the command for the %s', async (_, text) => {
  const view = await write('bully', 'JavaScript', text);
  const folder = temporaryFolder();
  for (const [name, content] of Object.entries(await view.downloadAll())) writeFileSync(join(folder, name), content);
  const expected = await reportOfCommand(
    'Task 3a',
    'bully',
    ...'--nodes 10 --down 10 --initiator 5 --'.split(' '),
    'node',
    join(folder, 'bully.mjs'),
  );
  expect(await saveReport(page)).toBe(expected.replaceAll(`${folder}/`, ''));
});

it('shows a run of the check for an assignment without an exercise', async () => {
  const view = await write('lamport-clock', 'Python');
  expect(await saveReport(page)).toMatch(/0 of \d stages passed.*TODO.*A failing run/s);
  await view.write(readFileSync('test/programs/solutions/lamport_clock.py', 'utf8'));
  expect(await saveReport(page)).toMatch(/(\d) of \1 stages passed.*<svg/s);
});

it('stops a program that hangs only in the exercise, and reports that', async () => {
  await write('bully', 'JavaScript', bullyInJavaScript.replace('onElect() {', '$& while (this.peers.length === 9);'));
  expect(await saveReport(page)).toMatch(/Failed: [^<]*endless loop.*6 of 6 stages passed/s);
});

it('runs a program without a task on the example numbers of its exercise', async () => {
  await write('ricart-agrawala', 'JavaScript');
  expect(await saveReport(page)).toMatch(/Output of the program.*never enter.*Worked answer/s);
});

it.each(oldClockPrograms)('tells a $language program how to print its new time', async ({ language, text, follow }) => {
  const view = await write('berkeley', language, text);
  await page.getByRole('button', { name: 'Report', exact: true }).click();
  const code = await page.getByRole('dialog').getByRole('alert').locator('code').textContent();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  const report = await saveReport(page);
  expect(report).not.toContain(code);
  expect(spreadOfPrintedTimes(report)).toBeGreaterThan(60);
  await view.write(follow(code));
  expect(spreadOfPrintedTimes(await saveReport(page))).toBeLessThan(0.05);
});
