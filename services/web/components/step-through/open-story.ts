import { signal } from '@preact/signals';
import type { Story } from '../../../../shared/monitor/steps/story.ts';

/** The story that Step through shows. */
export const openStory = signal<Story | undefined>(undefined);
