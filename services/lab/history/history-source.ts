/** Opens a history file, or standard input, so that its lines can be read several times. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { maxLineLength, maxPipedGibibytes } from '../../../shared/formats/limits.ts';
import { decodeLines } from '../../../shared/formats/text.ts';
import { LineError, parseLines } from '../../../shared/histories/file/history-reader.ts';
import { blockThread } from '../../common/block-thread.ts';
import { type Failure, isSystemError, reasonOf, usageFailure } from '../../common/cli/failure.ts';
import { chunkBytes, Spool } from '../../common/user-files/spool.ts';

export interface HistorySource {
  /** For messages. */
  readonly name: string;
  /** In bytes. Lines that are appended after the file was opened are not read. */
  readonly size: number;
  /** A chunk is valid only until the next one is requested. */
  chunks(): Iterable<Uint8Array>;
  lines(): Iterable<string>;
  close(): void;
}

const retryMs = 1;

export const changedWhileRead = (name: string): Failure => usageFailure(`${name} changed while it was read`);

/** `path` is a file, or `-` for standard input. A pipe can be read only once, so it is copied first. */
export function openHistorySource(path: string): HistorySource {
  if (path === '-') return copyPipe(0, path, 'standard input');
  const file = tryToRead(path, () => openSync(path, 'r'));
  const stats = fstatSync(file);
  if (!stats.isFile() || stats.size === 0) {
    try {
      return copyPipe(file, path, path);
    } finally {
      closeSync(file);
    }
  }
  const { size } = stats;
  function* chunks(): Generator<Uint8Array> {
    const buffer = Buffer.allocUnsafe(chunkBytes);
    for (let position = 0; position < size; ) {
      const length = tryToRead(path, () => readSync(file, buffer, 0, Math.min(chunkBytes, size - position), position));
      if (length === 0) throw changedWhileRead(path);
      position += length;
      yield buffer.subarray(0, length);
    }
  }
  return { name: path, size, chunks, lines: () => decodeLines(chunks(), maxLineLength), close: () => closeSync(file) };
}

function copyPipe(pipe: number, path: string, name: string): HistorySource {
  const copy = new Spool();
  function* chunks(): Generator<Uint8Array> {
    const buffer = Buffer.allocUnsafe(chunkBytes);
    for (let isOver = false; !isOver; ) {
      let length = 0;
      // A pipe can deliver half of a byte order mark.
      while (!isOver && length < 2) {
        const added = tryToRead(path, () => readWhenReady(pipe, buffer.subarray(length)));
        isOver = added === 0;
        length += added;
      }
      copy.write(buffer.subarray(0, length));
      if (copy.size > maxPipedGibibytes * 2 ** 30)
        throw usageFailure(
          `${name} is larger than ${maxPipedGibibytes} GiB, the limit for a history from a pipe. Save it to a file, and name the file.`,
        );
      yield buffer.subarray(0, length);
    }
  }
  try {
    // A pipe may never end, so the copy stops at the first line that cannot be part of a history.
    for (const _ of parseLines(decodeLines(chunks(), maxLineLength)));
  } catch (error) {
    copy.close();
    throw error instanceof LineError ? usageFailure(error.describe(name)) : error;
  }
  return { name, size: copy.size, chunks: () => copy.chunks(), lines: () => copy.lines(), close: () => copy.close() };
}

/**
 * Returns 0 at the end of the file. Standard input can be a non-blocking pipe, which fails with EAGAIN while its writer
 * is behind.
 */
function readWhenReady(file: number, buffer: Uint8Array): number {
  for (;;) {
    try {
      return readSync(file, buffer);
    } catch (error) {
      if (!isSystemError(error) || error.code !== 'EAGAIN') throw error;
      blockThread(retryMs);
    }
  }
}

function tryToRead<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw usageFailure(`cannot read ${path}: ${reasonOf(error)}`);
  }
}
