/** Each rule of mutual exclusion on a history that keeps it, one that breaks it, and one that had an excuse. */
import { describe, expect, it } from 'vitest';
import type { MutexCheckerConfig } from '../../../../shared/checkers/mutex.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import { microseconds, seconds } from '../../../../shared/time.ts';
import { Given, term, token } from './given.ts';

const found = (given: Given, rule: string): string => given.verdict(rule).verdict;

describe('mutex.fencing and ledger.value', () => {
  /** 1 opens, 2 opens and closes with a higher token, and 1 closes with its own. */
  const late = (given: Given): Given =>
    given
      .wants(1)
      .enters(1, 1, token(1))
      .accepts(1, 1, 'open', token(1), 0)
      .wants(2)
      .enters(2, 1, token(2))
      .accepts(2, 1, 'open', token(2), 0)
      .accepts(2, 1, 'close', token(2), 1);

  it('hold where the late write is refused', () => {
    const given = late(new Given({ algorithm: 'central-lease' })).says(2, { kind: 'mutex.written', request: 1, value: 1 });
    given.says(103, { kind: 'ledger.refused', from: nodeId(1), start: 1, request: 1, part: 'close', token: token(1), highest: token(2) });
    expect(given.verdict('mutex.fencing')).toMatchObject({ verdict: 'holds', detail: 'writes with a token: 3 accepted, 1 refused as stale' });
    expect(found(given, 'ledger.value')).toBe('holds');
  });
  it.each([
    [true, 'bug'],
    [false, 'expected-violation'],
  ] as const)('with fencing %s, a late write that is accepted is: %s', (fencing, verdict) => {
    const given = late(new Given({ algorithm: 'central-lease', fencing })).accepts(1, 1, 'close', token(1), 1, true);
    expect(given.verdict('mutex.fencing')).toMatchObject({ verdict, detail: expect.stringContaining('1.3.1/1 of p1 was accepted after 1.3.1/2') });
    expect(given.verdict('ledger.value')).toMatchObject({ verdict, detail: expect.stringContaining('p1 wrote 1 over the 1 of p2') });
  });
  it('see a stale write also where nothing is known of the one before', () => {
    const given = new Given({ algorithm: 'central-lease' }).wants(1).enters(1, 1, token(1)).accepts(1, 1, 'open', token(1), 0, true);
    expect(given.verdict('mutex.fencing')).toMatchObject({ verdict: 'bug', detail: expect.stringContaining('after a higher one') });
  });
  it('see a register that jumps ahead', () => {
    const given = new Given({ algorithm: 'central-lease' }).takesTurn(1).accepts(1, 1, 'close', token(1), 1).takesTurn(2);
    expect(given.accepts(2, 1, 'close', token(2), 3).verdict('ledger.value')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p2 wrote 3 over the 1 of p1'),
    });
  });
  it('see a token that serves two', () => {
    const given = new Given({ algorithm: 'central-lease' }).wants(1).enters(1, 1, token(1)).accepts(1, 1, 'open', token(1), 0);
    expect(found(given.wants(2).enters(2, 1, token(1)).accepts(2, 1, 'open', token(1), 0), 'mutex.fencing')).toBe('bug');
  });
  it('see a write that the ledger never accepted', () => {
    const given = new Given({ algorithm: 'central-lease' })
      .takesTurn(1)
      .accepts(1, 1, 'close', token(1), 1)
      .says(1, { kind: 'mutex.written', request: 1, value: 1 });
    expect(found(given, 'ledger.value')).toBe('holds');
    expect(found(given.wants(2).enters(2, 1, token(2)).says(2, { kind: 'mutex.written', request: 1, value: 2 }), 'ledger.value')).toBe('bug');
  });
  it('miss no write of which the ledger tells late, within a minute', () => {
    const told = (late: number): readonly string[] => {
      const given = new Given({ algorithm: 'central-lease' }).takesTurn(1).accepts(1, 1, 'close', token(1), 1);
      given.wants(2).enters(2, 1, token(2)).says(2, { kind: 'mutex.written', request: 1, value: 2 }).after(late);
      return [found(given, 'ledger.value'), found(given.accepts(2, 1, 'close', token(2), 2), 'ledger.value')];
    };
    expect([told(60_000), told(60_001)]).toEqual([
      ['bug', 'holds'],
      ['bug', 'bug'],
    ]);
  });
  it('excuse a write of a section that had begun before the history does', () => {
    const given = new Given({ algorithm: 'central-lease' }).takesTurn(1).accepts(1, 1, 'close', token(1), 1);
    expect(found(given.says(2, { kind: 'mutex.written', request: 9, value: 1 }), 'ledger.value')).toBe('holds');
  });
  it('compare tokens within a generation of the lock only', () => {
    const given = new Given({ algorithm: 'central-lease' }).wants(1).enters(1, 1, token(9)).accepts(1, 1, 'open', token(9), 0).wants(2);
    given.says(2, { kind: 'mutex.entered', request: 1, generation: 1, token: token(1), waited: microseconds(0) });
    expect(found(given.accepts(2, 1, 'open', token(1), 0), 'mutex.fencing')).toBe('holds');
  });
});

describe('mutex.progress', () => {
  const settled = (lock: MutexCheckerConfig): Given => new Given(lock).after(600_000);
  const elected = (leader: number) => ({ kind: 'election.elected', leader: nodeId(leader), term: term(1) }) as never;
  const dies = { kind: 'node.stopped', how: 'crashed' } as const;

  it('is a bug where one waits in vain, and everyone lives', () => {
    const given = settled({ algorithm: 'ricart-agrawala' }).wants(1);
    expect(given.after(11_000).rules()).not.toContain('mutex.progress');
    expect(given.after(1_000).verdict('mutex.progress')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 waited for 12000.0 ms, longer than 11200.0 ms'),
    });
  });
  it('allows for sections that are long, and for everyone ahead', () => {
    const workload = { think: seconds(1), shortest: seconds(5), longest: seconds(20) };
    const given = settled({ algorithm: 'ricart-agrawala', workload }).wants(1).after(130_000);
    expect(given.rules()).not.toContain('mutex.progress');
    expect(found(given.after(1), 'mutex.progress')).toBe('bug');
  });
  it.each([
    ['a leader that is followed', elected(3)],
    ['a link that was cut', { kind: 'message.dropped', to: nodeId(3), message: { kind: 'central.request' }, why: 'cut' } as never],
    ['a process that stood still', { kind: 'heartbeat.stalled', gap: seconds(1) } as never],
  ])('is excused by %s for as long as it takes to get over that, and no longer', (_, trouble) => {
    const given = settled({ algorithm: 'central' }).wants(1).after(5).says(3, elected(3)).after(5).says(2, trouble);
    expect(found(given.after(14_400), 'mutex.progress')).toBe('expected-violation');
    expect(found(given.after(1), 'mutex.progress')).toBe('bug');
  });
  it('is excused by a link that delivers nothing, and not by one that loses a message now and then, which is sent again', () => {
    const losing = (times: number): string => {
      const given = settled({ algorithm: 'central' }).wants(1).after(5).says(3, elected(3));
      const lost = { kind: 'message.dropped', to: nodeId(3), message: { kind: 'central.request' }, why: 'lost' } as never;
      for (let i = 0; i < times; i++) given.after(1_000).says(2, lost);
      return found(given.after(14_400 - 1_000 * (times - 4)), 'mutex.progress');
    };
    expect([losing(3), losing(4)]).toEqual(['bug', 'expected-violation']);
  });
  it('counts what a link loses in a row, and forgets it with the next message that arrives', () => {
    const given = settled({ algorithm: 'central' }).wants(1).after(5).says(3, elected(3));
    const request = { kind: 'central.request' };
    const lost = { kind: 'message.dropped', to: nodeId(3), message: request, why: 'lost' } as never;
    for (let i = 0; i < 6; i++) {
      given.after(1_000).says(2, lost);
      if (i === 2) given.passes(2, 3, request);
    }
    expect(found(given.after(8_420), 'mutex.progress')).toBe('bug');
  });
  it('is excused for good by what was lost over links for which nothing makes up', () => {
    const losing = (links: 'perfect' | 'fair-loss'): string => {
      const given = settled({ algorithm: 'ricart-agrawala', links }).wants(1);
      given.says(1, { kind: 'message.dropped', to: nodeId(2), message: { kind: 'ricart-agrawala.request' }, why: 'lost' } as never);
      return found(given.after(60_000), 'mutex.progress');
    };
    expect([losing('perfect'), losing('fair-loss')]).toEqual(['bug', 'expected-violation']);
  });
  it('is a bug also where something happened only when it was so long already', () => {
    const given = settled({ algorithm: 'ricart-agrawala' }).wants(1).after(12_000).says(2, elected(2)).after(1).enters(1);
    expect(found(given, 'mutex.progress')).toBe('bug');
  });
  it('does not count what sections last longer than they should, since the ledger does not answer', () => {
    const given = settled({ algorithm: 'ricart-agrawala' }).wants(1);
    for (let i = 1; i <= 7; i++) given.wants(2, i).enters(2, i).after(2_000).leaves(2, i);
    expect(found(given, 'mutex.progress')).toBe('holds');
    expect(found(given.after(10_000), 'mutex.progress')).toBe('bug');
  });
  it('waits with the textbook for whoever crashed inside, and for nobody who had left', () => {
    const led = (): Given => settled({ algorithm: 'central' }).says(3, elected(3)).wants(1).enters(1);
    const left = led().leaves(1).passes(1, 3, { kind: 'central.release', incarnation: 1, request: 1 });
    expect(found(left.says(1, dies).wants(2).after(20_000), 'mutex.progress')).toBe('bug');
    expect(led().says(1, dies).wants(2).after(20_000).verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 is down'),
    });
  });
  it('waits for whoever stands between a process and the token of a tree, and for nobody else', () => {
    const made = { kind: 'mutex.regenerated', term: term(1), instead: null } as never;
    const tree = (dead: number): Given => {
      const given = new Given({ algorithm: 'raymond', tree: 'line' }, 4).says(3, elected(3)).says(3, made).says(dead, dies);
      return given.after(600_000).wants(1).after(20_000);
    };
    expect(tree(2).verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p2 is down'),
    });
    expect(found(tree(4), 'mutex.progress')).toBe('bug');
    // It was handed on, and whoever had it stands on the way.
    const handed = new Given({ algorithm: 'raymond', tree: 'line' }, 4).says(4, elected(4)).says(3, made);
    handed
      .passes(3, 4, { kind: 'raymond.token', epoch: term(1), hop: 1, count: 1 })
      .after(1)
      .says(3, dies);
    expect(found(handed.after(600_000).wants(1).after(20_000), 'mutex.progress')).toBe('expected-violation');
    // The token itself went down: there has to be a new one.
    const lost = new Given({ algorithm: 'raymond', tree: 'line' }, 4).says(4, elected(4)).says(3, made).says(3, dies).after(600_000);
    expect(found(lost.wants(1).after(20_000), 'mutex.progress')).toBe('bug');
  });
  it.each(['central', 'central-lease', 'token-ring', 'suzuki-kasami', 'raymond'] as const)('%s waits for somebody who leads', (algorithm) => {
    const leaderless = settled({ algorithm }).says(3, elected(3)).says(3, dies).after(600_000).wants(1).after(20_000);
    expect(leaderless.verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p3 is down'),
    });
    const led = settled({ algorithm }).says(3, elected(3)).says(3, dies).says(2, elected(2)).after(600_000).wants(1).after(20_000);
    expect(found(led, 'mutex.progress')).toBe('bug');
  });
  it('does not excuse for ever by one that was down', () => {
    const given = new Given({ algorithm: 'ricart-agrawala' })
      .says(3, dies)
      .after(1_000)
      .says(3, { kind: 'node.started', name: 'p3', role: 'member' }, 2);
    expect(found(given.after(600_000).wants(1).after(20_000), 'mutex.progress')).toBe('bug');
  });
  it('names for whom is waited', () => {
    const given = new Given({ algorithm: 'ricart-agrawala' }).wants(1).says(1, { kind: 'mutex.blocked', request: 1, on: [nodeId(2)] });
    expect(given.after(2_000).verdict('mutex.progress')).toMatchObject({ verdict: 'at-risk', detail: expect.stringContaining('p1 waits for p2') });
    expect(found(given.after(10_000), 'mutex.progress')).toBe('expected-violation');
  });
});

describe('mutex.bypass', () => {
  const passing = { kind: 'token-ring.token' };
  const asking = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  it('is a bug where a token that goes round passes somebody twice a lap', () => {
    const given = new Given({ algorithm: 'token-ring' }).gets(1, 3, passing).wants(1);
    expect(found(given.takesTurn(2, 1).takesTurn(3, 1), 'mutex.bypass')).toBe('holds');
    expect(found(given.takesTurn(2, 2), 'mutex.bypass')).toBe('bug');
    expect(given.judge.bypass.largest).toBe(3);
  });
  it('expects no token of those who have not met a process yet', () => {
    const given = new Given({ algorithm: 'token-ring' }).wants(1).takesTurn(2, 1).takesTurn(3, 1).takesTurn(2, 2).takesTurn(3, 2);
    expect(given.verdict('mutex.bypass')).toMatchObject({ verdict: 'holds', detail: 'passed by at most 4 times, 2 allowed' });
  });
  it('counts anew whenever something happens, and not before all know of each other', () => {
    const passed = (trouble: (given: Given) => unknown): string => {
      const given = new Given({ algorithm: 'suzuki-kasami' }).wants(1).gets(2, 1, asking).gets(3, 1, asking).takesTurn(2, 1).takesTurn(3, 1);
      trouble(given);
      return found(given.takesTurn(2, 2), 'mutex.bypass');
    };
    expect(passed(() => undefined)).toBe('bug');
    expect(passed((given) => given.says(3, { kind: 'heartbeat.stalled', gap: seconds(1) }))).toBe('holds');
    expect(
      passed((given) =>
        given
          .says(3, { kind: 'heartbeat.suspected', peer: nodeId(2), silent: seconds(1), why: 'missed' })
          .takesTurn(2, 5)
          .takesTurn(3, 5),
      ),
    ).toBe('holds');
  });
  it('counts from when all have heard of a request where the token comes to whoever asks', () => {
    const given = new Given({ algorithm: 'suzuki-kasami' }).wants(1).takesTurn(2, 1).takesTurn(2, 2).gets(2, 1, asking).gets(3, 1, asking);
    expect(found(given.takesTurn(2, 3).takesTurn(3, 1), 'mutex.bypass')).toBe('holds');
    expect(found(given.takesTurn(2, 4), 'mutex.bypass')).toBe('bug');
  });
  it('does not count what all have heard of an earlier token, of which they make nothing', () => {
    const passed = (number: number): string => {
      const given = new Given({ algorithm: 'suzuki-kasami' }).wants(1).gets(2, 1, asking).gets(3, 1, asking);
      for (const n of [1, 2, 3]) given.after(1).wants(2, n).enters(2, n, token(n, number)).leaves(2, n);
      return found(given, 'mutex.bypass');
    };
    expect([1, 2].map(passed)).toEqual(['bug', 'holds']);
  });
});

describe('mutex.entries', () => {
  it.each<readonly [string, (given: Given) => Given]>([
    ['enters without having asked', (given) => given.enters(2)],
    ['leaves without having been inside', (given) => given.leaves(2)],
    ['asks while it is inside', (given) => given.wants(2).enters(2).wants(2, 2)],
    ['enters by another request', (given) => given.wants(2, 1).enters(2, 2)],
    ['leaves by another request', (given) => given.wants(2, 1).enters(2, 1).leaves(2, 2)],
  ])('is a bug where somebody %s', (_, wrong) => {
    const given = new Given({ algorithm: 'central' }).takesTurn(1);
    expect(found(given, 'mutex.entries')).toBe('holds');
    expect(found(wrong(given.after(1)), 'mutex.entries')).toBe('bug');
  });
});

it('an earlier start of a process that speaks on is another process of that name', () => {
  const given = new Given({ algorithm: 'central' }).takesTurn(1).says(2, { kind: 'node.started', name: 'p2', role: 'member' }, 2);
  expect(given.after(1).wants(2, 1, 1, 1).verdict('mutex.entries')).toMatchObject({
    verdict: 'expected-violation',
    detail: expect.stringContaining('an earlier start of p2 speaks (mutex.requested); two processes call themselves p2'),
  });
});

describe('mutex.order', () => {
  it('is lost by a process that starts again and counts from zero, and by no message', () => {
    const inverted = (trouble: (given: Given) => unknown): string => {
      const given = new Given({ algorithm: 'lamport' }).after(600_000);
      trouble(given);
      return found(given.wants(1, 1, 5).wants(2, 1, 6).enters(2), 'mutex.order');
    };
    const dies = { kind: 'node.stopped', how: 'crashed' } as const;
    const returns = (node: number) => (given: Given) =>
      given.says(node, dies).says(node, { kind: 'node.started', name: `p${node}`, role: 'member' }, 2);
    expect([returns(1), returns(3)].map(inverted)).toEqual(['expected-violation', 'bug']);
    const request = { kind: 'lamport.request' } as never;
    expect(inverted((given) => given.says(1, { kind: 'message.dropped', to: nodeId(2), message: request, why: 'lost' }))).toBe('bug');
  });

  it('is a bug where a later request enters first, and knows nothing of the other locks', () => {
    const given = new Given({ algorithm: 'lamport' }).wants(1, 1, 5).wants(2, 1, 5).after(1);
    expect(given.enters(2).verdict('mutex.order')).toMatchObject({ verdict: 'bug', detail: expect.stringContaining('p2 (5) entered before p1 (5)') });
    expect(new Given({ algorithm: 'maekawa' }).takesTurn(1).rules()).not.toContain('mutex.order');
  });
});

describe('mutex.counts', () => {
  const paid = (algorithm: 'ricart-agrawala' | 'lamport', replies: number): Given => {
    const given = new Given({ algorithm }).wants(1).after(1);
    for (const to of [2, 3]) given.passes(1, to, { kind: `${algorithm}.request`, incarnation: 1, request: 1, timestamp: 1 });
    for (let i = 0; i < replies; i++)
      given.passes(2 + (i % 2), 1, { kind: `${algorithm}.reply`, incarnation: 1, start: 1, request: 1, timestamp: 1 });
    return given.enters(1).after(1).leaves(1);
  };

  it.each([
    [2, 'holds'],
    [1, 'bug'],
    [3, 'bug'],
  ] as const)('with %i replies: %s', (replies, verdict) => expect(found(paid('ricart-agrawala', replies), 'mutex.counts')).toBe(verdict));

  it('does not judge an entry during which somebody crashed', () => {
    const given = new Given({ algorithm: 'ricart-agrawala' }).wants(1).after(1).says(2, { kind: 'node.stopped', how: 'crashed' }).enters(1).leaves(1);
    expect(given.rules()).not.toContain('mutex.counts');
  });
  it('does not judge an entry during which a message was lost, though it is sent again', () => {
    const lost = { kind: 'message.dropped', to: nodeId(3), message: { kind: 'ricart-agrawala.request' }, why: 'lost' } as never;
    const given = new Given({ algorithm: 'ricart-agrawala' }).after(600_000).wants(1).after(1).says(1, lost).enters(1).after(1).leaves(1);
    expect(given.rules()).not.toContain('mutex.counts');
  });
  it('does not take the token of somebody whose history is late for the answer that the same one still owes', () => {
    const asks = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
    const comes = { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 1, served: [], queue: [] };
    const given = new Given({ algorithm: 'suzuki-kasami' }).wants(1).passes(1, 2, asks).sends(1, 3, asks).after(1);
    // What 3 did is not told: as many have arrived as have left.
    given.gets(1, 3, comes).enters(1, 1, token(1)).after(1).leaves(1);
    expect(given.rules()).not.toContain('mutex.counts');
  });

  it('does not judge an entry for which one that is down was not asked', () => {
    const asks = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
    const comes = { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 1, served: [], queue: [] };
    const given = new Given({ algorithm: 'suzuki-kasami' }).says(3, { kind: 'node.stopped', how: 'crashed' }).after(1).wants(1);
    given.passes(1, 2, asks).passes(2, 1, comes).enters(1, 1, token(1)).after(1).leaves(1);
    expect(given.rules()).not.toContain('mutex.counts');
  });

  it('does not judge an entry of one that has not heard of everyone yet', () => {
    const asks = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
    const comes = { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 1, served: [], queue: [] };
    const given = new Given({ algorithm: 'suzuki-kasami' }).says(1, { kind: 'node.started', name: 'p1', role: 'member' }, 2);
    given
      .says(1, { kind: 'heartbeat.trusted', peer: nodeId(2), start: 1 } as never, 2)
      .after(1)
      .wants(1, 1, 1, 2);
    given.passes(1, 2, asks).passes(2, 1, comes).enters(1, 1, token(1), 2).after(1).leaves(1, 1, 2);
    expect(given.rules()).not.toContain('mutex.counts');
  });

  it.each([true, false])('charges the coordinator nothing, and nobody for a renewal, whether it is granted: %s', (granted) => {
    const given = new Given({ algorithm: 'central-lease' })
      .says(3, { kind: 'election.elected', leader: nodeId(3), term: term(1) } as never)
      .takesTurn(3);
    const ticket = { incarnation: 1, request: 1, term: term(1), count: 2 };
    given
      .wants(1)
      .passes(1, 3, { kind: 'central-lease.request', ...ticket })
      .passes(3, 1, { kind: 'central-lease.grant', ...ticket })
      .enters(1, 1, token(2));
    given.passes(1, 3, { kind: 'central-lease.renew', ...ticket });
    if (granted) given.passes(3, 1, { kind: 'central-lease.grant', ...ticket });
    given.leaves(1);
    given.passes(1, 3, { kind: 'central-lease.release', ...ticket });
    expect(given.verdict('mutex.counts')).toMatchObject({ verdict: 'holds', detail: '1.50 delivered an entry over 2 entries (each 0 or 3)' });
  });

  it.each([
    [true, 'holds'],
    [false, 'bug'],
  ])('takes a second grant of a lease that is released for a renewal where one was asked for: %s', (asked, verdict) => {
    const given = new Given({ algorithm: 'central-lease' }).says(3, { kind: 'election.elected', leader: nodeId(3), term: term(1) } as never);
    const word = (kind: string, count = 1) => ({ kind: `central-lease.${kind}`, epoch: term(1), count });
    given.after(1).wants(1).passes(1, 3, word('request')).passes(3, 1, word('grant')).enters(1, 1, token(1));
    if (asked) given.passes(1, 3, word('renew'));
    given.leaves(1).passes(1, 3, word('release')).wants(1, 2).passes(3, 1, word('grant'));
    given.passes(1, 3, word('request')).passes(3, 1, word('grant', 2)).enters(1, 2, token(2)).leaves(1, 2).passes(1, 3, word('release'));
    expect(given.verdict('mutex.counts').verdict).toBe(verdict);
  });

  it.each([
    [1_500, false, undefined],
    [5_000, false, 'bug'],
    [1_500, true, 'bug'],
  ])('misses a request %i ms after frames were lost, over a link that was used before: %s', (ms, isUsed, verdict) => {
    const given = new Given({ algorithm: 'suzuki-kasami' });
    const request = { kind: 'suzuki-kasami.request', time: 1, epoch: term(1) };
    if (isUsed) given.passes(1, 2, request);
    given.passes(1, 3, request).says(2, { kind: 'message.dropped', to: nodeId(3), message: request, why: 'lost' } as never);
    given.after(ms).wants(1).passes(1, 3, request);
    given
      .passes(3, 1, { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 0 })
      .enters(1, 1, token(1))
      .leaves(1);
    expect(given.judge.verdicts().find(({ rule }) => rule === 'mutex.counts')?.verdict).toBe(verdict);
  });

  it('charges nobody for a renewal that arrives when its receiver has asked anew', () => {
    const given = new Given({ algorithm: 'central-lease' }).says(3, { kind: 'election.elected', leader: nodeId(3), term: term(1) } as never);
    const word = (kind: string) => ({ kind: `central-lease.${kind}`, epoch: term(1), count: 1 });
    given.after(1).wants(1).passes(1, 3, word('request')).passes(3, 1, word('grant')).enters(1, 1, token(1));
    given.passes(1, 3, word('renew')).sends(3, 1, word('grant')).leaves(1).passes(1, 3, word('release')).wants(1, 2).gets(1, 3, word('grant'));
    expect(given.verdict('mutex.counts')).toMatchObject({ verdict: 'holds', detail: '3.00 delivered an entry over 1 entries (each 0 or 3)' });
  });
});

describe('what a lock is not blamed for', () => {
  const suspects = { kind: 'heartbeat.suspected', peer: nodeId(1), silent: 900_000, why: 'silent' } as never;
  const inside = (algorithm: 'central') => new Given({ algorithm }).wants(1).enters(1, 1, token(1));

  it('a holder that is paused inside, for which others wait', () => {
    const given = inside('central').says(2, suspects).after(1_000).wants(2).after(12_000);
    expect(given.verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p2 suspected p1, which lives'),
    });
  });

  it('a ledger that ended before it could tell what it took', () => {
    const written = (request: number) => ({ kind: 'mutex.written', request, value: request }) as never;
    const recovers = (value: number) => ({ kind: 'ledger.recovered', stored: true, value, generation: 0, highest: null }) as never;
    const given = new Given({ algorithm: 'central' }).takesTurn(1).accepts(1, 1, 'close', null, 1).says(1, written(1)).wants(1, 2).enters(1, 2);
    given
      .says(103, { kind: 'node.stopped', how: 'crashed' })
      .says(103, { kind: 'node.started', name: 'ledger', role: 'ledger' })
      .says(103, recovers(2));
    expect(given.says(1, written(2)).verdict('ledger.value').verdict).toBe('holds');
    expect(given.leaves(1, 2).wants(1, 3).enters(1, 3).says(1, written(3)).verdict('ledger.value').verdict).toBe('bug');
  });
});

describe('a ledger that starts again', () => {
  const restarted = (value: number, stored: boolean): Given => {
    const given = new Given({ algorithm: 'central-lease' }).after(600_000);
    for (const request of [1, 2])
      given.wants(1, request).enters(1, request, token(request)).accepts(1, request, 'close', token(request), request).leaves(1, request);
    given.says(103, { kind: 'node.stopped', how: 'crashed' }).after(1_000).says(103, { kind: 'node.started', name: 'ledger', role: 'ledger' });
    return given.says(103, { kind: 'ledger.recovered', stored, value, generation: 0, highest: stored ? token(2) : null });
  };

  it('for the first time has forgotten nothing', () => {
    const recovered = { kind: 'ledger.recovered', stored: false, value: 0, generation: 0, highest: null } as const;
    const given = new Given({ algorithm: 'central-lease' }).says(103, recovered).wants(1).enters(1, 1, token(1));
    expect(found(given.accepts(1, 1, 'open', token(1), 0), 'mutex.fencing')).toBe('holds');
  });
  it('holds what it held', () => expect(found(restarted(2, true), 'ledger.value')).toBe('holds'));
  it.each([0, 1, 3])('has lost or invented something where it holds %i', (value) =>
    expect(restarted(value, true).verdict('ledger.value')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining(`the ledger started again with ${value}, and had 2`),
    }),
  );
  it('is not to blame where its disk has forgotten, and neither are the writes that it takes then', () => {
    const given = restarted(0, false);
    expect(given.verdict('ledger.value')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('ledger started without what it had written to its disk'),
    });
    expect(found(given, 'mutex.fencing')).toBe('at-risk');
    expect(found(given.accepts(2, 1, 'close', token(1), 1), 'mutex.fencing')).toBe('expected-violation');
    expect(found(given.after(60_000), 'mutex.fencing')).toBe('expected-violation');
  });
});

describe('a write that is refused', () => {
  const refused = (given: Given): Given =>
    given.says(103, { kind: 'ledger.refused', from: nodeId(1), start: 1, request: 1, part: 'open', token: token(1), highest: token(9) });

  it('is a bug where nobody has entered since: the ledger will refuse everybody', () => {
    const given = new Given({ algorithm: 'central-lease' }).after(600_000).wants(1).enters(1, 1, token(1));
    expect(refused(given).verdict('mutex.fencing')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 entered last of all, and the ledger refused it: it has seen 1.3.1/9'),
    });
  });
  it('is to be expected where the members have forgotten what the ledger remembers', () => {
    const follows = (number: number) => ({ kind: 'election.elected', leader: nodeId(3), term: term(number) }) as never;
    const given = new Given({ algorithm: 'central-lease' }).says(1, follows(7)).says(1, { kind: 'node.stopped', how: 'crashed' });
    given.says(1, { kind: 'node.started', name: 'p1', role: 'member' }, 2).says(1, follows(1)).after(600_000).wants(1).enters(1, 1, token(1));
    given.says(103, { kind: 'ledger.refused', from: nodeId(1), start: 2, request: 1, part: 'open', token: token(1), highest: token(9) });
    expect(given.verdict('mutex.fencing')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 has forgotten term 7.3.1'),
    });
  });
  it('is to be expected of the first to enter after one had led alone, and no more once the lock had the time to begin anew', () => {
    const leads = (node: number) => ({ kind: 'election.elected', leader: nodeId(node), term: term(node, node) }) as never;
    const alone = { term: term(2, 2), count: 1 };
    const given = new Given({ algorithm: 'raymond' })
      .says(1, leads(1))
      .says(2, leads(2))
      .wants(2)
      .enters(2, 1, alone)
      .accepts(2, 1, 'open', alone, 0);
    given.says(2, { kind: 'node.stopped', how: 'crashed' }).after(60_000);
    const found = [1, 2].map((request) => {
      given.wants(3, request).enters(3, request, token(request)).after(10);
      given.says(103, { kind: 'ledger.refused', from: nodeId(3), start: 1, request, part: 'open', token: token(request), highest: alone });
      const { verdict } = given.leaves(3, request).after(2_000).verdict('mutex.fencing');
      return verdict;
    });
    expect(found).toEqual(['expected-violation', 'bug']);
  });
  const recovering = (count: number): Given =>
    new Given({ algorithm: 'central-lease' }).says(103, { kind: 'ledger.recovered', stored: true, value: 7, generation: 4, highest: token(count) });

  it('is no violation if the ledger persisted the higher token before the history began, and a bug if refusals continue', () => {
    const given = recovering(9).after(600_000);
    const found = [1, 2].map((request) => {
      given.wants(1, request).enters(1, request, token(request));
      given.says(103, { kind: 'ledger.refused', from: nodeId(1), start: 1, request, part: 'open', token: token(request), highest: token(9) });
      return given.leaves(1, request).after(2_001).verdict('mutex.fencing').verdict;
    });
    expect(found).toEqual(['holds', 'bug']);
  });
  it('is a bug if the ledger names a token that it neither recovered nor accepted', () => {
    expect(found(refused(recovering(8).after(600_000).wants(1).enters(1, 1, token(1))), 'mutex.fencing')).toBe('bug');
  });
  it('is no violation if the history lacks the start of the ledger, which may have accepted the higher token', () => {
    const given = new Given({ algorithm: 'central-lease' }).says(103, { kind: 'node.started', name: 'ledger', role: 'ledger', seq: 0 } as never);
    expect(found(refused(given.after(600_000).wants(1).enters(1, 1, token(1))), 'mutex.fencing')).toBe('holds');
  });
  it('is a bug where the same leader was only followed again', () => {
    const follows = { kind: 'election.elected', leader: nodeId(3), term: term(7) } as never;
    const given = new Given({ algorithm: 'central-lease' }).says(1, follows).says(1, follows).after(600_000).wants(1).enters(1, 1, token(1));
    expect(refused(given).verdict('mutex.fencing').verdict).toBe('bug');
  });
  it('is as it should be where somebody has', () => {
    const given = new Given({ algorithm: 'central-lease' }).after(600_000).wants(1).enters(1, 1, token(1)).wants(2).enters(2, 1, token(9));
    expect(found(refused(given), 'mutex.fencing')).toBe('holds');
  });
});

it('a token whose frame arrives twice costs once', () => {
  const asks = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  const comes = { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 1, served: [], queue: [] };
  const given = new Given({ algorithm: 'suzuki-kasami' }).wants(1).passes(1, 2, asks).passes(1, 3, asks).sends(3, 1, comes);
  const sent = given.seq;
  given.after(1).gets(1, 3, comes, sent).enters(1, 1, token(1)).after(1).gets(1, 3, comes, sent).leaves(1);
  expect(given.verdict('mutex.counts')).toMatchObject({ verdict: 'holds', detail: expect.stringContaining('3.00 delivered an entry over 1') });
});

it('a token of an epoch that is over, handed over by one that slept while it was replaced, costs nobody anything', () => {
  const asks = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  const comes = (number: number) => ({ kind: 'suzuki-kasami.token', epoch: term(number), hop: 1, count: 1, served: [], queue: [] });
  const given = new Given({ algorithm: 'suzuki-kasami' }).wants(1).passes(1, 2, asks).passes(1, 3, asks).passes(3, 1, comes(2));
  given.enters(1, 1, token(1, 2)).passes(2, 1, comes(1)).after(1).leaves(1);
  expect(given.verdict('mutex.counts')).toMatchObject({ verdict: 'holds', detail: expect.stringContaining('3.00 delivered an entry over 1') });
});

it('an entry is not judged into which something comes that was lost before', () => {
  const word = (kind: string) => ({ kind: `central-lease.${kind}`, epoch: term(1), count: 1 });
  const entry = (late: boolean): Given => {
    const given = new Given({ algorithm: 'central-lease' }).wants(1).passes(1, 3, word('request')).passes(3, 1, word('grant'));
    if (late) given.says(1, { kind: 'mutex.recovered', from: nodeId(3), message: word('grant') } as never);
    for (const kind of ['release', 'request']) given.passes(1, 3, word(kind));
    return given.enters(1, 1, token(1)).after(1).leaves(1).passes(1, 3, word('release'));
  };
  expect(found(entry(false), 'mutex.counts')).toBe('bug');
  expect(entry(true).rules()).not.toContain('mutex.counts');
});

it('an entry by a token of an epoch that is over is not judged', () => {
  const asks = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  const comes = (number: number) => ({ kind: 'suzuki-kasami.token', epoch: term(number), hop: 1, count: 1, served: [], queue: [] });
  const entry = (number: number): Given => {
    const given = new Given({ algorithm: 'suzuki-kasami' }).passes(3, 2, comes(number)).after(600_000).wants(1).passes(1, 2, asks).passes(1, 3, asks);
    return given.passes(2, 1, comes(1)).enters(1, 1, token(1)).after(1).leaves(1);
  };
  expect(entry(1).rules()).toContain('mutex.counts');
  expect(entry(2).rules()).not.toContain('mutex.counts');
});

it('what has been said for those who still wait along the tree is not charged to the one who has entered', () => {
  const asks = { kind: 'raymond.request', epoch: term(1) };
  const entry = (waiting: readonly number[]): Given => {
    const given = new Given({ algorithm: 'raymond' });
    for (const node of [1, ...waiting]) given.wants(node);
    for (const _ of Array(5)) given.passes(2, 1, asks);
    return given.enters(1, 1, token(1)).after(1).leaves(1);
  };
  expect([[], [2]].map((waiting) => found(entry(waiting), 'mutex.counts'))).toEqual(['bug', 'holds']);
});

it('an entry of one that asked before it heard of a new token, and then anew, is not judged', () => {
  const asks = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  const comes = (number: number) => ({ kind: 'suzuki-kasami.token', epoch: term(number), hop: 1, count: 1, served: [], queue: [] });
  const entry = (after: number): Given => {
    const given = new Given({ algorithm: 'suzuki-kasami' }).passes(3, 2, comes(1)).passes(3, 2, comes(2));
    given
      .says(2, { kind: 'election.elected', leader: nodeId(3), term: term(2) } as never)
      .after(after)
      .wants(1);
    for (const to of [2, 3, 2, 3]) given.passes(1, to, asks);
    return given.passes(2, 1, comes(2)).enters(1, 1, token(1, 2)).after(1).leaves(1);
  };
  expect(entry(15).rules()).not.toContain('mutex.counts');
  expect(found(entry(1_000), 'mutex.counts')).toBe('bug');
});

describe('a write without a token that arrives after the next section', () => {
  const endings: readonly (readonly [how: string, verdict: string, end: (given: Given) => Given])[] = [
    ['had given the ledger up', 'expected-violation', (given) => given.says(1, { kind: 'mutex.unwritten', request: 1 }).leaves(1)],
    ['crashed', 'expected-violation', (given) => given.says(1, { kind: 'node.stopped', how: 'crashed' })],
    ['left without waiting for the answer', 'bug', (given) => given.leaves(1)],
  ];
  it.each(endings)('of a process that %s: %s', (_, verdict, end) => {
    const given = end(new Given({ algorithm: 'central' }).wants(1).enters(1).after(2_000));
    given.wants(2).enters(2).accepts(2, 1, 'close', null, 1).leaves(2).after(1).accepts(1, 1, 'close', null, 1);
    expect(given.verdict('ledger.value').verdict).toBe(verdict);
  });
});
