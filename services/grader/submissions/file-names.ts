/** What the name of a submitted file says about it. */
import { posix } from 'node:path';
import { isSourceName } from '../../common/program/start-failure.ts';
import { stemOf } from './entries.ts';

/**
 * Removes from a name what browsers, editors and file managers add: `Bully (1).py` and `bully - Copy.py.txt` both give
 * `bully.py`.
 */
export function simplifyName(path: string): string {
  const name = (path.split(/[/\\]/).at(-1) ?? '')
    .toLowerCase()
    .replace(/(\.\w+)(?:\.txt|\1)$/, '$1')
    .trim();
  return (
    stemOf(name)
      .replace(/(?:\(\d+\)|[ -]\d+|[ -]copy|[ -])+$/, '')
      .replaceAll(/[ -]/g, '_') + posix.extname(name)
  );
}

/** A browser names a second download `Node (1).java`. */
export const removeDownloadNumber = (path: string): string => path.replace(/ ?\(\d+\)(?=\.\w+$)/, '');

/** `wanted` is the file in the command. Without a command, it is the task's name with `.*`, which fits any language. */
export function isNamedAs(path: string, wanted: string): boolean {
  const name = simplifyName(path);
  const wantedName = simplifyName(wanted);
  if (!wantedName.endsWith('.*')) return name === wantedName;
  return isSourceName(name) && stemOf(name).replaceAll('_', '') === stemOf(wantedName).replaceAll('_', '');
}

export const isLibrary = (path: string): boolean => /^lockstep\.(?:py|mjs|d\.mts)$/.test(simplifyName(path));
export const isDocument = (name: string): boolean => /\.(?:pdf|docx?|odt|txt|md|html|png|jpe?g)$/i.test(name);
export const isNotebook = (name: string): boolean => /\.ipynb$/i.test(name);
export const isZipName = (name: string): boolean => /.\.zip$/i.test(name);
/** An archive that is not unpacked. */
export const isOtherArchive = (name: string): boolean => /.\.(?:7z|rar|tar|t?gz|bz2|xz|zst)$/i.test(name);
export const isArchive = (name: string): boolean => isOtherArchive(name) || isZipName(name);
/** A zip file is among the files of a submission only if it could not be unpacked. */
export const isUnread = (name: string): boolean => isArchive(name) || isNotebook(name);
export const isPackageFolder = (name: string): boolean => /^(?:\..*|node_modules|site-packages|venv)$/s.test(name);

/** Names the first few, so that a note stays short. */
export const formatNames = (names: readonly string[], max = 5): string =>
  names.slice(0, max).join(', ') + (names.length > max ? ` and ${names.length - max} more` : '');
