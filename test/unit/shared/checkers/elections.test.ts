/** Each rule of elections on a history that keeps it, one that breaks it, and one that had an excuse; an election settles in 2.325 s. */
import { describe, expect, it } from 'vitest';
import { ElectionChecker } from '../../../../shared/checkers/election.ts';
import type { ElectionConfig } from '../../../../shared/elections/config.ts';
import { electionDefaults } from '../../../../shared/elections/config.ts';
import type { HistoryEvent } from '../../../../shared/history.ts';
import type { TrueTime } from '../../../../shared/time.ts';

const term = (number: number, node = 5) => ({ number, node, incarnation: 1 });

/** Members 1, 2, 3 and 5, all of whom follow 5 from the start; a minute later nothing of that matters any more. */
class Electorate {
  readonly #judge: ElectionChecker;
  #ms = 0;
  #seq = 0;

  constructor(config: Partial<ElectionConfig> = {}) {
    this.#judge = new ElectionChecker({ ...electionDefaults, ...config });
    for (const node of [1, 2, 3, 5]) this.starts(node);
    for (const node of [5, 1, 2, 3]) this.follows(node, 5);
    this.after(60_000);
  }
  after(ms: number): this {
    this.#ms += ms;
    return this;
  }
  says(node: number, kind: string, fields: object = {}, incarnation = 1): this {
    const header = { seq: ++this.#seq, node, incarnation, trueUs: this.#ms * 1_000 };
    this.#judge.observe({ ...header, kind, ...fields } as unknown as HistoryEvent);
    return this;
  }
  starts(node: number, incarnation = 1): this {
    return this.says(node, 'node.started', { name: `p${node}`, role: 'member' }, incarnation);
  }
  stops(node: number): this {
    return this.says(node, 'node.stopped', { how: 'crashed' });
  }
  follows(node: number, leader: number, number = 1): this {
    return this.says(node, 'election.elected', { leader, term: term(number, leader) });
  }
  suspects(node: number, peer: number): this {
    return this.says(node, 'heartbeat.suspected', { peer, silent: 900_000, why: 'missed' });
  }
  gets(node: number, message: object, delayUs = 0): this {
    return this.says(node, 'message.received', { from: 5, message, delayUs, sentLamport: 1 });
  }
  verdict(rule: string) {
    const names = [`election.${rule}`, rule];
    const found = this.#judge.verdicts((this.#ms * 1_000) as TrueTime).find((v) => names.includes(v.rule));
    return found ?? { verdict: 'unchecked', detail: '' };
  }
  found(rule: string): string {
    return this.verdict(rule).verdict;
  }
}

describe('terms', () => {
  it('have one leader each', () => {
    const led = new Electorate().says(5, 'election.elected', { leader: 5, term: term(1) });
    expect(led.found('one-per-term')).toBe('holds');
    expect(led.says(3, 'election.elected', { leader: 3, term: term(1) }).verdict('one-per-term')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('term 1.5.1 was led by p5/1 and by p3/1'),
    });
  });
  it('never fall for one process, unless it starts anew or has forgotten', () => {
    const seen = (): Electorate => new Electorate().follows(1, 5, 3);
    expect(seen().follows(1, 5, 3).found('term-order')).toBe('holds');
    expect(seen().follows(1, 5, 2).found('term-order')).toBe('bug');
    expect(
      seen()
        .says(1, 'election.granted', { term: term(2) })
        .found('term-order'),
    ).toBe('bug');
    expect(
      seen()
        .starts(1, 2)
        .says(1, 'election.elected', { leader: 5, term: term(2) }, 2)
        .found('term-order'),
    ).toBe('holds');
    expect(
      seen()
        .says(1, 'election.forgotten', { term: term(3) })
        .follows(1, 5, 2)
        .found('term-order'),
    ).toBe('holds');
  });
  it.each([
    [2, 'bug'],
    [3, 'holds'],
  ])('of which one was accepted, 3, let nobody obey a command of %i: %s', (number, verdict) => {
    const command = { kind: 'berkeley.adjust', term: term(number) };
    expect(new Electorate().follows(1, 5, 3).gets(1, command).says(1, 'berkeley.adjusted').found('no-stale-command')).toBe(verdict);
    expect(new Electorate().follows(1, 5, 3).gets(1, command).after(1).says(1, 'berkeley.adjusted').found('no-stale-command')).toBe('unchecked');
  });
});

describe('election.one-leader', () => {
  const two = (trouble: (e: Electorate) => Electorate = (e) => e): Electorate => trouble(new Electorate()).follows(3, 3, 2);

  it('is broken by two that lead for longer than an election takes', () => {
    expect(two().after(2_325).found('one-leader')).toBe('holds');
    expect(two().after(2_326).verdict('one-leader')).toMatchObject({
      verdict: 'bug',
      detail: 'leaders: 2; p5 (term 1.5.1) and p3 (term 2.3.1) both led for more than 2325.0 ms',
      evidence: [expect.objectContaining({ node: 5 }), expect.objectContaining({ node: 3 })],
    });
    expect(two().after(2_300).follows(5, 3, 2).after(9_000).found('one-leader')).toBe('holds');
    expect(two().after(2_400).follows(5, 3, 2).found('one-leader')).toBe('bug');
    expect(two().after(2_300).stops(5).after(9_000).found('one-leader')).toBe('holds');
  });
  it('counts terms, in which a leader may announce itself again and again without leading any less long', () => {
    expect(new Electorate().follows(5, 5).verdict('one-leader').detail).toBe('leaders: 1, one at a time');
    expect(two().after(2_000).follows(3, 3, 2).after(2_000).found('one-leader')).toBe('bug');
  });
  it('is broken by two of three, of whom the third has only begun to lead', () => {
    expect(two().after(2_000).follows(2, 2, 3).after(400).verdict('one-leader').detail).toContain('p5 (term 1.5.1) and p3 (term 2.3.1) both led');
  });
  it('is blamed on what hid the two from each other', () => {
    expect(
      two((e) => e.suspects(1, 2).suspects(3, 5))
        .after(9_000)
        .verdict('one-leader'),
    ).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('p3 suspected p5, which lives'),
    });
    expect(
      two((e) => e.says(5, 'heartbeat.stalled', { gap: 1e6 }))
        .after(9_000)
        .found('one-leader'),
    ).toBe('expected-violation');
    expect(
      two((e) => e.says(5, 'heartbeat.stalled', { gap: 1e6 }).after(2_400))
        .after(9_000)
        .found('one-leader'),
    ).toBe('bug');
    const late = { kind: 'bully.coordinator', term: term(1) };
    expect(
      two((e) => e.gets(3, late, 50_001))
        .after(9_000)
        .found('one-leader'),
    ).toBe('expected-violation');
    expect(
      two((e) => e.gets(3, late, 50_000))
        .after(9_000)
        .found('one-leader'),
    ).toBe('bug');
    expect(
      two((e) => e.gets(3, { kind: 'cristian.reply', synchronized: false }, 99_999))
        .after(9_000)
        .found('one-leader'),
    ).toBe('bug');
  });
});

describe('election.one-lease', () => {
  const safe = (): Electorate => new Electorate({ mode: 'safe' });
  const lease = (e: Electorate, node: number): Electorate => e.says(node, 'election.lease', { term: term(node, node), lasts: 1e6 });
  const acts = (e: Electorate): Electorate => e.says(5, 'message.sent', { to: 1, message: { kind: 'berkeley.poll', term: term(5) } });

  it('is broken by two at a time, which only drifting clocks excuse', () => {
    expect(lease(lease(safe(), 5).after(1_000), 3).found('one-lease')).toBe('holds');
    expect(lease(lease(safe(), 5).after(999), 3).verdict('one-lease')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringMatching(/both hold a lease$/),
    });
    expect(lease(lease(safe().says(5, 'clock.line', { driftPpm: 501 }), 5).after(999), 3).found('one-lease')).toBe('expected-violation');
    expect(lease(lease(safe().suspects(3, 5), 5).after(999), 3).found('one-lease')).toBe('bug');
    expect(lease(lease(safe(), 5).says(5, 'election.stepped-down', { term: term(5) }), 3).found('one-lease')).toBe('holds');
  });
  it('is broken by a leader that acts without one', () => {
    expect(acts(lease(safe(), 5).after(1_000)).found('one-lease')).toBe('holds');
    expect(acts(lease(safe(), 5).after(1_001)).found('one-lease')).toBe('bug');
    expect(acts(safe()).verdict('one-lease').detail).toContain('p5 (term 5.5.1) sent berkeley.poll without a lease');
  });
});

describe('election.agreement', () => {
  it('is that all who live follow the highest', () => {
    const agreed = new Electorate();
    expect(agreed.verdict('agreement')).toMatchObject({ verdict: 'holds', detail: 'all 4 who live follow p5' });
    expect(agreed.follows(1, 3, 2).verdict('agreement')).toMatchObject({ verdict: 'bug', detail: 'p1 follows p3, and not p5' });
    expect(agreed.follows(1, 5, 3).found('agreement')).toBe('holds');
  });
  it('is not put off by a device that comes, which takes no part', () => {
    const joined = new Electorate().says(9, 'node.started', { name: 'phone', role: 'device' });
    expect(joined.follows(1, 3, 2).found('agreement')).toBe('bug');
  });
  it('takes as long as an election after a crash', () => {
    const crashed = new Electorate().stops(5);
    expect(crashed.after(2_324).found('agreement')).toBe('expected-violation');
    expect(crashed.after(1).found('agreement')).toBe('bug');
    for (const node of [3, 2, 1]) crashed.follows(node, 3, 2);
    expect(crashed.verdict('agreement').detail).toBe('all 3 who live follow p3');
  });
  it('takes ten seconds more where something disturbed it, and no longer', () => {
    const lost = { to: 1, message: { kind: 'bully.coordinator' }, why: 'lost' };
    const disturbed = new Electorate().stops(5).says(3, 'message.dropped', lost);
    expect(disturbed.after(12_324).found('agreement')).toBe('expected-violation');
    expect(disturbed.after(1).found('agreement')).toBe('bug');
  });
  it('is put off by what is lost of an election; and of anything else only where a link delivers nothing', () => {
    const lost = (kind: string, times = 1): string => {
      const astray = new Electorate().follows(1, 3, 2).after(60_000);
      for (let i = 0; i < times; i++) astray.says(2, 'message.dropped', { to: 1, message: { kind }, why: 'lost' });
      return astray.found('agreement');
    };
    expect([lost('berkeley.report'), lost('berkeley.report', 3), lost('berkeley.report', 4), lost('bully.ok')]).toEqual([
      'bug',
      'bug',
      'expected-violation',
      'expected-violation',
    ]);
  });
  it('is reached by nobody where nobody calls unless told to', () => {
    const sheet = new Electorate({ begins: 'when-told' }).stops(5).after(90_000);
    expect(sheet.found('agreement')).toBe('expected-violation');
    expect(sheet.says(1, 'election.started', { number: 2, why: 'it was told to' }).found('agreement')).toBe('bug');
  });
  it('of the safe variant is asked of a majority, however small it is', () => {
    const three = new Electorate({ mode: 'safe' }).stops(1).after(90_000);
    expect(three.verdict('agreement')).toMatchObject({ verdict: 'holds', detail: 'all 3 who live follow p5' });
  });
  it('of the safe variant is that nobody leads where a minority lives', () => {
    const minority = new Electorate({ mode: 'safe' }).stops(1).stops(2).stops(3).after(90_000);
    expect(minority.found('agreement')).toBe('bug');
    expect(minority.says(5, 'election.stepped-down', { term: term(1) }).verdict('agreement')).toMatchObject({
      verdict: 'holds',
      detail: 'a minority lives, and nobody leads',
    });
  });
});

describe('detector.suspicions', () => {
  const killed = (...by: readonly number[]): Electorate =>
    by.reduce((e, id) => e.suspects(id, 5), new Electorate().stops(5).after(900)).after(20_000);
  it('holds where everybody suspects whoever is down, and is a bug where somebody does not', () => {
    expect(killed(1, 2, 3).found('detector.suspicions')).toBe('holds');
    expect(killed(1, 2).verdict('detector.suspicions')).toMatchObject({ verdict: 'bug', detail: 'p5 is down, and not suspected by p3' });
  });
  it('is asked of everybody also about one that was never there', () =>
    expect(new Electorate().suspects(1, 9).after(20_000).verdict('detector.suspicions')).toMatchObject({
      verdict: 'bug',
      detail: 'node 9 is down, and not suspected by p2, p3, p5',
    }));
  it('names a cut as long as it lasts, and no longer', () => {
    const cut = (lasts: number | null) => new Electorate().says(2, 'link.shaped', { verb: 'partition', to: [1], lasts });
    const blamed = (e: Electorate): string => e.suspects(1, 2).verdict('agreement').detail;
    const told = 'p1 suspected p2, which lives: what p2 says to p1 is cut';
    expect(blamed(cut(null).after(60_000))).toContain(told);
    expect(blamed(cut(1e6).after(60_000))).not.toContain(told);
    expect(blamed(cut(null).says(2, 'link.shaped', { verb: 'heal', to: [], lasts: null }).after(60_000))).not.toContain(told);
  });
  it('is a bug where whoever lives stays suspected', () => {
    const wrong = new Electorate().suspects(1, 2).after(20_000);
    expect(wrong.found('detector.suspicions')).toBe('bug');
    expect(wrong.says(1, 'heartbeat.trusted', { peer: 2, start: 1 }).found('detector.suspicions')).toBe('holds');
  });
  it('cannot be told while links lose anything, which may be heartbeats', () => {
    const wrong = new Electorate().suspects(1, 2).after(20_000);
    wrong.says(3, 'message.dropped', { to: 1, message: { kind: 'berkeley.report' }, why: 'lost' });
    expect(wrong.found('detector.suspicions')).toBe('unchecked');
    expect(wrong.after(6_001).found('detector.suspicions')).toBe('bug');
  });
  it('remembers what a process thought that was not heard for a while, and not what an earlier start did', () => {
    expect(killed(1, 2, 3).stops(3).after(1_000).starts(3).after(20_000).found('detector.suspicions')).toBe('holds');
    expect(killed(1, 2, 3).stops(3).after(1_000).starts(3, 2).after(20_000).found('detector.suspicions')).toBe('bug');
  });
});

describe('election.calm', () => {
  const calls = (times: number, every: number): Electorate => {
    const e = new Electorate();
    for (let i = 0; i < times; i++) e.after(every).says(1, 'election.started', { number: i, why: 'again' });
    return e;
  };
  it('is broken by more than twenty elections of one process in a minute', () => {
    expect([calls(20, 100), calls(21, 100), calls(60, 3_001)].map((e) => e.found('calm'))).toEqual(['holds', 'bug', 'holds']);
  });
});

it('an election that is held in another way from now on is judged anew, and what was found stays', () => {
  const switched = (e: Electorate, number: number, election: string): Electorate =>
    e.says(5, 'node.switched', { number, generation: 0, mutex: null, clock: 'berkeley', election, mode: 'classic' });
  const apart = new Electorate().follows(3, 3, 2).after(9_000);
  expect(apart.found('one-leader')).toBe('bug');
  switched(apart.follows(3, 5, 3), 1, 'ring');
  expect(apart.verdict('one-leader')).toMatchObject({ verdict: 'bug', detail: expect.stringContaining('under bully: leaders: 2; p5') });
  // Whoever hears later of a change that is over changes nothing: a ring of four takes 3.125 s.
  const late = switched(switched(new Electorate(), 2, 'ring'), 1, 'bully').follows(3, 3, 2);
  expect([late.after(3_125).found('one-leader'), late.after(1).found('one-leader')]).toEqual(['holds', 'bug']);
  // Who has started anew knows nothing of it, once nobody is left who does.
  const anew = [1, 2, 3, 5].reduce((e, id) => e.stops(id), switched(new Electorate(), 1, 'ring'));
  for (const id of [5, 1, 2, 3]) anew.starts(id, 2).says(id, 'election.elected', { leader: 5, term: term(2) }, 2);
  anew.after(60_000).says(3, 'election.elected', { leader: 3, term: term(3, 3) }, 2);
  expect([anew.after(2_325).found('one-leader'), anew.after(1).found('one-leader')]).toEqual(['holds', 'bug']);
  expect(switched(apart, 2, 'ring').verdict('one-leader').detail).not.toContain('under ring');
  expect(apart.verdict('agreement').detail).toBe('all 4 who live follow p5');
});
