/** The command that a failure prints opens its run in the web UI, paused at the failure. */
import { get } from 'node:http';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { createWorkspace, silentBully, suggestedCommand } from '../../programs/workspace.ts';

async function readUrl(server) {
  for await (const line of createInterface(server.stdout)) if (line.startsWith('http://')) return line;
  throw new Error('the command printed no URL');
}

test('a failure opens in the space-time diagram with one command', async () => {
  const { lockstep, startLine } = createWorkspace({ 'silent.py': silentBully });
  const { out } = await lockstep('check', 'bully', '--', 'python3', 'silent.py');
  const server = startLine(suggestedCommand(out, 'See it in the web UI'));
  onTestFinished(() => void server.kill());
  const url = await readUrl(server);
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const { page, errors } = await openPage(browser, { viewport: { width: 1440, height: 900 } });
  await page.goto(url);
  await expect.poll(() => page.url()).toContain(`#view=cluster&at=${new URL(url).searchParams.get('until')}`);
  await page.locator('.now', { hasText: 'n1 follows no leader, but the leader should be n2' }).waitFor();
  expect(await page.locator('.strip .lanes li').allTextContents()).toEqual(['id 1n1', 'id 2n2']);
  expect(errors).toEqual([]);

  const statusFor = (host) =>
    new Promise((resolve) =>
      get(new URL('history.jsonl', url), { headers: { host } }, (response) => resolve(response.resume().statusCode)),
    );
  expect([await statusFor('localhost'), await statusFor('other.invalid')]).toEqual([200, 403]);
});
