/**
 * Follows a link of each kind from the chapters into the web UI, in the tab that the user opened first.
 * `vite-plugins/chapter-links.slow.test.ts` compares the other links with their commands.
 */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { lessonTitles } from '../../../shared/teaching/lesson-titles.ts';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { answerOn, press } from '../../helpers/browser/exercises.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { chapters } from '../../helpers/docs/chapters.ts';
import { lockstep } from '../../helpers/run-command.ts';

let browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

/** Each link, with the commands that stand in it or above it. */
const linksOn = (page, root) =>
  page.locator('a').evaluateAll(
    (all, root) =>
      all.flatMap((link, index) => {
        if (link.href.replace(/[?#].*/, '') !== root && !link.href.includes('/transcripts/')) return [];
        let [source, place] = [link, 0];
        for (; source.matches('.open'); place += 1) source = source.previousElementSibling;
        const commands = source.textContent.match(/npx lockstep (?:run|compare|exercise(?!.*--report)) .*/g) ?? [];
        return { index, href: link.href, text: link.textContent, command: commands[Math.max(0, place - 1)] ?? '' };
      }),
    root,
  );

/** A link's kind is the names in its fragment. Only this test compares the figures of a comparison, so each is a kind of its own. */
function kindOf({ href, command }) {
  if (command.startsWith('npx lockstep compare')) return command;
  if (href.includes('/transcripts/')) return 'transcript';
  const names = [...new URLSearchParams(new URL(href).hash.slice(1)).keys()];
  return names.filter((name) => ['view', 'lesson', 'assignment', 'exercise', 'run'].includes(name)).join();
}

const heading = (page, name) => page.getByRole('heading', { name }).first().waitFor();

async function expectSubject(page, { href, text, command }) {
  const words = (command.match(/"[^"]*"|\S+/g) ?? []).slice(2).map((word) => word.replaceAll('"', ''));
  const params = new URLSearchParams(new URL(href).hash.slice(1));
  const print = async (...options) => (await lockstep(...words, ...options)).out;
  if (params.has('lesson')) {
    expect(lessonTitles[params.get('lesson')]).toBe(text.replaceAll(/\s+/g, ' '));
    await page.locator('main').getByText(lessonTitles[params.get('lesson')]).first().waitFor();
  } else if (params.has('assignment')) {
    await page.locator('.cm-content').waitFor();
    expect(await page.locator('main select').first().inputValue()).toBe(params.get('assignment'));
  } else if (words[0] === 'exercise') {
    const shown = await answerOn(page);
    for (const line of JSON.parse(await print('--json')).working) expect(shown).toContain(line.trim());
  } else if (words[0] === 'compare') {
    const runs = Object.entries(JSON.parse(await print('--json')).runs);
    const row = page.getByRole('row', { name: /^messages delivered/ });
    await row.waitFor();
    expect(await page.locator('figcaption').allTextContents()).toEqual(runs.map(([name]) => name));
    expect(await row.getByRole('cell').allTextContents()).toEqual(runs.map(([, { delivered }]) => `${delivered}`));
    await page.reload();
    await row.waitFor();
  } else if (href.includes('/transcripts/')) expect(await print()).toContain(await page.locator('pre').textContent());
  else if (words[0] === 'run') {
    await heading(page.getByRole('region', { name: 'Set-up' }), words[1].replace('.yaml', ''));
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  } else if (params.get('view') === 'exercises')
    await page.locator('.view-exercises main').getByRole('heading').first().waitFor();
  else {
    expect(href).not.toContain('#');
    await heading(page, /is the leader$/);
  }
  expect(await page.locator('.error-box.bad').allTextContents()).toEqual([]);
}

async function killAndRestart(page) {
  await press(page, 'Kill the leader');
  await heading(page, 'sols is the leader');
  await press(page, 'Restart master');
  await heading(page, 'master is the leader');
}

describe.each([
  ['live', startSimulated],
  ['on the site', serveSite],
])('%s', (where, start) => {
  async function open() {
    const [server, context] = await Promise.all([
      start(),
      browser.newContext({ viewport: { width: 1366, height: 768 } }),
    ]);
    const problems = [];
    context.on('weberror', (error) => problems.push(`${error.error()}`));
    context.on('response', (response) => response.status() >= 400 && problems.push(response.url()));
    context.on('page', (page) =>
      page.on('framenavigated', (frame) => /docs\/.*token=/.test(frame.url()) && problems.push(frame.url())),
    );
    onTestFinished(async () => {
      await context.close();
      await server.stop();
      expect(problems).toEqual([]);
    });
    context.setDefaultTimeout(60_000);
    const page = await context.newPage();
    await page.goto(server.url);
    return { page, root: server.url.replace(/#.*/, '') };
  }

  it('shows the subject of each kind of link, and the buttons still work', { timeout: 600_000 }, async () => {
    const { page, root } = await open();
    await page.getByRole('button', { name: /^More/ }).click();
    await page.getByRole('link', { name: 'Chapters' }).click();
    const followed = new Set();
    for (const chapter of chapters) {
      const path = chapter.replace('.md', '.html');
      await page.locator(`nav a[href$="${path}"]`).first().click();
      await page.waitForURL(root + path);
      const links = await linksOn(page, root);
      expect(links.map(({ text }) => text)).toEqual(expect.arrayContaining(['Lockstep', 'Exercises']));
      for (const link of links) {
        if (followed.has(kindOf(link))) continue;
        followed.add(kindOf(link));
        const anchor = page.locator('a').nth(link.index);
        const popup = (await anchor.getAttribute('target')) === null ? undefined : page.waitForEvent('popup');
        await anchor.click();
        const shown = (await popup) ?? page;
        await expectSubject(shown, link);
        if (shown === page) await page.goBack();
        else {
          await showView(shown, 'Overview');
          await killAndRestart(shown);
          await shown.close();
        }
        await page.waitForURL(root + path);
      }
    }
    for (const kind of ['lesson', 'assignment', 'exercise', 'run', 'compare', 'transcript'])
      expect([...followed].join()).toContain(kind);
    await page.getByRole('link', { name: 'Lockstep', exact: true }).click();
    await killAndRestart(page);
    await showView(page, 'Cluster');
    expect(await page.getByRole('switch', { name: 'Operate' }).isChecked()).toBe(where !== 'live');
  });

  it.each([
    ['lesson=bully', 'Chapter'],
    ['view=exercises', 'Read the chapters'],
    ['view=code', /chapter/i],
  ])('keeps the buttons working on the way from %s to its chapter and back', async (fragment, name) => {
    const { page, root } = await open();
    await heading(page, /is the leader$/);
    await page.goto(`${root}${fragment.startsWith('lesson') ? '?simulated' : ''}#${fragment}`);
    const link = page.locator('main').getByRole('link', { name }).first();
    const popup = (await link.getAttribute('target')) === null ? undefined : page.waitForEvent('popup');
    await link.click();
    const chapter = (await popup) ?? page;
    await chapter.getByRole('link', { name: 'Lockstep', exact: true }).click();
    await killAndRestart(chapter);
  });

  it('shows no other run in place of an algorithm that does not exist', async () => {
    const { page, root } = await open();
    await page.goto(`${root}docs/3-elections.html`);
    const href = await page.getByRole('link', { name: 'Open this comparison' }).evaluate((link) => link.href);
    await page.goto(href.replace('election.ring', 'election.rung'));
    await page.frameLocator('iframe').getByRole('alert').waitFor();
    expect(await page.locator('.comparison tbody tr').count()).toBe(0);
  });
});
