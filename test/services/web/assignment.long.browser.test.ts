/** A lecturer opens a folder in the Code view, and a student opens its URL in another browser. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { bullyInJavaScript, codeViewOf } from '../../helpers/browser/code-view.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';
import { lecturersFolder } from '../../programs/lecturers-folder.ts';

function writeFolder(files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

it('shares an assignment without its hidden stage, and runs nothing of it before Check', async () => {
  const [site, browser] = await Promise.all([serveSite(), startChromium()]);
  onTestFinished(async () => {
    await browser.close();
    await site.stop();
  });
  const { page: lecturer } = await openPage(browser, {});
  const { page, errors } = await openPage(browser, {});
  for (const each of [lecturer, page]) each.setDefaultTimeout(60_000);
  async function openFolder(files: Readonly<Record<string, string>>): Promise<void> {
    const chooser = lecturer.waitForEvent('filechooser');
    await lecturer.getByRole('button', { name: 'Open an assignment' }).click();
    await lecturer.getByRole('button', { name: 'Folder' }).click();
    await (await chooser).setFiles(writeFolder(files));
  }
  async function share(files: Readonly<Record<string, string>>, title: string): Promise<string> {
    await openFolder(files);
    await lecturer.getByRole('heading', { name: title }).waitFor();
    await lecturer.getByRole('button', { name: 'Copy the URL of this assignment' }).click();
    return lecturer.getByRole('textbox', { name: 'URL of this assignment' }).inputValue();
  }

  await lecturer.goto(`${site.url}#view=code`);
  await openFolder({ 'assignment.yaml': lecturersFolder['assignment.yaml'].replace('points: 2', 'points: many') });
  expect(await lecturer.getByRole('alert').textContent()).toMatch(/assignment.yaml, line 10: .*expected a number/);
  await openFolder({ ...lecturersFolder, 'task.md': '![A ring](ring.png)' });
  await lecturer.getByText('students do not get the picture').waitFor();
  const url = await share(lecturersFolder, 'Lab 1');
  await lecturer.getByText('Your copy has 1 hidden stage').waitFor();
  expect(await seriousViolationsOn(lecturer)).toEqual([]);

  const code = codeViewOf(page);
  await page.goto(url);
  await page.getByLabel('Language').selectOption('JavaScript');
  const task = page.getByRole('region', { name: 'Instructions', exact: true });
  expect(await task.textContent()).toMatch(/<img src=.*unclosed/s);
  expect(await task.locator('img, script, a').count()).toBe(0);
  expect(site.requests.filter((path) => /program-worker|task-image/.test(path))).toEqual([]);
  expect(await code.check()).toContain('print: undefined,undefined,undefined');
  await code.write(bullyInJavaScript);
  expect(await code.check()).toContain('Your program passed');
  expect(await page.locator('.stages li').count()).toBe(1);

  const files = await code.downloadAll();
  expect(JSON.stringify(files)).not.toContain('secret');
  const args = [resolve('services/lab/main.ts'), 'check', './assignment', '--', process.execPath, 'lab.mjs'];
  expect(spawnSync(process.execPath, args, { cwd: writeFolder(files) }).status).toBe(0);

  // A second version has a text of its own, and leaves that of the first alone.
  await page.goto(await share({ ...lecturersFolder, 'task.md': '# Lab 2' }, 'Lab 2'));
  await page.getByRole('button', { name: 'Copy it here' }).click();
  expect(await code.download('lab.mjs')).toBe(bullyInJavaScript);
  await code.write('// second');
  await page.goto(url);
  await page.getByText('Your program passed').waitFor();
  expect(await code.download('lab.mjs')).toBe(bullyInJavaScript);

  await page.goto(url.slice(0, -20));
  expect(await page.getByRole('alert').textContent()).toContain('cut off');
  await page.evaluate("localStorage.setItem('lockstep.code.ring.javascript', '// saved by 0.2.0')");
  await code.choose('ring', 'JavaScript');
  expect(await code.download('ring.mjs')).toBe('// saved by 0.2.0');
  expect(errors).toEqual([]);
});
