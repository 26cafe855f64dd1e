/** The student's notes on the episodes of a report. They last as long as the tab. This is a stored format. */
import { isObject, parseJson } from '../../../../shared/core/json.ts';
import type { Episode } from '../../../../shared/monitor/journal/episodes.ts';
import { type Area, notesKey } from './stored-data.ts';

const marker = { format: 'lockstep-notes', version: 1 };

/** An episode's number would give its note to an episode of the next run. Two nodes can crash at one instant. */
export const keyOf = (episode: Episode): string =>
  `${episode.kind} ${episode.fromUs}${episode.kind === 'crash' ? ` ${episode.node}` : ''}`;

function readNotes(tab: Area): Readonly<Record<string, unknown>> {
  const stored = parseJson(tab.read(notesKey) ?? '');
  return isObject(stored) && stored.version === marker.version && isObject(stored.notes) ? stored.notes : {};
}

/** Reads a signal. */
export const readNote = (tab: Area, episode: Episode): string => String(readNotes(tab)[keyOf(episode)] ?? '');

export function writeNote(tab: Area, episode: Episode, text: string): void {
  tab.write(notesKey, JSON.stringify({ ...marker, notes: { ...readNotes(tab), [keyOf(episode)]: text || undefined } }));
}
