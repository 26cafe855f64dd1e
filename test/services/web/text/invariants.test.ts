/** Tests that the web UI describes every invariant. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { invariantDescriptions } from '../../../../services/web/text/invariants.ts';

it('describes exactly the invariants that the checkers report', () => {
  const sources = globSync('shared/checkers/**/*.ts').map((path) => readFileSync(path, 'utf8'));
  const checked = sources.flatMap((source) =>
    [...source.matchAll(/(?:[fF]indings\(|\{ rule: )'([\w.-]+)'/g)].map(([, rule]) => rule),
  );
  expect(Object.keys(invariantDescriptions).toSorted()).toEqual([...new Set(checked)].toSorted());
});
