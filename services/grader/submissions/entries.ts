/** The contents of a folder or of a zip file, as one kind of tree. Nothing here writes a file. */

import { createReadStream, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { extname, sep } from 'node:path';
import { buffer as readBytes } from 'node:stream/consumers';
import { hasStrayBytes, maskStrayBytes } from '../../../shared/formats/text.ts';
import type { LargeFile, ZipRecord } from '../../../shared/formats/zip.ts';
import { isSystemError, reasonOf } from '../../common/cli/failure.ts';
import { isWindows } from '../../common/platform.ts';

export interface FileEntry {
  readonly kind: 'file';
  readonly name: string;
  readonly bytes: number;
  readonly isExecutable: boolean;
  /** The real path of the file, if the entry is a symbolic link. */
  readonly target?: string;
  /** Yields at most `bytes` bytes. */
  read(): AsyncIterable<Uint8Array>;
}

export interface FolderEntry {
  readonly kind: 'folder';
  readonly name: string;
  /** The real path of the folder, if the entry is a symbolic link. */
  readonly target?: string;
  list(): readonly DirectoryEntry[];
}

/** A `name` is one part of a path: it has no separator, and it is not `..`. */
export type DirectoryEntry =
  FileEntry | FolderEntry | { readonly kind: 'unusable'; readonly name: string; readonly reason: string };

/** macOS and Windows add these to folders and zip files. */
const isSystemFile = (name: string): boolean => /^(?:__MACOSX|\.DS_Store|\._.*|Thumbs\.db|desktop\.ini)$/is.test(name);

export const stemOf = (name: string): string => name.slice(0, name.length - extname(name).length);
export const rename = (entry: DirectoryEntry, name: string): DirectoryEntry =>
  /^\.*$/.test(name) ? entry : { ...entry, name };

/**
 * Returns `name`, or else the first of `name (2)`, `name (3)` and so on that is free. The number goes before
 * `extension`.
 */
export function findFreeName(name: string, isTaken: (name: string) => boolean, extension = ''): string {
  const stem = name.slice(0, name.length - extension.length);
  let free = name;
  for (let count = 2; isTaken(free); count++) free = `${stem} (${count})${extension}`;
  return free;
}

/** A name that is not UTF-8 shows its bytes, as in `M%FCller`, so that two students' names stay apart. */
const decodeName = (name: Buffer): string =>
  hasStrayBytes(name)
    ? Array.from(name, (byte) =>
        byte < 0x80 ? String.fromCharCode(byte) : `%${byte.toString(16).toUpperCase()}`,
      ).join('')
    : name.toString();

/** Paths are kept as bytes, because a name that is not UTF-8 cannot be opened as a string. */
export function listFolder(folder: string | Buffer): readonly DirectoryEntry[] {
  return readdirSync(folder, 'buffer')
    .toSorted(Buffer.compare)
    .map((name) => describePath(decodeName(name), Buffer.concat([Buffer.from(folder), Buffer.from(sep), name])))
    .filter(({ name }) => !isSystemFile(name));
}

function describePath(name: string, path: Buffer): DirectoryEntry {
  try {
    const stats = statSync(path);
    const link = lstatSync(path).isSymbolicLink() ? { target: realpathSync.native(path) } : {};
    if (stats.isDirectory()) return { kind: 'folder', name, ...link, list: () => listFolder(path) };
    if (!stats.isFile()) return { kind: 'unusable', name, reason: 'it is not a regular file' };
    const read = (): AsyncIterable<Buffer> => createReadStream(path, { end: Math.max(0, stats.size - 1) });
    return { kind: 'file', name, ...link, bytes: stats.size, isExecutable: (stats.mode & 0o100) !== 0, read };
  } catch (error) {
    return { kind: 'unusable', name, reason: reasonOf(error) };
  }
}

export interface Zip {
  readonly entries: readonly DirectoryEntry[];
  /** The number of its records. */
  readonly count: number;
  /** Whether a name is not UTF-8, so that its letters may be wrong. */
  readonly hasNamesInDoubt: boolean;
}

/** Each record takes about 6 kB of memory. */
export const maxZipRecords = { ofClass: 200_000, ofSubmission: 100_000 } as const;
const maxPathParts = 64;

interface ZipFolder {
  readonly files: DirectoryEntry[];
  readonly folders: Map<string, ZipFolder>;
}

const openLargeFile = (path: string): LargeFile => ({
  size: statSync(path).size,
  readUint8Array: async (start, length) =>
    length === 0
      ? new Uint8Array()
      : new Uint8Array(await readBytes(createReadStream(path, { start, end: start + length - 1 }))),
});

/** Reads only the list of the files. Throws an error whose message can follow "cannot be unpacked:". */
export async function openZip(
  source: string | Uint8Array,
  maxRecords: number = maxZipRecords.ofSubmission,
  earlierRecords = 0,
): Promise<Zip> {
  const { listZip } = await import('../../../shared/formats/zip.ts');
  const root: ZipFolder = { files: [], folders: new Map() };
  let count = 0;
  let hasNamesInDoubt = false;
  try {
    for await (const record of listZip(typeof source === 'string' ? openLargeFile(source) : source)) {
      count += 1;
      if (earlierRecords + count > maxRecords) break;
      hasNamesInDoubt ||= record.isPathInDoubt;
      addRecord(root, record);
    }
  } catch (error) {
    throw isSystemError(error) ? error : new Error('it is damaged, or it is not a zip file');
  }
  if (earlierRecords + count > maxRecords)
    throw new Error(`${earlierRecords === 0 ? 'it has' : 'the zip files together have'} more than ${maxRecords} files`);
  return { entries: listZipFolder(root), count, hasNamesInDoubt };
}

const listZipFolder = ({ files, folders }: ZipFolder): readonly DirectoryEntry[] => [
  ...folders
    .entries()
    .map(([name, folder]): DirectoryEntry => ({ kind: 'folder', name, list: () => listZipFolder(folder) })),
  ...files,
];

/** On Windows, a colon would name a drive or a hidden stream of a file. */
const forbiddenInName = isWindows ? /[\p{Cc}<>:"|?*]/gu : /\p{Cc}/gu;

/** An absolute path is read as a relative one, as `unzip` does. */
function addRecord(root: ZipFolder, record: ZipRecord): void {
  const { path } = record;
  const parts = maskStrayBytes(path)
    .normalize()
    .replace(/^[a-z]:\//i, '')
    .replaceAll(forbiddenInName, '_')
    .split('/')
    .filter((part) => part !== '' && part !== '.');
  if (parts.length === 0 || parts.some(isSystemFile)) return;
  const firstBad = parts.findIndex((part, index) => part === '..' || index >= maxPathParts);
  const folderCount = firstBad >= 0 ? firstBad : path.endsWith('/') ? parts.length : parts.length - 1;
  let folder = root;
  for (const part of parts.slice(0, folderCount)) {
    const child = folder.folders.get(part) ?? { files: [], folders: new Map() };
    folder.folders.set(part, child);
    folder = child;
  }
  const name = parts.findLast((part) => part !== '..') ?? '_';
  if (firstBad >= 0)
    folder.files.push({
      kind: 'unusable',
      name,
      reason: firstBad < maxPathParts ? 'its path contains ..' : 'its path is too long',
    });
  else if (folderCount < parts.length) folder.files.push(describeRecord(name, record));
}

function describeRecord(name: string, { mode, size, obstacle, read: unpack }: ZipRecord): DirectoryEntry {
  if ((mode & 0o170000) === 0o120000) return { kind: 'unusable', name, reason: 'it is a link' };
  if (obstacle !== undefined) return { kind: 'unusable', name, reason: obstacle };

  async function* read(): AsyncIterable<Uint8Array> {
    yield await unpack().catch(() => {
      throw new Error('it is damaged');
    });
  }
  return { kind: 'file', name, bytes: size, isExecutable: (mode & 0o100) !== 0, read };
}
