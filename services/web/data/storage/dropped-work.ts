import { signal } from '@preact/signals';

/** A zip file that was dropped on the page. It waits here until the list of exercises has loaded, and takes it. */
export const droppedWork = signal<File | undefined>(undefined);
