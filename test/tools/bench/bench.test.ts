/** The calculations of `npm run bench`: when all members follow a new leader, and the summary of the trials. */

import { describe, expect, it } from 'vitest';
import type { Incarnation, NodeId, Term } from '../../../shared/core/protocol.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import { agreementChanges, findSuccessor } from '../../../tools/bench/agreement.ts';
import { parseStatus, updateLeaderReport } from '../../../tools/bench/etcd-status.ts';
import { summariseSections } from '../../../tools/bench/mutex.ts';
import { compareWithEtcd, formatFailoverTable, summariseTimes } from '../../../tools/bench/summary.ts';

const term = (number: number, node: number): Term => ({ number, node: node as NodeId, incarnation: 1 as Incarnation });
const members = (...ids: number[]): ReadonlySet<NodeId> => new Set(ids as NodeId[]);
const elected = (at: number, node: number, of: Term): HistoryEvent =>
  ({ kind: 'election.elected', trueUs: at, node, leader: of.node, term: of }) as unknown as HistoryEvent;
const steppedDown = (at: number, node: number, of: Term): HistoryEvent =>
  ({ kind: 'election.stepped-down', trueUs: at, node, term: of, why: 'so' }) as unknown as HistoryEvent;

describe('a cluster agrees on a leader', () => {
  const first = term(1, 3);
  const second = term(2, 2);
  const start = [elected(10, 3, first), elected(12, 1, first), elected(11, 2, first)];

  it('when the last member follows it, whatever the order of the events', () => {
    expect(agreementChanges(start, members(1, 2, 3))).toEqual([{ at: 12, term: first }]);
  });

  it('until a member follows another leader, or the leader steps down', () => {
    const ends = (event: HistoryEvent) => agreementChanges([...start, event], members(1, 2, 3)).at(-1);
    expect(ends(elected(20, 2, second))).toEqual({ at: 20, term: undefined });
    expect(ends(steppedDown(20, 3, first))).toEqual({ at: 20, term: undefined });
  });

  it('regardless of members outside the given set', () => {
    const events = [...start, elected(20, 2, second), elected(25, 1, second)];
    expect(agreementChanges(events, members(1, 2, 3)).at(-1)?.term).toBeUndefined();
    expect(findSuccessor(events, members(1, 2), first)).toEqual({ at: 25, term: second });
  });

  it('as a successor only in a later term, and only if it is one of the given members', () => {
    expect(findSuccessor(start, members(1, 2, 3), first)).toBeUndefined();
    const again = term(2, 3);
    expect(
      findSuccessor([...start, elected(20, 1, again), elected(21, 2, again)], members(1, 2), first),
    ).toBeUndefined();
  });

  it('at the first successor, even if others follow', () => {
    const third = term(3, 3);
    const events = [
      ...start,
      elected(20, 2, second),
      elected(25, 1, second),
      elected(30, 1, third),
      elected(31, 2, third),
      elected(32, 3, third),
    ];
    expect(findSuccessor(events, members(1, 2), first)?.at).toBe(25);
    expect(findSuccessor(events, members(1, 2, 3), second)).toEqual({ at: 32, term: third });
  });
});

describe('a member of etcd', () => {
  it('changed its leader between the previous poll and the new answer', () => {
    const seen = [
      { leader: 'a', polledAt: 0, receivedAt: 1 },
      { leader: 'a', polledAt: 5, receivedAt: 6 },
      { leader: undefined, polledAt: 10, receivedAt: 12 },
      { leader: 'b', polledAt: 15, receivedAt: 19 },
      { leader: 'b', polledAt: 20, receivedAt: 21 },
    ].reduce(updateLeaderReport, undefined as ReturnType<typeof updateLeaderReport> | undefined);
    expect(seen).toEqual({ leader: 'b', after: 10, receivedAt: 19, polledAt: 20 });
  });

  it('has no leader if the field is missing or zero', () => {
    const status = { header: { member_id: '7' }, raftIndex: '9', raftTerm: '2' };
    expect(parseStatus(JSON.stringify({ ...status, leader: '8' }))).toEqual({
      self: '7',
      leader: '8',
      raftIndex: '9',
      raftTerm: '2',
    });
    expect(parseStatus(JSON.stringify(status))?.leader).toBeUndefined();
    expect(parseStatus(JSON.stringify({ ...status, leader: '0' }))?.leader).toBeUndefined();
  });

  it.each(['', 'not found', '{}', 'null'])('that answers "%s" has no status', (text) =>
    expect(parseStatus(text)).toBeUndefined(),
  );
});

describe('figures', () => {
  const trials = (...ms: number[]) => ms.map((one) => ({ ms: one, before: 'master', after: 'sols' }));
  const ours = { system: 'lockstep', mode: 'safe', settings: 'default' } as const;
  const other = { system: 'etcd', mode: null, settings: 'default' } as const;

  it('are the minimum, median and maximum', () => {
    expect(summariseTimes([30, 10, 20])).toEqual({ minMs: 10, medianMs: 20, maxMs: 30 });
    expect(summariseTimes([9, 100, 20, 10])).toEqual({ minMs: 9, medianMs: 15, maxMs: 100 });
    expect(summariseTimes([7])).toEqual({ minMs: 7, medianMs: 7, maxMs: 7 });
  });

  it('are compared with those of etcd for the same fault', () => {
    const cases = [
      { ...ours, fault: 'kill', trials: trials(100, 300) },
      { ...ours, fault: 'pause', trials: trials(900) },
      { ...other, fault: 'kill', trials: trials(1_000) },
      { ...other, fault: 'pause', trials: trials(1_800) },
    ] as const;
    expect(compareWithEtcd(cases).map(({ ofEtcd }) => ofEtcd)).toEqual([0.2, 0.5, null, null]);
    expect(compareWithEtcd(cases.slice(0, 2)).map(({ ofEtcd }) => ofEtcd)).toEqual([null, null]);
  });

  it('are formatted as a table with aligned numbers', () => {
    const cases = compareWithEtcd([
      { ...ours, fault: 'kill', trials: trials(98.6) },
      { ...other, fault: 'kill', trials: trials(1_232) },
    ]);
    expect(formatFailoverTable(cases)).toEqual([
      '  system    mode  settings  leader is  trials      min   median      max  vs etcd',
      '  lockstep  safe  default   killed          1    99 ms    99 ms    99 ms     0.08',
      '  etcd      -     default   killed          1  1232 ms  1232 ms  1232 ms        -',
    ]);
  });
});

describe('critical sections', () => {
  const section = (by: string, from: number, until: number) => ({ by, from, until });

  it('are counted without the first tenth, and a handover needs two different members', () => {
    // Ten sections, 10 ms apart and 4 ms long. The last two belong to the same member.
    const sections = Array.from({ length: 10 }, (_, i) =>
      section(i === 9 ? 'b' : i % 2 === 0 ? 'b' : 'a', i * 10_000, i * 10_000 + 4_000),
    );
    const { entries, perSecond, handover } = summariseSections('central', [...sections].reverse());
    expect(entries).toBe(9);
    expect(perSecond).toBeCloseTo(100);
    expect(handover).toEqual({ medianMs: 6, p99Ms: 6 });
  });
});
