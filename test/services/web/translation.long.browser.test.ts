/** A page that the browser translates says the same as one that it does not. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { shareOfDay } from '../../../tools/suites/long/date.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { answerOn, fieldOf, press } from '../../helpers/browser/exercises.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';
import { findDifferences, showOriginal, translate, translators } from '../../helpers/browser/translator.ts';

let browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());
const patiently = { timeout: 30_000 };

async function startLab() {
  const lab = await startSimulated();
  onTestFinished(() => lab.stop());
  return lab;
}

async function open(url) {
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  page.setDefaultTimeout(60_000);
  await page.goto(url);
  await page.locator('main > :not(.waiting)').first().waitFor();
  return page;
}

/** Presses the three buttons of the Overview, and returns an instant before, during and after each. */
async function pressButtons(lab, page) {
  const instants = [];
  const wait = (seconds) => {
    lab.fastForward(seconds);
    instants.push(Math.round(lab.nowUs()) - 500_000);
  };
  const heading = (name) => page.getByRole('heading', { name }).waitFor();
  // A page knows less about a round from before it was opened, so both pages must see a new one.
  wait(3);
  for (const [button, during, after] of [
    [/^Scramble/i, /apart/i, /^The members agree/i],
    [/^Kill the leader$/i, /^(There is no|sols is the) leader$/i, /sols won/i],
    [/^Restart master$/i, /^master is the leader$/i, /master won/i],
  ]) {
    await page.getByRole('button', { name: button }).click();
    await heading(during);
    wait(1);
    wait(8);
    await heading(after);
  }
  return instants;
}

it.each(shareOfDay(translators))(
  'keeps every view true with a translator that %s',
  { timeout: 600_000 },
  async (kind) => {
    const lab = await startLab();
    const [page, plain] = [await open(lab.url), await open(lab.url)];
    await translate(page, kind);
    const instants = await pressButtons(lab, page);
    for (const view of ['home', 'clocks', 'elections', 'lock', 'cluster', 'verdicts', 'history', 'lab'])
      for (const atUs of instants) {
        for (const one of [page, plain]) {
          await one.evaluate((hash) => location.assign(hash), `#view=${view}&node=kmc&at=${atUs}`);
        }
        await expect
          .poll(() => findDifferences(page, plain), { ...patiently, message: `${view} at ${atUs}` })
          .toEqual([]);
        await expect.poll(() => page.locator('main').textContent(), patiently).toMatch(/[A-Z]{4} [A-Z]{2}/);
      }
  },
);

it('leaves a translation in place while the rest of the page changes, and goes on in the original', async () => {
  const lab = await startLab();
  const page = await open(lab.url);
  await translate(page, 'wraps');
  const translation = await page.locator('#picture-leader > font').elementHandle();
  await page.getByRole('button', { name: 'Scramble' }).click();
  await page.getByRole('heading', { name: /APART/ }).waitFor();
  expect(await translation.evaluate((font) => font.isConnected)).toBe(true);
  await showOriginal(page);
  await press(page, 'Kill the leader');
  await page.getByRole('heading', { name: 'sols is the leader', exact: true }).waitFor();
  expect(await page.locator('font').count()).toBe(0);
});

it.each(translators)('shows the mistake of a field, but translates no output, with one that %s', async (kind) => {
  const url = `${(await startLab()).url}&view=exercises&exercise=bully&nodes=7&down=7&initiator=3`;
  const [page, plain] = [await open(url), await open(url)];
  await answerOn(page);
  await translate(page, kind);
  for (const text of ['9', 'many', '5']) {
    const before = await plain.locator('main').textContent();
    await fieldOf(plain, 'Crashed').fill(text);
    await page.getByRole('textbox', { name: /^Crashed$/i }).fill(text);
    await Promise.all([page, plain].map(answerOn));
    await expect.poll(() => plain.locator('main').textContent(), patiently).not.toEqual(before);
    await expect.poll(() => findDifferences(page, plain), patiently).toEqual([]);
    expect(await page.locator('[aria-invalid="true"]').count()).toBe(text === '5' ? 0 : 1);
  }
  await expect.poll(() => answerOn(page), patiently).toContain('PROCESS 7 WINS');
  const code = (one) => one.locator('pre, code').allTextContents();
  expect(await code(plain)).not.toEqual([]);
  expect(await code(page)).toEqual(await code(plain));
});

it('translates each step of a lesson, and keeps the values of a list of choices', async () => {
  const url = (await startLab()).url.replace(/#.*/, '?simulated#lesson=bully');
  const [page, plain] = [await open(url), await open(url)];
  await translate(page, 'wraps');
  const step = (one) => one.locator('main .main').first().textContent();
  for (let i = 0; i < 2; i += 1) {
    const before = await step(plain);
    for (const one of [page, plain]) await one.locator('.onwards[aria-disabled="false"]').click();
    await expect.poll(() => step(plain), patiently).not.toBe(before);
    await expect.poll(() => step(page), patiently).toBe((await step(plain)).toUpperCase());
  }
  await page.goto('about:blank');
  await page.goto(url.replace(/#.*/, '#view=lab'));
  await translate(page, 'wraps');
  await page.getByLabel('Compare with').selectOption({ label: 'CRISTIAN INSTEAD OF BERKELEY' });
  await page
    .getByRole('rowheader', { name: /MESSAGES \(CRISTIAN\)/ })
    .first()
    .waitFor();
});
