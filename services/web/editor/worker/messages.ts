/** The messages between the Code view and the worker that runs the user's program. */
import type { AssignmentName, Failure, Trial } from '../../../../shared/assignments/types.ts';
import type { Position } from '../../../../shared/program/process.ts';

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

/** A step in which the program gave no answer. `ask` counts the steps of all runs of the trial, from 1. */
export interface Hang {
  readonly trial: Trial;
  readonly ask: number;
}

export interface CheckRequest {
  readonly assignment: AssignmentName;
  readonly program: Program;
  /** Plays only this trial, and fails that step without running it. This recovers the trace that was lost with the previous worker. */
  readonly hang?: Hang;
}

export type FromProgramWorker =
  /** `bytes` of Python have been downloaded. */
  | { readonly is: 'loading'; readonly bytes: number }
  /** A trial starts, after `passed` trials of its stage have passed. */
  | { readonly is: 'trial'; readonly trial: Trial; readonly passed: number }
  /** The program gets an input. The worker sends this first, because it can send nothing during an endless loop. */
  | { readonly is: 'step'; readonly ask: number; readonly position: Position }
  /** The program is not running. */
  | { readonly is: 'idle' }
  | { readonly is: 'shrinking'; readonly failure: Failure }
  | { readonly is: 'failed'; readonly failure: Failure }
  | { readonly is: 'passed' }
  /** The check could not run, which is not the program's fault. */
  | { readonly is: 'error'; readonly message: string };
