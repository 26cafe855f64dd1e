/**
 * Tests a switch of the lock at run time. The new lock is checked from its opening, with the state of the cluster from
 * before.
 */
import { describe, expect, it } from 'vitest';
import type { MutexAlgorithm } from '../../../../shared/algorithms/locks/config.ts';
import { MutexChecker } from '../../../../shared/checkers/mutex/mutex.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { type Duration, seconds } from '../../../../shared/core/time.ts';
import { MutexHistory, term, token } from '../../../helpers/unit/mutex-history.ts';

const under = (algorithm: MutexAlgorithm): MutexHistory<MutexChecker> =>
  new MutexHistory<MutexChecker>({ algorithm }, 3, new MutexChecker({ algorithm }));
const crash = { kind: 'node.stopped', how: 'crashed' } as const;
const verdictOf = (history: MutexHistory<MutexChecker>, rule: string): string => history.verdict(rule).verdict;

/** The members in `by` switch to `mutex`, and the new lock opens. */
function switched(
  history: MutexHistory<MutexChecker>,
  mutex: MutexAlgorithm,
  by = [1, 2, 3],
  generation = 1,
): MutexHistory<MutexChecker> {
  for (const node of by)
    history.after(1).emit(node, { kind: 'node.switched', number: generation, generation, mutex } as never);
  for (const node of by) history.after(1).emit(node, { kind: 'node.opened', number: generation });
  return history;
}
/** One Ricart-Agrawala entry, with all its messages. */
function entersWithMessages(
  history: MutexHistory<MutexChecker>,
  node: number,
  request: number,
  setup: number,
): MutexHistory<MutexChecker> {
  const others = [1, 2, 3].filter((id) => id !== node);
  history.requests(node, request).after(1);
  for (const to of others)
    history.delivers(node, to, { kind: 'ricart-agrawala.request', incarnation: 1, request, timestamp: 1, setup });
  for (const from of others)
    history.delivers(from, node, {
      kind: 'ricart-agrawala.reply',
      incarnation: 1,
      start: 1,
      request,
      timestamp: 1,
      setup,
    });
  return history.enters(node, request).after(1).leaves(node, request);
}

describe('the checker of a new lock', () => {
  it('knows which nodes trust each other, and so counts messages', () => {
    const history = entersWithMessages(
      switched(under('roucairol-carvalho').runsSection(1), 'ricart-agrawala'),
      1,
      1,
      1,
    );
    expect(history.verdict('mutex.counts')).toMatchObject({
      verdict: 'holds',
      detail: expect.stringContaining('4.00 messages per entry on average, in 1 entry ('),
    });
  });
  it('skips an entry that did not ask a node which still runs the old lock', () => {
    const entry = (by: readonly number[]): MutexHistory<MutexChecker> => {
      const history = switched(under('roucairol-carvalho').runsSection(1), 'ricart-agrawala', [...by])
        .requests(1, 1)
        .after(1);
      for (const [from, to, kind] of [
        [1, 3, 'request'],
        [3, 1, 'reply'],
      ] as const)
        history.delivers(from, to, { kind: `ricart-agrawala.${kind}`, setup: 1 });
      return history.enters(1, 1).after(1).leaves(1, 1);
    };
    expect(verdictOf(entry([1, 2, 3]), 'mutex.counts')).toBe('bug');
    expect(entry([1, 3]).rules()).not.toContain('mutex.counts');
  });
  it('knows the leader, whose entries cost no messages', () => {
    const leads = { kind: 'election.elected', leader: nodeId(3), term: term(1) } as never;
    const history = switched(under('roucairol-carvalho').emit(3, leads).runsSection(1), 'central').runsSection(3);
    expect(history.verdict('mutex.counts')).toMatchObject({
      verdict: 'holds',
      detail: expect.stringContaining('0.00 messages per entry'),
    });
  });
  it('counts bypasses', () => {
    const history = switched(under('central').runsSection(1), 'token-ring');
    history.receives(1, 3, { kind: 'token-ring.token', setup: 1 }).requests(1).runsSection(2, 1).runsSection(2, 2);
    expect(verdictOf(history, 'mutex.bypass')).toBe('holds');
    expect(verdictOf(history.runsSection(2, 3), 'mutex.bypass')).toBe('bug');
  });
  it('follows the lock that opens, if two leaders in a partition switched with the same number', () => {
    const history = under('central').runsSection(1);
    for (const [node, mutex] of [
      [1, 'lamport'],
      [2, 'maekawa'],
      [3, 'maekawa'],
    ] as const)
      history.emit(node, { kind: 'node.switched', number: 1, generation: 1, mutex } as never);
    expect(
      history
        .emit(2, { kind: 'node.opened', number: 1 })
        .sends(2, 3, { kind: 'maekawa.grant', setup: 1 } as never)
        .rules(),
    ).toContain('mutex.votes');
  });
  it('knows which node is down, and names it if another node waits for it', () => {
    const history = switched(under('central').runsSection(1).emit(2, crash), 'maekawa', [1, 3])
      .after(1)
      .requests(1)
      .after(30_000);
    expect(history.verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('2 is down'),
    });
  });
  it('returns to an earlier lock if the next switch came from a node that missed this one', () => {
    const history = switched(under('central').runsSection(1), 'lamport').runsSection(1);
    for (const node of [1, 2, 3])
      history.after(1).emit(node, { kind: 'node.switched', number: 2, generation: 0, mutex: 'central' } as never);
    history
      .emit(1, { kind: 'node.opened', number: 2 })
      .requests(1, 1)
      .requests(2, 1)
      .enters(1, 1)
      .after(1)
      .enters(2, 1);
    expect(history.checker.overlaps).toBe(1);
  });
  it('allows a wait as long as failure detection takes, if heartbeats are rare', () => {
    const waiting = (ms: number, heartbeat?: Duration): string =>
      verdictOf(
        new MutexHistory({ algorithm: 'central' }, 3, new MutexChecker({ algorithm: 'central' }, heartbeat))
          .elects(3)
          .after(60_000)
          .runsSection(2)
          .requests(1)
          .after(ms),
        'mutex.progress',
      );
    expect([waiting(30_000), waiting(30_000, seconds(15)), waiting(700_000, seconds(15))]).toEqual([
      'bug',
      'holds',
      'bug',
    ]);
  });
  it('ignores a wait that began under the old lock', () => {
    const history = under('central').after(60_000).runsSection(1).requests(2);
    for (const node of [1, 2, 3])
      history.after(1).emit(node, { kind: 'node.switched', number: 1, generation: 1, mutex: 'lamport' } as never);
    expect(verdictOf(history.after(30_000), 'mutex.progress')).toBe('holds');
    history.emit(1, { kind: 'node.opened', number: 1 }).runsSection(1);
    expect(verdictOf(history.after(30_000), 'mutex.progress')).toBe('holds');
  });
});

describe('a node that still runs the old lock', () => {
  const inside = (): MutexHistory<MutexChecker> => {
    const history = under('ricart-agrawala');
    history
      .emit(1, { kind: 'node.started', name: 'p1', role: 'member', seq: 1 } as never, 2)
      .requests(1, 1, 1, 2)
      .enters(1, 1, null, 2);
    return switched(history.after(1), 'suzuki-kasami', [2, 3]).runsSection(2);
  };

  it('counts as inside, and its pause explains the overlap', () => {
    const history = inside()
      .emit(1, { kind: 'heartbeat.stalled', gap: 3_000_000 } as never)
      .after(1)
      .leaves(1, 1, 2)
      .requests(1, 2, 1, 2)
      .enters(1, 2, null, 2)
      .requests(2, 2)
      .enters(2, 2);
    expect(history.checker.verdicts().filter(isFailure)).toEqual([]);
    expect(history.verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 was paused'),
    });
  });
  it('does not take a token of the new lock', () => {
    const regenerated = { kind: 'mutex.regenerated', term: term(1), instead: null } as never;
    const tokenMessage = { kind: 'token-ring.token', epoch: term(1), hop: 1, count: 1, setup: 1 };
    const history = switched(under('lamport').runsSection(1), 'token-ring').emit(3, regenerated);
    history
      .emit(1, { kind: 'node.started', name: 'p1', role: 'member', seq: 1 } as never, 2)
      .delivers(3, 1, tokenMessage)
      .after(1);
    history.emit(3, { kind: 'mutex.regenerated', term: term(2), instead: term(1) } as never).runsSection(2);
    expect(verdictOf(history, 'mutex.census')).toBe('holds');
  });
  it('explains a lost update by its pause', () => {
    const history = inside()
      .emit(1, { kind: 'heartbeat.stalled', gap: 3_000_000 } as never)
      .accepts(2, 1, 'close', token(1), 1)
      .after(1);
    expect(verdictOf(history, 'ledger.value')).toBe('holds');
    expect(history.accepts(1, 1, 'close', null, 1).verdict('ledger.value')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 was paused'),
    });
  });
  it('adds no cost to the new lock, although its messages are of the same kind', () => {
    const again = switched(
      switched(entersWithMessages(under('ricart-agrawala'), 1, 1, 0), 'roucairol-carvalho').runsSection(1),
      'ricart-agrawala',
      [1, 2, 3],
      2,
    );
    again.receives(1, 2, { kind: 'ricart-agrawala.reply', incarnation: 1, start: 1, request: 1, timestamp: 1 });
    expect(verdictOf(entersWithMessages(again, 1, 1, 2), 'mutex.counts')).toBe('holds');
  });
  it('adds no cost to an entry during which its replies arrive', () => {
    const again = switched(
      switched(entersWithMessages(under('ricart-agrawala'), 1, 1, 0), 'roucairol-carvalho').runsSection(1),
      'ricart-agrawala',
      [1, 2, 3],
      2,
    );
    again
      .requests(1, 1)
      .receives(1, 2, { kind: 'ricart-agrawala.reply', incarnation: 1, start: 1, request: 1, timestamp: 1 });
    for (const to of [2, 3])
      again.delivers(1, to, { kind: 'ricart-agrawala.request', incarnation: 1, request: 1, timestamp: 1, setup: 2 });
    for (const from of [2, 3])
      again.delivers(from, 1, {
        kind: 'ricart-agrawala.reply',
        incarnation: 1,
        start: 1,
        request: 1,
        timestamp: 1,
        setup: 2,
      });
    expect(verdictOf(again.enters(1, 1).after(1).leaves(1, 1), 'mutex.counts')).toBe('holds');
  });
  it('has a separate token, even with the same epoch', () => {
    const regenerated = { kind: 'mutex.regenerated', term: term(1), instead: null } as never;
    const history = switched(under('token-ring').emit(3, regenerated).runsSection(3), 'raymond');
    history
      .receives(1, 3, { kind: 'token-ring.token', start: 1, token: { epoch: term(1), hop: 1, count: 1 } })
      .emit(3, regenerated)
      .runsSection(2);
    expect(verdictOf(history, 'mutex.census')).toBe('holds');
  });
});

describe('a verdict across a switch', () => {
  const overlaps = (history: MutexHistory<MutexChecker>, request: number): MutexHistory<MutexChecker> =>
    history
      .requests(1, request)
      .requests(2, request)
      .enters(1, request)
      .after(5)
      .enters(2, request)
      .leaves(1, request)
      .leaves(2, request);

  it('keeps a violation through several switches', () => {
    const history = under('lamport').after(600_000).requests(1).after(20_000).enters(1).leaves(1);
    expect(verdictOf(history, 'mutex.progress')).toBe('bug');
    for (const [i, lock] of (['central', 'maekawa', 'raymond'] as const).entries()) {
      switched(history, lock, [1, 2, 3], i + 1).runsSection(1, i + 2);
      expect(history.verdict('mutex.progress')).toMatchObject({
        verdict: 'bug',
        detail: expect.stringContaining('under lamport: '),
      });
    }
  });
  it('is at risk according to the assumptions of the new lock', () => {
    const stall = { kind: 'heartbeat.stalled', gap: 1_000_000 } as never;
    const risky = (lock: MutexAlgorithm): string =>
      verdictOf(
        switched(under('maekawa').after(600_000).runsSection(1), lock).after(5_000).emit(1, stall),
        'mutex.exclusion',
      );
    expect([risky('central'), risky('ricart-agrawala')]).toEqual(['at-risk', 'holds']);
  });
  it('is a bug for an overlap between the two locks, unless a fault hid the holder', () => {
    const across = (fault: (history: MutexHistory<MutexChecker>) => unknown): string => {
      const history = under('ricart-agrawala').after(600_000).requests(1).enters(1);
      fault(history);
      return verdictOf(switched(history, 'lamport', [2, 3]).requests(2).enters(2), 'mutex.exclusion');
    };
    expect(across(() => undefined)).toBe('bug');
    const suspects = (node: number, peer: number) => (history: MutexHistory<MutexChecker>) =>
      history.emit(node, { kind: 'heartbeat.suspected', peer: nodeId(peer), silent: 900_000, why: 'missed' } as never);
    expect(across(suspects(3, 1))).toBe('expected-violation');
    expect(across(suspects(3, 2))).toBe('inconclusive');
  });
  it('ignores a late report of an outdated switch', () => {
    const history = switched(
      switched(under('central').after(600_000).runsSection(1), 'raymond'),
      'ricart-agrawala',
      [1, 2, 3],
      2,
    );
    history
      .emit(3, { kind: 'node.switched', number: 1, generation: 1, mutex: 'raymond' } as never)
      .emit(3, { kind: 'node.opened', number: 1 });
    expect(verdictOf(overlaps(history, 1), 'mutex.exclusion')).toBe('bug');
    expect(history.rules()).toContain('mutex.order');
    expect(history.verdict('mutex.counts').detail).not.toContain('under ricart-agrawala');
  });
});

it('a critical section whose start is not in the history is not checked', () => {
  const started = { kind: 'node.started', name: 'p1', role: 'member', seq: 0 } as never;
  const history = under('central').after(600_000).runsSection(2).emit(1, started, 2).leaves(1);
  expect(verdictOf(history, 'mutex.entries')).toBe('holds');
  expect(verdictOf(history.runsSection(1, 2).leaves(1, 2), 'mutex.entries')).toBe('bug');
});

it('names the lock of an overlap once a switch has replaced that lock', () => {
  const history = under('ricart-agrawala').requests(1, 1).requests(2, 1).enters(1, 1).after(1).enters(2, 1);
  history.after(1).leaves(1, 1).leaves(2, 1);
  expect(history.verdict('mutex.exclusion').under).toBeUndefined();
  switched(switched(history, 'lamport'), 'raymond', [1, 2, 3], 2);
  expect(history.verdict('mutex.exclusion')).toMatchObject({ isViolated: true, under: 'ricart-agrawala' });
});
