/**
 * Finds the submissions in the exports of learning platforms whose names cannot be mistaken for a student's own:
 *
 *     Moodle       NAME_ID_assignsubmission_file/FILE, or NAME_ID_assignsubmission_file_FILE
 *     Blackboard   ASSIGNMENT_USER_attempt_DATE_FILE, beside ASSIGNMENT_USER_attempt_DATE.txt
 *     Gradescope   assignment_ID_export/submission_ID/FILE, beside submission_metadata.yml
 *
 * Each function takes the entries that it has used out of `rest`.
 */
import { join } from 'node:path';
import { buffer as readBytes } from 'node:stream/consumers';
import { decodeText } from '../../../shared/formats/text.ts';
import { reasonOf } from '../../common/cli/failure.ts';
import { type DirectoryEntry, type FolderEntry, rename } from './entries.ts';

export type Platform = 'Moodle' | 'Canvas' | 'Blackboard' | 'Gradescope';

export interface Submission {
  /** No other submission has this name. It can be the name of a file. */
  readonly name: string;
  /** What the lecturer should know about the submission, as clauses without a full stop. */
  readonly remarks: readonly string[];
  /** Why `list` may have the wrong program, as a clause. Only a full score is then certain. */
  readonly doubt?: string | undefined;
  /** The real path of the submission, if it is a folder outside a zip file. */
  readonly folder?: string;
  readonly platform?: Platform;
  readonly author?: Author;
  list(): readonly DirectoryEntry[];
}

/** A student or a group, as the names in an export of Moodle or Canvas give them. */
export interface Author {
  readonly name: string;
  readonly id: string;
  /** Canvas' id of each submitted file, by its name. */
  readonly fileIds?: ReadonlyMap<string, string>;
}

const metadataName = 'submission_metadata.yml';
const maxMetadataBytes = 100e6;
const moodleName = /^(?<student>.+_assignsubmission)_(?<plugin>[a-z]+)_?(?<file>.*)$/s;
/** Blackboard translates the word `attempt`. */
const blackboardName = /^(?<student>.+?_.+?)_(?<word>[^_\d]+)_(?<date>\d{4}(?:-\d\d){5})(?:_(?<file>.+)|\.txt)$/s;

/**
 * In a student's own name, such as `lab_6_amal_DATE_ring.py`, the word before the date may be the student. So a
 * translation counts only in the text file that Blackboard writes for each attempt.
 */
function findAttemptWord({ name }: DirectoryEntry): string | undefined {
  const { word, file } = blackboardName.exec(name)?.groups ?? {};
  return word === 'attempt' || file === undefined ? word : undefined;
}

export const hasPlatformName = (entry: DirectoryEntry): boolean =>
  entry.name === metadataName || moodleName.test(entry.name) || findAttemptWord(entry) !== undefined;

/** `parent` is the real path of the folder's parent, or `undefined` in a zip file. */
export function toSubmission({ name, target, list }: FolderEntry, parent: string | undefined): Submission {
  return { name, remarks: [], list, ...(parent !== undefined && { folder: target ?? join(parent, name) }) };
}

/**
 * Moodle has one folder for the files of a student, and another one for text that the student typed. Both belong to one
 * submission.
 */
export function takeMoodleSubmissions(rest: Set<DirectoryEntry>, parent: string | undefined): readonly Submission[] {
  const matches = [...rest].flatMap((entry) => {
    const { student, file = '' } = moodleName.exec(entry.name)?.groups ?? {};
    return student === undefined || (entry.kind === 'folder' && file !== '') ? [] : [{ entry, student, file }];
  });
  for (const { entry } of matches) rest.delete(entry);
  return [...Map.groupBy(matches, ({ student }) => student)].map(([student, group]) => {
    const folders = group.flatMap(({ entry }) => (entry.kind === 'folder' ? [entry] : []));
    const main = folders.find(({ name }) => /_file_?$/.test(name)) ?? folders[0];
    const others = group.filter(({ entry }) => entry !== main).map(({ entry, file }) => rename(entry, file));
    const submission = main === undefined ? { name: `${student}_file`, list: () => [] } : toSubmission(main, parent);
    // The students who are in no group have a name without an id.
    const [, name = '', id = ''] = /^(.*?)(?:_(\d+))?_assignsubmission$/s.exec(student) ?? [];
    return {
      ...submission,
      platform: 'Moodle',
      author: { name, id },
      remarks: folders.filter((each) => each !== main).map((each) => `${each.name} is part of this submission`),
      list: () => [...submission.list(), ...others],
    };
  });
}

/** An export may have all attempts of a student. The last one counts. */
export function takeBlackboardSubmissions(rest: Set<DirectoryEntry>): readonly Submission[] {
  const words = new Set([...rest].flatMap((entry) => findAttemptWord(entry) ?? []));
  const [attempt] = words.size === 1 ? words : ['attempt'];
  const matches = [...rest].flatMap((entry) => {
    const { student, word, date = '', file = 'attempt.txt' } = blackboardName.exec(entry.name)?.groups ?? {};
    return student === undefined || word !== attempt ? [] : [{ entry, student, date, file }];
  });
  for (const { entry } of matches) rest.delete(entry);
  return [...Map.groupBy(matches, ({ student }) => student)].map(([name, group]) => {
    const dates = [...new Set(group.map(({ date }) => date))].toSorted();
    const entries = group.filter(({ date }) => date === dates.at(-1)).map(({ entry, file }) => rename(entry, file));
    const remarks = dates.length > 1 ? [`the last of ${dates.length} attempts was graded`] : [];
    return { name, platform: 'Blackboard', remarks, list: () => entries };
  });
}

/** The name of a folder is only a number, so a remark names its students. A student may have no folder. */
export async function takeGradescopeSubmissions(
  rest: Set<DirectoryEntry>,
  parent: string | undefined,
  warn: (message: string) => void,
): Promise<readonly Submission[]> {
  const metadata = [...rest].find(({ name }) => name === metadataName);
  if (metadata === undefined) return [];
  rest.delete(metadata);
  const submitters = await readSubmitters(metadata).catch((error: unknown) => {
    const reason =
      error instanceof TypeError
        ? 'it does not list :submitters for each submission'
        : reasonOf(error).split('\n', 1)[0];
    warn(`The notes will not name the students, because ${metadataName} cannot be read: ${reason}`);
    return [];
  });
  const entries = new Map([...rest].map((entry) => [entry.name, entry]));
  return submitters.map(([name, students]) => {
    const entry = entries.get(name);
    if (entry !== undefined) rest.delete(entry);
    const submission =
      entry?.kind === 'folder' ? toSubmission(entry, parent) : { name, list: () => (entry ? [entry] : []) };
    return { ...submission, platform: 'Gradescope', remarks: [`submitted by ${students}`] };
  });
}

async function readSubmitters(
  metadata: DirectoryEntry,
): Promise<readonly (readonly [folder: string, students: string])[]> {
  type Submitter = Readonly<Partial<Record<':name' | ':sid' | ':email', string>>>;
  const describe = (who: Submitter): string => [who[':name'], who[':sid'], who[':email']].filter(Boolean).join(' ');
  if (metadata.kind !== 'file' || metadata.bytes > maxMetadataBytes)
    throw new Error(`it is not a file of at most ${maxMetadataBytes / 1e6} MB`);
  const { parseYaml } = await import('../../../shared/scenarios/file/yaml.ts');
  // Some exports end a YAML document between two submissions.
  const text = decodeText(await readBytes(metadata.read())).replaceAll(/^\.\.\.\r?$/gm, '');
  // The failsafe schema reads every value as text, so a student number keeps its leading zeros.
  const document = parseYaml(text, { schema: 'failsafe', logLevel: 'error' });
  const records: Readonly<Record<string, { readonly ':submitters': readonly Submitter[] }>> = document.toJS({
    maxAliasCount: -1,
  });
  return Object.entries(records)
    .filter(([name]) => /^\w[\w.-]*$/.test(name))
    .map(([name, record]) => [name, record[':submitters'].map(describe).join(' and ')]);
}
