/** Words what a run's journal lacks. */

import { describeDuration } from '../../core/text/duration.ts';
import type { Gap } from '../journal/journal.ts';

/** For a list of changes, so it has no full stop at its end. */
export const describeGap = ({ fromUs, toUs }: Gap): string =>
  `The console did not run for ${describeDuration(toUs - fromUs)}. This time is known only from the nodes that kept running`;

export const damageSentence = 'The stored file of this run is damaged, so some of the run may be missing.';
