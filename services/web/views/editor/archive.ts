/** The download of the Code view: one zip file with everything that `lockstep check` needs. */
import { strToU8, zipSync } from 'fflate';
import type { Opened } from './assignment/opened.ts';
import type { Program } from './worker/messages.ts';

const assignmentFolder = 'assignment';

/** What `lockstep check` calls the assignment, in the folder of the unpacked download. */
export const argumentOf = ({ assignment, studentsCopy }: Opened): string =>
  studentsCopy === undefined ? assignment.name : `./${assignmentFolder}`;

export function writeArchive(
  { studentsCopy = new Map() }: Opened,
  { main, library }: Program,
): Uint8Array<ArrayBuffer> {
  const files = [
    main,
    library,
    ...[...studentsCopy].map(([name, text]) => ({ name: `${assignmentFolder}/${name}`, text })),
  ];
  return new Uint8Array(zipSync(Object.fromEntries(files.map(({ name, text }) => [name, strToU8(text)]))));
}
