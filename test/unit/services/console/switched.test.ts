/** The control room watches a cluster whose lock is switched: what it knew of the cluster it still knows of the next lock. */
import { describe, expect, it } from 'vitest';
import { lockNames } from '../../../../shared/locks/index.ts';
import { Watched } from './at-work.ts';

const judged = (watched: Watched): number => Number(/over (\d+) entries/.exec(watched.verdict('mutex.counts')?.detail ?? '')?.[1] ?? 0);

describe('after a switch', () => {
  it.each(lockNames)('to %s, entries are counted, and nobody is found guilty', (algorithm) => {
    const watched = new Watched(algorithm === 'lamport' ? 'central' : 'lamport').run(5).switch(algorithm).run(8);
    expect(watched.room.snapshot.state.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
    expect(watched.verdict('mutex.exclusion')?.verdict).toBe('holds');
    expect(watched.verdict('mutex.counts')?.verdict).toBe('holds');
    expect(judged(watched)).toBeGreaterThan(30);
    expect(watched.verdict('mutex.bypass')?.detail).toMatch(/passed by at most [1-9]/);
  });

  it('and a restart of all, what was configured is judged again', () => {
    const watched = new Watched('lamport').run(5).switch('ricart-agrawala').run(5);
    for (const { name } of watched.room.nodes) watched.kill(name);
    watched.run(3);
    for (const { name } of watched.room.nodes) watched.restart(name);
    const before = judged(watched);
    expect(judged(watched.run(10))).toBeGreaterThan(before + 30);
    expect(watched.bugs()).toEqual([]);
  });

  it('one that was killed before is named where it is waited for', () => {
    const watched = new Watched('central-lease').run(5).kill('mit').run(3).switch('maekawa').run(20);
    expect(watched.verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('waits for mit'),
    });
    expect(watched.room.snapshot.state.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  });
});
