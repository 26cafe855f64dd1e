/** The stored names of `election.begins`. Every history has them, and an older scenario file or settings file may. */
import { type ElectionStart, electionStarts } from '../../algorithms/elections/options.ts';
import { matchName } from '../../core/text/names.ts';

export const storedStarts = { auto: 'by-itself', manual: 'when-told' } as const;

/** Reads either name, in any letter case. */
export const readElectionStart = (text: string): ElectionStart | undefined =>
  electionStarts.find((start) => matchName(text, [start, storedStarts[start]]) !== undefined);
