/** All stories, in the order of a lecture. */
import { clockJumpStory, frozenClockStory } from './clocks.ts';
import { leaderCrashStory, leaderPauseStory, majorityStory, splitBrainStory } from './elections.ts';
import { contentionStory, permissionStory } from './locks.ts';
import type { Story } from './story.ts';
import { worstCaseStory } from './worst-case.ts';

export const stories: readonly Story[] = [
  clockJumpStory,
  frozenClockStory,
  leaderCrashStory,
  leaderPauseStory,
  splitBrainStory,
  majorityStory,
  contentionStory,
  permissionStory,
  worstCaseStory,
];
