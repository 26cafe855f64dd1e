/**
 * Reads a history back that was written as one JSON object a line.
 *
 * The file may come from anywhere, so every event is held against the schema of its kind, as the console does with what nodes tell:
 * whatever is made of a history rests on it.
 */
import { readFileSync } from 'node:fs';
import type { HistoryEvent } from '../../../shared/history.ts';
import { eventOf } from '../../../shared/wire/events.ts';
import { misused, reasonOf } from '../failure.ts';

/** `path` is a file, or `-` for standard input. */
export function readHistory(path: string): readonly HistoryEvent[] {
  const source = path === '-' ? 'standard input' : path;
  const history = parseHistory(decoded(contents(path)), source);
  if (history.length === 0) throw misused(`${source} is empty: there is no event in it`);
  return history;
}

function contents(path: string): Buffer {
  try {
    return readFileSync(path === '-' ? 0 : path);
  } catch (error) {
    throw misused(`cannot read ${path}: ${reasonOf(error)}`);
  }
}

/** Text as its byte order mark says, which is then left out; UTF-8 without one. PowerShell's `>` writes UTF-16. */
function decoded(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const encoding = first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding).decode(bytes);
}

/** `source` is named to a user who gave a text that is no history. */
export function parseHistory(text: string, source: string): readonly HistoryEvent[] {
  return text.split('\n').flatMap((line, i) => {
    if (line.trim() === '') return [];
    const value = read(line);
    const event = eventOf(value);
    if (event.ok) return [value as HistoryEvent];
    const why = value === undefined ? 'it is no JSON' : `${event.kind}: ${event.why}`;
    throw misused(`${source}, line ${i + 1}: this is no event of a history, such as run --history writes (${why})`);
  });
}

function read(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
