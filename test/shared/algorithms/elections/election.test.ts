/** When a node starts an election, postpones it, or cancels it. */
import { describe, expect, it } from 'vitest';
import { backoffDelay, recordElection } from '../../../../shared/algorithms/elections/backoff.ts';
import { bully } from '../../../../shared/algorithms/elections/bully/bully.ts';
import { type Algorithm, electionDefaults } from '../../../../shared/algorithms/elections/config.ts';
import { type Election, election } from '../../../../shared/algorithms/elections/election.ts';
import { type MonoTime, milliseconds, seconds } from '../../../../shared/core/time.ts';
import { Bench, four, member, one, reading, term, three, two } from '../../../helpers/unit/bench.ts';

const createNode = (algorithm: Algorithm = 'bully'): Bench<Election> =>
  new Bench<Election>(election({ ...electionDefaults, algorithm }), member(three, [one, two, three, four]));

describe('a node that knows no leader', () => {
  it('listens until it trusts all peers, and then starts an election', () => {
    const started = createNode().fireTimer('election.listen', 500_000);
    expect(started.effects).toEqual([expect.objectContaining({ kind: 'set-timer', timer: 'election.listen' })]);
    expect(started.trust(one, two, four).fireTimer('election.listen', 900_000).event('election.started')).toMatchObject(
      {
        why: 'it knows no leader',
      },
    );
  });
});

describe('a postponed election', () => {
  /**
   * Node `two` leads under `timed`, where any node may lead. `postponedElection` then switches to Bully just after
   * several elections.
   */
  const withLeaderTwo = (): Bench<Election> =>
    createNode('timed')
      .trust(one, two)
      .receive(two, { kind: 'timed.masterup', term: term(two, 1, 9) }, 500_000);
  const postponedElection = (): Bench<Election> => {
    const timed = withLeaderTwo();
    const bully = createNode();
    const backoff = { streak: 2, last: 500_000 as MonoTime, postponed: undefined };
    const { state, effects } = election({ ...electionDefaults, algorithm: 'bully' }).takeOver(
      { ...timed.state, backoff },
      reading(600_000),
    );
    expect(effects).toEqual([expect.objectContaining({ kind: 'set-timer', timer: 'election.retry' })]);
    bully.state = state;
    return bully;
  };

  it('starts if a lower node still leads', () => {
    expect(postponedElection().fireTimer('election.retry', 9_000_000).event('election.started')).toMatchObject({
      why: '2 leads, which is lower',
    });
  });
  // If elections begin only when told, the switch keeps the lower leader.
  it.each(['auto', 'manual'] as const)(
    'starts if a lower node became the leader during the wait, before a switch to Bully that begins %s',
    (begins) => {
      const backoff = {
        streak: 2,
        last: 500_000 as MonoTime,
        postponed: { reason: { kind: 'other', text: 'a call' } as const, followed: undefined },
      };
      const protocol = election({ ...electionDefaults, algorithm: 'bully', begins });
      const bully = new Bench<Election>(protocol, member(three, [one, two, three, four]));
      bully.state = protocol.takeOver({ ...withLeaderTwo().state, backoff }, reading(600_000)).state;
      expect(bully.fireTimer('election.retry', 9_000_000).event('election.started')).toMatchObject({ why: 'a call' });
    },
  );
  it('is cancelled if a higher node leads by then', () => {
    const objecting = postponedElection().receive(
      four,
      { kind: 'bully.coordinator', term: term(four, 1, 10) },
      700_000,
    );
    expect(objecting.fireTimer('election.retry', 9_000_000).event('election.started')).toBeUndefined();
  });
  it('starts if the higher leader is still the one that this node followed when it postponed the election', () => {
    const followed = term(four, 1, 10);
    const bully = createNode().trust(four).receive(four, { kind: 'bully.coordinator', term: followed }, 500_000);
    expect(bully.state.leadership.leader).toBe(four);
    bully.state = {
      ...bully.state,
      backoff: {
        streak: 2,
        last: 500_000 as MonoTime,
        postponed: { reason: { kind: 'other', text: 'a call' } as const, followed },
      },
    };
    expect(bully.fireTimer('election.retry', 9_000_000).event('election.started')).toMatchObject({ why: 'a call' });
  });
  it('is cancelled if there is a leader and the algorithm lets any node lead', () => {
    const timed = withLeaderTwo();
    timed.state = {
      ...timed.state,
      backoff: {
        streak: 2,
        last: 500_000 as MonoTime,
        postponed: { reason: { kind: 'other', text: 'a call' } as const, followed: undefined },
      },
    };
    expect(timed.fireTimer('election.retry', 9_000_000).effects).toEqual([]);
  });
});

describe('a leader that stalled', () => {
  /** The highest node. It has started two elections, so it postpones the next one. */
  const stalled = (): Bench<Election> => {
    const bench = new Bench<Election>(election({ ...electionDefaults, algorithm: 'bully' }), member(three)).trust(
      one,
      two,
    );
    for (const at of [500_000, 600_000]) bench.step({ kind: 'command', command: { kind: 'election.call' } }, at);
    expect(bench.state.leadership.leader).toBe(three);
    return bench.step({ kind: 'stalled', gap: milliseconds(300) }, 900_000);
  };
  it('continues its term if no peer reports a later one', () => {
    expect(stalled().fireTimer('election.listen', 950_000).event('election.elected')).toMatchObject({ leader: three });
  });
  it('keeps listening if a peer reports a later term', () => {
    const informed = stalled().receive(two, { kind: 'bully.coordinator', term: term(two, 1, 9) }, 940_000);
    expect(informed.fireTimer('election.listen', 950_000).effects).toEqual([
      { kind: 'set-timer', timer: 'election.listen', after: electionDefaults.listen },
    ]);
  });
});

describe('elections in quick succession', () => {
  const at = (s: number) => ({ ...reading(s * 1e6), random: 0 });
  const backoff = (streak: number) => ({ streak, last: at(0).mono, postponed: undefined });
  it('are postponed twice as long each time, up to ten seconds', () => {
    const delays = [0, 1, 2, 3, 4, 5].map((streak) => backoffDelay(backoff(streak), seconds(1), at(1)));
    expect(delays).toEqual([0, 0, 2, 4, 8, 10].map(seconds));
    expect(backoffDelay(backoff(5), seconds(1), at(10))).toBe(0);
  });
  it('are counted until there was none for twenty seconds', () => {
    expect([19, 20].map((s) => recordElection(backoff(3), at(s)).streak)).toEqual([4, 1]);
  });
});

describe('an OK from a higher node', () => {
  const algorithm = bully({
    answerWithin: milliseconds(100),
    coordinatorWithin: milliseconds(300),
    hasDetector: false,
  });
  it('counts only for the election that it answers', () => {
    const after = (number: number): string =>
      algorithm.receive(
        { number: 5, phase: 'asking' },
        three,
        { kind: 'bully.ok', number, highest: 5 },
        createNode().state.leadership,
      )[0].phase;
    expect([4, 5].map(after)).toEqual(['asking', 'answered']);
  });
});
