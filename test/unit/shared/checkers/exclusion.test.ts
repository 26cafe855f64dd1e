/**
 * What excuses two sections that overlap, lock by lock, and what does not: a breach of something else, of somebody else, that was
 * over before, or that came after.
 */
import { describe, expect, it } from 'vitest';
import type { MutexCheckerConfig } from '../../../../shared/checkers/mutex.ts';
import type { EventBody } from '../../../../shared/history.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import { milliseconds, seconds } from '../../../../shared/time.ts';
import { Given, term, token } from './given.ts';

type Trouble = readonly [node: number, happening: EventBody];
const found = (given: Given): string => given.verdict('mutex.exclusion').verdict;
const given = (lock: MutexCheckerConfig): Given => new Given(lock, 4).after(600_000);
const stood = (node: number, ms = 3_000) => [node, { kind: 'heartbeat.stalled', gap: milliseconds(ms) }] as const;
const suspects = (node: number, peer: number) =>
  [node, { kind: 'heartbeat.suspected', peer: nodeId(peer), silent: milliseconds(900), why: 'missed' }] as const;
const trusts = (node: number, peer: number) => [node, { kind: 'heartbeat.trusted', peer: nodeId(peer), start: 1 as never }] as const;
const leads = (node: number, number: number) => [node, { kind: 'election.elected', leader: nodeId(node), term: term(number, node) }] as const;
const follows = (node: number, leader: number, number: number) =>
  [node, { kind: 'election.elected', leader: nodeId(leader), term: term(number, leader) }] as const;
const made = (node: number, number: number) => [node, { kind: 'mutex.regenerated', term: term(number, node), instead: term(number - 1) }] as const;

describe('sections that follow each other', () => {
  it('exclude each other', () => {
    const judged = given({ algorithm: 'ricart-agrawala' }).takesTurn(1).takesTurn(2);
    expect(found(judged)).toBe('holds');
    expect(judged.judge).toMatchObject({ entries: 2, overlaps: 0 });
  });
  it('take a crash for the end of one, and no pause', () => {
    const inside = (): Given => given({ algorithm: 'ricart-agrawala' }).wants(1).enters(1).after(1);
    expect(found(inside().says(1, { kind: 'node.stopped', how: 'crashed' }).wants(2).enters(2))).toBe('holds');
    expect(
      found(
        inside()
          .says(...stood(1))
          .wants(2)
          .enters(2),
      ),
    ).toBe('bug');
  });
});

describe.each(['lamport', 'ricart-agrawala', 'roucairol-carvalho', 'maekawa'] as const)('%s', (algorithm) => {
  const request = { kind: `${algorithm}.request`, incarnation: 1, request: 1, timestamp: 1 } as never;
  it.each([
    ['a message that was lost', [1, { kind: 'message.dropped', to: nodeId(2), message: request, why: 'lost' }]],
    ['one that was cut', [2, { kind: 'message.dropped', to: nodeId(1), message: request, why: 'cut' }]],
    ['a pause', stood(1)],
    ['a suspicion', suspects(2, 1)],
    ['another leader', leads(2, 2)],
  ] as readonly (readonly [string, Trouble])[])('is not excused by %s', (_, trouble) => {
    const overlap = given({ algorithm })
      .wants(1)
      .wants(2)
      .after(5)
      .says(...trouble)
      .enters(1)
      .after(5)
      .enters(2);
    expect(overlap.verdict('mutex.exclusion')).toMatchObject({ verdict: 'bug', detail: expect.stringContaining('p1 was inside for 5.0 ms') });
    expect(overlap.judge.overlaps).toBe(1);
  });
});

describe('an arbiter of maekawa that starts anew', () => {
  /** p1 is inside, and what it shares with p4 is the grant of p2 and of p3. */
  const inside = (): Given => given({ algorithm: 'maekawa' }).wants(1).enters(1).after(5);
  const anew = (arbiter: number): Given =>
    inside()
      .says(arbiter, { kind: 'node.stopped', how: 'crashed' })
      .says(arbiter, { kind: 'node.started', name: `p${arbiter}`, role: 'member' }, 2);
  const taken = (overlap: Given, after = 1_000): Given => overlap.after(after).wants(4).enters(4);
  const request = { kind: 'maekawa.request', time: 1, inside: true } as never;

  it('excuses nothing by itself: whoever is inside tells it so', () => {
    expect(found(taken(anew(2)))).toBe('bug');
    expect(found(taken(anew(2).says(4, { kind: 'heartbeat.stalled', gap: milliseconds(3_000) })))).toBe('bug');
  });
  it.each([
    ['suspects whoever is inside', suspects(2, 1)],
    ['is not told, since the link is cut', [1, { kind: 'message.dropped', to: nodeId(2), message: request, why: 'cut' }]],
    ['is not told, since whoever is inside stands still', stood(1)],
  ] as readonly (readonly [string, Trouble])[])('excuses an overlap where it %s', (_, trouble) => {
    expect(found(taken(anew(2).says(...trouble)))).toBe('expected-violation');
    expect(found(taken(anew(2).says(...trouble), 998))).toBe('bug');
    expect(found(taken(inside().says(...trouble)))).toBe('bug');
  });
  it('excuses an overlap with whoever enters by its earlier grant, after it has stood still', () => {
    const anew = (judged: Given): Given =>
      judged.after(5).says(2, { kind: 'node.stopped', how: 'crashed' }).says(2, { kind: 'node.started', name: 'p2', role: 'member' }, 2).after(1_000);
    const entered = (judged: Given, stoodStill: number): string =>
      found(
        judged
          .wants(1)
          .enters(1)
          .after(5)
          .says(...stood(stoodStill))
          .enters(4),
      );
    expect([4, 3].map((id) => entered(anew(given({ algorithm: 'maekawa' }).wants(4)), id))).toEqual(['expected-violation', 'bug']);
    expect([4, 2].map((id) => entered(anew(given({ algorithm: 'maekawa' })).wants(4), id))).toEqual(['bug', 'bug']);
  });
});

describe('a permission that was skipped', () => {
  const skips = (past: number) => [1, { kind: 'mutex.skipped', request: 1, past: nodeId(past) }] as const;
  const overlap = (onCrash: 'suspect' | 'block', past: number): Given =>
    given({ algorithm: 'ricart-agrawala', onCrash })
      .wants(2)
      .enters(2)
      .after(5)
      .wants(1)
      .says(...skips(past))
      .enters(1);

  it('excuses an overlap with that one, where a suspicion is taken for a crash', () => {
    expect(overlap('suspect', 2).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 entered without the permission of p2, which lives'),
    });
    expect(found(overlap('suspect', 3))).toBe('bug');
    expect(found(overlap('block', 2))).toBe('bug');
  });
  it('is forgotten once its section is over', () => {
    const later = given({ algorithm: 'ricart-agrawala', onCrash: 'suspect' })
      .wants(1)
      .says(...skips(2))
      .enters(1);
    expect(found(later)).toBe('at-risk');
    later.after(5).leaves(1).after(2_001);
    expect(found(later)).toBe('holds');
    expect(found(later.wants(1, 2).wants(2).enters(1, 2).enters(2))).toBe('bug');
  });
  it('is no matter where that one was down', () => {
    const dead = given({ algorithm: 'ricart-agrawala', onCrash: 'suspect' }).says(2, { kind: 'node.stopped', how: 'crashed' }).wants(1);
    expect(found(dead.says(...skips(2)).enters(1))).toBe('holds');
  });
});

describe("a message of Lamport's lock that was overtaken", () => {
  const ack = { kind: 'lamport.ack' };
  const request = { kind: 'lamport.request', time: 1 };
  /** The request is sent first, and the ACK arrives first. */
  const overtaken = (to: number, from: number, links: 'perfect' | 'fair-loss' = 'fair-loss'): Given => {
    const sent = given({ algorithm: 'lamport', links }).wants(1).wants(2).sends(from, to, request);
    const first = sent.seq;
    return sent.sends(from, to, ack).gets(to, from, ack, sent.seq).gets(to, from, request, first);
  };

  it('excuses an overlap of the two ends of the link, before it and for a while', () => {
    expect(overtaken(2, 1).enters(1).enters(2).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('lamport.ack from p1 to p2 overtook another: links are not FIFO'),
    });
    expect(found(overtaken(2, 3).enters(1).enters(2))).toBe('bug');
    expect(found(overtaken(2, 1).after(5).takesTurn(1).takesTurn(2).after(2_010).wants(1, 2).wants(2, 2).enters(1, 2).enters(2, 2))).toBe('bug');
  });
  it('excuses nothing over sessions, which keep the order', () => expect(found(overtaken(2, 1, 'perfect').enters(1).enters(2))).toBe('bug'));
});

describe('a lease', () => {
  const lock: MutexCheckerConfig = { algorithm: 'central-lease' };
  const inside = (): Given =>
    given(lock)
      .says(...leads(3, 1))
      .wants(1)
      .enters(1, 1, token(1));
  const second = (overlap: Given): Given => overlap.wants(2).enters(2, 1, token(2));

  it('excuses whoever is inside longer than it lasts, and not before', () => {
    expect(found(second(inside().after(998)))).toBe('bug');
    expect(second(inside().after(1_100)).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 was still inside when its lease was over'),
    });
  });
  it('is not over where its holder leaves in time, whoever entered meanwhile', () => {
    expect(second(inside().after(900)).leaves(1).judge.observer.brokenAssumptions.findFirst('unexpired-lease')).toBeUndefined();
  });
  it('is longer where it was renewed', () => {
    const granted = { kind: 'central-lease.grant', incarnation: 1, request: 1, term: term(1), count: 1 };
    expect(found(second(inside().after(500).passes(3, 1, granted).after(600)))).toBe('bug');
    expect(found(second(inside().after(500).passes(3, 1, granted).after(1_100)))).toBe('expected-violation');
  });
  it('is blamed on the pause of the holder, once that is over, and on nobody else', () => {
    const early = (node: number): Given =>
      inside()
        .after(900)
        .says(...stood(node, 800));
    expect(second(early(1)).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p1 stood still'),
    });
    expect(found(second(early(3)))).toBe('expected-violation');
    expect(found(second(early(4)))).toBe('bug');
    const late = second(inside().after(900));
    expect(found(late)).toBe('bug');
    expect(found(late.after(50).says(...stood(1, 800)))).toBe('expected-violation');
  });
  it('is not blamed on a pause that was over before anybody asked', () => {
    const idle = given(lock)
      .says(...leads(3, 1))
      .says(...stood(1));
    expect(found(idle.wants(4).enters(4, 1, token(1)).leaves(4))).toBe('at-risk');
    expect(found(idle.after(2_001))).toBe('holds');
    expect(found(idle.wants(1).enters(1, 1, token(2)).after(1).wants(2).enters(2, 1, token(3)))).toBe('bug');
  });
  it('rests on grants that are in time, and on clocks that hardly drift', () => {
    const grant = { kind: 'central-lease.grant', incarnation: 1, request: 1, term: term(1), count: 1 } as never;
    const late = (node: number, delayUs: number) =>
      [node, { kind: 'message.received', from: nodeId(3), message: grant, delayUs, sentLamport: 1 as never }] as const;
    expect(
      found(
        second(
          inside()
            .says(...late(1, 100_001))
            .after(5),
        ),
      ),
    ).toBe('expected-violation');
    expect(
      found(
        second(
          inside()
            .says(...late(1, 100_000))
            .after(5),
        ),
      ),
    ).toBe('bug');
    expect(
      found(
        second(
          inside()
            .says(...late(4, 100_001))
            .after(5),
        ),
      ),
    ).toBe('bug');
    const release = { kind: 'message.received', from: nodeId(1), message: { kind: 'central-lease.release' }, delayUs: 200_000 } as never;
    expect(found(second(inside().says(3, release).after(5)))).toBe('bug');
    const drifts = (driftPpm: number) => ({ kind: 'clock.line', driftPpm }) as never;
    expect(found(second(inside().says(1, drifts(-501)).after(5)))).toBe('expected-violation');
    expect(found(second(inside().says(1, drifts(500)).after(5)))).toBe('bug');
    expect(found(second(inside().says(1, drifts(501)).says(1, drifts(0)).after(5)))).toBe('expected-violation');
  });
  it('of another coordinator excuses nothing by itself, and two that lead at a time do', () => {
    const other = { term: term(2, 2), count: 1 };
    const replaced = inside()
      .says(3, { kind: 'node.stopped', how: 'crashed' })
      .says(...leads(2, 2))
      .after(5);
    expect(found(replaced.wants(2).enters(2, 1, other))).toBe('bug');
    const both = inside()
      .says(...leads(2, 2))
      .after(5)
      .wants(2)
      .enters(2, 1, other);
    expect(both.verdict('mutex.exclusion')).toMatchObject({ verdict: 'expected-violation', detail: expect.stringContaining('p3 and p2 both led') });
    expect(
      found(
        inside()
          .says(...leads(4, 2))
          .after(5)
          .wants(2)
          .enters(2, 1, token(2)),
      ),
    ).toBe('bug');
    const over = given(lock)
      .says(...leads(3, 1))
      .says(...leads(2, 2))
      .says(...follows(3, 2, 2))
      .after(2_001);
    expect(found(over.wants(1).enters(1, 1, token(1)).after(5).wants(2).enters(2, 1, other))).toBe('bug');
  });
});

describe("the textbook's central lock", () => {
  const inside = (onCrash: 'block' | 'suspect' = 'block'): Given =>
    given({ algorithm: 'central', onCrash })
      .says(...leads(4, 1))
      .says(...follows(1, 4, 1))
      .says(...follows(2, 4, 1))
      .wants(1)
      .enters(1)
      .after(5);
  const taken = (overlap: Given, after = 1_000): Given =>
    overlap
      .says(...leads(3, 2))
      .says(...follows(2, 3, 2))
      .after(after)
      .wants(2)
      .enters(2);
  const request = { kind: 'central.request', incarnation: 1, request: 1, inside: true } as never;

  it('rests on nothing as long as one coordinator leads, unless that takes suspicions for crashes', () => {
    expect(
      found(
        inside()
          .says(...suspects(4, 1))
          .says(...stood(1))
          .wants(2)
          .enters(2),
      ),
    ).toBe('bug');
    expect(
      found(
        inside('suspect')
          .says(...suspects(4, 1))
          .wants(2)
          .enters(2),
      ),
    ).toBe('expected-violation');
    expect(
      found(
        inside('suspect')
          .says(...suspects(3, 1))
          .wants(2)
          .enters(2),
      ),
    ).toBe('bug');
  });
  it.each([
    ['cannot hear of whoever is inside', suspects(3, 1)],
    ['is not told, since the link is cut', [1, { kind: 'message.dropped', to: nodeId(3), message: request, why: 'cut' }]],
    ['is not told, since whoever is inside stands still', stood(1)],
  ] as readonly (readonly [string, Trouble])[])('is excused where a new coordinator %s', (_, trouble) => {
    const alone = (): Given => inside().says(4, { kind: 'node.stopped', how: 'crashed' });
    expect(found(taken(alone()))).toBe('bug');
    expect(found(taken(alone().says(...trouble)))).toBe('expected-violation');
    // By then nobody can have told it, whatever befell them.
    expect(found(taken(alone().says(...trouble), 998))).toBe('bug');
  });
});

describe('two coordinators of the central lock', () => {
  const led = (): Given =>
    given({ algorithm: 'central' })
      .says(...leads(4, 1))
      .says(...follows(1, 4, 1));
  const next = (judged: Given): Given => judged.after(5).says(...leads(3, 2));
  const taken = (judged: Given): Given =>
    judged
      .after(5)
      .says(...follows(2, 3, 2))
      .wants(2)
      .enters(2);

  it('excuse no overlap before the second has waited for whoever was inside, though the first stood still', () =>
    expect(found(taken(next(led().wants(1).enters(1)).says(...stood(4))))).toBe('bug'));
  it('excuse one with whoever was let in by the first since', () =>
    expect(found(taken(next(led()).after(5).wants(1).enters(1)))).toBe('expected-violation'));
});

describe.each(['token-ring', 'suzuki-kasami', 'raymond'] as const)('%s', (algorithm) => {
  const inside = (): Given =>
    given({ algorithm })
      .says(...leads(3, 1))
      .wants(1)
      .enters(1, 1, token(1))
      .after(5);
  const renewed = (overlap: Given): Given =>
    overlap
      .says(...made(3, 2))
      .after(5)
      .wants(2)
      .enters(2, 1, { term: term(2), count: 1 });

  it('has one token in an epoch, whatever happens', () =>
    expect(
      found(
        inside()
          .says(...suspects(3, 1))
          .wants(2)
          .enters(2, 1, token(2)),
      ),
    ).toBe('bug'));
  it('may have another where whoever made it was wrong about somebody then', () => {
    expect(found(renewed(inside()))).toBe('bug');
    expect(renewed(inside().says(...suspects(3, 1))).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p3 suspected p1, which lives'),
    });
    expect(found(renewed(inside().says(...suspects(2, 1))))).toBe('bug');
    expect(
      found(
        renewed(
          inside()
            .says(...suspects(3, 1))
            .after(5)
            .says(...trusts(3, 1))
            .after(100),
        ),
      ),
    ).toBe('expected-violation');
    expect(
      found(
        renewed(
          inside()
            .says(...suspects(3, 1))
            .after(5)
            .says(...trusts(3, 1))
            .after(2_001),
        ),
      ),
    ).toBe('bug');
  });
  it('may have no other where somebody else was suspected, once the token is known to be inside', () => {
    const made = (suspected: number): Given =>
      inside()
        .after(1_995)
        .says(...suspects(3, suspected));
    expect([2, 1].map((id) => found(renewed(made(id).after(0))))).toEqual(['expected-violation', 'expected-violation']);
    expect([2, 1].map((id) => found(renewed(made(id).after(1))))).toEqual(['bug', 'expected-violation']);
  });
  it('may have another where whoever made it has not heard yet that somebody has started anew', () => {
    const returned = (heard: boolean): Given => {
      const judged = given({ algorithm })
        .says(1, { kind: 'node.stopped', how: 'crashed' })
        .says(...suspects(3, 1))
        .says(1, { kind: 'node.started', name: 'p1', role: 'member' }, 2);
      return (heard ? judged.says(...trusts(3, 1)).after(2_001) : judged).wants(1).enters(1, 1, token(1));
    };
    expect(renewed(returned(false)).verdict('mutex.exclusion')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p3 suspected p1, which lives again'),
    });
    expect(found(renewed(returned(true)))).toBe('bug');
  });
  it('may have two where whoever made the second was wrong about somebody, whichever term is the higher', () => {
    const two = (wrong: number): Given =>
      given({ algorithm })
        .says(...made(3, 1))
        .says(...made(3, 2))
        .after(5_000)
        .says(...suspects(wrong, 4))
        .says(...made(2, 2))
        .wants(1)
        .enters(1, 1, { term: term(2), count: 1 })
        .wants(2)
        .enters(2, 1, { term: term(2, 2), count: 1 });
    expect([2, 3].map((id) => found(two(id)))).toEqual(['expected-violation', 'bug']);
  });
  it('may have two where two lead', () => expect(found(renewed(inside().says(...leads(2, 2))))).toBe('expected-violation'));
});

it('names the gravest overlap, not the first', () => {
  const judged = given({ algorithm: 'central-lease' })
    .says(...leads(3, 1))
    .wants(1)
    .enters(1, 1, token(1))
    .after(1_100)
    .wants(2)
    .enters(2, 1, token(2));
  expect(found(judged)).toBe('expected-violation');
  judged
    .after(1)
    .leaves(1)
    .leaves(2)
    .after(seconds(5) / 1e3)
    .wants(1, 2)
    .enters(1, 2, token(3))
    .wants(2, 2)
    .after(7)
    .enters(2, 2, token(4));
  expect(judged.verdict('mutex.exclusion')).toMatchObject({
    verdict: 'bug',
    detail: 'overlaps: 2 in 4 entries; p2 entered, and p1 was inside for 7.0 ms by then',
    evidence: [
      { node: 1, incarnation: 1, kind: 'mutex.entered', trueUs: expect.any(Number), seq: expect.any(Number) },
      { node: 2, incarnation: 1, kind: 'mutex.entered', trueUs: expect.any(Number), seq: expect.any(Number) },
    ],
  });
});
