/**
 * Explains two failures: a command that cannot be started, which is a usage error, and a program that fails before its
 * first answer.
 */

import { isUtf8 } from 'node:buffer';
import { accessSync, constants, existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { WrongCommand } from '../../../shared/runtime/program/process.ts';
import type { Wording } from '../../../shared/runtime/program/wording.ts';
import { isCommandError, withForwardSlashes } from '../platform.ts';
import { findMissingSource, type ProgramCommand, type SpawnPlan } from './command.ts';
import { splitWords } from './words.ts';

export const formatStartFailure = (cause: string): string => `the program cannot be started: ${cause}`;

export interface FailedStart {
  readonly reason: string;
  readonly wrongCommand: WrongCommand;
}

const failStart = (isRefused: boolean, cause: string, lacks?: WrongCommand['lacks']): FailedStart => ({
  reason: formatStartFailure(cause),
  wrongCommand: { isRefused, lacks },
});

const languageOf = (command: string): 'python' | undefined => (command.startsWith('py') ? 'python' : undefined);

function canEnter(folder: string): boolean {
  try {
    accessSync(folder, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

export function explainSpawnError({ file, cwd }: SpawnPlan, { code, message }: NodeJS.ErrnoException): FailedStart {
  const refuse = (cause: string, lacks?: WrongCommand['lacks']): FailedStart => failStart(true, cause, lacks);
  // The system gives the same error codes for the folder and for the command.
  if (!canEnter(cwd)) return refuse(`the folder ${cwd} does not exist, or this user may not open it`);
  const exists = file !== '' && existsSync(resolve(cwd, file));
  const hint = `Name its interpreter too, as in: python3 bully.py`;
  if (file === '') return refuse('the command is empty');
  if (['EACCES', 'ENOEXEC', 'EFTYPE'].includes(code ?? '') || (code === 'UNKNOWN' && exists))
    return refuse(`${file} is not executable. ${hint}`);
  if (code !== 'ENOENT') return refuse(message);
  if (!withForwardSlashes(file).includes('/'))
    return refuse(`there is no command ${file}${exists ? `. ${hint}` : ''}`, languageOf(file));
  return exists
    ? refuse(`the interpreter in the first line of ${file} does not exist, or that line ends with CRLF`)
    : refuse(`there is no file ${file}`, 'file');
}

/** Explains the exit of a process that has never answered, if the command is to blame. */
export function explainEarlyExit(plan: SpawnPlan, code: number | null, output: string): FailedStart | undefined {
  const missing = findMissingSource(plan, output);
  if (missing !== undefined) return failStart(false, `there is no file ${missing}`, 'file');
  const isShellError =
    isCommandError(code, output) || (plan.shell && code === 2 && /sh: .*(?:syntax error|unexpected EOF)/i.test(output));
  // On Windows, cmd.exe searches for a command that is not an .exe file. Its message repeats the quotes around it.
  if (isShellError && !plan.shell && output.replaceAll('"', '').includes(`'${plan.file}`))
    return failStart(false, `there is no command ${plan.file}`, languageOf(plan.file));
  // The message of cmd.exe has two lines.
  const message = output
    .replace(/(?<=external command,)\n/, ' ')
    .split('\n')
    .at(-1);
  return isShellError ? failStart(false, message || `the command exited with code ${code}`) : undefined;
}

export const isSourceName = (name: string): boolean =>
  /.\.(?:py|[cm]?[jt]s|rb|pl|php|lua|sh|go|rs|java|kt|jar|exs|cs|[ch](?:pp)?|cc)$/.test(name);

/** Splits a line for the shell roughly, which is enough to find the names of files. */
export function listWords(command: ProgramCommand): readonly string[] {
  if (typeof command === 'string') return splitWords(command, /[^\s'";&|<>()]+/);
  return command.flatMap((word, index) => (command[index - 1] === '-c' ? listWords(word) : [word]));
}

export interface StartError {
  /** A clause that follows "because", if the error is of a known kind. */
  readonly cause?: Wording;
  /** The line of the output that names the error. */
  readonly line?: string;
  readonly hint?: string;
  readonly output: string;
}

/**
 * Reads the `output` of a program that failed before its first answer. It knows the errors of Python, Node and Java.
 */
export function explainStartError(plan: SpawnPlan, output: string): StartError {
  const line = output
    .match(/^(?:Exception in thread "main" )?[\w.]*(?:Error|Exception)\b(?: \[\w+\])?:.*|^\S+:\d+: error: .*/gm)
    ?.at(-1)
    ?.slice(0, 300);
  if (line === undefined) return { output };
  const python = [...output.matchAll(/^ *File "(.+)", line (\d+)/gm)].at(-1);
  const [, file, number] = python ?? /^(\S.*\.[cm]?[jt]s):(\d+)$/m.exec(output) ?? [];
  const isSyntaxError = /^(?:Syntax|Indentation|Tab)Error(?!.*JSON)|: error: /.test(line);
  const names = [file ?? [], listWords(plan.shell ? plan.file : plan.args)].flat();
  const misencoded = isSyntaxError || line.includes('null bytes') ? describeEncoding(names, plan.cwd, line) : undefined;
  if (misencoded !== undefined) {
    const cause: Wording = (quote) => quote(misencoded, 'the encoding of a file is not UTF-8.');
    return { cause, hint: 'Save the file with the encoding UTF-8.', output };
  }
  const place = file === undefined ? '' : ` in ${file}, line ${number}`;
  if (isSyntaxError) return { cause: (quote) => `of a syntax error${quote(`${place}: ${line}`, '.')}`, output };
  const [, module] = /(?:No module named|Cannot find (?:module|package)) '(.+?)'/.exec(line) ?? [];
  if (module === undefined) return { line, output };
  const hint = /\blockstep\b[.\w]*$/.test(module)
    ? 'Put the library into the folder of your program. `lockstep new` writes it.'
    : 'A module must be part of the language, or one of your own files. A package that you have installed may be missing on another computer.';
  return { cause: (quote) => `${quote(`the module ${module}`, 'a module')} is missing.`, hint, output };
}

/** Describes the first of the files whose encoding explains the error in `line`. */
function describeEncoding(names: readonly string[], cwd: string, line: string): string | undefined {
  for (const name of names.filter((each) => isSourceName(each) && !each.endsWith('.jar'))) {
    let bytes: Buffer;
    try {
      bytes = readFileSync(resolve(cwd, name));
    } catch {
      continue;
    }
    if (bytes.includes(0) || (!isUtf8(bytes) && /utf-?8/i.test(line))) return `the encoding of ${name} is not UTF-8.`;
  }
  return /Non-UTF-8|null bytes|'utf-8' codec/.test(line) ? `the encoding of a file is not UTF-8: ${line}` : undefined;
}
