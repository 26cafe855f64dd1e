/** Writes the zip file with all of a student's work. docs/reference/formats.md describes it. */
import { savedWorkFormat, savedWorkNames } from '../../../../shared/formats/version.ts';
import { programNameOf } from '../../../starter/languages.ts';
import type { ProgramKey } from '../../../starter/program-key.ts';
import type { Language, SourceFile } from '../program-runner/messages.ts';
import { zipFiles } from '../programs/archive.ts';
import type { AssignmentLink } from '../programs/entries.ts';
import type { Numbers } from './remembered.ts';

export interface WorkProgram extends ProgramKey {
  readonly key: string;
  /** The name that `grade` expects. `undefined` if an opened zip file does not tell it. */
  readonly fileName: string | undefined;
  /** `undefined` if the editor has only the skeleton, and the work is in the other texts. */
  readonly text: string | undefined;
  readonly otherTexts: readonly string[];
  /** Whether the lab record takes this language for the assignment. */
  readonly isChosen: boolean;
}

/**
 * A file that was not opened as it is. One that is `missing` is only in the list, and one that is `unknown` is only in
 * the zip file. One that is `not-utf8` was opened, and so were the readable parts of a `damaged-list`.
 */
export type FileProblem =
  | { readonly kind: 'missing' | 'unknown' | 'not-utf8' | 'damaged-list'; readonly path: string }
  | { readonly kind: 'unreadable'; readonly path: string; readonly reason: string };

export interface SavedWork {
  readonly numbers: Numbers;
  /** If several need one file name, the first is at the top of the zip file. */
  readonly programs: readonly WorkProgram[];
  readonly assignments: readonly AssignmentLink[];
  /** Only for an opened zip file, and never empty. */
  readonly problems?: readonly FileProblem[];
}

/** The page has them from the start, so that a student can still save after the cluster has stopped. */
const libraries = import.meta.glob<string>('../../../starter/{python,javascript}/lockstep.{py,mjs}', {
  query: '?raw',
  import: 'default',
  eager: true,
});

function libraryOf(language: Language): SourceFile {
  const name = programNameOf('lockstep', language);
  return { name, text: libraries[`../../../starter/${language}/${name}`] as string };
}

export function writeWorkZip({ numbers, programs, assignments }: SavedWork): Promise<Uint8Array<ArrayBuffer>> {
  const files: SourceFile[] = [];
  let otherTextCount = 0;

  // Windows and macOS ignore the case of a name.
  const isFree = (path: string): boolean => files.every(({ name }) => name.toLowerCase() !== path.toLowerCase());
  function addProgram({ name, language }: WorkProgram, fileName: string, text: string): string {
    let folder = '';
    for (let count = 1; !isFree(folder + fileName); count += 1)
      folder = `${savedWorkNames.morePrograms}/${name}${count === 1 ? '' : `-${count}`}/`;
    const library = libraryOf(language);
    files.push({ name: folder + fileName, text }, { ...library, name: folder + library.name });
    return folder + fileName;
  }
  /** `grade` would take `ring.txt` or `ring.py.txt` for `ring.py`. */
  function addOtherText(fileName: string, text: string): string {
    otherTextCount += 1;
    const name = `${savedWorkNames.otherTexts}/${otherTextCount}-${fileName.replaceAll('.', '-')}.txt`;
    files.push({ name, text });
    return name;
  }

  const listed = programs.map((program) => {
    const { key, name, language, fileName = programNameOf(name, language), text, otherTexts, isChosen } = program;
    return {
      key,
      assignment: name,
      fileName,
      file: text === undefined ? undefined : addProgram(program, fileName, text),
      otherTexts: otherTexts.map((other) => addOtherText(fileName, other)),
      isChosen,
    };
  });
  const { id: format, version } = savedWorkFormat;
  const list = JSON.stringify({ format, version, tasks: numbers, programs: listed, assignments }, null, 2);
  return zipFiles([...files, { name: savedWorkNames.list, text: list }]);
}
