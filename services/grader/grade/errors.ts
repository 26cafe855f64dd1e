/**
 * Reads the error in what a compiler or a program printed. A program chooses its own output, and may know a seed. So a
 * description takes only the error's type and place from the output, and only if they exist.
 */
import { readFileSync, statSync } from 'node:fs';
import { basename, relative, sep } from 'node:path';
import { printable } from '../../../shared/core/text/printable.ts';
import { decodeText } from '../../../shared/formats/text.ts';
import { isSourceName } from '../../common/program/start-failure.ts';
import { maxSourceBytes } from '../submissions/by-name.ts';
import { isLibrary, isPackageFolder } from '../submissions/file-names.ts';
import { walk } from '../submissions/walk.ts';

/** The student's own source files, by their names. */
export type Sources = ReadonlyMap<string, string>;

/** Call this before the program runs, because it can change its files. */
export function readSources(folder: string): Sources {
  const isOwn = (path: string): boolean =>
    isSourceName(path) && !isLibrary(path) && !relative(folder, path).split(sep).some(isPackageFolder);
  const paths = [...walk(folder)].flatMap(([path, entry]) => (entry.isFile() && isOwn(path) ? path : []));
  // Of two files with one name, the program is the one that is nearer to the folder.
  const small = paths.filter((path) => statSync(path).size <= maxSourceBytes).toSorted((a, b) => b.length - a.length);
  return new Map(small.map((path) => [basename(path), decodeText(readFileSync(path))]));
}

const pythonPlace = /^ *File "(?:.*[/\\])?(.+\.py)", line (\d+)/gm;
const otherPlace = /([^\s/\\():]+\.(?:[cm]?[jt]s|java|[ch]|[ch]pp|cc)):(\d+)\b(?!(?::\d+)?: (?:warning|note))/g;

/** The innermost line of the student's own files. Python names it last, and the other languages first. */
function findPlace(output: string, sources: Sources): string | undefined {
  const places = [...[...output.matchAll(pythonPlace)].toReversed(), ...output.matchAll(otherPlace)];
  for (const [, file = '', number] of places) {
    const text = sources.get(file)?.split('\n')[Number(number) - 1];
    if (text !== undefined) return printable(`${file}, line ${Number(number)}: ${text.trim().slice(0, 200)}`);
  }
  return undefined;
}

/** Such as `AttributeError: 'set' object has no attribute 'delete'`. Only the lecturer may see it. */
export const findErrorLine = (output: string): string | undefined =>
  output.match(/^(?:Exception in thread "main" )?[\w.]*(?:Error|Exception|StopIteration)\b.{0,300}/gm)?.at(-1);

/** Those of Python, JavaScript, Java and Lockstep's libraries, without the ending `Error` or `Exception`. */
const standardTypes = new Set(
  `Assertion Attribute EOF FileNotFound Import Indentation Index JSONDecode Key Memory ModuleNotFound Name NotImplemented OS
  Overflow Permission Recursion Runtime Statistics StopIteration Syntax Tab Type UnboundLocal Value ZeroDivision Range
  Reference Arithmetic ArrayIndexOutOfBounds ClassCast ConcurrentModification IllegalArgument IllegalState IndexOutOfBounds
  InputMismatch NegativeArraySize NoSuchElement NullPointer NumberFormat OutOfMemory StackOverflow StringIndexOutOfBounds
  UnsupportedOperation Lockstep`.split(/\s+/),
);

function findType(output: string, sources: Sources): string | undefined {
  const type = /(\w+)(?: \[\w+\])?(?::|$)/.exec(findErrorLine(output) ?? '')?.[1];
  if (type === undefined) return undefined;
  const stem = type.replace(/(?:Error|Exception)$/, '');
  if (stem === '' || standardTypes.has(stem)) return type;
  const declaration = new RegExp(`\\bclass ${type}\\b`);
  return sources.values().some((text) => declaration.test(text)) ? type : undefined;
}

/** Such as `AttributeError in ring.py, line 13: self.alive.delete(peer)`. A report with secret seeds may show it. */
export function describeError(output: string, sources: Sources): string | undefined {
  const type = findType(output, sources);
  const place = findPlace(output, sources);
  if (place === undefined) return type;
  return type === undefined ? `See ${place}` : `${type} in ${place}`;
}

/** The program may work on a computer that has this module, package, header or library. */
export const lacksPackage = (output: string): boolean =>
  /^ModuleNotFoundError\b|MODULE_NOT_FOUND|cannot open shared object|error: package \S+ does not exist|fatal error: .*(?:No such file|not found)|cannot find -l/m.test(
    output,
  );

const isLinkError = (output: string): boolean => /undefined (?:reference|symbol)|multiple definition/i.test(output);

/**
 * Whether the student is certainly to blame for a failed build or start. `isOwnCommand` says that Lockstep chose the
 * commands. The lecturer's may lack an option or a file.
 */
export function isStudentsError(
  step: 'build' | 'start',
  output: string,
  sources: Sources,
  isOwnCommand: boolean,
): boolean {
  if (lacksPackage(output)) return false;
  if (isLinkError(output)) return isOwnCommand;
  if (findPlace(output, sources) !== undefined) return true;
  return isOwnCommand && step === 'start' && !/main class|main method/i.test(output);
}
