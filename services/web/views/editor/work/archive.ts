/** The zip file that the Code view gives for `lockstep check`. */
import { strToU8, zipSync } from 'fflate';
import type { Opened } from '../assignment/opened.ts';
import type { Program, SourceFile } from '../worker/messages.ts';

export const assignmentFolder = 'assignment';

/** What `lockstep check` calls the assignment, in the folder of the unpacked download. */
export const argumentOf = ({ assignment, studentsCopy }: Opened): string =>
  studentsCopy === undefined ? assignment.name : `./${assignmentFolder}`;

export const zipFiles = (files: readonly SourceFile[]): Uint8Array<ArrayBuffer> =>
  new Uint8Array(zipSync(Object.fromEntries(files.map(({ name, text }) => [name, strToU8(text)]))));

export const writeArchive = (
  { studentsCopy = new Map() }: Opened,
  { main, library }: Program,
): Uint8Array<ArrayBuffer> =>
  zipFiles([
    main,
    library,
    ...[...studentsCopy].map(([name, text]) => ({ name: `${assignmentFolder}/${name}`, text })),
  ]);
