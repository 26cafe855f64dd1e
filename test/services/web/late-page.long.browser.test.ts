import { expect, it, onTestFinished } from 'vitest';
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
  expect(await page.getByText(/\(change 1\)/).textContent()).toContain('switched to mutex=raymond (change 1)');
});

it('draws only what is known of a time before it was opened, and names what is missing', async () => {
  const { lab, page, show, end } = await visitSimulated();
  onTestFinished(end);
  const errors = [];
  page.on('pageerror', (error) => errors.push(error));
  async function inject(verb, args) {
    await page.request.post(new URL('/api/commands', lab.url).href, {
      headers: { authorization: 'Bearer operator' },
      data: { id: verb, verb, args },
      failOnStatusCode: true,
    });
    lab.fastForward(9);
  }
  await inject('kill', ['mobile']);
  const atUs = lab.nowUs() - 5e6;
  await inject('partition', ['kmc,mit,tapmi/sols,master']);
  await page.goto('about:blank');
  await page.goto(`${lab.url}&view=cluster&at=${atUs}`);
  await page.locator('.node.down', { hasText: 'mobile' }).waitFor();
  expect(await page.locator('.node.leads .name').allTextContents()).toEqual(['master']);
  expect(await page.locator('.links .cut, .inspector dd').count()).toBe(0);
  const textOf = (name) => page.locator('.node', { has: page.locator('.name', { hasText: name }) }).textContent();
  expect(await Promise.all(['mobile', 'laptop', 'master'].map(textOf))).toEqual(
    [/down/, /running/, /leader/].map((word) => expect.stringMatching(word)),
  );
  const drawn = {
    Overview: { '.curve[d*=L]': 7, '.member': 5, '.member.is-leader': 1, '.summary-lines :text("holds the lock")': 1 },
    Clocks: { '.curve[d*=L]': 7, '.picture-round h2:has-text("Round")': 1 },
    Elections: { '.ribbon': 1 },
    Lock: { '.queue b': 5, '.queue :text("unknown")': 0, '.picture-entry .step-diagram': 1 },
    Verdicts: {},
    Cluster: {},
  };
  for (const [view, counts] of Object.entries(drawn)) {
    await show(view);
    await page.getByText(/no full record|verdicts at this time are unknown/).waitFor();
    for (const [selector, count] of Object.entries(counts))
      await expect.poll(() => page.locator(selector).count(), { message: `${view}: ${selector}` }).toBe(count);
    expect(await page.locator('main').innerText(), view).not.toMatch(
      /undefined|has no lock|in term|is the leader \(term/,
    );
    expect(await page.locator('li.present').count(), view).toBe(0);
  }
  await page.locator('.to-live').click();
  await page.locator('.inspector dd').first().waitFor();
  expect(await page.locator('.links .cut').count()).toBe(6);

  await page.goto('about:blank');
  await page.goto(`${lab.url}&view=cluster&at=${atUs + 9e6}`);
  await page.getByText('no full record').waitFor();
  await expect.poll(() => page.locator('.links .cut').count()).toBe(6);
  expect(errors).toEqual([]);
});

it('shows a node as down after a click on its crash, although the messages of that time are gone', async () => {
  const { page, show, end } = await visitSimulated({ timeline: [{ at: 5e6, verb: 'kill', node: 'master' }] }, 90);
  onTestFinished(end);
  await show('History');
  await page.getByRole('row', { name: 'master crashed' }).click();
  await page.getByRole('heading', { name: 'There is no leader' }).waitFor();
  await page.locator('.member.is-down', { hasText: 'master' }).waitFor();
  await show('Lock');
  await page.locator('.queue .gone', { hasText: 'master' }).waitFor();
  await page.locator('.queue .inside', { hasText: 'unknown' }).waitFor();
});

it.each([
  { view: 'Lock', place: '.picture-entry .step-diagram', before: 'requests lock', after: 'REPLY' },
  { view: 'History', place: '.history tbody', before: 'mutex.', after: 'arrived after' },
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
  lab.fastForward(5);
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
