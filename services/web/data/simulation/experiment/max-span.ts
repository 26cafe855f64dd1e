import { seconds } from '../../../../../shared/core/time.ts';

/** The longest that a run may grow. A tab keeps the whole run, and receives all of it again after each command. */
export const maxSpan = seconds(600);
