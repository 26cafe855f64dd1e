/** Every rule that a checker can find broken is explained to whoever reads its verdict. */
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { invariantDescriptions } from '../../../../../services/web/text/invariants.ts';

it('says of each rule what it demands, and of no other', () => {
  const sources = globSync('shared/checkers/**/*.ts').map((path) => readFileSync(path, 'utf8'));
  const judged = sources.flatMap((source) => [...source.matchAll(/(?:[fF]indings\(|\{ rule: )'([\w.-]+)'/g)].map(([, rule]) => rule));
  expect(Object.keys(invariantDescriptions).toSorted()).toEqual([...new Set(judged)].toSorted());
});
