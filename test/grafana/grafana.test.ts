/**
 * Checks the dashboards, the provisioning and the Prometheus configuration against the metric registry and each other.
 * A panel that queries an unknown metric stays empty, which looks like a healthy cluster.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { files } from '../../grafana/build/files.ts';
import { sideBySide } from '../../grafana/build/layout.ts';
import { timeSeries } from '../../grafana/build/panels.ts';
import { dashboardUrl } from '../../services/web/text/dashboards.ts';
import { type MetricName, metrics } from '../../shared/runtime/metrics/metrics.ts';
import { withTargetsFromFile } from '../../tools/build/prometheus-config.ts';
import { dashboards, panels, panelsOf } from '../helpers/grafana/dashboards.ts';
import { alerts, findErrors, metricsIn } from '../helpers/grafana/expressions.ts';

const at = (path: string): URL => new URL(`../../${path}`, import.meta.url);
const yaml = (path: string) => parse(readFileSync(at(path), 'utf8'), { merge: true });

/** Metrics that no panel or alert queries. They are for a user's own queries, unless a comment says otherwise. */
const elsewhere: readonly MetricName[] = [
  // Gives the dashboards the URL of the console.
  'lockstep_console_info',
  'lockstep_build_info',
  'lockstep_clock_offset_steady_bound_seconds',
  'lockstep_clock_drift_estimate_ratio',
  'lockstep_clock_frequency_correction_ratio',
  'lockstep_clock_correction_pending_seconds',
  'lockstep_clock_slewed_seconds_total',
  'lockstep_clock_steps_total',
  'lockstep_sync_samples_discarded_total',
  'lockstep_sync_round_trip_seconds',
  'lockstep_sync_root_delay_seconds',
  'lockstep_sync_root_dispersion_seconds',
  'lockstep_sync_last_success_timestamp_seconds',
  'lockstep_peer_offset_seconds',
  'lockstep_peer_round_trip_seconds',
  'lockstep_peer_line_exchanges',
  'lockstep_peer_send_queue_bytes',
  'lockstep_peer_reconnects_total',
  'lockstep_peer_auth_failures_total',
  'lockstep_messages_expected',
  'lockstep_frames_rejected_total',
  'lockstep_ntp_requests_total',
  'lockstep_election_duration_seconds',
  'lockstep_mutex_hold_seconds',
  'lockstep_console_viewers',
  'lockstep_console_frames_dropped_total',
  'lockstep_console_events_unreadable_total',
];

describe('expressions', () => {
  test.each(panels.map((panel) => [panel.title, panel] as const))('of "%s" are valid', (_, { targets }) => {
    expect(targets.length).toBeGreaterThan(0);
    expect(targets.flatMap(({ expr }) => findErrors(expr))).toEqual([]);
  });

  test.each(panels.map((panel) => [panel.title, panel] as const))(
    'of "%s" neither lose nor extrapolate events if the step is long',
    (_, { type, targets }) => {
      if (type === 'stat') return;
      for (const { expr } of targets) {
        // An event between two steps is lost, unless a subquery samples every second or the range is in minutes.
        const [, over = expr] = /^(?:max|avg)_over_time\((.+)\[\$__interval:1s\] offset -1ms\)$/.exec(expr) ?? [];
        if (over === expr) expect(expr).not.toMatch(/\[\d+s\]/);
        // `increase` extrapolates.
        expect(over).not.toContain('increase(');
      }
    },
  );

  test('of tiles that show a name always have one', () => {
    const named = panels.filter(({ options }) => options.textMode === 'name');
    const without = named.filter(
      ({ targets }) => !targets.every(({ expr }) => expr.includes('or on () label_replace(vector(0)')),
    );
    expect(named).not.toEqual([]);
    expect(without.map(({ title }) => title)).toEqual([]);
  });

  test('of variables are valid', () => {
    const definitions = dashboards.flatMap(({ templating }) => templating.list.map(({ definition }) => definition));
    // A variable reads only the labels of a counter, so a range is added to pass the check.
    expect(
      definitions
        .flatMap((each) => findErrors(each.replace(/label_values\((lockstep_\w+_total),/, 'label_values($1[1s],')))
        .filter(Boolean),
    ).toEqual([]);
  });

  test('use every metric that is not listed here', () => {
    const used = new Set([
      ...panels.flatMap(({ targets }) => targets.flatMap(({ expr }) => metricsIn(expr))),
      ...alerts.flatMap(({ expr }) => metricsIn(expr)),
    ]);
    const unused = Object.keys(metrics).filter((name) => !used.has(name));
    expect(unused.sort()).toEqual(elsewhere.toSorted());
  });

  test.each([
    ['an unknown metric', 'max(lockstep_clock_skew_seconds)'],
    ['an unknown label', 'lockstep_clock_state{status="unknown"}'],
    ['an unknown label value', 'lockstep_clock_state{state="free-running"}'],
    ['a histogram as a number', 'rate(lockstep_sync_round_trip_seconds[5s])'],
    ['a counter as a number', 'lockstep_sync_rounds_total{result="ok"}'],
    [
      'a difference of two different counters',
      'lockstep_stalls_total{node="mit"} - last_over_time(lockstep_stalls_total[2m] offset 10s)',
    ],
    ['buckets of a counter', 'rate(lockstep_sync_rounds_total_bucket[5s])'],
    ['an unknown label value among several', 'increase(lockstep_messages_total{outcome=~"dropped|lost"}[5s])'],
    ['an unknown recorded series', 'cluster:lockstep_election_is_leader:max'],
  ])('with %s are caught', (_, expr) => expect(findErrors(expr)).toHaveLength(1));
});

describe('dashboards', () => {
  test('are committed as they are built: npm run generate', () => {
    expect(readdirSync(at('grafana/dashboards')).sort()).toEqual(files.map(([name]) => name).sort());
    for (const [name, text] of files) expect(readFileSync(at(`grafana/dashboards/${name}`), 'utf8'), name).toBe(text);
  });

  test('have unique uids', () => expect(new Set(dashboards.map(({ uid }) => uid)).size).toBe(files.length));

  test('include the one that the web UI links to, with the variable that the link sets', () => {
    const { pathname, searchParams } = new URL(dashboardUrl('http://localhost:3000', undefined, 'mit'));
    const linked = dashboards.find(({ uid }) => pathname === `/d/${uid}`);
    const set = linked.templating.list.filter(({ name }) => searchParams.get(`var-${name}`) === 'mit');
    expect(set).toHaveLength(1);
    expect(set[0].skipUrlSync).toBeFalsy();
  });

  test.each(dashboards.map((dashboard) => [dashboard.uid, dashboard] as const))(
    '%s: every panel has a unique id, its own place and a description',
    (_, dashboard) => {
      const rows = dashboard.panels.filter(({ type }) => type === 'row');
      const all = [...dashboard.panels, ...rows.flatMap((row) => row.panels)];
      expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
      expect(new Set(all.map(({ title }) => title)).size).toBe(all.length);
      for (const { title, description } of panelsOf(dashboard)) expect(description, title).toMatch(/\.$/);
      // An expanded row pushes the rows below it down, so its panels can only collide with what is above them.
      const views = [
        dashboard.panels,
        ...rows.map((row) => [...dashboard.panels.slice(0, dashboard.panels.indexOf(row) + 1), ...row.panels]),
      ];
      for (const view of views) {
        const taken = new Map<string, string>();
        for (const { title, gridPos } of view)
          for (let x = gridPos.x; x < gridPos.x + gridPos.w; x += 1)
            for (let y = gridPos.y; y < gridPos.y + gridPos.h; y += 1) {
              expect(x).toBeLessThan(24);
              expect(taken.get(`${x},${y}`), `${title} lies on another panel`).toBeUndefined();
              taken.set(`${x},${y}`, title);
            }
      }
    },
  );

  test.each(dashboards.map((dashboard) => [dashboard.uid, dashboard] as const))(
    '%s: has a node selector that its panels obey',
    (_, dashboard) => {
      expect(dashboard.templating.list.map(({ name }) => name)).toContain('node');
      const queries = panelsOf(dashboard).flatMap(({ targets }) => targets.map(({ expr }) => expr));
      expect(queries.join()).toContain('=~"$node');
    },
  );

  test('have an algorithm selector if they need one, with a name of its own', () => {
    const everywhere = ['node', 'console', '__interval', '__range'];
    const choices = dashboards.map(({ templating }) =>
      templating.list.map(({ name }) => name).filter((name) => !everywhere.includes(name)),
    );
    const used = dashboards.map((dashboard) => {
      const text = panelsOf(dashboard)
        .flatMap(({ targets }) => targets.map(({ expr }) => expr))
        .join();
      return [...new Set([...text.matchAll(/\$([a-z_]\w*)/g)].map(([, name = '']) => name))].filter(
        (name) => !everywhere.includes(name),
      );
    });
    expect(choices).toEqual([['clock'], ['election'], ['mutex'], []]);
    expect(used).toEqual(choices);
  });

  test('cannot have a row whose panels do not divide the grid evenly', () => {
    const panel = timeSeries({ id: 1, title: 'any', description: 'any', queries: [] });
    expect(() => sideBySide(4, ...Array.from({ length: 5 }, () => panel))).toThrow('evenly');
  });
});

describe('provisioning', () => {
  const { datasources } = yaml('grafana/provisioning/datasources/prometheus.yaml');
  const { providers } = yaml('grafana/provisioning/dashboards/lockstep.yaml');
  const prometheusText = readFileSync(at('grafana/prometheus/prometheus.yml'), 'utf8');
  const prometheus = parse(withTargetsFromFile(prometheusText));
  const { services } = yaml('docker-compose.yml');

  test('names one data source, which every panel uses', () => {
    expect(datasources).toHaveLength(1);
    expect(datasources[0]).toMatchObject({
      uid: 'prometheus',
      type: 'prometheus',
      url: 'http://prometheus:9090',
      isDefault: true,
      editable: false,
    });
    const uids = panels.flatMap(({ datasource, targets }) => [
      datasource.uid,
      ...targets.map((target) => target.datasource.uid),
    ]);
    expect(new Set(uids)).toEqual(new Set(['prometheus']));
  });

  test('gives Grafana the scrape interval of Prometheus', () => {
    expect(prometheus.global).toEqual({ scrape_interval: '1s', scrape_timeout: '900ms', evaluation_interval: '1s' });
    expect(datasources[0].jsonData.timeInterval).toBe(prometheus.global.scrape_interval);
  });

  test('does not cache the values of variables', () => expect(datasources[0].jsonData.cacheLevel).toBe('None'));

  test('mounts its files, opens a dashboard that exists, and allows no edits', () => {
    const { volumes, environment } = services.grafana;
    const [folder] = /cp -r grafana\/\. (\S+)/.exec(services.key.command.at(-1))?.slice(1) ?? [];
    const [{ options, allowUiUpdates, disableDeletion }] = providers;
    expect(volumes).toEqual([`monitoring:${folder}:ro`]);
    expect([environment.GF_PATHS_PROVISIONING, options.path]).toEqual([
      `${folder}/provisioning`,
      `${folder}/dashboards`,
    ]);
    expect({ allowUiUpdates, disableDeletion }).toEqual({ allowUiUpdates: false, disableDeletion: true });
    const home = environment.GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH;
    expect(files.map(([name]) => `${options.path}/${name}`)).toContain(home);
    expect(environment).toMatchObject({
      GF_AUTH_ANONYMOUS_ENABLED: 'true',
      GF_AUTH_ANONYMOUS_ORG_ROLE: 'Viewer',
      GF_AUTH_DISABLE_LOGIN_FORM: 'true',
      GF_AUTH_BASIC_ENABLED: 'false',
    });
  });

  test('keeps its log in the one file that Troubleshooting names', () => {
    expect(services.grafana.environment).toMatchObject({ GF_LOG_MODE: 'file', GF_LOG_FILE_LOG_ROTATE: 'false' });
    expect(readFileSync('docs/troubleshooting.md', 'utf8')).toContain('cat /var/log/grafana/grafana.log');
  });

  test.each(['alerting', 'dashboards', 'datasources', 'plugins'])(
    'has the folder %s, with only files that Grafana reads without a warning',
    (name) => {
      const names = readdirSync(new URL(`../../grafana/provisioning/${name}`, import.meta.url));
      expect(names).not.toEqual([]);
      for (const file of names)
        expect([file, yaml(`grafana/provisioning/${name}/${file}`).apiVersion]).toEqual([
          expect.stringMatching(/\.yaml$/),
          1,
        ]);
    },
  );

  test('refreshes only the home dashboard every second, and allows that interval', () => {
    const { GF_DASHBOARDS_MIN_REFRESH_INTERVAL: minRefresh, GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: home } =
      services.grafana.environment;
    expect(minRefresh).toBe('1s');
    for (const { uid, refresh, timepicker } of dashboards) {
      expect(refresh, uid).toBe(home.endsWith(`/${uid.replace('lockstep-', '')}.json`) ? minRefresh : '5s');
      expect(timepicker.refresh_intervals).toContain(refresh);
    }
  });

  test('starts Prometheus itself, after only the job that writes its files', () => {
    expect(services.prometheus.entrypoint).toBeUndefined();
    expect(services.prometheus.depends_on).toEqual({ key: { condition: 'service_completed_successfully' } });
  });

  test.each(['NO_PROXY', 'no_proxy'])("keeps Grafana's data source and health check from a proxy with %s", (name) => {
    const { environment, healthcheck } = services.grafana;
    const hosts = [datasources[0].url, healthcheck.test.at(-1)].map((url) => new URL(url).hostname);
    expect(environment[name].split(',')).toEqual(hosts);
  });

  test("keeps Prometheus's health check from a proxy, although BusyBox's wget ignores no_proxy", () =>
    expect(services.prometheus.healthcheck.test.join(' ')).toMatch(/^CMD wget -Y off /));

  test('reads the file that PROMETHEUS_CONFIG names, and from-file.yml by default', () => {
    expect(services.prometheus.command).toContain(
      `--config.file=/etc/lockstep/prometheus/\${PROMETHEUS_CONFIG:-from-file}.yml`,
    );
  });

  const consoleAddress = `console:${services.console.environment.METRICS_PORT}`;
  const job = {
    job_name: 'lockstep',
    static_configs: [{ targets: [consoleAddress], labels: { node: 'console', role: 'console' } }],
  };

  test('scrapes the console, and the targets that the service `key` writes beside the configuration', () => {
    const [, file] = /targets\.ts \/etc\/lockstep\/prometheus\/(\S+)$/.exec(services.key.command.at(-1)) ?? [];
    expect(prometheus.scrape_configs).toEqual([{ ...job, file_sd_configs: [{ files: [file] }] }]);
  });

  test("keeps a user's edits of prometheus.yml", () => {
    const ownJob = { job_name: 'own', http_sd_configs: [{ url: 'http://own/targets' }] };
    const edited = `${prometheusText.replace('900ms', '700ms')}  - ${JSON.stringify(ownJob)}\n`;
    expect(parse(withTargetsFromFile(edited))).toEqual({
      ...prometheus,
      global: { ...prometheus.global, scrape_timeout: '700ms' },
      scrape_configs: [...prometheus.scrape_configs, ownJob],
    });
  });

  test('on Swarm, differs only in that the console lists the targets', () => {
    const { services: stack, configs } = yaml('docker-stack.yml');
    const { source } = stack.prometheus.configs.find(({ target }) =>
      stack.prometheus.command.includes(`--config.file=${target}`),
    );
    const http_sd_configs = [{ url: `http://${consoleAddress}/targets`, refresh_interval: '2s' }];
    expect(yaml(configs[source].file)).toEqual({ ...prometheus, scrape_configs: [{ ...job, http_sd_configs }] });
  });
});
