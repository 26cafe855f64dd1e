/** A student's run and note under `up`, on the day after. */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { saveFile } from '../../helpers/browser/lab-record.ts';
import { up } from '../../helpers/integration/lab/command-line.ts';
import { temporaryFolder } from '../../helpers/run-command.ts';

it('has the election and the note after the temporary folder is emptied, and the election on another port', async () => {
  const temporary = join(temporaryFolder(), 'tmp');
  const env = { TMPDIR: temporary, TEMP: temporary, XDG_DATA_HOME: temporaryFolder(), RUNS_DIR: '' };
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
  context.setDefaultTimeout(60_000);
  async function start(...args) {
    rmSync(temporary, { recursive: true, force: true });
    mkdirSync(temporary);
    const cluster = await up(['--nodes', '3', ...args], env);
    const page = await context.newPage();
    await page.goto(cluster.url);
    await page.getByRole('heading', { name: 'tapmi is the leader' }).waitFor();
    return { cluster, page, dialog: page.getByRole('dialog') };
  }
  async function saveEarlierRun({ page, dialog }) {
    await page.getByRole('button', { name: 'Save a report' }).click();
    const option = dialog.getByRole('option', { name: /3 members.*Berkeley, Bully.*tapmi crashed/ });
    await dialog.getByRole('combobox', { name: 'Run' }).selectOption(await option.getAttribute('value'));
    await dialog
      .getByText(/Election.*mit won/)
      .first()
      .waitFor();
    return `${(await saveFile(page, 'Save without a name')).bytes}`;
  }

  const first = await start();
  await first.cluster.send('kill', 'tapmi');
  await first.page.getByRole('heading', { name: /mit won/ }).waitFor();
  await first.page.getByRole('button', { name: 'Save a report' }).click();
  await first.dialog
    .getByText(/Election.*mit won/)
    .last()
    .click();
  await first.dialog.getByLabel('Your note').fill('mit had the highest id.');
  await first.page.close();
  first.cluster.signal('SIGINT');
  await first.cluster.finished;

  const second = await start('--console-port', new URL(first.cluster.url).port);
  expect(await saveEarlierRun(second)).toMatch(/mit won.*mit had the highest id\./s);
  await second.page.close();
  expect(await saveEarlierRun(await start())).toMatch(/tapmi crashed.*mit won/s);
});
