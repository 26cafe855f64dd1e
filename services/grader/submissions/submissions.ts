/**
 * Divides a folder or a zip file into submissions. Each entry is one submission, unless a learning platform has named
 * it. If the layout is in doubt, the lecturer must choose, because a wrong guess would join or split students.
 */
import { realpathSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { formatAll, pluralise } from '../../../shared/core/text/plural.ts';
import { printable, printableLines } from '../../../shared/core/text/printable.ts';
import { Failure, reasonOf, usageFailure } from '../../common/cli/failure.ts';
import { isFolder } from '../../common/files.ts';
import { originalOf } from '../../common/user-files/kept-files.ts';
import { takeCanvasSubmissions } from './canvas.ts';
import {
  type DirectoryEntry,
  type FileEntry,
  findFreeName,
  listFolder,
  maxZipRecords,
  openZip,
  stemOf,
} from './entries.ts';
import { formatNames, isDocument, isLibrary, isOtherArchive, isZipName } from './file-names.ts';
import { findInnerClass, type InnerClass, isOneSubmission } from './nesting.ts';
import {
  hasPlatformName,
  type Submission,
  takeBlackboardSubmissions,
  takeGradescopeSubmissions,
  takeMoodleSubmissions,
  toSubmission,
} from './platforms.ts';

export const layouts = ['canvas', 'entries', 'single'] as const;
export type Layout = (typeof layouts)[number];

export interface ClassOptions {
  /** The real paths of the lecturer's own files, which are no submissions even if they are in the folder. */
  readonly ignored?: readonly string[];
  /** The file that the command names, such as `ring.py`. */
  readonly wanted?: string | undefined;
  /** The folders that the command names. By default, those in `wanted`. */
  readonly namedFolders?: readonly string[];
  readonly layout?: Layout | undefined;
}

interface Class {
  readonly submissions: readonly Submission[];
  /** The files beside the submissions, which a program in a folder can use, as in `../lockstep.mjs`. */
  readonly looseFiles: readonly FileEntry[];
}

export interface OpenedClass extends Class {
  /** Sentences for the lecturer. The first one says how the class was read. */
  readonly notices: readonly string[];
}

/** A folder on the way to the submissions. */
interface Place {
  readonly name: string;
  /** The path for messages. */
  readonly path: string;
  /** The real path, or `undefined` in a zip file. */
  readonly folder: string | undefined;
  readonly entries: readonly DirectoryEntry[];
}

export async function openSubmissions(path: string, options: ClassOptions = {}): Promise<OpenedClass> {
  const warnings: string[] = [];
  try {
    let top: Place;
    if (isFolder(path)) {
      const folder = realpathSync(path);
      const entries = listFolder(folder).filter(
        ({ name, ...entry }) => 'target' in entry || !isIgnored(join(folder, name), options),
      );
      top = { name: basename(resolve(path)), path, folder, entries };
    } else {
      if (isOtherArchive(path)) throw new Error('only zip files are unpacked. Unpack it, and give the folder');
      const zip = await openZip(path, maxZipRecords.ofClass);
      top = { name: stemOf(basename(path)), path, folder: undefined, entries: zip.entries };
      if (zip.hasNamesInDoubt)
        warnings.push(
          `${path} does not say how its names are encoded. If they look wrong, unpack it on the computer that made it, and give the folder.`,
        );
    }
    const place = skipOuterFolders(top, top.folder === undefined);
    const found = await findSubmissions(place, options, (message) => warnings.push(message));
    if (found.submissions.length === 0)
      throw usageFailure(
        `${path} has no submissions. Give a folder or a zip file that has a folder, a zip file or a program for each student.`,
      );
    return { ...found, notices: [describeLayout(found.submissions), ...warnings] };
  } catch (error) {
    const message = error instanceof Failure ? error.message : `${path} cannot be read: ${reasonOf(error)}`;
    throw usageFailure(printableLines(message).join('\n'));
  }
}

const isIgnored = (path: string, { ignored = [] }: ClassOptions): boolean =>
  [path, originalOf(path)].some((each) => ignored.includes(each));

const isVisible = ({ name }: DirectoryEntry): boolean => !name.startsWith('.');

/**
 * People often zip the folder of a class, and not its contents. Outside a zip file, a single folder is usually one
 * submission, which is graded in a container of its own.
 */
function skipOuterFolders(place: Place, isTopOfZip: boolean): Place {
  const [only, second] = place.entries.filter(isVisible);
  if (only?.kind !== 'folder' || second !== undefined || hasPlatformName(only)) return place;
  let entries: readonly DirectoryEntry[];
  try {
    entries = only.list();
  } catch {
    return place;
  }
  const { name } = only;
  const folder = place.folder && join(place.folder, name);
  const inner = skipOuterFolders({ name, path: join(place.path, name), folder, entries }, false);
  return inner.entries.some(hasPlatformName) || (isTopOfZip && entries.some(isVisible)) ? inner : place;
}

async function findSubmissions(
  place: Place,
  { wanted, namedFolders = wanted?.split('/').slice(0, -1) ?? [], layout }: ClassOptions,
  warn: (message: string) => void,
): Promise<Class> {
  const { name, folder } = place;
  const single: Class = {
    submissions: [{ name, remarks: [], list: () => place.entries, ...(folder !== undefined && { folder }) }],
    looseFiles: [],
  };
  if (layout === 'single') return single;
  const rest = new Set(place.entries.filter(isVisible));
  const exported = [
    ...(await takeGradescopeSubmissions(rest, folder, warn)),
    ...takeMoodleSubmissions(rest, folder),
    ...takeBlackboardSubmissions(rest),
    ...(layout === 'entries' ? [] : await takeCanvasSubmissions(rest, wanted, layout === 'canvas', warn)),
  ];
  const entries = [...rest];
  if (layout === undefined && exported.length === 0) {
    const isSingle = await isOneSubmission(entries, wanted);
    if (isSingle === 'yes') return single;
    if (isSingle === 'perhaps')
      throw usageFailure(
        `${place.path} may be one student's submission, or a class: it has ${formatNames(entries.map((each) => each.name))}.\n` +
          'For one student, add --layout single. If each entry is a submission, add --layout entries.',
      );
    const inner = await findInnerClass(entries, wanted, namedFolders);
    if (inner !== undefined) refuseInnerClass(place, inner);
  }
  const hasFolders = place.entries.some((entry) => entry.kind === 'folder' && isVisible(entry));
  const own = entries.filter((entry) => entry.kind === 'folder' || !isLibrary(entry.name));
  return {
    submissions: nameApart([...exported, ...toSubmissions(own, exported, folder)]),
    looseFiles: entries.flatMap((entry) =>
      entry.kind === 'file' && (hasFolders || isLibrary(entry.name)) ? [entry] : [],
    ),
  };
}

function refuseInnerClass(place: Place, inner: InnerClass): never {
  const path = join(place.path, inner.path);
  const isPacked = place.folder === undefined || inner.path.split('/').slice(0, -1).some(isZipName);
  throw usageFailure(
    `${path} has several programs: ${formatNames(inner.names)}.\n` +
      `If they are from different students, ${isPacked ? 'unpack the zip file, and grade that folder' : `grade ${path}`}. If they are from one student, add --layout entries.`,
  );
}

/** `amal.zip` is named `amal`, unless there is also `amal` or `amal.py`. A report `amal.pdf` belongs to it. */
function toSubmissions(
  entries: readonly DirectoryEntry[],
  exported: readonly Submission[],
  folder: string | undefined,
): readonly Submission[] {
  const taken = new Set(exported.map(({ name }) => name));
  const byStem = Map.groupBy(entries, ({ kind, name }) => (kind === 'folder' ? name : stemOf(name)));
  return [...byStem].flatMap(([stem, group]) => {
    const programs = group.filter(({ kind, name }) => kind === 'folder' || !isDocument(name));
    const documents = programs.length === 1 ? group.filter((entry) => entry !== programs[0]) : [];
    const mains = documents.length > 0 ? programs : group;
    const remarks = documents.map(({ name }) => `${name} is part of this submission`);
    return mains.map((entry) => {
      const name = mains.length === 1 && !taken.has(stem) ? stem : entry.name;
      const submission = entry.kind === 'folder' ? toSubmission(entry, folder) : { name, list: () => [entry] };
      return { ...submission, remarks, list: () => [...submission.list(), ...documents] };
    });
  });
}

function nameApart(submissions: readonly Submission[]): readonly Submission[] {
  const taken = new Set<string>();
  const distinct = submissions.map((submission) => {
    const name = findFreeName(submission.name, (each) => taken.has(printable(each)));
    taken.add(printable(name));
    return { ...submission, name };
  });
  return distinct.toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

function describeLayout(submissions: readonly Submission[]): string {
  const counts = [...Map.groupBy(submissions, ({ platform }) => platform)].map(([platform, { length }]) => {
    const layout = platform === undefined ? 'a plain folder' : `an export of ${platform}`;
    return `${layout} with ${pluralise(length, 'submission')}`;
  });
  return `Read as ${formatAll(counts)}.`;
}
