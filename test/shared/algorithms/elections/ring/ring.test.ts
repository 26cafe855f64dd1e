/**
 * The ring election with lost or outdated messages. An initiator always has a leader, a circulating list or a timer.
 */
import { describe, expect, it } from 'vitest';
import { electionDefaults } from '../../../../../shared/algorithms/elections/config.ts';
import { type Election, election } from '../../../../../shared/algorithms/elections/election.ts';
import { incarnation } from '../../../../../shared/core/protocol.ts';
import { Bench, member, one, term, three, two } from '../../../../helpers/unit/bench.ts';

const initiator = (): Bench<Election> =>
  new Bench<Election>(election({ ...electionDefaults, algorithm: 'ring' }), member(one))
    .trust(two, three)
    .fireTimer('election.listen', 500_000);
const announced = (bench: Bench<Election>): Bench<Election> =>
  bench.receive(
    two,
    {
      kind: 'ring.coordinator',
      initiator: two,
      incarnation: incarnation(1),
      attempt: 1,
      term: term(three),
      list: [two, three, one],
      hops: 1,
    },
    600_000,
  );

describe('a list that does not come back', () => {
  it('is sent again', () => {
    expect(initiator().fireTimer('ring.lap', 800_000).event('election.started')).toMatchObject({
      why: 'its ELECTION message did not come back around the ring',
    });
  });
  it('is not sent again if another node has announced a leader', () => {
    expect(announced(initiator()).fireTimer('ring.lap', 800_000).event('election.started')).toBeUndefined();
  });
  it('is sent again if that leader is lost before the lap timeout', () => {
    const lost = announced(initiator()).step({ kind: 'trusted', peer: three, incarnation: incarnation(2) }, 650_000);
    expect(lost.state.leadership.leader).toBeUndefined();
    expect(lost.fireTimer('ring.lap', 800_000).event('election.started')).toMatchObject({
      why: 'its ELECTION message did not come back around the ring',
    });
  });
});

describe('a circulating list', () => {
  const bench = (): Bench<Election> =>
    new Bench<Election>(election({ ...electionDefaults, algorithm: 'ring' }), member(one)).trust(two, three);
  const electionMessage = (hops: number) =>
    ({
      kind: 'ring.election',
      initiator: two,
      attempt: 1,
      list: [two, three],
      incarnations: [1, 1].map(incarnation),
      number: 1,
      hops,
    }) as const;
  const sentTo = ({ effects }: Bench<Election>): readonly number[] =>
    effects.flatMap((effect) => (effect.kind === 'send' ? [effect.to] : []));

  it('skips suspected nodes', () => {
    const suspecting = bench().step({ kind: 'suspected', peer: two }, 400_000);
    expect(sentTo(suspecting.fireTimer('election.listen', 500_000))).toEqual([three]);
  });
  it('is dropped after two laps, and not before', () => {
    expect(sentTo(bench().receive(three, electionMessage(4), 100_000))).toEqual([two]);
    expect(bench().receive(three, electionMessage(5), 100_000).event('election.orphan')).toMatchObject({ hops: 6 });
  });
  it('is numbered above every term that a participant knows', () => {
    const { effects } = announced(bench()).receive(three, electionMessage(1), 700_000);
    expect(effects).toContainEqual(
      expect.objectContaining({ kind: 'send', message: expect.objectContaining({ number: 2 }) }),
    );
  });
  it('elects no leader if an earlier incarnation of its initiator sent it', () => {
    const returning = (start: number) => ({
      ...electionMessage(2),
      initiator: one,
      list: [one, two, three],
      incarnations: [start, 1, 1].map(incarnation),
    });
    const elected = [6, 7].map(
      (start) => initiator().receive(three, returning(start), 600_000).event('election.elected')?.leader,
    );
    expect(elected).toEqual([undefined, three]);
  });
});

it('Chang and Roberts: the returning id of an earlier incarnation elects no leader', () => {
  const returning = (start: number) =>
    ({ kind: 'chang-roberts.election', candidate: one, incarnation: incarnation(start), number: 1, hops: 2 }) as const;
  const elected = [6, 7].map((start) => {
    const candidate = new Bench<Election>(
      election({ ...electionDefaults, algorithm: 'chang-roberts' }),
      member(one),
    ).trust(two, three);
    return candidate
      .fireTimer('election.listen', 500_000)
      .receive(three, returning(start), 600_000)
      .event('election.elected')?.leader;
  });
  expect(elected).toEqual([undefined, one]);
});
