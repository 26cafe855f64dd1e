/**
 * The command that starts a user's program. It comes only from the command line or the environment, never from a file
 * or the network.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import { hasSignals, listPythonCommands, quoteForShell, withForwardSlashes } from '../platform.ts';

/** `stack-dump.ts` reads what Python then prints. */
const stackDumpVariables = { LOCKSTEP_DUMP_STACK: '1' } as const;

/** A list of arguments, or one line for the shell. */
export type ProgramCommand = string | readonly string[];

/** The arguments of `spawn`. */
export interface SpawnPlan {
  readonly file: string;
  readonly args: readonly string[];
  readonly shell: boolean;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  readonly uid?: number;
  readonly gid?: number;
}

/** Where and as whom a program runs. */
export interface ProgramContext {
  readonly cwd: string;
  /** By default, the variables of this process. */
  readonly env?: NodeJS.ProcessEnv;
  /** The id of another user, and of its group. Only root can start a program as another user. */
  readonly uid?: number | undefined;
}

const plainWord = /^[\p{L}\p{N}_@%+:,./-]+$/u;

/** PowerShell gives a meaning to `,` and `@`, and splits an option such as `-Dname.part` at the dot. */
const needsNoQuotes = /^(?!-.*[.:])[\p{L}\p{N}_+:./-]+$/u;

/**
 * Quotes one argument. bash, cmd.exe and PowerShell all know double quotes, but they have no common way to escape a
 * character. A word that needs one is quoted for this system's shell.
 */
export function quoteArgument(word: string): string {
  if (needsNoQuotes.test(word)) return word;
  return /["$`!\\]/.test(word) ? quoteForShell(word) : `"${word}"`;
}

/** Returns the command as one line for the shell. */
export const formatCommand = (command: ProgramCommand): string =>
  typeof command === 'string' ? command : command.map(quoteArgument).join(' ');

/**
 * Returns `--` and the command, as the end of a line for `lockstep`. PowerShell may remove a bare `--`, so it is quoted
 * if Lockstep could then take an option of the command for its own.
 */
export function formatProgramArguments(command: ProgramCommand): string {
  const words = [command].flat();
  return `${words.some((word) => word.startsWith('-')) ? '"--"' : '--'} ${formatCommand(words)}`;
}

/** Reads the words after `--`. A single word with a space is a line for the shell, unless it names a file. */
export function commandFromWords(words: readonly string[]): ProgramCommand {
  const [first = ''] = words;
  return words.length === 1 && /\s/.test(first) && !existsSync(first) ? first : words;
}

/**
 * A fixed hash seed gives Python's sets the same order in every run. Colours are off, because they would put escape
 * codes into reports.
 */
const fixedVariables = { PYTHONHASHSEED: '0', PYTHONUTF8: '1', NO_COLOR: '1', FORCE_COLOR: undefined };

export function planSpawn(
  command: ProgramCommand,
  { cwd, env: variables = process.env, uid }: ProgramContext,
): SpawnPlan {
  const env = { ...variables, ...fixedVariables, ...(hasSignals ? {} : stackDumpVariables) };
  const context = { cwd, env, ...(uid !== undefined && { uid, gid: uid }) };
  const words = typeof command === 'string' ? command.trim().split(/ +/) : command;
  const [file = '', ...args] = words;
  // A line without special characters is run without a shell. The result is the same, and it saves one process for each
  // node.
  if (
    typeof command === 'string' &&
    (file === 'exec' || !words.every((word) => plainWord.test(withForwardSlashes(word))))
  )
    return { file: withSystemPython(command, cwd, env), args: [], shell: true, ...context };
  // A shim obeys files in the program's folder, so root must not run it for another user.
  const interpreter = uid === undefined ? (findPython(file, cwd, env) ?? resolveShim(file, cwd, env)) : undefined;
  return { file: interpreter ?? file, args, shell: false, ...context };
}

/** Replaces the first word of a line for the shell, if it is a name of Python that this system may not have. */
export function withSystemPython(line: string, cwd: string, env: NodeJS.ProcessEnv): string {
  return line.replace(/\S+/, (word) => {
    const python = findPython(word, cwd, env);
    return python === undefined ? word : quoteArgument(python);
  });
}

/** Prints the path in UTF-8, whatever the system's encoding is. It fails on Python 2. */
const pythonQuery = ['-I', '-c', 'import os, sys; sys.stdout.buffer.write(os.fsencode(sys.executable))'];

/** Returns the path that an interpreter prints for `query`, or `undefined` if it fails. */
function askForPath(file: string, query: readonly string[], cwd: string, env: NodeJS.ProcessEnv): string | undefined {
  const { status, stdout } = spawnSync(file, query, {
    cwd,
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: 10_000,
    windowsHide: true,
  });
  return status === 0 && isAbsolute(stdout.trim()) ? stdout.trim() : undefined;
}

/** Returns the path of Python, if `name` means Python and this system has several names for it. */
function findPython(name: string, cwd: string, env: NodeJS.ProcessEnv): string | undefined {
  const names = listPythonCommands(name);
  if (names.length === 1) return undefined;
  return names
    .values()
    .map((each) => askForPath(each, pythonQuery, cwd, env))
    .find((path) => path !== undefined);
}

/**
 * Returns the real interpreter behind a shim (a wrapper script) of pyenv, asdf or a similar version manager. A shim
 * takes longer to start than the interpreter, and `lockstep check` starts hundreds of processes.
 */
function resolveShim(file: string, cwd: string, env: NodeJS.ProcessEnv): string | undefined {
  const query = /^python[\d.]*$/.test(file) ? pythonQuery : file === 'node' ? ['-p', 'process.execPath'] : [];
  if (query.length === 0) return undefined;
  const found = (env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, file))
    .find((path) => existsSync(path));
  if (found === undefined || basename(dirname(found)) !== 'shims') return undefined;
  const path = askForPath(found, query, cwd, env);
  return path !== undefined && existsSync(path) ? path : undefined;
}

const sourceFile = /[^\s'"=;&|<>]+\.(?:py|[cm]?[jt]s|rb|pl|php|lua|sh|go|java|jar|exs)(?=$|[\s'";&|<>])/g;

/**
 * Looks for a source file in the command that does not exist. Returns its name only if the interpreter's `output`
 * complains about that file.
 */
export function findMissingSource({ file, args, shell, cwd }: SpawnPlan, output: string): string | undefined {
  if (!/no such file|cannot find|can't open|cannot open|could not open|not found|unable to access/i.test(output))
    return undefined;
  const names = shell ? (file.match(sourceFile) ?? []) : args.filter((word) => word.match(sourceFile) !== null);
  return names.find((name) => !existsSync(resolve(cwd, name)) && output.includes(basename(name)));
}
