/**
 * Properties of the dashboard JSON that decide what Grafana draws. The rules come from reading the source of Grafana's
 * packages (`@grafana/data` and `@grafana/ui` 13.2.3, `@grafana/prometheus` 13.1.4, `@grafana/scenes` 9.2.2) and of its
 * panels (revisions of unknown version):
 *
 * - The colour overrides match the start of a series' name, so that name must start with the node's.
 * - Without an `allValue`, "All" means only the values that Grafana fetched last.
 */
import { readFileSync } from 'node:fs';
import { parseEnv } from 'node:util';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseCluster } from '../../services/common/cluster.ts';
import { electionKinds, electionNames } from '../../shared/algorithms/elections/index.ts';
import { kindsOf, lockNames } from '../../shared/algorithms/locks/index.ts';
import { assignHues, ledgerHue } from '../../shared/monitor/steps/hues.ts';
import { type Metric, metrics } from '../../shared/runtime/metrics/metrics.ts';
import { allValues, dashboards, fixedColourOf, panels } from '../helpers/grafana/dashboards.ts';
import { rangeSeconds, substituteVariables } from '../helpers/grafana/expressions.ts';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const ofType = (type) => panels.filter((panel) => panel.type === type).map((panel) => [panel.title, panel]);
const titled = (title) => panels.find((panel) => panel.title === title);

const kindsOfElection = (name) => [...new Set([...electionKinds(name, 'classic'), ...electionKinds(name, 'safe')])];

/** In pixels, in a window of 1366 with Grafana's menu and sidebar. */
const widthOf = ({ gridPos }) => (gridPos.w * 952) / 24 - 8;
const widthOfLetter = (letter) =>
  /[ ijl,:]/.test(letter) ? 3.7 : /[frt()]/.test(letter) ? 5.5 : /[A-Zmw]/.test(letter) ? 11.5 : 8.4;
const estimateWidth = (title) => [...title].reduce((sum, letter) => sum + widthOfLetter(letter), 0);

describe('panel options', () => {
  test('every title fits into its panel on a small laptop', () => {
    // The icons and margins take 91 pixels.
    const cut = panels.filter((panel) => 91 + estimateWidth(panel.title) > widthOf(panel));
    expect(cut.map(({ title }) => title)).toEqual([]);
  });

  test('"Not running" has a line of at least 20 pixels for each of the eight nodes', () => {
    const lists = panels.filter(({ title }) => title === 'Not running');
    expect(lists.map(({ options }) => options.orientation)).toEqual(['horizontal', 'horizontal']);
    for (const { gridPos } of lists) expect((38 * gridPos.h - 48) / 8).toBeGreaterThanOrEqual(20);
  });

  test.each(ofType('state-timeline'))(
    'timeline "%s" names its states, and a legend has a different colour for each',
    (_, { fieldConfig, options }) => {
      if (!options.legend.showLegend) return expect(options.showValue).toBe('auto');
      const colours = Object.values(fieldConfig.defaults.mappings[0].options).map(({ color }) => color);
      expect(new Set(colours).size).toBe(colours.length);
    },
  );
});

describe.each(dashboards.map((dashboard) => [dashboard.uid, dashboard]))('the first screen of %s', (_, dashboard) => {
  const [heading, ...rest] = dashboard.panels;
  const open = rest.filter(({ type }) => type !== 'row');

  test('begins with a question and a command to try, and collapses what does not fit into a window of 657 pixels', () => {
    expect(heading).toMatchObject({
      type: 'row',
      collapsed: false,
      title: expect.stringMatching(/\?$/),
    });
    const texts = open.filter(({ type }) => type === 'text');
    // Grafana cuts off inline code that is wider than its panel.
    const command = texts[0].gridPos.w === 24 ? /`docker compose .+`$/ : /\n\*\*docker compose [^`]+\*\*$/;
    expect(texts).toMatchObject([{ options: { content: expect.stringMatching(command) } }]);
    // Grafana's own bars take 104 pixels, and a grid unit takes 38.
    expect(104 + 38 * Math.max(...open.map(({ gridPos }) => gridPos.y + gridPos.h))).toBeLessThanOrEqual(657);
    for (const row of rest.slice(open.length)) expect(row).toMatchObject({ type: 'row', collapsed: true });
  });

  test('says how to undo a kill or a cut', () => {
    const { content } = open.find(({ type }) => type === 'text').options;
    expect(content.includes('compose restart master')).toBe(content.includes('kill master'));
    expect(content.includes('lockstep heal')).toBe(content.includes('partition'));
  });

  test('leaves each graph room for its lines', () => {
    for (const { title, gridPos } of open.filter(({ type }) => type === 'timeseries'))
      expect(gridPos.h, title).toBeGreaterThanOrEqual(7);
  });

  test('has the time range that the tests of its queries assume', () =>
    expect(dashboard.time.from).toBe(`now-${rangeSeconds / 60}m`));
});

describe('the home dashboard', () => {
  const [, offsets, timeline, , , numbers] = dashboards.find(({ uid }) => uid === 'lockstep-clocks').panels;

  test('has the timeline right under that graph, on the same time axis', () => {
    const { x, y, w, h } = offsets.gridPos;
    expect(timeline).toMatchObject({ type: 'state-timeline', gridPos: { x, w, y: y + h } });
    expect(timeline.fieldConfig.defaults.custom.axisWidth).toBe(offsets.fieldConfig.defaults.custom.axisWidth);
  });

  test('has room for the offsets of ten members and two devices, in three rows of four', () => {
    expect(widthOf(numbers) / 4).toBeGreaterThanOrEqual(56);
    // The title and the margin take 48 pixels.
    expect((38 * numbers.gridPos.h - 48) / 3).toBeGreaterThanOrEqual(44);
  });

  test('gives more than half of the first screen to the graph of offsets and its timeline', () => {
    const { w, y, h } = timeline.gridPos;
    expect((w * (offsets.gridPos.h + h)) / (24 * (y + h))).toBeGreaterThan(0.5);
  });
});

describe('colours', () => {
  const [darkTheme] = read('services/web/styles/tokens.css').split('@media');
  const hues = Object.fromEntries(
    [...darkTheme.matchAll(/--hue-(\d+): (#\w+)/g)].map(([, hue, value]) => [hue, value]),
  );
  const clusters = {
    'docker-compose.yml': /:-(.+)\}/.exec(
      parse(read('docker-compose.yml'), { merge: true }).services.kmc.environment.CLUSTER,
    )[1],
    'ten.env': parseEnv(read('ten.env')).CLUSTER,
  };
  const nodeSeries = panels
    .filter(({ type, options }) => type === 'timeseries' || options.textMode === 'value_and_name')
    .flatMap((panel) => panel.targets.map(({ legendFormat }) => ({ panel, legendFormat })))
    .filter(({ legendFormat }) => /\{\{(node|peer)\}\}/.test(legendFormat));

  test.each(Object.entries(clusters))('every series of a node in %s has its web UI colour', (_, text) => {
    const { cluster } = parseCluster(text);
    const nodes = [...assignHues(cluster), { name: 'ledger', hue: ledgerHue }];
    expect(new Set(nodes.map(({ hue }) => hues[hue])).size).toBe(cluster.length);
    expect(nodeSeries).not.toEqual([]);
    for (const { panel, legendFormat } of nodeSeries)
      for (const { name, hue } of nodes) {
        const series = legendFormat.replace(/\{\{(node|peer)\}\}/, name).replaceAll(/\{\{\w+\}\}/g, 'sols');
        expect(fixedColourOf(panel, series), `${panel.title}: ${series}`).toBe(hues[hue]);
      }
  });

  test('a node does not take the colour of a node whose name is a prefix of its own', () => {
    expect(['mit', 'mit-2'].map((name) => fixedColourOf(titled('Term of each node'), name))).toEqual([
      hues[2],
      undefined,
    ]);
  });

  test.each([
    [5, 2, [1, 2, 3, 4, 5, 6, 7]],
    [10, 2, [1, 2, 3, 4, 5, 8, 9, 10, 11, 12, 6, 7]],
    [2, 3, [1, 2, 6, 7, 3]],
    [13, 0, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 1]],
  ])('%i members and %i devices get the hues %j', (members, devices, expected) => {
    const cluster = Array.from({ length: members + devices }, (_, id) => ({
      id,
      role: id < members ? 'member' : 'device',
    }));
    expect(assignHues(cluster.toReversed()).map(({ hue }) => hue)).toEqual(expected);
  });

  test.each(electionNames)('each message kind of %s has its own colour', (name) => {
    const panel = titled('Election messages sent in the last 10 s');
    const colours = kindsOfElection(name).flatMap((kind) => fixedColourOf(panel, kind) ?? []);
    expect(new Set(colours).size).toBe(kindsOfElection(name).length);
  });

  test.each<[string, Metric['labels'][string] | undefined]>([
    ['Synchronisation rounds in 10 s', metrics.lockstep_sync_rounds_total.labels.result],
    ['Lock incidents in the last 10 s', metrics.lockstep_mutex_incidents_total.labels.what],
    ['Messages per second', metrics.lockstep_messages_total.labels.outcome],
  ])('each series of "%s" has a fixed colour of its own', (title, values = []) => {
    const names = [...values];
    expect(new Set(names.flatMap((name) => fixedColourOf(titled(title), name) ?? [])).size).toBe(names.length);
  });

  test.each([
    ['Leader', 2],
    ['Overlaps', 1],
  ])('"%s" is red from %i on, as in the web UI', (title, value) => {
    expect(titled(title).fieldConfig.defaults.thresholds.steps.at(-1)).toEqual({ color: 'red', value });
  });

  test('a blocked lock, which counts nothing, leaves no figure green', () => {
    const stats = dashboards.find(({ uid }) => uid === 'lockstep-mutex').panels.filter(({ type }) => type === 'stat');
    const colours = stats.map(({ title, fieldConfig }) => {
      const figure = title === 'Waiting' ? 1 : 0;
      return fieldConfig.defaults.thresholds.steps.findLast(({ value }) => figure >= value).color;
    });
    expect(new Set(colours)).toEqual(new Set(['text', 'orange']));
  });

  test('a figure that stays zero while no member runs is not green', () => {
    const green = ofType('stat').filter(([, { fieldConfig }]) =>
      fieldConfig.defaults.thresholds.steps.some(({ color }) => color === 'green'),
    );
    // The first then names the members, and the second has no value, because it reads the members' own metrics.
    expect([...new Set(green.map(([, { title }]) => title))].toSorted()).toEqual(['Not running', 'Waiting']);
  });

  test('of the past, only a bug and a node that does not run are red, as in the web UI', () => {
    for (const { type, title, fieldConfig } of panels.filter(({ type }) => type !== 'stat')) {
      const red = JSON.stringify(fieldConfig).match(/(?:"text":"[^"]+",)?"\w+":"(?:\w+-)*red"/g) ?? [];
      const states = JSON.stringify(fieldConfig).match(/"text":"(?:bug|not running|down|paused|unreachable)"/g) ?? [];
      expect(red, `${type} ${title}`).toEqual(states.map((state) => `${state},"color":"red"`));
    }
  });
});

describe('"All"', () => {
  const selects = (pattern, values) =>
    values.filter((value) => new RegExp(`^(?:${substituteVariables(pattern)})$`).test(value));
  const kinds = { election: electionNames.flatMap(kindsOfElection), mutex: lockNames.flatMap(kindsOf) };

  test('never depends on the values that Grafana has fetched', () => {
    const variables = dashboards.flatMap(({ templating }) => templating.list).filter(({ includeAll }) => includeAll);
    expect(variables.filter(({ name, allValue }) => !allValue || allValue !== allValues[name])).toEqual([]);
  });

  test.each([
    ['election', electionNames],
    ['mutex', lockNames],
  ])('selects every %s algorithm and only their message kinds', (variable, names) => {
    expect(selects(`$${variable}`, names)).toEqual(names);
    expect(selects(`$${variable}[.].+`, [...kinds.election, ...kinds.mutex, 'berkeley.poll', 'ledger.write'])).toEqual(
      kinds[variable],
    );
  });
});
