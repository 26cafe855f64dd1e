/** What the Code view shows of a failure: the trace on each screen, and Python's output and limits. */
import { readFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { bullyInJavaScript, type CodeView, codeViewOf } from '../../helpers/browser/code-view.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';

let site: Site;
let browser: Browser;
let page: Page;
let code: CodeView;

beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
  ({ page } = await openPage(browser, { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' }));
  page.setDefaultTimeout(120_000);
  code = codeViewOf(page);
  await page.goto(site.url);
  await page.getByRole('button', { name: 'Code', exact: true }).click();
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

it('remarks on an old time in the output of a program that passes', async () => {
  await code.choose('berkeley', 'JavaScript');
  await code.write(
    readFileSync('test/programs/solutions/berkeley.mjs', 'utf8')
      .replace(/'\.\..*\//, "'./")
      .replace('this.adjust(by);', '{ this.adjust(by); console.log("New time:", this.clock); }'),
  );
  expect(await code.check()).toMatch(/Your program passed.*printed its old time.*const newClock/s);
});

it('shows each number of a scrolled diagram in full or not at all', async () => {
  const { cut, neverShown } = await page.locator('.run-diagram [role=img]').evaluate(async (scroller) => {
    const [names, plot] = scroller.children;
    const numbers = [...plot.querySelectorAll('text')].filter(
      (label) => /\d/.test(label.textContent) && Number(label.getAttribute('x')) < 900,
    );
    const edges = [names, scroller].map((element) => element.getBoundingClientRect().right);
    const crosses = ({ left, right }) => edges.some((x) => left < x - 1 && x + 1 < right);
    const visible = new Set();
    const cut = [];
    for (let left = 0; left < 900; left += 23) {
      scroller.scrollTo({ left });
      await new Promise(requestAnimationFrame);
      const shown = numbers.filter((label) => getComputedStyle(label).visibility === 'visible');
      cut.push(...shown.filter((label) => crosses(label.getBoundingClientRect())).map((label) => label.textContent));
      for (const label of shown) visible.add(label);
    }
    return { cut, neverShown: numbers.map((label) => !visible.has(label)) };
  });
  expect(cut).toEqual([]);
  expect(new Set(neverShown)).toEqual(new Set([false]));
});

it.each([
  [1366, 768, false],
  [911, 400, true],
  [390, 844, true],
])('at %d x %d, shows the result after Check, and opens a gap of the trace', async (width, height, isStacked) => {
  await code.choose('bully', 'JavaScript');
  await page.setViewportSize({ width, height });
  await code.write(
    bullyInJavaScript.replace("'coordinator') this.accept", "'coordinator' && peer >= this.leader) this.accept"),
  );
  await code.check();
  const message = await code.result.locator('.error-box b').boundingBox();
  expect(message.y).toBeGreaterThan(0);
  expect(message.y + message.height).toBeLessThan(height);
  const inputs = page.locator('td.trace-input');
  const input = await inputs.first().boundingBox();
  const actions = await page.locator('td.trace-actions').first().boundingBox();
  expect(actions.y > input.y).toBe(isStacked);
  expect(actions.x + actions.width).toBeLessThan(width);
  expect(await seriousViolationsOn(page)).toEqual([]);
  const trace = page.getByRole('table', { name: 'Trace' });
  const marks = await trace.locator('.trace-marked td.trace-mark').allTextContents();
  expect(marks.join('')).toBe('ABCDEF'.slice(0, Math.max(2, marks.length)));
  expect(await trace.textContent()).toMatch(/^time.*node.*input.*crashes.*to n\d.*is violated$/s);
  expect(await code.result.textContent()).toMatch(/received .*\([A-F]\)/);
  const gap = page.locator('.trace-gap button').first();
  const expected = (await inputs.count()) + Number(/\d+/.exec(await gap.textContent()));
  await gap.click();
  await expect.poll(() => inputs.count()).toBe(expected);
  expect(await trace.evaluate((table) => table === document.activeElement)).toBe(true);
});

it('shows the steps of the hint on the first screen, and leads to their rows and to the usual mistakes', async () => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await code.check();
  const steps = await page.getByRole('table', { name: 'Key steps' }).boundingBox();
  const pane = await code.result.boundingBox();
  expect(steps.y).toBeGreaterThan(pane.y);
  expect(steps.y + steps.height).toBeLessThan(pane.y + pane.height);
  await code.result.getByText('Usual mistakes').click();
  expect(await code.result.getByText('A timer still runs').isVisible()).toBe(true);
  await page.getByRole('button', { name: '(B)' }).click();
  const letter = page.locator('tr:focus .trace-mark');
  expect(await letter.textContent()).toBe('B');
  expect((await letter.boundingBox()).y).toBeLessThan(pane.y + pane.height);
});

describe('with Python', () => {
  beforeAll(() => code.choose('bully', 'Python'));

  it.each(['logging.basicConfig()', 'log.addHandler(logging.StreamHandler())'])(
    'shows each line of a logger once, also in a second check: %s',
    async (setUp) => {
      const lines = [
        'import logging',
        'from lockstep import Node, run',
        'log = logging.getLogger("mine")',
        setUp,
        'class A(Node):',
        '    def on_init(self): self.set_timer("later", 1)',
        '    def on_timer(self, name): log.warning("logged by %s.", self.id)',
        'run(A)',
      ];
      await code.write(lines.join('\n'));
      for (let checks = 0; checks < 2; checks += 1) {
        await code.check();
        const trace = await page.getByRole('table', { name: 'Trace' }).textContent();
        expect(trace.match(/logged by \d/g).toSorted()).toEqual(['logged by 1', 'logged by 2']);
      }
    },
  );

  it('lets a program set the encoding of its output', async () => {
    await code.write(
      'import sys\nsys.stdout.reconfigure(encoding="utf-8")\nfrom lockstep import Node, run\nclass A(Node): pass\nrun(A)',
    );
    expect(await code.check()).toContain('election.agreement');
  });

  it.each([
    ['from zoneinfo import ZoneInfo\nZoneInfo("Asia/Kolkata")', /^(?!.*Traceback).*Go to line 2.*no named time zones/s],
    ['from dateutil import parser', /Go to line 1.*No module named 'dateutil'.*no sockets/s],
  ])('names the limit that %j meets', async (text, expected) => {
    await code.write(text);
    expect(await code.check()).toMatch(expected);
  });
});
