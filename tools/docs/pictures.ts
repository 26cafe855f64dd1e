/**
 * Takes the screenshots in docs/pictures from real runs: `npm run pictures`. The script starts a cluster, kills its
 * leader and partitions its network. Each screenshot waits for the state that it shows.
 *
 * `npm run pictures -- FOLDER` takes screenshots of many more states, for review after a change: in two sizes, dark and
 * light. With `first-buttons` after the folder, it takes only the main views after Scramble, Kill the leader and Restart.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { recordAnimation } from '../../test/helpers/browser/animation.ts';
import { startChromium } from '../../test/helpers/browser/chromium.ts';
import { type Lab, startLab } from '../../test/helpers/browser/lab.ts';
import { showView } from '../../test/helpers/browser/navigation.ts';
import { serveSite } from '../../test/helpers/browser/site.ts';
import { buildWebUi } from '../web-builds.ts';

const [folder, only] = process.argv.slice(2);
const inDocs = ['start', 'overview', 'clocks'];
const laptop = { width: 1366, height: 768 };
const screens = [{ width: 1920, height: 1080 }, laptop];
const phones = [{ width: 390, height: 844 }];

buildWebUi();
const browser = await startChromium();
const page = await browser.newPage({ viewport: laptop, colorScheme: 'light' });
page.setDefaultTimeout(60_000);

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const node = (name: string) => page.locator('.node', { has: page.getByText(name, { exact: true }) });
const waitForMessage = (kind: RegExp, nth = 0) =>
  page.getByRole('list', { name: 'Messages in transit' }).getByText(kind).nth(nth).waitFor({ state: 'attached' });

async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

async function show(name: string): Promise<void> {
  await showView(page, name);
  await page.locator(':is(main, .pictures) > p.waiting').waitFor({ state: 'detached' });
  await page.evaluate('document.activeElement.blur()');
}

/** Moves the pointer to a position in an element, given as fractions of its width and height. */
async function movePointer(selector: string, across: number, down: number): Promise<void> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await page.locator(selector).boundingBox()) ?? {};
  await page.mouse.move(x + width * across, y + height * down, { steps: 2 });
}

async function save(path: string): Promise<void> {
  await page.screenshot({ path });
  process.stdout.write(`${path}\n`);
}

/** `around` wraps the screenshots of each size, for steps that must be repeated after a resize. */
async function screenshot(
  name: string,
  sizes = screens,
  around = (take: () => Promise<void>) => take(),
): Promise<void> {
  await page.mouse.move(0, 0);
  if (folder === undefined) return inDocs.includes(name) ? save(`docs/pictures/${name}.png`) : undefined;
  for (const size of sizes) {
    await page.setViewportSize(size);
    await around(async () => {
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme });
        // Wait for colour transitions and for the canvases to be repainted.
        await page.waitForTimeout(500);
        await save(join(folder, `${name}-${size.width}-${colorScheme}.png`));
      }
    });
  }
  await page.setViewportSize(laptop);
}

const waitForWin = (winner: string, ageS: number): Promise<void> =>
  page
    .locator('hgroup', { hasText: `${winner} won` })
    .getByText(new RegExp(`^${ageS}.s ago`))
    .waitFor();

/** Waits until the Overview's chart has that many seconds of teeth. */
const waitForStartAge = (ageS: number): Promise<void> =>
  page.getByText(new RegExp(`^The cluster started ${ageS}.s ago`)).waitFor();

async function waitForEntries(lab: Lab, min: number): Promise<void> {
  while (((await lab.state()).mutex?.entries ?? 0) < min) await page.waitForTimeout(500);
}

const heading = (name: string | RegExp) => page.getByRole('heading', { name }).waitFor();

async function overview(lab: Lab): Promise<void> {
  await heading(/^The members agree/);
  await waitForStartAge(30);
  await waitForEntries(lab, 20);
  await screenshot('start', [...phones, ...screens]);
  await button('Kill the leader').click();
  await waitForWin('sols', 9);
  await screenshot('overview', [...phones, ...screens]);
  await button('Restart master').click();
  await heading('master is the leader');
  await show('Cluster');
}

/** A whole minute of teeth, which part in a partition and meet again. */
async function clocks(lab: Lab): Promise<void> {
  await show('Clocks');
  await heading(/^Round 5:/);
  await lab.command('partition', 'kmc,tapmi/mit,sols,master,mobile,laptop,ledger', '15s');
  await page.locator('.minute-chart .change', { hasText: 'heal' }).waitFor();
  await page.locator('.minute-chart .change', { hasText: 'The cluster started' }).waitFor({ state: 'detached' });
  await heading(/^The members agree/);
  await screenshot('clocks', [...phones, ...screens]);
}

/** One minute of the Overview's chart with the events that chapter 2 lists. */
async function fiveEvents(lab: Lab): Promise<void> {
  const mark = (text: string) => page.locator('.minute-chart .change', { hasText: text });
  await waitForStartAge(20);
  const steps = [
    [8, 'kill', 'master'],
    [7, 'restart', 'master'],
    [12, 'partition', 'mit,sols/kmc,tapmi,master,mobile,laptop,ledger'],
    [9, 'heal'],
    [0, 'switch', 'clock=cristian'],
  ] as const;
  for (const [waitS, verb, ...args] of steps) {
    await lab.command(verb, ...args);
    await page.waitForTimeout(1_000 * waitS);
  }
  await mark('The cluster started').waitFor({ state: 'detached' });
  await page.waitForTimeout(10_000);
  await page.locator('.picture-clocks').screenshot({ path: join(folder ?? 'docs/pictures', 'five-events.png') });
}

async function firstButtons(lab: Lab): Promise<void> {
  await heading(/^The members agree/);
  await waitForEntries(lab, 25);
  await button('Scramble the clocks').click();
  await heading(/^The clocks are converging/);
  await heading(/^The members agree/);
  await button('Kill the leader').click();
  await waitForWin('sols', 3);
  await button('Restart master').click();
  await waitForWin('master', 3);
  for (const name of ['Overview', 'Clocks', 'Elections', 'Lock', 'Verdicts']) {
    await show(name);
    if (name === 'Lock') await heading(/Entry and exit took/);
    await page.waitForTimeout(500);
    await save(join(folder ?? '', `${name.toLowerCase()}.png`));
  }
}

async function calm(lab: Lab): Promise<void> {
  await node('master').locator('.crown').waitFor();
  await waitForEntries(lab, 10);
  await press('.');
  await screenshot('own-seconds');
  await press('End');
  await page.getByText(/^All is well/).waitFor();
  await show('Cluster');
  // Wait until the start-up has scrolled out of the space-time diagram.
  await waitForEntries(lab, 40);
  await page.locator('.now .sentence.good').waitFor();
  await waitForMessage(/WRITE from/);
  await screenshot('cluster', [...phones, ...screens]);
  for (const [name, key] of Object.entries({ lecturer: 'l' })) {
    await press(key);
    await screenshot(name);
    await press(key);
  }
}

/** Shows the causal cone of a message for which heartbeats make the cone wider. */
async function cone(): Promise<void> {
  await press('.', '+', '+');
  const toggled = async (): Promise<string | null> => {
    await button('Visible messages only').click();
    return page.locator('.caused').textContent();
  };
  for (let at = 0.7; at > 0; at -= 0.004) {
    await movePointer('.diagram .picture', at, 0.7);
    if ((await page.locator('.tip').count()) === 0) continue;
    await page.mouse.down();
    await page.mouse.up();
    // The button is off while the cone crosses a restart.
    if (await button('Visible messages only').isDisabled()) continue;
    const drawnOnly = await toggled();
    if ((await toggled()) !== drawnOnly) break;
  }
  await screenshot('cone');
  await press('Escape', '-', '-', 'End');
}

async function election(lab: Lab): Promise<void> {
  await lab.command('kill', 'master');
  await show('Elections');
  await page.getByRole('heading', { name: /^Last election: sols won/ }).waitFor();
  await press('z');
  await page.locator('.strip').waitFor();
  await press(',');
  await screenshot('election');
  await press('End');
  await show('Elections');
  await screenshot('elections');
  await show('Cluster');
  await lab.command('restart', 'master');
  await node('master').locator('.crown').waitFor();
}

async function split(lab: Lab): Promise<void> {
  await page.getByRole('switch', { name: 'Operate' }).click();
  await screenshot('dividing-line', screens, async (take) => {
    await movePointer('.stage', 0.38, 0.03);
    await page.mouse.down();
    await movePointer('.stage', 0.56, 0.7);
    await take();
    await page.mouse.up();
    await page.getByRole('dialog').waitFor();
    await press('Escape');
  });
  await lab.command('partition', 'kmc,mit,mobile/tapmi,sols,master,laptop,ledger', '60s');
  await page.locator('.node .crown').nth(1).waitFor();
  await waitForMessage(/: cut$/);
  await screenshot('split');
  for (const name of ['Verdicts', 'History']) {
    await show(name);
    await screenshot(name.toLowerCase(), [...phones, ...screens]);
  }
  await show('Cluster');
  await lab.stop();
  await page.locator('.line.reconnecting').waitFor();
  await screenshot('lost-line');
}

/** All members request the lock all the time. */
const crowded = { MUTEX: 'ricart-agrawala', MUTEX_THINK_MS: '1', MUTEX_HOLD_MS: '1:2', MUTEX_YIELDS: 'off' };
async function crowd(lab: Lab): Promise<void> {
  await waitForEntries(lab, 900);
  await show('Cluster');
  await press('-', '-');
  await screenshot('zoomed-out');
  await lab.command('switch', 'mutex=maekawa');
  await show('Lock');
  await page
    .getByText(/each other: a deadlock/)
    .first()
    .waitFor();
  await screenshot('wait-circle');
}

async function inCluster(...parts: readonly ((lab: Lab) => Promise<void>)[]): Promise<void> {
  const lab = await startLab();
  try {
    await page.goto(lab.url);
    for (const part of parts) await part(lab);
  } finally {
    await lab.stop();
  }
}

/** The rounds draw their teeth above the start, the leader is killed, and another is elected and goes on with the rounds. */
async function story(): Promise<void> {
  await waitForStartAge(26);
  await button('Kill the leader').click();
  await waitForWin('sols', 9);
}

async function inSite(): Promise<void> {
  const site = await serveSite();
  try {
    await page.goto(site.url);
    await waitForStartAge(16);
    if (folder === undefined) return await recordAnimation(page, 'docs/pictures/story.gif', story);
    await screenshot('home', [...phones, ...screens]);
    await page.goto('about:blank');
    await page.goto(`${site.url}#view=lab`);
    await page.getByText('Compare a broken algorithm with a correct one').click();
    await button(/^A network partition/).click();
    await page.getByRole('row', { name: /^messages delivered/ }).waitFor();
    await node('tapmi').locator('.crown').waitFor();
    await page.locator('.transport .play').click();
    await screenshot('lab');
  } finally {
    await site.stop();
  }
}

try {
  mkdirSync(folder ?? 'docs/pictures', { recursive: true });
  if (only === 'first-buttons') await inCluster(firstButtons);
  else {
    await inCluster(overview, ...(folder === undefined ? [] : [calm, cone, election, split]));
    await inCluster(clocks);
    await inCluster(fiveEvents);
    await inSite();
    Object.assign(process.env, crowded);
    if (folder !== undefined) await inCluster(crowd);
  }
} finally {
  await browser.close();
}
