/**
 * What went wrong in a way that its reader can do something about: a message of one line, and the exit code that says
 * whose turn it is. Such a failure is printed as it is, and never with a stack trace.
 */
import { getSystemErrorMap } from 'node:util';
import { isFailure, type Verdict } from '../../shared/checkers/verdict.ts';

export const exitCodes = { held: 0, failed: 1, usage: 2, cannotStart: 78, interrupted: 130 } as const;

export class Failure extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode: number = exitCodes.failed) {
    super(message);
    this.exitCode = exitCode;
  }
}

export const exitCodeOf = (verdicts: readonly Pick<Verdict, 'verdict'>[]): number => (verdicts.some(isFailure) ? exitCodes.failed : exitCodes.held);

export const cannotStart = (message: string): Failure => new Failure(message, exitCodes.cannotStart);
export const misused = (message: string): Failure => new Failure(message, exitCodes.usage);

/** Whether the operating system refused something, which is no fault of the program. */
export const isOfTheSystem = (error: unknown): error is NodeJS.ErrnoException => error instanceof Error && 'errno' in error && 'syscall' in error;

/** The system's own words for it, such as `permission denied`. */
export function reasonOf(error: unknown): string {
  if (!isOfTheSystem(error)) return error instanceof Error ? error.message : String(error);
  return getSystemErrorMap().get(error.errno ?? 0)?.[1] ?? error.message;
}
