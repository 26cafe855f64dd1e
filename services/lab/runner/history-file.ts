/**
 * Loads a whole history into memory, from a file or from standard input. `withHistoryStream` reads a history of any
 * length.
 */
import { closeSync, fstatSync, openSync } from 'node:fs';
import type { HistoryFile } from '../../../shared/simulation/formats/history.ts';
import { readHistory } from '../../../shared/simulation/formats/history-reader.ts';
import { fileTooLarge, maxHistoryBytes } from '../../../shared/simulation/formats/limits.ts';
import { decodeText } from '../../../shared/simulation/formats/text.ts';
import { reasonOf, usageFailure } from '../failure.ts';
import { readWhenReady } from './history-source.ts';

/** `path` is a file, or `-` for standard input. */
export function loadHistory(path: string): { readonly file: HistoryFile; readonly text: string } {
  const source = path === '-' ? 'standard input' : path;
  const bytes = readFile(path);
  if (bytes === undefined) throw usageFailure(fileTooLarge(source));
  const text = decodeText(bytes);
  const read = readHistory(text, source);
  if (!read.ok) throw usageFailure(read.error);
  return { file: read.file, text };
}

function readFile(path: string): Buffer | undefined {
  try {
    if (path === '-') return readWithinLimit(0);
    const file = openSync(path, 'r');
    try {
      return readWithinLimit(file);
    } finally {
      closeSync(file);
    }
  } catch (error) {
    throw usageFailure(`cannot read ${path}: ${reasonOf(error)}`);
  }
}

/**
 * Returns `undefined` if the file has more than `maxHistoryBytes`. A pipe has no size and may never end, so the bytes
 * are also counted as they are read.
 */
function readWithinLimit(file: number): Buffer | undefined {
  if (fstatSync(file).size > maxHistoryBytes) return undefined;
  const buffer = Buffer.allocUnsafe(1024 * 1024);
  const chunks: Buffer[] = [];
  for (let total = 0; total <= maxHistoryBytes; ) {
    const length = readWhenReady(file, buffer);
    if (length === 0) return Buffer.concat(chunks);
    chunks.push(Buffer.from(buffer.subarray(0, length)));
    total += length;
  }
  return undefined;
}
