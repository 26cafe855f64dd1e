/**
 * The built-in assignments, and the functions that check a program against any assignment. Importing this file reads
 * all built-in assignments, so a command imports the single modules instead.
 */
import { readBuiltIn } from './catalogue.ts';
import { type Assignment, type AssignmentName, assignmentNames } from './types.ts';

export { runTrial } from './run-trial.ts';
export { shrinkFailure } from './shrink.ts';
export { trialsOf } from './stage-trials.ts';

/** Without their tasks and skeletons, which `services/starter/kit.ts` adds. */
export const assignments = Object.fromEntries(assignmentNames.map((name) => [name, readBuiltIn(name)])) as Readonly<
  Record<AssignmentName, Assignment>
>;
