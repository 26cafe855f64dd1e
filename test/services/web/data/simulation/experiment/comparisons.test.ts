import { expect, it } from 'vitest';
import { findComparison } from '../../../../../../services/web/data/simulation/experiment/comparisons.ts';

const run = { scenario: 'split-classic', seed: 4, instead: { election: 'bully' }, edits: ['2s kill mit'] } as const;

it.each([
  ['election.ring', { instead: { election: 'ring' } }, ['bully', 'ring']],
  ['no-fencing', { instead: { election: 'bully', fencing: false } }, ['this run', 'no fencing']],
  ['no-changes', { edits: [] }, ['this run', 'without your changes']],
  ['split-safe', { scenario: 'split-safe' }, ['Bully', 'Bully with a majority']],
])('the comparison %s changes one thing', (name, change, captions) =>
  expect(findComparison(run, name)).toEqual({ other: { ...run, ...change }, captions }),
);

it.each(['', 'constructor', 'clock.cristian'])('has no comparison named "%s"', (name) =>
  expect(findComparison(run, name)).toBeUndefined(),
);
