/**
 * Errors that the user can fix. A `Failure` has a short message and an exit code that shows the kind of cause. It is
 * printed without a stack trace.
 */

import { getSystemErrorMap } from 'node:util';
import { printable } from '../../../shared/core/text/printable.ts';
import type { WrongCommand } from '../../../shared/runtime/program/process.ts';
import type { EndlessRunError } from '../../../shared/simulation/simulator/work-limit.ts';

/** `success` means that the command worked and that no invariant failed. */
export const exitCodes = { success: 0, failed: 1, usage: 2, cannotStart: 78, interrupted: 130 } as const;

/** What the command needs, and this machine does not have. */
type Lack = WrongCommand['lacks'] | 'writable-disk';

export class Failure extends Error {
  readonly exitCode: number;
  readonly lacks: Lack;

  constructor(message: string, exitCode: number = exitCodes.failed, lacks?: Lack) {
    super(message);
    this.exitCode = exitCode;
    this.lacks = lacks;
  }
}

interface StartProblem {
  readonly reason: string;
  readonly secretReason?: string;
  readonly wrongCommand?: WrongCommand | undefined;
}

/** The command of a user's program is wrong. */
export class StartFailure extends Failure {
  /** The message without anything that the program chose. */
  readonly secretReason: string;

  constructor({ reason, secretReason = reason, wrongCommand }: StartProblem) {
    super(printable(reason), exitCodes.usage, wrongCommand?.lacks);
    this.secretReason = printable(secretReason);
  }
}

/** Time stops only if the user's settings allow it. */
export const exitCodeOfEndlessRun = ({ reason }: EndlessRunError): number =>
  reason === 'time-stops' ? exitCodes.usage : exitCodes.failed;

export const cannotStart = (message: string): Failure => new Failure(message, exitCodes.cannotStart);
export const usageFailure = (message: string, lacks?: Lack): Failure => new Failure(message, exitCodes.usage, lacks);

export const lackOf = (error: unknown): Lack =>
  isSystemError(error) && error.code === 'EROFS' ? 'writable-disk' : undefined;

/** Whether the error comes from a system call, and so is not a bug in this program. */
export const isSystemError = (error: unknown): error is NodeJS.ErrnoException =>
  error instanceof Error && 'errno' in error && 'syscall' in error;

/** Returns the operating system's description of the error, such as `permission denied`. */
export function reasonOf(error: unknown): string {
  if (!isSystemError(error)) return error instanceof Error ? error.message : String(error);
  return getSystemErrorMap().get(error.errno ?? 0)?.[1] ?? error.message;
}
