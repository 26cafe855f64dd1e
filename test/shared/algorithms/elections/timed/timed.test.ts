/** The election of BSD `timed`, message by message: the wait before a candidacy, acceptance, and late messages. */
import { expect, it } from 'vitest';
import { timed } from '../../../../../shared/algorithms/elections/timed/timed.ts';
import { initialLeadership } from '../../../../../shared/algorithms/failure-detector/leadership.ts';
import { milliseconds } from '../../../../../shared/core/time.ts';
import { member, one, term, three, two } from '../../../../helpers/unit/bench.ts';

const algorithm = timed({
  answerWithin: milliseconds(100),
  yieldsFor: milliseconds(300),
  candidacyDelay: (view, random) => milliseconds(random * 200 * view.member.members.length),
});
const view = initialLeadership(member(one), undefined);
const candidate = { ...algorithm.initial, phase: 'candidate', number: 5 } as const;

it('a node waits a random time before it becomes a candidate, with a number above all that it knows', () => {
  const [waiting, ...actions] = algorithm.startElection(algorithm.initial, view, { kind: 'commanded' }, 0.5);
  expect(actions).toEqual([{ setTimer: 'timed.wait', after: milliseconds(300) }]);
  expect(algorithm.expire(waiting, 'timed.wait', { ...view, highest: 8 })[0].number).toBe(9);
});

it('a node accepts the first candidate, and refuses others while that acceptance holds', () => {
  const [accepting] = algorithm.receive(algorithm.initial, two, { kind: 'timed.election', number: 1 }, view);
  const replies = [two, three].map((from) =>
    JSON.stringify(algorithm.receive(accepting, from, { kind: 'timed.election', number: 1 }, view).slice(1)),
  );
  expect(replies).toEqual([expect.stringContaining('timed.accept'), expect.stringContaining('timed.refuse')]);
});

it('a refusal counts only for the candidacy that it answers', () => {
  const after = (number: number): string =>
    algorithm.receive(candidate, two, { kind: 'timed.refuse', number, highest: 5 }, view)[0].phase;
  expect([4, 5].map(after)).toEqual(['candidate', 'yielding']);
});

it('a leader of an earlier term does not end an election', () => {
  const seen = { ...view, seen: term(three, 1, 7), highest: 7 };
  const after = (number: number): string =>
    algorithm.receive(candidate, two, { kind: 'timed.masterup', term: term(two, 1, number) }, seen)[0].phase;
  expect([6, 8].map(after)).toEqual(['candidate', 'idle']);
});

it('a leader that learns of a rival asks once for other leaders, and ignores older ones', () => {
  const leading = { ...view, leader: one, term: term(one, 7, 5), seen: term(one, 7, 5), highest: 5 };
  const [resolving, ...queries] = algorithm.rival?.(algorithm.initial, leading) ?? [algorithm.initial];
  expect(queries).toHaveLength(3);
  expect(algorithm.rival?.(resolving, leading)).toEqual([resolving]);
  const actionCounts = [4, 6].map(
    (number) =>
      algorithm.receive(resolving, two, { kind: 'timed.masterack', term: term(two, 1, number) }, leading).length - 1,
  );
  expect(actionCounts).toEqual([0, 2]);
  const [, wins] = algorithm.receive(resolving, two, { kind: 'timed.masterack', term: term(two, 1, 8) }, leading);
  expect(wins).toEqual({ wins: 9 });
});

it('a node that yielded starts an election if the accepted candidate did not become the leader', () => {
  const yielding = { ...algorithm.initial, phase: 'yielding', accepted: two } as const;
  const calls = [undefined, two].map((leader) =>
    algorithm.expire(yielding, 'timed.wait', { ...view, leader }).some((act) => 'startAgain' in act),
  );
  expect(calls).toEqual([true, false]);
});
