/** Reads the list in a student's saved work, for the web UI and for `grade`. docs/reference/formats.md describes it. */
import { type Fields, isObject, parseJson } from '../../shared/core/json.ts';
import { savedWorkFormat, savedWorkNames, versionError } from '../../shared/formats/version.ts';
import { programNameOf } from './languages.ts';
import { isFromFolder, parseProgramKey } from './program-key.ts';

/** `path` starts at the folder of the list. If the list itself has the `text`, there is no such file. */
export interface ListedText {
  readonly path: string;
  readonly text?: string;
}

export interface ListedProgram {
  readonly key: string | undefined;
  /** The name of its assignment. */
  readonly assignment: string | undefined;
  /** The name that `grade` expects, if the list tells it. */
  readonly fileName: string | undefined;
  /** `undefined` if the work is only in the other texts. */
  readonly main: ListedText | undefined;
  readonly otherTexts: readonly ListedText[];
  readonly isChosen: boolean;
  /** Whether a field is missing or wrong. The other fields can still be used. */
  readonly isDamaged: boolean;
}

export interface WorkList {
  readonly programs: readonly ListedProgram[];
  /** The web UI validates these two. */
  readonly tasks: unknown;
  readonly assignments: unknown;
  readonly problem: 'damaged' | 'later-version' | undefined;
}

/** The names that a list can have. If a folder has both, the first counts. */
export const listNames: readonly string[] = [savedWorkNames.list, '.lockstep-work.json'];

const isText = (value: unknown): value is string => typeof value === 'string';
const textOf = (value: unknown): string | undefined => (isText(value) ? value : undefined);
const textsIn = (value: unknown): readonly string[] => (Array.isArray(value) ? value.filter(isText) : []);
const areTexts = (value: unknown): boolean => Array.isArray(value) && value.every(isText);

/** Only the programs of the lab record are files. The list has all other texts, and is hidden. */
function readVersion2({ key, text, otherTexts }: Fields): ListedProgram {
  const program = isText(key) ? parseProgramKey(key) : undefined;
  const path = program && programNameOf(program.name, program.language);
  return {
    key: textOf(key),
    assignment: program?.name,
    fileName: program && isFromFolder(program.assignment) ? undefined : path,
    main: path === undefined ? undefined : { path, ...(isText(text) && { text }) },
    otherTexts: textsIn(otherTexts).map((other) => ({ path: 'other-text.txt', text: other })),
    isChosen: !isText(text),
    isDamaged: program === undefined || !areTexts(otherTexts),
  };
}

function readVersion3({ key, assignment, fileName, file, otherTexts, isChosen }: Fields): ListedProgram {
  const isFileName = isText(fileName) && /^[^/\\]+\.(?:py|mjs)$/.test(fileName);
  return {
    key: textOf(key),
    assignment: textOf(assignment),
    fileName: isFileName ? fileName : undefined,
    main: isText(file) ? { path: file } : undefined,
    otherTexts: textsIn(otherTexts).map((path) => ({ path })),
    isChosen: isChosen === true,
    isDamaged: !isFileName || !areTexts(otherTexts) || (file !== undefined && !isText(file)),
  };
}

/** `name` is one of `listNames`. It returns all that it can read, because a damaged list must cost no mark. */
export function readWorkList(name: string, text: string): WorkList {
  const list = parseJson(text);
  const { version, tasks, programs, assignments } =
    isObject(list) && list.format === savedWorkFormat.id ? list : ({} as Fields);
  const readProgram = name === savedWorkNames.list ? readVersion3 : readVersion2;
  const listed = (Array.isArray(programs) ? programs : []).map((each) => readProgram(isObject(each) ? each : {}));
  const content = { programs: listed, tasks, assignments };
  if (Number(version) > savedWorkFormat.version) return { ...content, problem: 'later-version' };
  const isWhole =
    versionError(savedWorkFormat, version) === undefined &&
    Array.isArray(programs) &&
    !listed.some(({ isDamaged }) => isDamaged);
  return { ...content, problem: isWhole ? undefined : 'damaged' };
}
