/** Tests the election tracker: when an election ends, and which elections the message count formulas do not cover. */
import { describe, expect, it } from 'vitest';
import { checkElectionCounts } from '../../../../shared/checkers/election/counts.ts';
import { ElectionChecker } from '../../../../shared/checkers/election/election.ts';
import type { FinishedElection } from '../../../../shared/checkers/election/tracker.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { encodeReason } from '../../../../shared/core/reasons.ts';
import { milliseconds, type TrueTime } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { term } from '../../../helpers/unit/mutex-history.ts';

const at = (ms: number): TrueTime => (ms * 1_000) as TrueTime;

/**
 * Builds a history of three members, in which node 1 starts an election. An election ends after 100 ms without
 * activity.
 */
class ElectionHistory {
  readonly #elections = new ElectionChecker(undefined, { equalDelays: true, quiet: milliseconds(100) });
  constructor() {
    for (const node of [1, 2, 3]) this.emit(0, node, { kind: 'node.started', name: `p${node}`, role: 'member' });
    this.startsElection(10, 1, 1);
  }
  emit(ms: number, node: number, body: object): this {
    this.#elections.observe({ node: nodeId(node), incarnation: 1, trueUs: at(ms), ...body } as unknown as HistoryEvent);
    return this;
  }
  startsElection(ms: number, node: number, number: number, why = 'the operator asked for one'): this {
    return this.emit(ms, node, { kind: 'election.started', number, why });
  }
  lastElection(ms: number): FinishedElection | undefined {
    return this.#elections.last(at(ms));
  }
}

describe('an election', () => {
  it('ends after a quiet period, however long it lasted', () => {
    const long = new ElectionHistory().startsElection(90, 2, 1).startsElection(180, 3, 1);
    expect(long.lastElection(250)).toBeUndefined();
    expect(long.lastElection(290)).toMatchObject({ initiators: [1, 2, 3] });
  });
  it.each([
    ['is up', 2, 'expected-violation'],
    ['is down', 3, 'bug'],
  ])('with too few messages, one of them lost on its way to a node that %s (p%i), ends as %s', (_, to, verdict) => {
    const history = new ElectionHistory()
      .emit(200, 3, { kind: 'node.stopped', how: 'crashed' })
      .startsElection(300, 1, 2);
    history.emit(300, 1, { kind: 'message.sent', to, message: { kind: 'bully.election', number: 2 } });
    expect(history.lastElection(9_000)?.verdict).toMatchObject({ verdict });
  });
  it('without a winner lasts until the detectors can have noticed a crash', () => {
    const history = new ElectionHistory()
      .emit(200, 3, { kind: 'node.stopped', how: 'crashed' })
      .startsElection(300, 1, 2);
    expect([500, 9_000].map((ms) => history.lastElection(ms)?.began)).toEqual([at(10), at(300)]);
  });
  it('is not held to the formulas if a message arrived twice', () => {
    const message = { kind: 'bully.election', number: 1 };
    const history = new ElectionHistory().emit(10, 1, { kind: 'message.sent', to: 2, message });
    for (const ms of [11, 12]) history.emit(ms, 2, { kind: 'message.received', from: 1, message, delayUs: 0 });
    expect(history.lastElection(500)?.verdict.detail).toContain('messages arrived twice');
  });
  it.each([
    ['bully', 'classic', 'bug'],
    ['bully', 'safe', 'expected-violation'],
    ['ring', 'classic', 'expected-violation'],
  ])('of %s in %s mode, with too few messages and a false suspicion, ends as %s', (election, mode, verdict) => {
    const history = new ElectionHistory()
      .emit(20, 1, { kind: 'node.switched', number: 1, election, mode })
      .startsElection(60_000, 1, 2)
      .emit(60_000, 1, { kind: 'heartbeat.suspected', peer: 2 });
    expect(history.lastElection(61_000)?.verdict).toMatchObject({ verdict });
  });
  it('on a ring is not held to the formulas if it skips a node that has restarted', () => {
    const history = new ElectionHistory()
      .emit(20, 1, { kind: 'node.switched', number: 1, election: 'ring', mode: 'classic' })
      .emit(200, 2, { kind: 'node.stopped', how: 'crashed' })
      .emit(300, 1, { kind: 'heartbeat.suspected', peer: 2 })
      .emit(400, 2, { kind: 'node.started', name: 'p2', role: 'member', incarnation: 2 })
      .startsElection(60_000, 1, 2);
    expect(history.lastElection(61_000)?.verdict.detail).toContain('p2 was up, but was believed to be down');
  });
  it('is not held to the formulas if a node started it twice', () => {
    expect(new ElectionHistory().lastElection(500)?.verdict.verdict).toBe('bug');
    expect(new ElectionHistory().startsElection(20, 1, 1).lastElection(500)?.verdict).toMatchObject({
      verdict: 'expected-violation',
    });
  });
  it('is held to the formulas of the current algorithm', () => {
    const ring = { kind: 'node.switched', number: 1, election: 'ring', mode: 'classic' };
    const switched = new ElectionHistory().emit(20, 1, ring).startsElection(200, 1, 1);
    expect(switched.lastElection(500)).toMatchObject({ algorithm: 'ring', began: at(200), initiators: [1] });
    expect(Object.keys(switched.lastElection(500)?.messages ?? {})).toEqual(['ring.election', 'ring.coordinator']);
    // Node 2 has not received the switch yet.
    const late = new ElectionHistory().emit(20, 1, ring).startsElection(200, 1, 1);
    late.emit(210, 2, { kind: 'message.sent', to: 3, message: { kind: 'bully.election' } });
    expect(late.lastElection(500)?.verdict).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('the nodes ran different election algorithms'),
    });
  });
  it('is held to the configured algorithm after all nodes that knew of a switch have restarted', () => {
    const restarted = new ElectionHistory().emit(20, 1, {
      kind: 'node.switched',
      number: 1,
      election: 'ring',
      mode: 'classic',
    });
    for (const node of [1, 2, 3]) restarted.emit(150, node, { kind: 'node.stopped', how: 'crashed' });
    for (const node of [1, 2, 3])
      restarted.emit(160, node, { kind: 'node.started', name: `p${node}`, role: 'member', incarnation: 2 });
    expect(restarted.startsElection(200, 1, 1).lastElection(500)).toMatchObject({ algorithm: 'bully', began: at(200) });
  });
  it('is won by the node that the participants follow, if that node leads', () => {
    const won = (leader: number): object => ({
      kind: 'election.elected',
      leader: nodeId(leader),
      term: term(leader, 1),
    });
    const outcome = (history: ElectionHistory): number | undefined => history.lastElection(500)?.term?.node;
    expect(outcome(new ElectionHistory().emit(20, 1, won(1)))).toBe(1);
    expect(outcome(new ElectionHistory().emit(20, 1, won(3)))).toBeUndefined();
    // Across a partition, another node leads in a later term.
    expect(outcome(new ElectionHistory().emit(20, 1, won(1)).emit(20, 3, won(3)))).toBe(1);
  });
  it('is not explained by a next election that challenges its result', () => {
    const next = (why: string): string | undefined =>
      new ElectionHistory()
        .emit(20, 1, { kind: 'election.elected', leader: nodeId(1), term: term(1, 1) })
        .startsElection(30, 2, 2, why)
        .lastElection(500)?.verdict.verdict;
    expect([encodeReason({ kind: 'lower-leader', peer: nodeId(1) }), 'the operator asked for one'].map(next)).toEqual([
      'bug',
      'expected-violation',
    ]);
  });
});

it('too few messages are a bug, like too many', () => {
  const limits = { least: 2, most: 3 };
  const verdictFor = (n: number): string =>
    checkElectionCounts(new ElectionChecker().observer.createFindings('election.counts', []), {
      expected: { it: { attempted: limits, delivered: limits } },
      measured: { it: { attempted: n, delivered: n, dropped: 0, unanswered: 0 } },
      runs: 1,
      broken: undefined,
    }).verdict;
  expect([1, 2, 3, 4].map(verdictFor)).toEqual(['bug', 'holds', 'holds', 'bug']);
});
