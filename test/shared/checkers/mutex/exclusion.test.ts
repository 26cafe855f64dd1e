/**
 * Tests which broken assumptions explain overlapping critical sections, for each lock. One does not if it is of another
 * kind, concerns another node, ended before the overlap, or began after it. The overlap is then a bug, or inconclusive
 * until the cluster has recovered from that fault.
 */
import { describe, expect, it } from 'vitest';
import type { MutexCheckerConfig } from '../../../../shared/checkers/mutex/mutex.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import type { EventBody } from '../../../../shared/runtime/history.ts';
import { MutexHistory, term, token } from '../../../helpers/unit/mutex-history.ts';

type Fault = readonly [node: number, body: EventBody];
const verdictOf = (historyOf: MutexHistory): string => historyOf.verdict('mutex.exclusion').verdict;
const historyOf = (lock: MutexCheckerConfig): MutexHistory => new MutexHistory(lock, 4).after(600_000);
const stalls = (node: number, ms = 3_000) => [node, { kind: 'heartbeat.stalled', gap: milliseconds(ms) }] as const;
const suspects = (node: number, peer: number) =>
  [node, { kind: 'heartbeat.suspected', peer: nodeId(peer), silent: milliseconds(900), why: 'missed' }] as const;
const trusts = (node: number, peer: number) =>
  [node, { kind: 'heartbeat.trusted', peer: nodeId(peer), start: 1 as never }] as const;
const leads = (node: number, number: number) =>
  [node, { kind: 'election.elected', leader: nodeId(node), term: term(number, node) }] as const;
const follows = (node: number, leader: number, number: number) =>
  [node, { kind: 'election.elected', leader: nodeId(leader), term: term(number, leader) }] as const;
const regenerates = (node: number, number: number) =>
  [node, { kind: 'mutex.regenerated', term: term(number, node), instead: term(number - 1) }] as const;

describe('consecutive critical sections', () => {
  it('do not overlap', () => {
    const history = historyOf({ algorithm: 'ricart-agrawala' }).runsSection(1).runsSection(2);
    expect(verdictOf(history)).toBe('holds');
    expect(history.checker).toMatchObject({ entries: 2, overlaps: 0 });
  });
  it('end with a crash, but not with a pause', () => {
    const inside = (): MutexHistory => historyOf({ algorithm: 'ricart-agrawala' }).requests(1).enters(1).after(1);
    expect(verdictOf(inside().emit(1, { kind: 'node.stopped', how: 'crashed' }).requests(2).enters(2))).toBe('holds');
    expect(
      verdictOf(
        inside()
          .emit(...stalls(1))
          .requests(2)
          .enters(2),
      ),
    ).toBe('bug');
  });
});

describe.each(['lamport', 'ricart-agrawala', 'roucairol-carvalho', 'maekawa'] as const)('%s', (algorithm) => {
  const request = { kind: `${algorithm}.request`, incarnation: 1, request: 1, timestamp: 1 } as never;
  it.each([
    ['a message that was lost', [1, { kind: 'message.dropped', to: nodeId(2), message: request, why: 'lost' }]],
    ['a cut link', [2, { kind: 'message.dropped', to: nodeId(1), message: request, why: 'cut' }]],
    ['a pause', stalls(1)],
    ['a suspicion', suspects(2, 1)],
    ['another leader', leads(2, 2)],
  ] as readonly (readonly [string, Fault])[])('does not explain an overlap by %s', (_, fault) => {
    const overlap = historyOf({ algorithm })
      .requests(1)
      .requests(2)
      .after(5)
      .emit(...fault)
      .enters(1)
      .after(5)
      .enters(2);
    expect(overlap.verdict('mutex.exclusion')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 had been in the critical section for 5 ms'),
    });
    expect(overlap.checker.overlaps).toBe(1);
  });
});

describe('a Maekawa arbiter that restarts', () => {
  /** p1 is in the critical section. Its quorum shares p2 and p3 with the quorum of p4. */
  const inside = (): MutexHistory => historyOf({ algorithm: 'maekawa' }).requests(1).enters(1).after(5);
  const restarted = (arbiter: number): MutexHistory =>
    inside()
      .emit(arbiter, { kind: 'node.stopped', how: 'crashed' })
      .emit(arbiter, { kind: 'node.started', name: `p${arbiter}`, role: 'member' }, 2);
  const secondEnters = (overlap: MutexHistory, after = 1_000): MutexHistory =>
    overlap.after(after).requests(4).enters(4);
  const request = { kind: 'maekawa.request', time: 1, inside: true } as never;

  it('explains nothing by itself, because the holder reports to it', () => {
    expect(verdictOf(secondEnters(restarted(2)))).toBe('bug');
    expect(verdictOf(secondEnters(restarted(2).emit(4, { kind: 'heartbeat.stalled', gap: milliseconds(3_000) })))).toBe(
      'inconclusive',
    );
  });
  it.each([
    ['suspects the holder', suspects(2, 1)],
    [
      'gets no report because the link is cut',
      [1, { kind: 'message.dropped', to: nodeId(2), message: request, why: 'cut' }],
    ],
    ['gets no report because the holder is paused', stalls(1)],
  ] as readonly (readonly [string, Fault])[])('explains an overlap if it %s', (_, fault) => {
    expect(verdictOf(secondEnters(restarted(2).emit(...fault)))).toBe('expected-violation');
    expect(verdictOf(secondEnters(restarted(2).emit(...fault), 998))).toBe('bug');
    expect(verdictOf(secondEnters(inside().emit(...fault)))).toBe('bug');
  });
  it('explains an overlap with a paused node that enters with a grant from before the restart', () => {
    const restarted = (history: MutexHistory): MutexHistory =>
      history
        .after(5)
        .emit(2, { kind: 'node.stopped', how: 'crashed' })
        .emit(2, { kind: 'node.started', name: 'p2', role: 'member' }, 2)
        .after(1_000);
    const entered = (history: MutexHistory, stalledNode: number): string =>
      verdictOf(
        history
          .requests(1)
          .enters(1)
          .after(5)
          .emit(...stalls(stalledNode))
          .enters(4),
      );
    expect([4, 3].map((id) => entered(restarted(historyOf({ algorithm: 'maekawa' }).requests(4)), id))).toEqual([
      'expected-violation',
      'inconclusive',
    ]);
    expect([4, 2].map((id) => entered(restarted(historyOf({ algorithm: 'maekawa' })).requests(4), id))).toEqual([
      'bug',
      'bug',
    ]);
  });
});

describe('a skipped permission', () => {
  const skips = (past: number) => [1, { kind: 'mutex.skipped', request: 1, past: nodeId(past) }] as const;
  const suspects = (peer: number) =>
    [1, { kind: 'heartbeat.suspected', peer: nodeId(peer), silent: 0, why: 'missed' } as never] as const;
  const overlap = (onCrash: 'suspect' | 'block', past: number, suspected = past): MutexHistory =>
    historyOf({ algorithm: 'ricart-agrawala', onCrash })
      .emit(...suspects(suspected))
      .requests(2)
      .enters(2)
      .after(5)
      .requests(1)
      .emit(...skips(past))
      .enters(1);

  it('explains an overlap with the skipped node, if suspicions count as crashes', () => {
    expect(overlap('suspect', 2).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 entered without the permission of p2, which was running'),
    });
    expect(verdictOf(overlap('suspect', 3))).toBe('inconclusive');
    expect(verdictOf(overlap('block', 2))).toBe('bug');
  });
  it('explains nothing if the skipped node was not suspected', () =>
    expect(verdictOf(overlap('suspect', 2, 3))).toBe('bug'));
  it('explains nothing after its critical section has ended', () => {
    const later = historyOf({ algorithm: 'ricart-agrawala', onCrash: 'suspect' })
      .emit(...suspects(2))
      .requests(1)
      .emit(...skips(2))
      .enters(1)
      .emit(1, { kind: 'heartbeat.trusted', peer: nodeId(2), start: 1 } as never);
    expect(verdictOf(later)).toBe('at-risk');
    later.after(5).leaves(1).after(2_001);
    expect(verdictOf(later)).toBe('holds');
    expect(verdictOf(later.after(2_000).requests(1, 2).requests(2).enters(1, 2).enters(2))).toBe('bug');
  });
  it('breaks no assumption if the skipped node was down', () => {
    const dead = historyOf({ algorithm: 'ricart-agrawala', onCrash: 'suspect' })
      .emit(2, { kind: 'node.stopped', how: 'crashed' })
      .requests(1);
    expect(verdictOf(dead.emit(...skips(2)).enters(1))).toBe('holds');
  });
});

describe("a reordered message of Lamport's lock", () => {
  const ack = { kind: 'lamport.ack' };
  const request = { kind: 'lamport.request', time: 1 };
  /** The request is sent first, but the ACK arrives first. */
  const overtaken = (to: number, from: number, links: 'perfect' | 'fair-loss' = 'fair-loss'): MutexHistory => {
    const sent = historyOf({ algorithm: 'lamport', links }).requests(1).requests(2).sends(from, to, request);
    const first = sent.seq;
    return sent.sends(from, to, ack).receives(to, from, ack, sent.seq).receives(to, from, request, first);
  };

  it('leaves a later overlap inconclusive if other faults gave the cluster no time to recover', () => {
    const minuteLater = (fault?: Fault): string => {
      const history = overtaken(2, 3).enters(1).leaves(1).after(1).enters(2).leaves(2);
      for (let second = 0; second < 60; second += 1) {
        history.after(1_000).runsSection(3, second + 1);
        if (fault) history.emit(...fault);
      }
      return verdictOf(history.requests(1, 2).requests(2, 2).enters(1, 2).enters(2, 2));
    };
    expect([minuteLater(), minuteLater(stalls(4, 500))]).toEqual(['bug', 'inconclusive']);
  });
  it('explains an overlap between the two ends of the link, for a limited time', () => {
    expect(overtaken(2, 1).enters(1).enters(2).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('ACK from p1 to p2 overtook an earlier message: the links are not FIFO'),
    });
    expect(verdictOf(overtaken(2, 3).enters(1).enters(2))).toBe('inconclusive');
    expect(
      verdictOf(
        overtaken(2, 1)
          .after(5)
          .runsSection(1)
          .runsSection(2)
          .after(4_010)
          .requests(1, 2)
          .requests(2, 2)
          .enters(1, 2)
          .enters(2, 2),
      ),
    ).toBe('bug');
  });
  it('explains nothing over sessions, which restore the order', () =>
    expect(verdictOf(overtaken(2, 1, 'perfect').enters(1).enters(2))).toBe('bug'));
});

describe('a lease', () => {
  const lock: MutexCheckerConfig = { algorithm: 'central-lease' };
  const inside = (): MutexHistory =>
    historyOf(lock)
      .emit(...leads(3, 1))
      .requests(1)
      .enters(1, 1, token(1));
  const second = (overlap: MutexHistory): MutexHistory => overlap.requests(2).enters(2, 1, token(2));

  it('explains an overlap only after it has expired', () => {
    expect(verdictOf(second(inside().after(998)))).toBe('bug');
    expect(second(inside().after(1_100)).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 was still in the critical section when its lease expired'),
    });
  });
  it('that has expired is a better cause than a slow grant to the second node', () => {
    const message = { kind: 'central-lease.grant' };
    const slow = { kind: 'message.received', from: 3, message, delayUs: 130_000, sentLamport: 1 };
    const { cause } = second(inside().after(1_200).emit(2, slow)).verdict('mutex.exclusion');
    expect(cause.assumption).toBe('unexpired-lease');
  });
  it('has not expired if its holder leaves in time, even if another node entered', () => {
    expect(
      second(inside().after(900)).leaves(1).checker.observer.brokenAssumptions.findFirst('unexpired-lease'),
    ).toBeUndefined();
  });
  it('lasts longer after a renewal', () => {
    const granted = { kind: 'central-lease.grant', incarnation: 1, request: 1, term: term(1), count: 1 };
    expect(verdictOf(second(inside().after(500).delivers(3, 1, granted).after(600)))).toBe('bug');
    expect(verdictOf(second(inside().after(500).delivers(3, 1, granted).after(1_100)))).toBe('expected-violation');
  });
  it('has an overlap explained by a pause of the holder or the coordinator, once the pause is reported', () => {
    const early = (node: number): MutexHistory =>
      inside()
        .after(900)
        .emit(...stalls(node, 800));
    expect(second(early(1)).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 was paused'),
    });
    expect(verdictOf(second(early(3)))).toBe('expected-violation');
    expect(verdictOf(second(early(4)))).toBe('inconclusive');
    const late = second(inside().after(900));
    expect(verdictOf(late)).toBe('bug');
    expect(verdictOf(late.after(50).emit(...stalls(1, 800)))).toBe('expected-violation');
  });
  it('has no overlap explained by a pause that ended before the requests', () => {
    const idle = historyOf(lock)
      .emit(...leads(3, 1))
      .emit(...stalls(1));
    expect(verdictOf(idle.requests(4).enters(4, 1, token(1)).leaves(4))).toBe('at-risk');
    expect(verdictOf(idle.after(2_001))).toBe('holds');
    expect(
      verdictOf(idle.after(2_000).requests(1).enters(1, 1, token(2)).after(1).requests(2).enters(2, 1, token(3))),
    ).toBe('bug');
  });
  it('assumes timely grants and bounded drift', () => {
    const grant = { kind: 'central-lease.grant', incarnation: 1, request: 1, term: term(1), count: 1 } as never;
    const late = (node: number, delayUs: number) =>
      [node, { kind: 'message.received', from: nodeId(3), message: grant, delayUs, sentLamport: 1 as never }] as const;
    expect(
      verdictOf(
        second(
          inside()
            .emit(...late(1, 100_001))
            .after(5),
        ),
      ),
    ).toBe('expected-violation');
    expect(
      verdictOf(
        second(
          inside()
            .emit(...late(1, 100_000))
            .after(5),
        ),
      ),
    ).toBe('bug');
    expect(
      verdictOf(
        second(
          inside()
            .emit(...late(4, 100_001))
            .after(5),
        ),
      ),
    ).toBe('inconclusive');
    const release = {
      kind: 'message.received',
      from: nodeId(1),
      message: { kind: 'central-lease.release' },
      delayUs: 200_000,
    } as never;
    expect(verdictOf(second(inside().emit(3, release).after(5)))).toBe('bug');
    const drifts = (driftPpm: number) => ({ kind: 'clock.line', driftPpm }) as never;
    expect(verdictOf(second(inside().emit(1, drifts(-501)).after(5)))).toBe('expected-violation');
    expect(verdictOf(second(inside().emit(1, drifts(500)).after(5)))).toBe('bug');
    expect(verdictOf(second(inside().emit(1, drifts(501)).emit(1, drifts(0)).after(5)))).toBe('expected-violation');
  });
  it('from a new coordinator explains nothing, but two simultaneous leaders do', () => {
    const other = { term: term(2, 2), count: 1 };
    const replaced = inside()
      .emit(3, { kind: 'node.stopped', how: 'crashed' })
      .emit(...leads(2, 2))
      .after(5);
    expect(verdictOf(replaced.requests(2).enters(2, 1, other))).toBe('bug');
    const both = inside()
      .emit(...leads(2, 2))
      .after(5)
      .requests(2)
      .enters(2, 1, other);
    expect(both.verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p3 and p2 were both leader'),
    });
    expect(
      verdictOf(
        inside()
          .emit(...leads(4, 2))
          .after(5)
          .requests(2)
          .enters(2, 1, token(2)),
      ),
    ).toBe('bug');
    const over = historyOf(lock)
      .emit(...leads(3, 1))
      .emit(...leads(2, 2))
      .emit(...follows(3, 2, 2))
      .after(4_001);
    expect(verdictOf(over.requests(1).enters(1, 1, token(1)).after(5).requests(2).enters(2, 1, other))).toBe('bug');
  });
});

describe('the textbook central lock', () => {
  const inside = (onCrash: 'block' | 'suspect' = 'block'): MutexHistory =>
    historyOf({ algorithm: 'central', onCrash })
      .emit(...leads(4, 1))
      .emit(...follows(1, 4, 1))
      .emit(...follows(2, 4, 1))
      .requests(1)
      .enters(1)
      .after(5);
  const secondEnters = (overlap: MutexHistory, after = 1_000): MutexHistory =>
    overlap
      .emit(...leads(3, 2))
      .emit(...follows(2, 3, 2))
      .after(after)
      .requests(2)
      .enters(2);
  const request = { kind: 'central.request', incarnation: 1, request: 1, inside: true } as never;

  it('has no assumptions under one coordinator, unless suspicions count as crashes', () => {
    expect(
      verdictOf(
        inside()
          .emit(...suspects(4, 1))
          .emit(...stalls(1))
          .requests(2)
          .enters(2),
      ),
    ).toBe('bug');
    expect(
      verdictOf(
        inside('suspect')
          .emit(...suspects(4, 1))
          .requests(2)
          .enters(2),
      ),
    ).toBe('expected-violation');
    expect(
      verdictOf(
        inside('suspect')
          .emit(...suspects(3, 1))
          .requests(2)
          .enters(2),
      ),
    ).toBe('inconclusive');
  });
  it.each([
    ['suspects the holder', suspects(3, 1)],
    [
      'gets no report because the link is cut',
      [1, { kind: 'message.dropped', to: nodeId(3), message: request, why: 'cut' }],
    ],
    ['gets no report because the holder is paused', stalls(1)],
  ] as readonly (readonly [string, Fault])[])('may overlap if a new coordinator %s', (_, fault) => {
    const alone = (): MutexHistory => inside().emit(4, { kind: 'node.stopped', how: 'crashed' });
    expect(verdictOf(secondEnters(alone()))).toBe('bug');
    expect(verdictOf(secondEnters(alone().emit(...fault)))).toBe('expected-violation');
    // The coordinator did not wait for the holder's report, so the fault explains nothing.
    expect(verdictOf(secondEnters(alone().emit(...fault), 998))).toBe('bug');
  });
});

describe('two coordinators of the central lock', () => {
  const led = (): MutexHistory =>
    historyOf({ algorithm: 'central' })
      .emit(...leads(4, 1))
      .emit(...follows(1, 4, 1));
  const next = (history: MutexHistory): MutexHistory => history.after(5).emit(...leads(3, 2));
  const secondEnters = (history: MutexHistory): MutexHistory =>
    history
      .after(5)
      .emit(...follows(2, 3, 2))
      .requests(2)
      .enters(2);

  it('explain no overlap if the second did not wait for the holder, even if the first was paused', () =>
    expect(verdictOf(secondEnters(next(led().requests(1).enters(1)).emit(...stalls(4))))).toBe('bug'));
  it('explain an overlap with a node that the first admitted later', () =>
    expect(verdictOf(secondEnters(next(led()).after(5).requests(1).enters(1)))).toBe('expected-violation'));
});

describe.each(['token-ring', 'suzuki-kasami', 'raymond'] as const)('%s', (algorithm) => {
  const inside = (): MutexHistory =>
    historyOf({ algorithm })
      .emit(...leads(3, 1))
      .requests(1)
      .enters(1, 1, token(1))
      .after(5);
  const renewed = (overlap: MutexHistory): MutexHistory =>
    overlap
      .emit(...regenerates(3, 2))
      .after(5)
      .requests(2)
      .enters(2, 1, { term: term(2), count: 1 });

  it('has one token per epoch under any fault', () =>
    expect(
      verdictOf(
        inside()
          .emit(...suspects(3, 1))
          .requests(2)
          .enters(2, 1, token(2)),
      ),
    ).toBe('bug'));
  it('may have a second token if its creator had a false suspicion at that time', () => {
    expect(verdictOf(renewed(inside()))).toBe('bug');
    expect(renewed(inside().emit(...suspects(3, 1))).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p3 suspected p1, which was running'),
    });
    expect(verdictOf(renewed(inside().emit(...suspects(2, 1))))).toBe('inconclusive');
    expect(
      verdictOf(
        renewed(
          inside()
            .emit(...suspects(3, 1))
            .after(5)
            .emit(...trusts(3, 1))
            .after(100),
        ),
      ),
    ).toBe('expected-violation');
    expect(
      verdictOf(
        renewed(
          inside()
            .emit(...suspects(3, 1))
            .after(5)
            .emit(...trusts(3, 1))
            .after(4_001),
        ),
      ),
    ).toBe('bug');
  });
  it('may have no second token after a suspicion of another node, once the holder is known', () => {
    const regenerates = (suspected: number): MutexHistory =>
      inside()
        .after(1_995)
        .emit(...suspects(3, suspected));
    expect([2, 1].map((id) => verdictOf(renewed(regenerates(id).after(0))))).toEqual([
      'expected-violation',
      'expected-violation',
    ]);
    expect([2, 1].map((id) => verdictOf(renewed(regenerates(id).after(1))))).toEqual([
      'inconclusive',
      'expected-violation',
    ]);
  });
  it('may have a second token if its creator does not know yet that a node has restarted', () => {
    const returned = (isTrusted: boolean): MutexHistory => {
      const history = historyOf({ algorithm })
        .emit(1, { kind: 'node.stopped', how: 'crashed' })
        .emit(...suspects(3, 1))
        .emit(1, { kind: 'node.started', name: 'p1', role: 'member' }, 2);
      return (isTrusted ? history.emit(...trusts(3, 1)).after(10_000) : history).requests(1).enters(1, 1, token(1));
    };
    expect(renewed(returned(false)).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p3 suspected p1, which has restarted'),
    });
    expect(verdictOf(renewed(returned(true)))).toBe('bug');
  });
  it('may have two tokens if the creator of the later one had a false suspicion, whichever term is higher', () => {
    const two = (wrong: number): MutexHistory =>
      historyOf({ algorithm })
        .emit(...regenerates(3, 1))
        .emit(...regenerates(3, 2))
        .after(5_000)
        .emit(...suspects(wrong, 4))
        .emit(...regenerates(2, 2))
        .requests(1)
        .enters(1, 1, { term: term(2), count: 1 })
        .requests(2)
        .enters(2, 1, { term: term(2, 2), count: 1 });
    expect([2, 3].map((id) => verdictOf(two(id)))).toEqual(['expected-violation', 'inconclusive']);
  });
  it('may have two tokens if there are two leaders', () =>
    expect(verdictOf(renewed(inside().emit(...leads(2, 2))))).toBe('expected-violation'));
});

it('reports the most severe overlap, not the first', () => {
  const history = historyOf({ algorithm: 'central-lease' })
    .emit(...leads(3, 1))
    .requests(1)
    .enters(1, 1, token(1))
    .after(1_100)
    .requests(2)
    .enters(2, 1, token(2));
  expect(verdictOf(history)).toBe('expected-violation');
  history
    .after(1)
    .leaves(1)
    .leaves(2)
    .after(seconds(5) / 1e3)
    .requests(1, 2)
    .enters(1, 2, token(3))
    .requests(2, 2)
    .after(7)
    .enters(2, 2, token(4));
  expect(history.verdict('mutex.exclusion')).toMatchObject({
    verdict: 'bug',
    detail:
      'p2 entered when p1 had been in the critical section for 7 ms. Every assumption held. In all, mutual exclusion was violated in 2 of 4 entries.',
    evidence: [
      { node: 1, incarnation: 1, kind: 'mutex.entered', trueUs: expect.any(Number), seq: expect.any(Number) },
      { node: 2, incarnation: 1, kind: 'mutex.entered', trueUs: expect.any(Number), seq: expect.any(Number) },
    ],
  });
});
