/** Loads a history from a file or from standard input. */
import { readFileSync } from 'node:fs';
import type { HistoryFile } from '../../../shared/formats/history.ts';
import { readHistory } from '../../../shared/formats/history-reader.ts';
import { decodeText } from '../../../shared/formats/text.ts';
import { misused, reasonOf } from '../failure.ts';

/** `path` is a file, or `-` for standard input. */
export function loadHistory(path: string): { readonly file: HistoryFile; readonly text: string } {
  const text = decodeText(contents(path));
  const read = readHistory(text, path === '-' ? 'standard input' : path);
  if (!read.ok) throw misused(read.error);
  return { file: read.file, text };
}

function contents(path: string): Buffer {
  try {
    return readFileSync(path === '-' ? 0 : path);
  } catch (error) {
    throw misused(`cannot read ${path}: ${reasonOf(error)}`);
  }
}
