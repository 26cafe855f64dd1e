/** The monitor reports no bug if it stalled itself, if a raw clock was stepped, or if two processes share a name. */
import { describe, expect, it } from 'vitest';
import { MonitoredCluster } from '../../helpers/unit/monitored-cluster.ts';

const names = ['kmc', 'mit', 'tapmi', 'sols', 'master'];

describe('a monitor that stalled for five seconds', () => {
  it.each([
    ['from the first to the last', names],
    ['from the last to the first', names.toReversed()],
    ['with the leader first', ['master', 'mit', 'kmc', 'sols', 'tapmi']],
  ])('reports no bug if the nodes then report %s, and resumes checking', (_, order) => {
    const cluster = new MonitoredCluster('central-lease').run(6);
    expect(cluster.verdict('election.agreement')?.verdict).toBe('holds');
    cluster.stall(5, order);
    expect(cluster.bugs()).toEqual([]);
    expect(cluster.verdict('mutex.exclusion')?.verdict).toMatch(/^(?:inconclusive|holds)$/);
    cluster.run(6);
    expect(cluster.bugs()).toEqual([]);
    for (const rule of ['election.agreement', 'election.one-leader', 'mutex.exclusion', 'ledger.value'])
      expect(cluster.verdict(rule)?.verdict, cluster.verdict(rule)?.detail).toBe('holds');
  });
  it('gives the stall as the reason for an inconclusive verdict', () => {
    const cluster = new MonitoredCluster('central-lease').run(6);
    cluster.monitor.handleStall(5e6);
    cluster.monitor.tick(6e6);
    expect(cluster.verdict('election.agreement')).toMatchObject({
      verdict: 'inconclusive',
      detail: expect.stringContaining('the console stalled for 5 s'),
    });
  });
  it('notices a node that restarted or was killed meanwhile', () => {
    const cluster = new MonitoredCluster('central-lease').run(6).restart('mit').stall(5).run(12);
    expect(cluster.bugs()).toEqual([]);
    expect(cluster.verdict('election.agreement')?.detail).toContain('all 5 running nodes follow master');
    expect(cluster.kill('mit').stall(5).run(12).verdict('election.agreement')?.detail).toContain(
      'all 4 running nodes follow master',
    );
    expect(cluster.bugs()).toEqual([]);
  });
});

it('a backward step of the raw clock is an expected violation, not a bug', () => {
  const cluster = new MonitoredCluster('central').run(6).step('kmc', -20).run(6);
  expect(cluster.verdict('clock.monotonic')).toMatchObject({
    verdict: 'expected-violation',
    detail: expect.stringContaining('the clock of kmc jumped by -20 ms'),
  });
  expect(cluster.bugs()).toEqual([]);
});

it('two processes with the same name do not cause a bug verdict', () => {
  const cluster = new MonitoredCluster('central').run(6).duplicate('mit', 5);
  expect(cluster.bugs()).toEqual([]);
  expect(cluster.verdict('election.agreement')).toMatchObject({
    detail: expect.stringContaining('two processes are running as mit'),
  });
  cluster.run(15);
  expect(cluster.bugs()).toEqual([]);
});
