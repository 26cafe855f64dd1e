/** Finds the assignment that a command names: a built-in one, an example, a folder, or one YAML file. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { didYouMean, matchName } from '../../../shared/core/text/names.ts';
import { printable, printableLines } from '../../../shared/core/text/printable.ts';
import { mainFileName } from '../../../shared/teaching/assignments/folder/fields.ts';
import { type FolderFiles, readAssignmentFolder } from '../../../shared/teaching/assignments/folder/reader.ts';
import { fileTooLarge, maxFileBytes } from '../../../shared/teaching/assignments/limits.ts';
import { type Assignment, assignmentNames, exampleNames } from '../../../shared/teaching/assignments/types.ts';
import { reasonOf, usageFailure } from '../../common/cli/failure.ts';
import { dockerFolder } from '../../common/package.ts';
import { isInside } from '../../common/user-files/folders.ts';
import { builtInFolder } from '../../starter/kit.ts';

export interface OpenedAssignment {
  readonly assignment: Assignment;
  /** The files that it consists of, by their names in its folder. */
  readonly files: ReadonlyMap<string, string>;
  /** Undefined if the assignment is part of Lockstep. */
  readonly path: string | undefined;
}

/** The Docker build context is the only folder in which an installed package has source files. */
export const starterFolder = join(dockerFolder, 'services', 'starter');

/** A Git checkout on Windows may have CRLF line endings. */
export const readStarterFile = (source: string): string =>
  readFileSync(join(starterFolder, source), 'utf8').replaceAll('\r\n', '\n');

/** Reads only the files that the assignment names, so the folder may also hold solutions or submissions. */
const filesIn = (folder: string): FolderFiles => ({
  get(name) {
    try {
      const path = realpathSync(join(folder, name));
      if (!isInside(realpathSync(folder), path)) return { refused: 'it is a link to a file outside the folder' };
      const stats = statSync(path);
      if (!stats.isFile()) return { refused: 'it is not a regular file' };
      if (stats.size > maxFileBytes) return fileTooLarge;
      return readFileSync(path);
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'ENOENT' ? undefined : { refused: reasonOf(error) };
    }
  },
});

function read(files: FolderFiles, path?: string, main?: string, prefix?: string): OpenedAssignment {
  const result = readAssignmentFolder(files, main, prefix);
  if (!result.ok) throw usageFailure(printableLines(result.error).join('\n'));
  for (const warning of result.warnings) console.error(printable(`Warning: ${warning}`));
  return { assignment: result.assignment, files: result.files, path };
}

/** Opens a built-in assignment or an example. */
export function openPackaged(name: string): OpenedAssignment {
  const builtIn = assignmentNames.find((each) => each === name);
  return read(
    builtIn === undefined ? filesIn(join(starterFolder, 'examples', name)) : builtInFolder(builtIn, readStarterFile),
  );
}

/**
 * A name wins over a folder of that name. Otherwise a submission could replace the assignment that an autograder checks
 * in the submission's folder.
 */
export function openAssignment(typed: string): OpenedAssignment {
  const names = [...assignmentNames, ...exampleNames];
  const name = matchName(typed, names);
  if (name !== undefined) {
    if (existsSync(join(typed, mainFileName)))
      console.error(`This is Lockstep's own ${name}. For the assignment in the folder ${typed}, write .${sep}${typed}`);
    return openPackaged(name);
  }
  if (!existsSync(typed))
    throw usageFailure(
      `There is no assignment ${typed}${didYouMean(typed, names)}. Use ${names.join(', ')}, or the path of an assignment's folder.`,
    );
  const isFolder = statSync(typed).isDirectory();
  const folder = isFolder ? typed : dirname(typed);
  const main = isFolder ? mainFileName : basename(typed);
  if (!existsSync(join(folder, main))) refuseMisnamed(folder);
  return read(filesIn(folder), typed, main, folder === '.' ? '' : join(folder, sep));
}

/** Windows hides the `.txt` that Notepad appends. */
function refuseMisnamed(folder: string): void {
  let similar: string | undefined;
  try {
    similar = readdirSync(folder).find((name) => /^assignment\.(?:ya?ml|txt)/i.test(name) && name !== mainFileName);
  } catch {
    return;
  }
  if (similar !== undefined)
    throw usageFailure(
      printable(`${folder} has no ${mainFileName}, but ${similar}. Rename that file to ${mainFileName}.`),
    );
}

export const loadAssignment = (typed: string): Assignment => openAssignment(typed).assignment;
