/** Elections under common faults: the leader is killed, paused or cut off, and returns. */

import { describe, expect, it } from 'vitest';
import type { Mode } from '../../../../shared/algorithms/elections/config.ts';
import { compareTerms, type NodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { rulesOfFault } from '../../../../shared/runtime/faults/types.ts';
import { algorithms, ElectionCluster, links } from '../../../helpers/sim/election-cluster.ts';

const modes: readonly Mode[] = ['classic', 'safe'];

describe.each([...algorithms.map((algorithm) => [algorithm, 'classic'] as const), ['bully', 'safe'] as const])(
  '%s, %s',
  (algorithm, mode) => {
    const started = (): ElectionCluster => new ElectionCluster({ size: 5, election: { algorithm, mode } });

    it('elects the highest node at the start, and keeps it as leader', () => {
      const cluster = started().run(seconds(20));
      expect(cluster.ids.map((id) => cluster.leaderOf(id))).toEqual([5, 5, 5, 5, 5]);
      expect(cluster.verdicts().filter((v) => v.verdict !== 'holds')).toEqual([]);
      expect(cluster.events('election.stepped-down')).toEqual([]);
    });

    it('replaces a killed leader and re-elects it when it returns; clock rounds continue under both leaders', () => {
      const cluster = started()
        .at(seconds(6), () => cluster.process(5).crash())
        .at(seconds(14), () => cluster.process(5).start());
      cluster.run(seconds(9));
      expect(cluster.leaders()).toEqual([4]);
      cluster.run(seconds(5));
      const rounds = cluster.events('berkeley.round-finished', 4).length;
      expect(rounds).toBeGreaterThanOrEqual(2);
      cluster.run(seconds(16));
      expect(cluster.ids.map((id) => cluster.leaderOf(id))).toEqual([5, 5, 5, 5, 5]);
      expect(cluster.events('berkeley.round-finished', 4).length).toBeLessThan(rounds + 4);
      expect(
        cluster.events('berkeley.round-finished', 5).filter((e) => e.incarnation === 2).length,
      ).toBeGreaterThanOrEqual(2);
      expect(cluster.failures()).toEqual([]);
      // A change of leader moves no clock further than a normal round does. The restarted member is an exception,
      // because its clock is new.
      const jumps = cluster
        .events('berkeley.adjusted')
        .filter((e) => e.incarnation === 1 && Math.abs(e.by) > milliseconds(20));
      expect(jumps).toEqual([]);
    });

    it('replaces a leader that is paused for ten seconds, and accepts no stale command from it', () => {
      const cluster = started()
        .at(seconds(6), () => cluster.process(5).pause())
        .at(seconds(16), () => cluster.process(5).resume());
      cluster.run(seconds(8.5));
      expect(cluster.leaderOf(1)).toBe(4);
      cluster.run(seconds(7.6));
      const [stepped] = cluster.events('election.stepped-down', 5);
      const stall = cluster.events('heartbeat.stalled', 5)[0];
      expect(stall?.trueUs).toBe(seconds(16));
      expect(stepped?.trueUs).toBe(seconds(16));
      // After it resumes, it sends no Berkeley message of its old term.
      const late = cluster
        .events('message.sent', 5)
        .filter((e) => e.trueUs >= seconds(16) && 'term' in e.message && e.message.term?.number === 1);
      expect(late.filter((e) => e.message.kind.startsWith('berkeley.'))).toEqual([]);
      cluster.run(seconds(10));
      expect(cluster.ids.map((id) => cluster.leaderOf(id))).toEqual([5, 5, 5, 5, 5]);
      expect(cluster.verdict('election.no-stale-command').verdict).toBe('holds');
      expect(cluster.failures()).toEqual([]);
    });

    it('starts no election after a short pause', () => {
      const cluster = started()
        .at(seconds(6), () => cluster.process(5).pause())
        .at(seconds(6.375), () => cluster.process(5).resume());
      cluster.run(seconds(12));
      expect(cluster.events('election.started').filter((e) => e.trueUs > seconds(5))).toEqual([]);
      expect(cluster.leaders()).toEqual([5]);
    });

    it('detects a leader that restarts before it can be suspected', () => {
      const cluster = started().at(seconds(6), () => {
        cluster.process(5).crash();
        cluster.process(5).start();
      });
      cluster.run(seconds(14));
      const terms = cluster.ids.map((id) => cluster.events('election.elected', id).at(-1)?.term);
      expect(terms.map((t) => [t?.node, t?.incarnation])).toEqual(cluster.ids.map(() => [5, 2]));
      expect(cluster.failures()).toEqual([]);
    });
  },
);

describe('a partition of three and seven', () => {
  const split = (mode: Mode): ElectionCluster => {
    const cluster = new ElectionCluster({ size: 10, election: { mode } });
    const sides = [cluster.ids.slice(7), cluster.ids.slice(0, 7)];
    return cluster
      .at(seconds(5), () => cluster.sim.setLinkRules([...rulesOfFault({ verb: 'partition', sides }), ...links]))
      .at(seconds(15), () => cluster.sim.setLinkRules(links));
  };

  it('has two leaders in the classic variant, as expected', () => {
    const cluster = split('classic').run(seconds(14));
    expect(cluster.leaders()).toEqual([7, 10]);
    cluster.run(seconds(26));
    expect(cluster.leaders()).toEqual([10]);
    const { verdict, detail } = cluster.verdict('election.one-leader');
    expect(verdict).toBe('expected-violation');
    expect(detail).toMatch(
      /^p10 \(term [\d.]+\) and p7 \(term [\d.]+\) both led for 9\.28 s\. Cause: p(?:7|10) suspected p(?:7|10), which was running\. The algorithm assumes that a running node is never suspected\./,
    );
    expect(cluster.failures()).toEqual([]);
  });

  it('has one leader in the safe variant, on the side of seven', () => {
    const cluster = split('safe').run(seconds(14));
    expect(cluster.leaders()).toEqual([7]);
    cluster.run(seconds(26));
    expect(cluster.leaders()).toEqual([10]);
    expect(cluster.verdict('election.one-lease').verdict).toBe('holds');
    expect(cluster.failures()).toEqual([]);
  });
});

describe.each(modes)('%s', (mode) => {
  it('limits the number of elections that a one-way link causes', () => {
    const cluster = new ElectionCluster({ size: 5, election: { mode } });
    const cut = { from: [cluster.ids[4] as never], to: [cluster.ids[0] as never], does: 'cut' } as const;
    cluster.at(seconds(5), () => cluster.sim.setLinkRules([cut, ...links])).run(seconds(65));
    const starts = cluster.events('election.started', 1).filter((e) => e.trueUs > seconds(5));
    expect(starts.length).toBeLessThanOrEqual(15);
    expect(cluster.verdict('election.calm').verdict).toBe('at-risk');
  });

  it('never lowers a term, in whatever order the terms arrive', () => {
    const cluster = new ElectionCluster({ size: 4, election: { mode } });
    for (const s of [5, 8, 11])
      cluster.at(seconds(s), () => cluster.process(4).crash()).at(seconds(s + 1.5), () => cluster.process(4).start());
    cluster.run(seconds(25));
    for (const id of cluster.ids.slice(0, 3)) {
      const terms = cluster.events('election.elected', id).map((e) => e.term);
      expect(terms.length).toBeGreaterThanOrEqual(6);
      expect(terms.toSorted(compareTerms)).toEqual(terms);
    }
  });
});

it('a leader of the safe variant that has lost its disk does not vote before its grants would have expired', () => {
  const cluster = new ElectionCluster({ size: 3, election: { mode: 'safe' } }).at(seconds(6), () => {
    cluster.process(2).crash();
    cluster.process(2).wipe();
    cluster.process(2).start();
  });
  cluster.run(seconds(12));
  const granted = cluster.events('election.granted', 2).filter((e) => e.incarnation === 2);
  expect(granted[0]?.trueUs).toBeGreaterThan(seconds(6) + seconds(1.75) - milliseconds(1));
  expect(cluster.leaders()).toEqual([3]);
});

it.each(modes)('%s Bully starts again if the winner crashes between its OK and its announcement', (mode) => {
  const kinds = ['bully.ok', 'bully.coordinator'];
  const cluster = new ElectionCluster({ size: 5, election: { mode, begins: 'manual' }, down: [5] });
  cluster.at(seconds(1), () => cluster.startElection(2)).at(seconds(1.02), () => cluster.process(4).crash());
  cluster.run(seconds(5));
  const sentKinds = cluster.events('message.sent', 4).map((e) => e.message.kind);
  expect(kinds.map((kind) => sentKinds.includes(kind as never))).toEqual([true, false]);
  expect([1, 2, 3].map((id) => cluster.leaderOf(id))).toEqual([3, 3, 3]);
  expect(cluster.events('election.started').some((e) => e.why === 'no COORDINATOR message arrived in time')).toBe(true);
  expect(cluster.failures()).toEqual([]);
});

it('in safe mode, no node starts elections repeatedly at a cold start, while no node may vote yet', () => {
  for (let seed = 1; seed <= 10; seed++) {
    const cluster = new ElectionCluster({ seed, size: 5, election: { mode: 'safe' }, down: [1, 2, 3, 4, 5] });
    // A real node cannot distinguish a new disk from a lost one.
    for (const [id, at] of [
      [5, 1],
      [3, 668],
      [1, 786],
      [4, 999],
      [2, 1_118],
    ] as const) {
      cluster.at(milliseconds(at), () => {
        cluster.process(id).wipe();
        cluster.process(id).start();
      });
    }
    cluster.run(seconds(10));
    expect(cluster.ids.map((id) => cluster.leaderOf(id))).toEqual([5, 5, 5, 5, 5]);
    expect(new Set(cluster.events('election.elected').map((e) => e.term.number)).size).toBe(1);
    const starts = cluster.ids.map((id) => cluster.events('election.started', id).length);
    expect(Math.max(...starts), `seed ${seed}: ${starts.join(', ')}`).toBeLessThanOrEqual(2);
    expect(cluster.failures()).toEqual([]);
  }
});

it('a candidate that was paused until its votes expired does not lead with them', () => {
  const cluster = new ElectionCluster({ size: 5, election: { mode: 'safe' } });
  cluster.run(seconds(8));
  cluster.startElection(5);
  cluster.process(5).pause();
  cluster.run(seconds(2.5));
  expect(cluster.leaders()).toEqual([4]);
  cluster.process(5).resume();
  cluster.run(seconds(10));
  expect(cluster.leaders()).toEqual([5]);
  expect(cluster.failures()).toEqual([]);
});

it('a node whose own election failed and was postponed follows a leader again', () => {
  const cluster = new ElectionCluster({ size: 5, election: { mode: 'safe' } });
  const [, , , four, five] = cluster.ids as [NodeId, NodeId, NodeId, NodeId, NodeId];
  cluster.run(seconds(8));
  for (let i = 0; i < 4; i += 1) {
    cluster.sim.setLinkRules([...rulesOfFault({ verb: 'partition', sides: [[four], [five]] }), ...links]);
    cluster.startElection(3);
    cluster.run(milliseconds(600));
    cluster.sim.setLinkRules(links);
    cluster.run(milliseconds(600));
  }
  cluster.run(seconds(20));
  expect(cluster.leaders()).toEqual([5]);
  const recent = cluster.events('berkeley.adjusted', four).filter((e) => e.trueUs > cluster.sim.now() - seconds(5));
  expect(recent.length).toBeGreaterThan(1);
  expect(cluster.failures()).toEqual([]);
});
