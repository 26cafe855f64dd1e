/**
 * Copies a submission into an empty folder, and unpacks its zip files there. What cannot be copied is left out, with a
 * remark.
 */
import { createWriteStream, lstatSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, extname, join, posix, relative } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { reasonOf } from '../../common/cli/failure.ts';
import { removeFile, renamePath } from '../../common/held-files.ts';
import { isInside } from '../../common/user-files/folders.ts';
import { type DirectoryEntry, type FileEntry, findFreeName, maxZipRecords, openZip } from './entries.ts';
import { formatNames, isPackageFolder, isZipName } from './file-names.ts';
import type { Submission } from './platforms.ts';
import { isSavedList } from './saved-work.ts';

export interface CopyLimits {
  readonly bytes: number;
  /** Files and folders. */
  readonly entries: number;
  /** Zip files inside each other. */
  readonly zipDepth: number;
}

/** For one submission, after unpacking. */
export const copyLimits: CopyLimits = { bytes: 200e6, entries: 10_000, zipDepth: 3 };

export interface Copy {
  /**
   * The student's own files, as relative paths with `/`. Hidden folders and installed packages are copied, but not
   * listed.
   */
  readonly files: readonly string[];
  readonly remarks: readonly string[];
}

interface PendingFolder {
  readonly path: string;
  readonly zipDepth: number;
  readonly isOwn: boolean;
  list(): readonly DirectoryEntry[];
}

const uselessFolders = ['.git', '__pycache__'];

/**
 * Folders are copied level by level, and installed packages last. So a limit that is reached rarely costs the program
 * itself.
 */
export async function copySubmission(
  submission: Pick<Submission, 'folder' | 'list'>,
  root: string,
  signal: AbortSignal,
  limits = copyLimits,
): Promise<Copy> {
  const files: string[] = [];
  const remarks: string[] = [];
  const leftOut = new Map<string, string[]>();
  const own: PendingFolder[] = [{ path: '', zipDepth: 0, isOwn: true, list: submission.list }];
  const packages: PendingFolder[] = [];
  const zips: { readonly path: string; readonly zipDepth: number }[] = [];
  const links: { readonly path: string; readonly target: string }[] = [];
  let { bytes: freeBytes, entries: freeEntries } = limits;
  let records = 0;

  function leaveOut(path: string, reason: string): void {
    if (!leftOut.has(reason)) leftOut.set(reason, []);
    leftOut.get(reason)?.push(path || 'the submission');
  }

  /** A zip file may have one name twice, and the file system may ignore case. */
  function findFreePath(folder: string, name: string, extension = ''): string {
    const isTaken = (each: string): boolean =>
      lstatSync(join(root, folder, each), { throwIfNoEntry: false }) !== undefined;
    return posix.join(folder, findFreeName(name, isTaken, extension));
  }

  async function copyFile(entry: FileEntry, path: string): Promise<void> {
    if (entry.bytes > freeBytes) throw new Error(`a submission may have at most ${limits.bytes / 1e6} MB`);
    freeBytes -= entry.bytes;
    try {
      await pipeline(
        entry.read(),
        createWriteStream(join(root, path), { flags: 'wx', mode: entry.isExecutable ? 0o755 : 0o644 }),
      );
    } catch (error) {
      removeFile(join(root, path));
      throw error;
    }
  }

  async function copyEntry(entry: DirectoryEntry, parent: PendingFolder): Promise<void> {
    if (entry.kind === 'unusable') throw new Error(entry.reason);
    const path = findFreePath(parent.path, entry.name, entry.kind === 'file' ? extname(entry.name) : '');
    const { target } = entry;
    const isInnerLink = target !== undefined && submission.folder !== undefined && isInside(submission.folder, target);
    // Only a link that is the submission itself is the lecturer's. Any other could lead to a classmate's program.
    const isLecturers = entry.kind === 'file' && submission.folder === undefined && parent.path === '';
    if (target !== undefined && !isInnerLink && !isLecturers) {
      // A virtual environment links to its Python.
      if (parent.isOwn) throw new Error(`it is a link to a ${entry.kind} outside the submission`);
    } else if (isInnerLink && (entry.kind === 'folder' || !parent.isOwn)) {
      links.push({ path, target: join(root, relative(submission.folder, target)) });
    } else if (entry.kind === 'folder') {
      mkdirSync(join(root, path));
      const isOwn =
        parent.isOwn && !isPackageFolder(entry.name) && !entry.list().some(({ name }) => name === 'pyvenv.cfg');
      (isOwn ? own : packages).push({ path, zipDepth: parent.zipDepth, isOwn, list: entry.list });
    } else {
      await copyFile(entry, path);
      if (!parent.isOwn || (entry.name.startsWith('.') && !isSavedList(path))) return;
      if (target !== undefined && !isInnerLink) remarks.push(`${path} is a link to a file outside the submission`);
      if (isZipName(path)) zips.push({ path, zipDepth: parent.zipDepth + 1 });
      files.push(path);
    }
  }

  async function copyFolder(folder: PendingFolder): Promise<void> {
    for (const entry of folder.list()) {
      if (signal.aborted) return;
      if (uselessFolders.includes(entry.name)) continue;
      if (freeEntries-- <= 0) throw new Error(`a submission may have at most ${limits.entries} files and folders`);
      await copyEntry(entry, folder).catch((error: unknown) => {
        // A virtual environment always has links that lead nowhere on another computer.
        if (folder.isOwn || entry.kind !== 'unusable') leaveOut(posix.join(folder.path, entry.name), reasonOf(error));
      });
    }
  }

  /**
   * The folder takes the name of the zip file, so that a note shows where the student's file is:
   * `lab6.zip/src/bully.py`.
   */
  async function unpack({ path, zipDepth }: (typeof zips)[number]): Promise<void> {
    try {
      if (zipDepth > limits.zipDepth) throw new Error(`it is inside ${limits.zipDepth} other zip files`);
      const zip = await openZip(readFileSync(join(root, path)), maxZipRecords.ofSubmission, records);
      records += zip.count;
      renamePath(join(root, path), join(root, findFreePath(posix.dirname(path), '.unpacked')));
      mkdirSync(join(root, path));
      own.push({ path, zipDepth, isOwn: true, list: () => zip.entries });
      files.splice(files.indexOf(path), 1);
    } catch (error) {
      // An incomplete installation of Lockstep must not cost the student any points.
      if ((error as NodeJS.ErrnoException).code === 'ERR_MODULE_NOT_FOUND') throw error;
      remarks.push(`${path} cannot be unpacked: ${reasonOf(error)}`);
    }
  }

  while (!signal.aborted) {
    const zip = own.length === 0 ? zips.shift() : undefined;
    const folder = zip === undefined ? (own.shift() ?? packages.shift()) : undefined;
    if (zip !== undefined) await unpack(zip);
    else if (folder !== undefined)
      await copyFolder(folder).catch((error: unknown) => leaveOut(folder.path, reasonOf(error)));
    else break;
  }
  // Links are made last, so that no file is written through one.
  for (const { path, target } of links) {
    try {
      symlinkSync(relative(dirname(join(root, path)), target) || '.', join(root, path));
    } catch (error) {
      leaveOut(path, reasonOf(error));
    }
  }
  for (const [reason, paths] of leftOut) remarks.push(`left out, because ${reason}: ${formatNames(paths, 3)}`);
  return { files: files.toSorted(), remarks };
}
