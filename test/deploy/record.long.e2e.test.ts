/** A student's run and notes survive a killed console, a closed tab, and a restart of the whole cluster. */
import { once } from 'node:events';
import { expect, onTestFailed, onTestFinished, test } from 'vitest';
import { fetchJournal } from '../../services/lab/client/journal-client.ts';
import { openPage, startChromium } from '../helpers/browser/chromium.ts';
import { saveFile, textOf } from '../helpers/browser/lab-record.ts';
import { eventually, json, report, start } from '../helpers/e2e/cluster.ts';

const winnersIn = (html: string): readonly string[] =>
  [...html.matchAll(/<h2>\d+\. Election[^<]*?(\w+) won/g)].map(([, name]) => name);

test('the first run’s report has all its elections and the note', { timeout: 900_000 }, async () => {
  const { here, end } = await start();
  onTestFinished(end);
  const attached = here.spawnCompose('up', '--no-build', '--no-recreate');
  onTestFinished(() => void attached.kill());
  await once(attached.stdout.resume(), 'data');
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
  context.setDefaultTimeout(90_000);
  async function openTab() {
    const opened = await openPage(context, {});
    onTestFailed(() => report(`the page's errors: ${opened.errors.join('; ')}`));
    // Chromium cancels its downloads when a container starts or ends, so the page must have all its code before that.
    await opened.page.goto(here.console, { waitUntil: 'networkidle' });
    await opened.page.getByRole('heading', { name: 'master is the leader' }).waitFor();
    await (await openReport(opened.page)).getByRole('button', { name: 'Close' }).click();
    return opened;
  }
  const readJournal = async () => (await fetchJournal({ consoleUrl: here.console })).journal;
  const untilWon = (id: number) =>
    eventually(
      `node ${id} has won`,
      90_000,
      async () => (await readJournal()).lastAt('election'),
      (election) => election?.isOver && `${election.winners}` === `${id}`,
    );
  const openReport = async (tab) => {
    await tab.getByRole('button', { name: 'Save a report' }).click();
    return tab.getByRole('dialog');
  };

  await untilWon(5);
  const { page } = await openTab();
  await here.compose('kill', 'master');
  await untilWon(4);
  await here.compose('kill', 'sols');
  await untilWon(3);
  await page.getByRole('heading', { name: /tapmi won/ }).waitFor();
  const dialog = await openReport(page);
  const solsWon = /Election.*sols won/;
  await expect.poll(() => dialog.innerText()).toMatch(solsWon);
  await dialog.getByText(solsWon).last().click();
  await dialog.getByLabel('Your note').fill('sols had the highest id.');
  await dialog
    .getByLabel(/Clocks/)
    .first()
    .uncheck();
  await dialog.getByRole('button', { name: 'Close' }).click();

  await here.compose('kill', 'console');
  await page.getByText('Lockstep is not responding').waitFor();
  // `compose start` would also run the job that writes the key.
  await here.docker('start', `${here.project}-console-1`);
  await eventually('the run goes on', 90_000, readJournal, ({ run }) => run?.gaps.length === 1);
  await here.compose('kill', 'tapmi');
  await untilWon(2);
  await page.getByRole('heading', { name: /mit won/ }).waitFor();
  await openReport(page);
  const whole = `${(await saveFile(page, 'Save without a name')).bytes}`;
  await dialog.getByRole('button', { name: 'Close' }).click();
  const winners = winnersIn(whole);
  expect(winners.slice(-4)).toEqual(['master', 'sols', 'tapmi', 'mit']);
  await page.goto(`${here.console}/#view=history`);
  await page.getByText('The console restarted').waitFor();
  await page.close();

  attached.kill('SIGINT');
  await once(attached, 'close');
  expect(await here.compose('ps', '--quiet')).toBe('');
  await here.compose('up', '--detach', '--no-build');
  await untilWon(5);
  expect((await readJournal()).run.gaps).toEqual([]);
  const { page: next, errors } = await openTab();
  await (await openReport(next)).getByLabel('Run').selectOption({ index: 1 });
  await next
    .getByRole('dialog')
    .getByText(/Election.*mit won/)
    .first()
    .waitFor();
  const saved = `${(await saveFile(next, 'Save without a name')).bytes}`;
  // The members stop one after another, so Ctrl-C may cause a further election.
  expect(winnersIn(saved).slice(0, winners.length)).toEqual(winners);
  expect(textOf(saved)).toMatch(/left out 1 of.*The console restarted.*sols won.*My note: sols had the highest id\./s);
  expect(errors).toEqual([]);
  const exported = await here.compose('run', '--rm', '--no-deps', '-T', 'lockstep', 'export', '--report', '--previous');
  expect(winnersIn(exported)).toEqual(winnersIn(saved));

  await here.compose('down', '--volumes', '--timeout', '2');
  await here.compose('up', '--detach', '--no-build');
  await untilWon(5);
  expect(await json(`${here.console}/api/runs`)).toEqual([]);
});
