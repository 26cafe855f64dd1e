/** Joins the notes that two addresses have stored, in the format of `notes.ts`. */
import { isObject, parseJson } from '../../../../shared/core/json.ts';

const marker = { format: 'lockstep-notes', version: 2 };

interface Run {
  readonly id: string;
  readonly notes: Readonly<Record<string, unknown>>;
  readonly leftOut: readonly unknown[];
}

const isRun = (run: unknown): run is Run =>
  isObject(run) && typeof run.id === 'string' && isObject(run.notes) && Array.isArray(run.leftOut);

/** The runs for which the student has chosen something. Returns `undefined` if a later version has written them. */
export function listNotedRuns(text = ''): readonly Run[] | undefined {
  const stored = parseJson(text);
  if (isObject(stored) && Number(stored.version) > marker.version) return undefined;
  const runs = isObject(stored) && Array.isArray(stored.runs) ? stored.runs.filter(isRun) : [];
  return runs.filter(({ notes, leftOut }) => Object.keys(notes).length > 0 || leftOut.length > 0);
}

function joinNotes(own: string, other: string): string {
  if (own.includes(other)) return own;
  return other.includes(own) ? other : `${own}\n\n${other}`;
}

function joinRuns(own: Run, other: Run): Run {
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
  return JSON.stringify({ ...marker, runs });
}
