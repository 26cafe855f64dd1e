/** Nothing that a student has typed is lost, and nothing is left after a removal, whatever the tabs do. */
import { readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { launch } from 'puppeteer-core';
import { afterAll, beforeAll, expect, it, onTestFailed, onTestFinished } from 'vitest';
import { chromiumOptions } from '../../helpers/browser/chromium.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { openTab, typeAfterBack, typeInTabThatMissedEverything } from '../../helpers/browser/work-tab.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

let [site, browser] = [];
beforeAll(async () => {
  [site, browser] = await Promise.all([
    serveSite(),
    launch({ ...chromiumOptions, defaultViewport: { width: 1366, height: 768 } }),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

async function openContext(downloadPath = temporaryFolder()) {
  const context = await browser.createBrowserContext({ downloadBehavior: { policy: 'allow', downloadPath } });
  onTestFinished(() => context.close());
  return context;
}

it('catches up when it returns from the back/forward cache', async () =>
  expect(await typeAfterBack(await openContext(), site.url)).toBe(true));

it('gives either text back if two tabs have changed a program', async () => {
  const tab = await typeInTabThatMissedEverything(await openContext(), site.url);
  tab.page.once('dialog', (dialog) => dialog.accept());
  await tab.press('Remove the other text');
  await tab.eventually(() => JSON.stringify(localStorage)).not.toContain('SECOND');
});

it('does not show removed numbers when a tab returns to its task', async () => {
  const context = await openContext();
  const first = await openTab(context, site.url);
  await first.addClient('Task 2', 'SECRET');
  await first.type('SECRET');
  const second = await openTab(context, site.url);
  await second.press('Remove my work');
  await second.click('dialog[open] .acts', '');
  await first.page.bringToFront();
  await first.editor().not.toContain('SECRET');
  await first.click('nav button', 'Exercises');
  await first.eventually(() => document.querySelector('.exercise textarea').value).toMatch(/^MOBILE/);
});

const editing = ['type', 'type', 'type', 'number', 'number', 'leave', 'leave', 'back', 'back', 'reload', 'freeze'];
const everything = [...editing, 'name', 'save', 'save', 'open', 'open', 'remove'];
const runs = Array.from({ length: Number(process.env.SEEDS ?? 4) }, (_, i) => [i + 1, i === 0 ? editing : everything]);

it.each(runs)('keeps the work in a random sequence: seed %i', { timeout: 900_000 }, async (seed, names) => {
  const [downloads, kept] = [temporaryFolder(), temporaryFolder()];
  const context = await openContext(downloads);
  const [tabs, zips, played] = [[], [], []];
  onTestFailed(() => console.error(played.join('\n')));
  /** The words that the work must have, and the only names that a tab may have. */
  let [words, students] = [[], []];
  const answer = async (tab, agrees) => {
    await tab.click(agrees ? 'dialog[open] .acts' : 'dialog[open] .answers button', '');
    await expect.poll(() => tab.has('dialog.ask')).toBe(false);
  };

  const actions = {
    type: (tab, word) => tab.type(word).then(() => words.push(word)),
    number: (tab, word, n) => tab.addClient(n % 2 ? 'Task 2' : 'Example 1', word).then(() => words.push(word)),
    leave: (tab) => tab.leave(),
    back: async (tab) => played.push(`  from the cache: ${await tab.goBack()}`),
    reload: (tab) => tab.page.reload(),
    async freeze(tab) {
      tab.frozen = await tab.page.createCDPSession();
      await tab.frozen.send('Page.setWebLifecycleState', { state: 'frozen' });
    },
    async name(tab, word) {
      await tab.showList();
      await tab.click('.exercise-list a', 'NTP');
      await tab.press('Report');
      await tab.waitFor('dialog[open] input');
      await tab.page.type('dialog[open] input', word);
      await tab.eventually(() => JSON.stringify(sessionStorage)).toContain(word);
      await answer(tab, false);
      await tab.showList();
      students.push(word);
    },
    async save(tab, word) {
      if (words.length === 0) return;
      await tab.showList();
      await tab.press('Save my work');
      await expect.poll(() => readdirSync(downloads)).toEqual([expect.stringMatching(/\.zip$/)]);
      const path = join(kept, `${word.slice(1)}.zip`);
      renameSync(join(downloads, readdirSync(downloads)[0]), path);
      zips.push({ path, words: [...words] });
    },
    async open(tab, _, n) {
      const zip = zips[n % zips.length];
      if (zip === undefined) return;
      await tab.showCode();
      await tab.showList();
      await (await tab.page.$('.sheet input[type=file]')).uploadFile(zip.path);
      await tab.eventually(() => document.querySelector('.sheet').textContent).toMatch(/Opened|\.zip\?/);
      const asks = await tab.has('dialog.ask');
      if (words.some((word) => !zip.words.includes(word))) expect(asks).toBe(true);
      if (asks && (await tab.has('dialog.ask input'))) await tab.click('dialog[open] input', '');
      if (asks) await answer(tab, n % 4 > 0);
      if (!asks || n % 4 > 0) words = [...zip.words];
    },
    async remove(tab, _, n) {
      await tab.showList();
      await tab.press('Remove my work');
      await answer(tab, n % 4 > 0);
      if (n % 4 > 0) [words, students] = [[], []];
    },
  };

  async function check(tab) {
    await tab
      .eventually(() => (JSON.stringify(localStorage).match(/W\d+X/g) ?? []).toSorted())
      .toEqual(words.toSorted());
    await tab
      .eventually(
        (allowed) => {
          const shown = document.body.textContent + document.querySelector('.text-editor')?.shadowRoot.textContent;
          return ((JSON.stringify(sessionStorage) + shown).match(/W\d+X/g) ?? []).filter(
            (word) => !allowed.includes(word),
          );
        },
        [...words, ...students],
      )
      .toEqual([]);
  }
  async function turnTo(tab) {
    await tab.frozen?.send('Page.setWebLifecycleState', { state: 'active' });
    tab.frozen = undefined;
    await tab.page.bringToFront();
    await check(tab);
  }

  const draws = fc.tuple(fc.nat(2), fc.constantFrom(...names), fc.nat(99));
  for (const [i, [index, name, n]] of fc.sample(draws, { seed, numRuns: 50, unbiased: true }).entries()) {
    played.push(`${i}: tab ${index}, ${name} ${n}`);
    tabs[index] ??= await openTab(context, site.url);
    await turnTo(tabs[index]);
    await actions[name](tabs[index], `W${i}X`, n);
    if (name !== 'freeze') await check(tabs[index]);
  }
  await turnTo(tabs[0]);
  await actions.remove(tabs[0], '', 1);
  for (const tab of tabs) {
    await turnTo(tab);
    await actions.back(tab);
    await actions.type(tab, `W${100 + words.length}X`);
    await check(tab);
  }
  expect(tabs.flatMap(({ errors }) => errors)).toEqual([]);
});
