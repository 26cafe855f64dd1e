/** When a process calls for an election, and when it lets that be. */
import { describe, expect, it } from 'vitest';
import { lowerLeaderReason } from '../../../../shared/detector/events.ts';
import { backoffDelay, recordElection } from '../../../../shared/elections/backoff.ts';
import { bully } from '../../../../shared/elections/bully/bully.ts';
import { type Algorithm, electionDefaults } from '../../../../shared/elections/config.ts';
import { type Election, election } from '../../../../shared/elections/election.ts';
import { type MonoTime, milliseconds, seconds } from '../../../../shared/time.ts';
import { Bench, four, member, one, reading, term, three, two } from '../given.ts';

const process = (algorithm: Algorithm = 'bully'): Bench<Election> =>
  new Bench<Election>(election({ ...electionDefaults, algorithm }), member(three, [one, two, three, four]));

describe('a process that hears of no leader', () => {
  it('listens on until it has met everybody, and then calls', () => {
    const started = process().ring('election.listen', 500_000);
    expect(started.effects).toEqual([expect.objectContaining({ kind: 'set-timer', timer: 'election.listen' })]);
    expect(started.meet(one, two, four).ring('election.listen', 900_000).event('election.started')).toMatchObject({ why: 'no leader was heard of' });
  });
});

describe('a call that was put off', () => {
  /** Where any may lead, `two` does; now the highest is to, and the last of several calls was a moment ago. */
  const led = (): Bench<Election> =>
    process('timed')
      .meet(one, two)
      .hear(two, { kind: 'timed.masterup', term: term(two, 1, 9) }, 500_000);
  const putOff = (): Bench<Election> => {
    const timed = led();
    const bully = process();
    const calls = { streak: 2, last: 500_000 as MonoTime, putOff: undefined };
    const { state, effects } = election({ ...electionDefaults, algorithm: 'bully' }).takeOver({ ...timed.state, backoff: calls }, reading(600_000));
    expect(effects).toEqual([expect.objectContaining({ kind: 'set-timer', timer: 'election.retry' })]);
    bully.state = state;
    return bully;
  };

  it('is made where a lower process still leads', () => {
    expect(putOff().ring('election.retry', 9_000_000).event('election.started')).toMatchObject({ why: lowerLeaderReason(two) });
  });
  it('is let be where a higher one leads by then', () => {
    const objecting = putOff().hear(four, { kind: 'bully.coordinator', term: term(four, 1, 10) }, 700_000);
    expect(objecting.ring('election.retry', 9_000_000).event('election.started')).toBeUndefined();
  });
  it('is let be where any may lead, and somebody does', () => {
    const timed = led();
    timed.state = { ...timed.state, backoff: { streak: 2, last: 500_000 as MonoTime, postponed: { why: 'a call', followed: undefined } } };
    expect(timed.ring('election.retry', 9_000_000).effects).toEqual([]);
  });
});

describe('a leader that stood still', () => {
  /** The highest, which has called twice, so that it puts off the next call. */
  const stalled = (): Bench<Election> => {
    const bench = new Bench<Election>(election({ ...electionDefaults, algorithm: 'bully' }), member(three)).meet(one, two);
    for (const at of [500_000, 600_000]) bench.give({ kind: 'command', command: { kind: 'election.call' } }, at);
    expect(bench.state.leadership.leader).toBe(three);
    return bench.give({ kind: 'stalled', gap: milliseconds(300) }, 900_000);
  };
  it('goes on in its term where nobody tells of a later one', () => {
    expect(stalled().ring('election.listen', 950_000).event('election.elected')).toMatchObject({ leader: three });
  });
  it('listens on where somebody does', () => {
    const told = stalled().hear(two, { kind: 'bully.coordinator', term: term(two, 1, 9) }, 940_000);
    expect(told.ring('election.listen', 950_000).effects).toEqual([{ kind: 'set-timer', timer: 'election.listen', after: electionDefaults.listen }]);
  });
});

describe('calls that follow each other closely', () => {
  const at = (s: number) => ({ ...reading(s * 1e6), chance: 0 });
  const calls = (streak: number) => ({ streak, last: at(0).mono, putOff: undefined });
  it('are put off for twice as long each time, and never for longer than ten seconds', () => {
    const delays = [0, 1, 2, 3, 4, 5].map((streak) => backoffDelay(calls(streak), seconds(1), at(1)));
    expect(delays).toEqual([0, 0, 2, 4, 8, 10].map(seconds));
    expect(backoffDelay(calls(5), seconds(1), at(10))).toBe(0);
  });
  it('are counted until there was none for twenty seconds', () => {
    expect([19, 20].map((s) => recordElection(calls(3), at(s)).streak)).toEqual([4, 1]);
  });
});

describe('an answer of somebody above', () => {
  const page = bully({ answerWithin: milliseconds(100), coordinatorWithin: milliseconds(300), hasDetector: false });
  it('counts for the election in which it was asked, and for no later one', () => {
    const after = (number: number): string =>
      page.receive({ number: 5, phase: 'asking' }, three, { kind: 'bully.ok', number, highest: 5 }, process().state.leadership)[0].phase;
    expect([4, 5].map(after)).toEqual(['asking', 'answered']);
  });
});
