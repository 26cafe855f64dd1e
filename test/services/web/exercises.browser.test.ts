/** The Exercises view and the chapters, on the static site under a sub-path. */

import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { answerOn, doLabSheet, fieldOf, press, saveReport, student } from '../../helpers/browser/exercises.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { lockstep } from '../../helpers/run-command.ts';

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

const open = (question) => page.goto(`${site.url}#view=exercises&${question}`);

it('answers each task of the lab sheet, and saves its report, as the command does', () => doLabSheet(page, site.url));

it('keeps the question in the URL, and never shows the answer to an earlier one', async () => {
  await open('exercise=berkeley&clocks=3:00,3:25,2:50');
  expect(await answerOn(page)).toContain('ends at 3:05');
  const atOnce = await fieldOf(page, 'Clocks').evaluate(async (field) => {
    field.value = '3:00,+20min';
    field.dispatchEvent(new Event('input'));
    await new Promise(requestAnimationFrame);
    return document.querySelector('.exercise-answer').textContent;
  });
  expect(atOnce).not.toContain('3:05');
  await page.waitForURL(/#view=exercises&exercise=berkeley&clocks=3:00,%2B20min$/);
  expect(await answerOn(page)).toContain('ends at 3:10');
});

it('refuses what the command refuses, and drops a long run for a newer question', async () => {
  await open('exercise=mutex&algorithm=lamport&nodes=50&requests=1-50');
  for (const text of ['51', '9'.repeat(5_000), '<img src=x>']) {
    await fieldOf(page, 'Processes').fill(text);
    expect(await answerOn(page)).not.toContain('enters');
    const { err } = await lockstep('exercise', 'mutex', '--nodes', text);
    expect(`--nodes: ${await page.locator('#field-nodes + .mistake').textContent()}\n`).toBe(err);
    expect(await fieldOf(page, 'Processes').inputValue()).toBe(text);
  }
});

it('shows a question and a default beside their fields, and only the fields that a task can use', async () => {
  await open('exercise=ring&order=14,9,27,3&initiator=9');
  expect(await answerOn(page)).not.toContain('wins');
  expect(await page.locator('#field-down + .mistake:visible').textContent()).toMatch(/write none.*write 27/);
  await fieldOf(page, 'Crashed').fill('none');
  expect(await answerOn(page)).toContain('Process 27 wins');
  expect(await page.locator('.remark').count()).toBe(0);
  expect(await page.locator('#field-order-note:visible').textContent()).toBe('4 processes: 14 → 9 → 27 → 3 → 14');
  await open('exercise=mutex&algorithm=suzuki-kasami&nodes=4&requests=4');
  await page.locator('#field-algorithm-note', { hasText: '4, has the token' }).waitFor();

  await open('exercise=cristian&task=task-2');
  await fieldOf(page, 'Clients').fill('MOBILE=10:00:05\nLAPTOP=9:59:58');
  await fieldOf(page, 'Server time (Ts)').fill('10:00:00\n10:00:01');
  await fieldOf(page, 'Round trips').fill('40 ms\n60 ms');
  expect(await answerOn(page)).toContain('MOBILE sets its clock to 10:00:00.020 and LAPTOP to 10:00:01.030');
  expect(await page.locator('#field-t0, #field-t1').count()).toBe(0);
  await press(page, 'Practise');
  expect(await fieldOf(page, 'Clients').inputValue()).toMatch(/^MOBILE=.*, LAPTOP=/);
});

it('shows markup in a URL or a name as text, and prints the report with its styles', async () => {
  await open('exercise=<img src=x>');
  expect(await page.getByRole('alert').textContent()).toContain('<img src=x>');
  await open('exercise=cristian&task=<img src=x>&round-trip=a<img>=26ms');
  expect(await answerOn(page)).toContain('±13 ms');
  expect(await page.locator('img').count()).toBe(0);
  expect(await saveReport(page)).not.toContain('<img');
  await press(page, 'Report');
  await press(page, 'Print or PDF');
  const name = page.locator('#printed [aria-label="Name"]');
  expect(await name.textContent()).toBe(student.Name);
  await expect.poll(() => name.evaluate((element) => getComputedStyle(element).fontWeight)).toBe('400');
  await press(page, 'Close');
});

it('hides the answer of a practice question, with the keyboard and on a phone', async () => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open('exercise=ntp&times=10,42,44,20');
  await fieldOf(page, 'Times T1, T2, T3, T4').focus();
  for (const key of ['Tab', 'Enter', 'Enter']) await page.keyboard.press(key);
  expect(await answerOn(page)).not.toMatch(/\d/);
  for (const key of ['Tab', 'Space']) await page.keyboard.press(key);
  expect(await answerOn(page)).toMatch(/^The offset is [+-]?\d/);
  expect(await seriousViolationsOn(page)).toEqual([]);
  expect(await page.evaluate(() => ['html', '.views'].map((each) => document.querySelector(each).scrollWidth))).toEqual(
    [360, 360],
  );
  await page.goBack();
  await page.goBack();
  expect(await answerOn(page)).toContain('The offset is +28');
  const figure = page.locator('.scroller:has(figure)');
  await expect.poll(() => figure.getAttribute('class')).toContain('has-more');
  await figure.locator('> div').evaluate((area) => area.scrollBy(1_000, 0));
  await expect.poll(() => figure.getAttribute('class')).not.toContain('has-more');
});

it('opens a lesson and an exercise from a chapter, and links back to their section', async () => {
  const section = 'docs/4-locks.html#the-token-ring';
  await page.goto(site.url + section);
  await page.getByText('Token ring: waiting').click();
  expect(await page.getByRole('link', { name: 'Chapter' }).getAttribute('href')).toBe(section);
  await page.goBack();
  await page.locator('#the-token-ring ~ .open').first().click();
  expect(await answerOn(page)).toContain('Token ring');
  expect(await page.getByText('Read the chapter').getAttribute('href')).toBe(section);
});
