/** The ring election where a list is lost: whoever sent it out is never left without leader, list and timer. */
import { describe, expect, it } from 'vitest';
import { electionDefaults } from '../../../../shared/elections/config.ts';
import { type Election, election } from '../../../../shared/elections/election.ts';
import { incarnation } from '../../../../shared/protocol.ts';
import { Bench, member, one, term, three, two } from '../given.ts';

const sentOut = (): Bench<Election> =>
  new Bench<Election>(election({ ...electionDefaults, algorithm: 'ring' }), member(one)).meet(two, three).ring('election.listen', 500_000);
const announced = (bench: Bench<Election>): Bench<Election> =>
  bench.hear(
    two,
    { kind: 'ring.coordinator', initiator: two, incarnation: incarnation(1), attempt: 1, term: term(three), list: [two, three, one], hops: 1 },
    600_000,
  );

describe('a list that does not come back', () => {
  it('is sent out again', () => {
    expect(sentOut().ring('ring.lap', 800_000).event('election.started')).toMatchObject({ why: 'its list did not come back' });
  });
  it('is not where another announced a leader meanwhile', () => {
    expect(announced(sentOut()).ring('ring.lap', 800_000).event('election.started')).toBeUndefined();
  });
  it('is where that leader is lost again before the lap is over', () => {
    const lost = announced(sentOut()).give({ kind: 'trusted', peer: three, incarnation: incarnation(2) }, 650_000);
    expect(lost.state.leadership.leader).toBeUndefined();
    expect(lost.ring('ring.lap', 800_000).event('election.started')).toMatchObject({ why: 'its list did not come back' });
  });
});

describe('what goes round', () => {
  const bench = (): Bench<Election> => new Bench<Election>(election({ ...electionDefaults, algorithm: 'ring' }), member(one)).meet(two, three);
  const gathering = (hops: number) =>
    ({ kind: 'ring.election', initiator: two, attempt: 1, list: [two, three], incarnations: [1, 1].map(incarnation), number: 1, hops }) as const;
  const sentTo = ({ effects }: Bench<Election>): readonly number[] => effects.flatMap((effect) => (effect.kind === 'send' ? [effect.to] : []));

  it('passes over whoever is suspected', () => {
    const suspecting = bench().give({ kind: 'suspected', peer: two }, 400_000);
    expect(sentTo(suspecting.ring('election.listen', 500_000))).toEqual([three]);
  });
  it('is dropped after two laps, and not before', () => {
    expect(sentTo(bench().hear(three, gathering(4), 100_000))).toEqual([two]);
    expect(bench().hear(three, gathering(5), 100_000).event('election.orphan')).toMatchObject({ hops: 6 });
  });
  it('is numbered above every term that a participant has heard of', () => {
    const { effects } = announced(bench()).hear(three, gathering(1), 700_000);
    expect(effects).toContainEqual(expect.objectContaining({ kind: 'send', message: expect.objectContaining({ number: 2 }) }));
  });
  it('names nobody where an earlier start of its initiator has sent it out', () => {
    const home = (start: number) => ({ ...gathering(2), initiator: one, list: [one, two, three], incarnations: [start, 1, 1].map(incarnation) });
    const elected = [6, 7].map((start) => sentOut().hear(three, home(start), 600_000).event('election.elected')?.leader);
    expect(elected).toEqual([undefined, three]);
  });
});

it('the id of an earlier start that comes home elects nobody: Chang and Roberts', () => {
  const home = (start: number) => ({ kind: 'chang-roberts.election', candidate: one, incarnation: incarnation(start), number: 1, hops: 2 }) as const;
  const elected = [6, 7].map((start) => {
    const standing = new Bench<Election>(election({ ...electionDefaults, algorithm: 'chang-roberts' }), member(one)).meet(two, three);
    return standing.ring('election.listen', 500_000).hear(three, home(start), 600_000).event('election.elected')?.leader;
  });
  expect(elected).toEqual([undefined, one]);
});
