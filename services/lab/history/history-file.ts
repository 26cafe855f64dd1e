import { fileTooLarge, maxHistoryBytes } from '../../../shared/formats/limits.ts';
import { decodeText } from '../../../shared/formats/text.ts';
import type { HistoryFile } from '../../../shared/histories/file/history.ts';
import { readHistory } from '../../../shared/histories/file/history-reader.ts';
import { usageFailure } from '../../common/cli/failure.ts';
import { openHistorySource } from './history-source.ts';

/** `path` is a file, or `-` for standard input. */
export function loadHistory(path: string): { readonly file: HistoryFile; readonly text: string } {
  const source = openHistorySource(path);
  try {
    if (source.size > maxHistoryBytes) throw usageFailure(fileTooLarge(source.name));
    const text = decodeText(Buffer.concat(Array.from(source.chunks(), (chunk) => Buffer.from(chunk))));
    const read = readHistory(text, source.name);
    if (!read.ok) throw usageFailure(read.error);
    return { file: read.file, text };
  } finally {
    source.close();
  }
}
