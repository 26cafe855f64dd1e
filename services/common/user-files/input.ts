/** Reads a file that the user has named. */
import { closeSync, openSync, readSync } from 'node:fs';

/** Reads at most `maxBytes`, even if the file is a pipe or a device that never ends. */
export function readStart(path: string, maxBytes: number): Buffer {
  const buffer = Buffer.alloc(maxBytes);
  let length = 0;
  const descriptor = openSync(path, 'r');
  try {
    for (let count = 1; count > 0 && length < maxBytes; length += count)
      count = readSync(descriptor, buffer, length, maxBytes - length, null);
  } finally {
    closeSync(descriptor);
  }
  return buffer.subarray(0, length);
}
