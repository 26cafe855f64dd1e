import { signal } from '@preact/signals';
import type { Story } from '../../../../shared/monitor/steps/story.ts';
import { onNavigation } from '../../data/state/navigation.ts';

/** The story that Step through shows. */
export const openStory = signal<Story | undefined>(undefined);

export function forgetStory(): void {
  openStory.value = undefined;
}
onNavigation(forgetStory);
