/**
 * The dashboards against a real cluster and a real Prometheus. In one run, the leader is killed and returns, an
 * election is started, critical sections are entered, and a clock gets faults. Every query of every panel must then
 * return data of the right shape, unless it is listed here as empty. The run ends with a scramble and a partition. In
 * each situation, the panels must agree with the console's state.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { clockStates, mutexStates } from '../../shared/runtime/metrics/metrics.ts';
import {
  type Cluster,
  clockNodes,
  eventually,
  inStep,
  json,
  type Running,
  report,
  start,
  type Watch,
} from '../helpers/e2e/cluster.ts';
import {
  findDisagreements,
  readPanels,
  type ShownPanel,
  statsWithoutState,
  type TimedState,
} from '../helpers/e2e/grafana-figures.ts';
import {
  chosen,
  dashboards,
  findShapeError,
  type Prometheus,
  panelQueries,
  prometheusAt,
  type Series,
} from '../helpers/e2e/prometheus.ts';
import { alerts, metricsIn, rangeSeconds, recording } from '../helpers/grafana/expressions.ts';

const NODES = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop'];
const SECOND = 1_000;
const election = 'bully';

/** Queries that return nothing in this run, with the reason. */
const emptyByDesign: Readonly<Record<string, string>> = {
  '1000 * lockstep_true_time_error_seconds > 0': 'all containers here share the clock of one host',
};

/** Only the scramble is sure to set the clocks apart, so its test checks this query. */
const clocksDiffer = panelQueries.find(({ legend }) => legend === 'clocks differ');

let here: Cluster;
let prometheus: Prometheus;
let observed: Watch;
let end: Running['end'] | undefined;
let token = '';
let commands = 0;
/** The time at which the cluster was first synchronised, in seconds of the host's clock. */
let began = 0;
/** The time at which all containers were healthy. */
let started = 0;
const history: TimedState[] = [];
let recorder: NodeJS.Timeout | undefined;

const now = (): number => Date.now() / SECOND;
const latest = (): StateView => observed.latest();

async function command(verb: string, ...args: readonly string[]): Promise<void> {
  commands += 1;
  const response = await fetch(`${here.console}/api/commands`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ id: `e2e-${commands}`, verb, args }),
  });
  expect(await response.json(), `${verb} ${args.join(' ')}`).toMatchObject({ ok: true });
}

const waitForLeader = (leader: string, gone: readonly string[] = []): Promise<StateView> =>
  eventually(
    `${leader} leads, and all are in step`,
    60 * SECOND,
    latest,
    (state) =>
      clockNodes(state).every(({ name, up, leader: followed }) => gone.includes(name) || (up && followed === leader)) &&
      inStep(state, gone),
  );

/** The message counts of all nodes, by kind and outcome. */
async function counted(): Promise<Readonly<Record<string, number>>> {
  const sums = await prometheus.query(`sum by (kind, outcome) (lockstep_messages_total{kind=~"${election}[.].+"})`);
  return Object.fromEntries(
    sums.map(({ metric, values }) => [`${metric.kind} ${metric.outcome}`, values[0]?.[1] ?? Number.NaN]),
  );
}
const shown = ({ messages }: StateView): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(messages)
      .filter(([kind]) => kind.startsWith(`${election}.`))
      .flatMap(([kind, { delivered, dropped, unanswered }]) =>
        Object.entries({ delivered, dropped, unanswered }).map(
          ([outcome, count]) => [`${kind} ${outcome}`, count] as const,
        ),
      ),
  );

/** The field of `/api/state`, in microseconds, that corresponds to each clock metric. */
const clocks = {
  lockstep_clock_error_seconds: 'errorUs',
  lockstep_clock_offset_from_leader_seconds: 'offsetFromLeaderUs',
  lockstep_clock_true_offset_from_leader_seconds: 'trueOffsetFromLeaderUs',
  lockstep_clock_offset_bound_seconds: 'boundUs',
} as const;

/** The figures of a state, with the names and units of the corresponding metrics. */
function figures(state: StateView): ReadonlyMap<string, number> {
  const number = (value: number | null | undefined, scale = 1): number =>
    value === null || value === undefined ? Number.NaN : value / scale;
  const one = (yes: boolean): number => (yes ? 1 : 0);
  const of = ({ name, clock }: StateView['nodes'][number]) => [
    ...Object.entries(clocks).map(([metric, field]) => [`${metric} ${name}`, number(clock[field], 1e6)] as const),
    ...Object.entries(clockStates).map(
      ([status, label]) => [`lockstep_clock_state ${name} ${label}`, one(clock.status === status)] as const,
    ),
  ];
  const inside = ({ name, mutex }: StateView['nodes'][number]) => [
    [`lockstep_mutex_entries_total ${name}`, number(mutex?.entries)] as const,
    ...mutexStates.map((each) => [`lockstep_mutex_state ${name} ${each}`, one(mutex?.state === each)] as const),
  ];
  const { ledger, spreadUs, nodes } = state;
  return new Map([
    ...clockNodes(state).flatMap(of),
    ...nodes.filter(({ role }) => role === 'member').flatMap(inside),
    ['lockstep_clock_spread_seconds console', number(spreadUs, 1e6)],
    ['lockstep_mutex_overlaps_total console', number(ledger?.overlaps)],
    ['lockstep_ledger_writes_total ledger accepted', number(ledger?.accepted) - number(ledger?.stale)],
    ['lockstep_ledger_writes_total ledger refused', number(ledger?.refused)],
    ['lockstep_ledger_writes_total ledger stale_accepted', number(ledger?.stale)],
  ]);
}

/**
 * Lists the metrics whose last sample is outside the range of the console's recent states. A scrape falls between two
 * states, and clocks change steadily between them. The tolerance is much smaller than the differences between nodes.
 */
async function contradictions(): Promise<readonly string[]> {
  const names = [...new Set([...figures(latest()).keys()].map((key) => key.split(' ', 1)[0]))];
  const scraped = await prometheus.query(`{__name__=~"${names.join('|')}"}`);
  const latestValues = new Map(
    scraped.map(({ metric: { __name__, node, state, result }, values }) => [
      [__name__, node, state ?? result].filter(Boolean).join(' '),
      values[0]?.[1] ?? Number.NaN,
    ]),
  );
  const snapshots = observed.answers.slice(-20).map(figures);
  return [...figures(latest()).keys()].flatMap((key) => {
    const shown = snapshots.map((snapshot) => snapshot.get(key) ?? Number.NaN);
    const [value = Number.NaN, min, most, tolerance] = [
      latestValues.get(key),
      Math.min(...shown),
      Math.max(...shown),
      key.includes('_seconds ') ? 0.001 : 0,
    ];
    // A missing value or NaN also counts as a contradiction.
    return value >= min - tolerance && value <= most + tolerance
      ? []
      : [`${key}: ${value} is not from ${min} to ${most}`];
  });
}

/**
 * Waits until no election message was sent for twelve seconds. Every election is then over, even for a panel with a
 * window of ten seconds.
 */
async function waitForNoElection(): Promise<void> {
  let counts = '';
  let since = 0;
  const unchanged = (): number => {
    const latestValues = JSON.stringify(shown(latest()));
    if (latestValues !== counts) [counts, since] = [latestValues, now()];
    return now() - since;
  };
  await eventually('no election is held', 60 * SECOND, unchanged, (seconds) => seconds > 12);
}

/** Waits until Prometheus has scraped every target after this time. */
const waitForScrapesAfter = (time: number): Promise<unknown> =>
  eventually(
    'later scrapes',
    (Math.max(0, time - now()) + 60) * SECOND,
    () => prometheus.query('min(timestamp(up))'),
    ([oldest]) => (oldest?.values[0]?.[1] ?? 0) > time,
    500,
  );

interface Screen {
  readonly at: number;
  readonly panels: readonly ShownPanel[];
  figuresOf(title: string): ShownPanel['figures'];
}

/** Reads all panels at the first instant after `time` at which they agree with the console. None may be empty. */
async function readAgreeingPanels(time: number): Promise<Screen> {
  await waitForScrapesAfter(time + 2);
  let at = 0;
  let panels: readonly ShownPanel[] = [];
  const compare = async (): Promise<readonly string[]> => {
    at = Math.floor(now()) - 1;
    panels = await readPanels(prometheus, at);
    return findDisagreements(panels, history, at);
  };
  await eventually('the panels agree with /api/state', 20 * SECOND, compare, (found) => found.length === 0, SECOND);
  report(`the panels agree with /api/state, ${(at - time).toFixed(0)} s after the time that was asked for`);
  expect(panels.filter(({ colours }) => colours.length === 0).map(({ title }) => title)).toEqual([]);
  return { at, panels, figuresOf: (wanted) => panels.find(({ title }) => title === wanted)?.figures ?? {} };
}

const redPanels = ({ panels }: Screen): readonly string[] =>
  panels.filter(({ colours }) => colours.some((colour) => colour.endsWith('red'))).map(({ title }) => title);

/** These timelines keep a red band for the time in which a member did not run. */
const timelinesOfMembers = [
  'Which algorithm ran, who led, and who was not running',
  'Role of each member',
  'Which members can reach the others',
];
const otherRedPanels = (screen: Screen): readonly string[] =>
  redPanels(screen).filter((title) => !timelinesOfMembers.includes(title));

/** Checks the name of the last event, and that its age puts it between these times. */
async function expectLastEvent({ at, figuresOf }: Screen, event: string | RegExp, from: number, to: number) {
  const figures = figuresOf('Last event');
  const happened = at - Number(Object.values(figures)[0]);
  expect(Object.keys(figures)).toHaveLength(1);
  expect(happened, Object.keys(figures)[0]).toBeGreaterThanOrEqual(from);
  expect(Object.keys(figures)[0]).toMatch(event);
  expect(happened).toBeLessThanOrEqual(to);
}

beforeAll(async () => {
  // A busy host delays messages beyond the default election timeout, and then the formula does not apply.
  ({ here, observed, end } = await start({ ELECTION_OK_MS: '1000' }));
  started = now();
  recorder = setInterval(() => history.push({ at: now(), state: latest() }), 200);
  prometheus = prometheusAt(here.prometheus);
  await waitForLeader('master');
  const convergence = () => prometheus.query('lockstep_rule_verdict{rule="clock.convergence"} == 1');
  await eventually('clock.convergence has a verdict', 60 * SECOND, convergence, (found) => found.length > 0);
  began = now();
  token =
    [...(await here.compose('logs', '--no-log-prefix', 'console')).matchAll(/#token=([0-9a-f]{32})/g)].at(-1)?.[1] ??
    '';
}, 600 * SECOND);

afterAll(() => {
  clearInterval(recorder);
  return end?.();
}, 120 * SECOND);

describe('a run', () => {
  test('in which the panels agree with the console a minute after the start, and none warns', async () => {
    const screen = await readAgreeingPanels(started + 62);
    expect(otherRedPanels(screen)).toEqual([]);
    expect(statsWithoutState(screen.panels)).toEqual(['Last event', 'Failure detection time', 'Waiting']);
    await expectLastEvent(screen, 'The cluster started', 0, started + 5);
  });

  test('in which Prometheus and the console count the same messages', async () => {
    await eventually(
      'the same counts',
      60 * SECOND,
      async () => ({ page: shown(latest()), scraped: await counted() }),
      agree,
    );
  });

  test('in which Prometheus, the console and the formula agree on the cost of an election', async () => {
    let last: StateView['elections']['last'] = null;
    let called = 0;
    const changes = async () =>
      (await prometheus.query('sum(lockstep_election_leader_changes_seen_total)'))[0]?.values[0]?.[1];
    const changed = await changes();
    // If an assumption of the formula is broken, it does not apply. In that case, start another election.
    for (let calls = 0; calls < 5 && last?.verdict.verdict !== 'holds'; calls += 1) {
      await waitForNoElection();
      const before = await counted();
      const beganUs = latest().elections.last?.beganUs ?? 0;
      called = now();
      await command('elect', 'kmc');
      const over = await eventually(
        'its cost is known',
        30 * SECOND,
        latest,
        ({ elections }) => (elections.last?.beganUs ?? 0) > beganUs,
      );
      last = over.elections.last;
      report(
        `an election: ${last?.delivered} messages, ${JSON.stringify(last?.expected)} by the closed form, ${JSON.stringify(last?.verdict)}`,
      );
      expect(last?.verdict.verdict, 'another election must not hide a bug').not.toBe('bug');
      const cost = Object.entries(last?.messages ?? {}).map(
        ([kind, { delivered }]) => [`${kind} delivered`, delivered] as const,
      );
      await eventually('the same cost', 60 * SECOND, counted, (after) =>
        cost.every(([kind, delivered]) => (after[kind] ?? 0) - (before[kind] ?? 0) === delivered),
      );
    }
    if (last?.verdict.verdict !== 'holds') throw new Error('no election to which the closed form applies');
    expect(await changes(), 're-electing the leader is not a change of leader').toBe(changed);
    const panel = panelQueries.find(
      ({ panel, legend }) =>
        panel === 'lockstep-elections: Election messages sent in the last 10 s' && legend === '{{kind}}',
    );
    const costs = Object.entries(last.messages).map(([kind, { delivered }]) => ({ kind, delivered }));
    await eventually(
      'the same cost on its panel',
      60 * SECOND,
      async () =>
        (await prometheus.range(panel?.expr ?? '', called, now())).map(({ metric: { kind }, values }) => ({
          kind,
          delivered: Math.max(...values.map(([, value]) => value)),
        })),
      (peaks) =>
        costs.every(({ kind, delivered }) => peaks.some((peak) => peak.kind === kind && peak.delivered === delivered)),
    );
    const expected = Object.entries(last.messages).map(
      ([kind, { expected }]) => [kind, expected.delivered.most] as const,
    );
    expect(expected.length).toBeGreaterThan(0);
    await eventually(
      'the same expectation',
      60 * SECOND,
      () => prometheus.query('lockstep_messages_expected'),
      (latestValues) =>
        expected.every(([kind, most]) =>
          latestValues.some(({ metric, values }) => metric.kind === kind && values[0]?.[1] === most),
        ),
    );
  });

  test("in which the metrics of every node match the console's state", async () => {
    await eventually(
      'entries and writes',
      60 * SECOND,
      latest,
      ({ ledger, mutex }) => (mutex?.entries ?? 0) > 0 && (ledger?.accepted ?? 0) > 0,
    );
    await eventually('no contradiction', 30 * SECOND, contradictions, (found) => found.length === 0);
  });

  test('in which the panels agree with the console when all is calm, and none is red', async () => {
    const screen = await readAgreeingPanels(began + rangeSeconds);
    expect(redPanels(screen)).toEqual([]);
    expect(Object.keys(screen.figuresOf('Spread'))).toEqual(['clocks agree']);
    // No ordinary round is an alarm.
    const lastMinute = (expr: string) => prometheus.range(expr, screen.at - 60, screen.at);
    expect(await lastMinute(clocksDiffer.expr)).toEqual([]);
    expect(await lastMinute('ALERTS{alertname=~"LockstepClock.+",alertstate="firing"}')).toEqual([]);
  });

  test('in which the leader is killed, the leadership series shows it within two scrapes, and the panels agree', async () => {
    const killing = now();
    await here.compose('kill', 'master');
    const killed = now();
    await waitForLeader('sols', ['master']);
    // The scrapes of master since the kill, and the last sample in which it was the leader.
    const [up] = await prometheus.query('up{node="master"}[1m]');
    const scrapes = (up?.values ?? []).filter(([at]) => at > killed);
    const down = scrapes.findIndex(([, value]) => value === 0);
    report(`down in scrape ${down + 1} after the kill; ${scrapes.length} scrapes`);
    expect(down).toBeGreaterThanOrEqual(0);
    expect(down).toBeLessThan(2);
    const leaderSamples =
      (await prometheus.query('lockstep_election_state{node="master",state="leader"}[1m]'))[0]?.values ?? [];
    expect(leaderSamples.at(-1)?.[0]).toBeLessThan(scrapes[down]?.[0] ?? 0);
    await eventually(
      'its successor',
      60 * SECOND,
      () => prometheus.query('lockstep_election_state{node="sols",state="leader"}'),
      ([successor]) => successor?.values[0]?.[1] === 1,
    );
    await eventually(
      'an alert',
      60 * SECOND,
      () => prometheus.query('ALERTS{alertname="LockstepNodeDown",alertstate="firing"}'),
      (firing) => firing.some(({ metric }) => metric.node === 'master'),
    );
    await eventually(
      'its detection is measured',
      60 * SECOND,
      () => prometheus.query('lockstep_failure_detection_seconds_count'),
      ([count]) => (count?.values[0]?.[1] ?? 0) >= 1,
    );
    const screen = await readAgreeingPanels(killed + 10);
    expect([screen.figuresOf('Leader'), screen.figuresOf('Not running')]).toEqual([{ sols: 1 }, { 'master down': 1 }]);
    expect(redPanels(screen)).toEqual(expect.arrayContaining(['Not running', ...timelinesOfMembers]));
    await expectLastEvent(screen, 'master crashed', killing, killed + 5);
  });

  test('in which it returns, and a minute later the panels agree with the console and none warns', async () => {
    const starting = now();
    await here.compose('start', 'master');
    await waitForLeader('master');
    const returned = now();
    const screen = await readAgreeingPanels(returned + 62);
    expect(otherRedPanels(screen)).toEqual([]);
    await expectLastEvent(screen, 'master restarted', starting, returned + 5);
  });

  test('in which a node lies, its clock is moved, and critical sections are entered', async () => {
    // The step is much smaller than the error bound, so the bound stays correct.
    await command('step', 'laptop', '100us');
    await eventually(
      'the step is counted',
      60 * SECOND,
      () => prometheus.query('lockstep_clock_faults_total{node="laptop",kind="step"}'),
      ([steps]) => steps?.values[0]?.[1] === 1,
    );
    await command('lie', 'laptop', '5ms');
    const entries = async () => (await prometheus.query('sum(lockstep_mutex_entries_total)'))[0]?.values[0]?.[1] ?? 0;
    const first = await entries();
    await eventually('entries', 60 * SECOND, entries, (count) => count >= first + 10);
    await command('lie', 'laptop', '0ms');
    await eventually(
      'drift is estimated',
      180 * SECOND,
      () => prometheus.query('lockstep_clock_drift_estimate_ratio'),
      (estimates) => estimates.some(({ values }) => Number.isFinite(values[0]?.[1])),
    );
    await eventually(
      'the alert heals',
      60 * SECOND,
      () => prometheus.query('ALERTS{alertname="LockstepNodeDown",alertstate="firing"}'),
      (firing) => firing.length === 0,
    );
  });
});

describe('after the run', () => {
  let ended = 0;
  beforeAll(async () => {
    // Ensures that the last events were scraped, and lie inside the queried range.
    await waitForScrapesAfter(now() + 3);
    ended = now();
  });
  const queryRun = (expr: string): Promise<readonly Series[]> => prometheus.range(expr, began, ended);

  test.each(panelQueries.filter((query) => query !== clocksDiffer).map((query) => [query.panel, query] as const))(
    '%s has answers of the right shape',
    async (_, query) => {
      const found = findShapeError(query, await queryRun(query.expr));
      if (query.expr in emptyByDesign) expect(found, 'it is listed as empty').toMatch(/^no /);
      else expect(found, query.expr).toBeUndefined();
    },
  );

  test.each(
    dashboards.flatMap(({ uid, templating }) =>
      templating.list.map(({ name, definition }) => [uid, name, definition] as const),
    ),
  )('%s has values for the variable %s', async (_, name, definition) => {
    const [, series = '', label = ''] = /^label_values\((.+), (\w+)\)$/.exec(definition) ?? [];
    const values = new Set((await queryRun(series)).map(({ metric }) => metric[label]));
    if (name === 'node') expect([...values].sort()).toEqual([...NODES].sort());
    else expect([...values].filter(Boolean).length).toBeGreaterThan(0);
  });

  test('every Prometheus rule is evaluated without an error, and its metrics exist', async () => {
    const rules = await prometheus.rules();
    expect(rules.map(({ name }) => name).sort()).toEqual(
      [...alerts.map(({ alert }) => alert), ...recording.map(({ record }) => record)].sort(),
    );
    expect(rules.filter(({ health }) => health !== 'ok')).toEqual([]);
    for (const { record } of recording) expect(await queryRun(record), record).not.toEqual([]);
    // An alert that does not fire returns nothing, so check that its metrics exist.
    for (const { alert, expr } of alerts)
      for (const metric of metricsIn(expr))
        expect(await queryRun(chosen(metric)), `${alert}: ${metric}`).not.toEqual([]);
  });

  test('no alert reported a wrong error bound or a bug', async () => {
    const fired = new Set((await queryRun('ALERTS{alertstate="firing"}')).map(({ metric }) => metric.alertname));
    report(`alerts: ${[...fired].sort().join(', ')}`);
    const broken = latest().verdicts.filter(({ verdict }) => verdict === 'bug' || verdict === 'expected-violation');
    for (const { rule, verdict, detail } of broken) report(`${rule}: ${verdict}: ${detail}`);
    const never = [
      'LockstepClockBoundBroken',
      'LockstepBug',
      'LockstepTwoLeadersInOnePartition',
      'LockstepStaleWriteAccepted',
    ];
    for (const alert of never) expect(fired).not.toContain(alert);
    // A node that stalls beyond its lease does not know that the lease expired, so an overlap is then expected.
    if (!fired.has('LockstepEventLoopStalled')) expect(fired).not.toContain('LockstepCriticalSectionOverlap');
  });

  test('no node exports 300 series of its own, or a new one', async () => {
    const counts = await queryRun('count by (node) ({__name__=~"lockstep_.+",job="lockstep"})');
    expect(counts.length).toBe(NODES.length + counts.filter(({ metric }) => !NODES.includes(metric.node ?? '')).length);
    for (const { metric, values } of counts) {
      const sizes = new Set(values.map(([, size]) => size));
      // The console also has four series for the settings and limits of the clocks.
      expect(Math.max(...sizes), metric.node).toBeLessThan(metric.node === 'console' ? 304 : 300);
      expect([...sizes], metric.node).toHaveLength(1);
    }
  });
});

describe('faults that break the error bounds and the election', () => {
  test('20 s after a scramble, the panels agree with the console, and it has raised one alert', async () => {
    const scrambling = now();
    await command('scramble');
    const scrambled = now();
    const screen = await readAgreeingPanels(scrambled + 20);
    await expectLastEvent(screen, 'Clocks were set apart', scrambling, scrambled + 5);
    expect(findShapeError(clocksDiffer, await prometheus.range(clocksDiffer.expr, scrambling, now()))).toBeUndefined();
    await waitForLeader('master');
    const fired = await prometheus.range('ALERTS{alertname=~"LockstepClock.+",alertstate="firing"}', scrambling, now());
    expect(fired.map(({ metric }) => metric.alertname)).toEqual(['LockstepClockBoundBroken']);
  });

  test('during a partition, the panels agree with the console', async () => {
    const cutting = now();
    await command('partition', 'kmc,mit,tapmi/sols,master');
    const cut = now();
    const screen = await readAgreeingPanels(cut + 15);
    expect(screen.figuresOf('Leader')).toEqual({ tapmi: 2, master: 2 });
    expect(screen.figuresOf('Link or clock faults')).toEqual({ partition: 1 });
    await expectLastEvent(screen, 'The network was partitioned', cutting, cut + 5);
  });
});

test('Grafana is provisioned with the dashboards, which are read-only', async ({ skip }) => {
  for (const { uid } of dashboards) {
    const { dashboard } = await json<{ dashboard: { uid: string } }>(`${here.grafana}/api/dashboards/uid/${uid}`);
    expect(dashboard.uid).toBe(uid);
  }
  const { version } = await json<{ version?: string }>(`${here.grafana}/api/health`);
  if (version === undefined || !/^\d/.test(version))
    return skip(`the server is not a real Grafana (${version}), so its permissions are not tested`);
  const { dashboard } = await json<{ dashboard: { uid: string } }>(`${here.grafana}/api/dashboards/home`);
  expect(dashboard.uid).toBe('lockstep-clocks');
  for (const { uid } of dashboards) {
    const { meta } = await json<{ meta: { canSave: boolean; canEdit: boolean } }>(
      `${here.grafana}/api/dashboards/uid/${uid}`,
    );
    expect(meta, uid).toMatchObject({ canSave: false, canEdit: false });
  }
  const saved = await fetch(`${here.grafana}/api/dashboards/db`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ dashboard: { title: 'mine' }, overwrite: true }),
  });
  expect([401, 403]).toContain(saved.status);
});

/** True if Prometheus has the same count as the console for every kind of message. */
function agree({
  page,
  scraped,
}: {
  readonly page: Readonly<Record<string, number>>;
  readonly scraped: Readonly<Record<string, number>>;
}): boolean {
  return Object.keys(page).length > 0 && Object.keys(page).every((key) => page[key] === scraped[key]);
}
