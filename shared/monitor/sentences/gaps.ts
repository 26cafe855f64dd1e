/** Words what a run's journal lacks. */

import { describeDuration } from '../../core/text/duration.ts';
import type { HistoryFile } from '../../histories/file/history.ts';
import { isCommandNote } from '../../runtime/history.ts';
import type { Gap } from '../facts/journal.ts';

/** For a list of changes, so it has no full stop at its end. */
export const describeGap = ({ fromUs, toUs }: Gap): string =>
  `The console restarted, so the next ${describeDuration(toUs - fromUs)} are known only from the nodes that kept running`;

export const damageSentence = 'The stored file of this run is damaged, so some of the run may be missing.';

/** What a history file cannot tell a report. A saved copy of an old file can have the notes of its timeline. */
export function describeMissing({ run, lacksCommands, events }: HistoryFile): readonly string[] {
  const sentences = (run?.caveats ?? []).map((caveat) => `Events may be missing or out of order: ${caveat}.`);
  if (!lacksCommands || events.some(({ kind }) => isCommandNote(kind))) return sentences;
  return [
    ...sentences,
    'This history has no record of the commands. A fault that leaves no event, such as “slow”, is not listed.',
  ];
}
