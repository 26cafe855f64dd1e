/** Reads a student's work from the sheet's zip file, or from a download of the Code view. */
import { isObject, parseJson } from '../../../../../shared/core/json.ts';
import { formatAll } from '../../../../../shared/core/text/plural.ts';
import { savedWorkFormat, versionError } from '../../../../../shared/simulation/formats/version.ts';
import { decodeSource } from '../../../../../shared/simulation/scenario/file/source.ts';
import { mainFileName } from '../../../../../shared/teaching/assignments/folder/fields.ts';
import { programNameOf } from '../../../../starter/languages.ts';
import { openFolder } from '../../editor/assignment/opened.ts';
import { encodeAssignment } from '../../editor/assignment/url.ts';
import { assignmentFolder } from '../../editor/work/archive.ts';
import { type ProgramKey, parseProgramKey } from '../../editor/work/drafts.ts';
import { toEntries } from '../../editor/work/entries.ts';
import { packagedNames, starterProgram } from '../../editor/work/starter-files.ts';
import { languages } from '../../editor/worker/messages.ts';
import { areNumbers } from './remembered.ts';
import { openZip, Refusal, type ZipFiles } from './unzip.ts';
import { fileNameOf, restFileName, type SavedWork, type WorkProgram } from './zip-writer.ts';

/** Returns the text of a file in the folder of the work. */
type ReadFile = (name: string) => string | undefined;

const assignmentFile = `${assignmentFolder}/${mainFileName}`;
const packaged: readonly ProgramKey[] = packagedNames.flatMap((name) =>
  languages.map((language) => ({ assignment: name, name, language })),
);

/** A zip file that was unpacked and packed again often has the work in a folder. */
function findFolder(files: ZipFiles): string {
  const names = [restFileName, assignmentFile, ...packaged.map(fileNameOf)];
  const all = [...files.keys()].flatMap((path) =>
    names.filter((name) => `/${path}`.endsWith(`/${name}`)).map((name) => path.slice(0, -name.length)),
  );
  const outermost = [...new Set(all)].filter((one) => !all.some((other) => other !== one && one.startsWith(other)));
  if (outermost.length > 1)
    throw new Refusal(`it has work in several folders, such as ${formatAll(outermost.slice(0, 2))}`);
  return outermost[0] ?? '';
}

/** The editor has only one line ending. */
const forEditor = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

function readProgram(program: ProgramKey, text: string | undefined): readonly WorkProgram[] {
  const key = `${program.assignment}.${program.language}`;
  return text === undefined ? [] : [{ ...program, key, text: forEditor(text), otherTexts: [], isInRecord: true }];
}

async function readOwnAssignment(read: ReadFile): Promise<SavedWork> {
  const result = openFolder({ get: (file) => read(`${assignmentFolder}/${file}`) });
  if (!result.ok) throw new Refusal(`its assignment has a mistake (${result.error.split('\n')[0]})`);
  const { assignment, key } = result.opened;
  const { name } = assignment;
  const value = await encodeAssignment(result.opened);
  return {
    numbers: {},
    programs: languages.flatMap((language) =>
      readProgram({ assignment: key, name, language }, read(starterProgram(assignment, language).main.name)),
    ),
    assignments: value === undefined ? [] : [{ name, value }],
  };
}

const isText = (value: unknown): value is string => typeof value === 'string';

/** `inFiles` are the programs with a file of their own, which the student may have edited. */
function readRest(json: string, inFiles: readonly WorkProgram[]): SavedWork {
  const damaged = new Refusal(`its file ${restFileName} is damaged`);
  const rest = parseJson(json);
  if (!isObject(rest) || rest.format !== savedWorkFormat.id) throw damaged;
  if (versionError(savedWorkFormat, rest.version) !== undefined)
    throw Number(rest.version) > savedWorkFormat.version
      ? new Refusal('it was saved by a newer version of Lockstep, which you need to open it')
      : damaged;
  if (!areNumbers(rest.tasks) || !Array.isArray(rest.programs)) throw damaged;
  const listed = rest.programs.map((each: unknown): WorkProgram => {
    const { key, text, otherTexts } = isObject(each) ? each : {};
    const program = isText(key) ? parseProgramKey(key) : undefined;
    if (program === undefined || !Array.isArray(otherTexts) || !otherTexts.every(isText)) throw damaged;
    const own = inFiles.find((other) => other.key === key) ?? readProgram(program, isText(text) ? text : undefined)[0];
    if (own === undefined) throw new Refusal(`its file ${fileNameOf(program)} is missing`);
    return { ...own, otherTexts: otherTexts.map(forEditor), isInRecord: !isText(text) };
  });
  const added = inFiles.filter(({ key }) => !listed.some((other) => other.key === key));
  return { numbers: rest.tasks, programs: [...added, ...listed], assignments: toEntries(rest.assignments) };
}

async function readWork(file: Blob): Promise<SavedWork> {
  const files = await openZip(file);
  const folder = findFolder(files);
  const read: ReadFile = (name) => {
    const bytes = files.get(folder + name)?.();
    return bytes && decodeSource(bytes);
  };
  const rest = read(restFileName);
  const programs = packaged.flatMap((program) => readProgram(program, read(fileNameOf(program))));
  if (rest !== undefined) return readRest(rest, programs);
  const work = files.has(folder + assignmentFile)
    ? await readOwnAssignment(read)
    : { numbers: {}, programs, assignments: [] };
  // The lab sheet's own programs, which use sockets, have the same names.
  const usesLibrary = ({ language, text }: WorkProgram): boolean =>
    files.has(folder + programNameOf('lockstep', language)) || text.includes('lockstep');
  if (!work.programs.some(usesLibrary)) throw new Refusal('it has no numbers and no program for Lockstep');
  return work;
}

/** `refusal` is a clause that names the cause. */
export const readWorkZip = (file: Blob): Promise<SavedWork | { readonly refusal: string }> =>
  readWork(file).catch((error: unknown) => {
    if (error instanceof Refusal) return { refusal: error.message };
    throw error;
  });
