/** Writes the zip file with all of a student's work. docs/reference/formats.md describes it. */
import { savedWorkFormat } from '../../../../../shared/simulation/formats/version.ts';
import { programNameOf } from '../../../../starter/languages.ts';
import { zipFiles } from '../../editor/work/archive.ts';
import type { ProgramKey } from '../../editor/work/drafts.ts';
import type { Entry } from '../../editor/work/entries.ts';
import type { Language, SourceFile } from '../../editor/worker/messages.ts';
import type { Numbers } from './remembered.ts';

export interface WorkProgram extends ProgramKey {
  readonly key: string;
  readonly text: string;
  readonly otherTexts: readonly string[];
  readonly isInRecord: boolean;
}

export interface SavedWork {
  readonly numbers: Numbers;
  readonly programs: readonly WorkProgram[];
  readonly assignments: readonly Entry[];
}

/** It has all but the programs of the record. The dot hides it from `grade`, also from that of earlier releases. */
export const restFileName = '.lockstep-work.json';

/** The page has them from the start, so that a student can still save after the cluster has stopped. */
const libraries = import.meta.glob<string>('../../../../starter/{python,javascript}/lockstep.{py,mjs}', {
  query: '?raw',
  import: 'default',
  eager: true,
});

function libraryOf(language: Language): SourceFile {
  const name = programNameOf('lockstep', language);
  return { name, text: libraries[`../../../../starter/${language}/${name}`] as string };
}

export const fileNameOf = ({ name, language }: ProgramKey): string => programNameOf(name, language);

export function writeWorkZip({ numbers, programs, assignments }: SavedWork): Uint8Array<ArrayBuffer> {
  const rest = {
    format: savedWorkFormat.id,
    version: savedWorkFormat.version,
    tasks: numbers,
    programs: programs.map(({ key, text, otherTexts, isInRecord }) => ({
      key,
      ...(!isInRecord && { text }),
      otherTexts,
    })),
    assignments,
  };
  return zipFiles([
    ...programs
      .filter(({ isInRecord }) => isInRecord)
      .flatMap((program) => [{ name: fileNameOf(program), text: program.text }, libraryOf(program.language)]),
    { name: restFileName, text: JSON.stringify(rest, null, 2) },
  ]);
}
