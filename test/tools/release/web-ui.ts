/** What the web UI stores, saves and puts into URLs. A real browser writes it. */
import { execSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { decodeSharedRun, writeSavedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { parseUrlState } from '../../../services/web/data/state/url-state.ts';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { press } from '../../helpers/browser/exercises.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import type { RecordFolder } from './folder.ts';
import { openAssignment, recordEditor, recordSheet } from './students-work.ts';

/** Opens a URL's fragment in an empty browser, and closes the page before. */
type Open = (fragment: string) => Promise<Page>;

export async function recordWebUi(folder: RecordFolder): Promise<void> {
  execSync('npm run -s build:site -- --logLevel warn', { stdio: 'inherit' });
  const browser = await startChromium();
  const site = await serveSite();
  let page: Page | undefined;
  const open: Open = async (fragment) => {
    await page?.close();
    page = await browser.newPage({ permissions: ['clipboard-read', 'clipboard-write'] });
    page.setDefaultTimeout(180_000);
    await page.goto(site.url + fragment);
    return page;
  };
  try {
    await recordEditor(folder, await open('#view=code'));
    await recordSheet(folder, await open('#view=exercises'));
    await recordUrls(folder, open);
  } finally {
    await browser.close();
    await site.stop();
  }
  const grades: string[] = [];
  for (const line of folder.lines('lab-record/commands.txt')) grades.push(await folder.run(line));
  folder.write('lab-record/grades.jsonl', grades.join(''));
}

/** Shares the runs of the release before again, a run that was made longer, and two assignments. */
async function recordUrls(folder: RecordFolder, open: Open): Promise<void> {
  const rows: object[] = [];
  for (const earlier of folder.previousUrls('shared-urls.jsonl').filter((url) => parseUrlState(url).run)) {
    const url = earlier.includes('&compare=') ? findComparisonUrl() : await copyUrl(await open(earlier), 'run');
    const { shared } = await decodeSharedRun(parseUrlState(url).run);
    // The longer run is made with its button each time, so the earlier one would be a duplicate.
    if (shared.spanS === undefined) rows.push({ url, holds: shared });
    const suffix = ['', '-version-3'].find(
      (each) => folder.readPrevious(`share-address${each}.txt`).trim() === earlier,
    );
    if (suffix === undefined) continue;
    folder.write(`share-address${suffix}.txt`, `${url}\n`);
    folder.write(`saved-run${suffix}.json`, writeSavedRun(shared));
  }
  rows.push(await recordLongerRun(folder, open));
  for (const name of ['time-lab', 'copy-of-berkeley']) {
    const page = await open('#view=code');
    await openAssignment(folder, page, name);
    const url = await copyUrl(page, 'assignment');
    const [, packed] = parseUrlState(url).assignment.split('.');
    rows.push({ url, holds: JSON.parse(`${inflateRawSync(Buffer.from(packed, 'base64url'))}`) });
    if (name === 'time-lab') folder.write('assignment-address.txt', `${url}\n`);
  }
  folder.writeJsonLines('shared-urls.jsonl', rows);
}

/** Only a run that was made longer has the key `spanS`, and so version 4. */
async function recordLongerRun(folder: RecordFolder, open: Open): Promise<object> {
  const page = await open(
    folder
      .readPrevious('share-address.txt')
      .trim()
      .replace(/&at=\d+/, '&at=4000000'),
  );
  await press(page, 'Simulate one more minute');
  await page.waitForURL(/run=4\./);
  const url = await copyUrl(page, 'run');
  const { shared } = await decodeSharedRun(parseUrlState(url).run);
  if (shared.spanS === undefined) throw new Error(`the URL of the longer run has no spanS: ${url}`);
  folder.write('share-address-version-4.txt', `${url}\n`);
  folder.write('saved-run-version-4.json', writeSavedRun(shared));
  return { url, holds: shared };
}

/** A comparison has no button that copies its URL, but the chapters link to some. */
function findComparisonUrl(): string {
  const chapters = globSync('dist/site/docs/*.html')
    .toSorted()
    .map((file) => readFileSync(file, 'utf8'));
  return /#run=[^"]*&compare=[^"]*/.exec(chapters.join('').replaceAll(/&(?:amp|#38);/g, '&'))[0];
}

async function copyUrl(page: Page, what: 'run' | 'assignment'): Promise<string> {
  await press(page, `Copy the URL of this ${what}`);
  await page.getByText(/URL (is )?copied/).waitFor();
  return new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
}
