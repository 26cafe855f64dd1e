/** Nothing that a student has typed is lost, and nothing is left after a removal, whatever the tabs do. */
import { readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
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
  await tab.press('Remove the other version');
  await tab.eventually(() => JSON.stringify(localStorage)).not.toContain('SECOND');
});

it('does not undo what another tab has written', async () => {
  const context = await openContext();
  const first = await openTab(context, site.url);
  await first.type('FIRST');
  const second = await openTab(context, site.url);
  await second.type('SECOND');
  await second.page.close();
  await first.editor().toContain('SECOND');
  await first.undo();
  await first.type('THIRD');
  await first.eventually(() => JSON.stringify(localStorage)).toContain('#THIRD #SECOND #FIRST');
});

it('keeps the text in the editor when the data of the site is cleared', async () => {
  const tab = await openTab(await openContext(), site.url);
  await tab.type('ONLY');
  const session = await tab.page.createCDPSession();
  await session.send('Storage.clearDataForOrigin', { origin: new URL(site.url).origin, storageTypes: 'all' });
  await tab.page.evaluate(() => dispatchEvent(new Event('focus')));
  await tab.waitFor('.workspace [role=alert]');
  await tab.editor().toContain('ONLY');
  await tab.eventually(() => JSON.stringify(localStorage)).not.toContain('ONLY');
  await tab.press('Store it again');
  await tab.eventually(() => JSON.stringify(localStorage)).toContain('ONLY');
  expect(await tab.has('.workspace [role=alert]')).toBe(false);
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
const undoing = [...editing, 'undo', 'undo', 'undo'];
const everything = [...undoing, 'name', 'save', 'save', 'save', 'open', 'open', 'open', 'open', 'remove'];
const runs = Array.from({ length: Number(process.env.SEEDS ?? 2) }, (_, i) => [i + 1, i === 0 ? undoing : everything]);

it.each(runs)('keeps the work in a random sequence: seed %i', { timeout: 900_000 }, async (seed, names) => {
  const [downloads, kept] = [temporaryFolder(), temporaryFolder()];
  const context = await openContext(downloads);
  const [tabs, zips, played] = [[], [], []];
  onTestFailed(() => console.error(played.join('\n')));
  /** The words that the work must have, and the only names that a tab may have. */
  let [words, students] = [[], []];
  /** The task of each word that is a number, and the tab that typed each other word. */
  const [taskOf, typistOf] = [new Map(), new Map()];
  const storedWords = (tab) => tab.page.evaluate(() => JSON.stringify(localStorage).match(/W\d+X/g) ?? []);
  const answer = async (tab, agrees) => {
    await tab.click(agrees ? 'dialog[open] .acts' : 'dialog[open] .answers button', '');
    await expect.poll(() => tab.has('dialog.ask')).toBe(false);
  };

  const actions = {
    async type(tab, word) {
      await tab.type(word);
      typistOf.set(word, tab);
      words.push(word);
    },
    async number(tab, word, n) {
      await tab.addClient(n % 2 ? 'Task 2' : 'Example 1', word);
      taskOf.set(word, await tab.page.$eval('.exercise h2', ({ textContent }) => textContent));
      words.push(word);
    },
    /** It may take back only the words that this tab has typed since another tab last typed one. */
    async undo(tab) {
      await tab.undo();
      const left = await storedWords(tab);
      const typed = words.filter((word) => typistOf.has(word));
      const own = typed.slice(typed.findLastIndex((word) => typistOf.get(word) !== tab) + 1);
      words = words.filter((word) => left.includes(word) || !own.includes(word));
    },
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
      const choice = asks ? ['cancel', 'keep', 'keep', 'remove'][n % 4] : 'keep';
      played.push(`  ${asks ? choice : 'no question'}`);
      if (choice === 'remove') await tab.click('dialog[open] input[value=remove]', '');
      if (asks) await answer(tab, choice !== 'cancel');
      if (choice === 'remove') [words, students] = [[...zip.words], []];
      if (choice === 'keep') {
        const ownTasks = words.flatMap((word) => taskOf.get(word) ?? []);
        words = [...new Set([...words, ...zip.words.filter((word) => !ownTasks.includes(taskOf.get(word)))])];
      }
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
      .eventually(() => [...new Set(JSON.stringify(localStorage).match(/W\d+X/g))].toSorted())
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
  const sequence = await fc.sample(draws, { seed, numRuns: 50, plugins: [fc.unbiased()] });
  for (const [i, [index, name, n]] of sequence.entries()) {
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
