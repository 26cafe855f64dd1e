/** The zip file that the Code view gives for `lockstep check`. */
import { writeZip } from '../../../../shared/formats/zip.ts';
import type { Opened } from '../assignment/opened.ts';
import type { Program, SourceFile } from '../program-runner/messages.ts';

export const assignmentFolder = 'assignment';

/** What `lockstep check` calls the assignment, in the folder of the unpacked download. */
export const argumentOf = ({ assignment, studentsCopy }: Opened): string =>
  studentsCopy === undefined ? assignment.name : `./${assignmentFolder}`;

export const zipFiles = (files: readonly SourceFile[]): Promise<Uint8Array<ArrayBuffer>> =>
  writeZip(Object.fromEntries(files.map(({ name, text }) => [name, new TextEncoder().encode(text)])));

export const writeArchive = (
  { studentsCopy = new Map() }: Opened,
  { main, library }: Program,
): Promise<Uint8Array<ArrayBuffer>> =>
  zipFiles([
    main,
    library,
    ...[...studentsCopy].map(([name, text]) => ({ name: `${assignmentFolder}/${name}`, text })),
  ]);
