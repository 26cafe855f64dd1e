import { signal } from '@preact/signals';

/** The dialog is loaded later than the button that opens it. */
export const isReportOpen = signal(false);
