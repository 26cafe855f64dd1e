/** Maekawa's grants and the census of tokens, on histories made by hand. */
import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../../shared/protocol.ts';
import { milliseconds } from '../../../../shared/time.ts';
import { Given, term, token } from './given.ts';

describe('mutex.votes', () => {
  const quorums = [
    [1, 2],
    [2, 3],
    [3, 1],
  ].map((quorum) => quorum.map(nodeId));
  const request = { kind: 'maekawa.request', time: 1, inside: false };
  const grant = { kind: 'maekawa.grant' };

  it('is a bug where an arbiter grants a second before it has its grant back', () => {
    const given = new Given({ algorithm: 'maekawa' }).wants(1).wants(3).passes(1, 2, request).passes(3, 2, request).sends(2, 1, grant);
    expect(given.verdict('mutex.votes').verdict).toBe('holds');
    expect(given.sends(2, 3, grant).verdict('mutex.votes')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('while p1 had its grant'),
    });
  });
  it.each(['release', 'yield'])('holds where a %s came between', (word) => {
    const given = new Given({ algorithm: 'maekawa' })
      .wants(1)
      .wants(3)
      .sends(2, 1, grant)
      .gets(2, 1, { kind: `maekawa.${word}` })
      .sends(2, 3, grant);
    expect(given.verdict('mutex.votes').verdict).toBe('holds');
  });
  it('holds where an arbiter has not heard yet that whom it granted has started anew', () => {
    const anew = (): Given =>
      new Given({ algorithm: 'maekawa' })
        .wants(1)
        .passes(1, 2, request)
        .says(1, { kind: 'node.started', name: 'p1', role: 'member' }, 2)
        .sends(2, 1, grant);
    expect(anew().sends(2, 3, grant).verdict('mutex.votes').verdict).toBe('holds');
    expect(anew().wants(2).enters(2).verdict('mutex.votes').verdict).toBe('holds');
    const asked = anew().wants(1).passes(1, 2, request).sends(2, 1, grant);
    expect(asked.sends(2, 3, grant).verdict('mutex.votes').verdict).toBe('bug');
  });
  it('holds where the request of a start that is over arrives late', () => {
    const anew = (): Given =>
      new Given({ algorithm: 'maekawa' }).wants(1).sends(1, 2, request).says(1, { kind: 'node.started', name: 'p1', role: 'member' }, 2);
    // The new start may have asked by then, later by Lamport time.
    for (const given of [anew(), anew().wants(1, 1, 2)])
      expect(given.gets(2, 1, request).sends(2, 1, grant).sends(2, 3, grant).verdict('mutex.votes').verdict).toBe('holds');
  });
  it('is a bug where it was only asked again', () => {
    const given = new Given({ algorithm: 'maekawa' }).wants(1).wants(3).sends(2, 1, grant).gets(2, 1, request).sends(2, 3, grant);
    expect(given.verdict('mutex.votes').verdict).toBe('bug');
  });
  it('is a bug where an arbiter grants somebody while it is inside by its own grant', () => {
    const given = new Given({ algorithm: 'maekawa' }).wants(2).enters(2).after(1).sends(2, 1, grant);
    expect(given.verdict('mutex.votes')).toMatchObject({ verdict: 'bug', detail: expect.stringContaining('by its own grant') });
  });

  /** Each has granted itself, and waits for the next. */
  const circle = (yields: boolean): Given => {
    const given = new Given({ algorithm: 'maekawa', quorums, yields }).after(600_000).wants(1).wants(2).wants(3);
    return given.passes(1, 2, request).passes(2, 3, request).passes(3, 1, request);
  };

  it('draws a circle that is older than a second', () => {
    expect(circle(true).after(900).rules()).not.toContain('mutex.votes');
    expect(circle(true).after(1_100).verdict('mutex.votes')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringMatching(/p1 -> p2 -> p3 -> p1 wait/),
    });
    const cut = { kind: 'message.dropped', to: nodeId(1), message: { kind: 'maekawa.yield' }, why: 'cut' } as never;
    expect(circle(true).says(3, cut).after(4_200).verdict('mutex.votes').verdict).toBe('expected-violation');
    expect(circle(true).says(3, cut).after(4_201).verdict('mutex.votes').verdict).toBe('bug');
    expect(circle(false).after(1_100).verdict('mutex.votes').verdict).toBe('expected-violation');
  });
});

describe('mutex.census', () => {
  const handed = (hop: number, number = 1) => ({ kind: 'token-ring.token', epoch: term(number), hop, count: hop });
  const made = (given: Given, node: number, number: number, instead: number | null): Given =>
    given.says(node, { kind: 'mutex.regenerated', term: term(number), instead: instead === null ? null : term(instead) });
  const begun = (): Given => made(new Given({ algorithm: 'token-ring' }).wants(2), 3, 1, null).after(1);
  const refused = { kind: 'mutex.refused', message: 'token-ring.token', from: nodeId(3), why: 'duplicate' } as const;
  const verdict = (given: Given): string => given.verdict('mutex.census').verdict;

  it('holds while a token goes from one to the next, and is sent again until it is acknowledged', () => {
    const given = begun()
      .passes(3, 1, handed(1))
      .after(1)
      .sends(3, 1, handed(1))
      .passes(1, 2, handed(2))
      .after(1)
      .enters(2, 1, token(1))
      .gets(1, 3, handed(1))
      .says(1, refused);
    expect(
      given
        .after(1)
        .says(2, { kind: 'mutex.exited', request: 1, held: milliseconds(1) })
        .verdict('mutex.census'),
    ).toMatchObject({
      verdict: 'holds',
      detail: 'tokens: one in each of 1 epochs, handed over 2 times, never taken twice',
    });
  });
  it('holds where its receiver refuses the token of somebody else', () => {
    const given = begun()
      .passes(3, 1, handed(1))
      .says(1, { ...refused, from: nodeId(2) });
    expect(verdict(given.enters(1, 1, token(1)))).toBe('holds');
  });
  it('is a bug where a second copy is taken', () => {
    const given = begun().passes(3, 1, handed(1)).after(1).passes(1, 2, handed(2)).after(1).gets(1, 3, handed(1));
    expect(given.after(1).says(1, { kind: 'mutex.requested', request: 1, timestamp: 1 }).verdict('mutex.census')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 took transfer 1 of token 1.3.1 again'),
    });
  });
  it('is a bug where two take copies of one transfer', () => {
    const given = begun().passes(3, 1, handed(1)).after(1).gets(2, 3, handed(1)).after(1);
    expect(given.says(2, { kind: 'mutex.requested', request: 2, timestamp: 1 }).verdict('mutex.census')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p2 took transfer 1 of token 1.3.1 again, which is with p1'),
    });
  });
  it('is a bug where somebody enters without it, or hands over what it has not', () => {
    expect(verdict(begun().enters(2, 1, token(1)))).toBe('bug');
    expect(verdict(begun().sends(1, 2, handed(2)))).toBe('bug');
  });
  it('is a bug where a new one is made although nobody suspects the holder, or a second one of the same epoch', () => {
    expect(verdict(made(begun().passes(3, 1, handed(1)).after(1), 3, 2, 1))).toBe('bug');
    expect(verdict(made(begun(), 3, 1, null))).toBe('bug');
    expect(verdict(made(begun().says(3, { kind: 'node.stopped', how: 'crashed' }), 2, 1, null))).toBe('bug');
  });
  it('is no bug where it makes up for a later one, of which was not heard when it was made', () => {
    expect([1, 3].map((instead) => verdict(made(begun().passes(3, 1, handed(1)).after(1), 3, 4, instead)))).toEqual(['bug', 'holds']);
  });
  it('is no bug where whoever handed it over has crashed, unless it was used since', () => {
    const crashed = (used: boolean): Given => {
      const given = begun().wants(1).passes(3, 1, handed(1)).after(1);
      return (used ? given.enters(1, 1, token(1)) : given).after(5_000).says(3, { kind: 'node.stopped', how: 'crashed' });
    };
    expect([true, false].map((used) => verdict(made(crashed(used), 2, 2, 1)))).toEqual(['bug', 'holds']);
  });
  it('is a bug where another one is suspected than has had it for a while', () => {
    const suspected = (peer: number, ms: number): Given =>
      begun()
        .passes(3, 1, handed(1))
        .after(ms)
        .says(3, { kind: 'heartbeat.suspected', peer: nodeId(peer), silent: milliseconds(900), why: 'missed' });
    expect([2, 1].map((peer) => verdict(made(suspected(peer, 2_001), 3, 2, 1)))).toEqual(['bug', 'holds']);
    expect([2, 1].map((peer) => verdict(made(suspected(peer, 2_000), 3, 2, 1)))).toEqual(['holds', 'holds']);
  });
  it('holds where the holder has crashed, or is suspected, and says the terms', () => {
    const crashed = begun().passes(3, 1, handed(1)).after(1).says(1, { kind: 'node.stopped', how: 'crashed' });
    expect(made(crashed, 3, 2, 1).verdict('mutex.census')).toMatchObject({
      verdict: 'holds',
      detail: expect.stringContaining('term 1.3.1 -> 2.3.1'),
    });
    const paused = begun()
      .passes(3, 1, handed(1))
      .after(1)
      .says(3, { kind: 'heartbeat.suspected', peer: nodeId(1), silent: milliseconds(900), why: 'missed' });
    expect(verdict(made(paused, 3, 2, 1))).toBe('holds');
  });
});
