import { expect, it, onTestFinished } from 'vitest';
import { saveFile } from '../../helpers/browser/lab-record.ts';
import { visitSimulated } from '../../helpers/browser/simulated.ts';

it('says what a switch changed, although the page was opened after it', async () => {
  const { lab, page, show, end } = await visitSimulated();
  onTestFinished(end);
  await page.request.post(new URL('/api/commands', lab.url).href, {
    headers: { authorization: 'Bearer operator' },
    data: { id: '1', verb: 'switch', args: ['mutex=raymond'] },
    failOnStatusCode: true,
  });
  lab.fastForward(5);
  await page.reload();
  await show('Verdicts');
  expect(await page.getByText(/\(change 1\)/).textContent()).toMatch(/the lock from .+ to Raymond/);
});

it('opens the episode of a URL’s time that it has not watched, or says that it has no record', async () => {
  const { lab, page, end } = await visitSimulated({ timeline: [{ at: 20e6, verb: 'kill', node: 'master' }] }, 90);
  onTestFinished(end);
  const openAt = async (atUs) => {
    await page.goto('about:blank');
    await page.goto(`${lab.url}&view=cluster&at=${atUs}`);
  };
  await openAt(lab.monitor.journal.lastAt('election').toUs);
  await page.getByRole('button', { name: /sols won/, expanded: true }).waitFor();
  await page.getByRole('button', { name: 'Pause' }).waitFor();

  await openAt(60e6);
  await page.getByText('This page has no record of').waitFor();
  await page.locator('.node.down', { hasText: 'master' }).waitFor();
  expect(await page.getByRole('button', { name: /^Replay/ }).count()).toBe(0);
});

it('has the evidence of a verdict minutes later, with a link to its episode', async () => {
  const sides = [
    ['kmc', 'mit', 'tapmi'],
    ['sols', 'master'],
  ];
  const timeline = [
    { at: 20e6, verb: 'partition', sides },
    { at: 35e6, verb: 'heal' },
  ];
  const { page, show, end } = await visitSimulated({ timeline }, 130);
  onTestFinished(end);
  await show('Verdicts');
  const violation = page.locator('.violation', { hasText: 'election.one-leader' }).last();
  await violation.waitFor({ state: 'attached' });
  await page.locator('details').evaluateAll((all) => all.map((details) => (details.open = true)));
  expect(await page.locator('.verdicts-view').textContent()).not.toContain('An event at');
  await violation.getByRole('button', { name: 'tapmi became the leader' }).click();
  await page.locator('.journal [aria-expanded=true]').waitFor();
  await page.goBack();
  await violation.getByRole('button', { name: 'tapmi became the leader' }).waitFor();
});

it('saves the open episode or all events, and says which', async () => {
  const { lab, page, show, end } = await visitSimulated({ timeline: [{ at: 20e6, verb: 'kill', node: 'master' }] }, 30);
  onTestFinished(end);
  await show('History');
  async function save(format) {
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    return (await saveFile(page, format)).bytes.toString();
  }
  const saveTimes = async () =>
    (await save('JSONL'))
      .trim()
      .split('\n')
      .flatMap((line) => JSON.parse(line).trueUs ?? []);
  const all = await saveTimes();
  expect([all[0], all.at(-1) > 29e6]).toEqual([0, true]);
  await page.getByText('Saved all that is kept').waitFor();
  expect(await save('SVG')).toContain('true time');
  await page.getByText('Saved the graph of the offsets').waitFor();

  await page.getByRole('button', { name: /sols won/ }).click();
  const { cause, toUs } = lab.monitor.journal.lastAt('election');
  const own = await saveTimes();
  expect([own[0], own.at(-1)]).toEqual([cause.fromUs, toUs]);
  await page.getByText('Saved the time of this episode').waitFor();

  expect(await save('SVG')).toContain('COORDINATOR');
  await page.getByText('Saved the picture of this episode').waitFor();

  const { history } = lab.monitor;
  const [last] = history.after(history.newest - 1, 1).events;
  while (history.after(0, 1).events[0].trueUs <= toUs) history.append({ ...last, padding: 'x'.repeat(100_000) });
  expect((await saveTimes())[0]).toBeGreaterThan(toUs);
  await page.getByText('The events of this episode are no longer kept. Saved all').waitFor();
});

it.each([
  { view: 'Lock', place: '.picture-entry .step-diagram', before: 'kmc', after: 'REPLY' },
  { view: 'History', place: '.history tbody', before: 'critical section', after: 'arrived after' },
])('shows the messages in $view if they arrive while the page is paused', async ({ view, place, before, after }) => {
  const { lab, page, show, end } = await visitSimulated({ mutex: { algorithm: 'ricart-agrawala' } });
  onTestFinished(end);
  const { promise: isDrawn, resolve: markDrawn } = Promise.withResolvers();
  await page.goto('about:blank');
  await page.routeWebSocket(/live/, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage(async (text) => {
      if (JSON.parse(text).type === 'want') await isDrawn;
      server.send(text);
    });
  });
  await page.goto(`${lab.url}&view=elections`);
  await page.getByRole('button', { name: 'Pause' }).waitFor();
  // The console skips the ticks of such a burst. After more than `maxIntervalUs`, the page would have a gap there.
  lab.fastForward(3);
  await page.evaluate((hash) => location.assign(hash), `#view=elections&at=${Math.round(lab.nowUs()) - 2e6}`);
  await page.getByRole('button', { name: 'Resume' }).waitFor();
  await show(view);
  if (view === 'History') await page.getByLabel('Show').selectOption('everything');
  const text = () => page.locator(place).textContent();
  await expect.poll(text, { timeout: 30_000 }).toContain(before);
  expect(await text()).not.toContain(after);
  markDrawn();
  await expect.poll(text, { timeout: 30_000 }).toContain(after);
});
