/** Reads the files in the folder of the work, and notes each one that was not opened as it is. */
import { decodeWindowsText, hasStrayBytes, notUtf8 } from '../../../../shared/formats/text.ts';
import { programNameOf } from '../../../starter/languages.ts';
import { languages } from '../program-runner/messages.ts';
import type { Unpacked, ZipFiles } from './unzip.ts';
import type { FileProblem } from './zip-writer.ts';

/** Each `name` starts at the folder. */
export interface WorkFolder {
  readonly names: readonly string[];
  has(name: string): boolean;
  /** The caller reports a refusal. */
  unpack(name: string): Promise<Unpacked | undefined>;
  /** Returns `undefined`, and notes the problem, if the file is missing or cannot be read. */
  readText(name: string): Promise<string | undefined>;
  noteDamage(name: string): void;
  /** One for each file at most. They include the files of the whole zip file that nobody has asked for. */
  listProblems(): readonly FileProblem[];
}

/** The editor has only one line ending. */
export const forEditor = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

/** macOS adds a file `._NAME` for each file. */
export const isFromMacos = (path: string): boolean => /(?:^|\/)(?:__MACOSX\/|\._)/.test(path);

const libraryNames = languages.map((language) => programNameOf('lockstep', language));
const addedByTools = /(?:^|\/)(?:\.[^./]|__pycache__\/|__MACOSX\/|(?:Thumbs\.db|desktop\.ini)$)/;

/** Nobody misses Lockstep's library, a hidden file, or one that a tool has added. */
export const isWorthNaming = (path: string): boolean =>
  !addedByTools.test(path) && !libraryNames.some((name) => `/${path}`.endsWith(`/${name}`));

/** `folder` is empty, or ends with a slash. */
export function openWorkFolder(files: ZipFiles, folder: string): WorkFolder {
  const unpacked = new Map<string, Unpacked | undefined>();
  const problems = new Map<string, FileProblem>();
  const note = (problem: FileProblem): undefined => void problems.set(problem.path, problem);

  async function unpack(name: string): Promise<Unpacked | undefined> {
    const path = folder + name;
    if (!unpacked.has(path)) unpacked.set(path, await files.get(path)?.());
    return unpacked.get(path);
  }

  async function readText(name: string): Promise<string | undefined> {
    const path = folder + name;
    const bytes = await unpack(name);
    if (bytes === undefined) return note({ kind: 'missing', path });
    if ('refused' in bytes) return note({ kind: 'unreadable', path, reason: bytes.refused });
    const text = decodeWindowsText(bytes);
    if (!hasStrayBytes(bytes)) return text;
    if (text.includes('\0')) return note({ kind: 'unreadable', path, reason: notUtf8 });
    note({ kind: 'not-utf8', path });
    return text;
  }

  const paths = [...files.keys()];
  return {
    names: paths.filter((path) => path.startsWith(folder)).map((path) => path.slice(folder.length)),
    has: (name) => files.has(folder + name),
    unpack,
    readText,
    noteDamage: (name) => note({ kind: 'damaged-list', path: folder + name }),
    listProblems: () => [
      ...problems.values(),
      ...paths
        .filter((path) => !unpacked.has(path) && isWorthNaming(path))
        .map((path): FileProblem => ({ kind: 'unknown', path })),
    ],
  };
}
