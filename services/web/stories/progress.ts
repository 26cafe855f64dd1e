/** The progress of the running story. This file is separate from the stories and their player, which are loaded after the first render. */
import { signal } from '@preact/signals';
import type { StateView } from '../../console/protocol/live-frames.ts';
import type { Question } from '../analysis/questions.ts';
import type { StepResult, Story, StoryRoles } from './story.ts';

/** The user's answer to a question, given before the step runs. */
export interface StoryPrediction {
  readonly question: Question;
  readonly prediction: string;
  /** The snapshot at the time of the prediction, and that time. */
  readonly since: StateView;
  readonly sinceUs: number;
}

export interface StoryProgress {
  readonly story: Story;
  readonly roles: StoryRoles;
  /** The results of the steps so far. `stepIndex` is the index of the displayed one. */
  readonly results: readonly (StepResult & { readonly fromUs: number })[];
  readonly stepIndex: number;
  /** `seen`: a result is displayed. `asks`: the next step's question is displayed. `awaited`: the story waits for the next result. */
  readonly phase: 'seen' | 'asks' | 'awaited';
  /** The time at which the story last sent commands. */
  readonly sinceUs: number;
  readonly guess?: StoryPrediction | undefined;
}

export const storyProgress = signal<StoryProgress | undefined>(undefined);
export const isStoryListOpen = signal(false);
