/** What the page knows of the exercises without their worker, and that worker. */
import type { AnyExerciseName } from '../../../../shared/teaching/exercises/fields.ts';
import { createSolver } from './solver.ts';

/** The build fills this in, so that only the worker loads the algorithms. */
declare const EXERCISES: Readonly<
  Record<AnyExerciseName, { readonly title: string; readonly algorithms?: readonly string[] }>
>;

export const catalogue = EXERCISES;

export const solver = createSolver(
  () => new Worker(new URL('./exercise-worker.ts', import.meta.url), { type: 'module' }),
);

/** `number` is that of a task of the lab sheet. */
export const formatTitle = (exercise: AnyExerciseName, number: string | undefined): string =>
  `${number === undefined ? '' : `${number}: `}${catalogue[exercise].title}`;
