/** Names one trial of a built-in assignment. */
import { trialsOf } from '../../shared/teaching/assignments/stage-trials.ts';
import type { AssignmentName, Stage, Trial } from '../../shared/teaching/assignments/types.ts';
import { assignments } from '../helpers/built-in-assignments.ts';

export function trialOf(name: AssignmentName, stageName: string, seed = 1, repeat = false): Trial {
  const assignment = assignments[name];
  const stage = assignment.stages.find((each) => each.name === stageName) as Stage;
  return { ...(trialsOf(assignment, stage, { firstSeed: seed, seeds: 1 })[0] as Trial), repeat };
}
