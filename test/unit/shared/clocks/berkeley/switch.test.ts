/** Changes of what runs, step by step: who is told of them, and whose word counts before a new lock is used. */
import { describe, expect, it } from 'vitest';
import { defaults as berkeley } from '../../../../../shared/clocks/berkeley/berkeley.ts';
import { defaults as cristian } from '../../../../../shared/clocks/cristian/cristian.ts';
import { mutexDefaults } from '../../../../../shared/locks/config.ts';
import { type MemberState, type Node, node } from '../../../../../shared/node.ts';
import type { NodeId, Term } from '../../../../../shared/protocol.ts';
import type { MonoTime } from '../../../../../shared/time.ts';
import { Bench, member, one, term, three, two } from '../../given.ts';

/** The highest of three leads from the start, as nobody elects. */
const led = (): Bench<Node> => {
  const mutex = { ...mutexDefaults, algorithm: 'central' as const };
  return new Bench<Node>(node({ role: 'member', clock: 'berkeley', cristian, berkeley, mutex }), member(three));
};
const switched = (): Bench<Node> => led().give({ kind: 'command', command: { kind: 'node.switch', mutex: 'lamport' } }, 1);
const state = (bench: Bench<Node>): MemberState => bench.state as MemberState;
const ordered = (bench: Bench<Node>): Term => state(bench).setup.term as Term;
const beat = (marks: { readonly setup?: number; readonly ordered?: Term } = {}) =>
  ({ kind: 'heartbeat.beat', incarnation: term(one).incarnation, leader: null, term: null, sent: 0 as MonoTime, ...marks }) as const;
const told = (bench: Bench<Node>): readonly NodeId[] => bench.sent.flatMap((s) => (s.message.kind === 'node.switch' ? [s.to] : []));

describe('a heartbeat', () => {
  it('says which change its sender has last heard of, and who ordered it', () => {
    const bench = switched();
    bench.ring('heartbeat.beat', 250_000);
    expect(bench.sent.map((s) => s.message)).toMatchObject([
      { setup: 1, ordered: ordered(bench) },
      { setup: 1, ordered: ordered(bench) },
    ]);
  });
  it('says nothing of that where nothing was changed', () => {
    expect(led().ring('heartbeat.beat', 250_000).sent[0]?.message).not.toHaveProperty('setup');
  });

  const bench = switched();
  const { number, node: by, incarnation } = ordered(bench);
  it.each([
    ['none', {}],
    ['an earlier number', { setup: 0, ordered: { number: number + 5, node: by, incarnation } }],
    ['the same number of an earlier term', { setup: 1, ordered: { number: number - 1, node: by, incarnation } }],
  ])('that shows %s is answered with what runs', (_, marks) => {
    expect(told(bench.hear(one, beat(marks), 2))).toEqual([one]);
  });
  it.each([
    ['the same', { setup: 1, ordered: ordered(bench) }],
    ['a later number', { setup: 2, ordered: { number: number - 1, node: by, incarnation } }],
    ['the same number of a later term', { setup: 1, ordered: { number: number + 1, node: by, incarnation } }],
  ])('that shows %s is not', (_, marks) => {
    expect(told(bench.hear(one, beat(marks), 2))).toEqual([]);
  });
});

describe('a new lock', () => {
  const says = (bench: Bench<Node>, of: Term): Bench<Node> =>
    [one, two].reduce((next, id) => next.hear(id, { kind: 'node.switched', number: 1, term: of, open: false }, 2), bench);

  it('is used once everybody has left the old one', () => {
    const bench = switched();
    expect(state(says(bench, ordered(bench))).switchProgress.open).toBe(true);
  });
  it('is not used for what others say of another change of the same number', () => {
    expect(state(says(switched(), term(two, 1, 9))).switchProgress.open).toBe(false);
  });
});

describe('where the ledger has seen a later token than the lock gives', () => {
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

  it('the leader starts the lock anew, above it', () => {
    const bench = led().hear(one, beat(), 1).hear(two, beat(), 1);
    bench.hear(ledger, refusal(bench, 7, term(one)), 1);
    expect(state(bench).setup).toMatchObject({ number: 8, since: { mutex: 8, clock: 0, election: 0 }, mutex: 'central' });
    bench.ring('node.switch', 250_000);
    expect(told(bench)).toEqual([one, two]);
  });
  it('a follower tells the leader', () => {
    const mutex = { ...mutexDefaults, algorithm: 'central' as const };
    const bench = new Bench<Node>(node({ role: 'member', clock: 'berkeley', cristian, berkeley, mutex }), member(one));
    bench.hear(ledger, refusal(bench, 7, term(two)), 1);
    expect(bench.sent).toEqual([{ to: three, message: { kind: 'node.outrun', generation: 7, highest: { term: term(two), count: 1 } } }]);
  });
  it('nothing changes where it has seen no more than the tokens of this leadership', () => {
    const bench = led();
    bench.hear(ledger, refusal(bench, 0, state(bench).election.leadership.term as Term), 1);
    expect(state(bench).setup.number).toBe(0);
  });
  it('nothing changes while no majority is heard, as the others may be led by another', () => {
    const changed = (heard: readonly NodeId[]): number => {
      const bench = heard.reduce((next, id) => next.hear(id, beat(), 1), led());
      return state(bench.hear(ledger, refusal(bench, 7, term(one)), 2)).setup.number;
    };
    expect([changed([]), changed([two])]).toEqual([0, 8]);
  });
  it.each([
    ['a later one', two, true],
    ['an earlier one', one, false],
  ])('what counts is the token that there is, and not the term of the leader: %s', (_, maker, isOutrun) => {
    const mutex = { ...mutexDefaults, algorithm: 'raymond' as const, links: 'fair-loss' as const };
    const bench = new Bench<Node>(node({ role: 'member', clock: 'berkeley', cristian, berkeley, mutex }), member(one));
    bench.hear(three, { kind: 'mutex.renewed', epoch: term(one, 9), hop: 0, at: three }, 1).hear(ledger, refusal(bench, 0, term(maker)), 1);
    expect(bench.sent.some(({ message }) => message.kind === 'node.outrun')).toBe(isOutrun);
  });
});

describe('a frame of another number', () => {
  it.each([0, 2])('is not used, and its sender is told at once what runs (%i)', (setup) => {
    const bench = switched().hear(
      101 as NodeId,
      { kind: 'lamport.ack', incarnation: term(one).incarnation, request: 1, start: 1, setup } as Node['message'],
      2,
    );
    expect(bench.event('node.ignored')).toMatchObject({ from: 101 });
    expect(told(bench)).toEqual([101]);
  });
});
