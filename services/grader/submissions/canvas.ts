/**
 * Finds the submissions in an export of Canvas, which puts the files of all students into one folder:
 *
 *     NAME_USERID_FILEID_FILE, with LATE_ after the name if the submission was late
 *
 * A student's own name, such as `cs_101_2101_amal.py`, can have this form too. To read it as Canvas' would join several
 * students, so the names of the whole class decide together.
 */
import { basename, extname } from 'node:path';
import { usageFailure } from '../../common/cli/failure.ts';
import { isSourceName } from '../../common/program/start-failure.ts';
import { type DirectoryEntry, rename, stemOf } from './entries.ts';
import { formatNames, isDocument, isLibrary, isZipName } from './file-names.ts';
import { findOnlyCandidate } from './labs.ts';
import { holdsProgram } from './nesting.ts';
import type { Submission } from './platforms.ts';

interface CanvasFile {
  readonly entry: DirectoryEntry;
  /** With the underscore after it. It is empty if the assignment is anonymous. */
  readonly name: string;
  readonly isLate: boolean;
  readonly user: string;
  /** Typed text and a link have no id. */
  readonly id: string | undefined;
  readonly file: string;
}

/** The files of one user. */
type Group = readonly [CanvasFile, ...CanvasFile[]];

const canvasName =
  /^(?<name>[^\s.]*?_)??(?<late>LATE_)?(?<user>\d+|anon_[a-zA-Z\d]{5})_(?:(?<id>\d+)_(?<file>.+)|(?<page>(?:text|link)\.html))$/s;

/** `skipped` is the length of a start that belongs to the name, even if it has a number. */
function parseName(entry: DirectoryEntry, skipped = 0): CanvasFile | undefined {
  const match = entry.kind === 'folder' ? undefined : canvasName.exec(entry.name.slice(skipped));
  const { name = '', late, user = '', id, page, file = page } = match?.groups ?? {};
  if (file === undefined) return undefined;
  return { entry, name: entry.name.slice(0, skipped) + name, isLate: late !== undefined, user, id, file };
}

const groupByUser = (files: readonly CanvasFile[]): readonly Group[] =>
  [...Map.groupBy(files, ({ name, user }) => name + user).values()] as unknown as readonly Group[];

/** The name of a group may end with a number, as in `team_2`. Then the next two numbers are the ids. */
function skipGroupNumber(group: Group): readonly CanvasFile[] {
  const [{ name, user, id, isLate }] = group;
  const shifted = group.flatMap(({ entry }) => parseName(entry, `${name}${user}_`.length) ?? []);
  const hasOneUser = shifted.length === group.length && shifted.every((each) => each.user === id);
  return hasOneUser && !isLate && (group.length > 1 || user.length <= 2) ? shifted : group;
}

/** If a student uploads `node.py` again, Canvas names it `node-1.py`. After seven times it appends a UUID instead. */
const originalNameOf = (file: string): string =>
  stemOf(file).replace(/(?<=.)-(?:\d{1,2}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/, '') + extname(file);

/** Canvas writes names in lower case, gives a user one name, and gives a file one id. */
function findImpossible(groups: readonly Group[]): readonly Group[] {
  const byUser = Map.groupBy(groups, ([{ user }]) => user);
  const byId = Map.groupBy(groups.flat(), ({ id }) => id);
  return groups.filter((group) => {
    const [{ name, user }] = group;
    return (
      name !== name.toLowerCase() ||
      byUser.get(user)?.length !== 1 ||
      new Set(group.map(({ file, isLate }) => `${isLate} ${file}`)).size < group.length ||
      group.some(({ id, file }) => id !== undefined && byId.get(id)?.some((other) => other.file !== file))
    );
  });
}

const ownFilesOf = (group: Group): readonly string[] =>
  group.flatMap(({ id, file }) => (id === undefined || isLibrary(originalNameOf(file)) ? [] : [originalNameOf(file)]));

/** The groups with several programs or several documents, apart from the files that most users have. */
function findCrowded(groups: readonly Group[]): readonly Group[] {
  const users = Map.groupBy(groups.flatMap(ownFilesOf), (file) => file.toLowerCase());
  const isCommon = (file: string): boolean =>
    (users.get(file.toLowerCase())?.length ?? 0) > Math.max(1, groups.length / 2);
  return groups.filter((group) => {
    const kinds = ownFilesOf(group)
      .filter((file) => !isCommon(file))
      .map(isDocument);
    return new Set(kinds).size < kinds.length;
  });
}

/** No student writes these into a name. */
const isMarkedByCanvas = ({ isLate, user, id }: CanvasFile): boolean =>
  isLate || user.startsWith('anon') || id === undefined;

/** Whether the files are one program for this lab, with its modules and with programs for other labs. */
async function hasOneCandidate(group: Group, wanted: string | undefined): Promise<boolean> {
  const programs: (readonly string[])[] = [];
  for (const { entry, file } of group)
    if (await holdsProgram(rename(entry, file), wanted)) programs.push([originalNameOf(file)]);
  return findOnlyCandidate(programs, wanted) !== undefined;
}

/**
 * Returns a group that may be a course and not a student. In a real export the users have different names, and most
 * files are those of users with one program.
 */
async function findDoubtful(groups: readonly Group[], wanted: string | undefined): Promise<Group | undefined> {
  const unclear = new Set<Group>();
  for (const group of groups)
    if (ownFilesOf(group).length > 1 && !group.some(isMarkedByCanvas) && !(await hasOneCandidate(group, wanted)))
      unclear.add(group);
  const crowded = findCrowded(groups).filter((group) => unclear.has(group));
  if (crowded.flat().length >= groups.flat().length / 2 && !groups.flat().some(isMarkedByCanvas)) return crowded[0];
  const byName = Map.groupBy(groups, ([{ name, user }]) => (user.startsWith('anon') ? user : name));
  const sameName = byName.values().find(({ length }) => length > groups.length / 2);
  return sameName?.find((group) => unclear.has(group));
}

const describe = (group: Group): string =>
  formatNames(
    group.map(({ entry }) => entry.name),
    3,
  );

/** Takes the entries that it has used out of `rest`. Throws if the names are in doubt, unless `isCertain`. */
export async function takeCanvasSubmissions(
  rest: Set<DirectoryEntry>,
  wanted: string | undefined,
  isCertain: boolean,
  warn: (message: string) => void,
): Promise<readonly Submission[]> {
  const groups = groupByUser(
    groupByUser([...rest].flatMap((entry) => parseName(entry) ?? [])).flatMap(skipGroupNumber),
  );
  if (!isCertain) {
    const impossible = findImpossible(groups);
    const doubtful =
      impossible.length > 0
        ? groups.find((group) => group.length > 1 && !impossible.includes(group))
        : await findDoubtful(groups, wanted);
    if (doubtful !== undefined)
      throw usageFailure(
        `These files may be from one student in an export of Canvas, or from several students: ${describe(doubtful)}\n` +
          'For an export of Canvas, add --layout canvas. If each file is a submission, add --layout entries.',
      );
    if (impossible.length > 0) return [];
    for (const group of findCrowded(groups).slice(0, 5)) warn(`Read as the files of one student: ${describe(group)}`);
  }
  for (const { entry } of groups.flat()) rest.delete(entry);
  return Array.fromAsync(groups, (group) => toSubmission(group, wanted));
}

interface Attempt {
  readonly files: readonly CanvasFile[];
  /** The names of files that may be attempts at one program, or different programs. */
  readonly rivals: readonly string[];
}

/**
 * A second export that is unpacked over the first leaves two attempts. A late program replaces one that came in time.
 * Of the versions of a file, the latest has the highest id. But the number in `ring-2.py` may be the student's own.
 */
async function findLatestAttempt(group: Group, wanted: string | undefined): Promise<Attempt> {
  const isCode = ({ file }: CanvasFile): boolean => isSourceName(file) || isZipName(file);
  const isWanted = (file: string): boolean => [file, `${stemOf(file)}.*`].includes(basename(wanted ?? ''));
  // If the command names `lab-1.py`, then `lab-2.py` is another file and not a version.
  const nameOf = ({ file }: CanvasFile): string => (isWanted(file) ? file : originalNameOf(file));
  const hasLateProgram = group.some((each) => each.isLate && isCode(each) && !isLibrary(each.file));
  const files = new Set(group.filter(({ isLate }) => isLate || !hasLateProgram));
  const byName = Map.groupBy([...files].filter(isCode), nameOf);
  const hasOneProgram = [...byName].flatMap(([name, versions]) => (isWanted(name) ? versions : [])).length === 1;
  const rivals: string[] = [];
  for (const [name, versions] of byName) {
    const names = new Set(versions.map(({ file }) => file));
    if (versions.length === 1 || (hasOneProgram && !names.has(name))) continue;
    if (names.size > 1 && !isLibrary(name)) rivals.push(...names);
    const programs: CanvasFile[] = [];
    for (const each of versions) if (await holdsProgram(rename(each.entry, each.file), undefined)) programs.push(each);
    const latest = Math.max(
      ...(programs.length > 0 && names.size > 1 ? programs : versions).map(({ id }) => Number(id)),
    );
    for (const each of versions) if (Number(each.id) < latest) files.delete(each);
  }
  return { files: [...files], rivals };
}

async function toSubmission(all: Group, wanted: string | undefined): Promise<Submission> {
  const [{ name, user }] = all;
  const { files: group, rivals } = await findLatestAttempt(all, wanted);
  const remarks = group.some(({ isLate }) => isLate) ? ['Canvas marks the submission as late'] : [];
  const earlier = all.filter((each) => !group.includes(each)).map(({ file }) => file);
  if (earlier.length > 0) remarks.push(`the latest upload was graded, without the earlier ${formatNames(earlier)}`);
  const entries = group.map(({ entry, file }) => {
    const original = originalNameOf(file);
    if (original === file || group.filter((other) => originalNameOf(other.file) === original).length > 1)
      return rename(entry, file);
    remarks.push(`${file} was renamed to ${original}`);
    return rename(entry, original);
  });
  const fileIds = new Map(group.flatMap(({ file, id }) => (id === undefined ? [] : [[file, id] as const])));
  const author = { name: name.slice(0, -1), id: user, fileIds };
  const doubt =
    rivals.length > 0
      ? `it is not clear which of ${formatNames(rivals)} is meant. Keep one, and grade again`
      : undefined;
  return { name: name + user, platform: 'Canvas', author, remarks, doubt, list: () => entries };
}
