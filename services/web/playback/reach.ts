/** How far the run of the page's own cluster is computed, and where it came from. */
import { signal } from '@preact/signals';
import type { Reach } from './playhead.ts';

/** The name of the file, where what is shown was recorded. */
export const recording = signal<string | undefined>(undefined);
export const reach: Reach = { uptoUs: 0, isOver: false, seenUs: 0 };
