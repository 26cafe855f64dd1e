/** The state that all views show for a clock. */
import { expect, it } from 'vitest';
import { clockStateOf, stateWords } from '../../../../services/web/text/states.ts';

const wordFor = (state, status, trueOffsetFromLeaderUs) =>
  stateWords[clockStateOf({ name: 'kmc', state, clock: { status, trueOffsetFromLeaderUs } })];

it('does not call a clock in sync that has jumped and not noticed', () => {
  expect([900, 30_000, -480_000].map((us) => wordFor('running', 'synchronized', us))).toEqual([
    'in sync',
    'not in sync',
    'not in sync',
  ]);
  expect(wordFor('running', 'catching-up', -480_000)).toBe('catching up');
});

it('tells a paused node from one that is down', () => {
  expect(['paused', 'down'].map((state) => wordFor(state, 'synchronized', 0))).toEqual(['paused', 'down']);
});
