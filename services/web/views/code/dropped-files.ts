/** Reads the files that are dropped on the Code view, and finds the assignment of each program. */
import { decodeWindowsText, notUtf8 } from '../../../../shared/formats/text.ts';
import { readContent } from '../../coursework/assignment/chosen-files.ts';
import type { Opened } from '../../coursework/assignment/opened.ts';
import type { Language } from '../../coursework/program-runner/messages.ts';
import { starterProgram } from '../../coursework/programs/starter-files.ts';
import { forEditor, isWorthNaming } from '../../coursework/saved-work/work-folder.ts';

export interface DroppedProgram {
  readonly name: string;
  readonly language: Language;
  readonly text: string;
  /** The key of its assignment, or `undefined` if the user must choose one. */
  readonly assignment: string | undefined;
}

export interface RefusedFile {
  readonly name: string;
  /** A clause that names the cause. */
  readonly refused: string;
}

export interface Drop {
  readonly programs: readonly DroppedProgram[];
  readonly refusals: readonly RefusedFile[];
}

export interface Editor {
  readonly assignments: readonly Opened[];
  /** The key of the assignment that the editor shows. */
  readonly shown: string;
  readonly language: Language;
}

/** Saved work has another version of `ring.py` as `1-ring-py.txt`. */
const originalNameOf = (name: string): string => name.replace(/^\d+-(.+)-(py|mjs)\.txt$/i, '$1.$2');

/** A browser saves a second `ring.py` as `ring (1).py`. */
const stemOf = (name: string): string =>
  name
    .replace(/(?: ?\(\d+\))?\.\w+$/, '')
    .replaceAll('-', '_')
    .toLowerCase();

function languageOf(name: string, editor: Editor): Language {
  if (/\.txt$/i.test(name)) return editor.language;
  return /\.py$/i.test(name) ? 'python' : 'javascript';
}

function findAssignment(name: string, language: Language, editor: Editor, isAlone: boolean): string | undefined {
  const keys = editor.assignments
    .filter(({ assignment }) => stemOf(starterProgram(assignment, language).main.name) === stemOf(name))
    .map(({ key }) => key);
  if (keys.includes(editor.shown) || (keys.length === 0 && isAlone)) return editor.shown;
  return keys.length === 1 ? keys[0] : undefined;
}

async function readText(file: File): Promise<{ readonly name: string; readonly text: string } | RefusedFile> {
  const { name } = file;
  if (!/\.(?:py|m?js|txt)$/i.test(name)) return { name, refused: 'it is not a program in Python or JavaScript' };
  if (!isWorthNaming(name)) return { name, refused: 'it is Lockstep’s library or a hidden file' };
  const content = await readContent(file);
  if ('refused' in content) return { name, refused: content.refused };
  const text = forEditor(decodeWindowsText(content));
  return text.includes('\0') ? { name, refused: notUtf8 } : { name, text };
}

export async function readDrop(files: readonly File[], editor: Editor): Promise<Drop> {
  const read = await Promise.all(files.map(readText));
  const texts = read.filter((file) => 'text' in file);
  const programs = texts.map(({ name, text }): DroppedProgram => {
    const original = originalNameOf(name);
    const language = languageOf(original, editor);
    return { name, language, text, assignment: findAssignment(original, language, editor, texts.length === 1) };
  });
  const hasRival = (program: DroppedProgram): boolean =>
    programs.some(
      (other) => other !== program && other.assignment === program.assignment && other.language === program.language,
    );
  return {
    programs: programs.map((program) => (hasRival(program) ? { ...program, assignment: undefined } : program)),
    refusals: read.filter((file) => 'refused' in file),
  };
}
