/** The variants of the logical clocks pass 100 seeds of every stage, and a shared vector shows in Python too. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { createProgramLauncher } from '../../../../services/common/program/launcher.ts';
import { temporaryFolder } from '../../../helpers/run-command.ts';
import { launchLogical, logicalVariants } from '../../../programs/logical.ts';
import { toSolution } from '../../../programs/solutions.ts';
import { failuresOf } from '../../../programs/submissions.ts';

const variants = Object.entries(logicalVariants).flatMap(([name, all]) =>
  Object.entries(all).map((variant) => [name, ...variant]),
);

it.each(variants)('%s: the variant "%s" passes 100 seeds', { timeout: 600_000 }, (name, _, edits) => {
  expect(failuresOf(name, launchLogical(name, edits), { seeds: 100 }).map(({ message }) => message)).toEqual([]);
});

it('fails a Python program that keeps its vector without a copy', () => {
  const file = join(temporaryFolder(), 'shared.py');
  const solution = readFileSync('test/programs/solutions/vector_clock.py', 'utf8');
  writeFileSync(file, solution.replace('list(self.vector)', 'self.vector'));
  const { command, cwd } = toSolution(file);
  const { launch, close } = createProgramLauncher(command, { cwd });
  onTestFinished(close);
  expect(failuresOf('vector-clock', launch, { stage: 'recall' })).toMatchObject([{ invariant: 'logical.recall' }]);
});
