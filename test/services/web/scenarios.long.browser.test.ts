/** The static site's Scenarios view: its controls, shared URLs, recorded histories, comparisons and model checker. */
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { decodeSharedRun, encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { parseUrlState } from '../../../services/web/data/state/url-state.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { open, opened, shortLab, site } from '../../helpers/browser/site-pages.ts';

it('writes a change to the URL before the simulation has finished', async () => {
  const page = await open('#view=lab');
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  // No worker answers from now on.
  await page.evaluate(`Worker.prototype.postMessage = () => {}`);
  await page.keyboard.press('k');
  await page
    .getByRole('region', { name: 'Your changes' })
    .getByText(/kill master/)
    .waitFor();
  const edits = async () =>
    (await decodeSharedRun(parseUrlState(new URL(page.url()).hash).run ?? '')).shared?.edits.join();
  await expect.poll(edits, { timeout: 30_000 }).toMatch(/^\d+us kill master$/);
  await page.reload();
  await page
    .getByRole('region', { name: 'Your changes' })
    .getByText(/kill master/)
    .waitFor();
  await page.close();
});

it('shares a whole run in its URL, and the other page computes the same run', async () => {
  const page = await open('#view=lab');
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  const digestOf = async (shown: Page) =>
    (await decodeSharedRun(parseUrlState(new URL(shown.url()).hash).run ?? '')).shared?.recorded?.digest;
  await expect.poll(() => digestOf(page), { timeout: 30_000 }).toBeDefined();
  const untouched = await digestOf(page);
  await page.keyboard.press('k');
  await page.getByText(/kill master/).waitFor();
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  await page.locator('.transport .play').click();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('button', { name: /Copy the URL/ }).click();
  await page.getByText('URL copied').waitFor();
  const other = await open(new URL(await page.evaluate<string>('navigator.clipboard.readText()')).hash);
  await other.getByRole('button', { name: /Copy the URL/ }).waitFor();
  expect(await other.locator('.share span').count(), 'a remark that the runs differ').toBe(0);
  await other.getByText(/kill master/).waitFor();
  expect(await other.locator('.instant time').textContent()).toBe(await page.locator('.instant time').textContent());
  await other.close();
  await expect.poll(() => digestOf(page), { timeout: 30_000 }).not.toBe(untouched);
  await page.getByRole('region', { name: 'Your changes' }).getByRole('button', { name: 'Remove last' }).click();
  await expect.poll(() => digestOf(page), { timeout: 30_000 }).toBe(untouched);
  await page.close();
});

it('opens a recorded history, and rejects a file that is not one', async () => {
  const page = await open(`${shortLab}&at=9000000`);
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  const file = page.locator('input[type="file"]');
  const notes = { name: 'notes.jsonl', mimeType: 'text/plain', buffer: Buffer.from('hello') };
  await file.setInputFiles(notes);
  await page.getByText(/notes.jsonl, line 1: this is not a history event/).waitFor();
  // The playhead has not moved.
  expect(await page.locator('.instant time').textContent()).toBe('00:00:09.000');
  const { history } = runScenario(scenarios.find(({ name }) => name === 'split-classic') as Scenario);
  const text = history.map((event) => JSON.stringify(event)).join('\n');
  await file.setInputFiles({ name: 'run.jsonl', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await page.getByRole('heading', { name: /^run\.jsonl/ }).waitFor();
  await page.locator('.running', { hasText: 'election: Bully' }).waitFor();
  await page.getByText('This is a recording').waitFor();
  expect(await page.getByRole('button', { name: /Copy the URL/ }).count()).toBe(0);
  expect(await page.locator('.instant').textContent()).not.toContain('live');
  await page
    .getByText(/are leaders at the same time/)
    .first()
    .waitFor();
  await file.setInputFiles(notes);
  await page.getByText(/notes.jsonl, line 1: this is not a history event/).waitFor();
  await page.getByText('This is a recording').waitFor();
  expect(await page.getByLabel('Seed').count()).toBe(0);
  await file.setInputFiles({ name: 'own.yaml', mimeType: 'text/plain', buffer: Buffer.from('lockstep: 1\nname: own') });
  const notice = page.locator('.toasts li', { hasText: 'The recording run.jsonl was closed' });
  await notice.getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('heading', { name: /^run\.jsonl/ }).waitFor();
  await page.close();
});

it('compares two runs side by side', async () => {
  const page = await open(shortLab);
  await page.getByText('Compare a broken algorithm with a correct one').click();
  await page.getByRole('button', { name: /^A network partition/ }).click();
  const row = (name: RegExp) => page.getByRole('row', { name }).getByRole('cell').allTextContents();
  await page.getByRole('row', { name: /^More than one leader/ }).waitFor();
  // Safe mode guarantees a single lease instead of a single leader, and that invariant holds.
  expect(await Promise.all([row(/^More than one leader/), row(/^Two leaders with a lease/)])).toEqual([
    ['yes, as expected', 'not checked'],
    ['not checked', 'no'],
  ]);
  await expect.poll(() => page.url(), { timeout: 30_000 }).toContain('compare=split-safe');
  await page.close();
});

it.each([
  { width: 1280, height: 720 },
  { width: 390, height: 720 },
])('cuts off no sentence or value of a comparison in a window $width wide', async (size) => {
  const run = await encodeSharedRun({ scenario: 'split-classic', edits: [] });
  const page = await open(`#run=${run}&view=lab&at=6000000&compare=cristian`);
  await page.setViewportSize(size);
  await page.getByRole('row', { name: /^messages delivered/ }).waitFor();
  await page.locator('.sentence', { hasText: /are leaders at the same time/ }).waitFor();
  for (const selector of ['.seen .sentence', '.comparison'])
    expect(await page.locator(selector).evaluate((box) => box.scrollWidth - box.clientWidth), selector).toBe(0);
  await page.close();
});

it('shows the settings of the scenario itself, and offers no comparison with them', async () => {
  const page = await open('#view=lab');
  const text = 'lockstep: 1\nname: own\nseed: 7\nnodes: 3\nclock: cristian\nmutex: central\nfencing: false';
  await page
    .locator('input[type="file"]')
    .setInputFiles({ name: 'own.yaml', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await page.getByText('Settings', { exact: true }).click();
  await expect.poll(() => page.getByLabel('Seed').inputValue(), { timeout: 30_000 }).toBe('7');
  await expect.poll(() => page.getByLabel('Fencing', { exact: true }).isChecked(), { timeout: 30_000 }).toBe(false);
  const offered = () => page.getByLabel('Compare with').locator('option').allTextContents();
  await expect.poll(offered, { timeout: 30_000 }).toContain('Berkeley instead of Cristian');
  expect((await offered()).filter((title) => /^Cristian|fencing/.test(title))).toEqual([]);
  await page.close();
});

it('applies a change to both compared runs', async () => {
  const page = await open('#view=lab');
  await page.getByLabel('Compare with').selectOption('a ring election');
  await page.getByRole('row', { name: /^messages delivered/ }).waitFor();
  await page.keyboard.press('k');
  await page
    .frameLocator('iframe')
    .getByText(/master is down/)
    .first()
    .waitFor();
  await page.close();
});

it('finds two leaders by model checking, and plays the counterexample', async () => {
  const page = await open(shortLab);
  await page.getByText('Model checking').click();
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByText(/is violated after \d+ steps/).waitFor();
  await page.getByRole('button', { name: 'Play the counterexample' }).click();
  await page
    .getByText(/p3 is down\. p1 is the leader/)
    .first()
    .waitFor();
  await page.close();
});

it('keeps the playback controls in one row while the playhead is behind', async () => {
  const page = await open(`${shortLab}&at=12000000`);
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  await page.keyboard.press('z');
  const [play, toLive] = [
    await page.locator('.transport .play').boundingBox(),
    await page.locator('.to-live').boundingBox(),
  ];
  expect(toLive?.y).toBeLessThan((play?.y ?? 0) + (play?.height ?? 0));
  await page.close();
});

it('shows the settings beside the topology on a wide screen', async () => {
  const page = await open(shortLab);
  const stage = await page.locator('.stage').boundingBox();
  const choices = await page.locator('.lab aside').boundingBox();
  expect(choices?.x).toBeGreaterThan((stage?.x ?? 0) + (stage?.width ?? 0));
  await page.close();
});

it('moves the focus to the next control if the pressed button disappears', async () => {
  const page = await open(shortLab);
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  const expectFocusOn = (text: string) =>
    expect.poll(() => page.evaluate(`document.activeElement.textContent`), { timeout: 30_000 }).toBe(text);
  const expectFocusOnSelect = () =>
    expect.poll(() => page.evaluate(`document.activeElement.tagName`), { timeout: 30_000 }).toBe('SELECT');
  await page.getByLabel('Compare with').focus();
  await page.keyboard.press('a');
  await expectFocusOn('Back to one run');
  // Leaving removes the frame of the second run, which would abort its request if it were still loading.
  await page.getByRole('row', { name: /^messages delivered/ }).waitFor();
  await page.keyboard.press('Enter');
  await expectFocusOnSelect();
  await page.close();
});

it('drops a message that is clicked in the diagram, and removes that change', async () => {
  const page = await open(`${shortLab}&at=12000000`);
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  // Clock messages are frequent, so the search below soon finds one.
  await page.getByRole('button', { name: 'clock messages' }).click();
  const { x, y, width } = (await page.locator('.diagram .picture').boundingBox()) ?? { x: 0, y: 0, width: 0 };
  /** The tooltip at a horizontal position of the diagram. */
  const tooltipAt = async (px: number): Promise<string> => {
    await page.mouse.move(x, y - 100);
    await page.mouse.move(px, y + 60);
    return (await page.locator('.tip').allTextContents()).join();
  };
  let place = x + width / 4;
  while (!(await tooltipAt(place)).endsWith('ms')) place += 3;
  const arrived = await tooltipAt(place);
  const [, kind, from, to] = /^(\S+) (\S+) → (\S+),/.exec(arrived) ?? [];
  await page.mouse.click(place, y + 60);
  await page.getByRole('button', { name: 'Drop it' }).press('Enter');
  await page
    .getByRole('region', { name: 'Your changes' })
    .getByText(new RegExp(`drop [\\w-]+\\.${kind?.toLowerCase()} ${from}:${to}`))
    .waitFor();
  // The focus moves to the next useful button.
  await expect.poll(() => page.evaluate(`document.activeElement.textContent`), { timeout: 30_000 }).toBe('Remove last');
  await expect.poll(() => tooltipAt(place), { timeout: 30_000 }).toBe(`${kind} ${from} → ${to}, lost`);
  await page.getByRole('region', { name: 'Your changes' }).getByRole('button', { name: 'Remove last' }).click();
  await expect.poll(() => tooltipAt(place), { timeout: 30_000 }).toBe(arrived);
  await page.close();
});

it('requests only its own files, and logs no errors', () => {
  expect(opened.flatMap(({ errors }) => errors)).toEqual([]);
  expect(site.requests.filter((path) => !path.startsWith('/lockstep/'))).toEqual([]);
});
