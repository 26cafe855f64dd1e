/** All lessons, in the order of a course. */
import { frozenClockLesson, jumpLesson } from './berkeley.ts';
import { asymmetryLesson, holdoverLesson } from './cristian.ts';
import { bullyLesson, ringLesson, worstCaseLesson } from './election-cost.ts';
import { leaderCrashLesson, leaderPauseLesson, majorityLesson, splitBrainLesson } from './elections.ts';
import type { Lesson } from './lesson.ts';
import { contentionLesson, leaseLesson, permissionLesson } from './locks.ts';

export const lessons: readonly Lesson[] = [
  holdoverLesson,
  asymmetryLesson,
  jumpLesson,
  frozenClockLesson,
  leaderCrashLesson,
  leaderPauseLesson,
  bullyLesson,
  ringLesson,
  worstCaseLesson,
  splitBrainLesson,
  majorityLesson,
  contentionLesson,
  permissionLesson,
  leaseLesson,
];
