/**
 * Tests the Prometheus rules. promtool parses every configuration, rule and query, and simulates each alert. Those
 * tests are skipped if promtool is not installed.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { countInLastMinute, downTargets, exactIncrease, orNone, verdictsOn } from '../../grafana/build/expressions.ts';
import { files } from '../../grafana/build/files.ts';
import { panels, panelsOf } from '../helpers/grafana/dashboards.ts';
import { alerts, findErrors, recording, substituteVariables } from '../helpers/grafana/expressions.ts';

const folder = fileURLToPath(new URL('../../grafana/prometheus', import.meta.url));
const hasPromtool = spawnSync('promtool', ['--version']).status === 0;
const skipNote = hasPromtool
  ? ''
  : ' (skipped: promtool is not installed: it is in the package promtool or prometheus)';

function promtool(...args: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync('promtool', args, { cwd: folder, encoding: 'utf8', timeout: 60_000 });
  return status === 0 ? 'ok' : `${stdout}${stderr}`;
}

interface Case {
  readonly alert_rule_test?: readonly {
    readonly eval_time: string;
    readonly alertname: string;
    readonly exp_alerts: readonly unknown[];
  }[];
  readonly promql_expr_test?: readonly { readonly expr: string }[];
}
const { tests }: { tests: Case[] } = parse(readFileSync(join(folder, 'alerts.test.yml'), 'utf8'));
const alertTests = tests.flatMap(({ alert_rule_test = [] }) => alert_rule_test);

describe('rules', () => {
  test.each([
    ...alerts.map(({ alert, expr }) => [alert, expr] as const),
    ...recording.map(({ record, expr }) => [record, expr] as const),
  ])('%s is a valid expression', (_, expr) => expect(findErrors(expr)).toEqual([]));

  test.each(alerts.map(({ alert }) => alert))('%s has a test in which it is silent, fires and resolves', (alert) => {
    const fires = alertTests
      .filter(({ alertname }) => alertname === alert)
      .toSorted((a, b) => Number.parseInt(a.eval_time, 10) - Number.parseInt(b.eval_time, 10))
      .map(({ exp_alerts }) => exp_alerts.length > 0);
    expect(fires.join()).toMatch(/false.*true.*false/);
  });

  test.each(recording.map(({ record }) => record))('%s is tested', (record) => {
    const queries = tests.flatMap(({ promql_expr_test = [] }) => promql_expr_test.map(({ expr }) => expr));
    expect(queries.filter((expr) => expr.startsWith(record))).not.toEqual([]);
  });
});

describe.skipIf(!hasPromtool)(`promtool${skipNote}`, () => {
  let scratch = '';
  beforeAll(() => {
    scratch = mkdtempSync(join(tmpdir(), 'lockstep-promtool-'));
  });
  afterAll(() => rmSync(scratch, { recursive: true }));

  /** Checks each query as a recording rule, because an old promtool cannot check a query alone. */
  function check(queries: readonly string[]): string {
    const rules = queries.map((expr, at) => ({ record: `query:${at}`, expr: substituteVariables(expr) }));
    const path = join(scratch, 'queries.yml');
    writeFileSync(path, JSON.stringify({ groups: [{ name: 'queries', rules }] }));
    return promtool('check', 'rules', path);
  }

  test.each(['prometheus.yml', 'from-file.yml'])('accepts %s, as the image has it', (file) => {
    cpSync(folder, scratch, { recursive: true });
    execFileSync(process.execPath, ['tools/build/prometheus-config.ts', scratch]);
    expect(promtool('check', 'config', join(scratch, file))).toBe('ok');
  });
  test.each(['recording.yml', 'alerts.yml'])('accepts %s', (file) =>
    expect(promtool('check', 'rules', file)).toBe('ok'),
  );
  test('confirms that every alert fires and resolves as its test says', () =>
    expect(promtool('test', 'rules', 'alerts.test.yml')).toBe('ok'));

  test.each(files)('parses every query of %s', (_, text) => {
    const dashboard = JSON.parse(text);
    const queries = panelsOf(dashboard).flatMap(({ targets }) => targets.map(({ expr }) => expr));
    expect(queries.length).toBeGreaterThanOrEqual(panelsOf(dashboard).length);
    expect(check(queries)).toBe('ok');
  });

  /**
   * Checks the results of a query over series that are scraped once a second from 0 s. Returns 'ok', or the output of
   * promtool.
   */
  function checkResults(
    expr: string,
    scrapes: Readonly<Record<string, string>>,
    at: Readonly<Record<string, Readonly<Record<string, number>>>>,
  ): string {
    const queries = Object.entries(at).map(([time, samples]) => ({
      expr,
      eval_time: time,
      exp_samples: Object.entries(samples).map(([labels, value]) => ({ labels, value })),
    }));
    const input_series = Object.entries(scrapes).map(([series, values]) => ({ series, values }));
    const path = join(scratch, 'answers.yml');
    writeFileSync(
      path,
      JSON.stringify({
        evaluation_interval: '1s',
        tests: [{ interval: '1s', input_series, promql_expr_test: queries }],
      }),
    );
    return promtool('test', 'rules', path);
  }

  describe('exactIncrease', () => {
    const sent = 'lockstep_messages_total{node="kmc",kind="bully.election"}';
    const began = 'process_start_time_seconds{node="kmc"}';
    const live = substituteVariables(exactIncrease('lockstep_messages_total', 'kind'));
    const bully = (count: number) => ({ '{kind="bully.election"}': count });
    const old = '-1000x100';

    test('counts ten seconds exactly, wherever the scrapes fall, unlike `increase`', () => {
      const scrapes = { [sent]: '100x20 109x60', [began]: old };
      const exactly = {
        '15300ms': bully(0),
        '21700ms': bully(9),
        '25s': bully(9),
        '30998ms': bully(9),
        '32200ms': bully(0),
      };
      expect(checkResults(live, scrapes, exactly)).toBe('ok');
      const estimated = 'sum by (kind) (increase(lockstep_messages_total[10s]))';
      expect(checkResults(estimated, scrapes, { '25300ms': bully(9) })).toContain('"bully.election"} 1E+01');
    });

    test('does not reach back to the previous point of the graph', () =>
      expect(checkResults(live, { [sent]: '100x20 109x60', [began]: old }, { '32s': bully(0) })).toBe('ok'));

    test('sums several nodes', () => {
      const others = {
        'lockstep_messages_total{node="mit",kind="bully.election"}': '70x22 75x60',
        'process_start_time_seconds{node="mit"}': old,
      };
      const scrapes = { [sent]: '0x20 9x60', [began]: old, ...others };
      expect(
        checkResults(live, scrapes, {
          '22400ms': bully(9),
          '26300ms': bully(14),
          '30300ms': bully(14),
          '32600ms': bully(5),
        }),
      ).toBe('ok');
    });

    test('gives the maximum of any ten seconds in a long step', () => {
      const scrapes = { [sent]: '0x20 9x10 12x60', [began]: old };
      const zoomed = substituteVariables(exactIncrease('lockstep_messages_total', 'kind'), 20);
      expect(
        checkResults(zoomed, scrapes, { '20s': bully(0), '40s': bully(9), '60s': bully(3), '80s': bully(0) }),
      ).toBe('ok');
    });

    test('keeps the first count of a restarted process for ten seconds from its first scrape', () => {
      const scrapes = { [sent]: '5x20 stale _x4 3x30', [began]: '-1000x20 stale _x4 22x30' };
      expect(checkResults(live, scrapes, { '27s': bully(3), '35s': bully(3), '38s': bully(0) })).toBe('ok');
    });

    test('counts everything since a restart', () => {
      const scrapes = { [sent]: '5x20 stale _x4 3x30', [began]: `${'-1000x20'} stale _x4 25x30` };
      expect(
        checkResults(live, scrapes, {
          '22500ms': bully(0),
          '26500ms': bully(3),
          '34500ms': bully(3),
          '37500ms': bully(0),
        }),
      ).toBe('ok');
      // The restart is so quick that no scrape fails.
      const soon = { [sent]: '5x20 7x30', [began]: '-1000x20 20x30' };
      expect(checkResults(live, soon, { '21500ms': bully(7), '29500ms': bully(7), '32500ms': bully(0) })).toBe('ok');
    });

    test('counts only the new messages after a pause', () => {
      const short = { [sent]: '500x20 stale _x3 503x30', [began]: '-1000x20 stale _x3 -1000x30' };
      expect(
        checkResults(live, short, {
          '22500ms': bully(0),
          '25500ms': bully(3),
          '30500ms': bully(3),
          '34500ms': bully(3),
          '35500ms': bully(0),
        }),
      ).toBe('ok');
      const long = { [sent]: '500x20 stale _x28 503x2 505x30', [began]: '-1000x20 stale _x28 -1000x33' };
      expect(
        checkResults(live, long, { '40500ms': {}, '50500ms': bully(3), '55500ms': bully(5), '65500ms': bully(0) }),
      ).toBe('ok');
    });

    test('counts up to the last scrape of a killed node', () => {
      const scrapes = { [sent]: '500x20 503 stale _x50', [began]: '-1000x21 stale _x50' };
      expect(checkResults(live, scrapes, { '25500ms': bully(3), '45500ms': {} })).toBe('ok');
    });

    test('counts a new algorithm at once, and nothing from before Prometheus started', () => {
      expect(
        checkResults(
          live,
          { [sent]: '_x20 0x1 2x30', [began]: old },
          { '15s': {}, '22500ms': bully(2), '35500ms': bully(0) },
        ),
      ).toBe('ok');
      const late = { [sent]: '_x20 700x30', [began]: '_x20 -1000x30' };
      expect(checkResults(live, late, { '21500ms': {}, '31500ms': bully(0) })).toBe('ok');
    });
  });

  const panelOf = (wanted: string) => panels.find(({ title }) => title === wanted);
  const queryOf = (title: string, index = 0): string => substituteVariables(panelOf(title).targets[index].expr);
  /** The value that the panel shows as this text. */
  const valueOfText = (title: string, wanted: string): number => {
    const { options } = panelOf(title).fieldConfig.defaults.mappings[0];
    return Number(Object.keys(options).find((value) => options[value].text === wanted));
  };

  test('counts a whole minute exactly, also across a restart and a pause', () => {
    const scrapes = {
      'lockstep_mutex_entries_total{node="kmc"}': '5x70 9x9 stale _x4 0 2x100',
      'lockstep_mutex_entries_total{node="mit"}': '7x70 stale _x20 8x100',
    };
    const expected = {
      '65s': { '{}': 0 },
      '75s': { '{}': 4 },
      '100s': { '{}': 7 },
      '140s': { '{}': 3 },
      '160s': { '{}': 0 },
    };
    expect(checkResults(countInLastMinute('lockstep_mutex_entries_total'), scrapes, expected)).toBe('ok');
  });

  test('shows no verdict on an invariant that has not been checked, and says when it holds again', () => {
    const values = {
      holds: '0x10 1x10 0x30',
      'at-risk': '0x52',
      'expected-violation': '0x32 1x19',
      bug: '0x21 1x10 0x19',
      inconclusive: '0x52',
    };
    const scrapes = Object.fromEntries(
      Object.entries(values).map(([verdict, each]) => [`lockstep_rule_verdict{rule="a",verdict="${verdict}"}`, each]),
    );
    scrapes['lockstep_rule_violated{rule="a"}'] = '0x32 1x7 0x11';
    const state = (value) => ({ '{rule="a"}': value });
    const expected = { '5s': {}, '15s': state(0), '25s': state(3), '35s': state(2), '45s': state(5) };
    expect(checkResults(verdictsOn('a'), scrapes, expected)).toBe('ok');
  });

  test("shows no verdict on Berkeley's average under Cristian, unless it is a bug", () => {
    const rule = 'rule="berkeley.average"';
    const scrapes = {
      'lockstep_console_clock_correction{algorithm="berkeley"}': '1x9 stale',
      'lockstep_console_clock_correction{algorithm="cristian"}': '_x10 1x20',
      [`lockstep_rule_violated{${rule}}`]: '0x30',
      [`lockstep_rule_verdict{${rule},verdict="holds"}`]: '1x19 0x10',
      [`lockstep_rule_verdict{${rule},verdict="bug"}`]: '0x19 1x10',
    };
    for (const verdict of ['at-risk', 'expected-violation', 'inconclusive'])
      scrapes[`lockstep_rule_verdict{${rule},verdict="${verdict}"}`] = '0x30';
    const expected = { '5s': { [`{${rule}}`]: 0 }, '15s': {}, '25s': { [`{${rule}}`]: 3 } };
    expect(checkResults(verdictsOn('berkeley[.].+'), scrapes, expected)).toBe('ok');
  });

  test('shows no verdict while no member runs, unless it is a bug', () => {
    const scrapes = {
      'lockstep_console_clock_correction{algorithm="berkeley"}': `1x9 ${'NaN '.repeat(20).trim()}`,
      'lockstep_rule_violated{rule="a"}': '0x30',
      'lockstep_rule_verdict{rule="a",verdict="holds"}': '1x19 0x10',
      'lockstep_rule_verdict{rule="a",verdict="bug"}': '0x19 1x10',
    };
    for (const verdict of ['at-risk', 'expected-violation', 'inconclusive'])
      scrapes[`lockstep_rule_verdict{rule="a",verdict="${verdict}"}`] = '0x30';
    const expected = { '5s': { '{rule="a"}': 0 }, '15s': {}, '25s': { '{rule="a"}': 3 } };
    expect(checkResults(verdictsOn('a'), scrapes, expected)).toBe('ok');
  });

  describe('the home dashboard', () => {
    const graph = 'Clock offset from true time (above zero: ahead)';
    const timeline = 'Which algorithm ran, who led, and who was not running';
    const inSyncLimit = 'cluster:lockstep_clock_in_sync_limit_seconds:last';

    test('draws a clock that is far from the corrected ones only after its own first correction', () => {
      // All start 2 s apart, and are corrected at 5 s. master restarts at 10 s and at 15 s, and jumps at 20 s.
      const scrapes = {
        'lockstep_clock_error_seconds{node="kmc"}': '2x4 8x20',
        'lockstep_clock_state{node="kmc",state="unknown"}': '1x4 0x20',
        'lockstep_clock_error_seconds{node="mit"}': '0x4 8x20',
        'lockstep_clock_state{node="mit",state="unknown"}': '1x4 0x20',
        'lockstep_clock_error_seconds{node="master"}': '-2x4 8x4 20x4 8.5x4 20x4',
        'lockstep_clock_state{node="master",state="unknown"}': '1x4 0x4 1x9 0x4',
        [inSyncLimit]: '0.25x25',
      };
      const [kmc, mit, master] = ['kmc', 'mit', 'master'].map((name) => `{node="${name}"}`);
      const group = { [kmc]: 8_000, [mit]: 8_000 };
      const lines = {
        '2s': { [kmc]: 2_000, [mit]: 0, [master]: -2_000 },
        '12s': group,
        '17s': { ...group, [master]: 8_500 },
        '22s': { ...group, [master]: 20_000 },
      };
      expect(checkResults(queryOf(graph), scrapes, lines)).toBe('ok');
      expect(checkResults(queryOf(graph, 2), scrapes, { '12s': { '{}': 8_125 } })).toBe('ok');
      expect(checkResults(queryOf(graph, 3), scrapes, { '12s': { '{}': 7_875 } })).toBe('ok');
    });

    test('names the algorithm, what it corrects, and its period', () => {
      const scrapes = {
        'lockstep_console_clock_correction{algorithm="berkeley"}': '1x9 0x9 stale',
        'lockstep_console_clock_correction{algorithm="cristian"}': '_x20 2x9 NaN stale',
        'lockstep_console_clock_correction{algorithm="program"}': '_x40 1x9',
        lockstep_clock_period_seconds: '5x19 2.5x30',
      };
      const band = (text: string) => ({ '{}': valueOfText(timeline, text) });
      const bands = {
        '5s': band('Berkeley'),
        '15s': band('stopped (Berkeley)'),
        '25s': band('Cristian with rate correction'),
        '35s': {},
        '45s': band('Own program'),
      };
      expect(checkResults(queryOf(timeline), scrapes, bands)).toBe('ok');
      const tile = (text: string, caption: string) => ({ [`{caption="${caption}"}`]: valueOfText('Algorithm', text) });
      const tiles = {
        '5s': tile('Berkeley', 'every 5 s'),
        '15s': tile('Berkeley', 'stopped'),
        '25s': tile('Cristian', 'every 2.5 s, corrects the rate'),
        '30s': {},
        '45s': tile('Own program', 'the members run'),
      };
      expect(checkResults(`max by (caption) (${queryOf('Algorithm')})`, scrapes, tiles)).toBe('ok');
    });

    test('gives a row to each node that led or was down in the time range', () => {
      // master is down from 10 s to 20 s, while sols leads. laptop is paused from 12 s on. kmc only misses scrapes.
      const scrapes = { 'up{job="lockstep",role="device",node="laptop"}': '1x11 0x200' };
      scrapes['lockstep_console_node_state{peer="laptop"}'] = '1x11 2x200';
      for (const [name, leads, state] of [
        ['kmc', '0x200', '1x200'],
        ['sols', '0x9 1x9 0x200', '1x200'],
        ['master', '1x9 0x9 1x200', '1x9 4x9 1x200'],
      ])
        Object.assign(scrapes, {
          [`up{job="lockstep",role="member",node="${name}"}`]: name === 'kmc' ? '1x9 0x9 1x200' : '1x200',
          [`lockstep_console_node_leads{peer="${name}"}`]: leads,
          [`lockstep_console_node_state{peer="${name}"}`]: state,
        });
      const rows = (texts: Readonly<Record<string, string>>) =>
        Object.fromEntries(
          Object.entries(texts).map(([name, text]) => [`{node="${name}"}`, valueOfText(timeline, text)]),
        );
      const expected = {
        '5s': rows({ master: 'leader' }),
        '15s': rows({ master: 'down', sols: 'leader', laptop: 'paused' }),
        '30s': rows({ master: 'leader', sols: 'follower', laptop: 'paused' }),
        '190s': rows({ master: 'leader', laptop: 'paused' }),
      };
      expect(checkResults(queryOf(timeline, 1), scrapes, expected)).toBe('ok');
    });

    test('says that the clocks agree while their spread is within the running limit', () => {
      const scrapes = { lockstep_clock_spread_seconds: '0.125x20', [inSyncLimit]: '0.2x9 0.01x10' };
      expect(checkResults(`max(${queryOf('Spread')})`, scrapes, { '5s': { '{}': 0.125 }, '15s': {} })).toBe('ok');
      expect(checkResults(`max(${queryOf('Spread', 1)})`, scrapes, { '5s': {}, '15s': { '{}': 0.125 } })).toBe('ok');
    });
  });

  test('calls a node down after two failed scrapes if it has run, and after 30 s if it never starts', () => {
    const scrapes = {
      'up{job="lockstep",node="mit"}': '1x9 0x200',
      'up{job="lockstep",node="kmc"}': '0x9 1x24 0 1x200',
      'up{job="lockstep",node="sols"}': '0x210',
    };
    const [mit, sols] = [{ '{node="mit"}': 0 }, { '{node="sols"}': 0 }];
    const expected = { '5s': {}, '11s': mit, '35s': { ...mit, ...sols }, '200s': { ...mit, ...sols } };
    expect(checkResults(`max by (node) ${downTargets('node!=""')}`, scrapes, expected)).toBe('ok');
  });

  test('names the last event with the age that the console gives it, also between two scrapes', () => {
    const scrapes = {
      'lockstep_console_last_event_age_seconds{node="console",event="The cluster started"}': '3+1x59 stale',
      'lockstep_console_last_event_age_seconds{node="console",event="mit crashed"}': '_x60 1+1x840',
      'lockstep_clock_faults_total{node="kmc",kind="flip"}': '0x99 1x800',
      'lockstep_console_faults_active{kind="delay"}': '0x119 1x19 0x760',
    };
    const event = (name: string, age: number) => ({ [`{event="${name}"}`]: age });
    expect(
      checkResults(queryOf('Last event'), scrapes, {
        '44500ms': event('The cluster started', 47.5),
        '70s': event('mit crashed', 11),
        '110s': event('Clocks were set apart', 10),
        '130s': event('delay began', 10),
        '150s': event('delay ended', 10),
        '800s': event('none known for', -1),
      }),
    ).toBe('ok');
  });

  test('names no last event while the console is down', () => {
    const scrapes = {
      'up{job="lockstep",role="console",node="console"}': '1x29 0x700',
      'lockstep_clock_faults_total{node="kmc",kind="flip"}': '0x9 1x720',
      'lockstep_console_last_event_age_seconds{node="console",event="mit crashed"}': '_x20 0+1x9 stale',
    };
    const expected = { '25s': { '{event="mit crashed"}': 5 }, '40s': {}, '700s': {} };
    expect(checkResults(queryOf('Last event'), scrapes, expected)).toBe('ok');
  });

  test('takes roles from the console, whatever the scrapes say, and from the nodes while the console is down', () => {
    // The console first hears mit at 2 s. mit misses scrapes from 10 s, and is killed at 20 s. The console is down from 30 s.
    const scrapes = {
      'up{job="lockstep",role="member",node="kmc"}': '1x50',
      'up{job="lockstep",role="member",node="mit"}': '1x9 0x4 1x5 0x30',
      'lockstep_election_is_leader{node="kmc"}': '0x19 1x30',
      'lockstep_election_is_leader{node="mit"}': '1x9 stale _x4 1x5 stale',
      'lockstep_console_node_leads{peer="kmc"}': '0x19 1x9 stale',
      'lockstep_console_node_leads{peer="mit"}': 'NaN NaN 1x17 0x9 stale',
      'lockstep_console_node_state{peer="kmc"}': '1x29 stale',
      'lockstep_console_node_state{peer="mit"}': '0 0 1x17 4x9 stale',
    };
    const [kmc, mit] = ['{node="kmc"}', '{node="mit"}'];
    const roles = {
      '1s': { [kmc]: 0, [mit]: 1 },
      '13s': { [kmc]: 0, [mit]: 1 },
      '20s': { [kmc]: 1, [mit]: 3 },
      '40s': { [kmc]: 1, [mit]: 3 },
    };
    expect(checkResults(queryOf('Role of each member'), scrapes, roles)).toBe('ok');
    const leaders = { '13s': { [mit]: 1 }, '20s': { [kmc]: 1 }, '40s': { [kmc]: 1 } };
    expect(checkResults(queryOf('Leader'), scrapes, leaders)).toBe('ok');
  });

  test('counts the entries before the first scrape, but only of a process that has just started', () => {
    const scrapes = {
      'lockstep_mutex_entries_total{node="kmc"}': '_x10 6x20',
      'process_start_time_seconds{node="kmc"}': '_x10 1x20',
      'lockstep_mutex_entries_total{node="mit"}': '_x10 500x20',
      'process_start_time_seconds{node="mit"}': '_x10 -1000x20',
    };
    expect(checkResults(queryOf('Entries'), scrapes, { '25s': { '{}': 6 } })).toBe('ok');
  });

  test('counts the members that have waited for five seconds without an entry', () => {
    // kmc is blocked from 10 s to 30 s. mit waits at every scrape, but enters in between. Both are killed at 40 s.
    const scrapes = {
      'lockstep_mutex_state{node="kmc",state="wanted"}': '0x9 1x19 0x9 stale',
      'lockstep_mutex_entries_total{node="kmc",algorithm="lamport"}': '3x29 4x9 stale',
      'lockstep_mutex_state{node="mit",state="wanted"}': '1x39 stale',
      'lockstep_mutex_entries_total{node="mit",algorithm="lamport"}': '0+1x39 stale',
      'up{job="lockstep",node="console"}': '1x50',
    };
    const expected = { '14s': { '{}': 0 }, '16s': { '{}': 1 }, '31s': { '{}': 0 }, '50s': {} };
    expect(checkResults(queryOf('Waiting'), scrapes, expected)).toBe('ok');
  });

  test.each([3, 8, 40])('keeps the figures of the lock if Docker’s clock is %i s behind', (behindS) => {
    // The last scrape is at 19 s. kmc is blocked, mit enters again and again, and sols has only just asked.
    const scrapes = {
      'lockstep_mutex_state{node="kmc",state="wanted"}': '0x9 1x9',
      'lockstep_mutex_state{node="mit",state="wanted"}': '1x19',
      'lockstep_mutex_state{node="sols",state="wanted"}': '0x17 1x1',
      'lockstep_mutex_entries_total{node="mit",algorithm="lamport"}': '0+1x19',
      'lockstep_mutex_overlaps_total{node="console"}': '0x19',
      'lockstep_ledger_writes_total{node="ledger",result="refused"}': '0x19',
      'lockstep_ledger_writes_total{node="ledger",result="stale_accepted"}': '0x19',
      'up{job="lockstep",node="console"}': '1x19',
    };
    const figures = { Waiting: 1, Entries: 19, Overlaps: 0, 'Writes refused': 0, 'Unsafe writes': 0 };
    for (const [title, figure] of Object.entries(figures))
      expect(checkResults(queryOf(title), scrapes, { [`${19 + behindS}s`]: { '{}': figure } }), title).toBe('ok');
  });

  test('keeps an overlap while the console is down, but does not claim that there was none', () => {
    const check = (values, expected) =>
      checkResults(queryOf('Overlaps'), { 'lockstep_mutex_overlaps_total{node="console"}': values }, expected);
    expect(check('0x19 stale', { '15s': { '{}': 0 }, '25s': {} })).toBe('ok');
    expect(check('0x9 1x9 stale', { '25s': { '{}': 1 } })).toBe('ok');
  });

  test('shows a clock that is ahead of the leader as positive', () => {
    const scrapes = {
      'lockstep_clock_true_offset_from_leader_seconds{node="kmc"}': 'NaN 0.5x4 0x20',
      'lockstep_clock_true_offset_from_leader_seconds{node="mit"}': '-0.75x25',
    };
    const graph = queryOf('Offset from the leader (above zero: ahead of the leader)');
    const [kmc, mit] = Object.keys(scrapes);
    expect(checkResults(graph, scrapes, { '3s': { [kmc]: 0.5, [mit]: -0.75 } })).toBe('ok');
  });

  test("shows a member's present offset in ms, but no old one while the console is down", () => {
    const scrapes = {
      'lockstep_console_clock_ahead_seconds{node="console",peer="kmc"}': '0.25x4 stale',
      'lockstep_console_clock_ahead_seconds{node="console",peer="mobile"}': '0.5x4 stale',
      'up{job="lockstep",node="kmc",role="member"}': '1x10',
      'up{job="lockstep",node="mobile",role="device"}': '1x10',
    };
    const members = queryOf('Offset from leader (ms)');
    const kmc = { '{node="kmc"}': 250 };
    expect(checkResults(members, scrapes, { '3s': kmc, '5s': kmc })).toBe('ok');
    expect(checkResults(`(${members}) > -Inf`, scrapes, { '7s': {} })).toBe('ok');
  });

  test("shows the members' own offsets while the console is down, unless two of them lead", () => {
    const scrapes = {
      'lockstep_clock_true_offset_from_leader_seconds{node="kmc"}': '-0.25x10',
      'lockstep_election_leader_id{node="kmc"}': '5x4 1x5',
      'lockstep_election_is_leader{node="kmc"}': '0x4 1x5',
      'up{job="lockstep",node="kmc",role="member"}': '1x10',
      'lockstep_clock_true_offset_from_leader_seconds{node="master"}': '0x10',
      'lockstep_election_leader_id{node="master"}': '5x10',
      'lockstep_election_is_leader{node="master"}': '1x10',
      'up{job="lockstep",node="master",role="member"}': '1x10',
    };
    const members = queryOf('Offset from leader (ms)');
    expect(checkResults(members, scrapes, { '3s': { '{node="kmc"}': -250, '{node="master"}': 0 } })).toBe('ok');
    // Both keep their place, with a dash.
    expect(checkResults(`count(${members})`, scrapes, { '8s': { '{}': 2 } })).toBe('ok');
    expect(checkResults(`(${members}) > -Inf`, scrapes, { '8s': {} })).toBe('ok');
  });

  test("adds a device's offset to that of its own leader in a split", () => {
    const scrapes = {
      'lockstep_console_clock_ahead_seconds{node="console",peer="mit"}': '0.25x5',
      'lockstep_console_clock_ahead_seconds{node="console",peer="master"}': '-0.5x5',
    };
    for (const [leader, id, device] of [
      ['mit', 2, 'mobile'],
      ['master', 5, 'laptop'],
    ])
      Object.assign(scrapes, {
        [`lockstep_election_is_leader{node="${leader}"}`]: '1x5',
        [`lockstep_election_leader_id{node="${leader}"}`]: `${id}x5`,
        [`lockstep_election_leader_id{node="${device}"}`]: `${id}x5`,
        [`lockstep_clock_true_offset_from_leader_seconds{node="${device}"}`]: '-0.125x5',
        [`up{job="lockstep",node="${device}",role="device"}`]: '1x5',
      });
    const devices = queryOf('Offset from leader (ms)', 1);
    expect(checkResults(devices, scrapes, { '3s': { '{node="mobile"}': 125, '{node="laptop"}': -625 } })).toBe('ok');
  });

  test('names the leader, or shows a placeholder if there is none', () => {
    const scrapes = {
      'lockstep_election_is_leader{node="mit"}': '1x10 0x10',
      'lockstep_election_is_leader{node="kmc"}': '0x20',
    };
    const leader = (name: string, value: number, metric = '') => ({ [`${metric}{node="${name}"}`]: value });
    const expected = { '5s': leader('mit', 1, 'lockstep_election_is_leader'), '15s': leader('none', 0) };
    expect(checkResults(orNone('lockstep_election_is_leader == 1'), scrapes, expected)).toBe('ok');
  });

  test('reports an election storm at 21 elections a minute but not at 20, wherever the scrapes fall', () => {
    const { expr = '' } = alerts.find(({ alert }) => alert === 'LockstepElectionStorm') ?? {};
    const started = 'lockstep_election_started_total{node="kmc",algorithm="bully"}';
    const storm = `(${expr}) > bool 0`;
    for (const time of ['60300ms', '60700ms', '62100ms']) {
      expect(checkResults(storm, { [started]: '0x30 20x60' }, { [time]: {} }), `20 at ${time}`).toBe('ok');
      expect(checkResults(storm, { [started]: '0x30 21x60' }, { [time]: { '{node="kmc"}': 1 } }), `21 at ${time}`).toBe(
        'ok',
      );
    }
  });

  test('rejects an invalid query', () => expect(check(['sum by (node (up)'])).toContain('parse error'));
});
