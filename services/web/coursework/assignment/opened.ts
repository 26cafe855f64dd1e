/** An assignment as the Code view holds it, wherever it came from. */
import { type FolderFiles, readAssignmentFolder } from '../../../../shared/teaching/assignments/folder/reader.ts';
import { studentsCopyOf } from '../../../../shared/teaching/assignments/folder/writer.ts';
import type { Assignment } from '../../../../shared/teaching/assignments/types.ts';

export interface Opened {
  readonly assignment: Assignment;
  /** The user's texts are saved under this key. It is the name, if the assignment is part of Lockstep. */
  readonly key: string;
  /** The files without the hidden stages. Undefined if the assignment is part of Lockstep. */
  readonly studentsCopy?: ReadonlyMap<string, string>;
  /** What the lecturer has probably not meant. */
  readonly warnings?: readonly string[];
}

/** `error` lists the mistakes, one on each line. */
export type OpenResult =
  { readonly ok: true; readonly opened: Opened } | { readonly ok: false; readonly error: string };

/** FNV-1a with 64 bits. The browser's own hashes are missing on a page that is not served over TLS. */
function hashOf(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(16).padStart(16, '0');
}

/**
 * Two courses may both have a `lab1`, or their own `bully`, so the key depends on the contents. It is the same for the
 * lecturer's folder and for its URL.
 */
export function openFolder(files: FolderFiles, main?: string): OpenResult {
  const read = readAssignmentFolder(files, main);
  if (!read.ok) return read;
  const { assignment } = read;
  let studentsCopy: ReadonlyMap<string, string>;
  try {
    studentsCopy = studentsCopyOf(read.files);
  } catch (error) {
    return { ok: false, error: (error as Error).message };
  }
  const key = `folder.${assignment.name}.${hashOf(JSON.stringify([...studentsCopy]))}`;
  return { ok: true, opened: { assignment, key, studentsCopy, warnings: read.warnings } };
}
