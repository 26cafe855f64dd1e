/** The messages between the Code view and the worker that runs the user's program. */

import type { Position } from '../../../../shared/runtime/program/process.ts';
import type { Assignment, Failure, Trial } from '../../../../shared/teaching/assignments/types.ts';
import type { Input } from '../../../../shared/teaching/exercises/fields.ts';
import type { ExerciseName } from '../../../../shared/teaching/exercises/index.ts';
import type { OwnCheck, OwnWork } from '../../../../shared/teaching/exercises/program/report.ts';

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

/** The end of a command that starts the program. */
export const formatStart = ({ language, main }: Program): string =>
  `-- ${language === 'python' ? 'python3' : 'node'} ${main.name}`;

/**
 * A step in which the program gave no answer. A trial checks the program with one seed. `ask` is the step's number,
 * counted from 1 over all runs of the trial, or of the exercise.
 */
export interface Hang {
  readonly trial: Trial | undefined;
  readonly ask: number;
}

/** A run that violated no invariant. */
export type PassedRun = Pick<Failure, 'trial' | 'run' | 'steps'>;

export interface CheckRequest {
  readonly assignment: Assignment;
  readonly program: Program;
  /**
   * If set, the worker runs only this trial or the exercise, and fails the named step without running it. This recovers the trace that
   * the last worker lost.
   */
  readonly hang?: Hang;
  /** What `lockstep check` calls the assignment. If it is set, a check that has reached every stage gives a report. */
  readonly reportAs?: string;
  /** Whether the check goes on after a stage has failed. */
  readonly keepsGoing?: boolean;
  /** If set, the worker checks no stage, but runs the program on this question. */
  readonly question?: { readonly exercise: ExerciseName; readonly input: Input };
}

/** The result of every stage, for a report. */
export interface CheckReport extends OwnCheck {
  /** The exercise in which the program can run. Without one, the report shows a run of the check, which is HTML. */
  readonly shows: { readonly exercise: ExerciseName } | { readonly sections: readonly string[] };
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
  | { readonly is: 'report'; readonly report: CheckReport }
  /** The program has run on the question. `passed` follows, whatever its result was. */
  | { readonly is: 'run'; readonly run: OwnWork['run'] }
  | { readonly is: 'passed' }
  /** The check could not run, which is not the program's fault. */
  | CheckError;

export interface CheckError {
  readonly is: 'error';
  readonly message: string;
  /** Set if the checker never started: its files did not arrive, or this browser cannot run them. */
  readonly cause?: 'download' | 'browser';
}
