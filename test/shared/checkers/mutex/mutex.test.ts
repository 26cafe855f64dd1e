/** Tests each lock invariant on histories in which it holds, is violated, or is violated with an explanation. */
import { describe, expect, it } from 'vitest';
import { MutexChecker, type MutexCheckerConfig } from '../../../../shared/checkers/mutex/mutex.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { microseconds, seconds } from '../../../../shared/core/time.ts';
import { MutexHistory, term, token } from '../../../helpers/unit/mutex-history.ts';

const verdictOf = (history: MutexHistory, rule: string): string => history.verdict(rule).verdict;

describe('mutex.fencing and ledger.value', () => {
  /**
   * Node 1 opens, then node 2 opens and closes with a higher token. The write that closes the section of node 1 is
   * still to come.
   */
  const late = (history: MutexHistory): MutexHistory =>
    history
      .requests(1)
      .enters(1, 1, token(1))
      .accepts(1, 1, 'open', token(1), 0)
      .requests(2)
      .enters(2, 1, token(2))
      .accepts(2, 1, 'open', token(2), 0)
      .accepts(2, 1, 'close', token(2), 1);

  it('hold if the late write is refused', () => {
    const history = late(new MutexHistory({ algorithm: 'central-lease' })).emit(2, {
      kind: 'mutex.written',
      request: 1,
      value: 1,
    });
    history.emit(103, {
      kind: 'ledger.refused',
      from: nodeId(1),
      start: 1,
      request: 1,
      part: 'close',
      token: token(1),
      highest: token(2),
    });
    expect(history.verdict('mutex.fencing')).toMatchObject({
      verdict: 'holds',
      detail: 'the ledger accepted 3 writes with a fencing token, and refused 1 as stale',
    });
    expect(verdictOf(history, 'ledger.value')).toBe('holds');
  });
  it.each([
    [true, 'bug'],
    [false, 'expected-violation'],
  ] as const)('with fencing %s, a late write that is accepted is: %s', (fencing, verdict) => {
    const history = late(new MutexHistory({ algorithm: 'central-lease', fencing })).accepts(
      1,
      1,
      'close',
      token(1),
      1,
      true,
    );
    expect(history.verdict('mutex.fencing')).toMatchObject({
      verdict,
      detail: expect.stringContaining('accepted fencing token 1/1 from p1 after 1/2'),
    });
    expect(history.verdict('ledger.value')).toMatchObject({
      verdict,
      detail: expect.stringContaining('p1 wrote 1 over the value 1 from p2'),
    });
  });
  it('find a stale write even if the previous write is unknown', () => {
    const history = new MutexHistory({ algorithm: 'central-lease' })
      .requests(1)
      .enters(1, 1, token(1))
      .accepts(1, 1, 'open', token(1), 0, true);
    expect(history.verdict('mutex.fencing')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('after a higher one'),
    });
  });
  it('find a register that skips a value', () => {
    const history = new MutexHistory({ algorithm: 'central-lease' })
      .runsSection(1)
      .accepts(1, 1, 'close', token(1), 1)
      .runsSection(2);
    expect(history.accepts(2, 1, 'close', token(2), 3).verdict('ledger.value')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p2 wrote 3 over the value 1 from p1'),
    });
  });
  it('find a token that two nodes use', () => {
    const history = new MutexHistory({ algorithm: 'central-lease' })
      .requests(1)
      .enters(1, 1, token(1))
      .accepts(1, 1, 'open', token(1), 0);
    expect(
      verdictOf(history.requests(2).enters(2, 1, token(1)).accepts(2, 1, 'open', token(1), 0), 'mutex.fencing'),
    ).toBe('bug');
  });
  it('find an acknowledged write that the ledger never accepted', () => {
    const history = new MutexHistory({ algorithm: 'central-lease' })
      .runsSection(1)
      .accepts(1, 1, 'close', token(1), 1)
      .emit(1, { kind: 'mutex.written', request: 1, value: 1 });
    expect(verdictOf(history, 'ledger.value')).toBe('holds');
    expect(
      verdictOf(
        history.requests(2).enters(2, 1, token(2)).emit(2, { kind: 'mutex.written', request: 1, value: 2 }),
        'ledger.value',
      ),
    ).toBe('bug');
  });
  it("accept an acknowledged write from before the ledger's first event, as a console sees it that started after the ledger restarted", () => {
    const checker = new MutexChecker({ algorithm: 'central-lease' });
    const observe = checker.observe.bind(checker);
    checker.observe = (event) => (event.node === 103 && event.incarnation === 1 ? undefined : observe(event));
    const history = new MutexHistory({ algorithm: 'central-lease' }, 3, checker);
    history
      .requests(1)
      .enters(1, 1, token(1))
      .emit(1, { kind: 'mutex.written', request: 1, value: 1 })
      .leaves(1)
      .after(1);
    history
      .emit(103, { kind: 'node.started', name: 'ledger', role: 'ledger' }, 2)
      .runsSection(2)
      .accepts(2, 1, 'close', token(2), 2);
    expect(verdictOf(history, 'ledger.value')).toBe('holds');
  });
  it("wait a minute for the ledger's report of a write", () => {
    const verdictsAfter = (late: number): readonly string[] => {
      const history = new MutexHistory({ algorithm: 'central-lease' })
        .runsSection(1)
        .accepts(1, 1, 'close', token(1), 1);
      history.requests(2).enters(2, 1, token(2)).emit(2, { kind: 'mutex.written', request: 1, value: 2 }).after(late);
      return [
        verdictOf(history, 'ledger.value'),
        verdictOf(history.accepts(2, 1, 'close', token(2), 2), 'ledger.value'),
      ];
    };
    expect([verdictsAfter(60_000), verdictsAfter(60_001)]).toEqual([
      ['bug', 'holds'],
      ['bug', 'bug'],
    ]);
  });
  it('accept a write of a critical section that began before the history', () => {
    const history = new MutexHistory({ algorithm: 'central-lease' }).runsSection(1).accepts(1, 1, 'close', token(1), 1);
    expect(verdictOf(history.emit(2, { kind: 'mutex.written', request: 9, value: 1 }), 'ledger.value')).toBe('holds');
  });
  it('compare tokens only within one generation of the lock', () => {
    const history = new MutexHistory({ algorithm: 'central-lease' })
      .requests(1)
      .enters(1, 1, token(9))
      .accepts(1, 1, 'open', token(9), 0)
      .requests(2);
    history.emit(2, { kind: 'mutex.entered', request: 1, generation: 1, token: token(1), waited: microseconds(0) });
    expect(verdictOf(history.accepts(2, 1, 'open', token(1), 0), 'mutex.fencing')).toBe('holds');
  });
});

describe('mutex.progress', () => {
  const settled = (lock: MutexCheckerConfig): MutexHistory => new MutexHistory(lock).after(600_000);
  const elected = (leader: number) => ({ kind: 'election.elected', leader: nodeId(leader), term: term(1) }) as never;
  const crash = { kind: 'node.stopped', how: 'crashed' } as const;

  it('is a bug if a node starves while all nodes are up', () => {
    const history = settled({ algorithm: 'ricart-agrawala' }).requests(1);
    expect(history.after(11_000).rules()).not.toContain('mutex.progress');
    expect(history.after(1_000).verdict('mutex.progress')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 waited 12 s for the critical section, longer than the limit of 11.2 s'),
    });
  });
  it('is explained by a crash if no coordinator has been elected since', () => {
    const history = settled({ algorithm: 'central' }).emit(3, crash).requests(1);
    expect(history.after(60_000).verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('Cause: p3 is down. The algorithm assumes that every required node is up.'),
    });
  });
  it('allows for long critical sections and for all nodes ahead in the queue', () => {
    const workload = { think: seconds(1), shortest: seconds(5), longest: seconds(20) };
    const history = settled({ algorithm: 'ricart-agrawala', workload }).requests(1).after(130_000);
    expect(history.rules()).not.toContain('mutex.progress');
    expect(verdictOf(history.after(1), 'mutex.progress')).toBe('bug');
  });
  it.each([
    ['a change of leader', elected(3)],
    [
      'a link that was cut',
      { kind: 'message.dropped', to: nodeId(3), message: { kind: 'central.request' }, why: 'cut' } as never,
    ],
    ['a paused node', { kind: 'heartbeat.stalled', gap: seconds(1) } as never],
  ])('is explained by %s only for the recovery time', (_, fault) => {
    const history = settled({ algorithm: 'central' }).requests(1).after(5).elects(3).after(5).emit(2, fault);
    expect(verdictOf(history.after(13_200), 'mutex.progress')).toBe('expected-violation');
    expect(verdictOf(history.after(1), 'mutex.progress')).toBe('bug');
  });
  it('is explained by a dead link, but not by occasional losses, which are resent', () => {
    const losing = (times: number): string => {
      const history = settled({ algorithm: 'central' }).requests(1).after(5).elects(3);
      const lost = {
        kind: 'message.dropped',
        to: nodeId(3),
        message: { kind: 'central.request' },
        why: 'lost',
      } as never;
      for (let i = 0; i < times; i++) history.after(1_000).emit(2, lost);
      return verdictOf(history.after(13_200 - 1_000 * (times - 4)), 'mutex.progress');
    };
    expect([losing(3), losing(4)]).toEqual(['bug', 'expected-violation']);
  });
  it('counts consecutive losses on a link, and resets the count on a delivery', () => {
    const history = settled({ algorithm: 'central' }).requests(1).after(5).elects(3);
    const request = { kind: 'central.request' };
    const lost = { kind: 'message.dropped', to: nodeId(3), message: request, why: 'lost' } as never;
    for (let i = 0; i < 6; i++) {
      history.after(1_000).emit(2, lost);
      if (i === 2) history.delivers(2, 3, request);
    }
    expect(verdictOf(history.after(7_220), 'mutex.progress')).toBe('bug');
  });
  it('is explained for ever by a loss on links that do not resend', () => {
    const losing = (links: 'perfect' | 'fair-loss'): string => {
      const history = settled({ algorithm: 'ricart-agrawala', links }).requests(1);
      history.emit(1, {
        kind: 'message.dropped',
        to: nodeId(2),
        message: { kind: 'ricart-agrawala.request' },
        why: 'lost',
      } as never);
      return verdictOf(history.after(60_000), 'mutex.progress');
    };
    expect([losing('perfect'), losing('fair-loss')]).toEqual(['bug', 'expected-violation']);
  });
  it('is a bug if a disturbance came only after the wait was too long', () => {
    const history = settled({ algorithm: 'ricart-agrawala' })
      .requests(1)
      .after(12_000)
      .emit(2, elected(2))
      .after(1)
      .enters(1);
    expect(verdictOf(history, 'mutex.progress')).toBe('bug');
  });
  it('does not count time that critical sections spend waiting for the ledger', () => {
    const history = settled({ algorithm: 'ricart-agrawala' }).requests(1);
    for (let i = 1; i <= 7; i++) history.requests(2, i).enters(2, i).after(2_000).leaves(2, i);
    expect(verdictOf(history, 'mutex.progress')).toBe('holds');
    expect(verdictOf(history.after(10_000), 'mutex.progress')).toBe('bug');
  });
  it('lets the textbook lock block on a node that crashed inside, but not on one that had left', () => {
    const led = (): MutexHistory => settled({ algorithm: 'central' }).elects(3).requests(1).enters(1);
    const left = led().leaves(1).delivers(1, 3, { kind: 'central.release', incarnation: 1, request: 1 });
    expect(verdictOf(left.emit(1, crash).requests(2).after(20_000), 'mutex.progress')).toBe('bug');
    expect(led().emit(1, crash).requests(2).after(20_000).verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 is down'),
    });
  });
  it("lets Raymond's lock block only on a crashed node on the path to the token", () => {
    const regenerated = { kind: 'mutex.regenerated', term: term(1), instead: null } as never;
    const tree = (dead: number): MutexHistory => {
      const history = new MutexHistory({ algorithm: 'raymond', tree: 'line' }, 4)
        .elects(3, [1, 2, 3, 4])
        .emit(3, regenerated)
        .emit(dead, crash);
      return history.after(600_000).requests(1).after(20_000);
    };
    expect(tree(2).verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p2 is down'),
    });
    expect(verdictOf(tree(4), 'mutex.progress')).toBe('bug');
    // The token was passed on, and its previous holder is on the path to it.
    const handed = new MutexHistory({ algorithm: 'raymond', tree: 'line' }, 4)
      .elects(4, [1, 2, 3, 4])
      .emit(3, regenerated);
    handed
      .delivers(3, 4, { kind: 'raymond.token', epoch: term(1), hop: 1, count: 1 })
      .after(1)
      .emit(3, crash);
    expect(verdictOf(handed.after(600_000).requests(1).after(20_000), 'mutex.progress')).toBe('expected-violation');
    // The holder crashed, so the token must be regenerated.
    const lost = new MutexHistory({ algorithm: 'raymond', tree: 'line' }, 4)
      .elects(4, [1, 2, 3, 4])
      .emit(3, regenerated)
      .emit(3, crash)
      .after(600_000);
    expect(verdictOf(lost.requests(1).after(20_000), 'mutex.progress')).toBe('bug');
  });
  it.each(['central', 'central-lease', 'token-ring', 'suzuki-kasami', 'raymond'] as const)(
    '%s may block while there is no leader',
    (algorithm) => {
      const leaderless = settled({ algorithm }).elects(3).emit(3, crash).after(600_000).requests(1).after(20_000);
      expect(leaderless.verdict('mutex.progress')).toMatchObject({
        verdict: 'expected-violation',
        detail: expect.stringContaining('p3 is down'),
      });
      const led = settled({ algorithm })
        .elects(3)
        .emit(3, crash)
        .elects(2, [1, 2])
        .after(600_000)
        .requests(1)
        .after(20_000);
      expect(verdictOf(led, 'mutex.progress')).toBe('bug');
    },
  );
  it('is not explained for ever by a past crash', () => {
    const history = new MutexHistory({ algorithm: 'ricart-agrawala' })
      .emit(3, crash)
      .after(1_000)
      .emit(3, { kind: 'node.started', name: 'p3', role: 'member' }, 2);
    expect(verdictOf(history.after(600_000).requests(1).after(20_000), 'mutex.progress')).toBe('bug');
  });
  it('names the node that blocks a request', () => {
    const history = new MutexHistory({ algorithm: 'ricart-agrawala' })
      .requests(1)
      .emit(1, { kind: 'mutex.blocked', request: 1, on: [nodeId(2)] });
    expect(history.after(2_000).verdict('mutex.progress')).toMatchObject({
      verdict: 'at-risk',
      detail: expect.stringContaining('p1 is waiting for p2'),
    });
    expect(verdictOf(history.after(10_000), 'mutex.progress')).toBe('expected-violation');
  });
});

describe('mutex.bypass', () => {
  const passing = { kind: 'token-ring.token' };
  const asking = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  it('is a bug if a ring token passes a waiting node twice', () => {
    const history = new MutexHistory({ algorithm: 'token-ring' }).receives(1, 3, passing).requests(1);
    expect(verdictOf(history.runsSection(2, 1).runsSection(3, 1), 'mutex.bypass')).toBe('holds');
    expect(verdictOf(history.runsSection(2, 2), 'mutex.bypass')).toBe('bug');
    expect(history.checker.bypass.largest).toBe(3);
  });
  it('does not count bypasses before the token has visited the node', () => {
    const history = new MutexHistory({ algorithm: 'token-ring' })
      .requests(1)
      .runsSection(2, 1)
      .runsSection(3, 1)
      .runsSection(2, 2)
      .runsSection(3, 2);
    expect(history.verdict('mutex.bypass')).toMatchObject({
      verdict: 'holds',
      detail:
        'while a node waited, all other nodes together entered at most 4 times (bounded bypass allows 2 after the request is known)',
    });
  });
  it('resets the count at each disturbance, and waits until all nodes trust each other', () => {
    const passed = (fault: (history: MutexHistory) => unknown): string => {
      const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
        .requests(1)
        .receives(2, 1, asking)
        .receives(3, 1, asking)
        .runsSection(2, 1)
        .runsSection(3, 1);
      fault(history);
      return verdictOf(history.runsSection(2, 2), 'mutex.bypass');
    };
    expect(passed(() => undefined)).toBe('bug');
    expect(passed((history) => history.emit(3, { kind: 'heartbeat.stalled', gap: seconds(1) }))).toBe('holds');
    expect(
      passed((history) =>
        history
          .emit(3, { kind: 'heartbeat.suspected', peer: nodeId(2), silent: seconds(1), why: 'missed' })
          .runsSection(2, 5)
          .runsSection(3, 5),
      ),
    ).toBe('holds');
  });
  it('counts from when all nodes have received a broadcast request', () => {
    const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
      .requests(1)
      .runsSection(2, 1)
      .runsSection(2, 2)
      .receives(2, 1, asking)
      .receives(3, 1, asking);
    expect(verdictOf(history.runsSection(2, 3).runsSection(3, 1), 'mutex.bypass')).toBe('holds');
    expect(verdictOf(history.runsSection(2, 4), 'mutex.bypass')).toBe('bug');
  });
  it('ignores requests for a token of an earlier epoch', () => {
    const passed = (number: number): string => {
      const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
        .requests(1)
        .receives(2, 1, asking)
        .receives(3, 1, asking);
      for (const n of [1, 2, 3]) history.after(1).requests(2, n).enters(2, n, token(n, number)).leaves(2, n);
      return verdictOf(history, 'mutex.bypass');
    };
    expect([1, 2].map(passed)).toEqual(['bug', 'holds']);
  });
});

describe('mutex.entries', () => {
  it.each<readonly [string, (history: MutexHistory) => MutexHistory]>([
    ['enters without having asked', (history) => history.enters(2)],
    ['leaves without having been inside', (history) => history.leaves(2)],
    ['asks while it is inside', (history) => history.requests(2).enters(2).requests(2, 2)],
    ['enters by another request', (history) => history.requests(2, 1).enters(2, 2)],
    ['leaves by another request', (history) => history.requests(2, 1).enters(2, 1).leaves(2, 2)],
  ])('is a bug if a node %s', (_, wrong) => {
    const history = new MutexHistory({ algorithm: 'central' }).runsSection(1);
    expect(verdictOf(history, 'mutex.entries')).toBe('holds');
    expect(verdictOf(wrong(history.after(1)), 'mutex.entries')).toBe('bug');
  });
});

it('an event from an earlier incarnation means that two processes share an id', () => {
  const history = new MutexHistory({ algorithm: 'central' })
    .runsSection(1)
    .emit(2, { kind: 'node.started', name: 'p2', role: 'member' }, 2);
  expect(history.after(1).requests(2, 1, 1, 1).verdict('mutex.entries')).toMatchObject({
    verdict: 'expected-violation',
    detail: expect.stringContaining(
      'an earlier incarnation of p2 emitted mutex.requested. Cause: two processes are running as p2',
    ),
  });
});

describe('mutex.order', () => {
  it('may be violated after a restart, which resets the Lamport clock, but not after a lost message', () => {
    const inverted = (fault: (history: MutexHistory) => unknown): string => {
      const history = new MutexHistory({ algorithm: 'lamport' }).after(600_000);
      fault(history);
      return verdictOf(history.requests(1, 1, 5).requests(2, 1, 6).enters(2), 'mutex.order');
    };
    const crash = { kind: 'node.stopped', how: 'crashed' } as const;
    const returns = (node: number) => (history: MutexHistory) =>
      history.emit(node, crash).emit(node, { kind: 'node.started', name: `p${node}`, role: 'member' }, 2);
    expect([returns(1), returns(3)].map(inverted)).toEqual(['expected-violation', 'inconclusive']);
    expect(inverted((history) => returns(1)(history).after(10_000))).toBe('bug');
    const request = { kind: 'lamport.request' } as never;
    expect(
      inverted((history) => history.emit(1, { kind: 'message.dropped', to: nodeId(2), message: request, why: 'lost' })),
    ).toBe('bug');
  });

  it('is a bug if a later request enters first, and does not apply to other locks', () => {
    const history = new MutexHistory({ algorithm: 'lamport' }).requests(1, 1, 5).requests(2, 1, 5).after(1);
    expect(history.enters(2).verdict('mutex.order')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p2 (timestamp 5) entered before p1 (timestamp 5)'),
    });
    expect(new MutexHistory({ algorithm: 'maekawa' }).runsSection(1).rules()).not.toContain('mutex.order');
  });
});

describe('mutex.counts', () => {
  const entryWith = (algorithm: 'ricart-agrawala' | 'lamport', replies: number): MutexHistory => {
    const history = new MutexHistory({ algorithm }).requests(1).after(1);
    for (const to of [2, 3])
      history.delivers(1, to, { kind: `${algorithm}.request`, incarnation: 1, request: 1, timestamp: 1 });
    for (let i = 0; i < replies; i++)
      history.delivers(2 + (i % 2), 1, {
        kind: `${algorithm}.reply`,
        incarnation: 1,
        start: 1,
        request: 1,
        timestamp: 1,
      });
    return history.enters(1).after(1).leaves(1);
  };

  it.each([
    [2, 'holds'],
    [1, 'bug'],
    [3, 'bug'],
  ] as const)('with %i replies: %s', (replies, verdict) =>
    expect(verdictOf(entryWith('ricart-agrawala', replies), 'mutex.counts')).toBe(verdict),
  );

  it('skips an entry during which a node crashed', () => {
    const history = new MutexHistory({ algorithm: 'ricart-agrawala' })
      .requests(1)
      .after(1)
      .emit(2, { kind: 'node.stopped', how: 'crashed' })
      .enters(1)
      .leaves(1);
    expect(history.rules()).not.toContain('mutex.counts');
  });
  it('skips an entry during which a message was lost and resent', () => {
    const lost = {
      kind: 'message.dropped',
      to: nodeId(3),
      message: { kind: 'ricart-agrawala.request' },
      why: 'lost',
    } as never;
    const history = new MutexHistory({ algorithm: 'ricart-agrawala' })
      .after(600_000)
      .requests(1)
      .after(1)
      .emit(1, lost)
      .enters(1)
      .after(1)
      .leaves(1);
    expect(history.rules()).not.toContain('mutex.counts');
  });
  it('does not mistake a token from a node whose events are late for a complete exchange', () => {
    const requestMessage = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
    const tokenMessage = { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 1, served: [], queue: [] };
    const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
      .requests(1)
      .delivers(1, 2, requestMessage)
      .sends(1, 3, requestMessage)
      .after(1);
    // The events of node 3 are missing, so the numbers of sent and received messages are equal.
    history.receives(1, 3, tokenMessage).enters(1, 1, token(1)).after(1).leaves(1);
    expect(history.rules()).not.toContain('mutex.counts');
  });

  it('skips an entry that did not ask a crashed node', () => {
    const requestMessage = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
    const tokenMessage = { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 1, served: [], queue: [] };
    const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
      .emit(3, { kind: 'node.stopped', how: 'crashed' })
      .after(1)
      .requests(1);
    history.delivers(1, 2, requestMessage).delivers(2, 1, tokenMessage).enters(1, 1, token(1)).after(1).leaves(1);
    expect(history.rules()).not.toContain('mutex.counts');
  });

  it('skips an entry of a node that does not trust all peers yet', () => {
    const requestMessage = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
    const tokenMessage = { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 1, served: [], queue: [] };
    const history = new MutexHistory({ algorithm: 'suzuki-kasami' }).emit(
      1,
      { kind: 'node.started', name: 'p1', role: 'member' },
      2,
    );
    history
      .emit(1, { kind: 'heartbeat.trusted', peer: nodeId(2), start: 1 } as never, 2)
      .after(1)
      .requests(1, 1, 1, 2);
    history
      .delivers(1, 2, requestMessage)
      .delivers(2, 1, tokenMessage)
      .enters(1, 1, token(1), 2)
      .after(1)
      .leaves(1, 1, 2);
    expect(history.rules()).not.toContain('mutex.counts');
  });

  it.each([true, false])('counts no messages for the coordinator or for a renewal (granted: %s)', (granted) => {
    const history = new MutexHistory({ algorithm: 'central-lease' })
      .emit(3, { kind: 'election.elected', leader: nodeId(3), term: term(1) } as never)
      .runsSection(3);
    const ticket = { incarnation: 1, request: 1, term: term(1), count: 2 };
    history
      .requests(1)
      .delivers(1, 3, { kind: 'central-lease.request', ...ticket })
      .delivers(3, 1, { kind: 'central-lease.grant', ...ticket })
      .enters(1, 1, token(2));
    history.delivers(1, 3, { kind: 'central-lease.renew', ...ticket });
    if (granted) history.delivers(3, 1, { kind: 'central-lease.grant', ...ticket });
    history.leaves(1);
    history.delivers(1, 3, { kind: 'central-lease.release', ...ticket });
    expect(history.verdict('mutex.counts')).toMatchObject({
      verdict: 'holds',
      detail: '1.50 messages per entry on average, in 2 entries (expected 3, or 0 if the coordinator itself enters)',
    });
  });

  it.each([
    [true, 'holds'],
    [false, 'bug'],
  ])('counts a second grant of a released lease as a renewal only if one was requested: %s', (asked, verdict) => {
    const history = new MutexHistory({ algorithm: 'central-lease' }).emit(3, {
      kind: 'election.elected',
      leader: nodeId(3),
      term: term(1),
    } as never);
    const leaseMessage = (kind: string, count = 1) => ({ kind: `central-lease.${kind}`, epoch: term(1), count });
    history
      .after(1)
      .requests(1)
      .delivers(1, 3, leaseMessage('request'))
      .delivers(3, 1, leaseMessage('grant'))
      .enters(1, 1, token(1));
    if (asked) history.delivers(1, 3, leaseMessage('renew'));
    history.leaves(1).delivers(1, 3, leaseMessage('release')).requests(1, 2).delivers(3, 1, leaseMessage('grant'));
    history
      .delivers(1, 3, leaseMessage('request'))
      .delivers(3, 1, leaseMessage('grant', 2))
      .enters(1, 2, token(2))
      .leaves(1, 2)
      .delivers(1, 3, leaseMessage('release'));
    expect(history.verdict('mutex.counts').verdict).toBe(verdict);
  });

  it.each([
    [1_500, false, undefined],
    [5_000, false, 'bug'],
    [1_500, true, 'bug'],
  ])('checks for a missing request %i ms after a loss (link used before: %s)', (ms, isUsed, verdict) => {
    const history = new MutexHistory({ algorithm: 'suzuki-kasami' });
    const request = { kind: 'suzuki-kasami.request', time: 1, epoch: term(1) };
    if (isUsed) history.delivers(1, 2, request);
    history
      .delivers(1, 3, request)
      .emit(2, { kind: 'message.dropped', to: nodeId(3), message: request, why: 'lost' } as never);
    history.after(ms).requests(1).delivers(1, 3, request);
    history
      .delivers(3, 1, { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 0 })
      .enters(1, 1, token(1))
      .leaves(1);
    expect(history.checker.verdicts().find(({ rule }) => rule === 'mutex.counts')?.verdict).toBe(verdict);
  });

  it('does not count a renewal that arrives after the next request', () => {
    const history = new MutexHistory({ algorithm: 'central-lease' }).emit(3, {
      kind: 'election.elected',
      leader: nodeId(3),
      term: term(1),
    } as never);
    const leaseMessage = (kind: string) => ({ kind: `central-lease.${kind}`, epoch: term(1), count: 1 });
    history
      .after(1)
      .requests(1)
      .delivers(1, 3, leaseMessage('request'))
      .delivers(3, 1, leaseMessage('grant'))
      .enters(1, 1, token(1));
    history
      .delivers(1, 3, leaseMessage('renew'))
      .sends(3, 1, leaseMessage('grant'))
      .leaves(1)
      .delivers(1, 3, leaseMessage('release'))
      .requests(1, 2)
      .receives(1, 3, leaseMessage('grant'));
    expect(history.verdict('mutex.counts')).toMatchObject({
      verdict: 'holds',
      detail: '3.00 messages per entry on average, in 1 entry (expected 3, or 0 if the coordinator itself enters)',
    });
  });
});

describe('a lock has no bug after', () => {
  const suspects = { kind: 'heartbeat.suspected', peer: nodeId(1), silent: 900_000, why: 'silent' } as never;
  const inside = (algorithm: 'central') => new MutexHistory({ algorithm }).requests(1).enters(1, 1, token(1));

  it('a pause of the holder while other nodes wait', () => {
    const history = inside('central').emit(2, suspects).after(1_000).requests(2).after(12_000);
    expect(history.verdict('mutex.progress')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p2 suspected p1, which was running'),
    });
  });

  it('a crash of the ledger before it reported a write', () => {
    const written = (request: number) => ({ kind: 'mutex.written', request, value: request }) as never;
    const recovers = (value: number) =>
      ({ kind: 'ledger.recovered', stored: true, value, generation: 0, highest: null }) as never;
    const history = new MutexHistory({ algorithm: 'central' })
      .runsSection(1)
      .accepts(1, 1, 'close', null, 1)
      .emit(1, written(1))
      .requests(1, 2)
      .enters(1, 2);
    history
      .emit(103, { kind: 'node.stopped', how: 'crashed' })
      .emit(103, { kind: 'node.started', name: 'ledger', role: 'ledger' })
      .emit(103, recovers(2));
    expect(history.emit(1, written(2)).verdict('ledger.value').verdict).toBe('holds');
    expect(history.leaves(1, 2).requests(1, 3).enters(1, 3).emit(1, written(3)).verdict('ledger.value').verdict).toBe(
      'bug',
    );
  });
});

describe('a ledger that restarts', () => {
  const restarted = (value: number, stored: boolean): MutexHistory => {
    const history = new MutexHistory({ algorithm: 'central-lease' }).after(600_000);
    for (const request of [1, 2])
      history
        .requests(1, request)
        .enters(1, request, token(request))
        .accepts(1, request, 'close', token(request), request)
        .leaves(1, request);
    history
      .emit(103, { kind: 'node.stopped', how: 'crashed' })
      .after(1_000)
      .emit(103, { kind: 'node.started', name: 'ledger', role: 'ledger' });
    return history.emit(103, {
      kind: 'ledger.recovered',
      stored,
      value,
      generation: 0,
      highest: stored ? token(2) : null,
    });
  };

  it('has lost nothing at its first start', () => {
    const recovered = { kind: 'ledger.recovered', stored: false, value: 0, generation: 0, highest: null } as const;
    const history = new MutexHistory({ algorithm: 'central-lease' })
      .emit(103, recovered)
      .requests(1)
      .enters(1, 1, token(1));
    expect(verdictOf(history.accepts(1, 1, 'open', token(1), 0), 'mutex.fencing')).toBe('holds');
  });
  it('keeps its value', () => expect(verdictOf(restarted(2, true), 'ledger.value')).toBe('holds'));
  it.each([0, 1, 3])('has a bug if it recovers the value %i instead of 2', (value) =>
    expect(restarted(value, true).verdict('ledger.value')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining(`the ledger restarted with the value ${value}, but its last value was 2`),
    }),
  );
  it('has no bug if its disk was lost, even if it then accepts stale writes', () => {
    const history = restarted(0, false);
    expect(history.verdict('ledger.value')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('ledger restarted without its persisted state'),
    });
    expect(verdictOf(history, 'mutex.fencing')).toBe('at-risk');
    expect(verdictOf(history.accepts(2, 1, 'close', token(1), 1), 'mutex.fencing')).toBe('expected-violation');
    expect(verdictOf(history.after(60_000), 'mutex.fencing')).toBe('expected-violation');
  });
});

describe('a refused write', () => {
  const calm = (): MutexHistory => new MutexHistory({ algorithm: 'central-lease' }).elects(3).after(600_000);
  const refuses = (history: MutexHistory, request: number): MutexHistory =>
    history.emit(103, {
      kind: 'ledger.refused',
      from: nodeId(1),
      start: 1,
      request,
      part: 'open',
      token: token(request),
      highest: token(9),
    });
  /** Node 1 enters and is refused. Then the recovery time passes. */
  const isRefused = (history: MutexHistory, request: number): MutexHistory =>
    refuses(history.requests(1, request).enters(1, request, token(request)), request)
      .leaves(1, request)
      .after(2_001);
  const verdictsOf = (history: MutexHistory) =>
    ['mutex.fencing', 'mutex.progress'].map((rule) => verdictOf(history, rule));

  it('violates nothing, because the ledger may know a token from an earlier leader', () =>
    expect(verdictsOf(isRefused(calm(), 1))).toEqual(['holds', 'holds']));
  it('violates progress if it happens again after the recovery time, until a write is accepted', () => {
    const history = isRefused(isRefused(calm(), 1), 2);
    expect(verdictsOf(history)).toEqual(['holds', 'bug']);
    expect(history.verdict('mutex.progress').ongoing?.finding).toContain('the ledger keeps refusing');
    history.requests(1, 3).enters(1, 3, token(10)).accepts(1, 3, 'open', token(10), 0);
    expect(history.verdict('mutex.progress')).toMatchObject({ verdict: 'bug', isViolated: true });
    expect(history.verdict('mutex.progress').ongoing).toBeUndefined();
  });
  it('counts once for each entry', () => {
    const history = refuses(calm().requests(1).enters(1, 1, token(1)), 1).after(2_001);
    expect(verdictsOf(refuses(history, 1))).toEqual(['holds', 'holds']);
  });
  it('gives each new leader the whole recovery time', () => {
    const history = isRefused(isRefused(calm(), 1).elects(3).after(2_001), 2);
    expect(verdictsOf(history)).toEqual(['holds', 'holds']);
    expect(verdictsOf(isRefused(history, 3))).toEqual(['holds', 'bug']);
  });
  it('may continue while a majority is down, because the lock cannot restart without one', () => {
    const history = calm();
    for (const id of [2, 3]) history.emit(id, { kind: 'node.stopped', how: 'crashed' });
    history.elects(1, [1]).after(600_000);
    expect(verdictsOf([1, 2, 3].reduce(isRefused, history))).toEqual(['holds', 'holds']);
  });
  it('may continue if another node has entered each time', () => {
    const history = calm();
    for (const request of [1, 2]) {
      history.requests(1, request).enters(1, request, token(request)).leaves(1, request);
      refuses(history.runsSection(2, request), request).after(2_001);
    }
    expect(verdictsOf(history)).toEqual(['holds', 'holds']);
  });
});

it('a duplicated token message is counted once', () => {
  const requestMessage = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  const tokenMessage = { kind: 'suzuki-kasami.token', epoch: term(1), hop: 1, count: 1, served: [], queue: [] };
  const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
    .requests(1)
    .delivers(1, 2, requestMessage)
    .delivers(1, 3, requestMessage)
    .sends(3, 1, tokenMessage);
  const sent = history.seq;
  history
    .after(1)
    .receives(1, 3, tokenMessage, sent)
    .enters(1, 1, token(1))
    .after(1)
    .receives(1, 3, tokenMessage, sent)
    .leaves(1);
  expect(history.verdict('mutex.counts')).toMatchObject({
    verdict: 'holds',
    detail: expect.stringContaining('3.00 messages per entry on average, in 1 entry ('),
  });
});

it('a token of a past epoch, sent by a node that missed the regeneration, is not counted', () => {
  const requestMessage = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  const tokenMessage = (number: number) => ({
    kind: 'suzuki-kasami.token',
    epoch: term(number),
    hop: 1,
    count: 1,
    served: [],
    queue: [],
  });
  const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
    .requests(1)
    .delivers(1, 2, requestMessage)
    .delivers(1, 3, requestMessage)
    .delivers(3, 1, tokenMessage(2));
  history.enters(1, 1, token(1, 2)).delivers(2, 1, tokenMessage(1)).after(1).leaves(1);
  expect(history.verdict('mutex.counts')).toMatchObject({
    verdict: 'holds',
    detail: expect.stringContaining('3.00 messages per entry on average, in 1 entry ('),
  });
});

it('an entry is skipped if a resent message arrives during it', () => {
  const leaseMessage = (kind: string) => ({ kind: `central-lease.${kind}`, epoch: term(1), count: 1 });
  const entry = (late: boolean): MutexHistory => {
    const history = new MutexHistory({ algorithm: 'central-lease' })
      .requests(1)
      .delivers(1, 3, leaseMessage('request'))
      .delivers(3, 1, leaseMessage('grant'));
    if (late) history.emit(1, { kind: 'mutex.recovered', from: nodeId(3), message: leaseMessage('grant') } as never);
    for (const kind of ['release', 'request']) history.delivers(1, 3, leaseMessage(kind));
    return history.enters(1, 1, token(1)).after(1).leaves(1).delivers(1, 3, leaseMessage('release'));
  };
  expect(verdictOf(entry(false), 'mutex.counts')).toBe('bug');
  expect(entry(true).rules()).not.toContain('mutex.counts');
});

it('an entry with a token of a past epoch is skipped', () => {
  const requestMessage = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  const tokenMessage = (number: number) => ({
    kind: 'suzuki-kasami.token',
    epoch: term(number),
    hop: 1,
    count: 1,
    served: [],
    queue: [],
  });
  const entry = (number: number): MutexHistory => {
    const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
      .delivers(3, 2, tokenMessage(number))
      .after(600_000)
      .requests(1)
      .delivers(1, 2, requestMessage)
      .delivers(1, 3, requestMessage);
    return history.delivers(2, 1, tokenMessage(1)).enters(1, 1, token(1)).after(1).leaves(1);
  };
  expect(entry(1).rules()).toContain('mutex.counts');
  expect(entry(2).rules()).not.toContain('mutex.counts');
});

it('messages for nodes that still wait in the tree are not counted for the node that entered', () => {
  const requestMessage = { kind: 'raymond.request', epoch: term(1) };
  const entry = (waiting: readonly number[]): MutexHistory => {
    const history = new MutexHistory({ algorithm: 'raymond' });
    for (const node of [1, ...waiting]) history.requests(node);
    for (const _ of Array(5)) history.delivers(2, 1, requestMessage);
    return history.enters(1, 1, token(1)).after(1).leaves(1);
  };
  expect([[], [2]].map((waiting) => verdictOf(entry(waiting), 'mutex.counts'))).toEqual(['bug', 'holds']);
});

it('an entry is skipped if its request was repeated for a new token', () => {
  const requestMessage = { kind: 'suzuki-kasami.request', epoch: term(1), time: 1 };
  const tokenMessage = (number: number) => ({
    kind: 'suzuki-kasami.token',
    epoch: term(number),
    hop: 1,
    count: 1,
    served: [],
    queue: [],
  });
  const entry = (after: number): MutexHistory => {
    const history = new MutexHistory({ algorithm: 'suzuki-kasami' })
      .delivers(3, 2, tokenMessage(1))
      .delivers(3, 2, tokenMessage(2));
    history
      .emit(2, { kind: 'election.elected', leader: nodeId(3), term: term(2) } as never)
      .after(after)
      .requests(1);
    for (const to of [2, 3, 2, 3]) history.delivers(1, to, requestMessage);
    return history.delivers(2, 1, tokenMessage(2)).enters(1, 1, token(1, 2)).after(1).leaves(1);
  };
  expect(entry(15).rules()).not.toContain('mutex.counts');
  expect(verdictOf(entry(1_000), 'mutex.counts')).toBe('bug');
});

describe('a write without a token that arrives after the next section', () => {
  const endings: readonly (readonly [how: string, verdict: string, end: (history: MutexHistory) => MutexHistory])[] = [
    [
      'gave up on the ledger',
      'expected-violation',
      (history) => history.emit(1, { kind: 'mutex.unwritten', request: 1 }).leaves(1),
    ],
    ['crashed', 'expected-violation', (history) => history.emit(1, { kind: 'node.stopped', how: 'crashed' })],
    ['left without waiting for the answer', 'bug', (history) => history.leaves(1)],
  ];
  it.each(endings)('from a node that %s: %s', (_, verdict, end) => {
    const history = end(new MutexHistory({ algorithm: 'central' }).requests(1).enters(1).after(2_000));
    history.requests(2).enters(2).accepts(2, 1, 'close', null, 1).leaves(2).after(1).accepts(1, 1, 'close', null, 1);
    expect(history.verdict('ledger.value').verdict).toBe(verdict);
  });
});
