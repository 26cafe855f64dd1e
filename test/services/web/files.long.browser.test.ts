/** Files and URLs in the browser: those of earlier and later versions, and those that the web UI saves itself. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { codeViewOf } from '../../helpers/browser/code-view.ts';
import { startLab } from '../../helpers/browser/lab.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { readReleased, releasedPath } from '../../helpers/released-files.ts';
import { parseHistory } from '../../helpers/released-history.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

const longTimeout = { timeout: 60_000 };

let site;
let browser;
beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

async function open(url) {
  const { page, errors } = await openPage(browser, { viewport: { width: 1280, height: 720 } });
  page.setDefaultTimeout(longTimeout.timeout);
  onTestFinished(async () => {
    const seen = [...errors];
    await page.close();
    expect(seen).toEqual([]);
  });
  await page.goto(url);
  return page;
}

async function saveHistory(page, format = 'JSONL') {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('For other tools').click();
  await page.getByRole('button', { name: format }).click();
  const path = join(temporaryFolder(), `saved.${format.toLowerCase()}`);
  await (await download).saveAs(path);
  return path;
}

it('opens the histories of every release, also in UTF-16', async () => {
  const page = await open(`${site.url}#view=lab`);
  const files = [
    [
      '0913cc4/history-mutual-exclusion.jsonl',
      'utf8',
      /Bully · lock: Central lock with leases$/,
      /all \d+ invariants held/,
    ],
    ['86be207/history-saved-by-page.jsonl', 'utf16le', /Bully$/, /kmc follows tapmi.*tapmi crashed/],
    [
      '6ff4177/history-saved-by-page.jsonl',
      'utf8',
      /Bully · lock: Central lock with leases$/,
      /all \d+ invariants held/,
    ],
  ];
  for (const [i, [name, encoding, algorithms, outcome]] of files.entries()) {
    const buffer = Buffer.from(`\ufeff${readReleased(name)}`, encoding);
    await page.locator('input[type="file"]').setInputFiles({ name: `old-${i}.jsonl`, mimeType: 'text/plain', buffer });
    await page.getByRole('heading', { name: `old-${i}.jsonl` }).waitFor();
    await page.locator('.running', { hasText: algorithms }).waitFor();
    await page.getByText(outcome).waitFor();
    expect(await page.locator('body').textContent()).not.toContain('NaN');
  }
});

it('does not show the previous run while a history loads', async () => {
  const page = await open(`${site.url}#view=lab`);
  await page.locator('.diagram').waitFor();
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      if (message.is === 'recording') globalThis.load_ = () => postMessage.call(this, message);
      else postMessage.call(this, message);
    };
  });
  await page.locator('input[type="file"]').setInputFiles(releasedPath('6ff4177/history-saved-by-page.jsonl'));
  await page.getByText('Opening history-saved-by-page.jsonl').waitFor();
  expect(await page.locator('.node, .diagram').count()).toBe(0);
  await page.evaluate('load_()');
  await page.getByRole('heading', { name: 'history-saved-by-page.jsonl' }).waitFor();
});

it('shows which version recorded a URL or a saved run of 0.1.0', async () => {
  const page = await open(site.url + readReleased('86be207/share-address.txt').trim());
  const notice = page.locator('.share .soft', { hasText: 'recorded with 0.1.0, run with this version' });
  await notice.waitFor();
  await page.getByRole('region', { name: 'Your changes' }).getByText('kill tapmi').waitFor();
  await page.locator('input[type="file"]').setInputFiles(releasedPath('86be207/saved-run.json'));
  const link = page.getByRole('link', { name: /Save this run/ });
  await link.waitFor();
  await notice.waitFor();
  const saved = JSON.parse(decodeURIComponent((await link.getAttribute('href')).replace('data:application/json,', '')));
  const { scenario, edits } = JSON.parse(readReleased('86be207/saved-run.json'));
  expect(saved).toMatchObject({ format: 'lockstep-run', version: 5, scenario, edits });
});

it.each([
  [2, '0.2.0', '6ff4177/share-address.txt', 'kill tapmi'],
  [3, '0.7.0', '729c4230/share-address-version-3.txt', 'start nemesis'],
  [4, '0.14.0', '9ab0245d/share-address-version-4.txt', 'kill tapmi'],
])('opens a URL of version %i, from %s, with its changes', async (_, release, name, change) => {
  const page = await open(site.url + readReleased(name).trim());
  await page.getByRole('region', { name: 'Your changes' }).getByText(change).waitFor();
  await page.locator('.share').waitFor();
  expect([[], [`recorded with ${release}, run with this version`]]).toContainEqual(
    await page.locator('.share span').allTextContents(),
  );
});

it('opens the text that the editor of 0.2.0 saved, which still passes', async () => {
  const stored = JSON.parse(readReleased('6ff4177/editor-local-storage.json'));
  const page = await open('about:blank');
  await page.addInitScript((items) => Object.assign(localStorage, items), stored);
  await page.goto(`${site.url}#view=code`);
  const code = codeViewOf(page);
  expect(await code.download('bully.mjs')).toBe(stored['lockstep.code.bully.javascript']);
  expect(await code.check()).toContain('Your program passed all');

  // The saved assignment is also the default, so only another choice shows that the editor uses the recorded keys.
  await code.choose('ring', 'Python');
  await code.write('pass');
  await page.goto(`${site.url}#view=exercises&exercise=ring&task=task-4`);
  await page.getByRole('textbox', { name: 'Crashed', exact: true }).fill('7');
  // No single tab writes the key of an other text. lab-record.long.browser.test.ts opens one that a release stored.
  const written = {
    'lockstep.code.assignment': ['lockstep.code.assignment', 'ring'],
    'lockstep.code.language': ['lockstep.code.language', 'python'],
    'lockstep.code.ASSIGNMENT.LANGUAGE': ['lockstep.code.ring.python', 'pass'],
    'lockstep.code.passed.ASSIGNMENT.LANGUAGE': [
      'lockstep.code.passed.bully.javascript',
      stored['lockstep.code.bully.javascript'],
    ],
    'lockstep.sheet': ['lockstep.sheet', expect.stringContaining('"down":"7"')],
    'lockstep.code.language.ASSIGNMENT': ['lockstep.code.language.ring', 'python'],
  };
  const read = (key) => page.evaluate((name) => localStorage.getItem(name), key);
  for (const [key, text] of Object.values(written)) await expect.poll(() => read(key)).toEqual(text);
  await page.getByRole('link', { name: 'All exercises' }).click();
  for (const name of ['Remove my work', 'Remove']) await page.getByRole('button', { name, exact: true }).click();
  expect(await read('lockstep.removal')).not.toBeNull();

  await page.goto(site.url + readReleased('87fdd1d8/assignment-address.txt').trim());
  await page.locator('option:checked', { hasText: 'time-lab' }).waitFor({ state: 'attached' });
  await page.getByLabel('Language').selectOption('JavaScript');
  await code.write('// mine');
  const ofFolder = {
    'lockstep.code.file.ASSIGNMENT.LANGUAGE': 'time-lab.mjs',
    'lockstep.code.skeleton.ASSIGNMENT.LANGUAGE': expect.stringContaining('extends Node'),
  };
  const program = 'folder.time-lab.f3228927cd150e81.javascript';
  for (const [key, text] of Object.entries(ofFolder))
    await expect.poll(() => read(key.replace('ASSIGNMENT.LANGUAGE', program))).toEqual(text);
});

it.each([
  ['0.3.0', '9d941c63', 'lock-lab'],
  ['0.14.0', '9ab0245d', 'time-lab'],
])(
  'opens the URL of an assignment of %s with the text that its editor saved, which still passes',
  async (_, commit, name) => {
    const stored = JSON.parse(readReleased(`${commit}/editor-local-storage.json`));
    const page = await open('about:blank');
    await page.addInitScript((items) => Object.assign(localStorage, items), stored);
    await page.goto(site.url + readReleased(`${commit}/assignment-address.txt`).trim());
    const code = codeViewOf(page);
    await page.getByLabel('Language').selectOption('JavaScript');
    const draft = stored[`lockstep.code.${stored[`lockstep.code.last.${name}.javascript`]}`];
    expect(await code.download(`${name}.mjs`)).toBe(draft);
    expect(await code.check()).toContain('Your program passed all');
  },
);

it('explains a URL of a later version, and leaves it in the address bar', async () => {
  const page = await open(`${site.url}#run=6.abc&view=lab`);
  await page
    .getByRole('alert')
    .getByText(/format version 6.*Update Lockstep/)
    .waitFor();
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  await showView(page, 'History');
  await expect.poll(() => page.url(), longTimeout).toContain('view=history');
  expect(page.url()).toContain('run=6.abc');
  await page.goto(`${site.url}#run=7.abc`);
  await page.getByRole('alert').getByText('format version 7').waitFor();
});

it('shows why a URL cannot be run above any view, until the error is dismissed', async () => {
  const page = await open(
    `${site.url}#run=${await encodeSharedRun({ scenario: 'no-such-scenario', edits: [] })}&view=clocks`,
  );
  await page.getByRole('alert').getByText('no-such-scenario').waitFor();
  await page.locator('main .panel').first().waitFor();
  await page.getByRole('button', { name: 'Dismiss' }).click();
  await page.getByRole('alert').waitFor({ state: 'detached' });
  await page.goto(
    `${site.url}#run=${await encodeSharedRun({ scenario: 'split-classic', instead: { mutex: 'no-such-lock' }, edits: [] })}`,
  );
  await page.getByRole('alert').waitFor();
});

it('saves the same exports as the command line, with names as text', async () => {
  const names = ['=1+1', '<b>x</b>', 'a"b', 'a\nb', 'R&D'];
  const run = await encodeSharedRun({
    scenario: { nodes: names.map((name) => [name, 'member', 0, 0]), spanS: 4 },
    edits: [],
  });
  const page = await open(`${site.url}#run=${run}&view=lab&at=3900000`);
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  await showView(page, 'History');
  const history = await saveHistory(page);
  for (const format of ['CSV', 'ShiViz', 'TSViz', 'Mermaid']) {
    const exported = join(temporaryFolder(), 'exported');
    await lockstep('export', history, `--${format.toLowerCase()}`, '--to', exported);
    expect(readFileSync(await saveHistory(page, format), 'utf8')).toBe(readFileSync(exported, 'utf8'));
  }
  const svg = readFileSync(await saveHistory(page, 'SVG'), 'utf8');
  const labels = await page.evaluate(
    (text) =>
      [...new DOMParser().parseFromString(text, 'image/svg+xml').querySelectorAll('parsererror, [data-node]')].map(
        (one) => one.textContent,
      ),
    svg,
  );
  expect(labels.map((label) => label.replace(/ was .*/, '')).toSorted()).toEqual(names.toSorted());
});

it('saves a history of a live cluster that replay accepts', async () => {
  const lab = await startLab('--nodes', '3');
  onTestFinished(() => lab.stop());
  const page = await open(`${lab.url}&view=cluster`);
  await page.locator('.node', { hasText: 'tapmi' }).locator('.crown').waitFor();
  await lab.command('kill', 'tapmi');
  await page.locator('.node', { hasText: 'mit' }).locator('.crown').waitFor();
  await showView(page, 'History');
  const path = await saveHistory(page);
  const { run, events } = parseHistory(readFileSync(path, 'utf8'));
  expect(run).toMatchObject({ runtime: 'processes', config: { election: { algorithm: 'bully' } } });
  const replayed = JSON.parse((await lockstep('replay', path, '--json')).out);
  expect([replayed.events, replayed.verdicts.filter(({ verdict }) => verdict === 'bug')]).toEqual([events.length, []]);
  await page
    .getByRole('button', { name: /mit won/ })
    .first()
    .click();
  expect(readFileSync(await saveHistory(page, 'SVG'), 'utf8')).toContain('mit wins');
});
