/** Recognises the files that `grade` has written for an upload. */
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { fileKinds } from '../file-kinds.ts';
import type { FileKind } from '../output.ts';
import { isZipName } from './file-names.ts';

/** Canvas gets a report in a zip file of its own, if the student has submitted one. */
const hasOnlyReports = (zip: Uint8Array): boolean =>
  Object.entries(unzipSync(zip)).every(([name, bytes]) =>
    isZipName(name)
      ? hasOnlyReports(bytes)
      : fileKinds.studentReport.matches(strFromU8(bytes.subarray(0, 1_000)), name),
  );

export const feedbackKind: FileKind = {
  noun: 'a zip file of reports',
  matches(_, path) {
    try {
      return hasOnlyReports(readFileSync(path));
    } catch {
      return false;
    }
  },
};

const findFirstWord = (start: string): string | undefined => /\p{L}+/u.exec(start)?.[0];

/** A filled gradebook begins with the same title as `header`, the first row of the gradebook. */
export const filledGradebookKind = (header: readonly string[]): FileKind => ({
  noun: 'a filled gradebook',
  matches: (start) => findFirstWord(start) === findFirstWord(header.join()),
});
