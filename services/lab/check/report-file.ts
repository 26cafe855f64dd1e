/**
 * Writes a report file that is replaced many times. A reader always sees a complete report, old or new, even if
 * Lockstep is killed during a write, unless the system allows only writing in place.
 *
 * The user's own symbolic links are followed, but not those of a submission. So the real path of a report is found
 * once, before any program runs, and a link that appears later is not followed.
 */
import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { removeFile } from '../../common/held-files.ts';
import { lackOf, reasonOf, usageFailure } from '../failure.ts';
import { replaceFile } from '../output.ts';
import { createFolder, isInside } from './folders.ts';

const isLink = (path: string): boolean =>
  existsSync(dirname(path)) && lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;

/**
 * The folder need not exist. Throws if the path leaves `submitted`, the real path of the students' files, through a
 * link.
 */
function findRealFolder(path: string, submitted: string): string {
  if (dirname(path) === path) return path;
  const folder = join(findRealFolder(dirname(path), submitted), basename(path));
  if (!existsSync(folder)) return folder;
  const real = realpathSync(folder);
  if (isInside(submitted, folder) && !isInside(submitted, real))
    throw new Error(`${folder} is a link, which may be part of a submission. If it is yours, give its target`);
  return real;
}

function orFail<Result>(path: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw usageFailure(`${path} cannot be written: ${reasonOf(error)}`, lackOf(error));
  }
}

/** Returns the real path for `writeReportFile`. `submitted` is the real path of the students' files. */
export const locateReportFolder = (path: string, submitted: string): string =>
  orFail(path, () => findRealFolder(resolve(path), submitted));

/** Like `locateReportFolder`, for a file. */
export function locateReportFile(path: string, submitted: string): string {
  return orFail(path, () => {
    const file = join(findRealFolder(dirname(resolve(path)), submitted), basename(path));
    return existsSync(file) && !isInside(submitted, file) ? realpathSync(file) : file;
  });
}

/** Creates the folder with the real path `path`. Throws if a part of the path has become a link. */
export function createRealFolder(path: string): void {
  for (let part = path; dirname(part) !== part; part = dirname(part))
    if (isLink(part)) throw new Error(`${part} is a link`);
  createFolder(path);
}

/** `path` is a real path. A link in its place is replaced. */
export function writeReportFile(path: string, content: string | Uint8Array): void {
  orFail(path, () => {
    createRealFolder(dirname(path));
    if (isLink(path)) removeFile(path);
    // `replaceFile` would replace a device file.
    if (existsSync(path) && !lstatSync(path).isFile()) throw new Error('it is not a regular file');
    replaceFile(path, [content]);
  });
}
