/** A tab in which a student works. It uses Puppeteer, because Playwright loses a page in the back/forward cache. */
import { expect } from 'vitest';
import { chapterUrls } from '../../../services/web/text/chapters.ts';

/** Runs in each page. While `isDeaf` is set, the page is told of nothing that happens elsewhere. */
function instrument() {
  addEventListener('pageshow', ({ persisted }) => (globalThis.isRestored = persisted), true);
  // The events themselves must go on, because Firefox's driver waits for them.
  const news = ['storage', 'focus', 'pageshow', 'resume', 'visibilitychange'];
  for (const target of [window, document]) {
    const add = target.addEventListener.bind(target);
    target.addEventListener = (type, listener, options) =>
      add(type, news.includes(type) ? (event) => globalThis.isDeaf || listener(event) : listener, options);
  }
}

export async function openTab(context, url) {
  const page = await context.newPage();
  const errors = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.evaluateOnNewDocument(instrument);
  await page.goto(`${url}#view=exercises`);

  /** It is repeated until its expectation holds, also while the tab is between two pages. */
  const eventually = (read, ...args) => expect.poll(() => page.evaluate(read, ...args), { timeout: 60_000 });
  const click = (selector, text) =>
    eventually(
      (css, start) => {
        const element = [...document.querySelectorAll(css)].find(({ textContent }) =>
          textContent.trim().startsWith(start),
        );
        element?.click();
        return element === undefined ? `no ${start}` : 'clicked';
      },
      selector,
      text,
    ).toBe('clicked');
  const has = (selector) => page.evaluate((css) => document.querySelector(css) !== null, selector);
  const waitFor = (selector) => eventually((css) => document.querySelector(css) && css, selector).toBe(selector);
  const waitForView = () => waitFor('.text-editor, .sheet, .exercise');

  async function showList() {
    await waitForView();
    if (await has('.text-editor')) await click('nav button', 'Exercises');
    await waitFor('.sheet, .exercise');
    if (await has('.exercise')) await click('a', 'All exercises');
    await waitFor('.sheet');
  }
  async function showCode() {
    await waitForView();
    if (!(await has('.text-editor'))) await click('nav button', 'Code');
    await waitFor('.text-editor');
  }
  const editor = () =>
    eventually(() => document.querySelector('.text-editor').shadowRoot.querySelector('.cm-content').textContent);
  async function pressInEditor(key) {
    await showCode();
    await page.evaluate(() => document.querySelector('.text-editor').shadowRoot.querySelector('.cm-content').focus());
    await page.keyboard.down('Control');
    await page.keyboard.press(key);
    await page.keyboard.up('Control');
  }
  let earlierPages = 0;

  return {
    page,
    errors,
    click,
    has,
    waitFor,
    eventually,
    editor,
    showList,
    showCode,
    press: (text) => click('button', text),
    undo: () => pressInEditor('z'),
    /** Adds a word at the start of the program. */
    async type(word) {
      await pressInEditor('Home');
      await page.keyboard.type(`#${word} `);
      await editor().toContain(word);
    },
    /** Adds a client to the task that is open, or else to `task`. */
    async addClient(task, word) {
      await waitForView();
      if (!(await has('.exercise'))) {
        await showList();
        await click('.sheet a', task);
      }
      await waitFor('.exercise textarea');
      await page.evaluate(() => {
        const field = document.querySelector('.exercise textarea');
        field.focus();
        field.setSelectionRange(0, 0);
      });
      await page.keyboard.sendCharacter(`${word}=1s, `);
    },
    /** Reads a chapter, and opens Lockstep again from there. */
    async leave() {
      await waitForView();
      earlierPages += 1;
      await page.goto(url + chapterUrls.first);
      await page.goto(`${url}#view=exercises`);
    },
    /** Goes back to the page that was left last, if any. Returns whether it came from the back/forward cache. */
    async goBack() {
      if (earlierPages === 0) return false;
      earlierPages -= 1;
      const stepBack = async () => {
        await page.evaluate(() => {
          globalThis.isLeaving = true;
          for (const type of ['popstate', 'pagehide']) addEventListener(type, () => (globalThis.isLeaving = false));
          setTimeout(() => history.back());
        });
        await eventually(() => !globalThis.isLeaving && document.readyState).toBe('complete');
      };
      while (await has('#app')) await stepBack();
      await stepBack();
      await waitForView();
      return page.evaluate(() => globalThis.isRestored);
    },
  };
}

const stored = () => localStorage.getItem('lockstep.code.bully.python');

/** Returns whether the first page came from the back/forward cache. */
export async function typeAfterBack(context, url) {
  const tab = await openTab(context, url);
  await tab.type('ONE');
  // Firefox does not cache a page that is still loading something.
  await tab.page.waitForNetworkIdle();
  await tab.leave();
  await tab.type('TWO');
  const isRestored = await tab.goBack();
  await tab.type('THREE');
  await tab.eventually(stored).toContain('#THREE #TWO #ONE');
  return isRestored;
}

export async function typeInTabThatMissedEverything(context, url) {
  const first = await openTab(context, url);
  await first.type('FIRST');
  await first.page.evaluate(() => (globalThis.isDeaf = true));
  const second = await openTab(context, url);
  await second.type('SECOND');
  await first.page.bringToFront();
  await first.eventually(stored).toContain('SECOND');
  await first.type('THIRD');
  for (const text of ['#SECOND #FIRST', '#THIRD #FIRST']) {
    await first.press('Show the other version');
    await first.press('Swap: make this my program');
    await first.editor().toContain(text);
    await first.eventually(stored).toContain(text);
  }
  return first;
}
