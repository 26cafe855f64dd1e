/** What the lecturer's commands say about the files of a submission. */
import { existsSync } from 'node:fs';
import { isAbsolute, posix, resolve } from 'node:path';
import { withForwardSlashes } from '../../common/platform.ts';
import { type ProgramCommand, quoteArgument } from '../../common/program/command.ts';
import { isSourceName, listWords as listTypedWords } from '../../common/program/start-failure.ts';

export interface Commands {
  readonly command: ProgramCommand;
  readonly build?: string;
}

/** The paths of a submission have forward slashes on every system. */
const listWords = (command: ProgramCommand): readonly string[] => listTypedWords(command).map(withForwardSlashes);

export const listAllWords = ({ command, build }: Commands): readonly string[] =>
  [build ?? [], command].flatMap(listWords);

export const isLocal = (word: string): boolean =>
  !isAbsolute(word) && !word.split('/').includes('..') && !/^[-~]|\$/.test(word);

/** Returns the file that the lecturer expects in each submission, such as `bully.py`, `src/*.java` or `Makefile`. */
export function findWantedFile({ command, build }: Commands): string | undefined {
  const buildWords = listWords(build ?? []);
  const words = listWords(command);
  const findSource = (all: readonly string[]): string | undefined =>
    all.find((word) => isLocal(word) && isSourceName(word) && !word.includes('**'));
  const executable = words[0]?.includes('/') && isLocal(words[0]) ? words[0] : undefined;
  const makefile = buildWords.join() === 'make' ? 'Makefile' : undefined;
  const wanted =
    build === undefined ? (findSource(words) ?? executable) : (findSource(buildWords) ?? makefile ?? findSource(words));
  return wanted && posix.normalize(wanted);
}

export function findInterpreter(name: string): 'python3' | 'node' | undefined {
  if (/\.py$/i.test(name)) return 'python3';
  return /\.[cm]?[jt]s$/i.test(name) ? 'node' : undefined;
}

const isInterpreter = (word = ''): boolean => /^(?:python[\d.]*|py|node)(?:\.exe)?$/i.test(posix.basename(word));

/** Whether the commands need no compiler. */
export const isPythonOrNode = ({ command, build }: Commands): boolean =>
  build === undefined && isInterpreter(listWords(command)[0]);

/**
 * Returns a command for the file `name`, if the lecturer's command is only Python or Node and a file. Any other word may
 * start a sandbox or restrict the program, and no program must run without that. Python's `-u` and `-3` restrict nothing.
 */
export function commandInOtherLanguage(name: string, { command, build }: Commands): ProgramCommand | undefined {
  const [executable, file = '-', ...others] = listWords(command).filter((word) => !/^-(?:u|3[\d.]*)$/.test(word));
  if (!isInterpreter(executable) || !isLocal(file) || others.length > 0 || build !== undefined) return undefined;
  const interpreter = findInterpreter(name);
  return interpreter && [interpreter === 'node' ? process.execPath : interpreter, `./${name}`];
}

/** Returns the same command for another file of the same folder. `name` must need no quotes. */
export function replaceFileName(command: ProgramCommand, old: string, name: string): ProgramCommand {
  const replace = (text: string): string =>
    text.replaceAll(/[^\s/\\'"=;&|<>()]+/g, (word) => (word === old ? name : word));
  return typeof command === 'string' ? replace(command) : command.map(replace);
}

/** Returns the words that may be folders, such as `lab2` in `python3 lab2/ring.py` or in `make -C lab2`. */
export const listNamedFolders = (commands: Commands): readonly string[] =>
  listAllWords(commands)
    .filter(isLocal)
    .flatMap((word) => (isSourceName(word) ? posix.dirname(word).split('/') : word.split(/[/.]/)));

/**
 * A command runs in a copy. A path in it such as `../../start.sh` still means the file beside the original `folder`.
 */
export function resolveOuterPaths<Command extends ProgramCommand>(command: Command, folder: string): Command {
  const replace = (text: string, pattern: RegExp, quote: (path: string) => string): string =>
    text.replaceAll(pattern, (path) => (existsSync(resolve(folder, path)) ? quote(resolve(folder, path)) : path));
  if (typeof command === 'string')
    return replace(command, /(?<=^|[\s=:])\.\.[/\\][^\s:;&|<>'"]+/g, quoteArgument) as Command;
  return command.map((word) =>
    replace(word, /(?<=^|[=:])\.\.[/\\][^:]+/g, (path) => path),
  ) as readonly string[] as Command;
}
