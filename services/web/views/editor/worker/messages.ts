/** The messages between the Code view and the worker that runs the user's program. */

import type { Position } from '../../../../../shared/runtime/program/process.ts';
import type { Assignment, Failure, Trial } from '../../../../../shared/teaching/assignments/types.ts';

export const languages = ['python', 'javascript'] as const;
export type Language = (typeof languages)[number];

export interface SourceFile {
  readonly name: string;
  readonly text: string;
}

export interface Program {
  readonly language: Language;
  readonly main: SourceFile;
  readonly library: SourceFile;
}

/**
 * A step in which the program gave no answer. A trial checks the program with one seed. `ask` is the step's number,
 * counted from 1 over all runs of the trial.
 */
export interface Hang {
  readonly trial: Trial;
  readonly ask: number;
}

/** A run that violated no invariant. */
export type PassedRun = Pick<Failure, 'trial' | 'run' | 'steps'>;

export interface CheckRequest {
  readonly assignment: Assignment;
  readonly program: Program;
  /**
   * If set, the worker runs only this trial, and fails the named step without running it. This recovers the trace that
   * the last worker lost.
   */
  readonly hang?: Hang;
  /** If set, the worker checks every stage, and writes a report. This is what `lockstep check` calls the assignment. */
  readonly reportAs?: string;
}

export type FromProgramWorker =
  /** `bytes` of Python have been downloaded. */
  | { readonly is: 'loading'; readonly bytes: number }
  /** A trial starts, after `passed` trials of its stage have passed. */
  | { readonly is: 'trial'; readonly trial: Trial; readonly passed: number }
  /**
   * The program is about to get an input. The worker reports this beforehand, because it can send nothing during an
   * endless loop.
   */
  | { readonly is: 'step'; readonly ask: number; readonly position: Position }
  /** The program is not running. */
  | { readonly is: 'idle' }
  /** A stage has passed. `first` is the run of its first seed. */
  | { readonly is: 'stage'; readonly first: PassedRun }
  | { readonly is: 'shrinking'; readonly failure: Failure }
  | { readonly is: 'failed'; readonly failure: Failure }
  /** Every stage has passed, and the program now runs its exercise. */
  | { readonly is: 'reporting' }
  | { readonly is: 'report'; readonly html: string }
  | { readonly is: 'passed' }
  /** The check could not run, which is not the program's fault. */
  | { readonly is: 'error'; readonly message: string };
