/** Distinguishes two failures: a command that cannot be started, which is a usage error, and a program that starts and then fails. */
import { accessSync, constants, existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { findMissingSource, type SpawnPlan } from './command.ts';

const prefix = 'the program cannot be started: ';

/** Whether the `reason` of a `ProgramError` says that the command is wrong. */
export const isStartFailure = (reason: string): boolean => reason.startsWith(prefix);

function canEnter(folder: string): boolean {
  try {
    accessSync(folder, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

export function explainSpawnError({ file, cwd }: SpawnPlan, { code, message }: NodeJS.ErrnoException): string {
  // The system gives the same error codes for the folder and for the command.
  if (!canEnter(cwd)) return `${prefix}the folder ${cwd} does not exist, or this user may not open it`;
  const exists = file !== '' && existsSync(resolve(cwd, file));
  const hint = 'Name its interpreter too, as in: python3 bully.py';
  if (file === '') return `${prefix}the command is empty`;
  if (code === 'EACCES' || code === 'ENOEXEC') return `${prefix}${file} is not executable. ${hint}`;
  if (code !== 'ENOENT') return `${prefix}${message}`;
  if (!file.includes('/')) return `${prefix}there is no command ${file}${exists ? `. ${hint}` : ''}`;
  return `${prefix}${exists ? `the interpreter in the first line of ${file} does not exist, or that line ends with CRLF` : `there is no file ${file}`}`;
}

/** Explains the exit of a process that has never answered, if the command is to blame. Shells exit with 126 or 127 if they cannot run a command. */
export function explainEarlyExit(plan: SpawnPlan, code: number | null, output: string): string | undefined {
  const missing = findMissingSource(plan, output);
  if (missing !== undefined) return `${prefix}there is no file ${missing}`;
  const isShellError = code === 126 || code === 127 || (plan.shell && code === 2 && /sh: .*(?:syntax error|unexpected EOF)/i.test(output));
  return isShellError ? `${prefix}${output.split('\n').at(-1) || `the command exited with code ${code}`}` : undefined;
}
