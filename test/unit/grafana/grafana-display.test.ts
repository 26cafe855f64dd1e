/**
 * Properties of the dashboard JSON that decide what Grafana draws. The rules come from reading the source of Grafana's
 * packages (`@grafana/data` and `@grafana/ui` 13.2.3, `@grafana/prometheus` 13.1.4, `@grafana/scenes` 9.2.2) and of its
 * panels (revisions of unknown version):
 *
 * - A status history refuses more points than half its width in pixels, so the dashboards use state timelines.
 * - A timeline needs the colour mode `fixed`, because the default mode is continuous and has no legend.
 * - With `rowsFrame.yBucketScale`, a heatmap takes each `le` as a lower bound, and draws the counts one bucket too
 * high. - `palette-classic-by-name` hashes the name, so two series can collide, and two series of one node differ. -
 * The colour overrides match the start of a series' name, so that name must start with the node's. - Without an
 * `allValue`, "All" means only the values that Grafana fetched last.
 */
import { readFileSync } from 'node:fs';
import { parseEnv } from 'node:util';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseCluster } from '../../../services/common/cluster.ts';
import { assignHues, ledgerHue } from '../../../services/web/styles/hues.ts';
import { electionKinds, electionNames } from '../../../shared/elections/index.ts';
import { kindsOf, lockNames } from '../../../shared/locks/index.ts';
import { allValues, dashboards, panels } from './dashboards.ts';
import { substituteVariables } from './expressions.ts';

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const ofType = (type) => panels.filter((panel) => panel.type === type).map((panel) => [panel.title, panel]);
const titled = (title) => panels.find((panel) => panel.title === title);

const matches = ({ id, options }, name) =>
  id === 'byName' ? options === name : new RegExp(options.slice(1, -1)).test(name);

/** The value that a panel's overrides give to one property of a series. The last matching override wins. */
const overridden = ({ fieldConfig }, name, property) =>
  fieldConfig.overrides
    .filter(({ matcher }) => matches(matcher, name))
    .flatMap(({ properties }) => properties)
    .findLast(({ id }) => id === property)?.value;

const kindsOfElection = (name) => [...new Set([...electionKinds(name, 'classic'), ...electionKinds(name, 'safe')])];

describe('panel options', () => {
  test('no panel is a status history, which refuses more points than half its width in pixels', () => {
    expect(new Set(panels.map(({ type }) => type))).toEqual(
      new Set(['stat', 'timeseries', 'state-timeline', 'heatmap']),
    );
  });

  test.each(ofType('state-timeline'))(
    'timeline "%s" has a legend with a different colour for each state',
    (_, { fieldConfig, options }) => {
      expect(fieldConfig.defaults.color.mode).toBe('fixed');
      expect(options.legend.showLegend).toBe(true);
      const colours = Object.values(fieldConfig.defaults.mappings[0].options).map(({ color }) => color);
      expect(new Set(colours).size).toBe(colours.length);
    },
  );

  test.each(ofType('heatmap'))(
    'heatmap "%s" draws each bucket below its upper bound',
    (_, { options, targets, fieldConfig }) => {
      expect(options.rowsFrame).toEqual({ layout: 'auto' });
      expect(targets).toMatchObject([{ format: 'heatmap', legendFormat: '{{le}}' }]);
      // The buckets are in seconds; the cells are rates.
      expect([options.yAxis.unit, fieldConfig.defaults.unit]).toEqual(['s', undefined]);
    },
  );

  test.each(ofType('timeseries'))(
    'graph "%s" shows single samples, and does not hash names to colours',
    (_, { fieldConfig }) => {
      expect(fieldConfig.defaults).toMatchObject({
        color: { mode: 'palette-classic' },
        custom: { showPoints: 'auto', spanNulls: false },
      });
    },
  );

  test.each(ofType('timeseries'))(
    'every series that an override of "%s" names exists',
    (_, { fieldConfig, targets }) => {
      const named = fieldConfig.overrides.flatMap(({ matcher, properties }) => [
        ...(matcher.id === 'byName' ? [matcher.options] : []),
        ...properties.filter(({ id }) => id === 'custom.fillBelowTo').map(({ value }) => value),
      ]);
      expect(targets.map(({ legendFormat }) => legendFormat)).toEqual(expect.arrayContaining(named));
    },
  );
});

describe('the home dashboard', () => {
  const home = dashboards.find(({ uid }) => uid === 'lockstep-clocks');
  const open = home.panels.filter(({ type }) => type !== 'row');

  test('opens with the leader, the spread and the offsets, and collapses the rest', () => {
    expect(open.map(({ title }) => title)).toEqual(
      expect.arrayContaining(['Leader', 'Clock spread', 'Clock error', 'Offset from the leader']),
    );
    // 14 grid units are 532 pixels.
    expect(Math.max(...open.map(({ gridPos }) => gridPos.y + gridPos.h))).toBeLessThanOrEqual(14);
    for (const row of home.panels.slice(open.length)) expect(row).toMatchObject({ type: 'row', collapsed: true });
  });

  test.each(['Offset from the leader', 'Clock spread over time'])('"%s" shows 1 s and 0.3 ms on one axis', (title) => {
    const { type, linearThreshold } = titled(title).fieldConfig.defaults.custom.scaleDistribution;
    expect(type).toBe('symlog');
    // Grafana's symlog axis is asinh(value / linearThreshold).
    expect(Math.asinh(0.0003 / linearThreshold) / Math.asinh(1 / linearThreshold)).toBeGreaterThan(0.15);
  });

  test('does not stretch the axis of the clock error to zero', () => {
    expect(
      Object.keys(titled('Clock error').fieldConfig.defaults.custom).filter((key) => key.startsWith('axisSoft')),
    ).toEqual([]);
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
    .filter(({ type }) => type !== 'state-timeline')
    .flatMap((panel) => panel.targets.map(({ legendFormat }) => ({ panel, legendFormat })))
    .filter(({ legendFormat }) => /\{\{(node|peer)\}\}/.test(legendFormat));

  test.each(Object.entries(clusters))('every series of a node in %s has its web UI colour', (_, text) => {
    const { cluster } = parseCluster(text);
    const nodes = [...assignHues(cluster), { name: 'ledger', hue: ledgerHue }];
    expect(new Set(nodes.map(({ hue }) => hues[hue])).size).toBe(cluster.length);
    expect(nodeSeries.length).toBeGreaterThan(20);
    for (const { panel, legendFormat } of nodeSeries)
      for (const { name, hue } of nodes) {
        const series = legendFormat.replace(/\{\{(node|peer)\}\}/, name).replaceAll(/\{\{\w+\}\}/g, 'sols');
        expect(overridden(panel, series, 'color'), `${panel.title}: ${series}`).toEqual({
          mode: 'fixed',
          fixedColor: hues[hue],
        });
      }
  });

  test('a node does not take the colour of a node whose name is a prefix of its own', () => {
    expect(overridden(titled('Clock error'), 'mit-2', 'color')).toBeUndefined();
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

  test.each(electionNames)('each message kind of %s has its own colour, shared with its expected count', (name) => {
    const coloursOf = (suffix) =>
      kindsOfElection(name).map(
        (kind) => overridden(titled('Election messages by type'), kind + suffix, 'color').fixedColor,
      );
    expect(new Set(coloursOf('')).size).toBe(kindsOfElection(name).length);
    expect(coloursOf(' expected')).toEqual(coloursOf(''));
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
