/**
 * How `lockstep bench against` takes turns, and what it reports if a measurement is skipped, fails or is interrupted.
 */
import { expect, it } from 'vitest';
import { Failure } from '../../../../services/common/cli/failure.ts';
import type { MeasurementResult } from '../../../../tools/bench/against/figures.ts';
import {
  type ComparisonPlan,
  compareCheckouts,
  type Measurement,
  Unmeasurable,
} from '../../../../tools/bench/against/measurement.ts';

const checkout = (folder: string) => ({ folder, entry: '', commit: null });

async function compare(measurements: Record<string, Partial<Measurement>>, settings: Partial<ComparisonPlan> = {}) {
  const folders: string[] = [];
  const counting: Measurement = {
    title: '',
    rounds: 3,
    async measure({ turns }) {
      for (const turn of turns()) turn.record('turn', '', folders.push(turn.checkout.folder));
    },
  };
  const plan: ComparisonPlan = {
    checkouts: { this: checkout('new'), other: checkout('old') },
    measurements: Object.entries(measurements).map(([name, changes]) => [name, { ...counting, ...changes }]),
    rounds: undefined,
    quick: false,
    ...settings,
  };
  const partials: (readonly MeasurementResult[])[] = [];
  const results = await compareCheckouts(plan, {
    show: () => undefined,
    update: (partial) => void partials.push(partial),
  });
  return { results, folders, partials };
}

it('the checkouts take turns, and the first one alternates', async () => {
  const { results, folders } = await compare({ a: {} });
  expect(folders).toEqual(['new', 'old', 'old', 'new', 'new', 'old']);
  expect(results).toMatchObject([
    { status: 'measured', figures: [{ samples: { this: [1, 4, 5], other: [2, 3, 6] } }] },
  ]);
});

it.each([
  [{ quick: true }, 2],
  [{ rounds: 2 }, 4],
  [{ quick: true, rounds: 2 }, 4],
])('%o makes %i turns', async (settings, turns) =>
  expect((await compare({ a: {} }, settings)).folders).toHaveLength(turns),
);

it('a measurement that is skipped or fails keeps its samples, and the next one runs', async () => {
  const { results } = await compare({
    a: { findObstacle: () => 'no engine' },
    b: { measure: () => Promise.reject(new Unmeasurable('no cgroups')) },
    c: {
      async measure({ turns }) {
        turns()[0]?.record('first', '', 7);
        throw new Failure('no leader');
      },
    },
    d: {},
  });
  expect(results).toMatchObject([
    { status: 'skipped', reason: 'no engine', figures: [] },
    { status: 'skipped', reason: 'no cgroups' },
    { status: 'failed', reason: 'no leader', figures: [{ this: 7, other: null }] },
    { status: 'measured' },
  ]);
});

it('a partial result has the finished measurements, and the samples of the running one', async () => {
  const { partials } = await compare({ a: {}, b: {} }, { rounds: 1 });
  expect(partials.find((partial) => partial[1]?.figures.length === 1)).toMatchObject([
    { name: 'a', status: 'measured' },
    { name: 'b', status: 'incomplete', figures: [{ this: 3, other: null }] },
  ]);
});
