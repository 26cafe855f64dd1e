/** Everything that `run` says about many random runs is true. `statements.sim.test.ts` has a few. */
import { expect, it } from 'vitest';
import { drawChapterScenario } from '../../../helpers/swarm/chapter-scenario.ts';
import { checkStatements } from '../../../helpers/swarm/statement-oracle.ts';

const count = Number(process.env.SEEDS ?? 1_500);
const kept = new Set();

it.each(Array.from({ length: count }, (_, i) => i + 1))('says only what is true in the run of seed %i', (seed) => {
  kept.add(checkStatements(drawChapterScenario(seed)).promise);
});

it.runIf(count >= 1_500)('has carried out every kind of promise', () =>
  expect([...kept]).toEqual(expect.arrayContaining(['restart', 'return', 'lease', 'suspicion', 'token', 'election'])),
);
