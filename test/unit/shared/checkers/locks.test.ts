/** A lock that is switched while the cluster runs: the next one is judged from its opening on, and knows what went before. */
import { describe, expect, it } from 'vitest';
import { MutexChecker } from '../../../../shared/checkers/mutex.ts';
import type { MutexAlgorithm } from '../../../../shared/locks/config.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import { type Duration, seconds } from '../../../../shared/time.ts';
import { Given, term, token } from './given.ts';

const under = (algorithm: MutexAlgorithm): Given<MutexChecker> => new Given<MutexChecker>({ algorithm }, 3, new MutexChecker({ algorithm }));
const dies = { kind: 'node.stopped', how: 'crashed' } as const;
const found = (given: Given<MutexChecker>, rule: string): string => given.verdict(rule).verdict;

/** These members leave the lock that they run, and the next one opens. */
function switched(given: Given<MutexChecker>, mutex: MutexAlgorithm, by = [1, 2, 3], generation = 1): Given<MutexChecker> {
  for (const node of by) given.after(1).says(node, { kind: 'node.switched', number: generation, generation, mutex } as never);
  for (const node of by) given.after(1).says(node, { kind: 'node.opened', number: generation });
  return given;
}
/** An entry of Ricart and Agrawala's lock, with what it costs. */
function pays(given: Given<MutexChecker>, node: number, request: number, setup: number): Given<MutexChecker> {
  const others = [1, 2, 3].filter((id) => id !== node);
  given.wants(node, request).after(1);
  for (const to of others) given.passes(node, to, { kind: 'ricart-agrawala.request', incarnation: 1, request, timestamp: 1, setup });
  for (const from of others) given.passes(from, node, { kind: 'ricart-agrawala.reply', incarnation: 1, start: 1, request, timestamp: 1, setup });
  return given.enters(node, request).after(1).leaves(node, request);
}

describe('a lock that was switched on', () => {
  it('knows who trusts whom, and so its entries are counted', () => {
    const given = pays(switched(under('roucairol-carvalho').takesTurn(1), 'ricart-agrawala'), 1, 1, 1);
    expect(given.verdict('mutex.counts')).toMatchObject({ verdict: 'holds', detail: expect.stringContaining('4.00 delivered an entry over 1') });
  });
  it('does not count an entry for which one was not asked that still runs the lock before', () => {
    const entry = (by: readonly number[]): Given<MutexChecker> => {
      const given = switched(under('roucairol-carvalho').takesTurn(1), 'ricart-agrawala', [...by])
        .wants(1, 1)
        .after(1);
      for (const [from, to, kind] of [
        [1, 3, 'request'],
        [3, 1, 'reply'],
      ] as const)
        given.passes(from, to, { kind: `ricart-agrawala.${kind}`, setup: 1 });
      return given.enters(1, 1).after(1).leaves(1, 1);
    };
    expect(found(entry([1, 2, 3]), 'mutex.counts')).toBe('bug');
    expect(entry([1, 3]).rules()).not.toContain('mutex.counts');
  });
  it('knows who leads: an entry of the coordinator is free', () => {
    const leads = { kind: 'election.elected', leader: nodeId(3), term: term(1) } as never;
    const given = switched(under('roucairol-carvalho').says(3, leads).takesTurn(1), 'central').takesTurn(3);
    expect(given.verdict('mutex.counts')).toMatchObject({ verdict: 'holds', detail: expect.stringContaining('0.00 delivered') });
  });
  it('counts whom others pass by', () => {
    const given = switched(under('central').takesTurn(1), 'token-ring');
    given.gets(1, 3, { kind: 'token-ring.token', setup: 1 }).wants(1).takesTurn(2, 1).takesTurn(2, 2);
    expect(found(given, 'mutex.bypass')).toBe('holds');
    expect(found(given.takesTurn(2, 3), 'mutex.bypass')).toBe('bug');
  });
  it('is the one that is run, where two leaders of a partition have changed it under one number', () => {
    const given = under('central').takesTurn(1);
    for (const [node, mutex] of [
      [1, 'lamport'],
      [2, 'maekawa'],
      [3, 'maekawa'],
    ] as const)
      given.says(node, { kind: 'node.switched', number: 1, generation: 1, mutex } as never);
    expect(
      given
        .says(2, { kind: 'node.opened', number: 1 })
        .sends(2, 3, { kind: 'maekawa.grant', setup: 1 } as never)
        .rules(),
    ).toContain('mutex.votes');
  });
  it('knows who is gone, and names it where it is waited for', () => {
    const given = switched(under('central').takesTurn(1).says(2, dies), 'maekawa', [1, 3]).after(1).wants(1).after(30_000);
    expect(given.verdict('mutex.progress')).toMatchObject({ verdict: 'expected-violation', detail: expect.stringContaining('2 is down') });
  });
  it('may be one of before, where a later change was ordered by one that had not heard of this one', () => {
    const given = switched(under('central').takesTurn(1), 'lamport').takesTurn(1);
    for (const node of [1, 2, 3]) given.after(1).says(node, { kind: 'node.switched', number: 2, generation: 0, mutex: 'central' } as never);
    given.says(1, { kind: 'node.opened', number: 2 }).wants(1, 1).wants(2, 1).enters(1, 1).after(1).enters(2, 1);
    expect(given.judge.overlaps).toBe(1);
  });
  it('lets a wait last for as long as it takes to miss somebody, where heartbeats are rare', () => {
    const waiting = (ms: number, heartbeat?: Duration): string =>
      found(
        new Given({ algorithm: 'central' }, 3, new MutexChecker({ algorithm: 'central' }, heartbeat)).after(60_000).takesTurn(2).wants(1).after(ms),
        'mutex.progress',
      );
    expect([waiting(30_000), waiting(30_000, seconds(15)), waiting(700_000, seconds(15))]).toEqual(['bug', 'holds', 'bug']);
  });
  it('is not blamed for one that waited under the lock before, and neither is that one', () => {
    const given = under('central').after(60_000).takesTurn(1).wants(2);
    for (const node of [1, 2, 3]) given.after(1).says(node, { kind: 'node.switched', number: 1, generation: 1, mutex: 'lamport' } as never);
    expect(found(given.after(30_000), 'mutex.progress')).toBe('holds');
    given.says(1, { kind: 'node.opened', number: 1 }).takesTurn(1);
    expect(found(given.after(30_000), 'mutex.progress')).toBe('holds');
  });
});

describe('whoever still runs the lock before', () => {
  const inside = (): Given<MutexChecker> => {
    const given = under('ricart-agrawala');
    given
      .says(1, { kind: 'node.started', name: 'p1', role: 'member', seq: 1 } as never, 2)
      .wants(1, 1, 1, 2)
      .enters(1, 1, null, 2);
    return switched(given.after(1), 'suzuki-kasami', [2, 3]).takesTurn(2);
  };

  it('is inside all the same, and its pause is to blame', () => {
    const given = inside()
      .says(1, { kind: 'heartbeat.stalled', gap: 3_000_000 } as never)
      .after(1)
      .leaves(1, 1, 2)
      .wants(1, 2, 1, 2)
      .enters(1, 2, null, 2)
      .wants(2, 2)
      .enters(2, 2);
    expect(given.judge.verdicts().filter(({ verdict }) => verdict === 'bug')).toEqual([]);
    expect(given.verdict('mutex.exclusion')).toMatchObject({ verdict: 'expected-violation', detail: expect.stringContaining('p1 stood still') });
  });
  it('has not taken a token that it was handed', () => {
    const made = { kind: 'mutex.regenerated', term: term(1), instead: null } as never;
    const handed = { kind: 'token-ring.token', epoch: term(1), hop: 1, count: 1, setup: 1 };
    const given = switched(under('lamport').takesTurn(1), 'token-ring').says(3, made);
    given
      .says(1, { kind: 'node.started', name: 'p1', role: 'member', seq: 1 } as never, 2)
      .passes(3, 1, handed)
      .after(1);
    given.says(3, { kind: 'mutex.regenerated', term: term(2), instead: term(1) } as never).takesTurn(2);
    expect(found(given, 'mutex.census')).toBe('holds');
  });
  it('is the excuse where it writes over what was written since', () => {
    const given = inside()
      .says(1, { kind: 'heartbeat.stalled', gap: 3_000_000 } as never)
      .accepts(2, 1, 'close', token(1), 1)
      .after(1);
    expect(found(given, 'ledger.value')).toBe('holds');
    expect(given.accepts(1, 1, 'close', null, 1).verdict('ledger.value')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 stood still'),
    });
  });
  it('costs nobody of the new one anything, though its frames are of the same kind', () => {
    const again = switched(switched(pays(under('ricart-agrawala'), 1, 1, 0), 'roucairol-carvalho').takesTurn(1), 'ricart-agrawala', [1, 2, 3], 2);
    again.gets(1, 2, { kind: 'ricart-agrawala.reply', incarnation: 1, start: 1, request: 1, timestamp: 1 });
    expect(found(pays(again, 1, 1, 2), 'mutex.counts')).toBe('holds');
  });
  it('costs whoever enters nothing, though its answers come meanwhile', () => {
    const again = switched(switched(pays(under('ricart-agrawala'), 1, 1, 0), 'roucairol-carvalho').takesTurn(1), 'ricart-agrawala', [1, 2, 3], 2);
    again.wants(1, 1).gets(1, 2, { kind: 'ricart-agrawala.reply', incarnation: 1, start: 1, request: 1, timestamp: 1 });
    for (const to of [2, 3]) again.passes(1, to, { kind: 'ricart-agrawala.request', incarnation: 1, request: 1, timestamp: 1, setup: 2 });
    for (const from of [2, 3]) again.passes(from, 1, { kind: 'ricart-agrawala.reply', incarnation: 1, start: 1, request: 1, timestamp: 1, setup: 2 });
    expect(found(again.enters(1, 1).after(1).leaves(1, 1), 'mutex.counts')).toBe('holds');
  });
  it('has a token of its own, also where that is called by the same epoch', () => {
    const made = { kind: 'mutex.regenerated', term: term(1), instead: null } as never;
    const given = switched(under('token-ring').says(3, made).takesTurn(3), 'raymond');
    given
      .gets(1, 3, { kind: 'token-ring.token', start: 1, token: { epoch: term(1), hop: 1, count: 1 } })
      .says(3, made)
      .takesTurn(2);
    expect(found(given, 'mutex.census')).toBe('holds');
  });
});

describe('what was found of a lock', () => {
  const overlaps = (given: Given<MutexChecker>, request: number): Given<MutexChecker> =>
    given.wants(1, request).wants(2, request).enters(1, request).after(5).enters(2, request).leaves(1, request).leaves(2, request);

  it('stays when it is switched off, and again', () => {
    const given = under('lamport').after(600_000).wants(1).after(20_000).enters(1).leaves(1);
    expect(found(given, 'mutex.progress')).toBe('bug');
    for (const [i, lock] of (['central', 'maekawa', 'raymond'] as const).entries()) {
      switched(given, lock, [1, 2, 3], i + 1).takesTurn(1, i + 2);
      expect(given.verdict('mutex.progress')).toMatchObject({ verdict: 'bug', detail: expect.stringContaining('under lamport: ') });
    }
  });
  it('is at risk by what the next one rests on', () => {
    const stood = { kind: 'heartbeat.stalled', gap: 1_000_000 } as never;
    const risky = (lock: MutexAlgorithm): string =>
      found(switched(under('maekawa').after(600_000).takesTurn(1), lock).after(5_000).says(1, stood), 'mutex.exclusion');
    expect([risky('central'), risky('ricart-agrawala')]).toEqual(['at-risk', 'holds']);
  });
  it('is a bug across the two where nothing hid whoever was inside', () => {
    const across = (trouble: (given: Given<MutexChecker>) => unknown): string => {
      const given = under('ricart-agrawala').after(600_000).wants(1).enters(1);
      trouble(given);
      return found(switched(given, 'lamport', [2, 3]).wants(2).enters(2), 'mutex.exclusion');
    };
    expect(across(() => undefined)).toBe('bug');
    const suspects = (node: number, peer: number) => (given: Given<MutexChecker>) =>
      given.says(node, { kind: 'heartbeat.suspected', peer: nodeId(peer), silent: 900_000, why: 'missed' } as never);
    expect(across(suspects(3, 1))).toBe('expected-violation');
    expect(across(suspects(3, 2))).toBe('bug');
  });
  it('is not the lock of whoever hears late of a change that is over', () => {
    const given = switched(switched(under('central').after(600_000).takesTurn(1), 'raymond'), 'ricart-agrawala', [1, 2, 3], 2);
    given.says(3, { kind: 'node.switched', number: 1, generation: 1, mutex: 'raymond' } as never).says(3, { kind: 'node.opened', number: 1 });
    expect(found(overlaps(given, 1), 'mutex.exclusion')).toBe('bug');
    expect(given.rules()).toContain('mutex.order');
    expect(given.verdict('mutex.counts').detail).not.toContain('under ricart-agrawala');
  });
});

it('a section whose beginning was not heard is not judged', () => {
  const noticed = { kind: 'node.started', name: 'p1', role: 'member', seq: 0 } as never;
  const given = under('central').after(600_000).takesTurn(2).says(1, noticed, 2).leaves(1);
  expect(found(given, 'mutex.entries')).toBe('holds');
  expect(found(given.takesTurn(1, 2).leaves(1, 2), 'mutex.entries')).toBe('bug');
});
