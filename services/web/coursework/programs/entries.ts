/** The stored list of the assignments that were opened from a file or a URL, the newest first. */
import { parseJson } from '../../../../shared/core/json.ts';
import { isFromFolder, parseProgramKey } from '../../../starter/program-key.ts';
import type { Drafts } from './drafts.ts';

/** An assignment that is not part of Lockstep. `value` is what the URL has after `assignment=`. */
export interface AssignmentLink {
  readonly name: string;
  readonly value: string;
}

/** The entries share the browser's storage with the user's texts, which matter more. */
const maxEntries = 8;

export const toEntries = (stored: unknown): readonly AssignmentLink[] =>
  (Array.isArray(stored) ? stored : []).filter(
    (entry) => typeof entry?.name === 'string' && typeof entry.value === 'string',
  );

export const readEntries = (drafts: Drafts): readonly AssignmentLink[] =>
  toEntries(parseJson(drafts.read('opened') ?? '[]'));

export const writeEntries = (drafts: Drafts, entries: readonly AssignmentLink[]): void =>
  drafts.write('opened', JSON.stringify(entries));

/** An older entry stays if it has a program, which the editor could not show without it. */
export function keepNewest(drafts: Drafts, all: readonly AssignmentLink[]): readonly AssignmentLink[] {
  const programs = drafts.listPrograms().filter(isFromFolder);
  const names = new Set(programs.map((key) => parseProgramKey(key)?.name));
  return [...Map.groupBy(all, ({ value }) => value).values()]
    .flatMap((same) => same.slice(0, 1))
    .filter(({ name }, i) => i < maxEntries || names.has(name));
}
