/**
 * Tests each election invariant on histories in which it holds, is violated, or is violated with an explanation. An
 * election settles in 2.325 s.
 */
import { describe, expect, it } from 'vitest';
import type { ElectionConfig } from '../../../../shared/algorithms/elections/config.ts';
import { electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { ElectionChecker } from '../../../../shared/checkers/election/election.ts';
import type { TrueTime } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';

const term = (number: number, node = 5) => ({ number, node, incarnation: 1 });

/**
 * Builds a history in which members 1, 2, 3 and 5 follow node 5. Time starts a minute later, so that start-up explains
 * no violation.
 */
class ElectionHistory {
  readonly #checker: ElectionChecker;
  #ms = 0;
  #seq = 0;

  constructor(config: Partial<ElectionConfig> = {}) {
    this.#checker = new ElectionChecker({ ...electionDefaults, ...config });
    for (const node of [1, 2, 3, 5]) this.starts(node);
    for (const node of [1, 2, 3, 5])
      for (const peer of [1, 2, 3, 5]) if (peer !== node) this.emit(node, 'heartbeat.trusted', { peer, start: 1 });
    for (const node of [5, 1, 2, 3]) this.follows(node, 5);
    this.after(60_000);
  }
  after(ms: number): this {
    this.#ms += ms;
    return this;
  }
  emit(node: number, kind: string, fields: object = {}, incarnation = 1): this {
    const header = { seq: ++this.#seq, node, incarnation, trueUs: this.#ms * 1_000 };
    this.#checker.observe({ ...header, kind, ...fields } as unknown as HistoryEvent);
    return this;
  }
  starts(node: number, incarnation = 1): this {
    return this.emit(node, 'node.started', { name: `p${node}`, role: 'member' }, incarnation);
  }
  stops(node: number): this {
    return this.emit(node, 'node.stopped', { how: 'crashed' });
  }
  follows(node: number, leader: number, number = 1): this {
    return this.emit(node, 'election.elected', { leader, term: term(number, leader) });
  }
  suspects(node: number, peer: number): this {
    return this.emit(node, 'heartbeat.suspected', { peer, silent: 900_000, why: 'missed' });
  }
  receives(node: number, message: object, delayUs = 0): this {
    return this.emit(node, 'message.received', { from: 5, message, delayUs, sentLamport: 1 });
  }
  verdict(rule: string) {
    const names = [`election.${rule}`, rule];
    const found = this.#checker.verdicts((this.#ms * 1_000) as TrueTime).find((v) => names.includes(v.rule));
    return found ?? { verdict: 'unchecked', detail: '' };
  }
  found(rule: string): string {
    return this.verdict(rule).verdict;
  }
}

describe('terms', () => {
  it('have one leader each', () => {
    const led = new ElectionHistory().emit(5, 'election.elected', { leader: 5, term: term(1) });
    expect(led.found('one-per-term')).toBe('holds');
    expect(led.emit(3, 'election.elected', { leader: 3, term: term(1) }).verdict('one-per-term')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('term 1 was led by p5/1 and by p3/1'),
    });
  });
  it('never decrease at a node, unless it restarts or forgets the term', () => {
    const seen = (): ElectionHistory => new ElectionHistory().follows(1, 5, 3);
    expect(seen().follows(1, 5, 3).found('term-order')).toBe('holds');
    expect(seen().follows(1, 5, 2).found('term-order')).toBe('bug');
    expect(
      seen()
        .emit(1, 'election.granted', { term: term(2) })
        .found('term-order'),
    ).toBe('bug');
    expect(
      seen()
        .starts(1, 2)
        .emit(1, 'election.elected', { leader: 5, term: term(2) }, 2)
        .found('term-order'),
    ).toBe('holds');
    expect(
      seen()
        .emit(1, 'election.forgotten', { term: term(3) })
        .follows(1, 5, 2)
        .found('term-order'),
    ).toBe('holds');
  });
  it.each([
    [2, 'bug'],
    [3, 'holds'],
  ])('after term 3 was accepted, obeying a command of term %i: %s', (number, verdict) => {
    const command = { kind: 'berkeley.adjust', term: term(number) };
    expect(
      new ElectionHistory()
        .follows(1, 5, 3)
        .receives(1, command)
        .emit(1, 'berkeley.adjusted')
        .found('no-stale-command'),
    ).toBe(verdict);
    expect(
      new ElectionHistory()
        .follows(1, 5, 3)
        .receives(1, command)
        .after(1)
        .emit(1, 'berkeley.adjusted')
        .found('no-stale-command'),
    ).toBe('unchecked');
  });
});

describe('election.one-leader', () => {
  const two = (fault: (e: ElectionHistory) => ElectionHistory = (e) => e): ElectionHistory =>
    fault(new ElectionHistory()).follows(3, 3, 2);

  it('is violated if two nodes lead for longer than an election takes', () => {
    expect(two().after(2_325).found('one-leader')).toBe('holds');
    expect(two().after(2_326).verdict('one-leader')).toMatchObject({
      verdict: 'bug',
      detail: 'p5 (term 1) and p3 (term 2) both led for 2.33 s. Every assumption held. In all, 2 terms had a leader.',
      evidence: [expect.objectContaining({ node: 5 }), expect.objectContaining({ node: 3 })],
    });
    expect(two().after(2_300).follows(5, 3, 2).after(9_000).found('one-leader')).toBe('holds');
    const ended = two().after(2_400).follows(5, 3, 2).verdict('one-leader');
    expect([ended.verdict, ended.evidence.map(({ node }) => node)]).toEqual(['bug', [5, 3, 5]]);
    expect(two().after(2_300).stops(5).after(9_000).found('one-leader')).toBe('holds');
  });
  it('counts a repeated announcement as the same leadership', () => {
    expect(new ElectionHistory().follows(5, 5).verdict('one-leader').detail).toBe(
      '1 term had a leader, and only one node led at a time',
    );
    expect(two().after(2_000).follows(3, 3, 2).after(2_000).found('one-leader')).toBe('bug');
  });
  it('is violated by two of three leaders, although the third has only just begun', () => {
    expect(two().after(2_000).follows(2, 2, 3).after(400).verdict('one-leader').detail).toContain(
      'p5 (term 1) and p3 (term 2) both led',
    );
  });
  it('is explained by a fault that hid the two leaders from each other', () => {
    expect(
      two((e) => e.suspects(1, 2).suspects(3, 5))
        .after(9_000)
        .verdict('one-leader'),
    ).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p3 suspected p5, which was running'),
    });
    expect(
      two((e) => e.emit(5, 'heartbeat.stalled', { gap: 1e6 }))
        .after(9_000)
        .found('one-leader'),
    ).toBe('expected-violation');
    expect(
      two((e) => e.emit(5, 'heartbeat.stalled', { gap: 1e6 }).after(2_400))
        .after(9_000)
        .found('one-leader'),
    ).toBe('bug');
    const late = { kind: 'bully.coordinator', term: term(1) };
    expect(
      two((e) => e.receives(3, late, 50_001))
        .after(9_000)
        .found('one-leader'),
    ).toBe('expected-violation');
    expect(
      two((e) => e.receives(3, late, 50_000))
        .after(9_000)
        .found('one-leader'),
    ).toBe('bug');
    expect(
      two((e) => e.receives(3, { kind: 'cristian.reply', synchronized: false }, 99_999))
        .after(9_000)
        .found('one-leader'),
    ).toBe('bug');
  });
});

describe('election.one-lease', () => {
  const safe = (): ElectionHistory => new ElectionHistory({ mode: 'safe' });
  const lease = (e: ElectionHistory, node: number): ElectionHistory =>
    e.emit(node, 'election.lease', { term: term(node, node), lasts: 1e6 });
  const acts = (e: ElectionHistory): ElectionHistory =>
    e.emit(5, 'message.sent', { to: 1, message: { kind: 'berkeley.poll', term: term(5) } });

  it('is violated by two overlapping leases, which only clock drift explains', () => {
    expect(lease(lease(safe(), 5).after(1_000), 3).found('one-lease')).toBe('holds');
    expect(lease(lease(safe(), 5).after(999), 3).verdict('one-lease')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringMatching(/both hold a lease\. Every assumption held\./),
    });
    expect(lease(lease(safe().emit(5, 'clock.line', { driftPpm: 501 }), 5).after(999), 3).found('one-lease')).toBe(
      'expected-violation',
    );
    expect(lease(lease(safe().suspects(3, 5), 5).after(999), 3).found('one-lease')).toBe('bug');
    expect(lease(lease(safe(), 5).emit(5, 'election.stepped-down', { term: term(5) }), 3).found('one-lease')).toBe(
      'holds',
    );
  });
  it('is violated by a leader that acts without a lease', () => {
    expect(acts(lease(safe(), 5).after(1_000)).found('one-lease')).toBe('holds');
    expect(acts(lease(safe(), 5).after(1_001)).found('one-lease')).toBe('bug');
    expect(acts(safe()).verdict('one-lease').detail).toContain('p5 (term 5) sent POLL without a lease');
  });
});

describe('election.agreement', () => {
  it('holds if all live nodes follow the highest one', () => {
    const agreed = new ElectionHistory();
    expect(agreed.verdict('agreement')).toMatchObject({ verdict: 'holds', detail: 'all 4 running nodes follow p5' });
    expect(agreed.follows(1, 3, 2).verdict('agreement')).toMatchObject({
      verdict: 'bug',
      detail: 'p1 follows p3, but the leader should be p5. Every assumption held.',
    });
    expect(agreed.follows(1, 5, 3).found('agreement')).toBe('holds');
  });
  it('names no rightful leader if any node may lead', () => {
    const { detail } = new ElectionHistory({ algorithm: 'timed' }).follows(1, 3, 2).verdict('agreement');
    expect(detail).toContain('p2 follows p5, p3 follows p5, p5 follows p5, but p1 follows p3');
  });
  it('is not delayed by a device that joins', () => {
    const joined = new ElectionHistory().emit(9, 'node.started', { name: 'phone', role: 'device' });
    expect(joined.follows(1, 3, 2).found('agreement')).toBe('bug');
  });
  it('allows the time of one election after the longest time to detect a crash', () => {
    const crashed = new ElectionHistory().stops(5);
    expect([crashed.after(3_250 + 2_324).found('agreement'), crashed.after(1).found('agreement')]).toEqual([
      'expected-violation',
      'bug',
    ]);
  });
  it('allows the time of one election after a crash was detected', () => {
    const crashed = new ElectionHistory().stops(5).after(900).suspects(1, 5).suspects(2, 5).suspects(3, 5);
    expect(crashed.after(2_324).found('agreement')).toBe('expected-violation');
    expect(crashed.after(1).found('agreement')).toBe('bug');
    for (const node of [3, 2, 1]) crashed.follows(node, 3, 2);
    expect(crashed.verdict('agreement').detail).toBe('all 3 running nodes follow p3');
  });
  it('allows exactly ten more seconds after a disturbance', () => {
    const lost = { to: 1, message: { kind: 'bully.coordinator' }, why: 'lost' };
    const disturbed = new ElectionHistory().stops(5).emit(3, 'message.dropped', lost);
    expect(disturbed.after(12_324).found('agreement')).toBe('expected-violation');
    expect(disturbed.after(1).found('agreement')).toBe('bug');
  });
  it('is delayed by a lost election message, and by other losses only if a link delivers nothing', () => {
    const lost = (kind: string, times = 1): string => {
      const history = new ElectionHistory().follows(1, 3, 2).after(60_000);
      for (let i = 0; i < times; i++) history.emit(2, 'message.dropped', { to: 1, message: { kind }, why: 'lost' });
      return history.found('agreement');
    };
    expect([lost('berkeley.report'), lost('berkeley.report', 3), lost('berkeley.report', 4), lost('bully.ok')]).toEqual(
      ['bug', 'bug', 'expected-violation', 'expected-violation'],
    );
  });
  it('is not required in manual mode until an election starts', () => {
    const manual = new ElectionHistory({ begins: 'manual' }).stops(5).after(90_000);
    expect(manual.found('agreement')).toBe('expected-violation');
    manual.emit(1, 'election.started', { number: 2, why: 'the operator asked for one' });
    expect(manual.found('agreement')).toBe('unchecked');
    expect(manual.after(90_000).found('agreement')).toBe('bug');
  });
  it('in safe mode, is required of the smallest majority', () => {
    const three = new ElectionHistory({ mode: 'safe' }).stops(1).after(90_000);
    expect(three.verdict('agreement')).toMatchObject({ verdict: 'holds', detail: 'all 3 running nodes follow p5' });
  });
  it('in safe mode, requires that a minority has no leader', () => {
    const minority = new ElectionHistory({ mode: 'safe' }).stops(1).stops(2).stops(3).after(90_000);
    expect(minority.found('agreement')).toBe('bug');
    expect(minority.emit(5, 'election.stepped-down', { term: term(1) }).verdict('agreement')).toMatchObject({
      verdict: 'holds',
      detail: 'only a minority is up, and there is no leader',
    });
  });
});

describe('detector.suspicions', () => {
  const killed = (...by: readonly number[]): ElectionHistory =>
    by.reduce((e, id) => e.suspects(id, 5), new ElectionHistory().stops(5).after(900)).after(20_000);
  it('holds if every node suspects a crashed node, and is a bug otherwise', () => {
    expect(killed(1, 2, 3).found('detector.suspicions')).toBe('holds');
    expect(killed(1, 2).verdict('detector.suspicions')).toMatchObject({
      verdict: 'bug',
      detail: 'p5 is down but is not suspected by p3 after more than 6 s. Every assumption held.',
    });
  });
  it('requires every node to suspect a node that never started', () =>
    expect(new ElectionHistory().suspects(1, 9).after(20_000).verdict('detector.suspicions')).toMatchObject({
      verdict: 'bug',
      detail: 'node 9 is down but is not suspected by p2, p3, p5 after more than 6 s. Every assumption held.',
    }));
  it('names a cut only while it lasts', () => {
    const cut = (lasts: number | null) =>
      new ElectionHistory().emit(2, 'link.shaped', { verb: 'partition', to: [1], lasts });
    const detailOf = (e: ElectionHistory): string => e.suspects(1, 2).verdict('agreement').detail;
    const cutText = 'p1 suspected p2, which was running: the link from p2 to p1 was cut';
    expect(detailOf(cut(null).after(60_000))).toContain(cutText);
    expect(detailOf(cut(1e6).after(60_000))).not.toContain(cutText);
    expect(
      detailOf(cut(null).emit(2, 'link.shaped', { verb: 'heal', to: [], lasts: null }).after(60_000)),
    ).not.toContain(cutText);
  });
  it('is a bug if a live node stays suspected', () => {
    const wrong = new ElectionHistory().suspects(1, 2).after(20_000);
    expect(wrong.found('detector.suspicions')).toBe('bug');
    expect(wrong.emit(1, 'heartbeat.trusted', { peer: 2, start: 1 }).found('detector.suspicions')).toBe('holds');
  });
  it('is not checked while links lose messages, which may include heartbeats', () => {
    const wrong = new ElectionHistory().suspects(1, 2).after(20_000);
    wrong.emit(3, 'message.dropped', { to: 1, message: { kind: 'berkeley.report' }, why: 'lost' });
    expect(wrong.found('detector.suspicions')).toBe('unchecked');
    expect(wrong.after(6_001).found('detector.suspicions')).toBe('bug');
  });
  it('keeps the suspicions of a node that was silent for a while, but not those of an earlier incarnation', () => {
    expect(killed(1, 2, 3).stops(3).after(1_000).starts(3).after(20_000).found('detector.suspicions')).toBe('holds');
    expect(killed(1, 2, 3).stops(3).after(1_000).starts(3, 2).after(20_000).found('detector.suspicions')).toBe('bug');
  });
});

describe('election.calm', () => {
  const elections = (times: number, every: number): ElectionHistory => {
    const e = new ElectionHistory();
    for (let i = 0; i < times; i++) e.after(every).emit(1, 'election.started', { number: i, why: 'again' });
    return e;
  };
  it('is violated if one node starts more than twenty elections in a minute', () => {
    expect([elections(20, 100), elections(21, 100), elections(60, 3_001)].map((e) => e.found('calm'))).toEqual([
      'holds',
      'bug',
      'holds',
    ]);
  });
});

it('a switch of the election algorithm resets the checks and keeps past violations', () => {
  const switched = (e: ElectionHistory, number: number, election: string): ElectionHistory =>
    e.emit(5, 'node.switched', { number, generation: 0, mutex: null, clock: 'berkeley', election, mode: 'classic' });
  const apart = new ElectionHistory().follows(3, 3, 2).after(9_000);
  expect(apart.found('one-leader')).toBe('bug');
  switched(apart.follows(3, 5, 3), 1, 'ring');
  expect(apart.verdict('one-leader')).toMatchObject({
    verdict: 'bug',
    detail: expect.stringContaining('under bully: p5 (term 1) and p3'),
  });
  // A late report of an outdated switch changes nothing: an election on a ring of four takes 3.125 s.
  const late = switched(switched(new ElectionHistory(), 2, 'ring'), 1, 'bully')
    .after(60_000)
    .follows(3, 3, 2);
  expect([late.after(3_125).found('one-leader'), late.after(1).found('one-leader')]).toEqual(['holds', 'bug']);
  // After all nodes have restarted, none knows of the switch.
  const restarted = [1, 2, 3, 5].reduce((e, id) => e.stops(id), switched(new ElectionHistory(), 1, 'ring'));
  for (const id of [5, 1, 2, 3]) restarted.starts(id, 2).emit(id, 'election.elected', { leader: 5, term: term(2) }, 2);
  restarted.after(60_000).emit(3, 'election.elected', { leader: 3, term: term(3, 3) }, 2);
  expect([restarted.after(2_325).found('one-leader'), restarted.after(1).found('one-leader')]).toEqual([
    'holds',
    'bug',
  ]);
  expect(switched(apart, 2, 'ring').verdict('one-leader').detail).not.toContain('under ring');
  expect(apart.verdict('agreement').detail).toBe('all 4 running nodes follow p5');
});
