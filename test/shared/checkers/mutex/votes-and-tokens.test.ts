/** Tests the checks of Maekawa's votes and of token uniqueness on synthetic histories. */
import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds } from '../../../../shared/core/time.ts';
import { MutexHistory, term, token } from '../../../helpers/unit/mutex-history.ts';

describe('mutex.votes', () => {
  const quorums = [
    [1, 2],
    [2, 3],
    [3, 1],
  ].map((quorum) => quorum.map(nodeId));
  const request = { kind: 'maekawa.request', time: 1, inside: false };
  const grant = { kind: 'maekawa.grant' };

  it('is a bug if an arbiter grants again before its vote has returned', () => {
    const history = new MutexHistory({ algorithm: 'maekawa' })
      .requests(1)
      .requests(3)
      .delivers(1, 2, request)
      .delivers(3, 2, request)
      .sends(2, 1, grant);
    expect(history.verdict('mutex.votes').verdict).toBe('holds');
    expect(history.sends(2, 3, grant).verdict('mutex.votes')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('while p1 still held it'),
    });
  });
  it.each(['release', 'yield'])('holds if a %s came between two grants', (suffix) => {
    const history = new MutexHistory({ algorithm: 'maekawa' })
      .requests(1)
      .requests(3)
      .sends(2, 1, grant)
      .receives(2, 1, { kind: `maekawa.${suffix}` })
      .sends(2, 3, grant);
    expect(history.verdict('mutex.votes').verdict).toBe('holds');
  });
  it('holds if the arbiter does not know yet that the node with its vote has restarted', () => {
    const restarted = (): MutexHistory =>
      new MutexHistory({ algorithm: 'maekawa' })
        .requests(1)
        .delivers(1, 2, request)
        .emit(1, { kind: 'node.started', name: 'p1', role: 'member' }, 2)
        .sends(2, 1, grant);
    expect(restarted().sends(2, 3, grant).verdict('mutex.votes').verdict).toBe('holds');
    expect(restarted().requests(2).enters(2).verdict('mutex.votes').verdict).toBe('holds');
    const asked = restarted().requests(1).delivers(1, 2, request).sends(2, 1, grant);
    expect(asked.sends(2, 3, grant).verdict('mutex.votes').verdict).toBe('bug');
  });
  it('holds if a request of an earlier incarnation arrives late', () => {
    const restarted = (): MutexHistory =>
      new MutexHistory({ algorithm: 'maekawa' })
        .requests(1)
        .sends(1, 2, request)
        .emit(1, { kind: 'node.started', name: 'p1', role: 'member' }, 2);
    // The new incarnation may already have sent a request with a later Lamport time.
    for (const history of [restarted(), restarted().requests(1, 1, 2)])
      expect(history.receives(2, 1, request).sends(2, 1, grant).sends(2, 3, grant).verdict('mutex.votes').verdict).toBe(
        'holds',
      );
  });
  it('is a bug if only a repeated request came between two grants', () => {
    const history = new MutexHistory({ algorithm: 'maekawa' })
      .requests(1)
      .requests(3)
      .sends(2, 1, grant)
      .receives(2, 1, request)
      .sends(2, 3, grant);
    expect(history.verdict('mutex.votes').verdict).toBe('bug');
  });
  it('is a bug if an arbiter grants while it uses its own vote', () => {
    const history = new MutexHistory({ algorithm: 'maekawa' }).requests(2).enters(2).after(1).sends(2, 1, grant);
    expect(history.verdict('mutex.votes')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('while using it for its own critical section'),
    });
  });

  /** Each node has voted for itself and waits for the next one. */
  const cycle = (yields: boolean): MutexHistory => {
    const history = new MutexHistory({ algorithm: 'maekawa', quorums, yields })
      .after(600_000)
      .requests(1)
      .requests(2)
      .requests(3);
    return history.delivers(1, 2, request).delivers(2, 3, request).delivers(3, 1, request);
  };

  it('reports a wait cycle that is older than a second', () => {
    expect(cycle(true).after(900).rules()).not.toContain('mutex.votes');
    expect(cycle(true).after(1_100).verdict('mutex.votes')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringMatching(/p1 -> p2 -> p3 -> p1 wait/),
    });
    const cut = { kind: 'message.dropped', to: nodeId(1), message: { kind: 'maekawa.yield' }, why: 'cut' } as never;
    expect(cycle(true).emit(3, cut).after(3_000).verdict('mutex.votes').verdict).toBe('expected-violation');
    expect(cycle(true).emit(3, cut).after(3_001).verdict('mutex.votes').verdict).toBe('bug');
    expect(cycle(false).after(1_100).verdict('mutex.votes').verdict).toBe('expected-violation');
  });
});

describe('mutex.census', () => {
  const tokenMessage = (hop: number, number = 1) => ({
    kind: 'token-ring.token',
    epoch: term(number),
    hop,
    count: hop,
  });
  const regenerate = (history: MutexHistory, node: number, number: number, instead: number | null): MutexHistory =>
    history.emit(node, {
      kind: 'mutex.regenerated',
      term: term(number),
      instead: instead === null ? null : term(instead),
    });
  const withToken = (): MutexHistory =>
    regenerate(new MutexHistory({ algorithm: 'token-ring' }).requests(2), 3, 1, null).after(1);
  const refused = { kind: 'mutex.refused', message: 'token-ring.token', from: nodeId(3), why: 'duplicate' } as const;
  const verdict = (history: MutexHistory): string => history.verdict('mutex.census').verdict;

  it('holds while the token is passed on and resent until it is acknowledged', () => {
    const history = withToken()
      .delivers(3, 1, tokenMessage(1))
      .after(1)
      .sends(3, 1, tokenMessage(1))
      .delivers(1, 2, tokenMessage(2))
      .after(1)
      .enters(2, 1, token(1))
      .receives(1, 3, tokenMessage(1))
      .emit(1, refused);
    expect(
      history
        .after(1)
        .emit(2, { kind: 'mutex.exited', request: 1, held: milliseconds(1) })
        .verdict('mutex.census'),
    ).toMatchObject({
      verdict: 'holds',
      detail: 'token uniqueness held in 1 epoch with 2 transfers',
    });
  });
  it('holds if the receiver refuses a token from another sender', () => {
    const history = withToken()
      .delivers(3, 1, tokenMessage(1))
      .emit(1, { ...refused, from: nodeId(2) });
    expect(verdict(history.enters(1, 1, token(1)))).toBe('holds');
  });
  it('is a bug if a node accepts a duplicate', () => {
    const history = withToken()
      .delivers(3, 1, tokenMessage(1))
      .after(1)
      .delivers(1, 2, tokenMessage(2))
      .after(1)
      .receives(1, 3, tokenMessage(1));
    expect(
      history.after(1).emit(1, { kind: 'mutex.requested', request: 1, timestamp: 1 }).verdict('mutex.census'),
    ).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p1 accepted transfer 1 of token 1 again'),
    });
  });
  it('is a bug if two nodes accept copies of one transfer', () => {
    const history = withToken().delivers(3, 1, tokenMessage(1)).after(1).receives(2, 3, tokenMessage(1)).after(1);
    expect(
      history.emit(2, { kind: 'mutex.requested', request: 2, timestamp: 1 }).verdict('mutex.census'),
    ).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('p2 accepted transfer 1 of token 1 again, but the token is held by p1'),
    });
  });
  it('is a bug if a node enters or sends the token without holding it', () => {
    expect(verdict(withToken().enters(2, 1, token(1)))).toBe('bug');
    expect(verdict(withToken().sends(1, 2, tokenMessage(2)))).toBe('bug');
  });
  it('is a bug if a token is regenerated while its holder is trusted, or in the same epoch', () => {
    expect(verdict(regenerate(withToken().delivers(3, 1, tokenMessage(1)).after(1), 3, 2, 1))).toBe('bug');
    expect(verdict(regenerate(withToken(), 3, 1, null))).toBe('bug');
    expect(verdict(regenerate(withToken().emit(3, { kind: 'node.stopped', how: 'crashed' }), 2, 1, null))).toBe('bug');
  });
  it('holds if the new token replaces a later one that the history does not show yet', () => {
    expect(
      [1, 3].map((instead) => verdict(regenerate(withToken().delivers(3, 1, tokenMessage(1)).after(1), 3, 4, instead))),
    ).toEqual(['bug', 'holds']);
  });
  it('holds if the last sender crashed, unless the token was used since', () => {
    const crashed = (used: boolean): MutexHistory => {
      const history = withToken().requests(1).delivers(3, 1, tokenMessage(1)).after(1);
      return (used ? history.enters(1, 1, token(1)) : history)
        .after(5_000)
        .emit(3, { kind: 'node.stopped', how: 'crashed' });
    };
    expect([true, false].map((used) => verdict(regenerate(crashed(used), 2, 2, 1)))).toEqual(['bug', 'holds']);
  });
  it('is a bug if the suspected node is not the one that has long held the token', () => {
    const suspected = (peer: number, ms: number): MutexHistory =>
      withToken()
        .delivers(3, 1, tokenMessage(1))
        .after(ms)
        .emit(3, { kind: 'heartbeat.suspected', peer: nodeId(peer), silent: milliseconds(900), why: 'missed' });
    expect([2, 1].map((peer) => verdict(regenerate(suspected(peer, 2_001), 3, 2, 1)))).toEqual(['bug', 'holds']);
    expect([2, 1].map((peer) => verdict(regenerate(suspected(peer, 2_000), 3, 2, 1)))).toEqual(['holds', 'holds']);
  });
  it('holds if the holder crashed or is suspected, and lists the terms', () => {
    const crashed = withToken()
      .delivers(3, 1, tokenMessage(1))
      .after(1)
      .emit(1, { kind: 'node.stopped', how: 'crashed' });
    expect(regenerate(crashed, 3, 2, 1).verdict('mutex.census')).toMatchObject({
      verdict: 'holds',
      detail: expect.stringContaining('epoch 1 -> 2'),
    });
    const paused = withToken()
      .delivers(3, 1, tokenMessage(1))
      .after(1)
      .emit(3, { kind: 'heartbeat.suspected', peer: nodeId(1), silent: milliseconds(900), why: 'missed' });
    expect(verdict(regenerate(paused, 3, 2, 1))).toBe('holds');
  });
});
