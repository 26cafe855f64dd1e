/**
 * What the student has chosen for the report of each run: the notes, and the episodes that are left out. This is a
 * stored format. Version 1 had only notes, for whichever run the tab showed, and was kept in the tab.
 */
import { isObject, parseJson } from '../../../../shared/core/json.ts';
import type { Episode } from '../../../../shared/monitor/facts/episodes.ts';
import type { Choices } from '../../../../shared/teaching/report/report.ts';
import { notesKey, type StoredData } from './stored-data.ts';

const marker = { format: 'lockstep-notes', version: 2 };
/** The runs whose choices were changed longest ago are dropped. */
const maxRuns = 50;

type Areas = Pick<StoredData, 'browser' | 'tab'>;

export interface StoredChoices {
  readonly id: string;
  readonly notes: Readonly<Record<string, unknown>>;
  readonly leftOut: readonly unknown[];
}

/** The methods that only read also read a signal. */
export interface RunNotes extends Choices {
  writeNote(episode: Episode, text: string): void;
  include(episode: Episode, isIncluded: boolean): void;
}

/** An episode's number changes if a simulation is edited. Two nodes can crash at one instant. */
const keyOf = (episode: Episode): string =>
  `${episode.kind} ${episode.fromUs}${episode.kind === 'crash' ? ` ${episode.node}` : ''}`;

const isStoredChoices = (run: unknown): run is StoredChoices =>
  isObject(run) && typeof run.id === 'string' && isObject(run.notes) && Array.isArray(run.leftOut);

/** Returns `undefined` if a later version has written them. */
export function parseRuns(text = ''): readonly StoredChoices[] | undefined {
  const stored = parseJson(text);
  if (isObject(stored) && Number(stored.version) > marker.version) return undefined;
  return isObject(stored) && Array.isArray(stored.runs) ? stored.runs.filter(isStoredChoices) : [];
}

export const formatRuns = (runs: readonly StoredChoices[]): string => JSON.stringify({ ...marker, runs });

const readRuns = ({ browser }: Areas): readonly StoredChoices[] | undefined => parseRuns(browser.read(notesKey));

function readOldNotes({ tab }: Areas): StoredChoices['notes'] {
  const stored = parseJson(tab.read(notesKey) ?? '');
  return isObject(stored) && stored.version === 1 && isObject(stored.notes) ? stored.notes : {};
}

export const hasNotes = ({ browser, tab }: Areas): boolean => Boolean(browser.read(notesKey) ?? tab.read(notesKey));

export function notesOf(areas: Areas, id: string): RunNotes {
  const read = (): StoredChoices =>
    readRuns(areas)?.find((run) => run.id === id) ?? { id, notes: readOldNotes(areas), leftOut: [] };

  function write(changes: Partial<StoredChoices>): void {
    const { browser } = areas;
    const others = readRuns(areas)?.filter((run) => run.id !== id);
    const text = formatRuns([...(others ?? []), { ...read(), ...changes }].slice(-maxRuns));
    // What a later version has stored stays as it is, also after the first change.
    if (others === undefined || browser.unsavedKeys().includes(notesKey)) browser.hold(notesKey, text);
    else browser.write(notesKey, text);
  }

  return {
    noteOf: (episode) => String(read().notes[keyOf(episode)] ?? ''),
    isLeftOut: (episode) => read().leftOut.includes(keyOf(episode)),
    writeNote: (episode, text) => write({ notes: { ...read().notes, [keyOf(episode)]: text || undefined } }),
    include(episode, isIncluded) {
      const others = read().leftOut.filter((key) => key !== keyOf(episode));
      write({ leftOut: isIncluded ? others : [...others, keyOf(episode)] });
    },
  };
}
