/** What an election cost, told by hand: when it is over, and which courses the closed forms say nothing about. */
import { describe, expect, it } from 'vitest';
import { checkElectionCounts } from '../../../../shared/checkers/election/counts.ts';
import type { FinishedElection } from '../../../../shared/checkers/election/tracker.ts';
import { ElectionChecker } from '../../../../shared/checkers/election.ts';
import { lowerLeaderReason } from '../../../../shared/detector/events.ts';
import type { HistoryEvent } from '../../../../shared/history.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import { milliseconds, type TrueTime } from '../../../../shared/time.ts';
import { term } from './given.ts';

const at = (ms: number): TrueTime => (ms * 1_000) as TrueTime;

/** Three members, of whom the first calls; an election is over after 100 ms of silence. */
class Course {
  readonly #elections = new ElectionChecker(undefined, { equalDelays: true, quiet: milliseconds(100) });
  constructor() {
    for (const node of [1, 2, 3]) this.says(0, node, { kind: 'node.started', name: `p${node}`, role: 'member' });
    this.calls(10, 1, 1);
  }
  says(ms: number, node: number, happening: object): this {
    this.#elections.observe({ node: nodeId(node), incarnation: 1, trueUs: at(ms), ...happening } as unknown as HistoryEvent);
    return this;
  }
  calls(ms: number, node: number, number: number, why = 'it was told to'): this {
    return this.says(ms, node, { kind: 'election.started', number, why });
  }
  held(ms: number): FinishedElection | undefined {
    return this.#elections.last(at(ms));
  }
}

describe('an election', () => {
  it('is over after a silence, however long it lasted', () => {
    const long = new Course().calls(90, 2, 1).calls(180, 3, 1);
    expect(long.held(250)).toBeUndefined();
    expect(long.held(290)).toMatchObject({ initiators: [1, 2, 3] });
  });
  it.each([
    ['lives', 2, 'expected-violation'],
    ['is down', 3, 'bug'],
  ])('in which a message never arrives at a process that %s (p%i) and too few are sent ends as %s', (_, to, verdict) => {
    const course = new Course().says(200, 3, { kind: 'node.stopped', how: 'crashed' }).calls(300, 1, 2);
    course.says(300, 1, { kind: 'message.sent', to, message: { kind: 'bully.election', number: 2 } });
    expect(course.held(9_000)?.verdict).toMatchObject({ verdict });
  });
  it('is not measured by forms for one call where somebody called twice', () => {
    expect(new Course().held(500)?.verdict.verdict).toBe('bug');
    expect(new Course().calls(20, 1, 1).held(500)?.verdict).toMatchObject({ verdict: 'expected-violation' });
  });
  it('is measured by the forms of what the cluster elects by', () => {
    const ring = { kind: 'node.switched', number: 1, election: 'ring', mode: 'classic' };
    const switched = new Course().says(20, 1, ring).calls(200, 1, 1);
    expect(switched.held(500)).toMatchObject({ algorithm: 'ring', began: at(200), initiators: [1] });
    expect(Object.keys(switched.held(500)?.messages ?? {})).toEqual(['ring.election', 'ring.coordinator']);
    // One that has not heard of it yet.
    const late = new Course().says(20, 1, ring).calls(200, 1, 1);
    late.says(210, 2, { kind: 'message.sent', to: 3, message: { kind: 'bully.election' } });
    expect(late.held(500)?.verdict).toMatchObject({ verdict: 'expected-violation', detail: expect.stringContaining('in the same way') });
  });
  it('is measured by what was configured once nobody lives who has heard of another', () => {
    const anew = new Course().says(20, 1, { kind: 'node.switched', number: 1, election: 'ring', mode: 'classic' });
    for (const node of [1, 2, 3]) anew.says(150, node, { kind: 'node.stopped', how: 'crashed' });
    for (const node of [1, 2, 3]) anew.says(160, node, { kind: 'node.started', name: `p${node}`, role: 'member', incarnation: 2 });
    expect(anew.calls(200, 1, 1).held(500)).toMatchObject({ algorithm: 'bully', began: at(200) });
  });
  it('is won by whom those follow who took part, if that one leads', () => {
    const won = (leader: number): object => ({ kind: 'election.elected', leader: nodeId(leader), term: term(leader, 1) });
    const outcome = (course: Course): number | undefined => course.held(500)?.term?.node;
    expect(outcome(new Course().says(20, 1, won(1)))).toBe(1);
    expect(outcome(new Course().says(20, 1, won(3)))).toBeUndefined();
    // On the other side of a split network somebody else leads in a later term.
    expect(outcome(new Course().says(20, 1, won(1)).says(20, 3, won(3)))).toBe(1);
  });
  it('has no excuse in the next one where that objects to its outcome', () => {
    const next = (why: string): string | undefined =>
      new Course()
        .says(20, 1, { kind: 'election.elected', leader: nodeId(1), term: term(1, 1) })
        .calls(30, 2, 2, why)
        .held(500)?.verdict.verdict;
    expect([lowerLeaderReason(nodeId(1)), 'it was told to'].map(next)).toEqual(['bug', 'expected-violation']);
  });
});

it('too few messages are as wrong as too many', () => {
  const limits = { least: 2, most: 3 };
  const judged = (n: number): string =>
    checkElectionCounts(
      { it: { attempted: limits, delivered: limits } },
      { it: { attempted: n, delivered: n, dropped: 0, unanswered: 0 } },
      1,
      undefined,
    ).verdict;
  expect([1, 2, 3, 4].map(judged)).toEqual(['bug', 'holds', 'holds', 'bug']);
});
