/**
 * Recognises the files that Lockstep writes by their content. Most kinds have a start of their own. A file that users
 * go on to edit ends with a checksum in a comment, and counts as Lockstep's only while that checksum is right.
 */
import { createHash } from 'node:crypto';
import type { FileKind } from './output.ts';

const startsWith = (noun: string, pattern: RegExp): FileKind => ({ noun, matches: (start) => pattern.test(start) });

/** For a file whose name Lockstep chooses. Whatever has that name is kept, unless Lockstep wrote it. */
export const anyContent: FileKind = { noun: 'a file', matches: () => true };

export const fileKinds = {
  // A history of version 1 or 2 may begin with a plain event.
  history: startsWith('a history', /^\{"(?:format":"lockstep-history"|seq":\d+,"node":)/),
  csv: startsWith('a CSV export', /^seq,trueUs,clockUs,node,kind,lamport,details\n/),
  shiviz: startsWith('a ShiViz log', /^\(\?<at>\\S\+\) \(\?<event>/),
  tsviz: startsWith('a TSViz log', /^\(\?<timestamp>\\S\+\) \(\?<event>/),
  mermaid: startsWith('a Mermaid diagram', /^sequenceDiagram\n +participant n\d+ as /),
  svg: startsWith('an SVG diagram', /^<svg [^>]* aria-label="Space-time diagram of the run"/),
  nodeInput: startsWith("a node's input", /^\{"step":\d+,"now":/),
  junit: startsWith('a JUnit report', /^<\?xml .*\n<testsuites name="lockstep" /),
  gradescope: startsWith(
    'a Gradescope report',
    /^\{\n {2}"output": "[^\n]*: \d+ of \d+ stages? passed.*\n(?:.*\n)? {2}"stdout_visibility": "hidden",\n/,
  ),
  // A spreadsheet may have saved it with quotes or semicolons.
  scores: startsWith('a table of scores', /^"?submission\W+score\W+max_score\W/),
  studentReport: startsWith('a report', /^.+?: (?:\d+ of \d+ stages? passed|no mark, because )/),
  offsets: startsWith('a table of offsets', /^Time since the start \(s\),/),
  report: startsWith('the report of a run', /^<!doctype html>\n(?:.*\n){4}<title>Report of a run<\/title>\n/),
  exerciseReport: startsWith(
    'the report of an exercise',
    /^<!doctype html>\n(?:.*\n){5}<style>\n@page \{\s+margin: 14mm 16mm;/,
  ),
} as const satisfies Readonly<Record<string, FileKind>>;

/** `text` is YAML, and ends with a line break. */
export function addChecksum(text: string): string {
  const checksum = createHash('sha256').update(text).digest('hex').slice(0, 8);
  return `${text}# If you edit this file, Lockstep will not replace it. Checksum: ${checksum}\n`;
}

const isUnedited = (text: string): boolean => text === addChecksum(text.slice(0, text.lastIndexOf('\n#') + 1));

/** `pattern` tells the kind. A file without a checksum can be replaced only by the same `text`, which loses nothing. */
export const uneditedFile = (noun: string, pattern: RegExp, text?: string): FileKind => ({
  noun,
  matches: (start) => start === text || (pattern.test(start) && isUnedited(start)),
  matchesOnlyUnedited: true,
});
