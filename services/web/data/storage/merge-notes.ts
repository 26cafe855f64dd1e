/** Joins the notes that two addresses have stored. */
import { formatRuns, parseRuns, type StoredChoices } from './notes.ts';

/** The runs for which the student has chosen something. Returns `undefined` if a later version has written them. */
export const listNotedRuns = (text?: string): readonly StoredChoices[] | undefined =>
  parseRuns(text)?.filter(({ notes, leftOut }) => Object.keys(notes).length > 0 || leftOut.length > 0);

function joinNotes(own: string, other: string): string {
  if (own.includes(other)) return own;
  return other.includes(own) ? other : `${own}\n\n${other}`;
}

function joinRuns(own: StoredChoices, other: StoredChoices): StoredChoices {
  const notes = Object.keys({ ...own.notes, ...other.notes }).map((key) => [
    key,
    joinNotes(String(own.notes[key] ?? ''), String(other.notes[key] ?? '')),
  ]);
  return { ...own, notes: Object.fromEntries(notes), leftOut: [...new Set([...own.leftOut, ...other.leftOut])] };
}

/** Two notes on one episode become one note with both texts. Returns `undefined` if either side cannot be read. */
export function mergeNotes(ownText: string | undefined, otherText: string): string | undefined {
  const own = listNotedRuns(ownText);
  const other = listNotedRuns(otherText);
  if (own === undefined || other === undefined) return undefined;
  const runs = [...Map.groupBy([...own, ...other], ({ id }) => id).values()].map((same) => same.reduce(joinRuns));
  return formatRuns(runs);
}
