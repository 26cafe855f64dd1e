import type { Story } from '../../../../shared/monitor/steps/story.ts';
import { openStory } from './open-story.ts';

/** `tell` makes the story of what the view draws, when the button is pressed. */
export const StepThroughButton = ({ tell }: { readonly tell: () => Story | undefined }) => (
  <button type="button" class="step-through" onClick={() => (openStory.value = tell())}>
    Step through
  </button>
);
