import { describe, expect, it } from 'vitest';
import { didYouMean, foldName, listChoices, matchName, suggestNames } from '../../../../shared/core/text/names.ts';

const names = ['bully', 'ring', 'token-ring', 'ricart-agrawala', 'answerWithin'];

describe('matchName', () => {
  it.each([
    ['BULLY', 'bully'],
    ['Ricart_Agrawala', 'ricart-agrawala'],
    [' ring ', 'ring'],
    ['answerwithin', 'answerWithin'],
    ['bull', undefined],
    ['', undefined],
  ])('reads "%s" as %s', (text, name) => expect(matchName(text, names)).toBe(name));

  it('prefers an exact match, and does not guess between two names', () => {
    expect(['a_b', 'a-b', 'A_B'].map((text) => matchName(text, ['a-b', 'a_b']))).toEqual(['a_b', 'a-b', undefined]);
    expect(foldName('A_B')).toBe('a-b');
  });
});

describe('suggestions', () => {
  it.each([
    ['buly', ['bully']],
    ['RIGN', ['ring']],
    ['ricart', ['ricart-agrawala']],
    ['paxos', []],
    ['', []],
    ['x'.repeat(1_000_000), []],
  ])('for case %# are the nearest names', (text, near) => expect(suggestNames(text, names)).toEqual(near));

  it('are worded as a question', () => {
    expect(didYouMean('p12', ['p1', 'p2', 'kmc'])).toBe(' (did you mean p1 or p2?)');
    expect(didYouMean('paxos', names)).toBe('');
    expect(listChoices(['a', 'b', 'c'])).toBe('a, b or c');
  });
});
