/** docs/reference/invariants.md lists every verdict, invariant and assumption. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { invariantDescriptions } from '../../../services/web/text/invariants.ts';
import { locks } from '../../../shared/algorithms/locks/index.ts';
import { clockAssumptions, detectorAssumptions } from '../../../shared/checkers/invariant-assumptions.ts';
import { invariants } from '../../../shared/checkers/invariants.ts';
import { assumptions } from '../../../shared/core/assumptions.ts';

const page = readFileSync('docs/reference/invariants.md', 'utf8');
const namesIn = (cell = ''): string[] => [...cell.matchAll(/`([\w.-]+)`/g)].map(([, name = '']) => name);

/** The rows of all tables with this first heading: by the name in the first cell, the names in the last. */
function rowsOf(heading: string): Record<string, string[]> {
  const tables = page.split('\n\n').filter((block) => block.startsWith(`| ${heading} |`));
  const rows = tables.flatMap((table) => table.trim().split('\n').slice(2)).map((row) => row.split('|').slice(1, -1));
  return Object.fromEntries(rows.map((cells) => [namesIn(cells[0])[0], namesIn(cells.at(-1))]));
}

it('lists the five verdicts', () => {
  expect(Object.keys(rowsOf('Verdict'))).toEqual(['holds', 'at-risk', 'expected-violation', 'inconclusive', 'bug']);
});

it('lists the same invariants as the metrics and the web UI', () => {
  expect(Object.keys(rowsOf('Invariant')).toSorted()).toEqual(invariants.toSorted());
  expect(Object.keys(invariantDescriptions).toSorted()).toEqual(invariants.toSorted());
});

it('lists every assumption', () => expect(Object.keys(rowsOf('Assumption'))).toEqual(Object.keys(assumptions)));

it('gives the assumptions that the checkers use', () => {
  expect(rowsOf('Lock')).toEqual(Object.fromEntries(Object.entries(locks).map(([name, { safety }]) => [name, safety])));
  expect(rowsOf('Invariant')).toMatchObject({
    'clock.bound': clockAssumptions.bound,
    'clock.monotonic': clockAssumptions.monotonic,
    'clock.progress': clockAssumptions.progress,
    'clock.convergence': clockAssumptions.convergence,
    'detector.suspicions': detectorAssumptions,
  });
});
