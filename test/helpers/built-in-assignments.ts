/** All built-in assignments, without their tasks and skeletons, which `services/starter/kit.ts` adds. */
import { readBuiltIn } from '../../shared/teaching/assignments/catalogue.ts';
import { type Assignment, type AssignmentName, assignmentNames } from '../../shared/teaching/assignments/types.ts';

export const assignments = Object.fromEntries(assignmentNames.map((name) => [name, readBuiltIn(name)])) as Readonly<
  Record<AssignmentName, Assignment>
>;
