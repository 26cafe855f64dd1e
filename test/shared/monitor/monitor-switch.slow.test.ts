/** The monitor keeps its knowledge of the cluster when the lock is switched. */
import { describe, expect, it } from 'vitest';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { isFailure } from '../../../shared/checkers/verdict.ts';
import { MonitoredCluster } from '../../helpers/unit/monitored-cluster.ts';

const checkedEntries = (cluster: MonitoredCluster): number =>
  Number(/per entry on average, in (\d+) entr/.exec(cluster.verdict('mutex.counts')?.detail ?? '')?.[1] ?? 0);

describe('after a switch', () => {
  it.each(lockNames)('to %s, entries are counted and no verdict is a bug', (algorithm) => {
    const cluster = new MonitoredCluster(algorithm === 'lamport' ? 'central' : 'lamport')
      .run(5)
      .switch(algorithm)
      .run(8);
    expect(cluster.monitor.snapshot.state.verdicts.filter(isFailure)).toEqual([]);
    expect(cluster.verdict('mutex.exclusion')?.verdict).toBe('holds');
    expect(cluster.verdict('mutex.counts')?.verdict).toBe('holds');
    expect(checkedEntries(cluster)).toBeGreaterThan(30);
    expect(cluster.verdict('mutex.bypass')?.detail).toMatch(
      /while a node waited, all other nodes together entered at most (?:once|[1-9]\d* times)/,
    );
  });

  it('and a restart of all nodes, the configured lock is checked again', () => {
    const cluster = new MonitoredCluster('lamport').run(5).switch('ricart-agrawala').run(5);
    for (const { name } of cluster.monitor.nodes) cluster.kill(name);
    cluster.run(3);
    for (const { name } of cluster.monitor.nodes) cluster.restart(name);
    const before = checkedEntries(cluster);
    expect(checkedEntries(cluster.run(10))).toBeGreaterThan(before + 30);
    expect(cluster.bugs()).toEqual([]);
  });

  it('a node that was killed earlier is named if the new lock waits for it', () => {
    const cluster = new MonitoredCluster('central-lease').run(5).kill('mit').run(3).switch('maekawa').run(20);
    expect(cluster.verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('is waiting for mit'),
    });
    expect(cluster.monitor.snapshot.state.verdicts.filter(isFailure)).toEqual([]);
  });
});
