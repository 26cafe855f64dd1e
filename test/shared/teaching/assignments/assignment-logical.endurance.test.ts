/**
 * The variants of the logical clocks pass 100 seeds of every stage, of which a day plays 20, unless `SEEDS` is set. A shared
 * vector shows in Python too.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { howToRepeat, shareOfDay } from '../../../../tools/suites/long/date.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { launchLogical, logicalVariants } from '../../../programs/logical.ts';
import { failuresOf, launchSubmission } from '../../../programs/submissions.ts';

const allFirstSeeds = [1, 21, 41, 61, 81];
const firstSeeds = process.env.SEEDS === undefined ? shareOfDay(allFirstSeeds) : allFirstSeeds;

const variants = Object.entries(logicalVariants).flatMap(([name, all]) =>
  Object.entries(all).map((variant) => [name, ...variant]),
);

it.each(variants)('%s: the variant "%s" passes', { timeout: 600_000 }, (name, _, edits) => {
  const launch = launchLogical(name, edits);
  const failures = firstSeeds.flatMap((firstSeed) => failuresOf(name, launch, { firstSeed, seeds: 20 }));
  expect(
    failures.map(({ message }) => message),
    howToRepeat,
  ).toEqual([]);
});

it('fails a Python program that keeps its vector without a copy', () => {
  const file = join(temporaryFolder(), 'shared.py');
  const solution = readFileSync('test/programs/solutions/vector_clock.py', 'utf8');
  writeFileSync(file, solution.replace('list(self.vector)', 'self.vector'));
  const launch = launchSubmission(file);
  expect(failuresOf('vector-clock', launch, { stage: 'recall' })).toMatchObject([{ invariant: 'logical.recall' }]);
});
