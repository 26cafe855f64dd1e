/** The size limits of history files, saved runs and shared URLs. docs/reference/formats.md lists them. */

import { isNestedDeeperThan } from '../core/json.ts';

const mebibyte = 1024 * 1024;

/** These two limits apply only if the whole history is held in memory, as in the web UI. */
export const maxHistoryBytes = 256 * mebibyte;
export const maxHistoryLines = 500_000;
/** The command line copies a history from a pipe to a temporary file, and a pipe may never end. */
export const maxPipedGibibytes = 4;
/** In characters. The first line is the longest, because it also holds the configuration of the run. */
export const maxLineLength = 4 * mebibyte;
/**
 * The nesting depth of objects and arrays. It is limited because the code that copies or writes a value is recursive.
 */
export const maxNesting = 64;

/**
 * The web UI's Scenarios view computes the state of every node for every 100 ms of a history, so it limits the nodes
 * and the hours. The command line has neither limit.
 */
export const maxViewedNodes = 256;
export const maxViewedHours = 24;

/** In characters: the JSON of a saved run, and a shared URL both before and after decompression. */
export const maxRunLength = mebibyte;
export const maxRunEdits = 5_000;
export const maxRunNodes = 100;

/** In characters: the data of an assignment's URL, and its JSON after decompression. */
export const maxAssignmentUrlLength = 65_536;
export const maxAssignmentJsonLength = 2 * mebibyte;

/** Formats 500000 as `500,000`. */
export const groupDigits = (count: number): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ',');

const longHistoryHint =
  'Record a shorter run, or keep its first lines only. lockstep replay checks a history of any length.';

export const fileTooLarge = (source: string): string =>
  `${source} is larger than ${maxHistoryBytes / mebibyte} MiB, the limit for a history in memory. ${longHistoryHint}`;

/**
 * Returns an error message if the text has too many lines for a history. It parses nothing, so it is fast for any text.
 */
export function lineCountError(text: string, source: string): string | undefined {
  let end = 0;
  for (let lines = 0; lines < maxHistoryLines; lines++) {
    end = text.indexOf('\n', end) + 1;
    if (end === 0) return undefined;
  }
  if (end === text.length) return undefined;
  return `${source} has more than ${groupDigits(maxHistoryLines)} lines, the limit for a history in memory. ${longHistoryHint}`;
}

export const isNestedTooDeeply = (value: unknown): boolean => isNestedDeeperThan(value, maxNesting);

/** Whether JSON text has enough brackets to be nested too deeply. This is much faster than `isNestedTooDeeply`. */
export function mayBeNestedTooDeeply(json: string): boolean {
  let count = 0;
  for (const bracket of ['{', '['])
    for (let at = json.indexOf(bracket); at !== -1; at = json.indexOf(bracket, at + 1)) count += 1;
  return count > maxNesting;
}
