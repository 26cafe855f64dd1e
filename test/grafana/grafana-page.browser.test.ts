/** Tests the check that runs against real Grafana, on small pages with Grafana's test ids. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startChromium } from '../helpers/browser/chromium.ts';
import { checkDashboard } from '../helpers/e2e/grafana-page.ts';

let browser;
let page;
beforeAll(async () => {
  browser = await startChromium();
  page = await browser.newPage();
});
afterAll(() => browser?.close());

const model = (type, title, defaults = {}, more = {}) => ({ type, title, fieldConfig: { defaults }, ...more });
const panel = (title, content, header = '') =>
  `<section data-testid="data-testid Panel header ${title}">${header}<div data-testid="data-testid panel content">${content}</div></section>`;
const plot = '<div data-testid="uplot-main-div"><canvas></canvas></div>';
const graph = `${plot}<div data-testid="data-testid VizLegend series kmc">kmc</div>`;

async function check(panels, html, timeoutMs = 0) {
  await page.setContent(html);
  return checkDashboard(page, { uid: 'test', panels }, timeoutMs);
}

test.each([
  ['timeseries', graph],
  ['state-timeline', graph],
  ['stat', 'master'],
  ['timeseries', 'None'],
])('accepts a %s panel that shows %s', async (type, content) => {
  expect(await check([model(type, 'A', { noValue: 'None' })], panel('A', content))).toEqual([]);
});

test.each([
  ['an empty page', 'timeseries', '', 'is not on the page'],
  [
    'a failed query',
    'timeseries',
    panel('A', graph, '<button data-testid="data-testid Panel status error"></button>'),
    'shows an error',
  ],
  [
    'a crashed panel',
    'stat',
    panel('A', '<div data-testid="data-testid Alert error">An unexpected error happened</div>'),
    'shows an error',
  ],
  ['a graph without data', 'timeseries', panel('A', 'No data'), 'shows no plot'],
  [
    'a message in place of the plot',
    'state-timeline',
    panel('A', 'Too many points to visualize properly.'),
    'shows no plot',
  ],
  ['a timeline without a legend', 'state-timeline', panel('A', plot), 'has no legend'],
  ['a stat without a value', 'stat', panel('A', '–'), 'shows no value'],
  ['a blank stat', 'stat', panel('A', ''), 'shows no value'],
  ['a stat whose plugin is loading', 'stat', panel('A', 'Loading plugin panel...'), 'shows no value'],
])('rejects %s', async (_, type, html, problem) => {
  expect(await check([model(type, 'A', type === 'stat' ? { noValue: '–' } : {})], html)).toEqual([
    expect.stringContaining(`"A" ${problem}`),
  ]);
});

test('expands collapsed rows and checks their panels', async () => {
  const rows = ['A', 'B'].map((title) => ({ type: 'row', panels: [model('timeseries', title)] }));
  const row = (label, title) =>
    `<button aria-label="${label}" onclick="this.replaceWith(this.nextSibling.content)">row</button><template>${panel(title, graph)}</template>`;
  expect(await check(rows, row('Expand row Drift', 'A') + row('Expand row with title Bounds', 'B'), 60_000)).toEqual(
    [],
  );
  expect(await check(rows, '')).toHaveLength(2);
});

test('refuses a dashboard without panels', () => expect(check([], '')).rejects.toThrow('no panels'));
