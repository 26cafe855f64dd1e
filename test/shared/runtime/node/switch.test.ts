/** Switching algorithms at run time: which nodes are informed, and which confirmations a new lock waits for. */
import { describe, expect, it } from 'vitest';
import { defaults as berkeley } from '../../../../shared/algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../shared/algorithms/clocks/cristian/cristian.ts';
import { mutexDefaults } from '../../../../shared/algorithms/locks/config.ts';
import type { NodeId, Term } from '../../../../shared/core/protocol.ts';
import type { MonoTime } from '../../../../shared/core/time.ts';
import { type MemberState, type Node, node } from '../../../../shared/runtime/node/node.ts';
import { Bench, member, one, term, three, two } from '../../../helpers/unit/bench.ts';

/** Node `three`, the highest of `members`. There is no election, so it is the leader from the start. */
const leaderBench = (algorithm = 'central', members = [one, two, three]): Bench<Node> => {
  const mutex = { ...mutexDefaults, algorithm };
  return new Bench<Node>(
    node({ role: 'member', clock: 'berkeley', cristian, berkeley, mutex }),
    member(three, members),
  );
};
const switched = (): Bench<Node> =>
  leaderBench().step({ kind: 'command', command: { kind: 'node.switch', mutex: 'lamport' } }, 1);
const state = (bench: Bench<Node>): MemberState => bench.state as MemberState;
const ordered = (bench: Bench<Node>): Term => state(bench).setup.term as Term;
const beat = (fields: { readonly setup?: number; readonly ordered?: Term } = {}) =>
  ({
    kind: 'heartbeat.beat',
    incarnation: term(one).incarnation,
    leader: null,
    term: null,
    sent: 0 as MonoTime,
    ...fields,
  }) as const;
const informedNodes = (bench: Bench<Node>): readonly NodeId[] =>
  bench.sent.flatMap((s) => (s.message.kind === 'node.switch' ? [s.to] : []));

describe('a heartbeat', () => {
  it('carries the number and the term of the latest switch that its sender knows', () => {
    const bench = switched();
    bench.fireTimer('heartbeat.beat', 250_000);
    expect(bench.sent.map((s) => s.message)).toMatchObject([
      { setup: 1, ordered: ordered(bench) },
      { setup: 1, ordered: ordered(bench) },
    ]);
  });
  it('carries no switch number if there was no switch', () => {
    expect(leaderBench().fireTimer('heartbeat.beat', 250_000).sent[0]?.message).not.toHaveProperty('setup');
  });

  const bench = switched();
  const { number, node: by, incarnation } = ordered(bench);
  it.each([
    ['no switch', {}],
    ['an earlier number', { setup: 0, ordered: { number: number + 5, node: by, incarnation } }],
    ['the same number of an earlier term', { setup: 1, ordered: { number: number - 1, node: by, incarnation } }],
  ])('that shows %s is answered with the current setup', (_, fields) => {
    expect(informedNodes(bench.receive(one, beat(fields), 2))).toEqual([one]);
  });
  it.each([
    ['the same switch', { setup: 1, ordered: ordered(bench) }],
    ['a later number', { setup: 2, ordered: { number: number - 1, node: by, incarnation } }],
    ['the same number of a later term', { setup: 1, ordered: { number: number + 1, node: by, incarnation } }],
  ])('that shows %s is not answered', (_, fields) => {
    expect(informedNodes(bench.receive(one, beat(fields), 2))).toEqual([]);
  });
});

describe('a new lock', () => {
  const confirmSwitch = (bench: Bench<Node>, of: Term): Bench<Node> =>
    [one, two].reduce(
      (next, id) => next.receive(id, { kind: 'node.switched', number: 1, term: of, open: false }, 2),
      bench,
    );

  it('is used once all nodes have left the old one', () => {
    const bench = switched();
    expect(state(confirmSwitch(bench, ordered(bench))).switchProgress.open).toBe(true);
  });
  it('waits for the last node to leave the old one', () => {
    const bench = switched();
    bench.receive(one, { kind: 'node.switched', number: 1, term: ordered(bench), open: false }, 2);
    expect(state(bench).switchProgress.open).toBe(false);
  });
  it('is not adopted by a node that is inside the critical section of the old one', () => {
    const bench = leaderBench('ricart-agrawala', [three]).step(
      { kind: 'command', command: { kind: 'mutex.enter' } },
      1,
    );
    expect(state(bench).mutex?.contender.phase).toBe('held');
    bench.step({ kind: 'command', command: { kind: 'node.switch', mutex: 'lamport' } }, 2);
    expect(state(bench)).toMatchObject({
      setup: { mutex: 'ricart-agrawala' },
      switchProgress: { due: { mutex: 'lamport' } },
    });
  });
  it('is not opened by confirmations of another switch with the same number', () => {
    expect(state(confirmSwitch(switched(), term(two, 1, 9))).switchProgress.open).toBe(false);
  });
});

describe('if the ledger has seen a newer fencing token than the lock issues', () => {
  const ledger = 103 as NodeId;
  const refusal = (of: Bench<Node>, generation: number, highest: Term) =>
    ({
      kind: 'ledger.refused',
      incarnation: state(of).election.leadership.member.incarnation,
      request: 1,
      part: 'open',
      generation,
      highest: { term: highest, count: 1 },
    }) as const;

  it('the leader restarts the lock with a higher generation', () => {
    const bench = leaderBench().receive(one, beat(), 1).receive(two, beat(), 1);
    bench.receive(ledger, refusal(bench, 7, term(one)), 1);
    expect(state(bench).setup).toMatchObject({
      number: 8,
      since: { mutex: 8, clock: 0, election: 0 },
      mutex: 'central',
    });
    bench.fireTimer('node.switch', 250_000);
    expect(informedNodes(bench)).toEqual([one, two]);
  });
  it('a follower informs the leader', () => {
    const mutex = { ...mutexDefaults, algorithm: 'central' as const };
    const bench = new Bench<Node>(node({ role: 'member', clock: 'berkeley', cristian, berkeley, mutex }), member(one));
    bench.receive(ledger, refusal(bench, 7, term(two)), 1);
    expect(bench.sent).toEqual([
      { to: three, message: { kind: 'node.outrun', generation: 7, highest: { term: term(two), count: 1 } } },
    ]);
  });
  it('nothing changes if that token is from the current term', () => {
    const bench = leaderBench();
    bench.receive(ledger, refusal(bench, 0, state(bench).election.leadership.term as Term), 1);
    expect(state(bench).setup.number).toBe(0);
  });
  it('nothing changes without heartbeats from a majority, because the other nodes may have another leader', () => {
    const changed = (peers: readonly NodeId[]): number => {
      const bench = peers.reduce((next, id) => next.receive(id, beat(), 1), leaderBench());
      return state(bench.receive(ledger, refusal(bench, 7, term(one)), 2)).setup.number;
    };
    expect([changed([]), changed([two])]).toEqual([0, 8]);
  });
  it.each([
    ['the ledger has a later one', two, true],
    ['the ledger has an earlier one', one, false],
  ])('the epoch of the current token decides, not the term of the leader: %s', (_, maker, isOutrun) => {
    const mutex = { ...mutexDefaults, algorithm: 'raymond' as const, links: 'fair-loss' as const };
    const bench = new Bench<Node>(node({ role: 'member', clock: 'berkeley', cristian, berkeley, mutex }), member(one));
    bench
      .receive(three, { kind: 'mutex.renewed', epoch: term(one, 9), hop: 0, at: three }, 1)
      .receive(ledger, refusal(bench, 0, term(maker)), 1);
    expect(bench.sent.some(({ message }) => message.kind === 'node.outrun')).toBe(isOutrun);
  });
});

describe('a member that a switch takes back to a lock that it has left', () => {
  const mutex = { ...mutexDefaults, algorithm: 'central' as const };
  const config = { role: 'member', clock: 'berkeley', cristian, berkeley, mutex } as const;
  const leader = () => leaderBench().step({ kind: 'command', command: { kind: 'node.switch', clock: 'cristian' } }, 1);
  const winner = { kind: 'node.switch', ...state(leader()).setup, opens: true } as const;
  const loser = {
    ...winner,
    mutex: 'lamport',
    since: { election: 0, clock: 0, mutex: 1 },
    term: term(two, 1, 0),
  } as const;
  const request = { kind: 'node.outrun', generation: 2, highest: { term: winner.term, count: 0 } } as const;

  it('keeps the lock closed, and asks the leader for a restart', () => {
    const bench = new Bench<Node>(node(config), member(one)).receive(two, loser, 1).receive(three, winner, 2);
    bench.receive(three, { kind: 'central.grant', epoch: winner.term }, 3).fireTimer('node.switch', 250_002);
    expect(state(bench)).toMatchObject({ setup: { mutex: 'central' }, switchProgress: { open: false } });
    expect(bench.sent).toEqual([{ to: three, message: request }]);
  });
  it('gets one restart, however often it asks', () => {
    const bench = leader().receive(one, request, 2).receive(one, request, 3);
    expect(state(bench).setup).toMatchObject({ number: 2, since: { mutex: 2, clock: 1 }, mutex: 'central' });
  });
  it('gets none from a leader that has missed the switch', () => {
    expect(state(leaderBench().receive(one, request, 2)).setup.number).toBe(0);
  });
});

describe('a message with another switch number', () => {
  it.each([0, 2])('is ignored, and its sender gets the current setup at once (%i)', (setup) => {
    const bench = switched().receive(
      101 as NodeId,
      { kind: 'lamport.ack', incarnation: term(one).incarnation, request: 1, start: 1, setup } as Node['message'],
      2,
    );
    expect(bench.event('node.ignored')).toMatchObject({ from: 101 });
    expect(informedNodes(bench)).toEqual([101]);
  });
});
