/** In a whole cluster, every mutant is caught by its invariant. The same cluster without the mutant shows no bug. */
import { expect, it } from 'vitest';
import { electionNames } from '../../../shared/algorithms/elections/index.ts';
import { lockNames } from '../../../shared/algorithms/locks/index.ts';
import { mutants } from '../../../tools/mutants/index.ts';
import { findAlarms, findBugs } from '../../../tools/mutants/mutant.ts';

it.each(mutants)('$name: $says', (mutant) => {
  expect(findBugs(mutant).map(({ rule }) => rule)).toContain(mutant.rule);
});

it.each([...new Map(mutants.map((mutant) => [mutant.baseline, mutant])).values()])(
  '$name has no false alarm',
  (mutant) => {
    expect(findAlarms(mutant)).toEqual([]);
  },
);

it('each clock algorithm, election and lock has at least three mutants', () => {
  const parts = mutants.map(({ name }) => name.split('/')[0]);
  const few = ['cristian', 'berkeley', 'marzullo', 'safe-bully', ...electionNames, ...lockNames].filter(
    (name) => parts.filter((part) => part === name).length < 3,
  );
  expect(few).toEqual([]);
});
