/** The election of timed, one message at a time: who waits, who is accepted, and what comes too late. */
import { expect, it } from 'vitest';
import { initialLeadership } from '../../../../shared/detector/leadership.ts';
import { timed } from '../../../../shared/elections/timed/timed.ts';
import { milliseconds } from '../../../../shared/time.ts';
import { member, one, term, three, two } from '../given.ts';

const page = timed({ answerWithin: milliseconds(100), yieldsFor: milliseconds(300), maxCandidacyDelay: (members) => milliseconds(200 * members) });
const view = initialLeadership(member(one), undefined);
const candidate = { ...page.initial, phase: 'candidate', number: 5 } as const;

it('each waits for a time of its own before it stands, and stands above whatever it has heard of', () => {
  const [waiting, ...acts] = page.startElection(page.initial, view, 'it was told to', 0.5);
  expect(acts).toEqual([{ set: 'timed.wait', after: milliseconds(300) }]);
  expect(page.expire(waiting, 'timed.wait', { ...view, highest: 8 })[0].number).toBe(9);
});

it('the first who stands is accepted, and no other while that holds', () => {
  const [accepting] = page.receive(page.initial, two, { kind: 'timed.election', number: 1 }, view);
  const words = [two, three].map((from) => JSON.stringify(page.receive(accepting, from, { kind: 'timed.election', number: 1 }, view).slice(1)));
  expect(words).toEqual([expect.stringContaining('timed.accept'), expect.stringContaining('timed.refuse')]);
});

it('a refusal counts for the candidature that it answers', () => {
  const after = (number: number): string => page.receive(candidate, two, { kind: 'timed.refuse', number, highest: 5 }, view)[0].phase;
  expect([4, 5].map(after)).toEqual(['candidate', 'yielding']);
});

it('a leader of an earlier term ends no election', () => {
  const seen = { ...view, seen: term(three, 1, 7), highest: 7 };
  const after = (number: number): string => page.receive(candidate, two, { kind: 'timed.masterup', term: term(two, 1, number) }, seen)[0].phase;
  expect([6, 8].map(after)).toEqual(['candidate', 'idle']);
});

it('of two leaders the one that is told of the other asks who else leads, once, and heeds no older one', () => {
  const leading = { ...view, leader: one, term: term(one, 7, 5), seen: term(one, 7, 5), highest: 5 };
  const [resolving, ...asks] = page.rival?.(page.initial, leading) ?? [page.initial];
  expect(asks).toHaveLength(3);
  expect(page.rival?.(resolving, leading)).toEqual([resolving]);
  const said = [4, 6].map((number) => page.receive(resolving, two, { kind: 'timed.masterack', term: term(two, 1, number) }, leading).length - 1);
  expect(said).toEqual([0, 2]);
  const [, wins] = page.receive(resolving, two, { kind: 'timed.masterack', term: term(two, 1, 8) }, leading);
  expect(wins).toEqual({ wins: 9 });
});

it('who yielded calls again where nothing came of whom it accepted', () => {
  const yielding = { ...page.initial, phase: 'yielding', accepted: two } as const;
  const calls = [undefined, two].map((leader) => page.expire(yielding, 'timed.wait', { ...view, leader }).some((act) => 'calls' in act));
  expect(calls).toEqual([true, false]);
});
