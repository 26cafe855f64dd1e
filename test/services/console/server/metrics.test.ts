/** The console's metrics show the same snapshot and verdicts as the web UI. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { consoleMetrics } from '../../../../services/console/server/metrics.ts';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { RunChecker } from '../../../../shared/checkers/run-checker.ts';
import { ppm } from '../../../../shared/core/time.ts';
import { Monitor } from '../../../../shared/monitor/monitor.ts';
import { clockCorrections, shownClockStates } from '../../../../shared/runtime/metrics/metrics.ts';
import { cluster, startNodes } from '../../../helpers/unit/fake-nodes.ts';

function setUp() {
  const monitor = new Monitor(cluster, 'processes', { rho: ppm(200) }, electionDefaults);
  const scrape = consoleMetrics(
    monitor,
    { viewers: () => 2, dropped: () => 7 },
    { version: '1', url: 'http://localhost:8080' },
  );
  const value = async (series: string) =>
    (await scrape.text())
      .split('\n')
      .find((line) => line.startsWith(`${series} `))
      ?.slice(series.length + 1);
  return { monitor, value };
}

describe('the console exports', () => {
  it('the values that the web UI shows', async () => {
    const { monitor, value } = setUp();
    startNodes(monitor, { kmc: 700, mit: -300 });
    const { state } = monitor.tick(100_000);
    expect(state.spreadUs).toBe(1_000);
    expect(await value('lockstep_clock_spread_seconds')).toBe('0.001');
    expect(await value('lockstep_console_viewers')).toBe('2');
    expect(await value('lockstep_console_frames_dropped_total')).toBe('7');
    expect(await value('lockstep_console_frames_dropped_total')).toBe('7');
    expect(await value('lockstep_console_info{url="http://localhost:8080"}')).toBe('1');
    for (const { rule, verdict } of state.verdicts)
      expect(await value(`lockstep_rule_verdict{rule="${rule}",verdict="${verdict}"}`)).toBe('1');
  });

  it('a clock as in sync only within 10 ms of its leader, and no status for a node that is down', async () => {
    const { monitor, value } = setUp();
    const { kmc } = startNodes(monitor, { kmc: 400_000, mit: 400_000, mobile: 9_000 });
    // kmc does not know yet that its clock is ahead.
    kmc?.sendSegment({ errorUs: 400_000, offsetUs: 0 });
    const statusOf = async (peer) =>
      shownClockStates[Number(await value(`lockstep_console_clock_state{peer="${peer}"}`))];
    expect(await statusOf('kmc')).toBeUndefined();
    monitor.tick(100_000);
    expect(await statusOf('mobile')).toBe('synchronized');
    expect(await statusOf('mit')).toBe('catching-up');
    expect(await statusOf('kmc')).toBe('unknown');
  });

  it('the offsets from the leader, and in a split from one mean', async () => {
    const { monitor, value } = setUp();
    startNodes(monitor, { kmc: 300_000, mit: 300_000 });
    const snapshot = monitor.tick(100_000);
    const offsetOf = async (peer) => Number(await value(`lockstep_console_clock_ahead_seconds{peer="${peer}"}`));
    expect([await offsetOf('mit'), await offsetOf('master')]).toEqual([0.3, 0]);
    const nodes = snapshot.state.nodes
      .filter(({ name }) => name === 'mit' || name === 'master')
      .map((node) => ({ ...node, leader: node.name }));
    vi.spyOn(monitor, 'snapshot', 'get').mockReturnValue({ ...snapshot, state: { ...snapshot.state, nodes } });
    expect([await offsetOf('mit'), await offsetOf('master')]).toEqual([0.15, -0.15]);
  });

  it('the running limits, and what the clock algorithm corrects', async () => {
    const { monitor, value } = setUp();
    startNodes(monitor, {});
    const snapshot = monitor.tick(100_000);
    const clockLimits = { ...snapshot.state.clockLimits, periodUs: 5e6, driftUs: 100_000, inSyncUs: 200_000 };
    const correctionUnder = async (change) => {
      const state = { ...snapshot.state, clockLimits, setup: change && { clock: 'berkeley', ...change } };
      vi.spyOn(monitor, 'snapshot', 'get').mockReturnValue({ ...snapshot, state });
      return clockCorrections[Number(await value('lockstep_console_clock_correction{algorithm="berkeley"}'))];
    };
    expect(await correctionUnder(null)).toBeUndefined();
    expect(await correctionUnder({ discipline: 'offset' })).toBe('time');
    expect(await correctionUnder({ discipline: 'kalman' })).toBe('rate');
    expect(await correctionUnder({ discipline: 'strip', sync: 'off' })).toBe('none');
    expect(await value('lockstep_clock_period_seconds')).toBe('5');
    expect(await value('lockstep_clock_drift_per_period_seconds')).toBe('0.1');
    expect(await value('lockstep_clock_in_sync_limit_seconds')).toBe('0.2');
  });

  it('a violation while it lasts, also one that is inconclusive', async () => {
    const { monitor, value } = setUp();
    const verdicts = vi.spyOn(RunChecker.prototype, 'verdicts');
    onTestFinished(() => verdicts.mockRestore());
    const metricsWith = async (facts) => {
      verdicts.mockReturnValue([{ rule: 'clock.bound', verdict: 'inconclusive', ...facts }]);
      monitor.tick(100_000);
      return value('lockstep_rule_violated{rule="clock.bound"}');
    };
    expect(await metricsWith({ isViolated: false })).toBe('0');
    expect(await metricsWith({ isViolated: true, ongoing: { verdict: 'inconclusive' } })).toBe('1');
    expect(await metricsWith({ isViolated: true })).toBe('0');
  });

  it('a partition while it lasts', async () => {
    const { monitor, value } = setUp();
    const partitionsAt = (nowUs: number): Promise<string | undefined> => {
      monitor.tick(nowUs);
      return value('lockstep_console_faults_active{kind="partition"}');
    };
    expect(await partitionsAt(100_000)).toBe('0');
    monitor.activeFaults.begin({ verb: 'partition', args: ['kmc/mit,master'], untilUs: 300_000 });
    expect(await partitionsAt(200_000)).toBe('1');
    expect(await partitionsAt(300_000)).toBe('0');
  });

  it('no figures of the last election before the first', async () => {
    const { value } = setUp();
    for (const figure of ['duration_seconds', 'messages', 'messages_expected'])
      expect(await value(`lockstep_last_election_${figure}`)).toBe('Nan');
  });

  it('the failure detection time and the number of false suspicions', async () => {
    const { monitor, value } = setUp();
    const { kmc, mit, master, mobile } = startNodes(monitor, {});
    expect(await value('lockstep_failure_detection_seconds_count')).toBe('0');
    for (let at = 200_000; at <= 3_000_000; at += 100_000) {
      for (const node of [kmc, mit, mobile]) node?.upto(at);
      if (at <= 1_000_000) master?.upto(at);
      if (at === 1_900_000)
        for (const peer of [5, 2]) kmc?.event('heartbeat.suspected', { peer, silent: 875_000, why: 'missed' });
    }
    monitor.tick(3_000_000);
    expect(await value('lockstep_failure_detection_seconds_count')).toBe('1');
    expect(await value('lockstep_failure_detection_seconds_sum')).toBe('0.9');
    expect(await value('lockstep_false_suspicions_total')).toBe('1');
  });

  it('the expected message counts of the current election algorithm, also after a switch', async () => {
    const { monitor, value } = setUp();
    const { master } = startNodes(monitor, {});
    expect(await value('lockstep_messages_expected{kind="bully.ok"}')).toBe('Nan');
    expect(await value('lockstep_messages_expected{kind="ring.election"}')).toBeUndefined();
    const choice = { election: 'ring', mode: 'classic', clock: 'berkeley', mutex: 'lamport' };
    master?.event('node.switched', { number: 1, generation: 1, ...choice });
    monitor.tick(100_000);
    expect(await value('lockstep_messages_expected{kind="bully.ok"}')).toBeUndefined();
    expect(await value('lockstep_messages_expected{kind="ring.election"}')).toBe('Nan');
  });

  it('the expected message cost of one entry under the current lock', async () => {
    const { monitor, value } = setUp();
    const { master } = startNodes(monitor, {});
    const expectedCost = (edge: string, algorithm = 'lamport') =>
      value(`lockstep_mutex_messages_per_entry_expected{algorithm="${algorithm}",edge="${edge}"}`);
    expect(await expectedCost('most')).toBeUndefined();
    const choice = { election: 'bully', mode: 'classic', clock: 'berkeley' };
    master?.event('node.switched', { number: 1, generation: 1, ...choice, mutex: 'lamport' });
    monitor.tick(100_000);
    // Three members: 3(n - 1).
    for (const edge of ['least', 'most', 'light', 'saturated']) expect(await expectedCost(edge)).toBe('6');
    master?.event('node.switched', { number: 2, generation: 2, ...choice, mutex: 'token-ring' });
    monitor.tick(100_000);
    expect(await expectedCost('most', 'token-ring')).toBe('Nan');
    expect(await expectedCost('saturated', 'token-ring')).toBe('1');
  });
});
