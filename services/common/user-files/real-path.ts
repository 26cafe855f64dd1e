/**
 * Finds the real path of an output, which need not exist. The user's own symbolic links are followed, but none that
 * leaves `submitted`, the real path of a folder with files of students.
 */
import { existsSync, lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isInside } from './folders.ts';

export const isLink = (path: string): boolean =>
  existsSync(dirname(path)) && lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;

/** Throws if the path leaves `submitted` through a link. */
export function findRealFolder(typed: string, submitted: string | undefined): string {
  const path = resolve(typed);
  if (dirname(path) === path) return path;
  const folder = join(findRealFolder(dirname(path), submitted), basename(path));
  if (!existsSync(folder)) return folder;
  const real = realpathSync(folder);
  if (submitted !== undefined && isInside(submitted, folder) && !isInside(submitted, real))
    throw new Error(`${folder} is a link, which may be part of a submission. If it is yours, give its target`);
  return real;
}

/** A file in `submitted` that is a link is not followed. */
export function findRealFile(typed: string, submitted: string | undefined): string {
  const path = resolve(typed);
  const file = join(findRealFolder(dirname(path), submitted), basename(path));
  if (!isLink(file) || (submitted !== undefined && isInside(submitted, file))) return file;
  // The target need not exist. This throws if the links form a loop.
  statSync(file, { throwIfNoEntry: false });
  return findRealFile(resolve(dirname(file), readlinkSync(file)), submitted);
}
