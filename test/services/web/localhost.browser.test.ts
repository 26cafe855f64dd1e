/** A student types `localhost` in place of the printed address. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer } from 'node:net';
import { strFromU8, unzipSync } from 'fflate';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { codeViewOf } from '../../helpers/browser/code-view.ts';
import { press } from '../../helpers/browser/exercises.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';

let [lab, browser, printed, localhost] = [];
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated(), startChromium()]);
  lab.freeze();
  printed = new URL(lab.url).origin;
  localhost = printed.replace('127.0.0.1', 'localhost');
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

const workOf = (word, clocks) => ({
  'lockstep.code.bully.python': `BULLY ${word}`,
  'lockstep.sheet': JSON.stringify({ format: 'lockstep-sheet', version: 1, tasks: { 'task-1': { clocks } } }),
  'lockstep.notes': JSON.stringify({
    format: 'lockstep-notes',
    version: 2,
    runs: [{ id: 'run', notes: { 'election 1': `NOTE ${word}` }, leftOut: [] }],
  }),
});

/** `stored` has the items of each origin's local storage. */
async function openTab(stored = {}) {
  const origins = Object.entries(stored).map(([origin, items]) => ({
    origin,
    localStorage: Object.entries(items).map(([name, value]) => ({ name, value })),
  }));
  const context = await browser.newContext({ storageState: { cookies: [], origins } });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  // An image is a page that has the storage of its origin and runs nothing.
  await page.goto(`${localhost}/favicon.svg`);
  return page;
}

const storedIn = (page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
async function storedAt(context, origin) {
  const page = await context.newPage();
  await page.goto(`${origin}/favicon.svg`);
  return storedIn(page);
}
const move = async (page) => (await Promise.all([page.waitForEvent('popup'), press(page, 'Move my work')]))[0];

it('sends a page without work to the printed address, with its URL and its token, and Back leaves it', async () => {
  const page = await openTab({ [printed]: workOf('THERE', '1:00') });
  await page.evaluate(() => sessionStorage.setItem('lockstep.token', 'operator'));
  await page.goto(`${localhost}/?a=1#view=code&assignment=bully`, { waitUntil: 'commit' });
  await codeViewOf(page).editor.getByText('BULLY THERE').waitFor();
  expect(page.url()).toBe(`${printed}/?a=1#view=code&assignment=bully`);
  expect(await storedIn(page)).toContain('"lockstep.token":"operator"');
  await page.goBack();
  expect(page.url()).toBe(`${localhost}/favicon.svg`);
});

it('moves the work, loses nothing of either address, leaves no copy, and does not ask again', async () => {
  const page = await openTab({ [printed]: workOf('THERE', '1:11'), [localhost]: workOf('HERE', '2:22') });
  await page.evaluate(() => sessionStorage.setItem('lockstep.signature', '{"Name":"Zoë"}'));
  await page.goto(`${localhost}/#view=code`);
  const tab = await move(page);
  await tab.getByText('Keep both').waitFor();
  await codeViewOf(page).write('BULLY LATER');
  const saveNumbers = async () => (await Promise.all([tab.waitForEvent('download'), press(tab, 'Open')]))[0];
  await saveNumbers();
  const files = unzipSync(readFileSync(await (await saveNumbers()).path()));
  expect(strFromU8(files['lockstep-work.json'])).toContain('2:22');
  await page.waitForURL(`${printed}/**`);
  await press(tab, 'Continue');
  await codeViewOf(tab).editor.getByText('BULLY LATER').waitFor();
  const stored = await storedIn(tab);
  for (const part of ['BULLY THERE', 'BULLY HERE', 'NOTE THERE', 'NOTE HERE', '1:11', 'Zoë'])
    expect(stored).toContain(part);

  await page.goto(`${localhost}/favicon.svg`);
  expect(await storedIn(page)).not.toMatch(/BULLY|NOTE|2:22|Zoë/);
  await page.goto(localhost, { waitUntil: 'commit' });
  await page.waitForURL(`${printed}/**`);
});

it('keeps the work at localhost if the student cancels, or if the printed address cannot store it', async () => {
  const page = await openTab({ [printed]: workOf('THERE', '1:11'), [localhost]: workOf('HERE', '1:11') });
  await page.goto(localhost);
  const cancelled = await move(page);
  // The click closes the tab, so it may not return.
  await Promise.all([cancelled.waitForEvent('close'), press(cancelled, 'Cancel').catch(() => undefined)]);

  const second = await page.context().newPage();
  await second.goto(localhost);
  const tab = await move(second);
  await tab.getByText('Keep both').waitFor();
  await tab.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new Error('full');
    };
  });
  await press(tab, 'Open');
  await tab.getByText('so it stays at').waitFor();
  expect(await storedAt(page.context(), localhost)).toMatch(/BULLY HERE/);
});

/** Returns the server's origin at `localhost`. */
async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://localhost:${server.address().port}`;
}

it('takes work from no other origin', async () => {
  const page = await openTab();
  await page.goto(await listen(createHttpServer((_, response) => response.end())));
  const [tab] = await Promise.all([
    page.waitForEvent('popup'),
    page.evaluate(`void (globalThis.tab = open('${printed}/?from=localhost'))`),
  ]);
  await tab.getByText('Waiting for your work').waitFor();
  await tab.evaluate(() => {
    const read = Object.getOwnPropertyDescriptor(MessageEvent.prototype, 'data').get;
    Object.defineProperty(MessageEvent.prototype, 'data', {
      get() {
        globalThis.wasRead = true;
        return read.call(this);
      },
    });
    addEventListener('message', () => (globalThis.hasArrived = true));
  });
  await page.evaluate(() => globalThis.tab.postMessage({ is: 'work' }, '*'));
  await tab.waitForFunction('globalThis.hasArrived');
  expect(await tab.evaluate('globalThis.wasRead')).toBeUndefined();
});

async function expectToStay(page, origin) {
  await page.goto(origin);
  await page.locator('.line.live').waitFor();
  expect(new URL(page.url()).origin).toBe(origin);
}

it('stays at a forwarded port with another number', async () => {
  const forwarder = createServer((socket) => {
    const target = connect(Number(new URL(printed).port), '127.0.0.1');
    for (const end of [socket, target]) end.on('error', () => undefined);
    socket.pipe(target).pipe(socket);
  });
  await expectToStay(await openTab(), await listen(forwarder));
});

it.each([
  ['nothing', (route) => route.abort()],
  ['another console', (route) => route.fulfill({ json: { id: 'other', url: `${printed}/` } })],
])('stays if the browser finds %s at the printed address', async (_, answer) => {
  const page = await openTab();
  await page.route(`${printed}/**`, answer);
  await expectToStay(page, localhost);
});
